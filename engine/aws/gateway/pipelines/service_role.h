// The IAM role that an AWS service assumes to act for the user, such as a function's execution role. An empty
// role ARN is that of a local function or a stream that the root has defined without naming a role, and which
// acts as its creator. Thread: gateway. Private to engine/aws/gateway.
#pragma once

#include "aws/gateway/call.h"
#include "kafka/iam/policy.h"

namespace gateway {

/// Checks a role that a request passes to `service_principal`, such as "firehose.amazonaws.com", and returns
/// its ARN without a path. The role must exist and trust the service.
/// An error is the service's for an invalid parameter.
std::string check_service_role(const Call& call, const std::string& role_arn,
                               std::string_view service_principal, const std::string& source_arn,
                               std::string_view parameter = {});
/// Like check_service_role(), for a role that was passed earlier: the caller does not need iam:PassRole.
std::string check_role_trust(const Call& call, const std::string& role_arn,
                             std::string_view service_principal, const std::string& source_arn,
                             std::string_view parameter = {});

/// Throws Lambda's error for a result of role_denial(), unless it is empty.
void require_execution_role_access(const std::string& denial);

/// Returns the ARN of the role's session, which is the caller that policies are evaluated for.
std::string role_session_arn(const std::string& role_arn, std::string_view session_name);

/// Returns the environment variables with which an AWS SDK acts as `session_arn` until `expiry`.
std::map<std::string, std::string> session_environment(AwsGateway& gateway, const std::string& session_arn,
                                                       std::string access_key, base::TimestampMs expiry);

/// Returns why the role may not perform `action` on `resource`, or an empty string if it may. The policy of a
/// secret or a cluster applies too. `emulated_policy` is that of a resource in the emulator.
std::string role_denial(AwsGateway& gateway, const std::string& role_arn, std::string_view action,
                        const std::string& resource, std::string_view emulated_policy = {});

/// Returns why a resource policy, which can be empty, does not allow the request of a service that acts
/// without a role, or an empty string if it does. The message starts with `policy_name`. Any thread.
std::string service_denial(const iam::RequestContext& request, std::string_view policy_text,
                           std::string_view policy_name);

} // namespace gateway
