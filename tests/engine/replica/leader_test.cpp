#include "kafka/replica/leader.h"
#include "support/test_program.h"

using base::BrokerId;
using base::Instant;
using base::LeaderEpoch;
using base::Offset;
using kafka::ErrorCode;
using replica::Leader;

namespace {

constexpr Instant start{std::chrono::seconds(10)};
constexpr Instant later{std::chrono::seconds(40)};

const replica::ActiveBrokers no_active_brokers;

replica::Assignment assigned(std::vector<BrokerId> replicas) {
    return {.leader = BrokerId(1),
            .leader_epoch = LeaderEpoch(3),
            .partition_epoch = 0,
            .replicas = std::move(replicas),
            .isr = {BrokerId(1)}};
}

Leader lone_leader(std::int64_t log_end = 0, std::int64_t high_watermark = 0,
                   std::vector<BrokerId> replicas = {BrokerId(1)}) {
    return {BrokerId(1),
            assigned(std::move(replicas)),
            no_active_brokers,
            {.log_start = Offset(0), .log_end = Offset(log_end), .high_watermark = Offset(high_watermark)}};
}

} // namespace

class LeaderTest : public QObject {
    Q_OBJECT
private slots:
    void a_single_replica_commits_what_it_has_written() {
        Leader leader = lone_leader();
        leader.wait(7, Offset(5), later);
        VERIFY_EMPTY(leader.written(Offset(4), start).completed);
        QCOMPARE(leader.high_watermark().value, 4);
        const auto answered = leader.written(Offset(5), start).completed;
        QCOMPARE(answered.size(), std::size_t{1});
        QCOMPARE(answered[0].id, 7U);
        QCOMPARE(answered[0].code, ErrorCode::none);
    }
    void a_new_leader_serves_its_whole_log_when_it_is_alone() {
        QCOMPARE(lone_leader(42).high_watermark().value, 42);
    }
    void produce_requests_complete_in_offset_order() {
        Leader leader = lone_leader();
        leader.wait(2, Offset(20), later);
        leader.wait(1, Offset(10), later);
        const auto answered = leader.written(Offset(20), start).completed;
        QCOMPARE(answered.size(), std::size_t{2});
        QCOMPARE(answered[0].id, 1U);
        QCOMPARE(answered[1].id, 2U);
    }
    void below_min_isr_acks_all_is_rejected_and_the_high_watermark_does_not_advance() {
        Leader leader = lone_leader(0, 0, {BrokerId(1), BrokerId(2), BrokerId(3)});
        leader.set_min_insync_replicas(2, start);
        QVERIFY(!leader.accepts_acks_all());
        leader.written(Offset(9), start);
        QCOMPARE(leader.high_watermark().value, 0);
    }
    void min_isr_is_capped_by_the_replication_factor() {
        Leader leader = lone_leader();
        leader.set_min_insync_replicas(2, start);
        QVERIFY(leader.accepts_acks_all());
    }
    void an_expired_produce_request_fails_once_with_request_timed_out() {
        Leader leader = lone_leader(0, 0, {BrokerId(1), BrokerId(2)});
        leader.set_min_insync_replicas(2, start);
        leader.wait(7, Offset(5), start);
        QCOMPARE(leader.next_deadline(), start);

        const auto answered = leader.expire(later).completed;
        QCOMPARE(answered.size(), std::size_t{1});
        QCOMPARE(answered[0].code, ErrorCode::request_timed_out);
        VERIFY_EMPTY(leader.expire(later).completed);
        QCOMPARE(leader.next_deadline(), Instant::max());
    }
    void a_resigning_leader_fails_all_pending_produce_requests() {
        Leader leader = lone_leader();
        leader.wait(7, Offset(5), later);
        leader.wait(8, Offset(6), later);
        leader.forget(8);
        const auto answered = leader.resign();
        QCOMPARE(answered.size(), std::size_t{1});
        QCOMPARE(answered[0].code, ErrorCode::not_leader_or_follower);
    }
    void a_torn_tail_below_the_checkpoint_lowers_the_high_watermark() {
        const Leader leader = lone_leader(3, 8);
        QCOMPARE(leader.high_watermark().value, 3);
    }
};

RIPARIUM_TEST(LeaderTest)
#include "leader_test.moc"
