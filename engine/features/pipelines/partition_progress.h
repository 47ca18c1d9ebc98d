// How far a pipeline has read, processed and committed one partition. Pure; one thread. Source: decision
// 0148.
//
// Invariant: all offsets refer to the log of one leader epoch. librdkafka 2.0 does not say which leader a
// record came from, so the caller accepts a record only if a check that began after its fetch still found
// that epoch.
#pragma once

#include "features/pipelines/kafka_source.h"
#include "kafka/client/log_position.h"

namespace pipelines {

/// What a commit stores. A negative value is unknown.
struct StoredPosition {
    std::int64_t offset = -1;
    std::int32_t leader_epoch = -1;
    std::int64_t high_watermark = -1; ///< It tells how many unread records a later truncation has removed.

    bool operator==(const StoredPosition&) const = default;
};

class PartitionProgress {
public:
    /// After any outcome but `confirmed`, the caller drops the records that it has not accepted yet.
    enum class Outcome {
        confirmed, ///< The epoch is the same.
        refetch,   ///< Fetch again from position().
        draining,  ///< The log was truncated. Check again when the accepted records are processed.
        rewound,   ///< The log was truncated. Forget all offsets, and fetch again from position().
    };

    PartitionProgress(TopicPartition id, const StoredPosition& start);

    /// What follows the accepted records.
    client::LogPosition position() const;
    StoredPosition committable() const;
    /// The number of unprocessed offsets. `log_end` may be more recent than the last check.
    std::int64_t lag(std::int64_t log_end) const;

    /// `check` is the leader's response for position(). These three append to `losses`.
    Outcome apply(const client::PositionCheck& check, std::vector<SourceLoss>& losses);
    void accept_record(std::int64_t offset, std::vector<SourceLoss>& losses);
    void accept_end(std::int64_t offset, std::vector<SourceLoss>& losses);
    /// The accepted records before `offset` are processed.
    void set_processed(std::int64_t offset) { processed_ = offset; }

private:
    void skip_deleted(std::int64_t next_offset, std::vector<SourceLoss>& losses);
    bool is_drained() const { return processed_ >= accepted_; }

    TopicPartition id_;
    std::int32_t leader_epoch_;
    std::int64_t next_; ///< Unlike `accepted_`, it also passes transaction markers and deleted offsets.
    std::int64_t accepted_ = -1;      ///< The offset after the last accepted record.
    std::int64_t processed_ = -1;     ///< The offset after the last processed record.
    std::int64_t first_pending_ = -1; ///< The record that was accepted when all earlier ones were processed.
    std::int64_t log_start_ = 0, high_watermark_;
    std::optional<std::int64_t> new_records_; ///< While draining: the offsets after the truncation.
};

} // namespace pipelines
