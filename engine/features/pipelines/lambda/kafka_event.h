// The JSON documents of a Kafka event source mapping: the event, the partial batch response and the record
// for an on-failure destination. Pure; any thread. Source: the Lambda Developer Guide, "Using Lambda with
// Amazon MSK", "Configuring error handling controls" and "Capturing discarded batches".
#pragma once

#include "features/pipelines/kafka_source.h"

#include <span>

namespace pipelines {

/// A record that is encoded once, so that retries only join the texts.
struct EventRecord {
    TopicPartition partition;
    std::int64_t offset = 0;
    base::TimestampMs timestamp = 0;
    std::optional<std::string> key;
    std::string json;           ///< Its item in the event.
    std::string schema_error{}; ///< Why it failed schema validation, if it did. It is then not decoded.
};
using EventRecords = std::span<const EventRecord>;

struct SchemaMetadata {
    std::string_view attribute; ///< "key" or "value".
    std::string_view data_format;
    std::string schema_id;
};

EventRecord encode_record(SourceRecord record, std::span<const SchemaMetadata> schemas = {});

struct EventSource {
    std::string cluster_arn; ///< Empty for self-managed Kafka.
    std::string bootstrap_servers;
};

/// The records of each partition keep their order.
std::string build_event(const EventSource& source, EventRecords records);
/// The bytes that a partition adds to an event, without its records and their commas.
std::size_t partition_overhead(const TopicPartition& partition);
/// Returns a text such as "orders-0: 17-41, orders-2: 5".
std::string offset_ranges(EventRecords records);

/// Returns, for each record, whether a response with ReportBatchItemFailures names it. An error says why the
/// response is invalid, which fails the whole batch.
base::Result<std::vector<bool>> parse_batch_item_failures(std::string_view response, EventRecords records);

enum class DiscardReason { retries_exhausted, record_age_exceeded, payload_too_large, schema_violation };
/// Returns AWS's name, such as "RetryAttemptsExhausted".
std::string_view condition_name(DiscardReason reason);

struct FailureContext {
    std::string request_id, function_arn;
    DiscardReason reason = DiscardReason::retries_exhausted;
    std::int64_t invoke_count = 0;
    base::TimestampMs time = 0;
    bool with_payload = false; ///< The event is included as a string.
};
std::string build_failure_record(const EventSource& source, EventRecords records,
                                 const FailureContext& context);

} // namespace pipelines
