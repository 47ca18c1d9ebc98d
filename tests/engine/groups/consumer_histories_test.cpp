// Randomized faults in a KIP-848 group. Invariants: a partition has at most one current owner, committed
// offsets never decrease, and every partition is eventually assigned.
#ifndef Q_MOC_RUN
#include "engine/groups/consumer_history.h"
#include "support/test_program.h"
#endif

#include <fmt/format.h>

namespace test_support {

using kafka::ErrorCode;
using std::chrono::milliseconds;

ConsumerHistory::ConsumerHistory(std::uint64_t seed) : rng_(seed), consumers_(2 + rng_.below(4)) {
    topics_.make("t", partitions_);
    elect();
    for (Consumer& consumer : consumers_) start(consumer);
}

groups::Now ConsumerHistory::now() const {
    return {start_ + elapsed_, 1'700'000'000'000 + elapsed_ / milliseconds(1)};
}

// ---- The environment

void ConsumerHistory::step() {
    pass(milliseconds(rng_.below(400)));

    const std::uint64_t roll = rng_.below(1000);
    Consumer& consumer = consumers_[rng_.below(consumers_.size())];
    if (roll < 6)
        start(consumer); // It crashes and a new consumer replaces it.
    else if (roll < 12)
        elect();
    else if (roll < 15)
        pass(milliseconds(rng_.below(60'000))); // No heartbeats arrive.
    else if (roll < 17 && partitions_ < 9)
        topics_.make("t", ++partitions_);
    else if (roll < 30)
        consumer.client.delays_revocation = !consumer.client.delays_revocation;
    else if (roll < 50)
        deliver_delayed_commit();
    else if (roll < 400)
        replicate(1 + rng_.below(4));
    else
        act(consumer);

    check_partition_ownership();
}

void ConsumerHistory::heal() {
    healthy_ = true;
    for (Consumer& consumer : consumers_) consumer.client.delays_revocation = false;

    for (int i = 0; i < 3000 && failure_.empty(); ++i) {
        pass(milliseconds(50));
        replicate(4);
        act(consumers_[static_cast<std::size_t>(i) % consumers_.size()]);
        check_partition_ownership();
    }

    std::map<std::int32_t, int> read;
    for (const Consumer& consumer : consumers_)
        for (const auto& [partition, position] : consumer.positions) ++read[partition];
    for (std::int32_t i = 0; i < partitions_; ++i)
        if (read[i] != 1) fail(fmt::format("in the end partition {} has {} readers", i, read[i]));
}

void ConsumerHistory::pass(base::Duration time) {
    elapsed_ += time;
    for (std::size_t i = 0; i < nodes_.size(); ++i) {
        if (nodes_[i].core && nodes_[i].core->next_deadline() <= now().instant) nodes_[i].core->tick(now());
        perform(i);
    }
}

void ConsumerHistory::perform(std::size_t node) {
    if (!nodes_[node].core) return;
    nodes_[node].core->check_invariants();
    groups::Ready ready = nodes_[node].core->take_ready();

    // A deposed leader's appends would be truncated, so they are dropped.
    if (nodes_[node].leads)
        for (auto& append : ready.append) uncommitted_.push_back({std::move(append), node});
    for (auto& reply : ready.responses) {
        if (!responses_.emplace(reply.token, std::move(reply.response)).second)
            fail("a request was answered twice");
    }
}

/// The new leader has all committed records and perhaps more, and waits until those are committed too.
void ConsumerHistory::elect() {
    for (std::uint64_t kept = rng_.below(uncommitted_.size() + 1); kept > 0; --kept) {
        write(uncommitted_.front().append);
        uncommitted_.pop_front();
    }
    uncommitted_.clear();

    if (!nodes_.empty()) nodes_.back().leads = false;
    groups::Settings settings;
    settings.consumer_assignment_interval_ms = rng_.chance(1, 2) ? 0 : 1000;
    nodes_.push_back({std::make_unique<groups::Coordinator>(settings, topics_)});

    for (const records::KeyValue& record : log_) {
        std::optional<base::Bytes> value;
        if (record.value) value = base::Bytes(*record.value);
        if (!nodes_.back().core->replay(record.key, value)) fail("a record cannot be read");
    }
    nodes_.back().core->loaded(now());
    perform(nodes_.size() - 1);

    // The previous leader may not know yet that it was deposed. Older leaders do.
    for (std::size_t i = 0; i + 2 < nodes_.size(); ++i) {
        if (!nodes_[i].core) continue;
        nodes_[i].core->resign();
        perform(i);
        nodes_[i].core.reset();
    }
}

void ConsumerHistory::replicate(std::uint64_t batches) {
    for (; batches > 0 && !uncommitted_.empty(); --batches) {
        const Appended next = std::move(uncommitted_.front());
        uncommitted_.pop_front();

        const bool refused = !healthy_ && rng_.chance(1, 60); // Too few replicas are in sync.
        if (!refused) write(next.append);
        nodes_[next.node].core->stored(now(), next.append.id,
                                       refused ? ErrorCode::not_enough_replicas : ErrorCode::none);
        perform(next.node);
    }
}

void ConsumerHistory::write(const groups::Append& append) {
    for (const records::KeyValue& record : append.records) {
        log_.push_back(record);

        std::optional<base::Bytes> value;
        if (record.value) value = base::Bytes(*record.value);
        const auto parsed = groups::parse_record(record.key, value);
        const auto* offset = parsed ? std::get_if<groups::OffsetRecord>(&*parsed) : nullptr;
        if (!offset || !offset->committed) continue;

        std::int64_t& last = committed_offsets_[offset->key.partition];
        if (offset->committed->offset < last) {
            fail(fmt::format("partition {} goes back from {} to {}", offset->key.partition, last,
                             offset->committed->offset));
        }
        last = offset->committed->offset;
        ++commits_;
    }
}

/// No two members whose epoch is current may own the same partition.
void ConsumerHistory::check_partition_ownership() {
    const auto& groups = nodes_.back().core->groups();
    const auto group = groups.find("orders");
    if (group == groups.end() || !group->second->consumers) return;

    std::map<std::int32_t, std::string> readers;
    for (const Consumer& consumer : consumers_) {
        const auto* member = group->second->consumers->state.member(consumer.client.id);
        if (!member || member->epoch != consumer.client.epoch) continue;
        for (const auto& [partition, position] : consumer.positions) {
            if (const auto [at, fresh] = readers.emplace(partition, consumer.client.id); !fresh)
                fail(fmt::format("{} and {} read partition {}", at->second, consumer.client.id, partition));
        }
    }
}

// ---- A consumer

groups::Caller ConsumerHistory::caller(std::int16_t version) {
    groups::Caller caller;
    caller.token = ++token_;
    caller.version = version;
    caller.client_id = "app";
    caller.new_id = std::to_string(token_);
    return caller;
}

void ConsumerHistory::start(Consumer& consumer) {
    consumer = {};
    consumer.client.id = fmt::format("member-{}", ++started_);
    consumer.node = nodes_.size() - 1;
}

void ConsumerHistory::act(Consumer& consumer) {
    if (!nodes_[consumer.node].core || (healthy_ && !nodes_[consumer.node].leads)) {
        consumer.node = nodes_.size() - 1;
        consumer.pending_heartbeat = 0;
        consumer.client.sends_all_fields = true;
        return;
    }

    if (consumer.pending_heartbeat != 0) {
        const auto reply = responses_.find(consumer.pending_heartbeat);
        const bool within_timeout = elapsed_ - consumer.sent_at < std::chrono::seconds(10);
        if (reply != responses_.end()) {
            consumer.pending_heartbeat = 0;
            on_response(consumer, std::get<groups::ConsumerHeartbeatResponse>(reply->second));
        } else if (!within_timeout) {
            consumer.pending_heartbeat = 0; // The client times out and retries on the current coordinator.
            consumer.client.sends_all_fields = true;
            consumer.node = nodes_.size() - 1;
        }
        return;
    }

    if (!consumer.positions.empty() && rng_.chance(1, 2)) return commit(consumer);
    send_heartbeat(consumer);
}

void ConsumerHistory::send_heartbeat(Consumer& consumer) {
    const groups::Caller heartbeat_caller = caller(1);
    consumer.pending_heartbeat = heartbeat_caller.token;
    consumer.sent_at = elapsed_;
    nodes_[consumer.node].core->consumer_heartbeat(now(), heartbeat_caller, consumer.client.request());
    perform(consumer.node);
}

void ConsumerHistory::on_response(Consumer& consumer, const groups::ConsumerHeartbeatResponse& response) {
    consumer.client.take(response);
    if (consumer.client.last == ErrorCode::not_coordinator) consumer.node = nodes_.size() - 1;

    const auto& owned = consumer.client.owned;
    const auto reads = [&](std::int32_t partition) {
        return !owned.empty() && owned.begin()->second.contains(partition);
    };
    std::erase_if(consumer.positions, [&](const auto& position) { return !reads(position.first); });
    if (owned.empty()) return;

    for (const std::int32_t partition : owned.begin()->second) {
        if (consumer.positions.contains(partition)) continue;
        const auto [owner, fresh] =
            owners_.try_emplace({consumer.client.epoch, partition}, consumer.client.id);
        if (!fresh && owner->second != consumer.client.id) {
            fail(fmt::format("{} and {} get partition {} in epoch {}", owner->second, consumer.client.id,
                             partition, consumer.client.epoch));
        }

        wire::OffsetFetchRequest::OffsetFetchRequestTopics topic;
        topic.name = "t";
        topic.partition_indexes = {partition};
        const auto offsets = nodes_[consumer.node].core->offsets("orders", {{topic}});
        consumer.positions[partition] =
            std::max<std::int64_t>(offsets.at(0).partitions.at(0).committed_offset, 0);
    }
}

void ConsumerHistory::commit(Consumer& consumer) {
    wire::OffsetCommitRequest request;
    request.group_id = "orders";
    request.member_id = consumer.client.id;
    request.generation_id_or_member_epoch = consumer.client.epoch;

    auto& topic = request.topics.emplace_back();
    topic.name = "t";
    for (auto& [index, position] : consumer.positions) {
        auto& partition = topic.partitions.emplace_back();
        partition.partition_index = index;
        partition.committed_offset = position += static_cast<std::int64_t>(rng_.below(5));
    }

    // The consumer crashes and its commit is delivered later.
    if (!healthy_ && rng_.chance(1, 20)) {
        delayed_commits_.push_back(std::move(request));
        return start(consumer);
    }
    send(request, consumer.node);
}

void ConsumerHistory::send(const wire::OffsetCommitRequest& request, std::size_t node) {
    nodes_[node].core->commit(now(), caller(9), request);
    perform(node);
}

void ConsumerHistory::deliver_delayed_commit() {
    if (delayed_commits_.empty()) return;
    const auto at =
        delayed_commits_.begin() + static_cast<std::ptrdiff_t>(rng_.below(delayed_commits_.size()));
    send(*at, nodes_.size() - 1);
    delayed_commits_.erase(at);
}

} // namespace test_support

class ConsumerHistoriesTest : public QObject {
    Q_OBJECT
private slots:
    void each_partition_has_one_owner_and_is_eventually_assigned() {
        const bool chosen = qEnvironmentVariableIsSet("RIPARIUM_SEED");
        const std::uint64_t first = chosen ? qEnvironmentVariable("RIPARIUM_SEED").toULongLong() : 1;

        std::int64_t commits = 0;
        std::size_t owners = 0;
        for (std::uint64_t seed = first; seed < first + (chosen ? 1 : 100); ++seed) {
            test_support::ConsumerHistory history(seed);
            for (int i = 0; i < 2000 && history.failure().empty(); ++i) history.step();
            history.heal();
            QVERIFY2(history.failure().empty(),
                     fmt::format("RIPARIUM_SEED={}: {}", seed, history.failure()).c_str());

            commits += history.commits();
            owners += history.owners();
        }

        qInfo("%lld commits, %zu owners", static_cast<long long>(commits), owners);
        QVERIFY(chosen || (commits > 10'000 && owners > 3'000)); // The runs made progress.
    }
};

RIPARIUM_TEST(ConsumerHistoriesTest)
#include "consumer_histories_test.moc"
