#include "kafka/controller/authorization_summary.h"

#include "api/acl_text.h"
#include "kafka/wire/acl_codes.h"

#include <algorithm>

namespace controller {
namespace {

bool accepts_unsigned_tokens(const metadata::ConfigLayers& layers) {
    const auto setting = [&](const char* key) {
        return metadata::resolve_broker_config(*metadata::find_broker_config(key), layers).value.value_or("");
    };
    return setting("sasl.enabled.mechanisms").find("OAUTHBEARER") != std::string::npos &&
           setting("sasl.oauthbearer.jwks.endpoint.url").empty();
}

bool applies_to_cluster(const metadata::AccessControlEntryRecord& acl) {
    constexpr auto cluster = api::ResourceKind::cluster;
    if (static_cast<api::ResourceKind>(acl.resource_type) != cluster) return false;

    const api::ResourcePattern pattern{cluster, acl.resource_name,
                                       static_cast<api::PatternKind>(acl.pattern_type)};
    return api::covers(pattern, {cluster, std::string(api::cluster_resource)});
}

api::AclGrant grant_of_acl(const metadata::AccessControlEntryRecord& acl) {
    if (static_cast<wire::AclPermission>(acl.permission_type) != wire::AclPermission::allow)
        return api::AclGrant::none;

    const auto operation = static_cast<api::Operation>(acl.operation);
    const bool alters = operation == api::Operation::all || operation == api::Operation::alter;
    return alters && applies_to_cluster(acl) ? api::AclGrant::alter_cluster : api::AclGrant::some;
}

} // namespace

api::AuthorizationSummary summarize_authorization(const metadata::ClusterImage& image,
                                                  const metadata::StaticConfig& settings) {
    api::AuthorizationSummary summary;
    summary.has_users_or_acls = !image.scram_credentials().empty() || !image.acls().by_id().empty();

    for (const auto& [id, acl] : image.acls().by_id()) {
        const std::string_view principal = acl.principal;
        summary.cluster_has_acls |= applies_to_cluster(acl);
        if (principal == "User:*") summary.everyone = std::max(summary.everyone, grant_of_acl(acl));
        if (principal == "User:ANONYMOUS") summary.anonymous = std::max(summary.anonymous, grant_of_acl(acl));
    }

    for (const auto& [id, broker] : image.brokers()) {
        summary.accepts_unsigned_tokens |=
            accepts_unsigned_tokens(metadata::config_layers(image, id, settings));
    }
    return summary;
}

} // namespace controller
