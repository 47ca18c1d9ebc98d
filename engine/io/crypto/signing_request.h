#pragma once
// Creates certificate signing requests. Any thread. Source: RFC 2986 (PKCS #10).

#include "io/crypto/certificates.h"

namespace crypto {

/// Returns a request in PEM for the subject and key of `identity`. Every call gives a different signature.
/// Fails with `invalid_argument` if the certificate or the key cannot be read.
base::Result<std::string> signing_request(const Identity& identity);

} // namespace crypto
