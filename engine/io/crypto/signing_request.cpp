#include "io/crypto/signing_request.h"

#include "io/crypto/openssl.h"

namespace crypto {

base::Result<std::string> signing_request(const Identity& identity) {
    const auto certificates = read_certificates(identity.certificates);
    const Key key = read_key(identity.key);

    // A null digest selects the default for the type of key.
    const Owned<X509_REQ, X509_REQ_free> request(
        certificates.empty() || !key ? nullptr : X509_to_X509_REQ(certificates[0].get(), key.get(), nullptr));

    const Stream text(BIO_new(BIO_s_mem()));
    if (!request || !text || PEM_write_bio_X509_REQ(text.get(), request.get()) != 1) {
        return base::Error(base::ErrorCategory::invalid_argument,
                           "The certificate or its key cannot be read");
    }
    return stream_text(*text);
}

} // namespace crypto
