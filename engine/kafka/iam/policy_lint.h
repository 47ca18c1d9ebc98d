// Finds likely mistakes in valid policies, for which MSK reports only "Access denied", and provides policy
// templates. Pure; any thread. Source: the MSK Developer Guide, "IAM access control".
#pragma once

#include "kafka/iam/policy.h"

namespace iam {

/// Returns warnings, each with its fix.
std::vector<std::string> lint_policy(const Policy& policy);

enum class PolicyTemplateKind { producer, consumer, admin };
/// Returns a policy template. `topics` and `groups` are names that may contain "*".
std::string build_policy_template(PolicyTemplateKind use, std::string_view cluster_arn,
                                  std::string_view topics = "*", std::string_view groups = "*");

} // namespace iam
