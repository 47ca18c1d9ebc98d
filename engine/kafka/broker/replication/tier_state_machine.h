#pragma once
// Restarts one follower's log at the leader's local log start offset, so that it does not replicate what the
// remote tier already holds. It asks the leader for the offsets, and takes the leader epochs and the producer
// state from the remote tier. If the object with the epochs is damaged, it asks the leader for them too. The
// old log stays until both have arrived. Every step is asynchronous, and a failed one starts the sequence
// again.
//
// Thread: the node's loop. Source: KIP-405, KIP-1023; Apache Kafka's TierStateMachine.

#include "io/net/loop.h"
#include "kafka/replica/types.h"
#include "kafka/storage/tiered/tier_checkpoint.h"

#include <stop_token>

namespace broker {

class BrokerCalls;
class BrokerContext;
class Partition;

class TierStateMachine final : public std::enable_shared_from_this<TierStateMachine> {
public:
    /// The leader lacks the follower's records from `diverges_at` on. `done` runs when fetching should
    /// resume. Destroy this object before the partition changes its role or leader epoch, fetches, or is
    /// removed.
    TierStateMachine(BrokerContext& broker, BrokerCalls& calls, Partition& partition,
                     base::Offset diverges_at, std::function<void()> done);
    ~TierStateMachine();

    void start();

private:
    using Content = std::vector<base::Byte>;
    using OffsetStep = void (TierStateMachine::*)(base::Offset, base::LeaderEpoch);
    using ContentStep = void (TierStateMachine::*)(base::Result<Content>);

    // The steps, in order.
    void on_pending_upload_offset(base::Offset offset, base::LeaderEpoch epoch);
    void on_local_start(base::Offset offset, base::LeaderEpoch epoch);
    void on_log_start(base::Offset offset, base::LeaderEpoch epoch);
    void on_previous_epoch(base::Offset end, base::LeaderEpoch epoch);
    void find_segment(bool metadata_synced);
    void on_leader_epochs(base::Result<Content> checkpoint);
    void on_earlier_epoch(base::Offset end, base::LeaderEpoch epoch);
    void read_producer_state();
    void on_producer_snapshot(base::Result<Content> snapshot);
    void on_log_replaced(const base::Result<>& result);

    void list_offset(std::int64_t timestamp, OffsetStep next);
    /// Gives `next` the leader's last epoch before `epoch`, and its end offset.
    void find_epoch_before(base::LeaderEpoch epoch, OffsetStep next);
    void read_remote(std::function<base::Result<Content>(std::stop_token)> read, ContentStep next);
    void retry(const base::Error& error);
    /// Wraps a callback so that it does nothing once this object is gone.
    template <class Callback>
    auto while_alive(Callback callback);

    BrokerContext& broker_;
    BrokerCalls& calls_;
    Partition& partition_;
    const base::Offset old_log_end_, diverges_at_;
    const base::Instant started_at_;
    std::function<void()> done_;
    net::Timer retry_timer_;
    storage::TierCheckpoint state_;
    base::LeaderEpoch epoch_; ///< The leader's epoch at the new local start. The steps move it backwards.
    std::vector<storage::EpochCache::Entry> listed_epochs_; ///< From the leader, newest first.
    base::Instant warn_at_;
};

} // namespace broker
