// Preferred leader elections over several partitions, automatic and on request (KIP-183, KIP-460).
#include "cluster_fixture.h"
#include "support/test_program.h"

using namespace test;
using kafka::ErrorCode;
using namespace std::chrono_literals;

namespace {

StaticConfig balancing_every_second() {
    return {{"leader.imbalance.check.interval.seconds", "1"}};
}

} // namespace

class LeaderBalanceTest : public QObject {
    Q_OBJECT
private slots:
    void only_brokers_above_the_imbalance_threshold_get_their_partitions_back() {
        Cluster cluster(3, balancing_every_second());
        for (const auto& [id, count] : {std::pair(1, 10U), {2, 9U}}) {
            std::vector states(count, partition_state({id, 3}, id, {id, 3}));
            states[0].leader = BrokerId(3);
            cluster.put_topic(fmt::format("one-of-{}", count), states);
        }

        QCOMPARE(cluster.core.next_deadline(), cluster.now + 1s);
        QVERIFY(!cluster.core.tick(cluster.now + 999ms));

        const auto decision = cluster.core.tick(cluster.now + 1s).value();
        QCOMPARE(decision.reason, "leader imbalance exceeded 10 %");
        cluster.write(decision.records);
        QCOMPARE(cluster.partition("one-of-10", 0).leader.value, 3);
        QCOMPARE(cluster.partition("one-of-9", 0).leader.value, 2);
    }
    void a_round_moves_a_thousand_leaders_and_the_next_follows_immediately() {
        Cluster cluster(2, balancing_every_second());
        cluster.put_topic("t", std::vector(1200, partition_state({1, 2}, 2, {1, 2})));
        for (const std::size_t moves : {1000U, 200U}) {
            const auto decision = cluster.core.tick(cluster.now + 1s).value();
            QCOMPARE(decision.records.size(), moves);
            cluster.write(decision.records);
        }
    }
    void a_repeated_partition_is_elected_once() {
        Cluster cluster;
        cluster.put_topic("t", {partition_state({1, 2}, 2, {1, 2})});

        wire::ElectLeadersRequest request;
        auto& topic = request.topic_partitions.emplace().emplace_back();
        topic.topic = "t";
        topic.partitions = {0, 0};

        const auto response = cluster.commit(cluster.core.elect_leaders(request));
        QCOMPARE(response.replica_election_results.at(0).partition_result.at(1).error_code,
                 code(ErrorCode::election_not_needed));
        QCOMPARE(cluster.partition("t", 0).leader_epoch.value, 1);
    }
    void the_remote_log_metadata_topic_allows_only_clean_elections() {
        Cluster cluster;
        for (const char* name : {"__remote_log_metadata", "t"})
            cluster.put_topic(name, {partition_state({1, 2}, 2, {1, 2}), partition_state({1, 2}, -1, {})});

        wire::ElectLeadersRequest request;
        for (; request.election_type < 2; ++request.election_type)
            QCOMPARE(cluster.commit(cluster.core.elect_leaders(request)).replica_election_results.size(), 2U);
        QCOMPARE(cluster.partition("__remote_log_metadata", 0).leader.value, 1);
        QCOMPARE(cluster.partition("__remote_log_metadata", 1).leader.value, -1);
        QCOMPARE(cluster.partition("t", 1).leader.value, 1);
    }
};

RIPARIUM_TEST(LeaderBalanceTest)
#include "leader_balance_test.moc"
