#include "problem_fixtures.h"
#include "support/test_program.h"

using namespace api;
using namespace row_fixtures;

class ProblemsTest : public QObject {
    Q_OBJECT
private slots:
    void a_healthy_cluster_has_no_problems() {
        RowStore rows = three_azs();
        put(rows, "orders", 0, {1, 2, 3}, {1, 2, 3}, 1);
        VERIFY_EMPTY(problems_of(rows));
    }
    void a_stopped_cluster_has_no_problems() {
        RowStore rows = three_azs();
        put(rows, "orders", 0, {1, 2, 3}, {}, -1);
        rows.cluster.state = ClusterState::stopped;
        VERIFY_EMPTY(problems_of(rows));
    }
    void an_isolated_az_is_listed_before_its_effects() {
        RowStore rows = three_azs();
        fault(rows, FaultKind::az_cut, std::nullopt, "b");
        rows.azs["b"].cut = true;
        rows.brokers[{2}].state = NodeState::fenced;
        put(rows, "orders", 0, {1, 2, 3}, {1, 3}, 1);
        put(rows, "orders", 1, {2, 3, 1}, {3, 1}, 3);

        const auto all = problems_of(rows);
        QCOMPARE(kinds(rows), (std::vector{ProblemKind::az_cut, ProblemKind::quorum_at_minimum,
                                           ProblemKind::under_replicated, ProblemKind::at_min_isr}));

        QCOMPARE(all[0].az, "b");
        QCOMPARE(all[0].since_ms, std::optional<std::int64_t>(noon));
        QVERIFY(all[0].fault);

        QCOMPARE(all[2].partitions.count, 2);
        QCOMPARE(all[2].partitions.in_sync, std::optional(2));
        QCOMPARE(all[2].causes.size(), 1U);
        QCOMPARE(all[2].causes[0].condition, NodeCondition::cut_off);
        QCOMPARE(all[2].causes[0].node, broker(2));
        QVERIFY(all[3].node); // The broker whose loss would block writes.
    }
    void a_frozen_broker_is_reported_as_frozen_not_fenced() {
        RowStore rows = three_azs();
        fault(rows, FaultKind::node_frozen, broker(2));
        rows.brokers[{2}].state = NodeState::fenced;
        rows.brokers[{2}].frozen = true;
        const Problem problem = find_problem(problems_of(rows), ProblemKind::broker_lost);
        QCOMPARE(problem.condition, NodeCondition::frozen);
        QCOMPARE(problem.since_ms, std::optional<std::int64_t>(noon));
        QVERIFY(problem.fault);
    }
    void a_broker_fenced_without_an_injected_fault_has_no_fault_to_undo() {
        RowStore rows = three_azs();
        rows.brokers[{2}].state = NodeState::fenced;
        rows.brokers[{2}].state_since_ms = noon + 5;
        rows.brokers[{2}].state_reason = StateReason::session_expired;
        rows.brokers[{2}].session_ms = 600;

        const Problem problem = find_problem(problems_of(rows), ProblemKind::broker_lost);
        QCOMPARE(problem.condition, NodeCondition::fenced);
        QCOMPARE(problem.reason, StateReason::session_expired);
        QCOMPARE(problem.session_ms, 600);
        QCOMPARE(problem.since_ms, std::optional<std::int64_t>(noon + 5));
        QVERIFY(!problem.fault.has_value());
    }
    void an_offline_partition_names_the_killed_broker_as_its_cause() {
        RowStore rows = three_azs();
        fault(rows, FaultKind::node_killed, broker(2));
        rows.brokers[{2}].state = NodeState::offline;
        put(rows, "payments", 2, {2}, {}, -1, 1);
        const Problem problem = find_problem(problems_of(rows), ProblemKind::partitions_offline);
        QCOMPARE(problem.severity, Severity::bad);
        QCOMPARE(problem.partitions.named.front(), (PartitionKey{"payments", 2}));
        QCOMPARE(problem.causes.front().condition, NodeCondition::killed);
    }
    void under_min_isr_reports_the_current_and_required_isr_size() {
        RowStore rows = three_azs();
        rows.brokers[{2}].state = NodeState::fenced;
        put(rows, "orders", 3, {2, 3, 1}, {3}, 3);

        const Problem problem = find_problem(problems_of(rows), ProblemKind::writes_refused);
        QCOMPARE(problem.partitions.in_sync, std::optional(1));
        QCOMPARE(problem.partitions.needed, std::optional(2));

        QCOMPARE(problem.causes.size(), 2U);
        QCOMPARE(problem.causes[0].node, broker(1));
        // The broker is alive but still catching up.
        QCOMPARE(problem.causes[0].condition, NodeCondition::behind);
        QCOMPARE(problem.causes[1].condition, NodeCondition::fenced);
    }
    void counts_that_differ_between_partitions_are_omitted() {
        RowStore rows = three_azs();
        put(rows, "a", 0, {1, 2, 3}, {1}, 1);
        put(rows, "b", 0, {1, 2}, {1}, 1);
        const Problem problem = find_problem(problems_of(rows), ProblemKind::writes_refused);
        QCOMPARE(problem.partitions.in_sync, std::optional(1));
        QVERIFY(!problem.partitions.replicas.has_value());
    }
    void a_lost_quorum_is_reported_after_the_lost_controllers() {
        RowStore rows = three_azs();
        fault(rows, FaultKind::node_killed, controller(103));
        fault(rows, FaultKind::node_killed, controller(102));
        rows.controllers[{103}].state = NodeState::offline;
        rows.controllers[{103}].active = false;
        rows.controllers[{102}].state = NodeState::offline;

        const Problem problem = find_problem(problems_of(rows), ProblemKind::no_active_controller);
        QCOMPARE(problem.alive, 1);
        QCOMPARE(problem.total, 3);
        QCOMPARE(problems_of(rows).front().kind, ProblemKind::controller_lost); // The cause is listed first.
    }
    void a_replica_added_by_a_reassignment_is_not_under_replication() {
        RowStore rows = three_azs();
        PartitionRow& row = put(rows, "orders", 0, {1, 2, 3}, {1, 2}, 1);
        row.adding = {3};
        VERIFY_EMPTY(problems_of(rows));
    }
    void full_nearly_full_and_slow_disks_are_reported() {
        RowStore rows = three_azs();
        rows.brokers[{1}].disk = DiskState::full;
        rows.brokers[{2}].disk_used = 93;
        rows.brokers[{3}].disk = DiskState::slow;
        QCOMPARE(kinds(rows), (std::vector{ProblemKind::disk_full, ProblemKind::disk_nearly_full,
                                           ProblemKind::disk_slow}));
    }
    void a_full_volume_is_not_also_nearly_full() {
        RowStore rows = three_azs();
        rows.brokers[{2}].disk_used = 100;
        rows.brokers[{2}].volume_full = true;
        QCOMPARE(kinds(rows), std::vector{ProblemKind::volume_full});
    }
    void a_slow_link_is_informational_and_a_cut_link_is_severe() {
        RowStore rows = three_azs();
        FaultRow& slow = fault(rows, FaultKind::link, std::nullopt, "a");
        slow.to_az = "b";
        slow.link.latency_ms = 20;
        QCOMPARE(problems_of(rows).front().severity, Severity::info);
        slow.link.cut = true;
        QCOMPARE(problems_of(rows).front().severity, Severity::bad);
    }
    void lost_records_are_listed_per_partition_in_descending_order() {
        RowStore rows = three_azs();
        put(rows, "orders", 0, {1, 2, 3}, {1, 2, 3}, 1).lost = {.committed = 3, .at_ms = noon};
        put(rows, "orders", 1, {1, 2, 3}, {1, 2, 3}, 1).lost = {.committed = 86, .at_ms = noon - 1};
        put(rows, "orders", 2, {1, 2, 3}, {1, 2, 3}, 1).lost = {.uncommitted = 7, .at_ms = noon};
        put(rows, "orders", 3, {1, 2, 3}, {1, 2, 3}, 1);

        const Problem lost = find_problem(problems_of(rows), ProblemKind::records_lost);
        QCOMPARE(lost.records, 89);
        QCOMPARE(lost.partitions.count, 2);
        QCOMPARE(lost.losses, (std::vector<PartitionLoss>{{{"orders", 1}, 86}, {{"orders", 0}, 3}}));
        QCOMPARE(lost.since_ms, std::optional<std::int64_t>(noon));

        const Problem cut = find_problem(problems_of(rows), ProblemKind::records_truncated);
        QCOMPARE(cut.severity, Severity::info); // These records were never committed.
        QCOMPARE(cut.records, 7);
    }
    void a_corrupt_offsets_partition_is_reported_even_with_a_full_isr() {
        RowStore rows = three_azs();
        put(rows, "__consumer_offsets", 7, {1, 2, 3}, {1, 2, 3}, 1).damaged = true;
        put(rows, "__consumer_offsets", 8, {1, 2, 3}, {1, 2, 3}, 1);
        const Problem damaged = find_problem(problems_of(rows), ProblemKind::coordinator_damaged);
        QCOMPARE(damaged.severity, Severity::bad);
        QCOMPARE(damaged.partitions.named, (std::vector<PartitionKey>{{"__consumer_offsets", 7}}));
    }
    void a_broker_fenced_by_a_slow_disk_refers_to_the_disk_fault() {
        RowStore rows = three_azs();
        const FaultKey slow = fault(rows, FaultKind::disk_slow, broker(2)).key;
        rows.brokers[{2}].disk = DiskState::slow;
        QCOMPARE(kinds(rows), std::vector{ProblemKind::disk_slow}); // The broker is slow but still online.
        rows.brokers[{2}].state = NodeState::fenced;
        const Problem problem = find_problem(problems_of(rows), ProblemKind::broker_lost);
        QCOMPARE(problem.condition, NodeCondition::fenced);
        QCOMPARE(problem.fault, slow);
    }
    void lost_controllers_are_listed_before_fenced_brokers() {
        RowStore rows = three_azs();
        for (auto& [key, row] : rows.controllers) row.state = NodeState::offline;
        rows.brokers[{1}].state = NodeState::fenced;
        QCOMPARE(kinds(rows).front(), ProblemKind::controller_lost);
        QCOMPARE(kinds(rows).back(), ProblemKind::broker_lost);
    }
    void an_overloaded_machine_is_informational() {
        RowStore rows = three_azs();
        rows.cluster.overload_percent = 60;
        const std::vector<Problem> problems = problems_of(rows);
        QCOMPARE(find_problem(problems, ProblemKind::machine_overloaded).total, 60);
        QCOMPARE(find_problem(problems, ProblemKind::machine_overloaded).severity, Severity::info);
    }
    void a_broker_stopped_for_maintenance_is_not_reported_as_offline() {
        RowStore rows = three_azs();
        rows.brokers[{2}].state = NodeState::offline;
        rows.cluster.maintenance = MaintenanceProgress{.broker = 2, .total = 3};
        QCOMPARE(find_problem(problems_of(rows), ProblemKind::broker_lost).condition,
                 NodeCondition::maintenance);
    }
    void a_rolling_restart_explains_only_what_the_restarted_broker_causes() {
        RowStore rows = three_azs();
        rows.brokers[{2}].state = NodeState::offline;
        rows.cluster.maintenance = MaintenanceProgress{.broker = 2, .total = 3};
        put(rows, "orders", 0, {1, 2, 3}, {1, 3}, 1);

        QCOMPARE(kinds(rows).size(), 3U);
        for (const Problem& problem : problems_of(rows)) QCOMPARE(problem.severity, Severity::info);

        put(rows, "clicks", 0, {1, 3}, {1}, 1);
        rows.partitions[{"clicks", 0}].min_insync_replicas = 1;
        put(rows, "lone", 0, {2}, {}, -1);

        const auto all = problems_of(rows);
        QCOMPARE(find_problem(all, ProblemKind::under_replicated).severity, Severity::warning);
        QCOMPARE(find_problem(all, ProblemKind::partitions_offline).severity, Severity::bad);
    }
};

RIPARIUM_TEST(ProblemsTest)
#include "problems_test.moc"
