#include "session/local/security/enforced_settings.h"

#include "kafka/metadata/configs/security_rules.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace local {
namespace {

metadata::EnforcedSecurity enforced_security_of(const api::ClusterLayout& layout) {
    const auto is_set = [&](const char* key) {
        const auto found = layout.broker_config.find(key);
        return found != layout.broker_config.end() && !found->second.empty();
    };

    const api::ListenerPlan& plan = layout.listeners;
    metadata::EnforcedSecurity enforced{.encrypts = plan.tls || plan.scram || plan.iam,
                                        .has_acl_default = is_set("allow.everyone.if.no.acl.found"),
                                        .has_jwks = is_set("sasl.oauthbearer.jwks.endpoint.url")};
    if (plan.tls && plan.certificate == api::ClientCertificate::accepted) enforced.client_auth = "requested";
    if (plan.tls && plan.certificate == api::ClientCertificate::required) enforced.client_auth = "required";
    return enforced;
}

} // namespace

base::Result<> check_security_enforced(const api::ClusterLayout& layout) {
    const metadata::EnforcedSecurity enforced = enforced_security_of(layout);

    std::map<std::string_view, std::vector<std::string>> keys_by_reason;
    for (const auto& [key, value] : layout.broker_config) {
        const std::string_view reason = metadata::unenforced_security(key, value, enforced);
        if (!reason.empty()) keys_by_reason[reason].push_back(key);
    }
    if (keys_by_reason.empty()) return {};

    std::string message;
    for (const auto& [reason, keys] : keys_by_reason)
        message += fmt::format("{} cannot be enforced. {} ", fmt::join(keys, ", "), reason);
    message += "If the data folder has kept such a key, give it its default value with --config, or an empty "
               "one if it has none.";
    return base::Error(base::ErrorCategory::invalid_config, message);
}

} // namespace local
