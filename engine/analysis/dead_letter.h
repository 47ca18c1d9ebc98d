#pragma once
// Reads the headers with which a library explains a dead letter. The headers are
// untrusted. Pure; any thread. Sources: Spring Kafka's KafkaHeaders, RetryTopicHeaders and
// DeadLetterPublishingRecoverer, KIP-298 for Kafka Connect, and KIP-1034 for Kafka Streams.

#include "api/commands/record_commands.h"

namespace api {

/// Where the record was when it failed. A missing or invalid header leaves its member empty.
struct DeadLetterOrigin {
    std::string topic;
    std::optional<std::int32_t> partition;
    std::optional<std::int64_t> offset;

    /// Such as "orders-3 @ 812". Empty without a topic.
    std::string text() const;
};

struct DeadLetter {
    std::string_view library; ///< "Spring Kafka", "Kafka Connect" or "Kafka Streams".
    DeadLetterOrigin origin;
    std::vector<DeadLetterOrigin> failures; ///< Every position that the headers name, oldest first.
    std::string error;            ///< One short line: the message of the root cause, or else its class.
    std::string exception;        ///< The class of the root cause.
    std::string stack_trace;      ///< As the library wrote it.
    std::string group;            ///< Only from Spring Kafka.
    std::string connector, stage; ///< Only from Kafka Connect. A stage is, for example, VALUE_CONVERTER.
};

/// Returns nullopt if no header names an origin or an error.
std::optional<DeadLetter> parse_dead_letter(const std::vector<Header>& headers);

/// Whether one of the libraries adds this header to a dead letter or a retry.
bool is_dead_letter_header(std::string_view name);
void remove_dead_letter_headers(std::vector<Header>& headers);

} // namespace api
