// IAM authorization for one cluster. Kafka operations map to `kafka-cluster:` actions on ARNs under the
// cluster's ARN. Unlike ACLs, no permission implies another. Value types; any thread. Source: the MSK
// Developer Guide, "IAM access control".
#pragma once

#include "kafka/iam/identity_store.h"
#include "kafka/security/authorizer.h"

#include <span>

namespace iam {

/// The principal type of IAM-authenticated clients. The principal's name is the caller's ARN.
inline constexpr std::string_view principal_type = "IAM";

struct ClusterAction {
    std::string_view name; ///< "kafka-cluster:WriteData"
    wire::ResourceType resource;
    wire::AclOperation operation; ///< `unknown` means kafka-cluster:Connect.
    bool on_serverless = true;
};
std::span<const ClusterAction> cluster_actions();
/// Returns null if IAM has no such action, in which case the operation is always denied.
const ClusterAction* action_for(wire::ResourceType resource, wire::AclOperation operation);
/// Returns the resource type in an ARN: "cluster", "topic", "group" or "transactional-id".
std::string_view arn_resource_type(wire::ResourceType resource);
/// Returns the ARN's region, or an empty string if it has none.
std::string_view region_of(std::string_view arn);
/// Returns the ARN of the cluster or of a resource in it.
std::string resource_arn(std::string_view cluster_arn, wire::ResourceType resource, std::string_view name);

struct ClusterAccess {
    IdentityStore directory;
    std::string arn = "arn:aws:kafka:us-east-1:000000000000:cluster/local/0";
    std::optional<Policy> policy; ///< The resource policy set by PutClusterPolicy.
    base::JsonObject tags;
    bool serverless = false;

    /// Brokers, the AWS API and replicators all decide `kafka-cluster:` actions here. The IAM listener always
    /// uses TLS; the AWS endpoint passes false for `secure_transport`.
    Decision decide(const base::Caller& caller, const ClusterAction& action, std::string_view name,
                    base::TimestampMs now, bool secure_transport = true) const;
};

} // namespace iam
