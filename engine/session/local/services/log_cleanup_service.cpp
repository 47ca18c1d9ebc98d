#include "session/local/services/log_cleanup_service.h"

#include "base/log.h"
#include "kafka/broker/broker.h"

#include <fmt/format.h>
#include <mutex>
#include <set>

namespace local {

/// The progress of one command. Any thread.
class LogCleanupService::Job {
public:
    explicit Job(api::CleanupResponse empty) : result_(std::move(empty)) {}

    /// Does the work that needs no waiting. Thread: the broker's loop.
    void advance(broker::Broker& broker, broker::LogCleaner& cleaner) {
        const base::log::NodeScope node(broker.config().name);
        const std::lock_guard lock(mutex_);
        if (!broker.has_caught_up()) outdated_.insert(broker.config().id);

        const auto [entry, is_new] = pending_.try_emplace(broker.config().id);
        if (is_new && broker.has_caught_up()) {
            for (const auto& [key, partition] : broker.partitions())
                if (result_.topics.contains(partition->name().topic)) entry->second.push_back({key});
        }

        const base::Instant pause_at = broker.clock().now() + max_step_time;
        entry->second.remove_if([&](Replica& replica) {
            if (broker.clock().now() > pause_at) return false;

            const auto found = broker.partitions().find(replica.key);
            if (found == broker.partitions().end() || !found->second->log()) return true;

            const auto done = advance(replica, *found->second, broker, cleaner);
            if (done) return *done;

            failure_ = fmt::format("Broker {} could not clean {}: {}", broker.config().id.value,
                                   found->second->name().text(), done.error().detail);
            return true;
        });
    }

    bool is_done(base::BrokerId broker) {
        const std::lock_guard lock(mutex_);
        return pending_.contains(broker) && pending_.at(broker).empty();
    }

    api::ResponseBody response(const std::vector<api::PartitionRow>& partitions) {
        const std::lock_guard lock(mutex_);
        for (const api::PartitionRow& it : partitions) {
            const base::BrokerId leader(it.leader);
            const bool is_clean =
                pending_.contains(leader) && pending_.at(leader).empty() && !outdated_.contains(leader);
            if (result_.topics.contains(it.key.topic) && !is_clean) {
                failure_ =
                    fmt::format("{}-{} was not cleaned, because its leader is not available. Try again.",
                                it.key.topic, it.key.partition);
            }
        }

        if (pending_.empty()) failure_ = "No broker is running. Start one first.";
        if (!failure_.empty()) return api::Failed{base::ErrorCategory::unavailable, failure_};
        return result_;
    }

private:
    static constexpr auto max_step_time = std::chrono::milliseconds(5);
    static constexpr auto max_commit_wait = std::chrono::seconds(2);

    struct Replica {
        replica::TopicPartitionId key;
        std::optional<base::Offset> rolled_at;
        base::Instant commit_deadline;
        bool compacting = false;
    };

    /// Rolls the log, applies retention and compacts it. Returns false while it has to wait.
    base::Result<bool> advance(Replica& replica, broker::Partition& partition, broker::Broker& broker,
                               broker::LogCleaner& cleaner) {
        if (partition.has_staged() || cleaner.is_busy()) return false;

        storage::Log& log = *partition.log();
        api::TopicCleanup of_follower;
        api::TopicCleanup& removed = partition.leads() ? result_.topics[partition.name().topic] : of_follower;

        if (replica.compacting) {
            if (cleaner.has_failed(partition) || !partition.compacted)
                return base::Error(base::ErrorCategory::aborted, "compaction failed. See the broker's log.");
            const api::Compacted& last = *partition.compacted;
            removed.compacted_records += last.records_before - last.records_after;
            removed.bytes += std::max<std::int64_t>(0, last.bytes_before - last.bytes_after);
            return true;
        }

        if (!replica.rolled_at) {
            if (log.size() == 0) return true;
            if (const auto rolled = log.roll_now(); !rolled) return rolled.error();
            broker.on_appended(partition);
            replica.rolled_at = log.log_end_offset();
            replica.commit_deadline = broker.clock().now() + max_commit_wait;
        }

        // Only committed segments are cleaned, and a follower learns the high watermark one fetch later.
        if (partition.high_watermark() < *replica.rolled_at && broker.clock().now() < replica.commit_deadline)
            return false;

        const base::Offset start = log.log_start_offset();
        const std::uint64_t size = log.size();
        broker.log_manager().apply_retention(partition);
        removed.expired_offsets += log.log_start_offset().value - start.value;
        removed.bytes += static_cast<std::int64_t>(size - log.size());

        const auto started = cleaner.compact_now(partition);
        if (!started) return started.error();
        replica.compacting = *started;
        return !replica.compacting;
    }

    std::mutex mutex_;
    std::map<base::BrokerId, std::list<Replica>> pending_;
    std::set<base::BrokerId> outdated_; ///< They were skipped.
    api::CleanupResponse result_;
    std::string failure_;
};

void LogCleanupService::register_commands(router::CommandRouter& router) {
    router.add<api::CleanTopics>(cluster_.when_running(), std::bind_front(&LogCleanupService::clean, this));
}

void LogCleanupService::clean(api::RequestId request_id, const api::CleanTopics& command) {
    api::CleanupResponse empty;
    for (const api::TopicRow& topic : cluster_.all_rows().topics) {
        if (command.topics.empty() ? !topic.internal : std::ranges::count(command.topics, topic.name) > 0)
            empty.topics.try_emplace(topic.name);
    }
    for (const std::string& name : command.topics) {
        if (!empty.topics.contains(name)) {
            return cluster_.responder.fail(request_id, {kafka::ErrorCode::unknown_topic_or_partition,
                                                        fmt::format("There is no topic {}.", name)});
        }
    }

    poll(request_id, std::make_shared<Job>(std::move(empty)));
}

void LogCleanupService::poll(api::RequestId request_id, const std::shared_ptr<Job>& job) {
    if (cluster_.waits.closed()) return cluster_.responder.fail(request_id, cluster_stopped());

    const auto advance = [job](broker::Broker& broker) {
        if (broker::LogCleaner* cleaner = broker.log_cleaner())
            cleaner->after_writes([job, &broker, cleaner] { job->advance(broker, *cleaner); });
    };

    bool waiting = false;
    for (NodeHost* host : cluster_.fleet->brokers())
        if (!job->is_done(host->config().id) && host->inspect_broker(advance)) waiting = true;
    if (!waiting)
        return cluster_.responder.respond(request_id, job->response(cluster_.all_rows().partitions));

    cluster_.waits.until([] { return false; }, std::chrono::milliseconds(20),
                         [this, request_id, job](bool) { poll(request_id, job); });
}

} // namespace local
