#include "planner/plan_file.h"
#include "seeded_clusters.h"
#include "support/test_program.h"

using namespace api;
using namespace seeded;

namespace {

std::string verdict_on(const Placement& placement, const ClusterPlan& plan) {
    const auto checked = check_plan(placement, plan);
    return checked ? "accepted" : refusal_text(checked.error()).english();
}

std::string verdict_on_replicas(const Placement& placement, const Ids& to) {
    const auto refusal = check_move(placement, {.key = {"t", 0}, .to = to});
    return refusal ? refusal_text(*refusal).english() : "accepted";
}

} // namespace

class PlanChecksTest : public QObject {
    Q_OBJECT
private slots:
    void the_spread_falls_only_where_it_must() {
        const std::tuple<const char*, Ids, Ids, const char*> cases[]{
            {"abca", {1, 2, 3}, {4, 2, 3}, "accepted"},
            {"abca", {1, 2, 3}, {1, 2, 4}, "2 of its 3 replicas in AZ a"},
            {"abca", {1, 2, 3}, {1, 4, 3}, "needs a broker"},
            {"abca", {1, 2, 3}, {1, 2}, "accepted"},
            {"abca", {1, 2, 3}, {1, 4}, "worsens"},
            {"abca", {1, 4}, {4, 1}, "accepted"},
            {"abca", {1}, {1, 4}, "accepted"},
            {"aabba", {1, 2, 3, 4}, {1, 2, 3, 5}, "3 of its 4"},
            {"aabcb", {1, 2, 3, 4}, {1, 2, 3, 5}, "worsens"},
            {"aabca", {1, 2, 3}, {1, 5, 3}, "accepted"},
            {"ab-", {1, 2}, {1, 3}, "worsens"},
            {"ab-", {1}, {3}, "accepted"},
            {"---", {1, 2}, {1, 3}, "accepted"},
        };
        for (const auto& [azs, from, to, verdict] : cases) {
            Cluster cluster(azs);
            cluster.add("t", from);
            FOR_CASE(azs, VERIFY_CONTAINS(verdict_on_replicas(cluster, to), verdict));
            QVERIFY(!check_move(cluster, {.key = {"t", 0}, .to = to}, SpreadCheck::skipped));
        }
    }

    void a_dead_replica_may_stay_first_or_go_where_the_live_brokers_are() {
        Cluster cluster("baaba-");
        cluster.add("t", {1, 2, 3, 4});
        cluster.kill(1);
        QCOMPARE(verdict_on_replicas(cluster, {1, 2, 5, 4}), "accepted");
        QCOMPARE(verdict_on_replicas(cluster, {5, 2, 3, 4}), "accepted");
    }

    void failing_replicas_go_first_and_a_dead_one_is_never_preferred() {
        Cluster cluster("-----");
        cluster.add("t", {1, 2, 3, 4}).isr = {1, 2};
        cluster.kill(4);

        const std::pair<Ids, const char*> cases[]{{{1, 2, 3}, "accepted"},
                                                  {{1, 2}, "accepted"},
                                                  {{5, 2, 3, 4}, "accepted"},
                                                  {{5, 2, 3}, "accepted"},
                                                  {{1, 2, 4}, "keep the one on broker 4"},
                                                  {{1, 3}, "keep the one on broker 3"},
                                                  {{4, 1, 2, 3}, "broker 4, which is offline"},
                                                  {{1, 9}, "t-0 cannot use broker 9"},
                                                  {{1, 1}, "two replicas"}};
        for (const auto& [to, verdict] : cases) VERIFY_CONTAINS(verdict_on_replicas(cluster, to), verdict);
    }

    void unknown_values_refuse_what_depends_on_them() {
        Cluster cluster("---");
        auto& partition = cluster.add("t", {1, 2});
        partition.min_insync_replicas = 3;
        QCOMPARE(verdict_on_replicas(cluster, {1, 3}), "accepted");
        QCOMPARE(verdict_on_replicas(cluster, {1, 2, 3}), "accepted");

        partition.min_insync_replicas.reset();
        partition.size.reset();
        QCOMPARE(plan(cluster, {change::MakeLeader{partition.key, 2}})->plan.moves[0].bytes, 0);
        QCOMPARE(verdict_on_replicas(cluster, {2, 1}), "accepted");
        VERIFY_CONTAINS(verdict_on_replicas(cluster, {1}), "min.insync.replicas is unknown");
        VERIFY_CONTAINS(verdict_on_replicas(cluster, {1, 3}), "may not fit on broker 3");
    }

    void a_drop_target_is_checked_like_a_plan() {
        using enum PlanRefusal::Reason;
        Cluster cluster("abab");
        const PartitionKey key = cluster.add("t", {1, 2}).key;

        QVERIFY(!check_replica_move(cluster, key, 1, 3));
        QCOMPARE(check_replica_move(cluster, key, 1, 4).value().reason, worse_az_spread);
        QCOMPARE(check_replica_move(cluster, key, 1, 1).value().reason, duplicate_replica);
        QCOMPARE(check_replica_move(cluster, key, 3, 4).value().reason, not_a_replica);
        QCOMPARE(check_replica_move(cluster, {"a", 0}, 1, 3).value().reason, unknown_partition);

        for (const auto reason : {partition_offline, min_isr_unknown})
            QVERIFY(PlanRefusal{reason}.is_temporary());
        for (const auto reason : {broker_exists, broker_drained})
            QVERIFY(!PlanRefusal{reason}.is_temporary());
    }

    void a_large_disk_above_the_limit_takes_only_a_negligible_copy() {
        api::Placement::Broker broker{.log_dirs = {{.used = 920'000 * mb, .size = 1'000'000 * mb}}};
        QVERIFY(broker.has_room_for(5e6, 0));
        QVERIFY(!broker.has_room_for(2e9, 0));

        broker.incoming_bytes = 2'000 * mb;
        QVERIFY(!broker.has_room_for(5e6, 0));

        broker.incoming_bytes = 0;
        broker.log_dirs[0].used = 999'000 * mb;
        QVERIFY(!broker.has_room_for(5e6, 0));
    }

    void a_disk_must_hold_its_new_replicas_before_it_loses_any() {
        Cluster cluster("---", 100);
        cluster.add_many("t", 2, {1}, 20);
        cluster.add("t", {2}, 50);
        const ClusterPlan exchange{.moves = {{.key = {"t", 2}, .to = {3}},
                                             {.key = {"t", 0}, .to = {2}},
                                             {.key = {"t", 1}, .to = {2}}}};
        QCOMPARE(verdict_on(cluster, exchange), "accepted");

        cluster.broker(2).incoming_bytes = 10;
        VERIFY_CONTAINS(verdict_on(cluster, exchange), "t-1 would fill the disk of broker 2 to 100%");
    }

    void a_stale_plan_is_refused_and_a_completed_one_is_empty() {
        Cluster cluster("aaa");
        auto& partition = cluster.add("t", {1}, 7);
        partition.topic_id.bytes[0] = 1;
        const ClusterPlan saved = plan(cluster, {change::SetReplicas{partition.key, {2, 3}}})->plan;
        QCOMPARE(saved.moves[0].bytes, 14);
        VERIFY_EMPTY(*check_plan(placement_after(cluster, saved), saved));
        VERIFY_CONTAINS(verdict_on(cluster, {.moves = {saved.moves[0], saved.moves[0]}}),
                        "t-0 is listed twice");
        VERIFY_CONTAINS(verdict_on(Cluster("aaa"), saved), "t-0 does not exist");

        partition.replicas = {1, 2};
        VERIFY_CONTAINS(verdict_on(cluster, saved), "replicas of t-0 have changed");
        partition.adding = {2};
        VERIFY_CONTAINS(verdict_on_replicas(cluster, {1, 2}), "already being reassigned");
        partition.topic_id.bytes[0] = 2;
        VERIFY_CONTAINS(verdict_on(cluster, saved), "created again");
    }

    void only_a_live_replica_in_sync_is_elected() {
        Cluster cluster("aaa");
        cluster.add("t", {1, 2}).leader = 2;
        const ClusterPlan election{.moves = {{.key = {"t", 0}, .to = {1, 2}}}};
        QCOMPARE(check_plan(cluster, election)->moves.size(), 1);
        VERIFY_NOT_CONTAINS(plan_file_text(election), "current_replicas");
        VERIFY_NOT_CONTAINS(plan_file_text(election), "topic_id");

        cluster.broker(1).is_live = false;
        VERIFY_EMPTY(check_plan(cluster, election)->moves);

        cluster.broker(1).is_live = true;
        cluster.partitions[0].isr = {2};
        VERIFY_EMPTY(check_plan(cluster, election)->moves);

        const ClusterPlan raise{.moves = {{.key = {"t", 0}, .to = {1, 3, 2}}}};
        QCOMPARE(count_moves(cluster, raise).leaders, 0);
        QCOMPARE(placement_after(cluster, raise).partitions[0].leader, 2);
    }

    void added_and_removed_brokers_are_checked() {
        VERIFY_CONTAINS(verdict_on(Cluster("--"), {.removed_brokers = {1}}), "Only a local cluster");
        VERIFY_CONTAINS(verdict_on(Cluster("aa"), {.added_brokers = {{2, "a"}}}), "exists already");
        VERIFY_CONTAINS(verdict_on(Cluster("aa"), {.removed_brokers = {1, 1}}), "Broker 1 is not part");
        VERIFY_CONTAINS(verdict_on(Cluster("ab"), {.removed_brokers = {1, 2}}), "Broker 2 is the only");

        Cluster cluster("aa");
        add_to_layout(*cluster.layout, {98, "a"});
        QCOMPARE(next_broker_id(*cluster.layout), 99);
        add_to_layout(*cluster.layout, {99, "a"});
        QCOMPARE(next_broker_id(*cluster.layout), 3);
    }

    void a_plan_file_keeps_the_plan() {
        const ClusterPlan saved{
            .added_brokers = {{4, "d"}},
            .moves = {{{"a\"b", 0}, base::Uuid::metadata_topic(), {1, 2}, {4, 2}}, {{"t", 1}, {}, {}, {0}}},
            .removed_brokers = {1}};
        QCOMPARE(parse_plan_file(plan_file_text(saved)).value(), saved);
        QCOMPARE(plan_file_text({}), "{\"version\":1,\"partitions\":[]}\n");
        QVERIFY(parse_plan_file(R"({"partitions":[{"topic":"t","partition":0,"replicas":[1],"note":1}]})"));
    }

    void a_malformed_file_is_refused_with_the_partition_and_the_reason() {
        const auto with_entry = [](const std::string& members) {
            return R"({"partitions":[{"topic":"t","partition":0,)" + members + "}]}";
        };

        const std::pair<std::string, const char*> cases[]{
            {"", "not valid JSON"},
            {"{\n\nx", "line 3"},
            {std::string(1000, '['), "not valid JSON"},
            {std::string(5'000'000, ','), "too large"},
            {std::string(2'500'000, '[') + std::string(2'500'000, '{'), "too large"},
            {plan_file_text({.moves = {{.key = {std::string(250, 't'), 0}}}}), "Entry 1"},
            {plan_file_text({.moves = {{.key = {std::string(249, 't'), INT32_MAX}}}}), "no replicas"},
            {std::string((max_plan_file_mib << 20) + 1, ' '), "too large"},
            {"Current partition replica assignment\n{}", "Keep only the line"},
            {"[]", "must be a JSON object"},
            {"{}", "must be a JSON object"},
            {R"({"partitions":1})", "must be a JSON object"},
            {R"({"partitions":[],"version":2})", "must be 1"},
            {R"({"partitions":[],"remove_brokers":1})", "remove_brokers"},
            {R"({"partitions":[],"add_brokers":1})", "add_brokers"},
            {R"({"partitions":[],"add_brokers":[1]})", "add_brokers"},
            {R"({"partitions":[],"add_brokers":[{"id":1}]})", "add_brokers"},
            {R"({"partitions":[],"add_brokers":[{"az":"a"}]})", "add_brokers"},
            {R"({"partitions":[1]})", "Entry 1"},
            {R"({"partitions":[{"topic":"t"}]})", "Entry 1"},
            {R"({"partitions":[{"partition":0}]})", "Entry 1"},
            {with_entry(R"("replicas":[])"), "t-0 would have no replicas"},
            {with_entry(R"("replicas":[1,1])"), "t-0 would have two replicas"},
            {with_entry(R"("replicas":[-1])"), "t-0: \"replicas\""},
            {with_entry(R"("replicas":[1.0])"), "t-0: \"replicas\""},
            {with_entry(R"("replicas":[4294967297])"), "t-0: \"replicas\""},
            {with_entry(R"("replicas":[1],"current_replicas":1)"), "t-0: \"current_replicas\""},
            {with_entry(R"("replicas":[1],"topic_id":"x")"), "t-0: \"topic_id\""},
            {with_entry(R"("replicas":[1],"log_dirs":[])"), "one entry for each"},
            {with_entry(R"("replicas":[1],"log_dirs":["/data"])"),
             "t-0: a plan cannot choose log directories"},
            {with_entry(R"("replicas":[1]},{"topic":"t","partition":0,"replicas":[2])"),
             "t-0 is listed twice"},
        };
        for (const auto& [text, error] : cases) VERIFY_FAILS_WITH(parse_plan_file(text), error);
    }

    void a_plan_file_keeps_a_drain_of_at_most_500_brokers() {
        ClusterPlan drain{.drained_brokers = Ids(500, 1), .drains_some_topics = true, .left_out = {{"t", 0}}};
        QCOMPARE(parse_plan_file(plan_file_text(drain)).value(), drain);
        QVERIFY(!parse_plan_file(R"({"partitions":[],"some_topics":false})")->drains_some_topics);

        drain.drained_brokers.push_back(1);
        VERIFY_FAILS_WITH(parse_plan_file(plan_file_text(drain)), "drain_brokers");
        VERIFY_FAILS_WITH(parse_plan_file(R"({"partitions":[],"drain_brokers":1})"), "drain_brokers");
        VERIFY_FAILS_WITH(parse_plan_file(R"({"partitions":[],"left_out":[1]})"), "left_out");
    }

    void a_refusal_names_the_fullest_directory_that_takes_replicas() {
        const LogDirRow full{"/full", 95, 100};
        const std::pair<std::vector<LogDirRow>, const char*> cases[]{
            {{full}, "the disk of broker 2 to 105%"},
            {{full, {"/emptier", 85, 100}}, "/full of broker 2 to 105%"},
            {{full, {"/same_volume", 95, 100}}, "/full of broker 2 to 105%"},
            {{{"/cordoned", 99, 100, "", true}, {"/unknown_size"}, full}, "/full of broker 2 to 105%"},
        };

        Cluster cluster("aa");
        cluster.add("t", {1}, 10);
        for (const auto& [log_dirs, verdict] : cases) {
            cluster.broker(2).log_dirs = log_dirs;
            VERIFY_CONTAINS(verdict_on_replicas(cluster, {2}), verdict);
        }

        cluster.broker(2).is_disk_full = true;
        VERIFY_CONTAINS(verdict_on_replicas(cluster, {2}), "the disk of broker 2 to 100%");
    }

    void a_volume_keeps_its_reserve_unless_it_has_2_gib_free_and_the_copy_is_negligible() {
        constexpr std::int64_t gib = 1 << 30;
        const std::tuple<DiskLimit, std::int64_t, std::int64_t, bool> cases[]{
            {DiskLimit::planned, 200 * gib, 100 * gib, true},
            {DiskLimit::planned, 200 * gib, 101 * gib, false},
            {DiskLimit::running, 200 * gib, 150 * gib, true},
            {DiskLimit::running, 200 * gib, 151 * gib, false},
            {DiskLimit::planned, 50 * gib, gib, true},
            {DiskLimit::planned, 50 * gib, gib + 1, false},
            {DiskLimit::planned, 2 * gib, 0, true},
            {DiskLimit::planned, 2 * gib - 1, 0, false},
        };

        for (const auto& [limit, free_bytes, more, fits] : cases) {
            const LogDirRow volume{.used = 1'000 * gib - free_bytes, .size = 1'000 * gib};
            QCOMPARE(stays_within(limit, volume, static_cast<double>(more)), fits);
        }
        QVERIFY(stays_within(DiskLimit::planned, {.size = 0}, 1));
    }

    void the_spread_may_fall_to_what_the_live_and_undrained_brokers_allow() {
        Cluster cluster("abcab-");
        cluster.add("t", {1, 2, 3});
        const PartitionMove move{.key = {"t", 0}, .to = {1, 2, 4}};
        QVERIFY(check_move(cluster, move));
        QVERIFY(!check_move(cluster, move, SpreadCheck::enforced, {3}));

        cluster.kill(3);
        QVERIFY(!check_move(cluster, move));
    }

    void a_topic_id_is_compared_only_if_the_plan_and_the_cluster_have_one() {
        Cluster cluster("aa");
        auto& partition = cluster.add("t", {1});
        QVERIFY(!check_move(cluster,
                            {.key = partition.key, .topic_id = base::Uuid::metadata_topic(), .to = {2}}));

        partition.topic_id = base::Uuid::metadata_topic();
        QVERIFY(!check_move(cluster, {.key = partition.key, .to = {2}}));
    }
};

RIPARIUM_TEST(PlanChecksTest)
#include "checks_test.moc"
