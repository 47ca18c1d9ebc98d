// The documents of Firehose's data transformation: the function's event, its response and the error output.
// Pure; any thread. Source: the Firehose Developer Guide, "Transform source data in Amazon Data Firehose".
#pragma once

#include "features/pipelines/firehose/record.h"

#include "base/result.h"
#include <span>
#include <vector>

namespace pipelines {

struct TransformationContext {
    std::string invocation_id, stream_arn, region;
    std::string cluster_arn; ///< Empty for Direct PUT.
};

/// An upper bound of what a record adds to an event.
std::size_t event_bytes_of(const FirehoseRecord& record);
std::string transformation_event(const TransformationContext& context,
                                 std::span<const FirehoseRecord> records);

struct FailedAttempt {
    int attempts = 1;
    base::TimestampMs end = 0;
    std::string function_arn; ///< Empty if the stream has no function.
};

/// Returns the record as a line of the error output.
ProcessedRecord failed_record(const FirehoseRecord& record, const DeliveryProblem& problem,
                              const FailedAttempt& attempt);

struct TransformationResult {
    std::vector<ProcessedRecord> records; ///< One for each record of the event, in the event's order.
    DeliveryProblem problem;              ///< Why the last failed record failed.
};

/// Fails if the response as a whole is unusable. A record with a missing or invalid result fails by itself.
base::Result<TransformationResult, DeliveryProblem>
read_transformation_response(std::string_view response, std::span<const FirehoseRecord> records,
                             const FailedAttempt& attempt);

} // namespace pipelines
