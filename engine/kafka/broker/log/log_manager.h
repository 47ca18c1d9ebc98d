#pragma once
// Maintains a broker's logs: syncs appends in the background (within a second or flush.ms), applies
// retention, expires idle producers and writes recovery checkpoints. Thread: the node's loop; blocking work
// runs on the disk pool.

#include "base/result.h"
#include "kafka/node/node.h"
#include "kafka/storage/log_dir.h"

#include <deque>
#include <functional>
#include <unordered_set>

namespace storage {
class TierCheckpointJob;
}

namespace broker {

class Partition;

class LogManager {
public:
    /// `each` calls its argument for every partition with a log. `failed` is called on a disk error, and
    /// `on_segments_deleted` after retention has deleted segments.
    using ForEachLog = std::function<void(const std::function<void(Partition&)>&)>;
    LogManager(node::Services& services, storage::LogDir& dir, ForEachLog each,
               std::function<void(const base::Error&)> failed,
               std::function<void(Partition&)> on_segments_deleted);

    /// Starts applying retention every `retention_interval`.
    void start(base::Duration retention_interval);
    /// Every `interval`, expires producers that have been idle for `max_age_ms` (producer.id.expiration.ms).
    void expire_producers(std::int64_t max_age_ms, base::Duration interval);
    /// Records that the partition has data that is not yet synced to disk.
    void on_appended(Partition& partition);
    /// Syncs what the partition has written so far, without the usual delay. `done` runs on the loop: with
    /// true when that is durable, with false when the sync has failed or the partition is gone. It does not
    /// run if the broker stops first.
    void flush_now(Partition& partition, std::function<void(bool durable)> done);
    /// Call this when the partition is removed. The result of a running flush is ignored.
    void forget(Partition& partition);
    /// Applies retention now, as the timer does.
    void apply_retention();
    /// Applies retention to one partition, including the local retention of a tiered topic. If tiering was
    /// turned off, the log start offset moves to the local one (KIP-950).
    void apply_retention(Partition& partition);
    /// Retention waits for this call, because the metadata replay passes through outdated topic configs.
    void on_metadata_caught_up();
    /// Runs and finishes a job of the partition's storage::LogTiering. `done` runs on the loop, unless the
    /// job is cancelled or the broker stops.
    void run_tier_job(Partition& partition, std::shared_ptr<storage::TierCheckpointJob> job,
                      std::function<void(const base::Result<>&)> done);
    /// Checkpoints all logs now. `done` runs on the loop afterwards, even if writing failed (which is
    /// logged).
    void checkpoint_now(std::function<void()> done);

private:
    struct FlushWaiter {
        Partition* partition; ///< Null once the partition is gone.
        base::Offset end;
        std::function<void(bool durable)> done;
    };

    /// Logs with unsynced data that are synced together, so that they share the file system's journal commit.
    struct FlushBatch {
        explicit FlushBatch(net::Loop& loop) : timer(loop) {}

        std::unordered_set<Partition*> partitions;
        base::Instant deadline{}; ///< The earliest of the partitions' deadlines, while the timer is armed.
        net::Timer timer;
    };

    void serve_flush_waiters();
    void apply_local_retention(Partition& partition);
    void on_deleted(Partition& partition, storage::RetentionResult deleted);
    void expire_producers(Partition& partition);
    void schedule_flush(Partition& partition);
    void start_due_flushes();
    void flush_one(Partition* partition);
    void flush_all();
    void checkpoint();
    void on_checkpoint_written();

    node::Services& services_;
    std::vector<FlushWaiter> flush_waiters_;
    storage::LogDir& dir_;
    ForEachLog for_each_log_;
    std::function<void(const base::Error&)> on_disk_error_;
    std::function<void(Partition&)> on_segments_deleted_;
    /// Logs with a short flush.ms have their own batch, so that the others are not synced as often.
    FlushBatch ordinary_batch_, early_batch_;
    /// The logs that wait only for running syncs. The queue has the same ones, the longest waiting first.
    std::unordered_set<Partition*> flush_due_;
    std::deque<Partition*> flush_queue_;
    std::unordered_set<Partition*> flushing_;
    /// Work deferred while batches are staged, as they always are on a busy log. It runs right after the
    /// write.
    std::unordered_set<Partition*> retention_due_, expiry_due_;
    bool syncing_all_ = false; ///< Whether a file-system-wide sync is running.
    bool checkpointing_ = false;
    bool metadata_caught_up_ = false;
    std::vector<std::function<void()>> after_this_checkpoint_;
    std::vector<std::function<void()>> after_next_checkpoint_;
    base::Duration retention_interval_{};
    std::int64_t producers_max_age_ms_ = 0;
    net::Timer checkpoint_timer_;
    net::Timer retention_timer_;
    net::Timer producers_timer_;
    std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

} // namespace broker
