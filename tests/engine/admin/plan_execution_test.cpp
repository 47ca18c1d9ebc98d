#include "engine/admin/plan_rig.h"
#include "support/test_program.h"

namespace plan_execution_test {

/// Each broker has an empty disk of 10 GB, and each partition grows at this rate.
Rig external_rig(int partitions, double bytes_in_rate) {
    Rig rig(partitions);
    rig.placement.is_local = false;
    for (api::Placement::Broker& broker : rig.placement.brokers) broker.log_dirs = {{"/a", 0, 10 * gigabyte}};
    for (Partition& partition : rig.placement.partitions) partition.bytes_in_rate = bytes_in_rate;
    return rig;
}

class PlanExecutionTest : public QObject {
    Q_OBJECT

private slots:
    void a_batch_is_limited_by_the_replicas_that_a_broker_copies() {
        const struct {
            std::optional<std::int64_t> size;
            Ids to;
            std::int32_t limit;
            std::int64_t started;
        } cases[] = {
            {gigabyte, {4, 2, 3}, 5, 5}, {std::nullopt, {4, 2, 3}, 5, 5}, // Unknown is not empty.
            {gigabyte, {4, 5, 3}, 5, 2}, // The leader sends two replicas for each.
            {gigabyte, {4, 5, 6}, 1, 1}, // An idle broker takes any move.
            {0, {4, 2, 3}, 5, 200},      {gigabyte, {2, 1, 3}, 1, 1'000}, // Nothing is copied.
        };

        for (const auto& it : cases) {
            Rig rig(1'200, it.size);
            for (api::PartitionMove& move : rig.plan.moves) move.to = it.to;
            rig.start(it.limit);
            QCOMPARE(std::ssize(rig.round().start), it.started);
            VERIFY_EMPTY(rig.round().start);
        }
    }

    void thousands_of_empty_partitions_take_few_rounds_and_get_their_preferred_leaders() {
        Rig rig(3'000, 0);
        rig.start(5);

        QCOMPARE_LT(rig.run_to_end(), 20);
        QCOMPARE(rig.progress().state, PlanState::completed);
        QCOMPARE(std::ranges::count(rig.placement.partitions, 4, &Partition::leader), 3'000);
    }

    void a_move_that_became_impossible_is_skipped_and_leaves_the_plan_incomplete() {
        const std::pair<void (*)(Rig&), const char*> cases[] = {
            {[](Rig& rig) { rig.placement.partitions.pop_back(); }, "orders-2 was deleted."},
            {[](Rig& rig) { rig.partition(2).topic_id = base::Uuid::metadata_topic(); }, "created again"},
            {[](Rig& rig) { rig.reassign(2, {1, 5, 3}); }, "orders-2"},
            {[](Rig& rig) { rig.reassign(0, {1, 5, 3}); }, "orders-0 was cancelled or replaced"},
            {[](Rig& rig) { Rig::settle(rig.partition(0), {4}); }, "orders-0 was cancelled or replaced"},
        };

        for (const auto& [disturb, cause] : cases) {
            Rig rig(3);
            rig.start();
            rig.round();
            disturb(rig);
            rig.run_to_end();

            VERIFY_CONTAINS(rig.progress().detail, cause);
            QCOMPARE(rig.progress().state, PlanState::incomplete);
            QCOMPARE(rig.progress().moves_done, 2);
        }
    }

    void old_metadata_neither_skips_a_move_nor_frees_its_slot() {
        Rig rig(2);
        rig.start();
        const api::Placement before = rig.placement;
        rig.round();

        VERIFY_EMPTY(rig.execution->advance({before, {}}, rig.now_ms).start);
        rig.run_to_end();
        QCOMPARE(rig.progress().state, PlanState::completed);
    }

    void a_dead_target_waits_while_other_moves_go_on() {
        Rig rig(3);
        rig.plan.moves[2].to = {1, 5, 3};
        rig.start();
        rig.round();

        rig.placement.brokers[3].is_live = false;
        QCOMPARE(rig.round().start.at(0).key.partition, 2);
        Rig::settle(rig.partition(2), {2});
        for (int second = 0; second < 100; ++second) VERIFY_EMPTY(rig.round().start);
        VERIFY_CONTAINS(rig.progress().detail, "orders-0 is stuck: broker 4 is offline");

        rig.placement.brokers[3].is_live = true;
        rig.run_to_end();
        QCOMPARE(rig.progress().state, PlanState::completed);
    }

    void a_plan_continues_from_its_first_record_after_any_round() {
        for (int rounds = 0; rounds < 8; ++rounds) {
            Rig rig(3);
            rig.start();
            const std::string saved = admin::journal_text(rig.execution->record());
            QCOMPARE(admin::journal_text(*admin::parse_plan_record(saved)), saved);

            std::int64_t started = 0;
            for (int round = 0; round < 20; ++round) {
                if (round == rounds) rig.execution.emplace(*admin::parse_plan_record(saved));
                if (round % 2 == 0) rig.finish_copies();
                started += std::ssize(rig.round().start);
            }

            QCOMPARE(rig.progress().state, PlanState::completed);
            QCOMPARE(started, 3);
        }
    }

    void an_inconsistent_journal_is_refused() {
        using Record = admin::PlanRecord;
        const std::vector<void (*)(Record&)> damages{
            [](Record& it) { it.status.moves.clear(); },
            [](Record& it) { it.status.moves[0] = admin::MoveState{'x'}; },
            [](Record& it) { it.plan.moves[0].to.clear(); },
            [](Record& it) { it.status.progress.limits.moves_per_broker = 0; },
        };

        Rig rig(1);
        rig.start();
        for (const auto damage : damages) {
            Record record = rig.execution->record();
            damage(record);
            QVERIFY(!admin::parse_plan_record(admin::journal_text(record)));
        }
        QVERIFY(!admin::parse_plan_record("{}"));
    }

    void a_paused_plan_starts_nothing_and_needs_no_throttle_once_idle() {
        Rig rig(3);
        rig.start();
        rig.round();

        rig.execution->apply({Action::pause});
        QCOMPARE(std::ssize(rig.round().copying), 1);
        rig.finish_copies();
        VERIFY_EMPTY(rig.round().copying);

        rig.execution->apply({Action::resume, api::PlanLimits{.moves_per_broker = 2}});
        QCOMPARE(std::ssize(rig.round().start), 2);
    }

    void a_cancellation_restores_only_its_own_moves_and_a_revert_only_completed_ones() {
        Rig rig(3);
        rig.start(3);
        rig.round();
        Rig::settle(rig.partition(0), {1});
        rig.reassign(2, {1, 5, 3});

        rig.execution->apply({Action::cancel});
        rig.execution->apply({Action::resume});
        rig.run_to_end();
        QCOMPARE(rig.progress().state, PlanState::cancelled);
        QCOMPARE(rig.partition(1).replicas, (Ids{1, 2, 3}));
        QCOMPARE(rig.partition(2).replicas, (Ids{1, 5, 3}));

        const api::ClusterPlan revert = admin::revert_plan_of(rig.execution->record(), rig.placement);
        QCOMPARE(std::ssize(revert.moves), 1);
        QCOMPARE(revert.moves[0].to, (Ids{1, 2, 3}));
    }

    void a_cancellation_waits_until_enough_old_replicas_are_in_sync() {
        Rig rig(1);
        rig.plan.moves[0].to = {4, 5, 6};
        rig.start();
        rig.round();
        rig.partition(0).leader = 4;
        rig.partition(0).isr = {4};

        rig.execution->apply({Action::cancel});
        VERIFY_EMPTY(rig.round().cancel);
        VERIFY_CONTAINS(rig.progress().detail, "none of its old replicas is in sync");

        rig.partition(0).isr = {4, 1};
        VERIFY_EMPTY(rig.round().cancel);
        VERIFY_CONTAINS(rig.progress().detail, "below min.insync.replicas");

        rig.partition(0).isr = {4, 1, 2};
        QCOMPARE(std::ssize(rig.round().cancel), 1);
    }

    void a_cancellation_whose_response_was_lost_still_restores_the_order() {
        Rig rig(1);
        rig.start();
        rig.round();
        rig.execution->apply({Action::cancel});
        Rig::settle(rig.partition(0), {4});

        rig.run_to_end();
        QCOMPARE(rig.partition(0).replicas, (Ids{1, 2, 3}));
        QCOMPARE(rig.progress().moves_skipped, 0);
    }

    void a_copy_is_rolled_back_before_it_fills_its_own_volume() {
        Rig rig(1);
        std::vector<api::LogDirRow>& log_dirs = rig.placement.brokers[3].log_dirs;
        log_dirs = {{"/a", 0, 10 * gigabyte}, {"/b", 0, 10 * gigabyte}};
        rig.start();
        rig.round();
        rig.partition(0).copies = {{4, 0, "/a"}};
        rig.placement.brokers[3].incoming_bytes = gigabyte;

        log_dirs[1].used = 9 * gigabyte;
        VERIFY_EMPTY(rig.round().cancel);

        std::swap(log_dirs[0].used, log_dirs[1].used);
        QCOMPARE(std::ssize(rig.round().cancel), 1);

        rig.placement.brokers[3].incoming_bytes = 0;
        rig.run_to_end();
        QCOMPARE(rig.progress().state, PlanState::incomplete);
        VERIFY_CONTAINS(rig.progress().detail, "orders-0 would fill /a of broker 4");
    }

    void an_external_move_starts_only_if_it_fits_at_its_growth() {
        // Broker 1 sends new records to three brokers, which leaves 20 MB/s for the copy. It gains 800 MB.
        Rig rig = external_rig(1, 10e6);
        rig.broker(4).log_dirs[0].used = 75 * gigabyte / 10;
        rig.start();
        VERIFY_EMPTY(rig.round().start);
        VERIFY_CONTAINS(rig.progress().detail, "orders-0 would fill the disk of broker 4 beyond 90%");

        rig.execution->apply({Action::resume, api::PlanLimits{.throttle = gigabyte}});
        QCOMPARE(std::ssize(rig.round().start), 1);
    }

    void a_copy_that_would_never_finish_does_not_start_in_a_pause_of_its_producers() {
        Rig rig = external_rig(1, 100e6);
        rig.start();
        VERIFY_EMPTY(rig.round().start);
        VERIFY_CONTAINS(rig.progress().detail, "would never finish");

        rig.partition(0).bytes_in_rate = 0;
        VERIFY_EMPTY(rig.round().start);
        QCOMPARE(std::ssize(rig.advance(60'000).start), 1);
    }

    void growing_copies_that_cannot_share_a_throttle_take_turns() {
        Rig rig = external_rig(2, 10e6);
        rig.plan.moves[1].to = {1, 5, 3};
        rig.start(5);
        QCOMPARE(std::ssize(rig.round().start), 1);
        VERIFY_EMPTY(rig.round().start);
        QVERIFY(!rig.progress().is_blocked);

        rig.run_to_end();
        QCOMPARE(rig.progress().state, PlanState::completed);
    }

    void brokers_that_may_share_a_disk_do_not_fill_it_together() {
        for (const bool is_shared : {true, false}) {
            Rig rig = external_rig(2, 0);
            rig.plan.moves[1].to = {1, 5, 3};
            rig.broker(4).log_dirs[0].used = 75 * gigabyte / 10;
            rig.broker(5).log_dirs[0].used = (is_shared ? 76 : 70) * gigabyte / 10;
            rig.start(5);

            QCOMPARE(std::ssize(rig.round().start), is_shared ? 1 : 2);
            VERIFY_EMPTY(rig.round().start);
        }
    }

    void a_move_with_two_new_replicas_on_one_disk_must_fit_twice() {
        Rig rig = external_rig(1, 0);
        rig.plan.moves[0].to = {4, 5, 3};
        rig.broker(4).log_dirs[0].used = rig.broker(5).log_dirs[0].used = 75 * gigabyte / 10;
        rig.start(5);

        VERIFY_EMPTY(rig.round().start);
        VERIFY_CONTAINS(rig.progress().detail, "shares that disk");

        // One disk could not hold the logs of both brokers.
        rig.broker(4).in_sync_bytes = rig.broker(5).in_sync_bytes = 7 * gigabyte;
        QCOMPARE(std::ssize(rig.round().start), 1);
    }

    void a_lower_throttle_rolls_back_a_copy_only_if_it_no_longer_fits() {
        Rig rig = external_rig(1, 1e6);
        rig.start();
        QCOMPARE(std::ssize(rig.round().start), 1);

        rig.execution->apply({Action::resume, api::PlanLimits{.throttle = 10'000'000}});
        VERIFY_EMPTY(rig.round().cancel);

        rig.execution->apply({Action::resume, api::PlanLimits{.throttle = 3'000'000}});
        QCOMPARE(std::ssize(rig.round().cancel), 1);
        for (int round = 0; round < 3; ++round) VERIFY_EMPTY(rig.round().start);
        VERIFY_CONTAINS(rig.progress().detail, "would never finish");
    }

    void a_lower_throttle_leaves_the_copies_that_fit_without_the_growing_one() {
        Rig rig = external_rig(3, 0);
        rig.partition(1).bytes_in_rate = 1e6;
        rig.start(5);
        QCOMPARE(std::ssize(rig.round().start), 3);

        rig.execution->apply({Action::resume, api::PlanLimits{.throttle = 3'000'000}});
        const admin::PlanStep step = rig.round();
        QCOMPARE(std::ssize(step.cancel), 1);
        QCOMPARE(step.cancel[0].partition, 1);
        VERIFY_EMPTY(rig.round().cancel);
    }

    void a_lower_or_hidden_default_rate_holds_back_a_growing_copy() {
        const std::pair<std::int64_t, const char*> cases[]{{1'000, "would never finish"},
                                                           {api::unknown_throttle, "default throttle rate"}};
        for (const auto& [rate, cause] : cases) {
            Rig rig = external_rig(1, 1e6);
            rig.start();

            VERIFY_EMPTY(rig.execution->advance({rig.placement, {}, rate}, 0).start);
            VERIFY_CONTAINS(rig.progress().detail, cause);
        }
    }

    void only_an_empty_partition_moves_to_a_broker_that_reports_no_free_space() {
        Rig rig = external_rig(2, 0);
        rig.partition(1).size = 0;
        rig.broker(4).log_dirs = {};
        rig.start(5);

        QCOMPARE(rig.round().start.at(0).key.partition, 1);
        VERIFY_CONTAINS(rig.progress().detail, "orders-0 may not fit on broker 4, which does not report");
    }

    void a_time_left_that_has_proved_too_short_is_withdrawn() {
        Rig rig(1, 1'000'000);
        rig.start();
        rig.execution->apply({Action::resume, api::PlanLimits{.throttle = 10'000}});
        rig.round();
        rig.copied[{"orders", 0}] = 0.97;
        for (int second = 0; second < 3; ++second) rig.round();
        QCOMPARE(rig.progress().remaining_ms.value_or(0) / 1'000, 3);

        for (int second = 0; second < 3; ++second) rig.round();
        QCOMPARE(rig.progress().remaining_ms, std::nullopt);
    }

    void a_move_is_repeated_after_a_retriable_error() {
        Rig rig(1);
        rig.start();
        const admin::PlanStep step = rig.execution->advance({rig.placement, {}}, rig.now_ms);

        admin::MoveRejections rejections;
        rejections[step.start.at(0).key] = base::Error(kafka::ErrorCode::request_timed_out);
        rig.execution->on_started(rejections);
        rig.run_to_end();
        QCOMPARE(rig.progress().state, PlanState::completed);
    }

    void an_outdated_size_of_the_new_leader_does_not_shrink_the_copied_bytes() {
        Rig rig(1);
        rig.start();
        rig.round();
        rig.finish_copies();
        rig.partition(0).size = gigabyte / 2;

        rig.run_to_end();
        QCOMPARE(rig.progress().bytes_copied, gigabyte);
    }

    void a_first_burst_does_not_promise_more_than_the_throttle_allows() {
        Rig rig(2);
        rig.start();
        rig.round();
        rig.copied[{"orders", 0}] = 0.5;
        for (int second = 0; second < 3; ++second) rig.round();

        QCOMPARE(rig.progress().remaining_ms.value_or(0), 30'000);
    }

    void the_time_left_follows_the_copy_until_it_stalls() {
        Rig rig(2);
        rig.start();
        rig.execution->apply({Action::resume, api::PlanLimits{.throttle = 0, .moves_per_broker = 1}});
        rig.round();
        for (int second = 0; second < 4; ++second) {
            rig.copied[{"orders", 0}] += 0.125;
            rig.round();
        }
        QCOMPARE(rig.progress().bytes_copied, gigabyte / 2);
        QCOMPARE(rig.progress().remaining_ms.value_or(0) / 1'000, 12);

        rig.now_ms += api::CatchUpWatch::patience_ms;
        rig.round();
        QVERIFY(!rig.progress().remaining_ms);
        VERIFY_CONTAINS(rig.progress().detail, "broker 4 is not catching up");
    }

    void small_partitions_that_go_first_do_not_inflate_the_time_left() {
        Rig rig(2'000, 1);
        rig.partition(1'999).size = 20'000'000;
        rig.start(5);
        for (int second = 0; second < 5; ++second) {
            rig.round();
            rig.finish_copies();
        }

        QCOMPARE_LT(rig.progress().remaining_ms.value_or(INT64_MAX), 20'000);
    }

    void brokers_are_added_first_and_removed_when_a_late_partition_has_left_too() {
        Rig rig(1);
        rig.plan.added_brokers = {{7, "a"}, {8, "b"}};
        rig.plan.removed_brokers = {1};
        rig.start();

        const admin::PlanStep first = rig.round();
        QCOMPARE(std::ssize(first.add_brokers), 2);
        VERIFY_EMPTY(first.start);

        rig.add_partition(0);
        rig.run_to_end();
        QCOMPARE(rig.progress().state, PlanState::completed);
        QCOMPARE(rig.progress().moves_done, 2);
        QVERIFY(!rig.placement.find_broker(1));
    }

    void a_broker_whose_move_was_rolled_back_is_kept() {
        Rig rig(1);
        rig.plan.removed_brokers = {1};
        rig.start();
        rig.round();
        Rig::settle(rig.partition(0), {4});

        rig.run_to_end();
        VERIFY_STARTS_WITH(rig.progress().detail, "Broker 1 was not removed");
        QVERIFY(rig.placement.find_broker(1));
    }

    void a_drained_broker_that_got_a_new_partition_is_reported() {
        Rig rig(1);
        rig.start();
        rig.add_partition(0);

        rig.run_to_end();
        VERIFY_STARTS_WITH(rig.progress().detail, "Broker 1 is not empty");
    }
};

} // namespace plan_execution_test

using plan_execution_test::PlanExecutionTest;
RIPARIUM_TEST(PlanExecutionTest)
#include "plan_execution_test.moc"
