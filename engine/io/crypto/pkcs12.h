#pragma once
// Creates PKCS #12 files (.p12) for ssl.keystore.location and ssl.truststore.location of Java clients. They
// use AES-256 and SHA-256, which needs Java 8u301, 11.0.12 or later. Any thread; key derivation takes a few
// milliseconds. Errors as in certificates.h. Source: RFC 7292.

#include "base/bytes.h"
#include "io/crypto/certificates.h"

namespace crypto {

/// Creates a keystore that holds the key and its certificate chain under `alias`.
base::Result<std::vector<base::Byte>> key_store(const Identity& identity, const std::string& alias,
                                                const std::string& password);
/// Creates a truststore with every certificate in `authorities` (PEM), marked as trusted for Java.
base::Result<std::vector<base::Byte>> trust_store(std::string_view authorities, const std::string& password);

bool can_open_store(base::Bytes store, const std::string& password);

} // namespace crypto
