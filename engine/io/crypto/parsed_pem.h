#pragma once
// Parses PEM text into OpenSSL objects for a TLS context. Each thread caches the results, so they are shared
// and must not be modified. Any thread. Source: decision 0034.

#include <memory>
#include <string_view>
#include <vector>

struct evp_pkey_st;
struct x509_st;

namespace crypto {

/// Returns the certificates in `pem`, up to the first that is invalid.
std::vector<std::shared_ptr<x509_st>> parse_certificates(std::string_view pem);
/// Returns null unless `pem` holds an unencrypted private key.
std::shared_ptr<evp_pkey_st> parse_private_key(std::string_view pem);

} // namespace crypto
