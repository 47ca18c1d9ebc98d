#pragma once
// The identity of a connection's peer. The broker keeps one per connection. Source: KIP-189.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace base {

/// The values are Kafka's security protocol ids, as stored in the metadata log.
enum class SecurityProtocol : std::int16_t { plaintext = 0, ssl = 1, sasl_plaintext = 2, sasl_ssl = 3 };

constexpr bool encrypts(SecurityProtocol protocol) {
    return protocol == SecurityProtocol::ssl || protocol == SecurityProtocol::sasl_ssl;
}
constexpr bool requires_sasl(SecurityProtocol protocol) {
    return protocol == SecurityProtocol::sasl_plaintext || protocol == SecurityProtocol::sasl_ssl;
}

struct Principal {
    std::string type = "User", name = "ANONYMOUS";

    bool operator==(const Principal&) const = default;
    /// Returns text such as "User:alice".
    std::string text() const { return type + ":" + name; }
};

/// Parses "Type:name". Returns nullopt if either part is missing. The name may contain colons.
std::optional<Principal> parse_principal(std::string_view text);

struct Caller {
    Principal principal;
    std::string host; ///< The peer's IP address.
    SecurityProtocol protocol = SecurityProtocol::plaintext;
    bool node = false; ///< A node of this cluster, which bypasses ACLs.
};

} // namespace base
