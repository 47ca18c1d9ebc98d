// Runs each production coordinator over the log of its internal topic partition.
#include "sim/broker_host.h"

#include "base/assert.h"

#include <algorithm>

namespace sim {

using kafka::ErrorCode;

namespace {

std::optional<base::Bytes> value_of(const records::KeyValue& record) {
    if (!record.value) return std::nullopt;
    return base::Bytes(*record.value);
}

} // namespace

// ---- Shard

Shard::Shard(Cluster& cluster, BrokerHost& broker, Key key)
    : cluster_(cluster), world_(cluster.world), broker_(broker), key_(key),
      end_(broker.disk().at(key).log_end()) {}

std::int64_t Shard::wall() const {
    return 1'700'000'000'000 + world_.since_start() / ms(1);
}

void Shard::at(Instant when, std::function<void()> action) {
    world_.on(broker_.host(), when, [alive = alive(), action = std::move(action)] {
        if (!alive.expired()) action();
    });
}

void Shard::wake_at(Instant when) {
    if (when >= alarm_) return;
    alarm_ = when;
    at(std::max(when, world_.now() + us(10)), [this, when] {
        if (alarm_ != when) return;
        alarm_ = Instant::max();
        tick();
    });
}

void Shard::append(std::uint64_t id, std::vector<records::KeyValue> records, const groups::Producer& of) {
    Record record;
    record.body = cluster_.add_body({.records = std::move(records)});
    if (of.id >= 0) {
        record.kind = Record::Kind::transactional;
        record.producer = of.id;
        record.producer_epoch = of.epoch;
    }

    broker_.append(key_, record, Instant::max(), [this, id, alive = alive()](ErrorCode code) {
        if (!alive.expired()) at(world_.now(), [this, id, code] { stored(id, code); });
    });
}

void Shard::committed() {
    if (loaded_ || std::exchange(reading_, true)) return;
    at(world_.now(), [this] {
        reading_ = false;
        load();
    });
}

void Shard::load() {
    const replica::Leader* leader = broker_.leader_of(key_);
    if (loaded_ || !leader) return;

    const Offset limit = std::min(leader->high_watermark(), end_);
    const auto& records = broker_.disk().at(key_).records();
    for (; position_ < limit; position_ += 1) replay(records[static_cast<std::size_t>(position_.value)]);
    if (position_ < end_) return;

    loaded_ = true;
    world_.count("coordinators");
    begin();
}

// ---- GroupShard

GroupShard::GroupShard(Cluster& cluster, BrokerHost& broker, Key key)
    : Shard(cluster, broker, key), topics_(cluster.topics), core_(cluster.groups, topics_) {}

void GroupShard::replay(const Record& record) {
    if (record.marker()) return core_.transaction_ended(record.producer, record.kind == Record::Kind::commit);
    std::optional<std::int64_t> producer;
    if (record.kind == Record::Kind::transactional) producer = record.producer;
    for (const records::KeyValue& entry : cluster_.bodies[record.body].records) {
        RIPARIUM_ASSERT(core_.replay(entry.key, value_of(entry), producer).has_value(),
                        "a coordinator must be able to replay coordinator records");
    }
}

void GroupShard::begin() {
    core_.loaded(now());
    perform();
}

void GroupShard::stored(std::uint64_t id, ErrorCode code) {
    core_.stored(now(), id, code);
    perform();
}

void GroupShard::tick() {
    core_.tick(now());
    perform();
}

void GroupShard::transaction_ended(std::int64_t producer, bool committed) {
    core_.transaction_ended(producer, committed);
    perform();
}

groups::Caller GroupShard::caller(std::function<void(const groups::CoordinatorResponse&)> reply) {
    constexpr std::int16_t newest_join = 9;
    groups::Caller caller;
    caller.token = next_token_++;
    caller.version = newest_join;
    caller.new_id = std::to_string(world_.rng.next());
    waiting_.emplace(caller.token, std::move(reply));
    return caller;
}

void GroupShard::answer(const std::vector<groups::OutgoingResponse>& answers) {
    for (const groups::OutgoingResponse& entry : answers) {
        const auto reply = waiting_.extract(entry.token);
        RIPARIUM_ASSERT(!reply.empty(), "a group request gets exactly one response");
        reply.mapped()(entry.response);
    }
}

void GroupShard::perform() {
    groups::Ready ready = core_.take_ready();
    for (groups::Append& entry : ready.append)
        append(entry.id, std::move(entry.records), entry.transaction.value_or(groups::Producer()));
    answer(ready.responses);
    wake_at(core_.next_deadline());
}

void GroupShard::resign() {
    core_.resign();
    answer(core_.take_ready().responses);
}

// ---- TransactionShard

TransactionShard::TransactionShard(Cluster& cluster, BrokerHost& broker, Key key)
    : Shard(cluster, broker, key), core_(cluster.transactions) {}

void TransactionShard::replay(const Record& record) {
    for (const records::KeyValue& entry : cluster_.bodies[record.body].records) {
        RIPARIUM_ASSERT(core_.replay(entry.key, value_of(entry)).has_value(),
                        "a coordinator must be able to replay coordinator records");
    }
}

void TransactionShard::begin() {
    core_.loaded(now());
    perform();
}

void TransactionShard::stored(std::uint64_t id, ErrorCode code) {
    core_.stored(now(), id, code);
    perform();
}

void TransactionShard::tick() {
    core_.tick(now());
    perform();
}

transactions::Token TransactionShard::expect(const Reply<transactions::Producer>& reply) {
    waiting_.emplace(next_token_, reply);
    return next_token_++;
}

void TransactionShard::answer(const std::vector<transactions::CoordinatorResponse>& answers) {
    for (const transactions::CoordinatorResponse& entry : answers) {
        const auto reply = waiting_.extract(entry.token);
        RIPARIUM_ASSERT(!reply.empty(), "a transaction request gets exactly one response");
        reply.mapped()(entry.code, entry.producer);
    }
}

void TransactionShard::perform() {
    core_.check_invariants();

    transactions::Ready ready = core_.take_ready();
    for (transactions::Append& entry : ready.append) append(entry.id, {std::move(entry.record)});
    for (const transactions::MarkerRequest& entry : ready.mark)
        for (const transactions::TopicPartition& partition : entry.partitions) mark(entry, partition);

    if (ready.wants_producer_id) {
        at(world_.now() + ms(1), [this] {
            if (world_.percent(5))
                core_.supply_failed(now());
            else
                core_.supply(now(), base::ProducerId(cluster_.next_producer_id++));
            perform();
        });
    }

    answer(ready.responses);
    wake_at(core_.next_deadline());
}

void TransactionShard::resign() {
    core_.resign();
    answer(core_.take_ready().responses);
}

void TransactionShard::mark(const transactions::MarkerRequest& marking,
                            const transactions::TopicPartition& partition) {
    const Key key{broker_.image().topic(std::string_view(partition.first))->id, partition.second};

    const auto answered = [this, marking, partition](ErrorCode code) {
        if (code == ErrorCode::transaction_coordinator_fenced) return;
        if (code != ErrorCode::none && code != ErrorCode::invalid_producer_epoch)
            return at(world_.now() + ms(50), [this, marking, partition] { mark(marking, partition); });
        core_.marked(now(), marking.transactional_id, marking.producer, partition);
        perform();
    };

    Record marker;
    marker.producer = marking.producer.id.value;
    marker.producer_epoch = marking.producer.epoch;
    marker.kind = marking.committed ? Record::Kind::commit : Record::Kind::abort;
    marker.coordinator_epoch = broker_.leader_of(key_)->epoch().value;
    marker.version = marking.version;

    const auto write = [key, marker](BrokerHost& leader, const Done& done) {
        leader.coordinators().write_marker(key, marker, done);
    };
    const HostId leader = broker_.leader_hint(key);
    broker_.call(leader, write, [answered, alive = alive()](ErrorCode code) {
        if (!alive.expired()) answered(code);
    });

    // Sometimes a delayed duplicate arrives, as from an abandoned connection.
    if (marking.version >= 2 && leader >= 0 && world_.percent(5)) {
        world_.on(broker_.host(), world_.now() + world_.between(ms(1), ms(400)),
                  [&broker = broker_, leader, write] { broker.call(leader, write, [](ErrorCode) {}); });
    }
}

// ---- ShareStateShard

ShareStateShard::ShareStateShard(Cluster& cluster, BrokerHost& broker, Key key)
    : Shard(cluster, broker, key), core_({}, [](const base::TopicId&, std::int32_t) { return true; }) {}

void ShareStateShard::replay(const Record& record) {
    for (const records::KeyValue& entry : cluster_.bodies[record.body].records) {
        RIPARIUM_ASSERT(core_.replay(entry.key, value_of(entry)).has_value(),
                        "a coordinator must be able to replay coordinator records");
    }
}

void ShareStateShard::begin() {
    core_.loaded(now());
    perform();
}

void ShareStateShard::stored(std::uint64_t id, ErrorCode code) {
    core_.stored(now(), id, code);
    perform();
}

void ShareStateShard::tick() {
    core_.tick(now());
    perform();
}

void ShareStateShard::send_request(const ShareStateRequest& request,
                                   const Reply<shares::Coordinator::Result>& reply) {
    const auto token = next_token_++;
    waiting_.emplace(token, reply);
    request(core_, now(), token);
    perform();
}

/// Simulated logs never delete a prefix, so mark_end and delete_marked are ignored.
void ShareStateShard::perform() {
    shares::Coordinator::Ready ready = core_.take_ready();
    for (shares::Coordinator::Append& entry : ready.append) append(entry.id, std::move(entry.records));
    for (const shares::Coordinator::OutgoingResponse& entry : ready.responses) {
        if (const auto reply = waiting_.extract(entry.token); !reply.empty())
            reply.mapped()(static_cast<ErrorCode>(entry.result.error_code), entry.result);
    }
    wake_at(core_.next_deadline());
}

void ShareStateShard::resign() {
    core_.resign();
    perform();
}

} // namespace sim
