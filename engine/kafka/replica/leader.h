#pragma once
// The leader's state for one partition: each replica's progress, the ISR, the high watermark, ISR changes to
// propose to the controller, and pending acks=all produce requests. No I/O: the caller reports writes and
// fetches, and carries out the returned Effects. Thread: the node's loop. Source: KIP-497, KIP-841, KIP-903.

#include "kafka/replica/types.h"

#include <deque>
#include <optional>
#include <string>
#include <vector>

namespace replica {

/// Identifies one partition of a produce request that waits for the high watermark. The caller assigns it.
using WaiterId = std::uint64_t;

/// The result of a produce that has finished waiting.
struct CompletedProduce {
    WaiterId id = 0;
    kafka::ErrorCode code = kafka::ErrorCode::none;
};

/// An ISR that the leader asks the controller for (AlterPartition). One is in flight at a time.
struct Proposal {
    enum class Why { caught_up, fell_behind };
    struct Member {
        base::BrokerId id;
        std::int64_t broker_epoch = -1; ///< From its last fetch. -1 is unknown and is not checked.
        bool operator==(const Member&) const = default;
    };
    std::uint64_t id = 0; ///< Pass it to proposal_accepted() or proposal_failed().
    base::LeaderEpoch leader_epoch;
    std::int32_t partition_epoch = -1;
    std::vector<Member> isr; ///< assignment order
    bool recovering = false;
    Why why = Why::caught_up;
    std::vector<base::BrokerId> moved; ///< The replicas that join or leave, for events.
    bool again = false;                ///< This is a retry. Send it after a backoff.
};

/// What the caller must do after an event.
struct Effects {
    std::vector<CompletedProduce> completed;
    bool high_watermark_moved = false; ///< wake readers, mark fetch sessions
    std::optional<Proposal> propose;   ///< send AlterPartition
};

/// One replica's progress, for display. The leader has a row too.
struct Progress {
    base::BrokerId id;
    bool leader = false;
    bool in_sync = false;
    std::optional<base::Offset> log_end; ///< unknown until it has fetched from this leader
    std::optional<base::Offset> log_start;
    std::optional<std::int64_t> lag;               ///< records behind the leader's log end
    std::optional<base::Duration> out_of_sync_for; ///< Time since it last caught up; 0 if caught up.
};

class Leader {
public:
    struct Start {
        base::Offset log_start;
        base::Offset log_end;        ///< The local log end offset, where the epoch begins.
        base::Offset high_watermark; ///< From its time as a follower, or from the checkpoint.
        std::int32_t min_insync_replicas = 1;
        base::Duration lag_max = std::chrono::seconds(30); ///< replica.lag.time.max.ms
        base::Instant now{};
        base::Offset commit_limit{INT64_MAX}; ///< See set_commit_limit().
    };

    /// REQUIRES: `self` is the leader of `assignment` and is in its ISR. `active` must outlive this object.
    Leader(base::BrokerId self, const Assignment& assignment, const ActiveBrokers& active,
           const Start& start);

    base::LeaderEpoch epoch() const { return assignment_.leader_epoch; }
    std::int32_t partition_epoch() const { return assignment_.partition_epoch; }
    /// The committed state, from the metadata log or an AlterPartition response. It excludes proposals.
    const Assignment& assignment() const { return assignment_; }
    const std::vector<base::BrokerId>& isr() const { return assignment_.isr; }
    base::Offset epoch_start() const { return epoch_start_; }
    base::Offset high_watermark() const { return high_watermark_; }
    /// The end of the completed local writes.
    base::Offset log_end() const { return log_end_; }

    /// Sets min.insync.replicas. The effective value is capped at the replication factor.
    Effects set_min_insync_replicas(std::int32_t configured, base::Instant now);
    std::int32_t effective_min_isr() const;
    /// If false, acks=all is rejected with NOT_ENOUGH_REPLICAS before the append, and the high watermark does
    /// not advance.
    bool accepts_acks_all() const;

    /// Applies a new ISR, assignment or leader epoch from the metadata log, while `self` remains the leader.
    /// A new epoch begins at the current log end. Stale partition epochs are ignored. Pending produces keep
    /// waiting.
    Effects update(const Assignment& assignment, base::Instant now);

    /// Registers an acks=all produce that waits until everything below `needed` is committed. It completes in
    /// later Effects, or in the returned ones if it is already committed.
    Effects wait(WaiterId id, base::Offset needed, base::Instant deadline);
    /// Drops a pending produce whose client has disconnected.
    void forget(WaiterId id);

    /// Reports that the local log was written up to `log_end`.
    Effects written(base::Offset log_end, base::Instant now);
    /// Keeps the high watermark from passing `limit`, for a log that commits only what is synced to disk.
    Effects set_commit_limit(base::Offset limit, base::Instant now);
    /// Reports a new log start offset (retention, DeleteRecords).
    void log_start_moved(base::Offset log_start) { log_start_ = std::max(log_start_, log_start); }

    struct FollowerFetch {
        base::BrokerId id;
        std::int64_t broker_epoch = -1; ///< Sent since Fetch v15. -1 is not checked.
        base::Offset offset;            ///< The fetch offset: the follower's log end offset.
        base::Offset log_start{-1};
    };
    /// Reports a follower's fetch. With fetch sessions, call it only for the partitions in the request.
    /// REQUIRES: is_replica(), the logs do not diverge, and the offset is within the log.
    Effects fetched(const FollowerFetch& fetch, base::Instant now);
    /// If false, respond to the broker's fetch with NOT_LEADER_OR_FOLLOWER.
    bool is_replica(base::BrokerId id) const;

    /// Fails expired produces with REQUEST_TIMED_OUT. Their records stay in the log.
    Effects expire(base::Instant now);
    /// Shrinks or expands the ISR as needed. Kafka does this twice per replica.lag.time.max.ms. Also call it
    /// when ActiveBrokers changes.
    Effects check_isr(base::Instant now);

    /// Applies the state that the controller returned for an accepted proposal.
    Effects proposal_accepted(std::uint64_t id, const Assignment& committed, base::Instant now);
    /// Handles a rejected proposal. INELIGIBLE_REPLICA and OPERATION_NOT_ATTEMPTED withdraw it. Errors that
    /// indicate stale state, such as FENCED_LEADER_EPOCH, wait for metadata. All others cause a retry.
    Effects proposal_failed(std::uint64_t id, kafka::ErrorCode code, base::Instant now);
    /// False once newer metadata has superseded the proposal. Do not send or resend it then.
    bool still_wanted(std::uint64_t id) const { return proposal_ && proposal_->id == id; }

    /// Gives up leadership and fails every waiting produce with NOT_LEADER_OR_FOLLOWER.
    std::vector<CompletedProduce> resign();

    /// When to call expire() next, or Instant::max() if no produce is waiting.
    base::Instant next_deadline() const {
        return waiting_.empty() ? base::Instant::max() : earliest_deadline_;
    }
    /// When check_isr() may next shrink the ISR if no fetch arrives. Instant::max() if no replica lags.
    base::Instant next_isr_check() const;

    /// One row per replica in assignment order.
    std::vector<Progress> progress(base::Instant now) const;
    /// The smallest log start offset of the live replicas, which DeleteRecords reports as the low watermark.
    base::Offset low_watermark() const;

    /// Asserts the class invariants.
    void check_invariants() const;
    /// One line for transcripts: "epoch 3, end 10, high watermark 8, ISR 1 2 3 (asks 1 2)".
    std::string describe() const;

private:
    /// Another replica.
    struct Peer {
        base::BrokerId id;
        std::optional<base::Offset> log_end;
        std::optional<base::Offset> log_start;
        std::optional<std::int64_t> broker_epoch; ///< From its last fetch.
        std::optional<base::Instant> caught_up;   ///< When it was last caught up under this leader.
        base::Offset end_at_last_fetch{-1};       ///< The leader's log end offset at that time.
        base::Instant last_fetch{};
    };
    struct Waiting {
        base::Offset needed;
        WaiterId id;
        base::Instant deadline;
    };

    Peer* peer(base::BrokerId id);
    const Peer* peer(base::BrokerId id) const;
    void set_peers(base::Instant now, bool new_epoch);
    bool in_isr(base::BrokerId id) const;
    bool in_maximal_isr(base::BrokerId id) const;
    bool eligible(const Peer& peer) const;
    bool caught_up(const Peer& peer, base::Instant now) const;
    bool may_join(const Peer& peer) const;
    bool out_of_sync(const Peer& peer, base::Instant now) const;
    void advance(Effects& effects, base::Instant now);
    void complete_committed(Effects& effects);
    void advance_and_expand_isr(Effects& effects, base::Instant now);
    void propose(Effects& effects, const std::vector<base::BrokerId>& isr, Proposal::Why why,
                 std::vector<base::BrokerId> moved);
    void verify() const;

    base::BrokerId self_;
    Assignment assignment_;
    const ActiveBrokers& active_;
    std::vector<Peer> peers_; ///< assignment order, without self
    base::Offset log_start_;
    base::Offset log_end_;
    base::Offset epoch_start_;
    base::Offset high_watermark_;
    base::Offset commit_limit_;
    base::Duration lag_max_;
    std::int32_t min_isr_ = 1;
    std::uint64_t next_proposal_ = 1;
    std::optional<Proposal> proposal_; ///< In flight, or superseded and waiting for metadata.
    std::deque<Waiting> waiting_;      ///< Sorted by the offset that must be committed.
    base::Instant earliest_deadline_ = base::Instant::max(); ///< A lower bound.
};

} // namespace replica
