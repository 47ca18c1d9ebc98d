#pragma once
// An error is either one of Kafka's, or a failure of the control plane with a category. Plain values; any
// thread.

#include "base/error_code.h"

#include <string>
#include <utility>

namespace base {

enum class ErrorCategory {
    invalid_argument,  ///< The request is wrong, and repeating it cannot succeed.
    invalid_config,    ///< A setting is wrong.
    not_found,         ///< A file, key, component or other resource does not exist.
    not_supported,     ///< This cluster or server lacks the feature, or it is not enabled.
    unauthenticated,   ///< Credentials are missing or were rejected.
    permission_denied, ///< The caller lacks a permission.
    refused,           ///< A safeguard forbids it, such as a read-only context.
    unavailable,       ///< The cluster is not running or not connected.
    network,           ///< A connection failed, or an address is in use.
    timed_out,         ///< The operation may still take effect.
    aborted,           ///< It was cancelled, or cannot run in the current state.
    io,                ///< A file, an object store or the keyring failed.
    corruption,        ///< Stored or received data cannot be read.
    other,             ///< No other category applies.
};

struct Error {
    /// The code on the Kafka protocol. For an error that is not Kafka's, it is the nearest one.
    kafka::ErrorCode code = kafka::ErrorCode::unknown_server_error;
    /// Users see the name of `code` only if this is set.
    bool is_kafka_error = false;
    /// A readable message with names and numbers, but no secrets.
    std::string detail;

    Error() = default;
    Error(ErrorCategory category, std::string message);
    Error(kafka::ErrorCode kafka_code, std::string message)
        : code(kafka_code), is_kafka_error(true), detail(std::move(message)) {}
    /// Uses the code's default message as `detail`.
    explicit Error(kafka::ErrorCode kafka_code)
        : Error(kafka_code, std::string(kafka::message(kafka_code))) {}
    /// The error `cause` with another message.
    Error(const Error& cause, std::string message)
        : code(cause.code), is_kafka_error(cause.is_kafka_error), detail(std::move(message)) {}

    /// A Kafka error that has no counterpart is in the category `other`.
    ErrorCategory category() const;
    bool is(ErrorCategory wanted) const { return category() == wanted; }
    /// Returns `detail` without its full stop, followed by the name of a Kafka error in parentheses.
    std::string with_name() const;
};

/// The result of work that a stop token has ended.
Error cancelled_error();

/// Throws std::runtime_error with the error's detail.
[[noreturn]] void throw_error(const Error& error);

} // namespace base
