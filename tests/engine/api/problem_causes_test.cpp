// What a problem of the network, a node or a partition names: its cause, its subjects and the fault to lift.

#include "problem_fixtures.h"
#include "support/test_program.h"

using namespace api;
using namespace row_fixtures;

class ProblemCausesTest : public QObject {
    Q_OBJECT

    using Causes = std::map<std::int32_t, NodeCondition>;

    static Causes causes_of(const RowStore& rows, ProblemKind kind) {
        const Problem problem = find_problem(problems_of(rows), kind);
        Causes found;
        for (const NodeDiagnosis& cause : problem.causes) found[cause.node.id] = cause.condition;
        return found;
    }

    static void cut_link(RowStore& rows, const std::string& from, const std::string& to) {
        FaultRow& link = fault(rows, FaultKind::link, std::nullopt, from);
        link.to_az = to;
        link.link.cut = true;
    }

private slots:
    void an_isolated_az_hides_the_faults_of_its_own_links() {
        RowStore rows = three_azs();
        fault(rows, FaultKind::az_cut, std::nullopt, "b");
        cut_link(rows, "a", "b");
        cut_link(rows, "b", "c");
        QCOMPARE(kinds(rows), (ProblemKinds{ProblemKind::az_cut, ProblemKind::quorum_at_minimum}));
    }

    void a_disk_is_a_notice_from_85_percent_and_a_warning_from_90() {
        RowStore rows = three_azs();
        rows.brokers[{2}].disk_used = 84;
        VERIFY_EMPTY(kinds(rows));

        for (const auto& [used, severity] :
             {std::pair(85, Severity::info), {89, Severity::info}, {90, Severity::warning}}) {
            rows.brokers[{2}].disk_used = used;
            const Problem problem = find_problem(problems_of(rows), ProblemKind::disk_nearly_full);
            FOR_CASE(std::to_string(used), QCOMPARE(problem.severity, severity));
        }
    }

    void a_slow_disk_does_not_hide_that_it_is_nearly_full() {
        RowStore rows = three_azs();
        const FaultKey slow = fault(rows, FaultKind::disk_slow, broker(2)).key;
        rows.brokers[{2}].disk = DiskState::slow;
        rows.brokers[{2}].disk_used = 95;
        QCOMPARE(kinds(rows), (ProblemKinds{ProblemKind::disk_nearly_full, ProblemKind::disk_slow}));

        const std::vector<Problem> problems = problems_of(rows);
        QCOMPARE(problems[0].severity, Severity::warning);
        QVERIFY(!problems[0].fault);
        QCOMPARE(problems[1].fault, slow);
    }

    void a_full_disk_is_one_problem_and_refers_to_its_own_fault() {
        RowStore rows = three_azs();
        const FaultKey full = fault(rows, FaultKind::disk_full, broker(2)).key;
        fault(rows, FaultKind::disk_slow, broker(2));
        fault(rows, FaultKind::disk_full, broker(3));
        rows.brokers[{2}].disk = DiskState::full;
        rows.brokers[{2}].disk_used = 100;
        rows.brokers[{2}].state = NodeState::fenced;

        QCOMPARE(kinds(rows), ProblemKinds{ProblemKind::disk_full});
        QCOMPARE(problems_of(rows).front().fault, full);
    }

    void the_fullest_and_the_offline_log_directory_are_named() {
        RowStore rows = three_azs();
        rows.brokers[{2}].log_dirs = {
            {"/data/1", 10, 100}, {"/data/2", 95, 100}, {"/data/3", 0, 0, "KAFKA_STORAGE_ERROR"}};
        QCOMPARE(kinds(rows), (ProblemKinds{ProblemKind::log_dir_failed, ProblemKind::disk_nearly_full}));

        const std::vector<Problem> problems = problems_of(rows);
        QCOMPARE(problems[0].detail, "/data/3");
        QCOMPARE(problems[1].detail, "/data/2");
    }

    void a_controller_without_a_majority_does_not_count_as_active() {
        RowStore rows = three_azs();
        for (const std::int32_t id : {101, 102}) rows.controllers[{id}].state = NodeState::offline;
        QCOMPARE(kinds(rows).back(), ProblemKind::no_active_controller);
    }

    void a_single_controller_is_not_reported_as_a_shrunken_quorum() {
        RowStore rows = three_azs();
        for (const std::int32_t id : {101, 102}) rows.controllers.erase({id});
        VERIFY_EMPTY(kinds(rows));
    }

    void a_broker_that_failed_by_itself_is_listed_before_other_failures() {
        RowStore rows = three_azs();
        rows.brokers[{1}].disk = DiskState::full;
        rows.brokers[{2}].state = NodeState::offline;
        QCOMPARE(kinds(rows), (ProblemKinds{ProblemKind::broker_lost, ProblemKind::disk_full}));

        rows.brokers[{2}].state = NodeState::fenced;
        fault(rows, FaultKind::disk_slow, broker(2));
        rows.controllers[{101}].state = NodeState::offline;
        QCOMPARE(kinds(rows).front(), ProblemKind::broker_lost);
    }

    void a_follower_that_cannot_reach_its_leader_is_told_from_one_that_is_behind() {
        // The broker IDs of an external cluster often start at 0.
        for (const std::int32_t leader : {0, 1}) {
            RowStore rows = three_azs();
            rows.brokers[{0}] = rows.brokers[{1}];
            rows.brokers[{0}].id = 0;
            cut_link(rows, "a", "b");
            put(rows, "orders", 0, {leader, 2, 3}, {leader, 2}, leader);

            QCOMPARE(causes_of(rows, ProblemKind::writes_wait),
                     (Causes{{2, NodeCondition::apart}, {3, NodeCondition::behind}}));
        }
    }

    void a_fenced_broker_is_a_cause_while_it_is_still_in_the_isr() {
        RowStore rows = three_azs();
        rows.brokers[{2}].state = NodeState::fenced;
        put(rows, "orders", 0, {1, 2}, {2}, -1);
        QCOMPARE(causes_of(rows, ProblemKind::partitions_offline),
                 (Causes{{1, NodeCondition::behind}, {2, NodeCondition::fenced}}));
    }

    void a_leader_with_a_full_disk_is_the_cause_of_refused_writes() {
        RowStore rows = three_azs();
        fault(rows, FaultKind::disk_full, broker(1));
        rows.brokers[{1}].disk = DiskState::full;
        put(rows, "orders", 0, {1, 2, 3}, {1, 2, 3}, 1);
        QCOMPARE(causes_of(rows, ProblemKind::writes_refused), (Causes{{1, NodeCondition::disk_full}}));
    }

    void a_replica_that_is_being_added_is_not_a_cause() {
        RowStore rows = three_azs();
        put(rows, "orders", 0, {1, 2, 3}, {1}, 1).adding = {3};
        QCOMPARE(causes_of(rows, ProblemKind::writes_refused), (Causes{{2, NodeCondition::behind}}));
    }

    void at_min_isr_names_the_first_broker_whose_loss_would_block_most_partitions() {
        RowStore rows = three_azs();
        put(rows, "orders", 0, {1, 2, 3}, {1, 2}, 1);
        QCOMPARE(find_problem(problems_of(rows), ProblemKind::at_min_isr).node, broker(1));

        put(rows, "orders", 1, {1, 2, 3}, {2, 3}, 2);
        QCOMPARE(find_problem(problems_of(rows), ProblemKind::at_min_isr).node, broker(2));
    }

    void a_problem_counts_all_its_partitions_and_names_the_first_twenty() {
        RowStore rows = three_azs();
        for (std::int32_t index = 0; index < 25; ++index) {
            PartitionRow& row = put(rows, "orders", index, {1, 2}, {}, -1);
            row.adding = {2};
            row.lost.committed = 1;
            row.unreadable = true;
            row.remote.emplace().store_error = "Access denied";
        }

        const std::vector<Problem> problems = problems_of(rows);
        QCOMPARE(problems.size(), 5U);
        for (const Problem& problem : problems) {
            const std::string name = support::printed(problem.kind);
            FOR_CASE(name, QCOMPARE(problem.partitions.count, 25));
            FOR_CASE(name, QCOMPARE(problem.partitions.named.size(), 20U));
            FOR_CASE(name, QCOMPARE(problem.partitions.named.back().partition, 19));
        }
    }

    void errors_of_the_remote_tier_are_reported_with_the_first_message() {
        RowStore rows = three_azs();
        const auto tiered = [&](std::int32_t index) -> RemoteLogState& {
            return put(rows, "orders", index, {1}, {1}, 1).remote.emplace();
        };
        tiered(0);
        VERIFY_EMPTY(kinds(rows));

        tiered(1).store_error = "Access denied";
        tiered(2).store_error = "Timed out";
        tiered(3).segment_error = "Segment 40 is missing";
        QCOMPARE(kinds(rows),
                 (ProblemKinds{ProblemKind::remote_segment_damaged, ProblemKind::remote_store_failing}));

        const std::vector<Problem> problems = problems_of(rows);
        QCOMPARE(problems[0].detail, "Segment 40 is missing");
        QCOMPARE(problems[1].detail, "Access denied");
        QCOMPARE(problems[1].partitions.count, 2);
    }

    void a_fault_of_the_remote_store_is_reported_before_any_partition_notices_it() {
        for (const auto& [injected, reported] :
             {std::pair(FaultKind::remote_store_slow, ProblemKind::remote_store_slow),
              {FaultKind::remote_store_unavailable, ProblemKind::remote_store_failing}}) {
            RowStore rows = three_azs();
            const FaultKey key = fault(rows, injected, std::nullopt).key;
            QCOMPARE(kinds(rows), ProblemKinds{reported});
            QCOMPARE(problems_of(rows).front().fault, key);
        }
    }

    void a_hanging_transaction_is_reported_while_it_blocks_consumers() {
        RowStore rows = three_azs();
        PartitionRow& row = put(rows, "orders", 0, {1}, {1}, 1);
        row.high_watermark = 100;
        row.last_stable_offset = 40;
        VERIFY_EMPTY(kinds(rows));

        rows.cluster.hanging = {{"orders", 0}};
        QCOMPARE(kinds(rows), ProblemKinds{ProblemKind::hanging_transaction});

        row.last_stable_offset = 100;
        VERIFY_EMPTY(kinds(rows));
    }

    void a_stuck_reassignment_names_its_target_and_the_fault_to_lift() {
        RowStore rows = three_azs();
        const FaultKey killed = fault(rows, FaultKind::node_killed, broker(2)).key;
        put(rows, "orders", 0, {1, 2}, {1}, 1, 1).adding = {2};

        const Problem problem = find_problem(problems_of(rows), ProblemKind::reassignment_stuck);
        QCOMPARE(problem.node, broker(2));
        QCOMPARE(problem.fault, killed);

        put(rows, "orders", 0, {1, 0}, {1}, 1, 1).adding = {0};
        QCOMPARE(find_problem(problems_of(rows), ProblemKind::reassignment_stuck).node, broker(0));

        rows.partitions[{"orders", 0}].leader = -1;
        QVERIFY(!find_problem(problems_of(rows), ProblemKind::reassignment_stuck).node);
    }

    void a_plan_is_a_problem_while_it_needs_the_user() {
        const std::tuple<const char*, PlanProgress, ProblemKinds> cases[] = {
            {"running", {}, {}},
            {"completed", {.state = PlanState::completed}, {}},
            {"blocked", {.is_blocked = true}, {ProblemKind::plan_blocked}},
            {"interrupted", {.state = PlanState::interrupted}, {ProblemKind::plan_interrupted}},
            {"failed", {.state = PlanState::failed}, {ProblemKind::plan_failed}},
            {"incomplete", {.state = PlanState::incomplete}, {ProblemKind::plan_failed}},
            {"dismissed", {.state = PlanState::failed, .is_dismissed = true}, {}},
            {"throttled",
             {.state = PlanState::completed, .has_leftover_throttle = true},
             {ProblemKind::throttle_left}}};

        for (const auto& [name, plan, expected] : cases) {
            RowStore rows = three_azs();
            rows.cluster.plan = plan;
            FOR_CASE(name, QCOMPARE(kinds(rows), expected));
        }
    }

    void a_plan_that_waits_for_a_stuck_reassignment_is_not_a_second_problem() {
        RowStore rows = three_azs();
        rows.cluster.plan = PlanProgress{.is_blocked = true};
        PartitionRow& row = put(rows, "orders", 0, {1, 2}, {1}, 1, 1);
        row.adding = {2};
        row.move_stalled = true;
        QCOMPARE(kinds(rows), ProblemKinds{ProblemKind::reassignment_stuck});
    }

    void a_certificate_is_as_severe_as_its_effect_on_clients() {
        using Issue = CertificateIssue::Kind;
        const std::tuple<Issue, ProblemKind, Severity> cases[] = {
            {Issue::expires_soon, ProblemKind::certificate_expires, Severity::info},
            {Issue::wrong_address, ProblemKind::certificate_misplaced, Severity::warning},
            {Issue::expired, ProblemKind::certificate_expired, Severity::bad}};

        for (const auto& [issue, kind, severity] : cases) {
            RowStore rows = three_azs();
            rows.cluster.security.certificate_issues = {{issue, 2, noon}, {issue, std::nullopt, noon}};
            QCOMPARE(kinds(rows), (ProblemKinds{kind, kind}));

            const std::vector<Problem> problems = problems_of(rows);
            QCOMPARE(problems[0].severity, severity);
            QCOMPARE(problems[0].node, broker(2));
            QVERIFY(!problems[1].node);
        }
    }

    void only_a_disabled_encryption_key_is_reported() {
        RowStore rows = three_azs();
        rows.cluster.security.at_rest.emplace().keys = {{.id = 1, .use = KeyUse::reads},
                                                        {.id = 2, .use = KeyUse::disabled},
                                                        {.id = 3, .use = KeyUse::writes}};
        QCOMPARE(kinds(rows), ProblemKinds{ProblemKind::key_disabled});
        QCOMPARE(problems_of(rows).front().total, 2);
    }

    void a_service_is_reported_if_it_cannot_run_or_its_jobs_fail() {
        RowStore rows = three_azs();
        for (const ServiceState broken : {ServiceState::failed, ServiceState::not_installed}) {
            fake_service(rows).state = broken;
            QCOMPARE(kinds(rows), ProblemKinds{ProblemKind::service_unavailable});
        }

        fake_service(rows).state = ServiceState::running;
        VERIFY_EMPTY(kinds(rows));

        fake_service(rows).failing_jobs = {"orders-sink", "users-source"};
        QCOMPARE(kinds(rows), ProblemKinds{ProblemKind::service_jobs_failing});
        QCOMPARE(problems_of(rows).front().total, 2);
    }
};

RIPARIUM_TEST(ProblemCausesTest)
#include "problem_causes_test.moc"
