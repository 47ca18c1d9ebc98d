// Randomized faults in a classic group. Invariants: committed offsets never decrease, and a partition has one
// owner per generation.
#ifndef Q_MOC_RUN
#include "engine/groups/histories.h"
#include "support/test_program.h"
#endif

#include <fmt/format.h>

namespace test_support {

using kafka::ErrorCode;
using std::chrono::milliseconds;

namespace {
const std::string history_group = "orders";
}

GroupHistory::GroupHistory(std::uint64_t seed) : rng_(seed), consumers_(2 + rng_.below(3)) {
    topics_.make("t", partitions);
    elect();
}

groups::Now GroupHistory::now() const {
    return {start_ + elapsed_, 1'700'000'000'000 + elapsed_ / milliseconds(1)};
}

// ---- The environment

void GroupHistory::step() {
    pass(milliseconds(rng_.below(400)));

    const std::uint64_t roll = rng_.below(1000);
    Consumer& consumer = consumers_[rng_.below(consumers_.size())];
    if (roll < 5)
        consumer = {}; // It crashes and a new consumer replaces it.
    else if (roll < 12)
        elect();
    else if (roll < 15)
        pass(milliseconds(rng_.below(15'000))); // No heartbeats arrive.
    else if (roll < 40)
        deliver_delayed_commit();
    else if (roll < 400)
        replicate(1 + rng_.below(4));
    else
        act(consumer);
}

void GroupHistory::heal() {
    healthy_ = true;
    for (int i = 0; i < 4000 && failure_.empty(); ++i) {
        pass(milliseconds(20));
        replicate(4);
        act(consumers_[static_cast<std::size_t>(i) % consumers_.size()]);
    }

    std::map<std::int32_t, int> owned;
    for (const Consumer& consumer : consumers_)
        for (const auto& [partition, position] : consumer.positions) ++owned[partition];
    for (std::int32_t i = 0; i < partitions; ++i)
        if (owned[i] != 1) fail(fmt::format("in the end partition {} has {} owners", i, owned[i]));
}

void GroupHistory::pass(base::Duration time) {
    elapsed_ += time;
    for (std::size_t i = 0; i < nodes_.size(); ++i) {
        if (nodes_[i].core && nodes_[i].core->next_deadline() <= now().instant) nodes_[i].core->tick(now());
        perform(i);
    }
}

void GroupHistory::perform(std::size_t node) {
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
void GroupHistory::elect() {
    for (std::uint64_t kept = rng_.below(uncommitted_.size() + 1); kept > 0; --kept) {
        write(uncommitted_.front().append);
        uncommitted_.pop_front();
    }
    uncommitted_.clear();

    if (!nodes_.empty()) nodes_.back().leads = false;
    groups::Settings settings;
    settings.initial_rebalance_delay = milliseconds(rng_.chance(1, 2) ? 0 : 3000);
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

void GroupHistory::replicate(std::uint64_t batches) {
    for (; batches > 0 && !uncommitted_.empty(); --batches) {
        const Appended next = std::move(uncommitted_.front());
        uncommitted_.pop_front();
        write(next.append);
        nodes_[next.node].core->stored(now(), next.append.id, ErrorCode::none);
        perform(next.node);
    }
}

void GroupHistory::write(const groups::Append& append) {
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

// ---- A consumer

groups::Coordinator* GroupHistory::coordinator(Consumer& consumer) {
    if (nodes_[consumer.node].core && (!healthy_ || nodes_[consumer.node].leads))
        return nodes_[consumer.node].core.get();
    consumer.node = nodes_.size() - 1;
    consumer.state = Consumer::State::idle;
    return nullptr;
}

groups::Caller GroupHistory::caller(std::int16_t version) {
    groups::Caller caller;
    caller.token = ++token_;
    caller.version = version;
    caller.client_id = "app";
    caller.new_id = std::to_string(token_);
    return caller;
}

void GroupHistory::act(Consumer& consumer) {
    if (!coordinator(consumer)) return;

    const auto* joined = response_to<wire::JoinGroupResponse>(consumer.pending);
    const auto* synced = response_to<wire::SyncGroupResponse>(consumer.pending);
    switch (consumer.state) {
    case Consumer::State::idle:
        return join(consumer);
    case Consumer::State::joining:
        if (joined) return on_join_response(consumer, *joined);
        break;
    case Consumer::State::syncing:
        if (synced) return on_sync_response(consumer, *synced);
        break;
    case Consumer::State::working:
        return work(consumer);
    }

    // The request times out because the coordinator has not responded.
    if (!healthy_ && rng_.chance(1, 40))
        on_error(consumer, static_cast<std::int16_t>(ErrorCode::not_coordinator));
}

void GroupHistory::join(Consumer& consumer) {
    consumer.positions.clear();

    wire::JoinGroupRequest request;
    request.group_id = history_group;
    request.member_id = consumer.id;
    request.session_timeout_ms = 10'000;
    request.rebalance_timeout_ms = 12'000;
    request.protocol_type = "consumer";
    request.protocols.emplace_back().name = "range";

    const groups::Caller request_caller = caller(9);
    consumer.pending = request_caller.token;
    consumer.state = Consumer::State::joining;
    nodes_[consumer.node].core->join(now(), request_caller, request);
    perform(consumer.node);
}

void GroupHistory::on_join_response(Consumer& consumer, const wire::JoinGroupResponse& joined) {
    if (joined.error_code == static_cast<std::int16_t>(ErrorCode::member_id_required)) {
        consumer.id = joined.member_id;
        consumer.state = Consumer::State::idle;
        return;
    }
    if (joined.error_code != 0) return on_error(consumer, joined.error_code);

    consumer.generation = joined.generation_id;
    wire::SyncGroupRequest request;
    request.group_id = history_group;
    request.member_id = consumer.id = joined.member_id;
    request.generation_id = joined.generation_id;

    for (const auto& member : joined.members) request.assignments.emplace_back().member_id = member.member_id;
    for (std::int32_t i = 0; i < partitions && !request.assignments.empty(); ++i) {
        request.assignments[static_cast<std::size_t>(i) % request.assignments.size()].assignment.push_back(
            static_cast<base::Byte>(i));
    }

    const groups::Caller request_caller = caller(5);
    consumer.pending = request_caller.token;
    consumer.state = Consumer::State::syncing;
    nodes_[consumer.node].core->sync(now(), request_caller, request);
    perform(consumer.node);
}

void GroupHistory::on_sync_response(Consumer& consumer, const wire::SyncGroupResponse& synced) {
    if (synced.error_code != 0) return on_error(consumer, synced.error_code);
    consumer.state = Consumer::State::working;

    wire::OffsetFetchRequest::OffsetFetchRequestTopics topic;
    topic.name = "t";
    for (const base::Byte partition : synced.assignment) {
        topic.partition_indexes.push_back(partition);
        const auto [owner, fresh] = owners_.try_emplace({consumer.generation, partition}, consumer.id);
        if (!fresh && owner->second != consumer.id) {
            fail(fmt::format("{} and {} own partition {} in generation {}", owner->second, consumer.id,
                             partition, consumer.generation));
        }
    }

    const auto offsets = nodes_[consumer.node].core->offsets(history_group, {{topic}});
    for (const auto& partition : offsets.at(0).partitions) {
        consumer.positions[partition.partition_index] = std::max(
            consumer.reached[{consumer.generation, partition.partition_index}], partition.committed_offset);
    }
}

void GroupHistory::work(Consumer& consumer) {
    if (consumer.positions.empty() || rng_.chance(1, 3)) return heartbeat(consumer);
    commit(consumer);
}

void GroupHistory::heartbeat(Consumer& consumer) {
    wire::HeartbeatRequest request;
    request.group_id = history_group;
    request.generation_id = consumer.generation;
    request.member_id = consumer.id;
    const ErrorCode code = nodes_[consumer.node].core->heartbeat(now(), request);
    if (code != ErrorCode::none) on_error(consumer, static_cast<std::int16_t>(code));
}

void GroupHistory::commit(Consumer& consumer) {
    wire::OffsetCommitRequest request;
    request.group_id = history_group;
    request.member_id = consumer.id;
    request.generation_id_or_member_epoch = consumer.generation;

    auto& topic = request.topics.emplace_back();
    topic.name = "t";
    for (auto& [index, position] : consumer.positions) {
        auto& partition = topic.partitions.emplace_back();
        partition.partition_index = index;
        partition.committed_offset = position += static_cast<std::int64_t>(rng_.below(5));
        consumer.reached[{consumer.generation, index}] = position;
    }

    // The client sends the commit, gives up, and joins another generation before it is delivered.
    if (!healthy_ && !consumer.positions.empty() && rng_.chance(1, 20)) {
        delayed_commits_.push_back(std::move(request));
        return on_error(consumer, static_cast<std::int16_t>(ErrorCode::rebalance_in_progress));
    }
    if (const std::int16_t code = send(request, consumer.node); code != 0) on_error(consumer, code);
}

std::int16_t GroupHistory::send(const wire::OffsetCommitRequest& request, std::size_t node) {
    const groups::Caller request_caller = caller(9);
    nodes_[node].core->commit(now(), request_caller, request);
    perform(node);
    const auto* reply = response_to<wire::OffsetCommitResponse>(request_caller.token);
    const bool empty = !reply || reply->topics[0].partitions.empty();
    return empty ? std::int16_t{0} : reply->topics[0].partitions[0].error_code;
}

void GroupHistory::deliver_delayed_commit() {
    if (delayed_commits_.empty()) return;

    const auto at =
        delayed_commits_.begin() + static_cast<std::ptrdiff_t>(rng_.below(delayed_commits_.size()));
    const auto& groups = nodes_.back().core->groups();
    const auto group = groups.find(history_group);
    // Within a generation, the member itself is responsible for the order of its commits.
    if (group != groups.end() && group->second->generation() == at->generation_id_or_member_epoch) return;

    (void)send(*at, nodes_.size() - 1);
    delayed_commits_.erase(at);
}

void GroupHistory::on_error(Consumer& consumer, std::int16_t code) {
    const auto error = static_cast<ErrorCode>(code);
    consumer.state = Consumer::State::idle;
    if (error == ErrorCode::unknown_member_id) consumer.id.clear();
    if (error == ErrorCode::not_coordinator || error == ErrorCode::coordinator_not_available)
        consumer.node = nodes_.size() - 1;
}

} // namespace test_support

class RandomHistoriesTest : public QObject {
    Q_OBJECT
private slots:
    void committed_offsets_never_decrease_and_each_partition_has_one_owner() {
        const bool chosen = qEnvironmentVariableIsSet("RIPARIUM_SEED");
        const std::uint64_t first = chosen ? qEnvironmentVariable("RIPARIUM_SEED").toULongLong() : 1;

        std::int64_t commits = 0;
        std::size_t generations = 0;
        for (std::uint64_t seed = first; seed < first + (chosen ? 1 : 300); ++seed) {
            test_support::GroupHistory history(seed);
            for (int i = 0; i < 2000 && history.failure().empty(); ++i) history.step();
            history.heal();
            QVERIFY2(history.failure().empty(),
                     fmt::format("RIPARIUM_SEED={}: {}", seed, history.failure()).c_str());

            commits += history.commits();
            generations += history.generations();
        }

        qInfo("%lld commits, %zu owners", static_cast<long long>(commits), generations);
        QVERIFY(chosen || (commits > 10'000 && generations > 3'000)); // The runs made progress.
    }
};

RIPARIUM_TEST(RandomHistoriesTest)
#include "random_histories_test.moc"
