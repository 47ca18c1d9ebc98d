#include "planner/planner_text.h"
#include "seeded_clusters.h"
#include "support/test_program.h"

using namespace api;
using namespace seeded;

class PlannerTextsTest : public QObject {
    Q_OBJECT
private slots:
    void a_running_plan_shows_its_phase_unless_it_is_blocked() {
        const std::pair<PlanProgress, const char*> cases[]{
            {{.phase = PlanPhase::adding_brokers}, "Adding brokers"},
            {{.phase = PlanPhase::moving_replicas}, "Moving replicas"},
            {{.phase = PlanPhase::electing_leaders}, "Electing leaders"},
            {{.phase = PlanPhase::removing_brokers}, "Removing brokers"},
            {{.is_blocked = true}, "Plan blocked"},
            {{.state = PlanState::paused, .is_blocked = true}, "Plan paused"},
        };
        for (const auto& [progress, text] : cases) QCOMPARE(plan_state_text(progress).english(), text);
    }

    void the_progress_leaves_out_what_is_zero_or_unknown() {
        const auto text_of = [](const PlanProgress& progress) {
            return Text::join(plan_progress_texts(progress), "; ").english();
        };

        QCOMPARE(text_of({.bytes = 0}), "");
        QCOMPARE(text_of({.moves = 4, .moves_done = 2}), "2 of 4 moves done");
        QCOMPARE(text_of({.moves = 1, .moves_skipped = 1}), "0 of 1 move done; 1 skipped");
        VERIFY_ENDS_WITH(text_of({.bytes = 50 * mb}), "of 50.0 MB copied");
        VERIFY_ENDS_WITH(text_of({.remaining_ms = 3'000}), " left");
    }

    void the_limits_show_the_throttle_that_the_brokers_have() {
        const std::pair<std::optional<std::int64_t>, const char*> cases[]{{std::nullopt, "50.0 MB/s"},
                                                                          {20 * mb, "20.0 MB/s"},
                                                                          {0, "no throttle"},
                                                                          {-1, "that Kafka hides"}};
        for (const auto& [actual, text] : cases)
            VERIFY_CONTAINS(plan_limits_text({.actual_throttle = actual}).english(), text);
    }

    void a_longer_estimate_is_rounded_up_more_coarsely() {
        for (const auto& [ms, shown] :
             {std::pair(0, 1'000), {1'001, 2'000}, {20'001, 25'000}, {120'001, 180'000}})
            QCOMPARE(rough_duration_text(ms).english(), Text::duration(shown).english());
    }

    void only_a_loss_that_may_stop_clients_is_described() {
        using enum Survival::Verdict;
        VERIFY_EMPTY(survival_text({.verdict = yes}));
        VERIFY_CONTAINS(survival_text({.verdict = unknown}).english(), "does not report enough");
        QCOMPARE(survival_text({.verdict = no, .az = "a", .loses_quorum = true}).english(),
                 "Without AZ a, the controllers lose their quorum.");
        QCOMPARE(survival_text({.verdict = no, .broker = 2, .failed_partitions = 3}).english(),
                 "Without broker 2, writes with acks=all fail in 3 partitions.");
    }

    void each_risk_of_a_plan_has_a_warning() {
        VERIFY_EMPTY(cost_warnings({}));
        VERIFY_CONTAINS(Text::join(cost_warnings({.is_throttle_too_low = true})).english(), "never finish");
        VERIFY_CONTAINS(Text::join(cost_warnings({.obstacle = Text::verbatim("No room.")})).english(),
                        "will not run this plan. No room.");
    }

    void no_work_remains_after_a_drain_that_has_reached_its_goal() {
        Cluster cluster("aa");
        cluster.add("t", {1});

        VERIFY_EMPTY(remaining_work_text(cluster, {.drained_brokers = {2, 7}}));
        VERIFY_EMPTY(remaining_work_text(cluster, {.drained_brokers = {1}, .drains_some_topics = true}));
    }

    void a_refused_rollback_says_which_old_replicas_are_missing() {
        Cluster cluster("aaaa");
        auto& partition = cluster.add("t", {1, 2, 3, 4});
        partition.min_insync_replicas = 3;
        partition.adding = {4};
        QVERIFY(!check_rollback(cluster, partition));

        const auto refusal = [&] {
            return refusal_text(check_rollback(cluster, partition).value()).english();
        };
        cluster.broker(2).is_live = false;
        VERIFY_CONTAINS(refusal(), "Bring broker 2 back in sync");

        partition.isr = {4};
        VERIFY_CONTAINS(refusal(), "none of its old replicas is in sync");
    }
};

RIPARIUM_TEST(PlannerTextsTest)
#include "texts_test.moc"
