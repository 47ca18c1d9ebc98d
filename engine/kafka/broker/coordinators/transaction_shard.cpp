#include "kafka/broker/coordinators/transaction_shard.h"

#include "kafka/broker/broker_context.h"
#include "kafka/broker/coordinators/coordinators.h"
#include "kafka/broker/coordinators/producer_ids.h"
#include "kafka/metadata/configs/configs.h"

#include <utility>

namespace broker {
namespace {

transactions::Settings transaction_settings(const BrokerContext& broker) {
    const auto layers = metadata::config_layers(broker.image(), broker.config().id, broker.config().settings);
    const auto integer = [&](std::string_view key) { return metadata::broker_integer(key, layers); };
    transactions::Settings settings;
    settings.max_timeout_ms = static_cast<std::int32_t>(integer("transaction.max.timeout.ms"));
    settings.id_expiration_ms = integer("transactional.id.expiration.ms");
    return settings;
}

} // namespace

TransactionShard::TransactionShard(BrokerContext& broker, ShardLog& log)
    : broker_(broker), log_(log), core_(transaction_settings(broker)), timer_(broker.loop()) {}

TransactionShard::~TransactionShard() {
    alive_.reset();
    core_.resign();
    respond(core_.take_ready().responses);
}

transactions::Now TransactionShard::now() const {
    return {broker_.loop().liveness_time(), broker_.clock().wall_ms()};
}

base::Result<> TransactionShard::replay(const records::BatchHeader& batch,
                                        const records::RecordView& record) {
    if (batch.control() || !record.key) return {};
    return core_.replay(*record.key, record.value);
}

void TransactionShard::on_loaded() {
    core_.loaded(now());
    apply_effects();
}

void TransactionShard::on_stored(std::uint64_t id, kafka::ErrorCode code) {
    core_.stored(now(), id, code);
    apply_effects();
}

transactions::Token TransactionShard::register_reply(Reply reply) {
    pending_replies_.emplace(next_token_, std::move(reply));
    return next_token_++;
}

void TransactionShard::respond(const std::vector<transactions::CoordinatorResponse>& responses) {
    for (const transactions::CoordinatorResponse& item : responses)
        if (const auto reply = pending_replies_.extract(item.token); !reply.empty()) reply.mapped()(item);
}

void TransactionShard::apply_effects() {
    const transactions::Ready ready = core_.take_ready();
    for (const transactions::Append& item : ready.append) log_.append(item.id, {&item.record, 1});
    for (const transactions::MarkerRequest& item : ready.mark) send_markers(item);
    if (ready.wants_producer_id) fetch_producer_id();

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

void TransactionShard::send_markers(const transactions::MarkerRequest& marking) {
    for (const transactions::TopicPartition& partition : marking.partitions) {
        const auto marked = [this, id = marking.transactional_id, producer = marking.producer, partition] {
            core_.marked(now(), id, producer, partition);
            apply_effects();
        };

        const TransactionEnd end{marking.producer.id,
                                 marking.producer.epoch,
                                 {marking.committed, log_.epoch().value, marking.version}};
        broker_.coordinators().markers().send({end, partition.first, partition.second, alive_, marked});
    }
}

void TransactionShard::fetch_producer_id() {
    broker_.producer_ids().next([this, alive = std::weak_ptr(alive_)](const base::Result<std::int64_t>& id) {
        if (alive.expired()) return;
        if (id)
            core_.supply(now(), base::ProducerId(*id));
        else
            core_.supply_failed(now());
        apply_effects();
    });
}

} // namespace broker
