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

    void a_drain_says_why_each_partition_stays_and_a_removal_is_refused() {
        using enum PlanRefusal::Reason;
        Cluster cluster("aa", 100 * mb);
        cluster.broker(1).log_dirs[0].size = 1'000 * mb;
        cluster.add("excluded", {1});
        cluster.add_many("large", 2, {1}, 60 * mb);
        cluster.add("offline", {1}).leader = -1;
        change::Drain drain{.brokers = {1}, .excluded = {.topics = {"excluded"}}};

        const auto proposal = plan(cluster, {drain});
        QVERIFY(proposal);
        std::vector<PlanRefusal::Reason> reasons;
        for (const PlanRefusal& refusal : proposal->left_out) reasons.push_back(refusal.reason);
        QCOMPARE(reasons, (std::vector{topic_excluded, disk_full, partition_offline}));
        QCOMPARE(proposal->plan.moves.size(), 1);

        drain.then_remove = true;
        QCOMPARE(plan(cluster, {drain}).error().reason, disk_full);
    }

    void a_drain_spreads_the_traffic_of_its_copies() {
        Cluster cluster("aaa");
        for (const double rate : {9e6, 0.0, 9e6, 0.0}) cluster.add("t", {1}, mb).bytes_in_rate = rate;

        const ClusterPlan drain = plan(cluster, {change::Drain{{1}}})->plan;
        QCOMPARE(figures_of(placement_after(cluster, drain)).busiest_broker, 9e6);
    }

    void a_refused_removal_names_only_a_broker_whose_az_would_be_lost() {
        Cluster cluster("abcabc");
        cluster.add("t", {1, 2, 3});
        QCOMPARE(plan(cluster, {change::Drain{{1}, {}, true, {{3, 4, 6}}}}).error().broker, 1);
        QCOMPARE(plan(cluster, {change::Drain{{1, 3}, {}, true, {{4}}}}).error().broker, 1);
        QCOMPARE(plan(cluster, {change::Drain{{1}, {}, true, {{4, 5, 6}}}}).error().broker, std::nullopt);
    }

    void hidden_replicas_matter_only_for_a_change_of_every_topic() {
        using enum PlanRefusal::Reason;
        Cluster cluster("aa");
        cluster.add("t", {1});
        cluster.broker(2).hidden_replicas = 3;

        QCOMPARE(plan(cluster, {change::Balance{}})->left_out.at(0).reason, replicas_hidden);
        QCOMPARE(plan(cluster, {change::SetReplicationFactor{2}}).error().reason, replicas_hidden);
        VERIFY_EMPTY(plan(cluster, {change::Balance{{"t"}}})->left_out);
        QVERIFY(plan(cluster, {change::SetReplicationFactor{2, {"t"}}}));
    }

    void a_balance_without_a_usable_broker_is_empty_and_a_misspelt_one_is_refused() {
        Cluster cluster("aa");
        cluster.add_many("t", 4, {1, 2});
        VERIFY_EMPTY(plan(cluster, {change::Balance{{}, {{1, 2}}}})->plan);
        QCOMPARE(plan(cluster, {change::Balance{{}, {{9}}}}).error().broker, 9);
    }

    void a_moving_partition_accepts_only_the_factor_that_it_is_getting() {
        using enum PlanRefusal::Reason;
        Cluster cluster("aaa");
        cluster.add("t", {1, 2, 3}).removing = {3};
        const PartitionKey key{"t", 0};

        VERIFY_EMPTY(plan(cluster, {change::SetReplicationFactor{2}})->plan);
        for (const PlacementChange& refused :
             std::vector<PlacementChange>{change::SetReplicationFactor{3}, change::MakeLeader{key, 1},
                                          change::SetReplicas{key, {1, 2, 3}}})
            QCOMPARE(plan(cluster, {refused}).error().reason, partition_moving);
    }

    void a_move_elects_the_preferred_leader_if_that_is_in_sync() {
        for (const auto& [isr, leaders] : {std::pair(Ids{1, 2, 3}, 1), {{2, 3}, 0}}) {
            Cluster cluster("aaaa");
            auto& partition = cluster.add("t", {1, 2, 3});
            partition.leader = 2;
            partition.isr = isr;
            QCOMPARE(plan(cluster, {change::MoveReplica{partition.key, 3, 4}})->effects[0].counts.leaders,
                     leaders);
        }
    }
};

RIPARIUM_TEST(RealClustersTest)
#include "real_clusters_test.moc"
