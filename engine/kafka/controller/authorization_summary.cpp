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

/// The names that a pattern can have if it covers the cluster resource.
std::vector<std::string> cluster_pattern_names() {
    std::vector<std::string> names{"*"};
    for (std::size_t size = 1; size <= api::cluster_resource.size(); ++size)
        names.emplace_back(api::cluster_resource.substr(0, size));
    return names;
}

constexpr auto cluster_resource_type = static_cast<std::int8_t>(api::ResourceKind::cluster);

bool has_cluster_acls(const metadata::AclTable& acls) {
    for (const std::string& name : cluster_pattern_names()) {
        for (const auto* acl : acls.find(name, cluster_resource_type))
            if (applies_to_cluster(*acl)) return true;
    }
    return false;
}

api::AclGrant widest_grant(const metadata::AclTable& acls, const std::string& principal) {
    if (!acls.has_allow_acl(principal)) return api::AclGrant::none;

    api::AclGrant grant = api::AclGrant::some;
    for (const std::string& name : cluster_pattern_names()) {
        for (const auto* acl : acls.find(name, cluster_resource_type, principal))
            grant = std::max(grant, grant_of_acl(*acl));
    }
    return grant;
}

} // namespace

/// It runs after every change of a user, an ACL or a config, so it must not visit all ACLs.
api::AuthorizationSummary summarize_authorization(const metadata::ClusterImage& image,
                                                  const metadata::StaticConfig& settings) {
    api::AuthorizationSummary summary;
    summary.has_users_or_acls = !image.scram_credentials().empty() || !image.acls().by_id().empty();

    summary.cluster_has_acls = has_cluster_acls(image.acls());
    summary.everyone = widest_grant(image.acls(), "User:*");
    summary.anonymous = widest_grant(image.acls(), "User:ANONYMOUS");

    for (const auto& [id, broker] : image.brokers()) {
        summary.accepts_unsigned_tokens |=
            accepts_unsigned_tokens(metadata::config_layers(image, id, settings));
    }
    return summary;
}

} // namespace controller
