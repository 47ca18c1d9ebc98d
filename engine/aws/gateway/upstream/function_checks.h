// What Lambda checks in CreateFunction and UpdateFunctionConfiguration, and an emulator does not.
// Thread: gateway. Private to engine/aws/gateway. Source: the Lambda API Reference, and the Developer Guide,
// "Defined runtime environment variables" and "Giving Lambda functions access to resources in an Amazon VPC".
#pragma once

#include "aws/gateway/call.h"

namespace gateway {

/// Throws an ApiError for an unknown runtime, a reserved variable, or a role that Lambda cannot use.
void check_function_settings(const Call& call, const std::string& function_arn, const JsonObject& settings);

} // namespace gateway
