// The AWS managed policies that MSK configurations attach. Each has the actions of AWS's policy for the
// services that run here, so its text differs from AWS's. Any thread. Source: the AWS Managed Policy
// Reference Guide.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace iam {

/// The ARN of every AWS managed policy begins with this, followed by its path and name.
inline constexpr std::string_view aws_policy_prefix = "arn:aws:iam::aws:policy";

struct AwsManagedPolicy {
    std::string arn, document;
};

const std::vector<AwsManagedPolicy>& aws_managed_policies();
/// Returns null if the policy is not included.
const AwsManagedPolicy* find_aws_managed_policy(std::string_view arn);

} // namespace iam
