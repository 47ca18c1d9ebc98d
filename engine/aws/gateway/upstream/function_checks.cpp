#include "aws/gateway/upstream/function_checks.h"

#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/pipelines/service_role.h"
#include "aws/gateway/upstream/forwarded_actions.h"

#include <algorithm>
#include <cctype>
#include <fmt/format.h>

namespace gateway {
namespace {

/// Together, these are the values of botocore's shape Runtime. Source of the second: the Lambda Developer
/// Guide, "Deprecated runtimes", as far as their date of "Block function create" has passed.
constexpr std::string_view lambda_runtimes =
    "dotnet6 dotnet8 dotnet10 java8.al2 java8.al2023 java11 java11.al2023 java17 java17.al2023 java21 java25 "
    "nodejs16.x nodejs18.x nodejs20.x nodejs22.x nodejs24.x nodejs26.x provided.al2 provided.al2023 "
    "python3.8 python3.9 python3.10 python3.11 python3.12 python3.13 python3.14 python3.15 ruby3.2 ruby3.3 "
    "ruby3.4 ruby4.0";
constexpr std::string_view retired_lambda_runtimes =
    "dotnetcore1.0 dotnetcore2.0 dotnetcore2.1 dotnetcore3.1 go1.x java8 nodejs nodejs4.3 nodejs4.3-edge "
    "nodejs6.10 nodejs8.10 nodejs10.x nodejs12.x nodejs14.x provided python2.7 python3.6 python3.7 ruby2.5 "
    "ruby2.7";

constexpr std::string_view reserved_function_variables =
    "_HANDLER _X_AMZN_TRACE_ID AWS_ACCESS_KEY AWS_ACCESS_KEY_ID AWS_DEFAULT_REGION AWS_EXECUTION_ENV "
    "AWS_LAMBDA_FUNCTION_MEMORY_SIZE AWS_LAMBDA_FUNCTION_NAME AWS_LAMBDA_FUNCTION_VERSION "
    "AWS_LAMBDA_INITIALIZATION_TYPE AWS_LAMBDA_LOG_GROUP_NAME AWS_LAMBDA_LOG_STREAM_NAME "
    "AWS_LAMBDA_RUNTIME_API AWS_REGION AWS_SECRET_ACCESS_KEY AWS_SESSION_TOKEN LAMBDA_RUNTIME_DIR "
    "LAMBDA_TASK_ROOT";

void check_function_runtime(const Call& call, const JsonObject& settings) {
    const std::string runtime = text_at(settings, "Runtime");
    const bool creates_from_archive = settings.contains("Code") && text_at(settings, "Code.ImageUri").empty();
    if (creates_from_archive && (runtime.empty() || text_at(settings, "Handler").empty())) {
        throw_api_error("InvalidParameterValueException",
                        "A function with a deployment package needs both Runtime and Handler.");
    }
    if (runtime.empty() || is_listed(lambda_runtimes, runtime)) return;

    if (is_listed(retired_lambda_runtimes, runtime) && !call.is_strict()) {
        call.gateway.add_note("lambda:functions",
                              fmt::format("AWS no longer accepts the runtime {}. Use a newer one.", runtime));
        return;
    }
    throw_api_error("InvalidParameterValueException",
                    fmt::format("Lambda has no runtime {}. Use one of these: {}.", runtime, lambda_runtimes));
}

void check_function_variable(std::string_view name) {
    if (is_listed(reserved_function_variables, name)) {
        throw_api_error(
            "InvalidParameterValueException",
            fmt::format("The environment variable {} is reserved, because Lambda sets it. Remove it.", name));
    }

    const auto is_allowed = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_'; };
    if (!std::ranges::all_of(name, is_allowed)) {
        throw_api_error(
            "ValidationException",
            fmt::format(
                "The environment variable {} may have only letters, digits and underscores. Rename it.",
                name));
    }
}

} // namespace

void check_function_settings(const Call& call, const std::string& function_arn, const JsonObject& settings) {
    check_function_runtime(call, settings);

    for (const auto& variable : object_at(settings, "Environment.Variables"))
        check_function_variable(variable.key());

    constexpr std::int64_t max_timeout_seconds = 900;
    if (number_at(settings, "Timeout") > max_timeout_seconds) {
        throw_api_error("ValidationException",
                        fmt::format("Timeout must be at most {} seconds.", max_timeout_seconds));
    }

    if (!settings.contains("Role")) return;
    const std::string role =
        check_role_trust(call, text_at(settings, "Role"), "lambda.amazonaws.com", function_arn);
    if (!texts_at(settings, "VpcConfig.SubnetIds").empty())
        require_execution_role_access(role_denial(call.gateway, role, "ec2:CreateNetworkInterface", "*"));
}

} // namespace gateway
