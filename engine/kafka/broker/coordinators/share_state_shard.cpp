#include "kafka/broker/coordinators/share_state_shard.h"

#include "base/log.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/handlers/delete_records.h"
#include "kafka/broker/replication/replica_manager.h"
#include "kafka/metadata/configs/configs.h"
#include "kafka/metadata/topic_names.h"

#include <utility>

namespace broker {
namespace {

using std::chrono::milliseconds;

shares::Coordinator::Settings share_state_settings(const BrokerContext& broker) {
    const auto layers = metadata::config_layers(broker.image(), broker.config().id, broker.config().settings);
    const auto integer = [&](std::string_view key) { return metadata::broker_integer(key, layers); };
    shares::Coordinator::Settings settings;
    settings.changes_per_snapshot =
        static_cast<std::int32_t>(integer("share.coordinator.snapshot.update.records.per.snapshot"));
    settings.write_timeout = milliseconds(integer("share.coordinator.write.timeout.ms"));
    settings.prune_interval = milliseconds(integer("share.coordinator.state.topic.prune.interval.ms"));
    return settings;
}

bool has_partition(const metadata::ClusterImage& image, const base::TopicId& id, std::int32_t partition) {
    const metadata::TopicInfo* topic = image.topic(id);
    return topic && partition >= 0 && partition < std::ssize(topic->partitions);
}

} // namespace

ShareStateShard::ShareStateShard(BrokerContext& broker, ShardLog& log)
    : broker_(broker), log_(log), core_(share_state_settings(broker),
                                        [&broker](const base::TopicId& topic, std::int32_t partition) {
                                            return has_partition(broker.image(), topic, partition);
                                        }),
      timer_(broker.loop()) {}

ShareStateShard::~ShareStateShard() {
    core_.resign();
    respond(core_.take_ready().responses);
}

shares::Coordinator::Now ShareStateShard::now() const {
    return {broker_.loop().turn_time(), broker_.clock().wall_ms()};
}

base::Result<> ShareStateShard::replay(const records::BatchHeader& batch, const records::RecordView& record) {
    if (batch.control() || !record.key) return {};
    return core_.replay(*record.key, record.value);
}

void ShareStateShard::on_loaded() {
    core_.loaded(now());
    apply_effects();
}

void ShareStateShard::on_stored(std::uint64_t id, kafka::ErrorCode code) {
    core_.stored(now(), id, code);
    apply_effects();
}

shares::Coordinator::Token ShareStateShard::register_reply(Reply reply) {
    pending_replies_.emplace(next_token_, std::move(reply));
    return next_token_++;
}

void ShareStateShard::respond(const std::vector<shares::Coordinator::OutgoingResponse>& responses) {
    for (const shares::Coordinator::OutgoingResponse& item : responses) {
        if (const auto reply = pending_replies_.extract(item.token); !reply.empty())
            reply.mapped()(item.result);
    }
}

void ShareStateShard::apply_effects() {
    const shares::Coordinator::Ready ready = core_.take_ready();
    if (ready.mark_end) {
        if (const auto log = broker_.replicas().leader_of(std::string(metadata::share_group_state_topic),
                                                          log_.partition()))
            prune_offset_ = (*log)->log_end();
    }
    for (const shares::Coordinator::Append& item : ready.append) log_.append(item.id, item.records);
    if (ready.delete_marked) delete_old_records();

    const base::Instant next = core_.next_deadline();
    // A timer that fires early is simply set again, which is cheaper than moving it on every request.
    if (next != base::Instant::max() && !(timer_.armed() && timer_at_ <= next)) {
        timer_at_ = next;
        timer_.set(next, [this] {
            core_.tick(now());
            apply_effects();
        });
    }

    respond(ready.responses);
}

/// Deletes the records before `prune_offset_`, which later snapshots have superseded.
void ShareStateShard::delete_old_records() {
    const auto log =
        broker_.replicas().leader_of(std::string(metadata::share_group_state_topic), log_.partition());
    if (!log) return;
    if (const auto done = broker_.delete_records().delete_before(**log, prune_offset_); !done) {
        base::log::warn("broker", "could not delete old records of {}: {}", (*log)->name().text(),
                        done.error().detail);
    }
}

void ShareStateShard::topic_deleted(const base::TopicId& topic) {
    core_.topic_deleted(now(), topic);
    apply_effects();
}

} // namespace broker
