#include "kafka/broker/log/log_manager.h"

#include "api/commands/fault_commands.h"
#include "base/log.h"
#include "kafka/broker/log/checkpoints.h"
#include "kafka/broker/replication/partition.h"
#include "kafka/node/disk_pool.h"
#include "kafka/storage/tiered/log_tiering.h"

#include <utility>

namespace broker {
namespace {

constexpr base::Duration checkpoint_interval =
    std::chrono::seconds(5); // replica.high.watermark.checkpoint.interval.ms
/// With this many dirty logs one sync of the whole file system is cheaper, even with other programs' writes.
constexpr std::size_t sync_all_threshold = 256;
/// Each queued flush holds a file open. Further dirty logs accumulate, possibly up to sync_all_threshold.
constexpr std::size_t max_concurrent_flushes = 32;

void warn_of_retention_error(const Partition& partition, const base::Error& error) {
    base::log::warn("storage", "retention of {}: {}", partition.name().text(), error.detail);
}

} // namespace

LogManager::LogManager(node::Services& services, storage::LogDir& dir, ForEachLog each,
                       std::function<void(const base::Error&)> failed,
                       std::function<void(Partition&)> on_segments_deleted)
    : services_(services), dir_(dir), for_each_log_(std::move(each)), on_disk_error_(std::move(failed)),
      on_segments_deleted_(std::move(on_segments_deleted)), ordinary_batch_(services.loop),
      early_batch_(services.loop), checkpoint_timer_(services.loop), retention_timer_(services.loop),
      producers_timer_(services.loop) {}

void LogManager::start(base::Duration retention_interval) {
    retention_interval_ = retention_interval;
    retention_timer_.set_after(retention_interval_, [this] {
        apply_retention();
        start(retention_interval_);
    });
}

void LogManager::expire_producers(std::int64_t max_age_ms, base::Duration interval) {
    producers_max_age_ms_ = max_age_ms;
    if (producers_timer_.armed()) return;
    producers_timer_.set_after(interval, [this, interval] {
        for_each_log_([this](Partition& partition) { expire_producers(partition); });
        expire_producers(producers_max_age_ms_, interval);
    });
}

void LogManager::expire_producers(Partition& partition) {
    if (partition.has_staged())
        expiry_due_.insert(&partition);
    else
        partition.log()->expire_producers(producers_max_age_ms_);
}

void LogManager::on_appended(Partition& partition) {
    if (expiry_due_.erase(&partition) > 0) expire_producers(partition);
    if (retention_due_.erase(&partition) > 0) apply_retention(partition);
    schedule_flush(partition);
    if (!checkpoint_timer_.armed())
        checkpoint_timer_.set_after(checkpoint_interval, [this] { checkpoint(); });
}

void LogManager::forget(Partition& partition) {
    ordinary_batch_.partitions.erase(&partition);
    early_batch_.partitions.erase(&partition);
    if (flush_due_.erase(&partition) > 0) std::erase(flush_queue_, &partition);
    flushing_.erase(&partition);
    retention_due_.erase(&partition);
    expiry_due_.erase(&partition);
    for (FlushWaiter& waiter : flush_waiters_)
        if (waiter.partition == &partition) waiter.partition = nullptr;
    serve_flush_waiters();
}

void LogManager::flush_now(Partition& partition, std::function<void(bool durable)> done) {
    flush_waiters_.push_back({&partition, partition.log_end(), std::move(done)});
    serve_flush_waiters();
}

void LogManager::serve_flush_waiters() {
    for (FlushWaiter& waiter : std::exchange(flush_waiters_, {})) {
        Partition* partition = waiter.partition;
        const bool usable = partition && partition->log() && !dir_.offline();
        const bool pending = usable && partition->log()->recovery_point() < waiter.end;

        if (pending && !flushing_.contains(partition)) flush_one(partition);
        if (pending && flushing_.contains(partition))
            flush_waiters_.push_back(std::move(waiter));
        else
            waiter.done(usable && !pending);
    }
}

void LogManager::schedule_flush(Partition& partition) {
    const auto delay_ms = std::min<std::int64_t>(partition.config().flush_ms, api::synced_within_ms);
    FlushBatch& batch = delay_ms < api::synced_within_ms ? early_batch_ : ordinary_batch_;
    batch.partitions.insert(&partition);

    const base::Instant deadline = services_.loop.turn_time() + std::chrono::milliseconds(delay_ms);
    if (batch.timer.armed() && batch.deadline <= deadline) return;

    batch.deadline = deadline;
    batch.timer.set(deadline, [this, &batch] {
        for (Partition* due : std::exchange(batch.partitions, {}))
            if (flush_due_.insert(due).second) flush_queue_.push_back(due);
        start_due_flushes();
    });
}

/// Each sync calls this again when it ends.
void LogManager::start_due_flushes() {
    if (syncing_all_ || dir_.offline()) return;
    if (flush_due_.size() >= sync_all_threshold + flushing_.size()) return flush_all();

    for (auto it = flush_queue_.begin();
         it != flush_queue_.end() && flushing_.size() < max_concurrent_flushes;) {
        Partition* partition = *it;
        if (!partition->log() || flushing_.contains(partition)) {
            ++it; // Its previous flush is still running.
            continue;
        }

        it = flush_queue_.erase(it);
        flush_due_.erase(partition);
        flush_one(partition);
    }
}

void LogManager::flush_one(Partition* partition) {
    storage::FlushJob job = partition->log()->flush_job();
    if (!job.run) return;

    flushing_.insert(partition);
    services_.disk_pool.run(
        [this, partition, job = std::move(job), alive = std::weak_ptr(alive_), &loop = services_.loop] {
            auto result = job.run();
            loop.post([this, partition, mark = job.mark, result = std::move(result), alive] {
                if (alive.expired()) return;

                const bool still_exists = flushing_.erase(partition) > 0;
                if (still_exists && result) partition->log()->flushed(mark);
                if (still_exists && !result) on_disk_error_(result.error());

                serve_flush_waiters();
                start_due_flushes();
            });
        });
}

/// Several syncs for each of ten thousand logs would keep the disk busy for minutes.
void LogManager::flush_all() {
    syncing_all_ = true;

    std::vector<std::pair<Partition*, storage::FlushJob::Mark>> marks;
    for (Partition* partition : std::exchange(flush_queue_, {})) {
        if (flushing_.contains(partition)) {
            flush_queue_.push_back(partition);
            continue;
        }

        flush_due_.erase(partition);
        if (!partition->log()) continue;
        marks.emplace_back(partition, partition->log()->flush_mark());
        flushing_.insert(partition);
    }

    services_.disk_pool.run([this, marks = std::move(marks), job = dir_.sync_job(),
                             alive = std::weak_ptr(alive_), &loop = services_.loop]() mutable {
        auto result = job();
        loop.post([this, marks = std::move(marks), result = std::move(result), alive] {
            if (alive.expired()) return;

            syncing_all_ = false;
            for (const auto& [partition, mark] : marks)
                if (flushing_.erase(partition) > 0 && result) partition->log()->flushed(mark);

            if (result)
                start_due_flushes();
            else
                on_disk_error_(result.error());
            serve_flush_waiters();
        });
    });
}

void LogManager::checkpoint_now(std::function<void()> done) {
    after_next_checkpoint_.push_back(std::move(done));
    if (!checkpointing_) checkpoint();
}

/// Only one checkpoint runs at a time, because all write the same files.
void LogManager::checkpoint() {
    if (checkpointing_) return;

    checkpointing_ = true;
    after_this_checkpoint_ = std::exchange(after_next_checkpoint_, {});

    std::vector<storage::CheckpointRow> rows;
    for_each_log_([&](Partition& partition) { rows.push_back(checkpoint_row(partition)); });

    services_.disk_pool.run(
        [this, job = dir_.checkpoint_job(rows), alive = std::weak_ptr(alive_), &loop = services_.loop] {
            if (const auto written = job(); !written)
                base::log::warn("storage", "checkpoints were not written: {}", written.error().detail);
            loop.post([this, alive] {
                if (!alive.expired()) on_checkpoint_written();
            });
        });
}

void LogManager::on_checkpoint_written() {
    checkpointing_ = false;
    for (const auto& done : std::exchange(after_this_checkpoint_, {})) done();
    if (!after_next_checkpoint_.empty()) checkpoint();
}

void LogManager::apply_retention() {
    for_each_log_([this](Partition& partition) { apply_retention(partition); });
}

void LogManager::on_metadata_caught_up() {
    metadata_caught_up_ = true;
    for_each_log_([this](Partition& partition) {
        if (partition.log()->has_remote_part() && !partition.config().remote_storage_enable)
            apply_retention(partition);
    });
}

void LogManager::apply_retention(Partition& partition) {
    storage::Log* log = partition.log();
    if (!log || !metadata_caught_up_) return;

    if (!log->config().remote_storage && log->has_remote_part()) {
        partition.advance_log_start(partition.local_log_start());
        checkpoint_now([] {});
        on_segments_deleted_(partition);
    }

    if (partition.has_staged()) {
        retention_due_.insert(&partition);
        return;
    }

    auto result = log->apply_retention(partition.high_watermark());
    if (!result) return warn_of_retention_error(partition, result.error());
    on_deleted(partition, std::move(*result));
    if (log->config().remote_storage) apply_local_retention(partition);
}

void LogManager::apply_local_retention(Partition& partition) {
    const std::size_t segments = partition.log()->segment_count();
    auto job = partition.log()->tiering().begin_local_retention(partition.high_watermark());
    if (partition.log()->segment_count() != segments) on_appended(partition); // It has rolled.
    if (!job) return warn_of_retention_error(partition, job.error());
    if (!*job) return;

    run_tier_job(partition, std::move(*job), [this, &partition](const base::Result<>& result) {
        if (!result) return warn_of_retention_error(partition, result.error());
        apply_retention(partition); // More segments may have been copied meanwhile.
    });
}

void LogManager::run_tier_job(Partition& partition, std::shared_ptr<storage::TierCheckpointJob> job,
                              std::function<void(const base::Result<>&)> done) {
    auto finish = [this, &partition, job, done = std::move(done), alive = std::weak_ptr(alive_)] {
        if (alive.expired() || job->cancelled()) return; // Removing the partition cancels the job.

        auto result = partition.log()->tiering().finish();
        if (const auto& failure = partition.log()->failure()) on_disk_error_(*failure);
        if (!result) return done(result.error());

        on_deleted(partition, std::move(*result));
        done({});
    };

    services_.disk_pool.run([job, finish = std::move(finish), &loop = services_.loop]() mutable {
        job->run();
        loop.post(std::move(finish));
    });
}

void LogManager::on_deleted(Partition& partition, storage::RetentionResult deleted) {
    if (deleted.segments == 0) return;
    if (!partition.log()->has_remote_part()) {
        base::log::info("storage", "{}: retention deleted {} segments, {} bytes", partition.name().text(),
                        deleted.segments, deleted.bytes);
    }
    if (deleted.work) services_.disk_pool.run(std::move(deleted.work));
    on_appended(partition);
    on_segments_deleted_(partition);
}

} // namespace broker
