#include "kafka/broker/replication/replication_throttle.h"
#include "support/test_program.h"

using namespace std::chrono_literals;
using broker::ByteBudget;
using broker::ReplicationThrottle;
using Side = ReplicationThrottle::Side;

class ReplicationThrottleTest : public QObject {
    Q_OBJECT

    const base::Instant start_{1h};

private slots:
    void a_budget_without_a_rate_never_throttles() {
        ByteBudget budget;
        budget.take(1'000'000'000, start_);
        QCOMPARE_LE(budget.available_at(start_), start_);
    }
    void bytes_beyond_one_second_of_credit_are_delayed() {
        ByteBudget budget;
        budget.set_rate(1000);

        budget.take(1000, start_);
        QCOMPARE_LE(budget.available_at(start_), start_);

        budget.take(500, start_);
        QCOMPARE(budget.available_at(start_), start_ + 500ms);

        // A long idle period earns at most one second of credit.
        budget.take(1000, start_ + 1h);
        QCOMPARE_LE(budget.available_at(start_ + 1h), start_ + 1h);
        budget.take(1, start_ + 1h);
        QCOMPARE_GT(budget.available_at(start_ + 1h), start_ + 1h);
    }
    void throttled_replica_lists_match_by_partition_and_broker() {
        using broker::list_contains_replica;
        const base::BrokerId two(2);
        QVERIFY(list_contains_replica("*", 7, two));
        QVERIFY(list_contains_replica("0:1, 7:2", 7, two));
        QVERIFY(!list_contains_replica("0:1,7:22", 7, two));
        QVERIFY(!list_contains_replica("7:1", 7, two));
        QVERIFY(!list_contains_replica("", 7, two));
    }
    void topic_config_sets_and_clears_leader_and_follower_throttles() {
        ReplicationThrottle throttle;
        const replica::TopicPartitionId key{base::Uuid::metadata_topic(), 3};
        const base::BrokerId two(2);

        throttle.configure(key, {{"leader.replication.throttled.replicas", "3:2"}}, two);
        QVERIFY(throttle.applies(Side::leader, key));
        QVERIFY(!throttle.applies(Side::follower, key));

        throttle.configure(key, {{"follower.replication.throttled.replicas", "*"}}, two);
        QVERIFY(!throttle.applies(Side::leader, key));
        QVERIFY(throttle.applies(Side::follower, key));

        throttle.forget(key);
        QVERIFY(!throttle.applies(Side::follower, key));
    }
};

RIPARIUM_TEST(ReplicationThrottleTest)
#include "replication_throttle_test.moc"
