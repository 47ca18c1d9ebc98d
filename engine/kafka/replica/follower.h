#pragma once
// The follower of one partition: what it fetches next, and whether a response makes it append, truncate or
// reset its log. No I/O: the caller owns the log. Thread: the node's loop.
// Source: KIP-101, KIP-279, KIP-405, KIP-595.

#include "kafka/replica/types.h"

namespace replica {

/// This partition's fields in the next fetch request.
struct FetchState {
    base::Offset offset;                             ///< The follower's log end offset.
    base::LeaderEpoch leader_epoch = base::no_epoch; ///< The current leader epoch, for fencing.
    base::LeaderEpoch last_fetched_epoch = base::no_epoch;
    base::Offset log_start;
    base::Offset high_watermark;
    bool operator==(const FetchState&) const = default;
};

/// One partition of a fetch response, without its records.
struct LeaderResponse {
    kafka::ErrorCode code = kafka::ErrorCode::none;
    base::Offset high_watermark{-1}; ///< May also be set with OFFSET_OUT_OF_RANGE.
    base::Offset log_start{-1};
    EpochEnd diverging; ///< If known(), the logs diverge and there are no records.
};

/// What the caller must do to the log. It truncates or appends first, then sets the log start offset and the
/// high watermark.
struct FollowerStep {
    enum class Do {
        nothing,    ///< The response is an error or is stale.
        append,     ///< Append any records, then set the high watermark and log start offset.
        truncate,   ///< Truncate the log to `at`.
        start_over, ///< Delete the whole log and restart it at `at`.
        /// Ask the leader for its local log start offset. Replace the log with the leader epochs and producer
        /// state of the remote segment before that offset, or start over if the leader has no remote part.
        /// The leader lacks the records from `at` on.
        restart_from_remote,
    };
    Do what = Do::nothing;
    base::Offset at{-1};
};

/// Returns the offset to truncate to for the leader's diverging epoch. The logs may still differ below it;
/// the next fetch will reveal that (KIP-279).
base::Offset truncation_point(const LogView& log, EpochEnd diverging);

class Follower {
public:
    struct Backoff {
        base::Duration first = std::chrono::milliseconds(20);
        base::Duration max_delay = std::chrono::seconds(1); ///< replica.fetch.backoff.ms
    };
    Follower(base::BrokerId leader, base::LeaderEpoch epoch) : Follower(leader, epoch, Backoff()) {}
    Follower(base::BrokerId leader, base::LeaderEpoch epoch, Backoff backoff)
        : leader_(leader), epoch_(epoch), backoff_(backoff) {}

    base::BrokerId leader() const { return leader_; }
    base::LeaderEpoch epoch() const { return epoch_; }

    FetchState fetch_state(const LogView& log, base::Offset high_watermark) const;
    /// The earliest time of the next fetch. Instant::max() means that it waits for new metadata.
    base::Instant fetch_at() const { return fetch_at_; }

    /// Handles the response to a fetch that was sent with the given state. Returns Do::nothing if the epoch
    /// or the log end offset has changed since.
    FollowerStep handle_response(const FetchState& requested, const LeaderResponse& response,
                                 const LogView& log, base::Instant now);
    /// Reports that the step failed (corrupt records, a disk error). Only this partition backs off.
    void failed(base::Instant now);
    /// Reports that the step succeeded, which resets the backoff.
    void succeeded() {
        failures_ = 0;
        fetch_at_ = base::Instant();
    }

private:
    base::BrokerId leader_;
    base::LeaderEpoch epoch_;
    Backoff backoff_;
    base::Instant fetch_at_{};
    std::int32_t failures_ = 0;
};

} // namespace replica
