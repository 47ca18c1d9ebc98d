#include "kafka/broker/tiered/reads/remote_read_scheduler.h"

#include "base/log.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/replication/replica_manager.h"
#include "kafka/broker/tiered/reads/remote_operation.h"
#include "kafka/broker/tiered/remote_tier.h"

#include <algorithm>

namespace broker {

using kafka::ErrorCode;

struct RemoteReadScheduler::Job : RemoteReadStatus {
    Job(RemoteReadScheduler& owner, std::uint64_t client, const Partition& partition)
        : scheduler(owner), id(++owner.sequence_), connection(client), key(partition.key()),
          epoch(partition.leader_epoch()) {}
    ~Job() {
        cancellation.request_stop();
        scheduler.clients_[connection].queued.erase(id);
        scheduler.forget_if_idle(connection);
    }

    RemoteReadScheduler& scheduler;
    const std::uint64_t id, connection;
    const replica::TopicPartitionId key;
    const base::LeaderEpoch epoch;
    std::shared_ptr<RemoteOperation> operation;
    std::function<void()> on_done;
    tiering::SegmentRange range;                  ///< The input of the current step.
    std::map<base::Uuid, std::size_t> bytes_read; ///< By segment.
    bool awaited_metadata = false;
    std::stop_source cancellation;
};

RemoteReadScheduler::RemoteReadScheduler(BrokerContext& broker) : broker_(broker), timer_(broker.loop()) {}

RemoteReadHandle RemoteReadScheduler::start(std::uint64_t connection, const Partition& partition,
                                            std::shared_ptr<RemoteOperation> operation,
                                            std::function<void()> on_done) {
    const auto job = std::make_shared<Job>(*this, connection, partition);
    job->operation = std::move(operation);
    plan(job);
    job->on_done = std::move(on_done);
    return job;
}

Partition* RemoteReadScheduler::partition_of(const Job& job) const {
    Partition* partition = broker_.replicas().partition(job.key.topic, job.key.partition);
    return partition && partition->log() && partition->leader_epoch() == job.epoch ? partition : nullptr;
}

void RemoteReadScheduler::plan(const JobPtr& job) {
    Partition* partition = partition_of(*job);
    RemoteTier* tier = broker_.remote_tier();
    if (!partition) return finish(*job, ErrorCode::not_leader_or_follower);
    if (!tier) {
        log_failure({ErrorCode::kafka_storage_error, "Tiered storage is not enabled on this broker"});
        return finish(*job, ErrorCode::kafka_storage_error);
    }

    const auto view = tier->view(*partition);
    const auto range = view ? job->operation->plan(*partition, **view) : view.error();
    if (!range) {
        if (!job->awaited_metadata) return await_metadata(job, *partition);
        if (remote_storage::is_damage(range.error())) log_failure(range.error());
        return finish(*job, range.error().code);
    }

    if (!*range) {
        // Recording each step would clear the error of a segment whose transaction index is damaged.
        for (const auto& [segment, bytes] : job->bytes_read) tier->record_read(job->key, segment, bytes);
        return finish(*job, ErrorCode::none);
    }

    job->range = **range;
    Client& client = clients_[job->connection];
    if (client.turn == 0) client.turn = job->id;
    client.queued.emplace(job->id, job);
    dispatch();
}

void RemoteReadScheduler::await_metadata(const JobPtr& job, const Partition& partition) {
    job->awaited_metadata = true;
    broker_.remote_tier()->sync_metadata(partition,
                                         [this, weak = std::weak_ptr(job)](const base::Result<>& synced) {
                                             const JobPtr waiting = weak.lock();
                                             if (waiting && synced) plan(waiting);
                                             if (waiting && !synced)
                                                 finish(*waiting, ErrorCode::replica_not_available);
                                         });
}

void RemoteReadScheduler::dispatch() {
    constexpr auto retry_interval = std::chrono::milliseconds(20);

    RemoteTier* tier = broker_.remote_tier();
    while (tier && running_ < tier->reader_threads()) {
        const std::size_t share = std::max<std::size_t>(1, tier->reader_threads() / 2);
        Client* next = nullptr;
        for (auto& [connection, client] : clients_) {
            if (!client.queued.empty() && client.running < share && (!next || client.turn < next->turn))
                next = &client;
        }
        if (!next) return;

        // Polling lets a raised quota take effect at once.
        if (tier->next_read_at() > broker_.loop().turn_time() || !run(next->queued.begin()->second.lock()))
            return timer_.set_after(retry_interval, [this] { dispatch(); });

        next->queued.erase(next->queued.begin());
        next->turn = ++sequence_;
        ++next->running;
        ++running_;
    }
}

bool RemoteReadScheduler::run(const JobPtr& job) {
    if (!reader_) reader_ = std::make_shared<remote_storage::SegmentReader>(broker_.config().remote_store);

    const auto result =
        std::make_shared<base::Result<std::size_t>>(base::Error(ErrorCode::kafka_storage_error));
    auto work = [result, reader = reader_, operation = job->operation, range = job->range,
                 cancellation = job->cancellation](const std::stop_token& broker_stop) mutable {
        const std::stop_callback forward(broker_stop, [&] { cancellation.request_stop(); });
        *result = operation->execute(*reader, range, cancellation.get_token());
    };

    auto done = [this, result, alive = std::weak_ptr(alive_), weak = std::weak_ptr(job),
                 connection = job->connection] {
        if (alive.expired()) return;

        --running_;
        --clients_.at(connection).running;
        if (const JobPtr executed = weak.lock()) on_executed(executed, *result);
        forget_if_idle(connection);
        dispatch();
    };

    return broker_.remote_tier()->run_reader(std::move(work), std::move(done));
}

void RemoteReadScheduler::on_executed(const JobPtr& job, const base::Result<std::size_t>& result) {
    const base::Uuid segment = job->range.segment->id;
    if (result) job->bytes_read[segment] += *result;

    const Partition* partition = partition_of(*job);
    RemoteTier* tier = broker_.remote_tier();
    if (result || !partition || !tier) return plan(job);

    // A segment that was deleted during the read is not damaged.
    const tiering::SegmentPtr current = tier->remote_log(*partition).segment(segment);
    if (!current || current->state != tiering::SegmentState::copy_finished ||
        job->range.offsets.end <= partition->log_start() ||
        result.error().code == ErrorCode::offset_not_available)
        return finish(*job, ErrorCode::offset_not_available);

    tier->record_read(job->key, segment, result);
    log_failure(result.error());
    finish(*job, result.error().code);
}

void RemoteReadScheduler::finish(Job& job, ErrorCode error) {
    job.done = true;
    job.error = error == ErrorCode::resource_not_found ? ErrorCode::unknown_server_error : error;
    job.operation.reset();
    if (job.on_done) job.on_done();
}

void RemoteReadScheduler::log_failure(const base::Error& error) {
    constexpr std::size_t max_lines_per_minute = 100;
    const base::Instant now = broker_.loop().turn_time();
    std::erase_if(logged_at_, [&](const auto& line) { return now - line.second > std::chrono::minutes(1); });
    // An outage affects every segment, and gets only one line.
    const std::string subject = remote_storage::is_damage(error) ? error.detail : "";
    if (logged_at_.size() >= max_lines_per_minute || !logged_at_.emplace(subject, now).second) return;
    const base::log::NodeScope node(broker_.config().name);
    base::log::error("storage", "cannot read from the remote tier: {}", error.detail);
}

void RemoteReadScheduler::forget_if_idle(std::uint64_t connection) {
    const auto found = clients_.find(connection);
    if (found != clients_.end() && found->second.queued.empty() && found->second.running == 0)
        clients_.erase(found);
}

} // namespace broker
