#include "seeded_clusters.h"
#include "support/test_program.h"

using namespace api;
using namespace seeded;

namespace {

Placement changed(const Placement& placement, const std::vector<PlacementChange>& changes) {
    return placement_after(placement, plan(placement, changes)->plan);
}

Placement balanced(const Placement& placement) {
    return changed(placement, {change::Balance{}});
}

Ids per_broker(const Placement& placement, std::int32_t BrokerFigures::* figure = &BrokerFigures::replicas) {
    Ids values;
    for (const BrokerFigures& broker : figures_of(placement).brokers) values.push_back(broker.*figure);
    return values;
}

MoveCounts balance_counts(const Placement& placement) {
    return count_moves(placement, plan(placement, {change::Balance{}})->plan);
}

} // namespace

class PlannerChangesTest : public QObject {
    Q_OBJECT
private slots:
    void new_brokers_get_their_share_of_user_and_internal_topics() {
        Cluster cluster("abc");
        cluster.add_many("orders", 12, {1, 2, 3}, 100);
        cluster.add_many("__consumer_offsets", 48, {1, 2, 3});

        const auto proposal = plan(cluster, {change::AddBrokers{{"a", "b", "c"}}, change::Balance{}});
        QCOMPARE(proposal->effects[0].added_brokers.back(), (NewBroker{6, "c"}));
        QCOMPARE(proposal->effects[0].counts, MoveCounts());
        QCOMPARE(proposal->effects[1].counts.replicas, 90);
        QCOMPARE(proposal->effects[1].counts, count_moves(cluster, proposal->plan));

        const Placement after = placement_after(cluster, proposal->plan);
        QCOMPARE(per_broker(after), Ids(6, 30));
        QCOMPARE(per_broker(after, &BrokerFigures::internal_replicas), Ids(6, 24));
        QCOMPARE(per_broker(after, &BrokerFigures::leaders), Ids(6, 10));
    }

    void single_partition_topics_even_out_over_the_cluster() {
        for (const char* azs : {"abcabc", "------", "abcdef"}) {
            for (const Ids& replicas : {Ids{1}, Ids{1, 2, 3}}) {
                Cluster cluster(azs);
                for (int topic = 1000; topic < 2200; ++topic) cluster.add(std::to_string(topic), replicas);

                const Placement after = balanced(cluster);
                FOR_CASE(azs, QCOMPARE(per_broker(after), Ids(6, 200 * static_cast<int>(replicas.size()))));
                FOR_CASE(azs, QCOMPARE(per_broker(after, &BrokerFigures::leaders), Ids(6, 200)));
            }
        }
    }

    void a_balance_moves_only_the_chosen_topics() {
        Cluster cluster("aa");
        cluster.add_many("chosen", 4, {1}, 10 * mb);
        cluster.add_many("other", 4, {1}, 10 * mb);
        QCOMPARE(per_broker(changed(cluster, {change::Balance{{"chosen"}}})), (Ids{6, 2}));
    }

    void leaders_change_without_copies() {
        Cluster cluster("abc");
        cluster.add_many("t", 6, {1, 2, 3}, mb);
        QCOMPARE(balance_counts(cluster), (MoveCounts{.partitions = 4, .leaders = 4}));

        Placement failed_over = balanced(cluster);
        failed_over.partitions[0].leader = failed_over.partitions[0].replicas[1];
        QCOMPARE(balance_counts(failed_over), (MoveCounts{.partitions = 1, .leaders = 1}));

        for (auto& partition : cluster.partitions) partition.isr = {1, 2};
        QCOMPARE(per_broker(balanced(cluster), &BrokerFigures::leaders), (Ids{3, 3, 0}));
    }

    void only_a_large_difference_in_traffic_changes_leaders() {
        for (const auto& [hot, cold, leaders] : {std::tuple(9e6, 1e6, 2), {9e6, 7e6, 0}, {9e4, 0.0, 0}}) {
            Cluster cluster("ab");
            cluster.add_many("t", 2, {1, 2});
            cluster.add_many("t", 2, {2, 1});
            for (auto& partition : cluster.partitions)
                partition.bytes_in_rate = partition.leader == 1 ? hot : cold;
            QCOMPARE(balance_counts(cluster), (MoveCounts{.partitions = leaders, .leaders = leaders}));
        }
    }

    void busy_replicas_are_exchanged_for_idle_ones() {
        Cluster cluster("aa");
        cluster.add_many("t", 2, {1}, 100 * mb);
        for (auto& partition : cluster.partitions) partition.bytes_in_rate = 9e6;
        cluster.add_many("t", 2, {2}, 100 * mb);
        QCOMPARE(figures_of(balanced(cluster)).busiest_broker, 9e6);
    }

    void only_a_large_difference_in_bytes_exchanges_replicas() {
        const std::tuple<std::int64_t, std::int64_t, int> cases[]{
            {90 * mb, 10 * mb, 2}, {109 * mb, 91 * mb, 0}, {mb / 2, 1, 0}};
        for (const char* azs : {"aa", "ab"}) {
            for (const auto& [large, small, copies] : cases) {
                Cluster cluster(azs);
                cluster.add_many("t", 2, {1}, large);
                cluster.add_many("t", 2, {2}, small);
                FOR_CASE(azs, QCOMPARE(balance_counts(cluster).replicas, copies));
            }
        }
    }

    void a_skew_that_cannot_be_repaired_starts_no_plan_for_a_small_one() {
        Cluster cluster("aabb");
        cluster.add("huge", {1}, 4000 * mb);
        cluster.add_many("t", 2, {3}, 1095 * mb);
        cluster.add_many("t", 2, {4}, 905 * mb);
        cluster.add_many("t", 2, {1});
        cluster.add_many("t", 2, {2});
        QCOMPARE(balance_counts(cluster), MoveCounts());
    }

    void each_change_has_its_own_counts() {
        Cluster cluster("aaa");
        cluster.add("t", {1, 2}).leader = 2;
        const PartitionKey key{"t", 0};
        const auto proposal = plan(cluster, {change::MakeLeader{key, 1}, change::MoveReplica{key, 2, 3},
                                             change::SetReplicationFactor{1}});

        QCOMPARE(proposal->effects[0].counts, (MoveCounts{.partitions = 1, .leaders = 1}));
        QCOMPARE(proposal->effects[1].counts, (MoveCounts{.partitions = 1, .replicas = 1}));
        QCOMPARE(proposal->effects[2].counts, (MoveCounts{.partitions = 1, .dropped_replicas = 1}));
    }

    void a_replica_may_stay_on_a_broker_that_is_drained_of_another_topic() {
        Cluster cluster("aaa");
        const PartitionKey key = cluster.add("t", {1, 2}).key;
        cluster.add("u", {1});
        QVERIFY(plan(cluster, {change::Drain{{1}, {"u"}}, change::MoveReplica{key, 2, 3}}));
    }

    void a_balance_repairs_the_spread_and_uses_a_new_az() {
        Cluster cluster("aab");
        cluster.add_many("t", 4, {1, 2, 3});
        QCOMPARE(per_broker(changed(cluster, {change::AddBrokers{{"c"}}, change::Balance{}})),
                 (Ids{2, 2, 4, 4}));
    }

    void a_broker_without_a_rack_is_no_extra_az() {
        Cluster cluster("ab-a");
        cluster.add_many("t", 4, {1, 2});
        QCOMPARE(per_broker(balanced(cluster)), (Ids{2, 4, 0, 2}));
        QCOMPARE(per_broker(changed(cluster, {change::Drain{{1}}})), (Ids{0, 4, 0, 4}));
    }

    void a_balance_says_what_it_left_out() {
        using enum PlanRefusal::Reason;
        Cluster cluster("aaaa");
        cluster.add("t", {3});
        cluster.add("t", {1, 2}).adding = {2};
        cluster.add("t", {1, 3});
        cluster.add("t", {1}).size.reset();
        cluster.kill(3);

        const auto proposal = plan(cluster, {change::Balance{}, change::Balance{}});
        std::vector<PlanRefusal::Reason> reasons;
        for (const PlanRefusal& refusal : proposal->left_out) reasons.push_back(refusal.reason);
        QCOMPARE(reasons, (std::vector{partition_offline, partition_moving, replica_offline, size_unknown}));
        VERIFY_EMPTY(proposal->plan.moves);
    }

    void a_cluster_that_reports_no_sizes_is_balanced_by_count() {
        Cluster cluster("--");
        cluster.add_many("t", 4, {1});
        for (auto& partition : cluster.partitions) partition.size.reset();
        for (auto& broker : cluster.brokers) broker.log_dirs.clear();

        QCOMPARE(per_broker(balanced(cluster)), (Ids{2, 2}));
        QCOMPARE(plan(cluster, {change::Balance{}})->plan.moves[0].bytes, std::nullopt);
    }

    void a_small_disk_gets_less_and_a_full_one_is_relieved() {
        for (const auto& [held, expected] : {std::pair(0, 80), {84, 84}, {86, 80}}) {
            Cluster cluster("aa");
            cluster.broker(2).log_dirs[0].size = 100 * mb;
            cluster.add_many("t", 200, {1}, mb);
            cluster.add_many("t", held, {2}, mb);

            QCOMPARE(per_broker(balanced(cluster))[1], expected);
            QCOMPARE(plan(cluster, {change::Balance{}})->left_out.at(0).reason,
                     PlanRefusal::Reason::disk_full);
            QCOMPARE(balance_counts(balanced(cluster)), MoveCounts());
        }
    }

    void a_balance_says_when_a_second_one_can_use_the_freed_space() {
        Cluster cluster("aa");
        cluster.broker(1).log_dirs[0].size = 100 * mb;
        cluster.add_many("t", 4, {1}, 20 * mb);
        cluster.add_many("u", 2, {2}, 20 * mb);

        const auto proposal = plan(cluster, {change::Balance{}});
        QCOMPARE(proposal->left_out.size(), 1);
        VERIFY_CONTAINS(refusal_text(proposal->left_out[0]).english(),
                        "fits on broker 1 only after this plan");
        QCOMPARE(per_broker(balanced(cluster)), (Ids{2, 4}));
        QCOMPARE(per_broker(balanced(balanced(cluster))), (Ids{3, 3}));
    }

    void a_balance_does_not_use_a_drained_broker() {
        Cluster cluster("aaa");
        cluster.add_many("t", 6, {1});
        QCOMPARE(per_broker(changed(cluster, {change::Drain{{3}}, change::Balance{}})), (Ids{3, 3, 0}));
    }

    void a_full_disk_loses_only_what_it_must_and_may() {
        const std::tuple<const char*, std::int64_t, int> cases[]{
            {"aba", 1000, 1}, {"abb", 1000, 0}, {"ab", 1000, 0}, {"aba", 10, 0}};
        for (const auto& [azs, last_disk, copies] : cases) {
            Cluster cluster(azs);
            cluster.broker(1).log_dirs[0].size = 100;
            cluster.brokers.back().log_dirs[0].size = last_disk;
            cluster.add("large", {1, 2}, 10);
            cluster.add("small", {1, 2}, 9);
            cluster.add("other", {1}, 70);
            cluster.add_many("other", 2, {cluster.brokers.back().id});

            const ClusterPlan relief = plan(cluster, {change::Balance{{"large", "small"}}})->plan;
            const Placement after = placement_after(cluster, relief);
            FOR_CASE(azs, QCOMPARE(after.brokers[0].log_dirs[0].used, 89 - 10 * copies));
        }
    }

    void no_replica_moves_between_a_rack_and_a_broker_without_one() {
        for (const std::int32_t holder : {1, 3}) {
            Cluster cluster("ab-");
            cluster.add_many("t", 6, {holder});
            QCOMPARE(per_broker(balanced(cluster))[2], holder == 3 ? 6 : 0);
        }
    }

    void a_balance_repairs_the_spread_of_only_the_chosen_topics() {
        Cluster cluster("aab");
        cluster.add("chosen", {1, 3});
        cluster.add("other", {2, 1});
        VERIFY_EMPTY(plan(cluster, {change::Balance{{"chosen"}}})->plan);
    }

    void an_assignment_may_repeat_a_broker_or_name_an_unknown_one() {
        Cluster cluster("--");
        cluster.add("t", {1}).replicas = {1, 1, 9};
        QCOMPARE(figures_of(cluster).brokers.size(), 2);
        QCOMPARE(plan(cluster, {change::Drain{{9}}})->plan.moves.at(0).to, (Ids{1, 2}));
    }

    void a_new_replica_can_lead_and_a_dead_one_cannot() {
        Cluster cluster("aaa");
        const PartitionKey key = cluster.add("t", {1, 2}).key;
        QVERIFY(plan(cluster, {change::MoveReplica{key, 2, 3}, change::MakeLeader{key, 3}}));

        cluster.partitions[0].leader = 2;
        cluster.broker(1).is_live = false;
        QCOMPARE(plan(cluster, {change::MakeLeader{key, 1}}).error().reason,
                 PlanRefusal::Reason::broker_offline);
    }

    void a_drain_evens_out_only_the_leaders_that_it_displaces() {
        Cluster cluster("aaa");
        cluster.add_many("t", 4, {1, 2});
        cluster.add_many("u", 4, {2, 1});
        QCOMPARE(per_broker(changed(cluster, {change::Drain{{1}}}), &BrokerFigures::leaders), (Ids{0, 6, 2}));
    }

    void a_lower_factor_of_a_healthy_partition_copies_nothing() {
        Cluster cluster("aaab");
        cluster.add("t", {1, 2, 3});
        QCOMPARE(per_broker(changed(cluster, {change::SetReplicationFactor{2}}))[3], 0);
    }

    void draining_brokers_one_by_one_copies_each_replica_once() {
        Cluster cluster("abcabcabcabcabc");
        cluster.add_many("t", 30, {1, 2, 3}, mb);
        const Placement grown = balanced(cluster);

        std::vector<PlacementChange> drains;
        for (std::int32_t id = 15; id > 3; --id) drains.emplace_back(change::Drain{{id}, {}, true});
        QCOMPARE(count_moves(grown, plan(grown, drains)->plan).replicas, 72);
        QCOMPARE(per_broker(changed(grown, drains)), Ids(3, 30));
    }

    void a_dead_broker_is_drained_into_the_missing_az_or_else_anywhere() {
        for (const char* azs : {"abcac", "ab-ac", "abca"}) {
            Cluster cluster(azs);
            cluster.add("t", {1, 3, 2});
            cluster.kill(3);

            const Placement after = changed(cluster, {change::Drain{{3}}});
            FOR_CASE(azs, QCOMPARE(after.partitions[0].replicas, (Ids{1, cluster.brokers.back().id, 2})));
        }
    }

    void a_dead_replica_does_not_stand_in_for_the_last_live_one_of_its_az() {
        Cluster cluster("abbab");
        cluster.add_many("t", 4, {1, 2, 3}, 10 * mb);
        cluster.add("u", {5}, 500 * mb);
        cluster.kill(3);

        QCOMPARE(per_broker(changed(cluster, {change::Drain{{2}}})), (Ids{4, 0, 4, 0, 5}));
        QCOMPARE(check_replica_move(cluster, {"t", 0}, 2, 4).value().reason,
                 PlanRefusal::Reason::worse_az_spread);
        QVERIFY(!check_replica_move(cluster, {"t", 0}, 3, 4));
    }

    void the_refusal_to_drain_a_whole_az_names_ways_that_work() {
        Cluster cluster("abca");
        const PartitionKey key = cluster.add("t", {1, 2, 3}).key;
        const change::Drain drain{{3}, {}, true};

        VERIFY_CONTAINS(refusal_text(plan(cluster, {drain}).error()).english(), "in the AZ of broker 3");
        QCOMPARE(plan(cluster, {change::MoveReplica{key, 3, 4}}).error().broker, std::nullopt);
        QCOMPARE(
            plan(cluster, {change::Drain{{1}}, change::AddBrokers{{"a"}}, change::MoveReplica{key, 3, 5}})
                .error()
                .broker,
            std::nullopt);

        for (const char* az : {"c", "d"}) QVERIFY(plan(cluster, {change::AddBrokers{{az}}, drain}));
        cluster.kill(3);
        QVERIFY(plan(cluster, {drain}));
    }

    void a_drain_avoids_a_full_disk_and_keeps_other_leaders() {
        Cluster cluster("abbb");
        cluster.add_many("t", 4, {1, 2}, mb);
        cluster.broker(3).is_disk_full = true;
        for (const auto& partition : changed(cluster, {change::Drain{{2}}}).partitions)
            QCOMPARE(partition.replicas, (Ids{1, 4}));
    }

    void a_replacement_takes_over_the_replicas() {
        Cluster cluster("abcc");
        cluster.add_many("t", 6, {1, 2, 3}, mb);
        for (const char* az : {"c", "d"})
            QCOMPARE(per_broker(changed(cluster, {change::ReplaceBroker{3, az}})), (Ids{6, 6, 0, 6}));
    }

    void changes_that_cancel_out_leave_no_plan() {
        Cluster cluster("aa");
        const PartitionKey key = cluster.add("t", {1}).key;
        VERIFY_EMPTY(plan(cluster, {change::MoveReplica{key, 1, 2}, change::MoveReplica{key, 2, 1}})->plan);
        VERIFY_EMPTY(plan(cluster, {change::AddBrokers{{"a"}}, change::Drain{{3}, {}, true}})->plan);
        VERIFY_EMPTY(plan(cluster, {change::SetReplicationFactor{2}, change::SetReplicationFactor{1}})->plan);
        VERIFY_EMPTY(plan(cluster, {change::MakeLeader{key, 1}})->plan);
        VERIFY_EMPTY(plan(Placement(), {change::Balance{}})->plan);
    }

    void a_higher_factor_uses_other_azs_and_skips_internal_topics() {
        Cluster cluster("aabbcc");
        cluster.add_many("t", 4, {1});
        cluster.add("__consumer_offsets", {2});

        QCOMPARE(per_broker(changed(cluster, {change::SetReplicationFactor{3}})), (Ids{4, 1, 2, 2, 2, 2}));
        const Placement named = changed(cluster, {change::SetReplicationFactor{3, {"__consumer_offsets"}}});
        QCOMPARE(named.partitions[0].replicas.size(), 3);
    }

    void a_lower_factor_drops_dead_then_lagging_replicas() {
        Cluster cluster("abcd");
        cluster.add("t", {1, 2, 3, 4}).isr = {1, 3, 4};
        cluster.kill(1);

        QCOMPARE(changed(cluster, {change::SetReplicationFactor{3}}).partitions[0].replicas, (Ids{3, 2, 4}));
        QCOMPARE(changed(cluster, {change::SetReplicationFactor{2}}).partitions[0].replicas, (Ids{3, 4}));
    }

    void a_lower_factor_keeps_the_azs() {
        Cluster cluster("aabb");
        cluster.add("t", {1, 2, 3});
        QCOMPARE(changed(cluster, {change::SetReplicationFactor{2}}).partitions[0].replicas, (Ids{1, 3}));

        cluster.kill(3);
        QCOMPARE(changed(cluster, {change::SetReplicationFactor{2}}).partitions[0].replicas, (Ids{1, 4}));
    }

    void impossible_changes_are_refused_with_their_reason() {
        Cluster cluster("abcaa");
        const PartitionKey key{"t", 0};
        cluster.add("t", {1, 2, 3}).min_insync_replicas = 2;
        cluster.partitions[0].isr = {1, 2};
        cluster.add("u", {5});
        cluster.kill(5);
        cluster.created_by_msk = true;

        const std::pair<PlacementChange, const char*> cases[]{
            {change::Balance{{"t", "x"}}, "Topic x does not exist"},
            {change::Drain{{1}, {"x"}}, "Topic x does not exist"},
            {change::Drain{{9}}, "Broker 9 is not part"},
            {change::Drain{{1}}, "t-0 has too few brokers: it needs 3, and 2"},
            {change::Drain{{5}}, "u-0 is offline"},
            {change::Drain{{5}, {"t"}, true}, "still have a replica of u-0"},
            {change::Drain{{3}, {}, true}, "only broker in AZ c"},
            {change::SetReplicationFactor{0}, "at least 1"},
            {change::SetReplicationFactor{1}, "below its min.insync.replicas of 2"},
            {change::SetReplicationFactor{2, {"x"}}, "Topic x does not exist"},
            {change::SetReplicationFactor{4}, "too few brokers"},
            {change::MoveReplica{{"t", 1}, 1, 2}, "t-1 does not exist"},
            {change::MoveReplica{key, 5, 1}, "no replica on broker 5"},
            {change::MoveReplica{key, 1, 1}, "two replicas on broker 1"},
            {change::MoveReplica{key, 1, 2}, "two replicas on broker 2"},
            {change::MoveReplica{key, 1, 4}, "which this plan drains"},
            {change::MoveReplica{key, 1, 5}, "broker 5, which is offline"},
            {change::MoveReplica{key, 1, 9}, "not part of this cluster"},
            {change::MakeLeader{key, 3}, "not in sync"},
            {change::MakeLeader{key, 4}, "no replica on broker 4"},
            {change::MakeLeader{{"u", 0}, 5}, "u-0 is offline"},
            {change::SetReplicas{key, {}}, "no replicas"},
            {change::SetReplicas{{"x", 0}, {1}}, "x-0 does not exist"},
            {change::AddBrokers{std::vector<std::string>(26, "a")}, "at most 30 brokers"},
            {change::ReplaceBroker{1, "d"}, "cannot add an AZ"},
            {change::ReplaceBroker{6, "a"}, "Broker 6 is not part"},
            {change::ReplaceBroker{1, "b"}, "2 of its 3 replicas in AZ b"},
        };
        for (const auto& [impossible, text] : cases) {
            const auto proposal = plan(cluster, {change::Drain{{4}}, impossible});
            VERIFY_CONTAINS(refusal_text(proposal.error()).english(), text);
            QCOMPARE(proposal.error().change, 1);
        }
    }
};

RIPARIUM_TEST(PlannerChangesTest)
#include "changes_test.moc"
