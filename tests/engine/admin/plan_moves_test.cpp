// How the executor treats a move when the cluster does something unexpected.
#include "engine/admin/plan_rig.h"
#include "support/test_program.h"

namespace plan_execution_test {

class PlanMovesTest : public QObject {
    Q_OBJECT

    using Disturbance = void (*)(Rig&);

    /// Every partition is being copied from broker 1 to broker 4.
    static Rig copying(int partitions = 1) {
        Rig rig(partitions);
        rig.start(partitions);
        rig.round();
        return rig;
    }

    /// Broker 2 leads the only partition, and the plan elects broker 1.
    static Rig with_election() {
        Rig rig(1);
        rig.partition(0).leader = 2;
        rig.plan.moves[0].to = {1, 2, 3};
        rig.start();
        return rig;
    }

    static void fill_target_disk(Rig& rig) {
        rig.broker(4).log_dirs = {{"/a", 10 * gigabyte, 10 * gigabyte}};
    }

    static void replace_move(Rig& rig, const Ids& to) {
        Rig::settle(rig.partition(0), {4});
        rig.reassign(0, to);
    }

    static admin::MoveRejections rejected(kafka::ErrorCode code) {
        admin::MoveRejections rejections;
        rejections[{"orders", 0}] = base::Error(code);
        return rejections;
    }

private slots:
    void a_stuck_move_names_its_obstacle_however_long_it_waits() {
        const std::pair<Disturbance, const char*> cases[] = {
            {[](Rig& rig) { rig.partition(0).leader = -1; }, "there is no leader to copy from"},
            {[](Rig& rig) { rig.broker(4).is_disk_full = true; }, "the disk of broker 4 is full"},
            {[](Rig& rig) { rig.remove_broker(4); }, "broker 4 is offline"},
            {[](Rig& rig) { rig.broker(4).log_dirs = {{.error = "KAFKA_STORAGE_ERROR"}}; },
             "a log directory of broker 4 is offline"},
        };

        for (const auto& [disturb, obstacle] : cases) {
            Rig rig = copying();
            rig.copied[{"orders", 0}] = 0.5;
            disturb(rig);

            rig.advance();
            rig.advance(api::CatchUpWatch::patience_ms);
            VERIFY_CONTAINS(rig.progress().detail, obstacle);
        }
    }

    void a_slow_move_is_not_stuck_without_evidence() {
        const std::pair<const char*, Disturbance> cases[] = {
            {"unknown progress", [](Rig&) {}},
            {"broker 0 leads", [](Rig& rig) { rig.partition(0).leader = 0; }},
            {"another log directory has failed",
             [](Rig& rig) {
                 rig.broker(4).log_dirs = {{.path = "/a"}, {.path = "/b", .error = "KAFKA_STORAGE_ERROR"}};
                 rig.partition(0).copies = {{4, 0, "/a"}};
             }},
            {"every replica is in sync",
             [](Rig& rig) {
                 rig.partition(0).isr = {1, 2, 3, 4};
                 rig.copied[{"orders", 0}] = 1;
             }},
        };

        for (const auto& [name, disturb] : cases) {
            Rig rig = copying();
            disturb(rig);

            rig.advance();
            rig.advance(api::CatchUpWatch::patience_ms);
            FOR_CASE(name, VERIFY_EMPTY(rig.progress().detail));
        }
    }

    void a_move_is_skipped_only_when_a_surprise_has_lasted() {
        const Disturbance surprises[] = {
            [](Rig& rig) { rig.placement.partitions.clear(); },
            [](Rig& rig) { rig.partition(0).replicas = {1, 5, 3}; },
            [](Rig& rig) { rig.remove_broker(4); },
        };

        for (const Disturbance surprise : surprises) {
            Rig rig(1);
            rig.start();
            surprise(rig);

            rig.advance();
            rig.advance(PlanExecution::settle_ms - 1);
            QCOMPARE(rig.progress().moves_skipped, 0);

            rig.advance(1);
            QCOMPARE(rig.progress().moves_skipped, 1);
        }
    }

    void a_failed_round_blocks_the_plan_and_does_not_count_as_waiting() {
        Rig rig = copying();
        rig.placement.partitions.clear();
        rig.advance();

        rig.execution->on_round_failed("No broker responds.");
        QVERIFY(rig.progress().is_blocked);
        QCOMPARE(rig.progress().detail, "No broker responds.");

        rig.advance(PlanExecution::settle_ms);
        QCOMPARE(rig.progress().moves_skipped, 0);
    }

    void a_target_that_an_external_cluster_no_longer_lists_is_awaited() {
        Rig rig(1);
        rig.start();
        rig.placement.is_local = false;
        rig.remove_broker(4);

        rig.advance();
        rig.advance(PlanExecution::settle_ms);
        VERIFY_CONTAINS(rig.progress().detail, "broker 4, which is offline");
    }

    void a_completed_move_stays_done_when_its_topic_is_deleted() {
        Rig rig = copying(2);
        Rig::settle(rig.partition(1), {1});
        rig.partition(1).leader = 4;
        rig.round();

        rig.placement.partitions.pop_back();
        rig.advance();
        rig.advance(PlanExecution::settle_ms);
        QCOMPARE(rig.progress().moves_done, 1);
    }

    void a_move_that_the_controller_refuses_is_skipped_and_the_first_cause_is_shown() {
        Rig rig(2);
        rig.start();
        rig.advance();
        rig.execution->on_started(rejected(kafka::ErrorCode::invalid_replica_assignment));
        rig.placement.partitions.pop_back();

        rig.run_to_end();
        VERIFY_STARTS_WITH(rig.progress().detail, "2 moves were skipped. The controller refused orders-0");
    }

    void old_metadata_that_shows_a_dead_follower_does_not_free_a_slot() {
        Rig rig(2);
        rig.start();
        rig.broker(3).is_live = false;
        rig.partition(0).isr = {1, 2};
        rig.advance();
        rig.execution->on_started({});

        VERIFY_EMPTY(rig.advance().start);
    }

    void a_move_that_is_held_back_leaves_the_throttle_of_the_others() {
        Rig rig(2);
        rig.start();
        rig.round();
        rig.execution->apply({Action::resume, api::PlanLimits{.moves_per_broker = 2}});

        admin::PlanStep step = rig.advance();
        rig.execution->hold_back(step, "Not now.");
        QCOMPARE(std::ssize(step.copying), 1);
        QCOMPARE(step.copying[0].key.partition, 0);
    }

    // ---- other tools

    void beside_a_foreign_move_only_what_copies_nothing_starts() {
        const std::pair<Disturbance, const char*> cases[] = {
            {[](Rig& rig) { rig.placement.hidden_moves = 1; }, "reassigning a partition that ACLs hide"},
            {[](Rig& rig) { rig.reassign(2, {1, 5, 3}); }, "reassigning orders-2"},
            {[](Rig& rig) { rig.reassign(2, {1, 2}); }, "reassigning orders-2"},
        };

        for (const auto& [start_foreign_move, cause] : cases) {
            Rig rig(3);
            rig.plan.moves[1].to = {2, 1, 3};
            rig.start(5);
            start_foreign_move(rig);

            const admin::PlanStep step = rig.advance();
            QCOMPARE(std::ssize(step.start), 1);
            QCOMPARE(step.start[0].to, (Ids{2, 1, 3}));
            VERIFY_CONTAINS(rig.progress().detail, cause);
        }
    }

    void a_new_order_of_replicas_needs_no_throttle() {
        Rig rig(1);
        rig.plan.moves[0].to = {2, 1, 3};
        rig.start();

        VERIFY_EMPTY(rig.advance().copying);
        rig.execution->on_started({});
        VERIFY_EMPTY(rig.advance().copying);
    }

    void a_skipped_move_that_somebody_starts_again_is_theirs() {
        Rig rig = copying();
        Rig::settle(rig.partition(0), {4});
        rig.advance();
        rig.advance(PlanExecution::settle_ms);

        rig.reassign(0, {4, 2, 3});
        fill_target_disk(rig);
        rig.execution->apply({Action::cancel});
        VERIFY_EMPTY(rig.advance().cancel);
    }

    // ---- elections

    void an_election_reassigns_nothing_and_waits_while_the_plan_is_paused() {
        Rig rig = with_election();
        rig.execution->apply({Action::pause});
        VERIFY_EMPTY(rig.round().elect);

        rig.execution->apply({Action::resume});
        const admin::PlanStep step = rig.round();
        QCOMPARE(std::ssize(step.elect), 1);
        VERIFY_EMPTY(step.start);
    }

    void an_election_that_never_succeeds_leaves_the_plan_incomplete() {
        Rig rig = with_election();
        rig.advance();
        rig.advance(PlanExecution::election_timeout_ms);

        rig.run_to_end();
        QCOMPARE(rig.progress().state, PlanState::incomplete);
        VERIFY_CONTAINS(rig.progress().detail, "Broker 1 could not become the leader of orders-0");
    }

    void a_copy_whose_preferred_leader_cannot_lead_completes_with_a_note() {
        const Disturbance cases[] = {
            [](Rig& rig) { rig.partition(0).isr = {2, 3}; },
            [](Rig& rig) { rig.partition(0).replicas = {2, 4, 3}; },
        };

        for (const Disturbance disturb : cases) {
            Rig rig = copying();
            rig.finish_copies();
            rig.advance();
            disturb(rig);
            VERIFY_EMPTY(rig.advance().elect);

            rig.run_to_end();
            QCOMPARE(rig.progress().state, PlanState::completed);
            VERIFY_STARTS_WITH(rig.progress().detail, "Not every preferred leader could be elected");
        }
    }

    void a_new_replica_that_has_left_the_isr_does_not_hold_up_the_plan() {
        Rig rig = copying();
        rig.finish_copies();
        rig.partition(0).isr = {2, 3};

        rig.run_to_end();
        QCOMPARE(rig.progress().state, PlanState::completed);
    }

    // ---- disks

    void a_copy_reserves_space_only_on_the_broker_that_receives_it() {
        Rig rig(3);
        rig.plan.moves[1].to = {1, 5, 3};
        rig.partition(2).replicas = rig.partition(2).isr = {1, 5, 6};
        rig.plan.moves[2].to = {1, 2, 6};
        for (const std::int32_t id : {2, 4, 5})
            rig.broker(id).log_dirs = {{"/a", 15 * gigabyte / 2, 10 * gigabyte}};
        rig.start(5);

        QCOMPARE(std::ssize(rig.round().start), 3);
    }

    void a_full_disk_rolls_back_only_the_plans_own_copy_that_still_writes_to_it() {
        const std::pair<const char*, Disturbance> cases[] = {
            {"dead broker", [](Rig& rig) { rig.broker(4).is_live = false; }},
            {"in sync", [](Rig& rig) { rig.partition(0).isr = {1, 2, 3, 4}; }},
            {"deleted", [](Rig& rig) { rig.placement.partitions.clear(); }},
            {"replaced", [](Rig& rig) { replace_move(rig, {1, 4, 3}); }},
        };

        for (const auto& [name, disturb] : cases) {
            Rig rig = copying();
            fill_target_disk(rig);
            disturb(rig);
            FOR_CASE(name, VERIFY_EMPTY(rig.advance().cancel));
        }
    }

    void a_copy_that_would_fill_a_disk_is_rolled_back_once_and_nothing_else_starts() {
        for (const Action action : {Action::resume, Action::cancel}) {
            Rig rig(2);
            rig.plan.moves[1].to = {1, 5, 3};
            rig.start();
            rig.round();
            fill_target_disk(rig);
            rig.execution->apply({action, api::PlanLimits()});

            const admin::PlanStep step = rig.advance();
            QCOMPARE(std::ssize(step.cancel), 1);
            QCOMPARE(step.throttle, api::PlanLimits().throttle);
            VERIFY_EMPTY(step.start);
        }
    }

    void a_copy_that_would_fill_a_disk_and_has_to_stay_is_nearly_stopped() {
        for (const Action action : {Action::resume, Action::cancel}) {
            Rig rig(1);
            rig.plan.moves[0].to = {4, 5, 3};
            rig.start();
            rig.round();
            rig.partition(0).isr = {1, 5};
            fill_target_disk(rig);
            rig.execution->apply({action});

            const admin::PlanStep step = rig.advance();
            VERIFY_EMPTY(step.cancel);
            QCOMPARE_LE(step.throttle, 1'000);
        }
    }

    // ---- cancellations

    void a_safe_cancellation_is_not_blocked_and_ends_once_the_order_is_restored() {
        Rig rig = copying();
        rig.execution->apply({Action::cancel});
        rig.round();
        QVERIFY(!rig.progress().is_blocked);
        QVERIFY(!rig.progress().awaits_safe_rollback);

        QCOMPARE(std::ssize(rig.round().restore), 1);
        QVERIFY(rig.round().is_last);
    }

    void a_cancellation_skips_a_move_that_was_deleted_or_replaced() {
        const Disturbance cases[] = {
            [](Rig& rig) { rig.placement.partitions.clear(); },
            [](Rig& rig) { replace_move(rig, {1, 5, 3}); },
        };

        for (const Disturbance disturb : cases) {
            Rig rig = copying();
            disturb(rig);
            rig.execution->apply({Action::cancel});

            rig.run_to_end();
            QCOMPARE(rig.progress().state, PlanState::cancelled);
            QCOMPARE(rig.progress().moves_skipped, 1);
        }
    }

    void a_reassignment_that_has_ended_is_not_cancelled() {
        Rig rig = copying();
        rig.finish_copies();
        rig.partition(0).isr = {2, 3};

        rig.execution->apply({Action::cancel});
        VERIFY_EMPTY(rig.advance().cancel);
    }

    void the_order_is_restored_only_when_the_old_replicas_are_back() {
        const std::pair<const char*, Disturbance> cases[] = {
            {"old metadata", [](Rig&) {}},
            {"other replicas", [](Rig& rig) { Rig::settle(rig.partition(0), {2}); }},
        };

        for (const auto& [name, disturb] : cases) {
            Rig rig(1);
            rig.plan.moves[0].to = {1, 2};
            rig.start();
            rig.round();
            rig.execution->apply({Action::cancel});
            rig.advance();
            rig.execution->on_cancelled({});
            disturb(rig);

            const admin::PlanStep step = rig.advance();
            FOR_CASE(name, VERIFY_EMPTY(step.restore));
            FOR_CASE(name, QVERIFY(!step.is_last));
        }
    }

    void a_refused_cancellation_is_repeated_and_blocks_unless_the_move_had_ended() {
        using enum kafka::ErrorCode;

        for (const kafka::ErrorCode code : {invalid_replica_assignment, no_reassignment_in_progress}) {
            Rig rig = copying();
            rig.execution->apply({Action::cancel});
            rig.advance();
            rig.execution->on_cancelled(rejected(code));

            QCOMPARE(rig.progress().is_blocked, code == invalid_replica_assignment);
            QCOMPARE(std::ssize(rig.advance().cancel), 1);
        }
    }
};

} // namespace plan_execution_test

using plan_execution_test::PlanMovesTest;
RIPARIUM_TEST(PlanMovesTest)
#include "plan_moves_test.moc"
