#pragma once
// Converts certificate subjects to and from text, such as "CN=app,OU=Billing,O=Acme". The format is exactly
// that of Java's X500Principal.getName(), because Kafka's ACLs use it as the principal. Any thread. Source:
// RFC 4514, RFC 2253.

#include "base/result.h"

#include <string>
#include <string_view>

struct X509_name_st; // OpenSSL's X509_NAME

namespace crypto {

std::string distinguished_name(const X509_name_st& name);

/// Parses an RFC 4514 name into the empty `into`. Attribute types are CN, OU, O, L, ST, C, STREET, DC, UID or
/// a numeric OID. Fails with `invalid_argument` and the location of the error.
base::Result<> read_distinguished_name(std::string_view text, X509_name_st& into);

} // namespace crypto
