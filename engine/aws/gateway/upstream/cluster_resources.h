// Looks up in the upstream the subnets, security groups and log bucket that an MSK request names, before its
// handler resolves them. Thread: gateway. Private to engine/aws/gateway.
#pragma once

#include "aws/gateway/call.h"

#include <optional>

namespace gateway {

/// Runs the call's operation, at once unless it names something that only the upstream can know. What is
/// found there is added to the EC2 store in the same step, so that a failed operation leaves nothing behind.
void run_with_upstream_resources(const std::shared_ptr<Call>& call);

/// Returns the error of the call's service unless the gateway or the cached upstream has the subnet.
std::optional<ApiError> missing_subnet_error(const Call& call, const std::string& id);

} // namespace gateway
