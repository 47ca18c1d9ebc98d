// What the window and the command line show of a pipeline: an event source mapping or a Firehose stream. The
// JSON of these structs has the members' names in camelCase. Plain values; any thread.
#pragma once

#include "base/clock.h"
#include "base/json/fields.h"

namespace pipelines {

/// An invocation of a function, or a write to S3.
struct BatchSummary {
    std::int64_t id = 0; ///< Increases within the pipeline.
    base::TimestampMs time = 0;
    std::int64_t duration_ms = 0, records = 0, bytes = 0, attempts = 1;
    std::string offsets;     ///< Such as "orders-0: 17-41".
    std::string error;       ///< Empty on success.
    std::string bucket, key; ///< The object that was written, if any.
    bool can_replay = false; ///< Its event is still kept.

    void fields(base::JsonFields& f);
};

struct PipelineLogLine {
    base::TimestampMs time = 0;
    std::string text;

    void fields(base::JsonFields& f);
    bool operator==(const PipelineLogLine&) const = default;
};

struct PipelineStatus {
    std::string kind; ///< "mapping" or "firehose".
    std::string id;   ///< The mapping's UUID, or the stream's name.
    std::string arn, region;
    std::string state;  ///< AWS's, such as "Enabled" or "ACTIVE".
    std::string source; ///< The cluster's ARN, the bootstrap servers, or empty for Direct PUT.
    std::vector<std::string> topics;
    std::string group;
    std::string target;              ///< The function's ARN, or "s3://BUCKET/PREFIX".
    std::optional<std::int64_t> lag; ///< Unknown while it has no partitions, as when it is disabled.
    /// Since the account was opened, except for the losses of LossLog, which are stored.
    /// A record that is being retried counts as failed until it is delivered.
    std::int64_t delivered_records = 0, failed_records = 0;
    std::int64_t buffered_bytes = 0;
    base::TimestampMs next_flush = 0;  ///< When the buffer is delivered at the latest, or 0.
    std::string problem, fix;          ///< Both are empty while the pipeline works.
    std::vector<BatchSummary> batches; ///< The latest 50, oldest first.
    std::vector<PipelineLogLine> log;  ///< The latest 200 lines, oldest first.

    bool is_mapping() const { return kind == "mapping"; }
    /// Whether it is a mapping that is disabled or being disabled.
    bool is_disabled() const { return state == "Disabled" || state == "Disabling"; }
    bool reads_msk_cluster() const { return source.starts_with("arn:"); }

    /// These two keep the limits above. add_batch() assigns the ID and returns it.
    std::int64_t add_batch(BatchSummary batch);
    void add_log(base::TimestampMs time, std::string_view text);

    void fields(base::JsonFields& f);
};

} // namespace pipelines
