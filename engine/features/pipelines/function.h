// Invokes a Lambda function, which runs in the AWS emulator, as a local command or behind a local URL. Any
// thread that may block. Source: the Lambda API reference, "Invoke".
#pragma once

#include "features/pipelines/aws_client.h"

namespace pipelines {

/// The limit of a synchronous invocation's request, and of its response.
inline constexpr std::size_t max_payload_bytes = 6 << 20;

/// With neither `command` nor `url`, the function runs in the emulator.
struct FunctionTarget {
    std::string arn;
    std::string command; ///< A shell command. It reads the event from standard input and prints the result.
    std::string url;     ///< The event is POSTed to it.
    base::Duration timeout = std::chrono::minutes(15);
    std::map<std::string, std::string> environment; ///< Further variables for the command.
    std::string blocked; ///< If set, the function must not be invoked. It has the cause and the next step.
    /// Whether the command gets the subnet and the security groups of the emulator's function of the same
    /// name.
    bool uses_deployed_vpc_config = false;

    bool is_local() const { return !command.empty() || !url.empty(); }
    bool operator==(const FunctionTarget&) const = default;
};

struct Invocation {
    std::string request_id;
    std::string payload;        ///< The result, or the error document.
    std::string function_error; ///< "Unhandled" if the function failed or timed out, and otherwise empty.
    std::string log;            ///< The end of the function's output.
};

/// Returns NAME from "arn:aws:lambda:REGION:ACCOUNT:function:NAME", which may end with ":QUALIFIER".
std::string function_name(std::string_view arn);
/// Returns a random UUID.
std::string new_request_id();

/// An error means that the function was not run, or that `stop` was requested.
AwsResult<Invocation> invoke_function(const AwsClient& aws, const FunctionTarget& target, std::string event,
                                      const std::stop_token& stop);

struct FunctionConfiguration {
    std::string role_arn;
    base::Duration timeout{};
};
/// Calls GetFunctionConfiguration in the emulator.
AwsResult<FunctionConfiguration> get_function_configuration(const AwsClient& aws, const std::string& arn,
                                                            const std::stop_token& stop);

} // namespace pipelines
