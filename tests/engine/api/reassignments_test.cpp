#include "analysis/reassignments.h"

#include "analysis/problems.h"
#include "support/test_program.h"

namespace reassignments_test {

using api::RowStore;
using api::StuckCause;

api::PartitionRow& moving(RowStore& rows) {
    return rows.partitions[{"orders", 0}];
}

/// One replica moves from broker 2 to broker 3, which has a quarter of it.
RowStore rows_with_a_move() {
    RowStore rows;
    rows.cluster.state = api::ClusterState::running;
    rows.cluster.plan = api::PlanProgress{.limits = {.throttle = 1'000}};
    for (const std::int32_t id : {1, 2, 3})
        rows.brokers[{id}] = {.id = id, .az = std::to_string(id), .state = api::NodeState::online};

    moving(rows) = {.key = {"orders", 0},
                    .leader = 1,
                    .replicas = {1, 3, 2},
                    .isr = {1, 2},
                    .log_start_offset = 100,
                    .log_end_offset = 500,
                    .min_insync_replicas = 1,
                    .adding = {3},
                    .removing = {2},
                    .progress = {{3, 200, 300}}};
    return rows;
}

class ReassignmentsTest : public QObject {
    Q_OBJECT

private slots:
    void a_healthy_move_has_a_progress_and_is_no_problem() {
        RowStore rows = rows_with_a_move();
        const api::OngoingMove move = api::ongoing_moves(rows).at(0);
        QCOMPARE(move.from, (std::vector{1, 2}));
        QCOMPARE(move.to, (std::vector{1, 3}));
        QCOMPARE(move.copied.value_or(0), 0.25);
        VERIFY_EMPTY(api::problems_of(rows));

        moving(rows).offsets_unknown = moving(rows).size_unknown = true;
        QVERIFY(!api::ongoing_moves(rows).at(0).copied);
        QVERIFY(!api::ongoing_moves(rows).at(0).bytes);
    }

    void a_stuck_move_is_a_problem_with_its_cause() {
        const std::pair<void (*)(RowStore&), StuckCause> cases[] = {
            {[](RowStore& rows) { moving(rows).leader = -1; }, StuckCause::no_leader},
            {[](RowStore& rows) { rows.brokers.erase({3}); }, StuckCause::target_offline},
            {[](RowStore& rows) { rows.brokers[{3}].frozen = true; }, StuckCause::target_offline},
            {[](RowStore& rows) { rows.azs["3"].cut = true; }, StuckCause::target_cut_off},
            {[](RowStore& rows) { rows.brokers[{3}].volume_full = true; }, StuckCause::target_disk_full},
            {[](RowStore& rows) { moving(rows).move_stalled = true; }, StuckCause::no_progress},
            {[](RowStore& rows) {
                 moving(rows).move_stalled = true;
                 moving(rows).bytes_in_rate = 2'000;
             },
             StuckCause::throttle_too_low},
        };

        for (const auto& [disturb, cause] : cases) {
            RowStore rows = rows_with_a_move();
            disturb(rows);

            QCOMPARE(std::ranges::count(api::problems_of(rows), api::ProblemKind::reassignment_stuck,
                                        &api::Problem::kind),
                     1);
            QCOMPARE(api::ongoing_moves(rows).at(0).stuck->cause, cause);
        }
    }

    void a_copy_is_stalled_while_it_falls_behind() {
        constexpr std::int64_t patience_ms = api::CatchUpWatch::patience_ms;
        api::CatchUpWatch watch;
        watch.observe(100, 0);
        watch.observe(300, patience_ms - 1);
        QVERIFY(!watch.is_stalled());

        watch.observe(200, patience_ms);
        QVERIFY(watch.is_stalled());

        watch.observe(150, patience_ms + 1);
        QVERIFY(!watch.is_stalled());
    }
};

} // namespace reassignments_test

using reassignments_test::ReassignmentsTest;
RIPARIUM_TEST(ReassignmentsTest)
#include "reassignments_test.moc"
