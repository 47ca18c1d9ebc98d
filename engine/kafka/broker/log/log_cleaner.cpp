#include "kafka/broker/log/log_cleaner.h"

#include "base/log.h"
#include "kafka/broker/replication/partition.h"
#include "kafka/node/disk_pool.h"

#include <algorithm>
#include <utility>

namespace broker {
namespace {

constexpr std::uint64_t step_bytes = 4U << 20U;
/// A failed compaction is not retried immediately: the disk may be full or a batch corrupt.
constexpr base::Duration compaction_retry_delay = std::chrono::minutes(10);

} // namespace

LogCleaner::LogCleaner(node::Services& services, ForEachLog each, std::function<void(Partition&)> changed)
    : services_(services), for_each_log_(std::move(each)), on_changed_(std::move(changed)),
      timer_(services.loop) {}

void LogCleaner::start(const Settings& settings) {
    settings_ = settings;
    enabled_ = true;
    if (!partition_) wait();
}

void LogCleaner::stop() {
    enabled_ = false;
    if (!partition_) timer_.cancel();
}

void LogCleaner::wait() {
    if (enabled_) timer_.set_after(settings_.backoff, [this] { clean_dirtiest(); });
}

void LogCleaner::forget(Partition& partition) {
    retry_at_.erase(&partition);
    if (partition_ != &partition) return;
    partition_ = nullptr;
    compaction_.reset();
    wait();
}

void LogCleaner::after_writes(std::function<void()> task) {
    services_.loop.at_turn_end(net::TurnEnd::publish, [alive = std::weak_ptr(alive_), task] {
        if (!alive.expired()) task();
    });
}

base::Result<bool> LogCleaner::compact_now(Partition& partition) {
    auto plan = partition.log()->compaction_plan(partition.high_watermark(), true);
    if (!plan) return plan.error();
    if (!*plan) return false;
    timer_.cancel();
    retry_at_.erase(&partition);
    begin(partition, std::move(**plan));
    return true;
}

void LogCleaner::clean_dirtiest() {
    if (!enabled_) return;

    const base::Instant now = services_.clock.now();
    std::erase_if(retry_at_, [&](const auto& entry) { return entry.second <= now; });

    Partition* dirtiest = nullptr;
    std::optional<storage::CompactionPlan> best;
    for_each_log_([&](Partition& partition) {
        if (retry_at_.contains(&partition)) return;
        auto plan = partition.log()->compaction_plan(partition.high_watermark());
        if (!plan || !*plan || !(*plan)->should_compact()) return;
        if (best && best->dirty_ratio() >= (*plan)->dirty_ratio()) return;

        best = std::move(*plan);
        dirtiest = &partition;
    });

    if (!dirtiest) return wait();
    begin(*dirtiest, std::move(*best));
}

void LogCleaner::begin(Partition& partition, storage::CompactionPlan plan) {
    partition_ = &partition;
    partition.log()->begin_compaction(plan);
    plan.isr_incomplete = partition.assignment().isr.size() < partition.assignment().replicas.size();
    const storage::Compaction::Options options{.map_bytes = settings_.map_bytes, .secret = rng_.next()};
    compaction_ = std::make_shared<storage::Compaction>(services_.disk, std::move(plan),
                                                        services_.clock.wall_ms(), options);
    run_step();
}

void LogCleaner::run_step() {
    services_.disk_pool.run_idle([this, compaction = compaction_, alive = std::weak_ptr(alive_),
                                  &clock = services_.clock, &loop = services_.loop] {
        const base::Instant begun = clock.now();
        auto step = compaction->step(step_bytes);
        const base::Duration took = clock.now() - begun;

        loop.post([this, compaction, alive, step = std::move(step), took]() mutable {
            if (!alive.expired() && compaction == compaction_) on_step_done(std::move(step), took);
        });
    });
}

void LogCleaner::on_step_done(Step step, base::Duration took) {
    if (!step) return end(step.error());

    if (*step) {
        auto work = partition_->log()->swap_in(**step);
        if (!work) return end(work.error());
        services_.disk_pool.run_idle(std::move(*work));
        on_changed_(*partition_);
    }

    if (compaction_->done()) return end({});
    timer_.set_after(took, [this] { run_step(); });
}

void LogCleaner::end(const base::Result<>& result) {
    Partition& partition = *std::exchange(partition_, nullptr);
    const auto compaction = std::exchange(compaction_, nullptr);
    const storage::CompactionStats& stats = compaction->stats();

    if (result) {
        partition.log()->end_compaction(compaction->cleaned_to());
        const auto number = [](std::uint64_t count) { return static_cast<std::int64_t>(count); };
        partition.compacted = api::Compacted{services_.clock.wall_ms(), number(stats.records_before),
                                             number(stats.records_after), number(stats.bytes_before),
                                             number(stats.bytes_after)};

        base::log::info("storage", "{}: compaction kept {} of {} records, {} of {} bytes",
                        partition.name().text(), stats.records_after, stats.records_before, stats.bytes_after,
                        stats.bytes_before);
        on_changed_(partition);
        return clean_dirtiest(); // Continue with the next log.
    }

    partition.log()->end_compaction({});
    retry_at_[&partition] = services_.clock.now() + compaction_retry_delay;
    base::log::warn("storage", "{} was not compacted: {}", partition.name().text(), result.error().detail);
    services_.disk_pool.run_idle([compaction] { compaction->discard(); });
    wait();
}

} // namespace broker
