// Invariant: a follower appends only to a log that is a prefix of the leader's. One leader writes all records
// of an epoch, so the fetch offset and the last fetched epoch let the leader check the whole log (KIP-101).
//
// A change of leader does not by itself truncate the log. The follower's high watermark lags behind the
// leader's, so truncating to it could remove committed records.

#include "kafka/replica/follower.h"

#include "base/planted.h"

#include <algorithm>

namespace replica {

using base::Instant;
using base::Offset;
using kafka::ErrorCode;

namespace {

/// A log cannot be truncated inside its remote part, because the producer state there is unknown. Starting
/// over at `offset`, as Kafka does, would raise the log start offset above records that are still valid.
FollowerStep truncation_step(const LogView& log, Offset offset) {
    if (offset > log.log_start() && offset < log.local_log_start())
        return {FollowerStep::Do::restart_from_remote, offset};
    return {FollowerStep::Do::truncate, offset};
}

} // namespace

Offset truncation_point(const LogView& log, EpochEnd diverging) {
    const EpochEnd own = log.end_of(diverging.epoch);
    // The local log has no epochs, so use the leader's end offset.
    if (!own.known()) return std::min(diverging.end, log.log_end());
    // Only one side knows this epoch. Truncate to the end of ours and fetch again (KIP-279).
    if (own.epoch != diverging.epoch) return std::min(own.end, log.log_end());
    return std::min({own.end, diverging.end, log.log_end()});
}

FetchState Follower::fetch_state(const LogView& log, Offset high_watermark) const {
    return {.offset = log.log_end(),
            .leader_epoch = epoch_,
            .last_fetched_epoch = log.latest_epoch(),
            .log_start = log.log_start(),
            .high_watermark = high_watermark};
}

FollowerStep Follower::handle_response(const FetchState& requested, const LeaderResponse& response,
                                       const LogView& log, Instant now) {
    using Do = FollowerStep::Do;
    const bool stale = requested.leader_epoch != epoch_ || requested.offset != log.log_end();
    if (stale && !RIPARIUM_PLANTED(late_answers_count)) return {};

    switch (response.code) {
    case ErrorCode::none:
        if (response.diverging.known() && RIPARIUM_PLANTED(never_truncates))
            return {Do::append, log.log_end()};
        if (response.diverging.known())
            return truncation_step(log, truncation_point(log, response.diverging));
        return {Do::append, log.log_end()};
    case ErrorCode::offset_out_of_range:
        // The leader's retention has deleted past our log end, so restart at its log start offset.
        if (response.log_start > log.log_end()) return {Do::start_over, response.log_start};
        // We are ahead of the leader and have no epoch to compare. Its high watermark is safe to keep.
        if (response.log_start.value >= 0 && response.high_watermark.value >= 0 &&
            response.high_watermark < log.log_end()) {
            if (response.high_watermark <= log.log_start()) return {Do::start_over, response.high_watermark};
            return truncation_step(log, response.high_watermark);
        }
        failed(now);
        return {};
    case ErrorCode::offset_moved_to_tiered_storage:
        return {Do::restart_from_remote, log.log_end()};
    case ErrorCode::fenced_leader_epoch:
        fetch_at_ = Instant::max(); // There is a newer leader, so wait for new metadata.
        return {};
    default:
        failed(now);
        return {};
    }
}

void Follower::failed(Instant now) {
    base::Duration pause = backoff_.first;
    for (std::int32_t i = 0; i < failures_ && pause < backoff_.max_delay; ++i) pause *= 2;
    ++failures_;
    fetch_at_ = now + std::min(pause, backoff_.max_delay);
}

} // namespace replica
