#include "io/crypto/pkcs12.h"

#include "io/crypto/distinguished_name.h"
#include "io/crypto/openssl.h"

#include <fmt/format.h>
#include <openssl/pkcs12.h>

namespace crypto {

namespace {

using Store = Owned<PKCS12, PKCS12_free>;
using Object = Owned<ASN1_OBJECT, ASN1_OBJECT_free>;

constexpr int store_iterations = 10'000; // The default of Java's keytool.

void free_bags(STACK_OF(PKCS12_SAFEBAG) * bags) {
    sk_PKCS12_SAFEBAG_pop_free(bags, PKCS12_SAFEBAG_free);
}
void free_safes(STACK_OF(PKCS7) * safes) {
    sk_PKCS7_pop_free(safes, PKCS7_free);
}

base::Error store_error() {
    return {base::ErrorCategory::other, "OpenSSL could not create a PKCS #12 file"};
}

base::Result<std::vector<base::Byte>> encoded(PKCS12* store) {
    unsigned char* bytes = nullptr;
    const int size = store == nullptr ? -1 : i2d_PKCS12(store, &bytes);
    if (size <= 0) return store_error();
    std::vector<base::Byte> copy(bytes, bytes + size);
    OPENSSL_free(bytes);
    return copy;
}

/// Java trusts a certificate in a PKCS #12 file only if it has this attribute.
bool mark_trusted(PKCS12_SAFEBAG& bag) {
    const Object any_purpose(OBJ_txt2obj("2.5.29.37.0", 1));
    return any_purpose &&
           PKCS12_add1_attr_by_txt(&bag, "2.16.840.1.113894.746875.1.1", V_ASN1_OBJECT,
                                   reinterpret_cast<const unsigned char*>(any_purpose.get()), -1) == 1;
}

} // namespace

base::Result<std::vector<base::Byte>> key_store(const Identity& identity, const std::string& alias,
                                                const std::string& password) {
    const auto certificates = read_certificates(identity.certificates);
    const Key key = read_key(identity.key);
    if (certificates.empty() || !key) {
        return base::Error(base::ErrorCategory::invalid_argument,
                           "The certificate or its key is not in PEM format");
    }

    const Chain chain = chain_of(certificates);
    const Store store(PKCS12_create(password.c_str(), alias.c_str(), key.get(), certificates[0].get(),
                                    chain.get(), NID_aes_256_cbc, NID_aes_256_cbc, store_iterations,
                                    store_iterations, 0));
    return encoded(store.get());
}

base::Result<std::vector<base::Byte>> trust_store(std::string_view authorities, const std::string& password) {
    const auto certificates = read_certificates(authorities);
    if (certificates.empty()) {
        return base::Error(base::ErrorCategory::invalid_argument,
                           "No PEM certificate was found for the truststore");
    }

    STACK_OF(PKCS12_SAFEBAG)* bags = nullptr;
    int number = 0;
    for (const Certificate& certificate : certificates) {
        PKCS12_SAFEBAG* bag = PKCS12_add_cert(&bags, certificate.get());
        const std::string alias = fmt::format("authority-{}", ++number);
        if (bag == nullptr ||
            PKCS12_add_friendlyname_utf8(bag, alias.c_str(), static_cast<int>(alias.size())) != 1 ||
            !mark_trusted(*bag)) {
            free_bags(bags);
            return store_error();
        }
    }

    STACK_OF(PKCS7)* safes = nullptr;
    const int added = PKCS12_add_safe(&safes, bags, NID_aes_256_cbc, store_iterations, password.c_str());
    free_bags(bags);

    const Store store(added == 1 ? PKCS12_add_safes(safes, 0) : nullptr);
    free_safes(safes);
    if (!store ||
        PKCS12_set_mac(store.get(), password.c_str(), -1, nullptr, 0, store_iterations, EVP_sha256()) != 1)
        return store_error();
    return encoded(store.get());
}

bool can_open_store(base::Bytes store, const std::string& password) {
    const auto* bytes = reinterpret_cast<const unsigned char*>(store.data());
    const Store read(d2i_PKCS12(nullptr, &bytes, static_cast<long>(store.size())));
    return read && PKCS12_verify_mac(read.get(), password.c_str(), -1) == 1;
}

} // namespace crypto
