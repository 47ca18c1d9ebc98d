#pragma once
// The one list of Kafka's security configs that would restrict clients in Kafka, and that the brokers cannot
// enforce. Whatever sets one is refused, unlike the other configs without an effect. Pure; any thread.

#include <string_view>

namespace metadata {

/// What the cluster enforces by other means. The defaults suit a caller that does not know the cluster.
struct EnforcedSecurity {
    bool encrypts = true;                  ///< Some listener for clients uses TLS.
    std::string_view client_auth = "none"; ///< The ssl.client.auth of the listener SSL.
    bool has_acl_default = false;          ///< allow.everyone.if.no.acl.found is set.
    bool has_jwks = false;                 ///< sasl.oauthbearer.jwks.endpoint.url is set.
};

/// Returns why the setting cannot be enforced and what to do instead, or "" if it can or restricts nothing.
/// `key` may have a listener's prefix. The text never quotes the value.
std::string_view unenforced_security(std::string_view key, std::string_view value,
                                     const EnforcedSecurity& enforced = {});

} // namespace metadata
