// A plan as a whole: its commands, its brokers, its progress and its revert.
#include "engine/admin/plan_rig.h"
#include "engine/api/row_fixtures.h"
#include "support/test_program.h"

namespace plan_execution_test {

class PlanLifecycleTest : public QObject {
    Q_OBJECT

    static Rig removing_broker_1(int partitions = 1) {
        Rig rig(partitions);
        rig.plan.removed_brokers = {1};
        rig.start(partitions);
        rig.round();
        return rig;
    }

    static api::ClusterPlan revert_of(const Rig& rig) {
        return admin::revert_plan_of(rig.execution->record(), rig.placement);
    }

private slots:
    void a_command_is_refused_if_the_state_cannot_take_it() {
        const std::tuple<PlanState, admin::PlanControl, const char*> cases[] = {
            {PlanState::running, {Action::pause}, "accepted"},
            {PlanState::running, {Action::resume, api::PlanLimits{.throttle = -1}}, "cannot be negative"},
            {PlanState::paused, {Action::resume}, "accepted"},
            {PlanState::interrupted, {Action::resume}, "accepted"},
            {PlanState::interrupted, {Action::pause}, "Resume or cancel it"},
            {PlanState::cancelling, {Action::cancel}, "accepted"},
            {PlanState::cancelling, {Action::resume}, "being cancelled"},
            {PlanState::completed, {Action::cancel}, "No plan is in progress"},
        };

        for (const auto& [state, control, verdict] : cases) {
            const base::Result<> result = admin::check_control(state, control);
            VERIFY_CONTAINS(result ? std::string("accepted") : result.error().detail, verdict);
        }
    }

    void a_plan_that_has_ended_stays_as_it_is() {
        Rig rig(2);
        rig.start();
        rig.execution->apply({Action::cancel});
        rig.run_to_end();
        const api::PlanProgress ended = rig.progress();

        QVERIFY(rig.round().is_last);
        rig.execution->on_round_failed("No broker responds.");
        QCOMPARE(rig.progress(), ended);
    }

    void the_throttle_decides_which_partitions_are_nearly_empty() {
        constexpr std::int64_t many = PlanExecution::light_moves_per_slot;
        const struct {
            std::int64_t throttle, size, started;
        } cases[] = {{1'000'000, 1'000, many}, {1'000'000, 1'001, 1}, {0, 50'000, many}, {0, 50'001, 1}};

        for (const auto& it : cases) {
            Rig rig(50, it.size);
            rig.start();
            rig.execution->apply({Action::resume, api::PlanLimits{it.throttle, 1}});
            FOR_CASE(std::to_string(it.size), QCOMPARE(std::ssize(rig.round().start), it.started));
        }
    }

    // ---- brokers

    void a_paused_plan_neither_adds_nor_removes_a_broker() {
        Rig growing(0);
        growing.plan.added_brokers = {{7, "a"}};
        Rig shrinking(0);
        shrinking.plan.removed_brokers = {1};

        for (Rig* rig : {&growing, &shrinking}) {
            rig->start();
            rig->execution->apply({Action::pause});
            rig->round();
            QCOMPARE(std::ssize(rig->placement.brokers), 6);
            QCOMPARE(rig->progress().state, PlanState::paused);
        }
    }

    void a_new_broker_that_somebody_removes_is_not_added_again() {
        Rig rig(1);
        rig.plan.added_brokers = {{7, "a"}};
        rig.start();
        rig.round();
        rig.round();

        rig.remove_broker(7);
        VERIFY_EMPTY(rig.round().add_brokers);
    }

    void a_skipped_move_that_has_left_the_broker_does_not_keep_it() {
        void (*const cases[])(Rig&) = {
            [](Rig& rig) { rig.partition(0).topic_id = base::Uuid::metadata_topic(); },
            [](Rig& rig) { rig.reassign(0, {4, 5, 3}); },
        };

        for (const auto disturb : cases) {
            Rig rig = removing_broker_1();
            rig.finish_copies();
            disturb(rig);
            rig.add_partition(0);

            rig.run_to_end();
            QCOMPARE(rig.progress().moves_skipped, 1);
            QVERIFY(!rig.placement.find_broker(1));
        }
    }

    void a_partition_that_returns_to_a_leaving_broker_is_moved_again() {
        Rig rig = removing_broker_1();
        rig.finish_copies();
        rig.round();
        rig.partition(0).replicas = rig.partition(0).isr = {4, 2, 3, 1};

        rig.run_to_end();
        QCOMPARE(rig.progress().state, PlanState::completed);
        QCOMPARE(rig.progress().moves_done, 2);
    }

    void a_late_partition_blocks_the_removal_while_it_is_offline() {
        Rig rig = removing_broker_1();
        rig.add_partition(0).leader = -1;
        rig.run_to_end();
        QCOMPARE(rig.progress().state, PlanState::running);
        VERIFY_STARTS_WITH(rig.progress().detail, "orders-1 is offline");

        rig.partition(1).leader = 1;
        rig.run_to_end();
        QCOMPARE(rig.progress().state, PlanState::completed);
    }

    void a_late_partition_that_needs_every_broker_fails_the_plan() {
        Rig rig = removing_broker_1();
        Partition& wide = rig.add_partition(0);
        wide.replicas = wide.isr = {1, 2, 3, 4, 5, 6};

        rig.run_to_end();
        QCOMPARE(rig.progress().state, PlanState::failed);
        VERIFY_STARTS_WITH(rig.progress().detail, "Broker 1 was not removed. orders-1 has too few brokers");
    }

    void a_broker_is_drained_again_at_most_ten_times() {
        for (const auto& [late, state] : {std::pair(10, PlanState::completed), {11, PlanState::failed}}) {
            Rig rig = removing_broker_1();
            for (int round = 0; round < 100 && !api::has_ended(rig.progress().state); ++round) {
                rig.finish_copies();
                const bool is_empty = !api::contains(rig.placement.partitions.back().replicas, 1);
                if (is_empty && std::ssize(rig.placement.partitions) <= late) rig.add_partition(0);
                rig.round();
            }

            QCOMPARE(rig.progress().state, state);
        }
    }

    void only_a_broker_that_the_plan_empties_is_expected_to_be_empty() {
        Rig rig(1);
        rig.start();
        Partition& late = rig.add_partition(0);
        late.leader = 5;
        late.replicas = late.isr = {5, 3};

        rig.run_to_end();
        VERIFY_EMPTY(rig.progress().detail);
    }

    // ---- reverts

    void a_revert_leaves_out_elections_and_deleted_topics() {
        Rig rig(3);
        rig.partition(1).leader = 2;
        rig.plan.moves[1].to = {1, 2, 3};
        rig.start();
        rig.run_to_end();
        rig.placement.partitions.pop_back();

        const api::ClusterPlan revert = revert_of(rig);
        QCOMPARE(std::ssize(revert.moves), 1);
        QCOMPARE(revert.moves[0].key.partition, 0);
    }

    void a_revert_adds_only_the_brokers_that_the_plan_has_removed() {
        Rig rig(1);
        rig.plan.removed_brokers = {5};
        rig.start();
        VERIFY_EMPTY(revert_of(rig).added_brokers);

        rig.run_to_end();
        rig.remove_broker(1);
        QCOMPARE(revert_of(rig).added_brokers, (std::vector<api::NewBroker>{{5, "b"}}));
    }

    void a_revert_removes_the_added_brokers_that_nothing_else_needs() {
        Rig rig(1);
        rig.plan.added_brokers = {{7, "a"}, {8, "b"}};
        rig.plan.moves[0].to = {7, 8, 3};
        rig.start();
        rig.run_to_end();
        rig.add_partition(0).replicas = {1, 8, 3};

        QCOMPARE(revert_of(rig).removed_brokers, Ids{7});
    }

    // ---- progress

    void an_observation_has_the_progress_of_the_moves_that_report_it() {
        api::RowStore rows = row_fixtures::three_azs();
        for (const std::int32_t index : {0, 1})
            row_fixtures::put(rows, "orders", index, {1, 2}, {1}, 1).adding = {2};
        api::PartitionRow& measured = rows.partitions.begin()->second;
        measured.size = 100;
        measured.copies = {{2, 25, "/a"}};

        const auto copied = admin::observation_of(rows).copied;
        QCOMPARE(std::ssize(copied), 1);
        QCOMPARE(copied.at({"orders", 0}), 0.25);
    }

    void the_total_follows_a_growing_partition_and_ignores_a_size_of_zero() {
        Rig rig(1);
        rig.start();
        rig.round();

        for (const std::int64_t size : {2 * gigabyte, std::int64_t{0}}) {
            rig.partition(0).size = size;
            rig.round();
            QCOMPARE(rig.progress().bytes, 2 * gigabyte);
        }
    }

    void the_total_is_unknown_until_every_size_is_known() {
        Rig rig(2);
        rig.partition(0).size.reset();
        rig.start(2);
        rig.round();
        rig.copied[{"orders", 0}] = 0.5;
        rig.round();
        QCOMPARE(rig.progress().bytes, std::nullopt);

        rig.finish_copies();
        rig.partition(0).size = gigabyte;
        rig.round();
        QCOMPARE(rig.progress().bytes, 2 * gigabyte);
    }

    void a_finished_copy_counts_before_its_election_and_a_skipped_one_never() {
        Rig rig(2);
        rig.start();
        rig.round();
        rig.finish_copies();
        rig.placement.partitions.pop_back();

        rig.advance();
        rig.advance(PlanExecution::settle_ms);
        QCOMPARE(rig.progress().bytes, gigabyte);
        QCOMPARE(rig.progress().bytes_copied, gigabyte);
    }

    void the_time_left_needs_progress_within_the_last_2_to_30_seconds() {
        const struct {
            std::int64_t elapsed_ms;
            double copied;
            bool has_estimate;
        } cases[] = {{1'999, 0.5, false},
                     {2'000, 0.5, true},
                     {30'000, 0.5, true},
                     {30'001, 0.5, false},
                     {5'000, 0, false}};

        for (const auto& it : cases) {
            Rig rig(1);
            rig.start();
            rig.round();
            rig.copied[{"orders", 0}] = it.copied;

            rig.advance(it.elapsed_ms);
            FOR_CASE(std::to_string(it.elapsed_ms),
                     QCOMPARE(rig.progress().remaining_ms.has_value(), it.has_estimate));
        }
    }

    void only_a_plan_that_is_copying_freely_has_a_time_left() {
        const std::pair<const char*, void (*)(Rig&)> cases[] = {
            {"paused", [](Rig& rig) { rig.execution->apply({Action::pause}); }},
            {"blocked", [](Rig& rig) { rig.broker(4).is_live = false; }},
            {"electing", [](Rig& rig) { rig.finish_copies(); }},
        };

        for (const auto& [name, disturb] : cases) {
            Rig rig(1);
            rig.start();
            rig.round();
            disturb(rig);

            for (int second = 0; second < 4; ++second) {
                rig.copied[{"orders", 0}] += 0.125;
                rig.advance();
            }
            FOR_CASE(name, QCOMPARE(rig.progress().remaining_ms, std::nullopt));
        }
    }

    void empty_partitions_without_a_throttle_have_a_time_left() {
        Rig rig(400, 0);
        rig.start();
        rig.execution->apply({Action::resume, api::PlanLimits{.throttle = 0, .moves_per_broker = 1}});
        for (int second = 0; second < 4; ++second) {
            rig.round();
            rig.finish_copies();
        }

        QCOMPARE_GT(rig.progress().remaining_ms.value_or(0), 0);
    }
};

} // namespace plan_execution_test

using plan_execution_test::PlanLifecycleTest;
RIPARIUM_TEST(PlanLifecycleTest)
#include "plan_lifecycle_test.moc"
