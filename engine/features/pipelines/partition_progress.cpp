#include "features/pipelines/partition_progress.h"

#include <algorithm>
#include <fmt/format.h>

namespace pipelines {

PartitionProgress::PartitionProgress(TopicPartition id, const StoredPosition& start)
    : id_(std::move(id)), leader_epoch_(start.leader_epoch), next_(start.offset),
      high_watermark_(start.high_watermark) {}

client::LogPosition PartitionProgress::position() const {
    return {id_.partition, next_, leader_epoch_};
}

StoredPosition PartitionProgress::committable() const {
    const std::int64_t offset = is_drained() ? next_ : std::max(processed_, first_pending_);
    return {offset, leader_epoch_, high_watermark_};
}

std::int64_t PartitionProgress::lag(std::int64_t log_end) const {
    const std::int64_t offset = committable().offset;
    if (new_records_) return next_ - offset + *new_records_;

    const std::int64_t end = std::max(log_end, high_watermark_);
    return std::max<std::int64_t>(0, end - std::max(offset, log_start_));
}

PartitionProgress::Outcome PartitionProgress::apply(const client::PositionCheck& check,
                                                    std::vector<SourceLoss>& losses) {
    // The pipeline may hold the only copy of the truncated records, so it delivers them first.
    const auto truncated_to = check.truncated_to(next_);
    if (truncated_to && !is_drained()) {
        new_records_ = std::max<std::int64_t>(0, check.high_watermark - *truncated_to);
        return Outcome::draining;
    }

    if (truncated_to)
        losses.push_back({0, client::describe_position_change(id_.topic, position(), *truncated_to)});
    if (const auto surviving_end = check.truncated_to(high_watermark_);
        surviving_end && next_ < high_watermark_) {
        const std::int64_t first = std::max(next_, *surviving_end);
        losses.push_back(
            {high_watermark_ - first, fmt::format("Offsets {} to {} of {}-{} were lost in a truncation "
                                                  "before they were read. Produce their records again.",
                                                  first, high_watermark_ - 1, id_.topic, id_.partition)});
    }

    const bool is_same_epoch = leader_epoch_ == check.leader_epoch;
    leader_epoch_ = check.leader_epoch;
    log_start_ = check.log_start;
    high_watermark_ = check.high_watermark;
    new_records_.reset();
    if (next_ < 0) next_ = check.log_start;
    if (!truncated_to) return is_same_epoch ? Outcome::confirmed : Outcome::refetch;

    next_ = *truncated_to;
    accepted_ = -1;
    processed_ = -1;
    return Outcome::rewound;
}

void PartitionProgress::accept_record(std::int64_t offset, std::vector<SourceLoss>& losses) {
    skip_deleted(offset, losses);

    // After an offset reset, librdkafka repeats records. They must be processed again before a commit.
    first_pending_ = is_drained() ? offset : std::min(first_pending_, offset);
    processed_ = std::min(processed_, offset);
    accepted_ = offset + 1;
    next_ = offset + 1;
}

void PartitionProgress::accept_end(std::int64_t offset, std::vector<SourceLoss>& losses) {
    skip_deleted(offset, losses);
    next_ = std::max(next_, offset);
}

/// librdkafka silently continues at the log start if its position was deleted. Transactions and compaction
/// also leave gaps, so only the part of a gap below the log start is a loss.
void PartitionProgress::skip_deleted(std::int64_t next_offset, std::vector<SourceLoss>& losses) {
    const std::int64_t end = std::min(log_start_, next_offset);
    if (end <= next_) return;

    losses.push_back({end - next_, client::describe_position_change(id_.topic, position(), end)});
    next_ = end;
}

} // namespace pipelines
