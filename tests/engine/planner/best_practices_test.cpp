#include "api/rows/layout.h"
#include "planner/best_practices.h"
#include "planner/planner.h"
#include "seeded_clusters.h"
#include "support/test_program.h"

using namespace api;

namespace {

/// `azs` has one letter for each broker. Each topic has one partition.
PracticeInput practice_cluster(std::string_view azs, const std::vector<std::int32_t>& replicas,
                               std::optional<std::int32_t> min_isr, int topics = 1) {
    PracticeInput input{.placement = {.is_local = true}, .recommended_partitions = 1000};
    for (std::int32_t id = 0; const char az : azs) {
        input.placement.brokers.push_back(
            {.id = ++id, .az = {az}, .log_dirs = {{.used = 0, .size = 1LL << 40}}});
    }

    for (int n = 0; n < topics; ++n) {
        input.placement.partitions.push_back({.key = {"t" + std::to_string(100'000 + n), 0},
                                              .leader = replicas.front(),
                                              .replicas = replicas,
                                              .isr = replicas,
                                              .min_insync_replicas = min_isr,
                                              .size = 1000});
    }
    return input;
}

void apply_practice_fix(Placement& placement, const PracticeFinding& finding) {
    if (finding.fix == PracticeFix::set_min_isr) {
        for (Placement::Partition& it : placement.partitions) it.min_insync_replicas = finding.target;
        return;
    }

    std::vector<PlacementChange> changes;
    if (finding.fix == PracticeFix::add_brokers) {
        *placement.layout = *preset("ha");
        changes.emplace_back(change::AddBrokers{{"a", "b", "c"}});
    }
    if (finding.fix == PracticeFix::set_replication_factor)
        changes.emplace_back(change::SetReplicationFactor{finding.target, finding.topics});
    else
        changes.emplace_back(change::Balance{finding.topics});

    if (const auto proposal = plan_changes(placement, changes))
        placement = placement_after(placement, proposal->plan);
}

std::optional<PracticeFinding> finding_on(const Placement& placement, Practice practice) {
    for (const PracticeFinding& finding : check_best_practices({placement, 1000}).findings)
        if (finding.practice == practice) return finding;
    return std::nullopt;
}

} // namespace

class BestPracticesTest : public QObject {
    Q_OBJECT
private slots:
    void the_defaults_of_each_layout_pass() {
        for (const PracticeInput& input :
             {practice_cluster("a", {1}, 1, 50), practice_cluster("aaa", {1, 2, 3}, 2),
              practice_cluster("ab", {1, 2}, 1), practice_cluster("abab", {1, 2}, 1),
              practice_cluster("abc", {1, 2, 3}, 2), practice_cluster("abcabc", {1, 2, 3}, 2, 3)})
            QCOMPARE(check_best_practices(input), PracticeReport());
    }

    void each_deviation_is_found_and_its_fix_clears_it() {
        struct Case {
            const char* name;
            PracticeInput input;
            Practice practice;
            bool is_problem;
        };
        Case cases[] = {
            {"one replica", practice_cluster("abc", {1}, 2), Practice::replication_factor, true},
            {"two replicas", practice_cluster("abc", {1, 2}, 1), Practice::replication_factor, false},
            {"2 of 2", practice_cluster("abc", {1, 2}, 2), Practice::min_isr, true},
            {"2 of 2 brokers", practice_cluster("ab", {1, 2}, 2), Practice::min_isr, true},
            {"3 of 3", practice_cluster("abc", {1, 2, 3}, 3), Practice::min_isr, true},
            {"one AZ", practice_cluster("aaabc", {1, 2, 3}, 2), Practice::az_spread, true},
            {"two in one AZ", practice_cluster("abcabc", {1, 4, 2}, 2), Practice::az_min_isr, true},
            {"new brokers", practice_cluster("abcabc", {1, 2, 3}, 2, 12), Practice::replica_balance, false},
            {"one leader", practice_cluster("abc", {1, 2, 3}, 2, 12), Practice::leader_balance, false},
            {"crowded", practice_cluster("abc", {1, 2, 3}, 2, 1001), Practice::partitions_per_broker, false},
        };

        for (Case& it : cases) {
            const std::vector<PracticeFinding> findings = check_best_practices(it.input).findings;
            FOR_CASE(it.name, QCOMPARE_GT(findings.size(), 0U));
            FOR_CASE(it.name, QCOMPARE(findings[0].practice, it.practice));
            FOR_CASE(it.name, QCOMPARE(findings[0].is_problem, it.is_problem));

            apply_practice_fix(it.input.placement, findings[0]);
            FOR_CASE(it.name, VERIFY_EMPTY(check_best_practices(it.input).findings));
        }
    }

    void a_dead_broker_is_no_reason_to_lower_min_isr() {
        PracticeInput input = practice_cluster("abc", {1, 2}, 2);
        input.placement.brokers[2] = {.id = 3, .is_live = false};
        QCOMPARE(check_best_practices(input).findings.at(0).fix, PracticeFix::set_replication_factor);
    }

    void an_az_may_have_two_replicas_if_the_others_reach_min_isr() {
        VERIFY_EMPTY(check_best_practices(practice_cluster("abcabc", {1, 4, 2}, 1)).findings);
    }

    void a_production_cluster_without_tls_is_reported() {
        PracticeInput input = practice_cluster("abc", {1, 2, 3}, 2);
        input.is_unencrypted_production = true;
        QCOMPARE(check_best_practices(input).findings.at(0).practice, Practice::encryption);
    }

    void an_external_cluster_should_have_three_azs_unless_it_is_a_single_broker() {
        const auto check_external = [](PracticeInput input) {
            input.placement.is_local = false;
            return check_best_practices(input).findings;
        };

        QCOMPARE(check_external(practice_cluster("ab", {1, 2}, 1)).at(0).practice, Practice::az_count);
        VERIFY_EMPTY(check_external(practice_cluster("abc", {1, 2, 3}, 2)));
        VERIFY_EMPTY(check_external(practice_cluster("a", {1}, 1)));
    }

    void a_crowded_broker_beside_an_empty_one_needs_no_new_brokers() {
        const PracticeReport report = check_best_practices(practice_cluster("abcabc", {1, 2, 3}, 2, 1001));
        QCOMPARE(report.findings.at(0).practice, Practice::partitions_per_broker);
        QCOMPARE(report.findings.at(0).fix, PracticeFix::balance);
    }

    void partitions_that_fit_the_smallest_broker_need_no_known_size() {
        PracticeInput input = practice_cluster("a", {1}, 1, 300);
        input.recommended_partitions.reset();
        QCOMPARE(check_best_practices(input), PracticeReport());
    }

    void the_balance_is_not_judged_during_a_move() {
        for (const auto list : {&Placement::Partition::adding, &Placement::Partition::removing}) {
            PracticeInput input = practice_cluster("abc", {1, 2, 3}, 2);
            input.placement.partitions[0].*list = {3};
            QCOMPARE(check_best_practices(input).unchecked, std::vector{Practice::replica_balance});
        }
    }

    void a_skew_that_no_plan_can_reduce_is_not_reported() {
        PracticeInput input = practice_cluster("abcabc", {1, 2, 3}, 2);
        input.placement.partitions[0].size = 1LL << 35;
        VERIFY_EMPTY(check_best_practices(input).findings);
    }

    void the_topics_of_a_large_cluster_share_one_finding() {
        PracticeInput input = practice_cluster("abc", {1, 2, 3}, 3, 33'333);
        input.recommended_partitions = 40'000;
        for (int n = 0; Placement::Partition & it : input.placement.partitions)
            std::ranges::rotate(it.replicas, it.replicas.begin() + n++ % 3);

        const PracticeReport report = check_best_practices(input);
        QCOMPARE(report.findings.size(), 1U);
        QCOMPARE(report.findings[0].topics.size(), 33'333U);
    }

    void unknown_values_are_reported_as_not_checked() {
        PracticeInput input = practice_cluster("abc", {1, 2, 3}, std::nullopt, 301);
        input.recommended_partitions.reset();
        input.placement.brokers[2] = {.id = 3, .is_live = false};

        const PracticeReport report = check_best_practices(input);
        VERIFY_EMPTY(report.findings);
        QCOMPARE(report.unchecked,
                 (std::vector{Practice::min_isr, Practice::az_spread, Practice::partitions_per_broker,
                              Practice::replica_balance, Practice::disk_space}));
    }

    void a_skew_is_four_more_replicas_of_user_topics_and_half_as_many_again() {
        const std::tuple<const char*, int, int, bool> cases[]{{"t", 4, 0, true},
                                                              {"t", 3, 0, false},
                                                              {"t", 15, 10, true},
                                                              {"t", 14, 10, false},
                                                              {"__consumer_offsets", 12, 0, false}};

        for (const auto& [topic, most, least, is_skewed] : cases) {
            seeded::Cluster cluster("abca");
            cluster.add_many(topic, most, {2, 3, 1});
            cluster.add_many(topic, least, {3, 2, 4});

            const auto finding = finding_on(cluster, Practice::replica_balance);
            FOR_CASE(std::to_string(most), QCOMPARE(finding.has_value(), is_skewed));
            if (finding) {
                QCOMPARE(std::tuple(finding->broker, finding->found, finding->limit),
                         std::tuple(1, most, least));
            }
        }
    }

    void skewed_bytes_are_reported_if_all_are_known_and_a_balance_removes_a_quarter_of_the_gap() {
        for (const auto& [small, is_reported] : {std::pair(500, true), {499, false}}) {
            seeded::Cluster cluster("abca");
            cluster.add("t", {1, 2, 3}, 3'500 * seeded::mb);
            cluster.add("t", {1, 2, 3}, small * seeded::mb);
            QCOMPARE(finding_on(cluster, Practice::disk_balance).has_value(), is_reported);

            cluster.add("u", {4, 2, 3}).size.reset();
            QCOMPARE(check_best_practices({cluster, 1000}),
                     (PracticeReport{.unchecked = {Practice::disk_balance}}));
        }
    }

    void the_balance_is_not_judged_if_replicas_are_hidden_unless_there_is_one_broker() {
        PracticeInput input = practice_cluster("abc", {1, 2, 3}, 2);
        input.placement.brokers[0].hidden_replicas = 5;
        QCOMPARE(check_best_practices(input).unchecked, std::vector{Practice::replica_balance});

        seeded::Cluster single("-");
        single.broker(1).hidden_replicas = 5;
        QCOMPARE(check_best_practices({single, 1000}), PracticeReport());
    }

    void a_partition_without_replicas_changes_no_finding() {
        PracticeInput input = practice_cluster("abc", {1, 2, 3}, 2, 12);
        const PracticeReport report = check_best_practices(input);

        input.placement.partitions.push_back({.key = {"u", 0}, .min_insync_replicas = 2, .size = 0});
        QCOMPARE(check_best_practices(input), report);
    }

    void a_broker_without_a_rack_causes_no_finding_about_azs() {
        for (const auto& [azs, replicas] : {std::pair("aab-", seeded::Ids{1, 2, 3}), {"abc--", {4, 5, 1}}}) {
            seeded::Cluster cluster(azs);
            cluster.add("t", replicas).min_insync_replicas = 2;
            FOR_CASE(azs, VERIFY_EMPTY(check_best_practices({cluster, 1000}).findings));
        }
    }

    void a_finding_names_a_topic_once() {
        seeded::Cluster cluster("abc");
        for (const char* topic : {"t", "t", "u"}) cluster.add(topic, {1});
        QCOMPARE(finding_on(cluster, Practice::replication_factor).value().topics,
                 (std::vector<std::string>{"t", "u"}));
    }

    void the_first_of_the_fullest_brokers_is_named_above_the_recommended_partitions() {
        seeded::Cluster cluster("abcd");
        cluster.add("t", {1, 2, 3});
        cluster.add("t", {2, 3, 4});

        VERIFY_EMPTY(check_best_practices({cluster, 2}).findings);
        QCOMPARE(check_best_practices({cluster, 1}).findings.at(0).broker, 2);
        VERIFY_EMPTY(check_best_practices(practice_cluster("a", {1}, 1, 301)).unchecked);
    }

    void only_a_production_cluster_needs_tls_and_only_a_local_one_has_a_known_size() {
        RowStore rows;
        QCOMPARE(practice_input_of(rows).recommended_partitions, 1000);

        const std::tuple<bool, const char*, bool> cases[]{
            {true, "SASL_PLAINTEXT", true}, {true, "SASL_SSL", false}, {false, "PLAINTEXT", false}};
        for (const auto& [is_production, protocol, is_reported] : cases) {
            rows.cluster.external.emplace().production = is_production;
            rows.cluster.external->security_protocol = protocol;
            QCOMPARE(practice_input_of(rows).is_unencrypted_production, is_reported);
            QCOMPARE(practice_input_of(rows).recommended_partitions, std::nullopt);
        }
    }
};

RIPARIUM_TEST(BestPracticesTest)
#include "best_practices_test.moc"
