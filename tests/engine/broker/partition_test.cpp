#include "kafka/broker/replication/partition.h"

#include "kafka/broker/log/checkpoints.h"
#include "kafka/records/builder.h"
#include "support/memory_disk.h"
#include "support/test_program.h"

using base::BrokerId;
using base::LeaderEpoch;
using base::Offset;
using broker::Partition;
using kafka::ErrorCode;

namespace {

const base::TopicId topic_id = base::Uuid::metadata_topic();
const storage::TopicPartition orders_0{"orders", base::PartitionIndex(0)};
constexpr std::size_t max_read_bytes = 1 << 20;

/// One broker with one replica of one partition on an in-memory disk.
struct Node {
    BrokerId id;
    base::ManualClock& clock;
    replica::ActiveBrokers& active;
    test::MemoryDisk disk;
    base::Rng rng{1};
    std::unique_ptr<storage::LogDir> dir;
    std::optional<broker::PartitionContext> context;
    std::optional<Partition> partition;

    Node(std::int32_t number, base::ManualClock& time, replica::ActiveBrokers& brokers)
        : id(number), clock(time), active(brokers) {
        start();
    }
    ~Node() { stop(); }

    void start() {
        auto opened =
            storage::LogDir::open(disk, clock, rng, "/data", {base::Uuid::metadata_topic().text(), id});
        dir = std::move(*opened);
        context.emplace(broker::PartitionContext{.self = id, .dir = *dir, .clock = clock, .active = active});
        partition.emplace(orders_0, topic_id, *context);
        if (dir->found().empty()) return;
        auto log = dir->open_log(orders_0, topic_id, {});
        partition->adopt(std::move(*log));
    }
    /// Like kill -9: nothing more is written.
    void stop() {
        partition.reset();
        context.reset();
        dir.reset();
    }
    void checkpoint() {
        if (!partition->log()) return;
        const std::vector rows{broker::checkpoint_row(*partition)};
        QVERIFY(dir->checkpoint_job(rows)());
    }
    /// Flushes the log so that its contents survive power loss.
    void sync() {
        auto job = partition->log()->flush_job();
        if (!job.run) return;
        QVERIFY(job.run());
        partition->log()->flushed(job.mark);
    }
    Offset end() const { return partition->log_end(); }
    Offset committed() const { return partition->high_watermark(); }
};

replica::Assignment assigned(std::int32_t leader, std::int32_t epoch,
                             std::vector<std::int32_t> isr = {1, 2}) {
    replica::Assignment assignment{.leader = BrokerId(leader),
                                   .leader_epoch = LeaderEpoch(epoch),
                                   .partition_epoch = epoch,
                                   .replicas = {BrokerId(1), BrokerId(2)},
                                   .isr = {}};
    for (const std::int32_t id : isr) assignment.isr.push_back(BrokerId(id));
    return assignment;
}

/// Two brokers, with function calls in place of the network.
struct LeaderFollowerFixture {
    base::ManualClock clock;
    replica::ActiveBrokers active;
    Node one{1, clock, active};
    Node two{2, clock, active};
    replica::WaiterId next_waiter = 1;
    std::vector<replica::CompletedProduce> completed;

    LeaderFollowerFixture() {
        active.set(BrokerId(1), 11);
        active.set(BrokerId(2), 12);
        elect(1, 0);
    }
    void elect(std::int32_t leader, std::int32_t epoch, std::vector<std::int32_t> isr = {1, 2}) {
        const auto assignment = assigned(leader, epoch, std::move(isr));
        for (Node* node : {&one, &two}) {
            if (!node->partition) continue;
            collect(node->id == assignment.leader ? node->partition->lead(assignment)
                                                  : node->partition->follow(assignment));
        }
    }
    Partition::Effects collect(Partition::Effects effects) {
        completed.insert(completed.end(), effects.completed.begin(), effects.completed.end());
        return effects;
    }
    broker::Produced stage(Node& node, int count, std::int16_t acks = -1) {
        records::BatchBuilder builder;
        for (int i = 0; i < count; ++i) builder.add(clock.wall_ms(), std::nullopt, base::as_bytes("value"));
        return node.partition->append(std::move(builder).build(),
                                      {.acks = acks,
                                       .version = 12,
                                       .waiter = next_waiter++,
                                       .deadline = clock.now() + std::chrono::seconds(30)});
    }
    Partition::Effects produce(Node& node, int count, std::int16_t acks = -1) {
        stage(node, count, acks);
        return collect(node.partition->write_staged());
    }
    wire::FetchResponse::PartitionData fetch_response(Node& from, const replica::FetchState& state,
                                                      BrokerId to) {
        wire::FetchResponse::PartitionData data;
        Partition& leader = *from.partition;
        data.high_watermark = leader.high_watermark().value;
        data.log_start_offset = leader.log_start().value;

        if (!leader.leads()) {
            data.error_code = static_cast<std::int16_t>(ErrorCode::not_leader_or_follower);
            return data;
        }

        const auto diverging = replica::divergence(leader.view(), state.last_fetched_epoch, state.offset);
        if (state.offset < leader.log_start() || (!diverging && state.offset > leader.log_end())) {
            data.error_code = static_cast<std::int16_t>(ErrorCode::offset_out_of_range);
        } else if (diverging) {
            data.diverging_epoch.epoch = diverging->epoch.value;
            data.diverging_epoch.end_offset = diverging->end.value;
        } else {
            collect(leader.fetched_by({to, active.epoch(to).value_or(-1), state.offset, state.log_start}));
            data.high_watermark = leader.high_watermark().value;
            if (leader.log() && state.offset < leader.log_end()) {
                data.records.parts =
                    leader.log()->read(state.offset, max_read_bytes, leader.log_end(), true)->data;
            }
            copy(data.records);
        }

        return data;
    }
    /// Copies the records, because over a network the receiver gets its own bytes.
    static void copy(wire::Records& records) {
        std::vector<base::Byte> all;
        for (const auto& part : records.parts)
            all.insert(all.end(), part.bytes().begin(), part.bytes().end());
        records.parts.clear();
        if (!all.empty()) records.parts.push_back(base::Buffer::of(std::move(all)));
    }
    Partition::Replicated fetch(Node& to, Node& from) {
        const auto state = to.partition->fetch_state();
        auto done = to.partition->append_fetched(state, fetch_response(from, state, to.id));
        if (done.truncated) to.checkpoint();
        return done;
    }
};

std::vector<base::Byte> content(Node& node) {
    std::vector<base::Byte> all;
    if (!node.partition->log()) return all;
    const auto read =
        node.partition->log()->read(node.partition->log_start(), max_read_bytes, node.end(), true);
    for (const auto& part : read->data) all.insert(all.end(), part.bytes().begin(), part.bytes().end());
    return all;
}

} // namespace

class PartitionTest : public QObject {
    Q_OBJECT
private slots:
    void a_follower_copies_the_log_byte_for_byte() {
        LeaderFollowerFixture pair;
        pair.produce(pair.one, 3);
        pair.produce(pair.one, 2);

        const auto done = pair.fetch(pair.two, pair.one);
        QCOMPARE(done.code, ErrorCode::none);
        QCOMPARE(done.records, 5);
        QCOMPARE(content(pair.two), content(pair.one));
        QVERIFY(!content(pair.two).empty());
        VERIFY_EMPTY(pair.completed);
    }
    void acks_all_completes_on_the_followers_next_fetch() {
        LeaderFollowerFixture pair;
        const auto effects = pair.produce(pair.one, 3);
        QVERIFY(!effects.high_watermark_moved);
        QCOMPARE(effects.readable_bytes, 0);

        pair.fetch(pair.two, pair.one);
        VERIFY_EMPTY(pair.completed);

        const auto done = pair.fetch(pair.two, pair.one);
        QCOMPARE(pair.completed.size(), std::size_t{1});
        QCOMPARE(pair.completed[0].code, ErrorCode::none);
        QVERIFY(done.high_watermark_moved);
        QCOMPARE(done.readable_bytes, pair.two.partition->size());
        QCOMPARE(pair.two.committed().value, 3);
    }
    void readable_bytes_are_those_below_the_high_watermark() {
        LeaderFollowerFixture pair;
        pair.produce(pair.one, 3, 1);
        const std::int64_t first = pair.one.partition->size();
        pair.fetch(pair.two, pair.one);
        pair.produce(pair.one, 9, 1);

        const auto state = pair.two.partition->fetch_state();
        const auto effects = pair.one.partition->fetched_by({BrokerId(2), 12, state.offset});
        QVERIFY(effects.high_watermark_moved);
        QCOMPARE(effects.readable_bytes, first);
    }
    void a_corrupt_batch_is_rejected_and_earlier_batches_are_kept() {
        LeaderFollowerFixture pair;
        pair.produce(pair.one, 3);
        pair.produce(pair.one, 2);

        const auto state = pair.two.partition->fetch_state();
        auto response = pair.fetch_response(pair.one, state, BrokerId(2));
        response.records.parts[0].writable().back() ^= 0xff;

        const auto done = pair.two.partition->append_fetched(state, response);
        QCOMPARE(done.code, ErrorCode::corrupt_message);
        QCOMPARE(pair.two.end().value, 3);
        QCOMPARE_GT(pair.two.partition->follower()->fetch_at(), pair.clock.now());

        QCOMPARE(pair.fetch(pair.two, pair.one).code, ErrorCode::none);
        QCOMPARE(content(pair.two), content(pair.one));
    }
    void batches_of_other_epochs_are_refused() {
        LeaderFollowerFixture pair;
        pair.produce(pair.one, 3);
        const auto state = pair.two.partition->fetch_state();
        const auto good = pair.fetch_response(pair.one, state, BrokerId(2));

        const auto append_modified = [&](auto change) {
            auto response = good;
            LeaderFollowerFixture::copy(response.records);
            change(response.records.parts[0].writable());
            return pair.two.partition->append_fetched(state, response).code;
        };

        QCOMPARE(append_modified([](auto bytes) { records::set_leader_epoch(bytes, 4); }),
                 ErrorCode::corrupt_message);
        QCOMPARE(append_modified([](auto bytes) { records::set_leader_epoch(bytes, -1); }),
                 ErrorCode::corrupt_message);
        QCOMPARE(pair.two.end().value, 0);
        QCOMPARE(append_modified([](auto) {}), ErrorCode::none);
    }
    void a_fetch_response_from_an_older_epoch_is_ignored() {
        LeaderFollowerFixture pair;
        pair.produce(pair.one, 3);
        const auto state = pair.two.partition->fetch_state();
        const auto response = pair.fetch_response(pair.one, state, BrokerId(2));
        pair.two.partition->follow(assigned(1, 1));
        QCOMPARE(pair.two.partition->append_fetched(state, response).records, 0);
        QCOMPARE(pair.two.end().value, 0);
    }
    void a_former_leader_truncates_unreplicated_records() {
        LeaderFollowerFixture pair;
        pair.produce(pair.one, 2);
        pair.fetch(pair.two, pair.one);
        pair.fetch(pair.two, pair.one);
        pair.produce(pair.one, 5);

        pair.elect(2, 1);
        QCOMPARE(pair.completed.back().code, ErrorCode::not_leader_or_follower);

        pair.produce(pair.two, 1);
        const auto truncation = pair.fetch(pair.one, pair.two);
        QVERIFY(truncation.truncated);
        QCOMPARE(truncation.truncated_to.value, 2);

        QCOMPARE(pair.fetch(pair.one, pair.two).records, 1);
        QCOMPARE(content(pair.one), content(pair.two));
    }
    void staged_writes_fail_with_not_leader_when_leadership_is_lost() {
        LeaderFollowerFixture pair;
        QVERIFY(pair.stage(pair.one, 2, 1).waits);
        QVERIFY(pair.stage(pair.one, 2, -1).waits);

        pair.elect(2, 1);
        QCOMPARE(pair.completed.size(), std::size_t{2});
        for (const auto& completed : pair.completed)
            QCOMPARE(completed.code, ErrorCode::not_leader_or_follower);
        QVERIFY(!pair.one.partition->has_staged());

        pair.produce(pair.two, 1);
        QVERIFY(pair.fetch(pair.one, pair.two).truncated);
        pair.fetch(pair.one, pair.two);
        QCOMPARE(content(pair.one), content(pair.two));
    }
    void a_reelected_leader_keeps_its_pending_produces() {
        LeaderFollowerFixture pair;
        pair.produce(pair.one, 2);
        QVERIFY(pair.stage(pair.one, 2).waits);

        pair.elect(1, 1);
        VERIFY_EMPTY(pair.completed);

        pair.fetch(pair.two, pair.one);
        pair.fetch(pair.two, pair.one);
        QCOMPARE(pair.completed.size(), std::size_t{2});
        QCOMPARE(pair.completed[1].code, ErrorCode::none);
        QCOMPARE(pair.one.partition->log()->epoch_of(Offset(3)), LeaderEpoch(0)); // Staged in the old epoch.
    }
    void the_high_watermark_survives_a_restart() {
        LeaderFollowerFixture pair;
        pair.produce(pair.one, 3);
        pair.fetch(pair.two, pair.one);
        pair.fetch(pair.two, pair.one);
        pair.produce(pair.one, 3);
        pair.fetch(pair.two, pair.one);

        pair.two.checkpoint();
        pair.two.stop();
        pair.two.start();
        QCOMPARE(pair.two.end().value, 6);
        QCOMPARE(pair.two.committed().value, 3);

        pair.elect(2, 1);
        QCOMPARE(pair.two.committed().value, 3); // Unchanged until the other broker fetches.
        pair.fetch(pair.one, pair.two);
        QCOMPARE(pair.two.committed().value, 6);
    }
    void a_follower_below_the_log_start_resets_and_accepts_a_batch_that_spans_it() {
        LeaderFollowerFixture pair;
        pair.elect(1, 1, {1});
        pair.produce(pair.one, 10, 1);
        QVERIFY(pair.one.partition->delete_records(4));

        const auto done = pair.fetch(pair.two, pair.one);
        QVERIFY(done.truncated);
        QCOMPARE(pair.two.end().value, 4);

        QCOMPARE(pair.fetch(pair.two, pair.one).code, ErrorCode::none);
        QCOMPARE(pair.two.end().value, 10);
        QCOMPARE(pair.two.partition->log_start().value, 4);
        QCOMPARE(pair.two.committed().value, 10);
    }
    void delete_records_propagates_to_followers() {
        LeaderFollowerFixture pair;
        pair.produce(pair.one, 6);
        pair.fetch(pair.two, pair.one);
        pair.fetch(pair.two, pair.one);

        QVERIFY(pair.one.partition->delete_records(5));
        QCOMPARE(pair.one.partition->leader()->low_watermark().value, 0);

        pair.fetch(pair.two, pair.one);
        QCOMPARE(pair.two.partition->log_start().value, 5);

        pair.fetch(pair.two, pair.one);
        QCOMPARE(pair.one.partition->leader()->low_watermark().value, 5);
    }
    void below_min_isr_acks_all_is_refused_and_nothing_is_written() {
        LeaderFollowerFixture pair;
        metadata::EffectiveTopicConfig config;
        config.min_insync_replicas = 2;
        pair.one.partition->configure(config);
        pair.elect(1, 1, {1});

        QCOMPARE(pair.stage(pair.one, 1).code, ErrorCode::not_enough_replicas);

        pair.produce(pair.one, 1, 1);
        QCOMPARE(pair.one.end().value, 1);
        QCOMPARE(pair.one.committed().value, 0);
    }
    void truncated_bytes_do_not_reappear_after_power_loss() {
        LeaderFollowerFixture pair;
        pair.produce(pair.one, 2);
        pair.fetch(pair.two, pair.one);
        pair.fetch(pair.two, pair.one);

        pair.produce(pair.one, 50);
        pair.one.sync();
        pair.one.checkpoint();

        pair.elect(2, 1);
        pair.produce(pair.two, 3);
        QVERIFY(pair.fetch(pair.one, pair.two).truncated); // This also writes the checkpoint.
        QCOMPARE(pair.fetch(pair.one, pair.two).records, 3);

        for (std::uint64_t seed = 1; seed < 30; ++seed) {
            Node& node = pair.one;
            node.stop();
            base::Rng rng(seed);
            node.disk.power_cut(&rng);
            node.start();

            pair.elect(2, 1);
            for (int i = 0; i < 4; ++i) pair.fetch(pair.one, pair.two);
            QCOMPARE(content(pair.one), content(pair.two));
        }
    }
    void a_failed_write_is_not_counted_in_records_in() {
        LeaderFollowerFixture pair;
        pair.produce(pair.one, 2);
        pair.one.disk.fail_operation(1);
        pair.produce(pair.one, 3);
        QCOMPARE(pair.one.partition->records_in().total(), 2);
    }
    void a_full_disk_pauses_this_replica_and_loses_nothing() {
        LeaderFollowerFixture pair;
        pair.produce(pair.one, 2);
        pair.fetch(pair.two, pair.one);
        pair.produce(pair.one, 2);

        pair.two.disk.fail_operation(1);
        const auto done = pair.fetch(pair.two, pair.one);
        QCOMPARE_NE(done.code, ErrorCode::none);
        QCOMPARE_GT(pair.two.partition->follower()->fetch_at(), pair.clock.now());
        QCOMPARE(pair.two.end().value, 2);

        pair.two.disk.heal();
        pair.fetch(pair.two, pair.one);
        QCOMPARE(content(pair.two), content(pair.one));
    }
    void a_follower_truncates_to_an_empty_leader() {
        LeaderFollowerFixture pair;
        pair.elect(1, 1, {1});
        pair.produce(pair.one, 4, 1);

        pair.elect(2, 2, {2}); // An unclean election: broker 2 has no log yet.
        const auto truncation = pair.fetch(pair.one, pair.two);
        QVERIFY(truncation.truncated);
        QCOMPARE(pair.one.end().value, 0);

        pair.produce(pair.two, 1, 1);
        QCOMPARE(pair.fetch(pair.one, pair.two).records, 1);
        QCOMPARE(content(pair.one), content(pair.two));
    }
    void a_follower_accepts_offset_gaps_in_a_topic_that_is_no_longer_compacted() {
        LeaderFollowerFixture pair;
        pair.produce(pair.one, 1);
        const auto state = pair.two.partition->fetch_state();
        auto response = pair.fetch_response(pair.one, state, BrokerId(2));
        records::set_base_offset(response.records.parts[0].writable(), 8);
        QCOMPARE(pair.two.partition->append_fetched(state, response).code, ErrorCode::none);
        QCOMPARE(pair.two.end().value, 9);
    }
};

RIPARIUM_TEST(PartitionTest)
#include "partition_test.moc"
