#pragma once
// ACL administration. Threading, retries and errors are those of ClusterClient. Fails with SECURITY_DISABLED
// if the cluster has no authorizer.

#include "kafka/client/cluster_client.h"
#include "kafka/security/authorizer.h"

namespace client {

using security::Acl;

/// An ACL filter. Unset fields match anything.
struct AclQuery {
    std::optional<wire::ResourceType> resource;
    std::optional<std::string> name;
    std::optional<wire::PatternType> pattern;
    std::optional<std::string> principal, host;
    std::optional<wire::AclOperation> operation;
    std::optional<wire::AclPermission> permission;

    AclQuery() = default;
};

Awaitable<base::Result<std::vector<Acl>>> describe_acls(const ClusterClient& cluster, AclQuery query,
                                                        std::optional<std::int32_t> broker = {});
/// Creating an existing ACL succeeds. Returns the first rejection as the error.
Awaitable<base::Result<>> create_acls(const ClusterClient& cluster, std::vector<Acl> acls);
/// Returns the deleted ACLs.
Awaitable<base::Result<std::vector<Acl>>> delete_acls(const ClusterClient& cluster, AclQuery query);

} // namespace client
