#pragma once
// The tiered storage work of one replica. Every replica follows the metadata and applies local retention. The
// leader also runs a tiering::PartitionTask. Thread: the node's loop.

#include "kafka/broker/tiered/remote_read_stats.h"
#include "kafka/broker/tiered/step_runner.h"
#include "kafka/tiering/partition_task.h"

namespace broker {

class TieredPartition {
public:
    /// Both arguments must outlive this object.
    TieredPartition(const TieringContext& context, Partition& partition);

    /// Call this after the replica's role or config has changed. It cancels the task of an ended epoch.
    void on_changed();
    /// The periodic work. It returns at once for most ticks of an idle partition.
    void tick();
    /// Whether tiering is off and no remote segment is left.
    bool finished() const;

    /// See RemoteTier::view().
    base::Result<const tiering::RemoteView*> view();
    /// See RemoteTier::sync_metadata().
    void sync(std::function<void(base::Result<>)> done);
    void record_read(const base::Uuid& segment, const base::Result<std::size_t>& bytes);

    api::RemoteLogState report();
    metrics::RemoteLogSample sample() const;

private:
    const tiering::RemoteLog& remote_log() const;
    bool synced() const;
    bool awaits_copy() const;
    bool is_idle();
    void advance();
    bool may_lose_copies() const;
    void apply_local_retention();
    void lead();
    void run_task(const tiering::LeaderState& state);
    void on_step_done(const tiering::Step& step, tiering::StepResult result);

    const TieringContext& context_;
    Partition& partition_;
    const tiering::TopicIdPartition id_;
    tiering::RemoteView view_;
    std::optional<tiering::PartitionTask> task_;
    std::optional<StepRunner> runner_; ///< Set together with `task_`.

    std::optional<base::LeaderEpoch> synced_epoch_; ///< The epoch in which the last successful sync began.
    bool was_enabled_ = true;                       ///< A change of remote.storage.enable needs a new sync.
    std::uint64_t enable_changes_ = 0;              ///< Identifies the syncs that began before such a change.
    /// A record that deletes valid copies, because tiering was disabled, may still be committed. It can
    /// outlast its timeout, so only a successful write clears this.
    bool deletion_pending_ = false;
    std::optional<base::Offset>
        disabled_at_; ///< The last metadata offset at which tiering was seen disabled.
    std::int32_t syncs_in_flight_ = 0;
    std::string sync_error_;

    std::array<base::Offset, 3> seen_offsets_{}; ///< The log start, last stable and log end offsets.
    base::Instant active_at_{};                  ///< When something last changed.
    base::Instant ticked_at_{};                  ///< The last tick that was not skipped.

    api::RemoteLogState state_; ///< Without the results of reads.
    std::int64_t copy_bytes_ = 0, copies_ = 0, copy_errors_ = 0;
    RemoteReadStats reads_;
    std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

} // namespace broker
