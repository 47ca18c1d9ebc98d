#include "services/aws_sdk/credential_process.h"

#include "base/json/members.h"
#include "base/times.h"
#include "platform/spawn.h"
#include "services/aws_sdk/service_call.h"

#include <fmt/format.h>

namespace aws_sdk {
namespace {

base::Error process_error(std::string what) {
    return {base::ErrorCategory::unauthenticated, std::move(what)};
}

base::Result<Credentials> parse_process_output(const std::string& text) {
    const auto object = base::parse_object(text);
    if (!object || base::number_at(*object, "Version") != 1)
        return process_error("did not print a JSON object with \"Version\": 1.");

    Credentials credentials{base::text_at(*object, "AccessKeyId"), base::text_at(*object, "SecretAccessKey"),
                            base::text_at(*object, "SessionToken"), std::nullopt};
    if (credentials.access_key_id.empty() || credentials.secret_access_key.empty())
        return process_error("did not print AccessKeyId and SecretAccessKey.");

    if (const std::string expiration = base::text_at(*object, "Expiration"); !expiration.empty()) {
        credentials.expires_ms = base::parse_timestamp(expiration);
        if (!credentials.expires_ms)
            return process_error("printed an Expiration that is not an ISO 8601 time.");
    }

    return credentials;
}

} // namespace

base::Result<Credentials> run_credential_process(const std::string& command, const std::stop_token& stop,
                                                 std::chrono::milliseconds timeout) {
    const auto result =
        platform::run_to_exit({{"/bin/sh", "-c", command}, platform::current_environment(), {}},
                              {.timeout = timeout, .is_cancelled = [&] { return stop.stop_requested(); }});
    if (result.failure.empty()) return parse_process_output(result.output);
    if (result.timed_out)
        return process_error(result.failure + ". If it asks for input, run it in a terminal first.");

    const std::string message = message_excerpt(result.error_output);
    return process_error(fmt::format("{}{}{}.", result.failure, message.empty() ? "" : ": ", message));
}

} // namespace aws_sdk
