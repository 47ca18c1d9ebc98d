#include "kafka/broker/handlers/delete_records.h"

#include "kafka/broker/broker_context.h"
#include "kafka/broker/coordinators/internal_topics.h"
#include "kafka/broker/handlers/fetch.h"
#include "kafka/broker/handlers/produce.h"
#include "kafka/broker/replication/replica_manager.h"
#include "kafka/metadata/remote_log_metadata_topic.h"
#include "kafka/node/codes.h"

#include <algorithm>
#include <chrono>

namespace broker {

using kafka::ErrorCode;

DeleteRecordsHandler::DeleteRecordsHandler(BrokerContext& broker) : broker_(broker), timer_(broker.loop()) {}

base::Result<Partition*> DeleteRecordsHandler::delete_records(const std::string& topic, std::int32_t index,
                                                              std::int64_t offset) {
    if (is_internal_topic(topic) || topic == metadata::remote_log_metadata_topic)
        return base::Error(ErrorCode::invalid_topic_exception);

    const auto found = broker_.replicas().leader_of(topic, index);
    if (!found) return found.error();
    Partition& partition = **found;
    if (partition.config().cleanup_compact && !partition.config().cleanup_delete)
        return base::Error(ErrorCode::policy_violation);

    if (const auto done = delete_before(partition, base::Offset(offset)); !done) return done.error();
    return &partition;
}

base::Result<> DeleteRecordsHandler::delete_before(Partition& partition, base::Offset offset) {
    broker_.produce().flush(partition);
    if (const auto low = partition.delete_records(offset.value); !low) return low.error();
    broker_.replicas().on_appended(partition);
    broker_.fetch().on_partition_changed(partition.key()); // Notify followers immediately.
    return {};
}

void DeleteRecordsHandler::handle(node::Request request) {
    wire::DeleteRecordsRequest body;
    if (!request.read(body)) return;

    const auto pending = std::make_shared<Pending>(Pending{std::move(request), {}});
    const auto deadline =
        broker_.loop().turn_time() + std::chrono::milliseconds(std::max(0, body.timeout_ms));

    for (std::size_t t = 0; t < body.topics.size(); ++t) {
        const auto& topic = body.topics[t];
        auto& topic_result = pending->response.topics.emplace_back();
        topic_result.name = topic.name;
        const ErrorCode authz_error =
            broker_.access().authorize_topic(pending->request, wire::AclOperation::delete_, topic.name);

        for (std::size_t p = 0; p < topic.partitions.size(); ++p) {
            const auto& requested = topic.partitions[p];
            auto& result = topic_result.partitions.emplace_back();
            result.partition_index = requested.partition_index;
            result.low_watermark = -1;

            const auto done = authz_error == ErrorCode::none
                                  ? delete_records(topic.name, requested.partition_index, requested.offset)
                                  : base::Result<Partition*>(base::Error(authz_error));
            if (!done) {
                result.error_code = node::to_wire(done.error().code);
                continue;
            }

            const Partition& partition = **done;
            const base::Offset low = partition.leader()->low_watermark();
            result.low_watermark = low.value;
            if (low >= partition.log_start()) continue;

            ++pending->pending_count;
            waiting_.push_back({pending, t, p, partition.key(), partition.log_start(), deadline});
        }
    }

    if (--pending->pending_count == 0) finish(*pending);
    arm_timer();
}

template <class Decide>
void DeleteRecordsHandler::complete_waiters(Decide decide) {
    std::erase_if(waiting_, [&](const Waiting& waiter) {
        if (!decide(waiter)) return false;
        if (--waiter.pending->pending_count == 0) finish(*waiter.pending);
        return true;
    });
}

void DeleteRecordsHandler::on_follower_moved(const Partition& partition) {
    if (waiting_.empty()) return;
    const base::Offset low = partition.leader()->low_watermark();
    complete_waiters([&](const Waiting& waiter) {
        if (waiter.key != partition.key() || low < waiter.target_offset) return false;
        waiter.partition_result().low_watermark = low.value;
        return true;
    });
}

void DeleteRecordsHandler::on_leadership_lost(const replica::TopicPartitionId& partition) {
    complete_waiters([&](const Waiting& waiter) {
        if (waiter.key != partition) return false;
        waiter.partition_result().error_code = node::to_wire(ErrorCode::not_leader_or_follower);
        waiter.partition_result().low_watermark = -1;
        return true;
    });
}

void DeleteRecordsHandler::brokers_changed() {
    const auto waiting = waiting_;
    for (const Waiting& waiter : waiting) {
        const Partition* partition = broker_.replicas().partition(waiter.key.topic, waiter.key.partition);
        if (partition && partition->leads()) on_follower_moved(*partition);
    }
}

void DeleteRecordsHandler::finish(Pending& pending) {
    pending.request.reply(pending.response);
}

void DeleteRecordsHandler::arm_timer() {
    if (waiting_.empty()) return timer_.cancel();

    timer_.set(std::ranges::min(waiting_, {}, &Waiting::deadline).deadline, [this] {
        const base::Instant now = broker_.loop().turn_time();
        complete_waiters([&](const Waiting& waiter) {
            if (waiter.deadline > now) return false;
            waiter.partition_result().error_code = node::to_wire(ErrorCode::request_timed_out);
            return true;
        });
        arm_timer();
    });
}

} // namespace broker
