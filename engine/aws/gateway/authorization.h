// IAM authorization of AWS API calls. An operation on the contents of a cluster needs the `kafka-cluster:`
// actions that the same request needs on a broker, and iam::ClusterAccess decides both. Thread: gateway.
// Private to engine/aws/gateway. Source: the MSK Developer Guide, "Semantics of IAM authorization policy
// actions and resources".
#pragma once

#include "aws/gateway/call.h"
#include "kafka/iam/identity_store.h"
#include "kafka/wire/acl_codes.h"

namespace gateway {

/// The principal that a replicator's service execution role must trust.
inline constexpr std::string_view msk_service_principal = "kafka.amazonaws.com";

/// Throws AccessDenied unless the policies grant the permission that the call's operation declares.
void authorize(const Call& call);

/// Throws AccessDenied unless the caller may perform `operation` in the cluster that the call names. The
/// account's owner always may. `AclOperation::unknown` on the cluster stands for kafka-cluster:Connect.
void require_cluster_action(const Call& call, wire::ResourceType type, wire::AclOperation operation,
                            std::string_view name = {});
/// Like require_cluster_action(), but for another cluster, such as one that the call creates.
void require_action_in(const Call& call, const std::string& cluster_arn, wire::ResourceType type,
                       wire::AclOperation operation, std::string_view name = {});
/// Throws AccessDenied unless the caller may perform an API action, such as kafka:CreateClusterV2, on the
/// resource. The account's owner always may.
void require_api_action(const Call& call, const std::string& action, const std::string& resource = "*");
/// Whether the caller may describe a topic of the cluster that the call names.
bool may_describe(const Call& call, std::string_view topic);
/// Throws AccessDenied unless the caller may pass the role to the service (iam:PassRole).
void require_pass_role(const Call& call, const std::string& role_arn, std::string_view service_principal);

/// Returns AWS's message for a decision that does not allow the action.
std::string denial_message(std::string_view caller, std::string_view action, std::string_view resource,
                           const iam::Decision& decision);

/// Returns the message for another operating-system user who calls an action that can run code.
std::string code_execution_denial(std::string_view action);

/// Returns why a role's session may not perform `operation` in a cluster, or an empty string if it may.
std::string session_denial(AwsGateway& gateway, const std::string& session, const std::string& cluster_arn,
                           wire::ResourceType type, wire::AclOperation operation, std::string_view name);
/// Returns why a replicator that runs as `role_arn` may not perform `operation` in a cluster, or an empty
/// string if it may.
std::string replicator_denial(AwsGateway& gateway, const std::string& role_arn,
                              const std::string& cluster_arn, wire::ResourceType type,
                              wire::AclOperation operation, std::string_view name);

} // namespace gateway
