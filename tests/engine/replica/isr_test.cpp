// When replicas join and leave the ISR, and which of them the high watermark waits for. Source: KIP-497,
// KIP-841, KIP-903.
#include "kafka/replica/leader.h"
#include "support/test_program.h"

using base::BrokerId;
using base::Instant;
using base::LeaderEpoch;
using base::Offset;
using kafka::ErrorCode;
using namespace std::chrono_literals;

namespace {

replica::Assignment partition_state(const std::vector<int>& isr, int leader_epoch = 3,
                                    int partition_epoch = 5) {
    return {BrokerId(1),
            LeaderEpoch(leader_epoch),
            partition_epoch,
            {BrokerId(1), BrokerId(2), BrokerId(3)},
            {isr.begin(), isr.end()}};
}

/// Broker 1 leads the replicas 1, 2 and 3. Its epoch starts at offset 10, and its high watermark is 4.
struct IsrFixture {
    Instant now{100s};
    replica::ActiveBrokers active;
    replica::Leader leader;

    explicit IsrFixture(const std::vector<int>& isr)
        : leader(BrokerId(1), partition_state(isr), active,
                 {.log_start = Offset(2), .log_end = Offset(10), .high_watermark = Offset(4), .now = now}) {
        for (const int id : {1, 2, 3}) active.set(BrokerId(id), 7);
    }
    std::optional<replica::Proposal> fetch(int id, int offset, int broker_epoch = 7, int log_start = -1) {
        return leader.fetched({BrokerId(id), broker_epoch, Offset(offset), Offset(log_start)}, now).propose;
    }
    replica::Progress row(std::size_t id) const { return leader.progress(now).at(id - 1); }
};

} // namespace

class IsrTest : public QObject {
    Q_OBJECT
private slots:
    void a_replica_joins_only_with_every_record_that_may_be_committed() {
        IsrFixture one({1, 2});
        QVERIFY(!one.fetch(3, 9));

        one.leader.written(Offset(12), one.now);
        one.leader.update(partition_state({1, 2}, 4), one.now);
        QVERIFY(!one.fetch(3, 11)); // The new epoch starts at 12.

        one.leader.written(Offset(14), one.now);
        one.fetch(2, 13);
        QVERIFY(!one.fetch(3, 12));
        QVERIFY(!one.fetch(3, 13, 6));

        one.leader.update(partition_state({1, 2}, 4, 6), one.now);
        QVERIFY(one.fetch(3, 13, -1));
    }
    void stale_metadata_and_responses_do_not_change_the_isr() {
        IsrFixture one({1, 2});
        const auto id = one.fetch(3, 10).value().id;

        for (const auto& stale : {partition_state({1}, 2, 9), partition_state({1}, 3, 4)}) {
            one.leader.update(stale, one.now);
            one.leader.proposal_accepted(id, stale, one.now);
        }
        one.leader.update(partition_state({1}), one.now);
        one.leader.proposal_accepted(id + 1, partition_state({1}, 3, 6), one.now);
        one.leader.proposal_failed(id + 1, ErrorCode::ineligible_replica, one.now);

        QCOMPARE(one.leader.assignment(), partition_state({1, 2}));
        QVERIFY(one.leader.still_wanted(id));

        one.leader.proposal_accepted(id, partition_state({1, 2}), one.now);
        QVERIFY(!one.leader.still_wanted(id));
    }
    void the_high_watermark_waits_for_a_replica_that_is_next_to_join() {
        IsrFixture one({1});
        const auto commit = [&](int offset) {
            one.leader.written(Offset(offset), one.now);
            one.fetch(2, offset);
            return one.leader.high_watermark().value;
        };

        QVERIFY(one.fetch(2, 10));
        QCOMPARE(commit(11), 11);

        one.fetch(3, 11, 6); // A previous incarnation does not count.
        QCOMPARE(commit(12), 12);

        QVERIFY(!one.fetch(3, 12)); // Only one proposal is in flight.
        QCOMPARE(commit(13), 12);

        one.now += 31s;
        QCOMPARE(commit(14), 14);
    }
    void only_a_replica_that_lags_for_longer_than_the_limit_leaves() {
        IsrFixture one({1, 2, 3});
        const Instant limit = one.now + 30s;
        one.fetch(2, 10);
        one.leader.update(partition_state({1, 2, 3}, 3, 6), one.now + 10s);

        QCOMPARE(one.leader.next_isr_check(), limit + base::Duration(1));
        QVERIFY(!one.leader.check_isr(limit).propose);

        const auto shrink = one.leader.check_isr(limit + 1ms).propose.value();
        QCOMPARE(shrink.moved, std::vector{BrokerId(3)});
        QVERIFY(!one.leader.check_isr(limit + 1s).propose);
        QCOMPARE(one.leader.next_isr_check(), Instant::max());

        one.leader.proposal_accepted(shrink.id, partition_state({1, 2}, 3, 7), limit + 1s);
        QCOMPARE(one.leader.next_isr_check(), Instant::max());
    }
    void progress_reports_when_each_replica_was_last_caught_up() {
        IsrFixture one({1, 2});
        QCOMPARE(one.row(1).lag, 0);
        QVERIFY(!one.row(3).lag);

        for (const int offset : {7, 8}) one.fetch(3, offset);
        QCOMPARE(one.row(3).lag, 2);
        QVERIFY(!one.row(3).out_of_sync_for);

        one.leader.written(Offset(12), one.now += 1s);
        one.fetch(3, 10);
        QCOMPARE(one.row(3).out_of_sync_for, 1s);

        one.fetch(2, 12);
        one.leader.written(Offset(12), one.now += 5s);
        QCOMPARE(one.row(2).out_of_sync_for, 0s);

        one.fetch(2, 11); // It has lost an unsynced record.
        QCOMPARE(one.row(2).out_of_sync_for, 5s);
    }
    void a_leader_that_was_reassigned_stays_in_its_proposals() {
        IsrFixture one({1, 2, 3});
        auto moved = partition_state({1, 2, 3}, 3, 6);
        moved.replicas = {BrokerId(2)};
        one.leader.update(moved, one.now);
        for (const int id : {1, 2, 3}) QCOMPARE(one.leader.is_replica(BrokerId(id)), id != 3);
        QCOMPARE(one.leader.check_isr(one.now).propose.value().isr,
                 (std::vector<replica::Proposal::Member>{{BrokerId(2), -1}, {BrokerId(1), 7}}));
    }
    void the_low_watermark_is_the_lowest_log_start_of_the_live_replicas() {
        IsrFixture one({1, 2});
        for (const int log_start : {0, -1}) one.fetch(2, 10, 7, log_start);
        QCOMPARE(one.leader.low_watermark().value, -1);
        one.active.erase(BrokerId(3));
        QCOMPARE(one.leader.low_watermark().value, 0);
    }
    void a_committed_produce_needs_min_isr_members_in_the_maximal_isr() {
        IsrFixture one({1});
        one.leader.set_min_insync_replicas(2, one.now);
        QCOMPARE(one.leader.wait(1, Offset(10), one.now).completed.at(0).code,
                 ErrorCode::not_enough_replicas_after_append);
        one.fetch(2, 10);
        QCOMPARE(one.leader.wait(2, Offset(10), one.now).completed.at(0).code, ErrorCode::none);
    }
    void each_produce_expires_at_its_own_deadline() {
        IsrFixture one({1, 2});
        for (const unsigned id : {1U, 2U, 3U}) one.leader.wait(id, Offset(10), one.now + id * 1s);
        QCOMPARE(std::ssize(one.leader.expire(one.now + 1s).completed), 1);
        QCOMPARE(one.leader.resign().at(0).id, 2U);
        one.leader.wait(4, Offset(10), one.now + 9s);
        QCOMPARE(one.leader.next_deadline(), one.now + 9s);
    }
};

RIPARIUM_TEST(IsrTest)
#include "isr_test.moc"
