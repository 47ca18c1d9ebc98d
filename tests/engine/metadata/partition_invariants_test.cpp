// The partition invariants and indexes that the controller and its tests rely on.
#include "cluster_fixture.h"
#include "kafka/metadata/partition_set.h"
#include "support/test_program.h"

using namespace test;

class PartitionInvariantsTest : public QObject {
    Q_OBJECT
private slots:
    void each_violated_invariant_is_reported() {
        Cluster cluster;
        cluster.kill_broker(3);
        const TopicId topic = cluster.put_topic("t", {});

        const auto violation = [&](const PartitionInfo& p) {
            cluster.core
                .apply(partition_record(topic, PartitionIndex(0), p), cluster.next, LeaderEpoch(1),
                       cluster.delta)
                .value();
            return QString::fromStdString(broken_invariant(cluster.image()).value_or(""));
        };

        const std::pair<PartitionInfo, const char*> cases[] = {
            {{}, "no replicas"},
            {partition_state({1}, 1, {1, 2}), "ISR is not among"},
            {partition_state({1}, 1, {1}, {2}), "eligible leader replicas are not among"},
            {partition_state({1}, 1, {1}, {1}), "is in the ISR"},
            {{.replicas = ids({1}), .adding = ids({2})}, "reassignment"},
            {{.replicas = ids({1}), .removing = ids({2})}, "reassignment"},
            {{.replicas = ids({1, 2}), .directories = {base::Uuid()}}, "directories"},
            {partition_state({1}, -1, {}, {1}), "could lead"},
            {partition_state({1, 2}, 1, {2}), "leader is not in the ISR"},
            {partition_state({9}, 9, {9}), "leader is not active"},
            {partition_state({1, 3}, 1, {1, 3}), "member that is not active"},
            {partition_state({1}, 1, {1}, {}, {1}), "overlaps"}};
        for (const auto& [state, message] : cases) QVERIFY2(violation(state).contains(message), message);
        QCOMPARE(violation(partition_state({1}, 1, {1})), "");

        cluster.disable_elr();
        QCOMPARE(violation(partition_state({1, 3}, 1, {1, 3})), "");
        QCOMPARE(violation(partition_state({1}, -1, {})), "t-0: its ISR is empty");
    }
    void a_stale_lookup_differs_from_the_image() {
        Cluster cluster;
        const PartitionInfo current = partition_state({1, 2, 3}, 2, {2, 3});
        PartitionInfo moving = current;
        moving.adding = ids({1});
        const TopicInfo& topic = *cluster.image().topic(cluster.put_topic("t", {current}));

        const std::pair<PartitionInfo, const char*> cases[] = {
            {partition_state({1, 2, 3}, -1, {2, 3}), "partitions without a leader"},
            {partition_state({2, 1, 3}, 2, {2, 3}), "partitions without their preferred leader"},
            {moving, "partitions in reassignment"},
            {partition_state({1, 2, 3}, 2, {2}), "partitions of broker 3"},
            {partition_state({1, 2, 3}, 3, {2, 3}), "partitions of broker 2"}};
        for (const auto& [stale, message] : cases) {
            PartitionLookup lookup;
            lookup.add(topic, 0, stale);
            QCOMPARE(lookup.difference(cluster.image()).value_or(""), message);
        }
    }
    void a_partition_set_behaves_like_a_set() {
        const TopicInfo topic;
        base::Rng rng(1);

        for (int round = 0; round < 50; ++round) {
            PartitionSet actual;
            std::set<std::size_t> expected;
            for (int step = 0; step < 20; ++step) {
                const std::size_t index = std::array{0U, 5U, 63U, 64U, 69U, 128U, 100'000U}[rng.below(7)];
                QCOMPARE(actual.contains(topic, index), expected.contains(index));

                if (rng.chance(1, 2)) {
                    actual.insert(topic, index);
                    expected.insert(index);
                } else {
                    actual.erase(topic, index);
                    expected.erase(index);
                }
                QCOMPARE(actual.size(), expected.size());
            }
        }
    }
};

RIPARIUM_TEST(PartitionInvariantsTest)
#include "partition_invariants_test.moc"
