#include "plan_properties.h"
#include "planner/plan_check.h"
#include "planner/plan_file.h"
#include "planner/planner_text.h"
#include "support/test_program.h"

using namespace api;
using namespace seeded;

class RealClustersTest : public QObject {
    Q_OBJECT

private slots:
    void a_replica_must_fit_on_every_volume_that_is_not_cordoned() {
        Cluster cluster("aa");
        cluster.add("orders", {1}, 10 * mb);
        std::vector<LogDirRow>& log_dirs = cluster.broker(2).log_dirs;
        const auto refusal = [&] {
            return refusal_text(*check_replica_move(cluster, {"orders", 0}, 1, 2)).english();
        };

        log_dirs = {{"/free", 5 * mb, 100 * mb}, {"/full", 96 * mb, 100 * mb}};
        VERIFY_STARTS_WITH(refusal(), "orders-0 would fill /full of broker 2 to 106%");

        log_dirs[1].cordoned = true;
        QVERIFY(!check_replica_move(cluster, {"orders", 0}, 1, 2));

        log_dirs[0].cordoned = true;
        VERIFY_CONTAINS(refusal(), "broker 2, which is cordoned");

        log_dirs = {{"/free", 5 * mb, 100 * mb}, {"/broken", 0, 0, "KAFKA_STORAGE_ERROR"}};
        VERIFY_CONTAINS(refusal(), "/broken is offline");
    }

    void a_balance_respects_exclusions_and_cordons() {
        Cluster cluster("aaaa");
        cluster.add_many("orders", 8, {1});
        cluster.add_many("payments", 8, {1});
        cluster.broker(3).log_dirs[0].cordoned = true;

        const ClusterPlan balance = plan(cluster, {change::Balance{{}, {{4}, {"payments"}}}})->plan;
        QCOMPARE(balance.moves.size(), 4);
        for (const PartitionMove& move : balance.moves) {
            QCOMPARE(move.key.topic, "orders");
            QCOMPARE(move.to, Ids{2});
        }

        QCOMPARE(plan(cluster, {change::Balance{{}, {{}, {"paymnets"}}}}).error().name, "paymnets");
    }

    void a_live_az_is_drained_and_the_file_says_what_stays() {
        Cluster cluster("abcabc");
        cluster.add_many("orders", 4, {1, 2, 3});
        cluster.add("wide", {1, 2, 3, 4, 5});
        cluster.broker(6).hidden_replicas = 39;

        const std::string file = plan_file_text(plan(cluster, {change::Drain{{3, 6}}})->plan);
        const auto drain = check_plan(cluster, *parse_plan_file(file));
        QVERIFY(drain);
        QCOMPARE(drain->moves.size(), 4);

        VERIFY_STARTS_WITH(
            remaining_work_text(placement_after(cluster, *drain), *drain).english(),
            "Left out: wide-0. Broker 3 is not empty: it has wide-0. Broker 6 keeps 39 replicas");
        QCOMPARE(plan(cluster, {change::Drain{{6}}}).error().reason, PlanRefusal::Reason::replicas_hidden);
        VERIFY_STARTS_WITH(remaining_work_text(cluster, {.drained_brokers = {7}}).english(),
                           "Broker 7 may keep");
    }

    void after_growing_each_broker_has_many_peers() {
        for (const int topics : {1, 6, 60}) {
            for (const double size : {0.0, 1e8}) {
                base::Rng rng(1);
                Cluster cluster("abcabcabcabcabc");
                for (int index = 0; index < 60; ++index) {
                    cluster.add("t" + std::to_string(index % topics), {1, 2, 3},
                                std::llround(size * uniform(rng, 0.5, 1)));
                }

                const Placement after = placement_after(cluster, plan(cluster, {change::Balance{}})->plan);
                std::map<std::pair<int, int>, int> shared;
                for (const Placement::Partition& partition : after.partitions) {
                    for (const std::int32_t one : partition.replicas) {
                        for (const std::int32_t other : partition.replicas) {
                            shared[{one, other}] += one != other;
                        }
                    }
                }

                // Each broker has 12 partitions.
                const support::checks::CaseScope scope(std::to_string(topics) + " topics of " +
                                                       std::to_string(size));
                for (const auto& [pair, count] : shared) QCOMPARE_LE(count, 6);
            }
        }
    }
};

RIPARIUM_TEST(RealClustersTest)
#include "real_clusters_test.moc"
