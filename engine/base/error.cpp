#include "base/error.h"

#include <algorithm>
#include <stdexcept>

namespace base {
namespace {

struct Counterpart {
    ErrorCategory category;
    kafka::ErrorCode code;
};

constexpr Counterpart counterparts[] = {
    {ErrorCategory::invalid_argument, kafka::ErrorCode::invalid_request},
    {ErrorCategory::invalid_config, kafka::ErrorCode::invalid_config},
    {ErrorCategory::not_found, kafka::ErrorCode::resource_not_found},
    {ErrorCategory::not_supported, kafka::ErrorCode::unsupported_version},
    {ErrorCategory::unauthenticated, kafka::ErrorCode::sasl_authentication_failed},
    {ErrorCategory::permission_denied, kafka::ErrorCode::cluster_authorization_failed},
    {ErrorCategory::refused, kafka::ErrorCode::policy_violation},
    {ErrorCategory::unavailable, kafka::ErrorCode::broker_not_available},
    {ErrorCategory::network, kafka::ErrorCode::network_exception},
    {ErrorCategory::timed_out, kafka::ErrorCode::request_timed_out},
    {ErrorCategory::aborted, kafka::ErrorCode::operation_not_attempted},
    {ErrorCategory::io, kafka::ErrorCode::kafka_storage_error},
    {ErrorCategory::corruption, kafka::ErrorCode::corrupt_message},
    {ErrorCategory::other, kafka::ErrorCode::unknown_server_error},
};
static_assert(std::size(counterparts) == static_cast<std::size_t>(ErrorCategory::other) + 1);

} // namespace

Error::Error(ErrorCategory category, std::string message)
    : code(std::ranges::find(counterparts, category, &Counterpart::category)->code),
      detail(std::move(message)) {}

ErrorCategory Error::category() const {
    const auto found = std::ranges::find(counterparts, code, &Counterpart::code);
    return found == std::end(counterparts) ? ErrorCategory::other : found->category;
}

std::string Error::with_name() const {
    std::string text = detail.empty() ? std::string(kafka::message(code)) : detail;
    while (text.ends_with('.')) text.pop_back();
    if (is_kafka_error) text.append(" (").append(kafka::name(code)).append(")");
    return text;
}

Error cancelled_error() {
    return {ErrorCategory::aborted, "The request was cancelled."};
}

void throw_error(const Error& error) {
    throw std::runtime_error(error.detail);
}

} // namespace base
