#include "plan_properties.h"
#include "support/test_program.h"

using namespace api;
using namespace seeded;

class PlannerPropertiesTest : public QObject {
    Q_OBJECT
private slots:
    void a_balance_reaches_its_goals_and_a_second_one_is_empty() {
        for (std::uint64_t seed = 0; seed < 400; ++seed) {
            const support::checks::CaseScope scope("seed " + std::to_string(seed));
            base::Rng rng(seed);
            const Cluster cluster = random_cluster(rng);

            const auto first = plan(cluster, {change::Balance{}});
            QVERIFY(first);
            QCOMPARE(broken_hard_rule(cluster, first->plan), "");
            QCOMPARE(plan(Cluster(cluster), {change::Balance{}})->plan, first->plan);

            const Placement after = placement_after(cluster, first->plan);
            QCOMPARE(missed_goal(after), "");
            QCOMPARE(plan(after, {change::Balance{}})->plan.moves.size(), 0);
        }
    }

    void a_damaged_cluster_is_balanced_within_the_hard_rules() {
        for (std::uint64_t seed = 0; seed < 400; ++seed) {
            const support::checks::CaseScope scope("seed " + std::to_string(seed));
            base::Rng rng(seed);
            Cluster cluster = random_cluster(rng);
            damage(cluster, rng);

            const auto proposal = plan(cluster, {change::Balance{}});
            QVERIFY(proposal);
            QCOMPARE(broken_hard_rule(cluster, proposal->plan), "");

            const auto second = plan(placement_after(cluster, proposal->plan), {change::Balance{}});
            const auto deferred = std::ranges::count(
                proposal->left_out, PlanRefusal::Reason::needs_freed_space, &PlanRefusal::reason);
            QCOMPARE(second->plan.empty(), deferred == 0);
        }
    }

    void a_balance_includes_what_a_second_search_finds() {
        base::Rng rng(11'845);
        const Cluster cluster = random_cluster(rng);
        const change::Balance balance{{"t1"}};
        VERIFY_EMPTY(plan(placement_after(cluster, plan(cluster, {balance})->plan), {balance})->plan);
    }

    void a_series_of_changes_is_refused_or_obeys_the_hard_rules() {
        int accepted = 0;
        for (std::uint64_t seed = 0; seed < 1000; ++seed) {
            const support::checks::CaseScope scope("seed " + std::to_string(seed));
            base::Rng rng(seed);
            Cluster cluster = random_cluster(rng);
            damage(cluster, rng);

            const auto& partition = cluster.partitions[rng.below(cluster.partitions.size())];
            const std::vector<PlacementChange> choices{
                change::Balance{{partition.key.topic}}, change::Drain{{random_broker(cluster, rng)}},
                change::SetReplicationFactor{static_cast<std::int32_t>(1 + rng.below(4))},
                change::MoveReplica{partition.key, partition.replicas.back(), random_broker(cluster, rng)},
                change::SetReplicas{partition.key,
                                    {random_broker(cluster, rng), random_broker(cluster, rng)}}};

            const auto proposal = plan(cluster, {choices[rng.below(5)], choices[rng.below(5)]});
            if (!proposal) continue;

            ++accepted;
            QCOMPARE(broken_hard_rule(cluster, proposal->plan), "");
        }
        QCOMPARE_GT(accepted, 300);
    }

    void a_drain_copies_only_the_replicas_of_its_broker() {
        for (std::uint64_t seed = 0; seed < 10; ++seed) {
            Cluster cluster = skewed_cluster({Skew::random, 12, 300, 24}, seed);
            const ClusterPlan drain = plan(cluster, {change::Drain{{1}}})->plan;

            QCOMPARE(std::llround(copied_bytes(cluster, drain)), cluster.broker(1).log_dirs[0].used);
            QCOMPARE(figures_of(placement_after(cluster, drain)).brokers[0].replicas, 0);
        }
    }

    void few_replicas_are_evened_out_whenever_their_sizes_allow() {
        for (std::uint64_t seed = 0; seed < 200; ++seed) {
            // Each broker could hold one partition of each topic, and exactly 1,000 MB.
            base::Rng rng(seed);
            Cluster cluster("aaaa");
            for (int broker = 0; broker < 4; ++broker) {
                const std::int64_t first = std::llround(uniform(rng, 0, 500)) * mb;
                const std::int64_t second = std::llround(uniform(rng, 0, 500)) * mb;
                cluster.add("a", {1}, first);
                cluster.add("b", {random_broker(cluster, rng)}, second);
                cluster.add("c", {random_broker(cluster, rng)}, 1000 * mb - first - second);
            }

            const Placement after = placement_after(cluster, plan(cluster, {change::Balance{}})->plan);
            FOR_CASE(std::to_string(seed), QCOMPARE_LE(worst_deviation(after), 0.1));
            QCOMPARE(missed_goal(after), "");
        }
    }

    void skewed_bytes_are_evened_out_cheaply_and_drift_starts_no_plan() {
        for (const Skew skew : {Skew::new_brokers, Skew::random, Skew::heavy_broker}) {
            for (std::uint64_t seed = 0; seed < 4; ++seed) {
                const support::checks::CaseScope scope("seed " + std::to_string(seed));
                const Cluster cluster = skewed_cluster({skew, 18, 900, seed % 2 == 0 ? 40 : 3}, seed);
                const ClusterPlan balance = plan(cluster, {change::Balance{}})->plan;
                const Placement after = placement_after(cluster, balance);

                QCOMPARE_LE(worst_deviation(after), 0.1);
                QCOMPARE_LE(copied_bytes(cluster, balance), 1.25 * lower_bound_bytes(cluster, skew));
                QCOMPARE(plan(drifted(after, seed), {change::Balance{}})->plan.moves.size(), 0);
            }
        }
    }
};

RIPARIUM_TEST(PlannerPropertiesTest)
#include "properties_test.moc"
