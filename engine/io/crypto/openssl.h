#pragma once
// RAII wrappers for OpenSSL objects, and PEM conversion. Private to engine/io/crypto.

#include "base/bytes.h"
#include "base/clock.h"

#include <memory>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/x509.h>
#include <openssl/x509v3.h>
#include <string>
#include <string_view>
#include <vector>

namespace crypto {

template <auto release>
struct Release {
    template <class T>
    void operator()(T* object) const {
        release(object);
    }
};
template <class T, auto release>
using Owned = std::unique_ptr<T, Release<release>>;

using Stream = Owned<BIO, BIO_free_all>;
using Key = Owned<EVP_PKEY, EVP_PKEY_free>;
using Certificate = Owned<X509, X509_free>;
using RevocationList = Owned<X509_CRL, X509_CRL_free>;
using Integer = Owned<ASN1_INTEGER, ASN1_INTEGER_free>;
using Number = Owned<BIGNUM, BN_free>;

/// Returns a stream over `text`, which must outlive it. Text too long for OpenSSL is treated as empty.
Stream input_stream(std::string_view text);
/// Returns the content of a memory stream.
std::string stream_text(BIO& stream);

/// Returns null unless `pem` has an unencrypted private key. Never prompts for a password.
Key read_key(std::string_view pem);
std::string write_key(EVP_PKEY& key);
/// Returns the certificates in `pem`, up to the first invalid one.
std::vector<Certificate> read_certificates(std::string_view pem);
std::string write_certificate(X509& certificate);
void free_chain(STACK_OF(X509) * chain);
using Chain = Owned<STACK_OF(X509), free_chain>;
/// Returns a stack of all certificates but the first. `certificates` must outlive it.
Chain chain_of(const std::vector<Certificate>& certificates);
RevocationList read_revocation_list(std::string_view pem);

base::TimestampMs time_of(const ASN1_TIME& time);
/// Formats a serial number as OpenSSL prints it: "0A1B...".
std::string hexadecimal(const ASN1_INTEGER& serial);

} // namespace crypto
