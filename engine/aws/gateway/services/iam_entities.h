// What the handlers of IAM share. Thread: gateway. Private to engine/aws/gateway/services.
#pragma once

#include "aws/gateway/service.h"
#include "aws/gateway/store/iam_store.h"
#include "kafka/iam/policy.h"

namespace gateway {

[[noreturn]] void throw_no_such_entity(std::string_view what, std::string_view name);
/// Returns the role that the input names, or else the user. Throws if it does not exist.
IamIdentity& iam_identity_of(const Call& call);
/// Returns the text of a parameter. Throws if it is not a valid policy.
std::string checked_iam_policy(const Call& call, const char* parameter, iam::Policy::Kind kind);

/// Gives a new entity its ID and creation time, and the input's path, description and tags.
void init_iam_entity(const Call& call, IamEntity& entity, std::string_view id_prefix);
/// Returns the members that all entities have. `kind` is "User", "Role", "Policy" or "InstanceProfile".
JsonObject iam_entity_json(const Call& call, const std::string& kind, const std::string& name,
                           const IamEntity& entity);
/// The response of a List operation, which is never truncated.
JsonObject iam_list(std::string_view name, JsonArray items);

/// Converts a policy's ARN to its form in IamIdentity::attached_policies. Throws if the policy does not
/// exist.
std::string policy_reference(const Call& call, const std::string& arn);
std::string referenced_policy_arn(const Call& call, const std::string& reference);

/// The operations on managed policies, attachments and permissions boundaries.
std::vector<Operation> managed_policy_operations();

} // namespace gateway
