// A rolling restart turns its own effects into notices, and must not excuse a real failure.

#include "analysis/summary.h"
#include "problem_fixtures.h"
#include "support/test_program.h"

using namespace api;
using namespace row_fixtures;

class PlannedProblemsTest : public QObject {
    Q_OBJECT

    static RowStore restarting(std::int32_t id) {
        RowStore rows = three_azs();
        rows.cluster.maintenance = MaintenanceProgress{.broker = id, .total = 6};
        return rows;
    }

    static bool is_planned(const RowStore& rows, ProblemKind kind) {
        return find_problem(problems_of(rows), kind).planned;
    }

private slots:
    void a_restarted_broker_may_be_fenced_while_it_rejoins_but_not_for_a_failure() {
        RowStore rows = restarting(2);
        BrokerRow& row = rows.brokers[{2}];
        row.state = NodeState::fenced;
        row.state_reason = StateReason::started;
        QVERIFY(is_planned(rows, ProblemKind::broker_lost));

        row.state_reason = StateReason::session_expired;
        QVERIFY(!is_planned(rows, ProblemKind::broker_lost));

        row.state_reason = StateReason::unknown;
        row.frozen = true;
        QVERIFY(!is_planned(rows, ProblemKind::broker_lost));

        row.frozen = false;
        fault(rows, FaultKind::disk_slow, broker(2));
        QVERIFY(!is_planned(rows, ProblemKind::broker_lost));
    }

    void a_restarted_broker_may_be_behind_but_not_cut_off_from_its_leader() {
        RowStore rows = restarting(2);
        put(rows, "orders", 0, {1, 2, 3}, {1, 3}, 1);
        QCOMPARE(summary_of(rows, problems_of(rows)).verdict, Verdict::maintenance);

        FaultRow& link = fault(rows, FaultKind::link, std::nullopt, "a");
        link.to_az = "b";
        link.link.cut = true;
        QVERIFY(!is_planned(rows, ProblemKind::under_replicated));
    }

    void a_reassignment_may_wait_for_the_restarted_broker_only_while_that_is_down() {
        RowStore rows = restarting(2);
        PartitionRow& row = put(rows, "orders", 0, {1, 2}, {1}, 1, 1);
        row.adding = {2};
        row.move_stalled = true;
        QVERIFY(!is_planned(rows, ProblemKind::reassignment_stuck));

        rows.brokers[{2}].state = NodeState::offline;
        QVERIFY(is_planned(rows, ProblemKind::reassignment_stuck));

        rows.cluster.maintenance->broker = 3;
        QVERIFY(!is_planned(rows, ProblemKind::reassignment_stuck));
    }

    void a_restarted_controller_explains_the_quorum_unless_another_has_failed() {
        RowStore rows = restarting(101);
        rows.controllers[{101}].state = NodeState::offline;
        QVERIFY(is_planned(rows, ProblemKind::controller_lost));
        QVERIFY(is_planned(rows, ProblemKind::quorum_at_minimum));

        rows.controllers[{103}].active = false;
        QVERIFY(is_planned(rows, ProblemKind::no_active_controller));

        rows.controllers[{102}].state = NodeState::offline;
        QVERIFY(!is_planned(rows, ProblemKind::no_active_controller));
    }

    void a_restarted_broker_does_not_explain_a_missing_active_controller() {
        RowStore rows = restarting(2);
        rows.controllers[{103}].active = false;
        QVERIFY(!is_planned(rows, ProblemKind::no_active_controller));
    }

    void outdated_nodes_are_reported_only_after_the_restart_has_stopped() {
        RowStore rows = restarting(2);
        rows.cluster.outdated = {broker(2), broker(3)};
        VERIFY_EMPTY(kinds(rows));

        rows.cluster.maintenance.reset();
        QCOMPARE(find_problem(problems_of(rows), ProblemKind::restart_due).total, 2);
    }
};

RIPARIUM_TEST(PlannedProblemsTest)
#include "planned_problems_test.moc"
