// The requests that a plan sends, in which order, and what it does when one fails.
#include "session/admin/plans/plan_rounds.h"

#include "engine/admin/scripted_controller.h"
#include "engine/api/row_fixtures.h"
#include "support/test_program.h"

namespace plan_rounds_test {

using Action = admin::PlanControl::Action;
using Ids = std::vector<std::int32_t>;
using kafka::ErrorCode;

/// orders-0 and orders-1 are on brokers 1, 2 and 3. The plan moves orders-0 from broker 1 to broker 4.
struct Cluster : ScriptedController {
    Cluster() {
        rows.brokers[{4}] = rows.brokers[{1}];
        rows.brokers[{4}].id = 4;
        for (const std::int32_t index : {0, 1}) show(index, {1, 2, 3}, 1);
        command.plan.moves = {{.key = {"orders", 0}, .to = {4, 2, 3}}};

        plan.reader = [this](client::ClusterClient&, const api::ClusterPlan&, bool is_sweep) {
            return read_rows(is_sweep);
        };
    }

    client::Awaitable<base::Result<api::RowStore>> read_rows(bool is_sweep) {
        was_sweep = is_sweep;
        if (!is_readable) co_return base::Error(ErrorCode::network_exception);
        co_return rows;
    }

    api::PartitionRow& show(std::int32_t index, const Ids& replicas, std::int32_t leader) {
        return row_fixtures::put(rows, "orders", index, replicas, replicas, leader);
    }

    api::PartitionRow& show_moving(std::int32_t index) {
        api::PartitionRow& row = show(index, {4, 2, 3, 1}, 1);
        row.isr = {1, 2, 3};
        row.adding = {4};
        row.removing = {1};
        return row;
    }

    void deny(Request request) { errors[request] = ErrorCode::cluster_authorization_failed; }

    base::Result<> prepare() { return run(admin::prepare_plan(client(), plan, command, 1)); }
    base::Result<> round() { return run(admin::run_plan_round(client(), plan)); }
    base::Result<> remove_throttle() { return run(admin::remove_plan_throttle(client(), plan)); }

    /// Runs the plan until the rows show its moves.
    base::Result<> start() {
        if (const base::Result<> prepared = prepare(); !prepared) return prepared;

        const base::Result<> started = round();
        for (const api::PartitionMove& move : command.plan.moves) show_moving(move.key.partition);
        return started;
    }

    base::Result<> cancel(const Ids& indexes) {
        api::CancelReassignments cancellation;
        for (const std::int32_t index : indexes) cancellation.partitions.push_back({"orders", index});
        return run(admin::cancel_reassignments(client(), plan, cancellation));
    }

    api::RowStore rows = row_fixtures::three_azs();
    api::ExecutePlan command;
    admin::PlanRun plan;
    bool is_readable = true;
    bool was_sweep = false;
};

class PlanRoundsTest : public QObject {
    Q_OBJECT

    using Disturbance = void (*)(Cluster&);

private slots:
    void a_plan_that_cannot_run_is_refused_before_it_changes_anything() {
        const std::pair<Disturbance, const char*> cases[] = {
            {[](Cluster& it) { it.deny(Request::reassign); }, "needs the permission Alter on the cluster"},
            {[](Cluster& it) { it.deny(Request::alter_configs); }, "throttle cannot be changed"},
            {[](Cluster& it) { it.is_readable = false; }, "state cannot be read"},
            {[](Cluster& it) { it.rows.partitions.clear(); }, "orders-0 does not exist"},
            {[](Cluster& it) { it.show_moving(1); }, "Another tool or machine is reassigning orders-1"},
        };

        for (const auto& [disturb, error] : cases) {
            Cluster cluster;
            disturb(cluster);

            VERIFY_FAILS_WITH(cluster.prepare(), error);
            QCOMPARE(cluster.changes, Changes{"reassign"});
            QVERIFY(!cluster.plan.execution);
        }
    }

    void a_plan_that_copies_nothing_may_run_beside_a_foreign_move() {
        Cluster cluster;
        cluster.command.plan.moves[0].to = {2, 1, 3};
        cluster.show_moving(1);

        QVERIFY(cluster.prepare());
        QVERIFY(cluster.round());
        QCOMPARE(cluster.changes, Changes{"reassign orders-0 to 2,1,3"});
    }

    void a_local_cluster_supplies_its_state_and_needs_no_check_of_the_permission() {
        Cluster cluster;
        cluster.plan.reader = nullptr;
        cluster.plan.cluster = admin::observation_of(cluster.rows);

        QVERIFY(cluster.prepare());
        VERIFY_EMPTY(cluster.changes);
    }

    void every_partition_is_read_once_in_30_seconds() {
        Cluster cluster;
        for (const auto& [now_ms, is_sweep] :
             {std::pair(0, true), {29'999, false}, {30'000, true}, {30'001, false}}) {
            cluster.plan.now_ms = now_ms;
            QVERIFY(
                cluster.run(admin::observe_cluster(cluster.client(), cluster.plan, cluster.command.plan)));
            FOR_CASE(std::to_string(now_ms), QCOMPARE(cluster.was_sweep, is_sweep));
        }
    }

    void a_move_is_throttled_before_it_starts_and_gets_its_leader_when_it_has_ended() {
        Cluster cluster;
        QVERIFY(cluster.start());
        QCOMPARE(cluster.changes, (Changes{"configs", "reassign orders-0 to 4,2,3"}));
        QCOMPARE(cluster.configs["4"][admin::throttle_rate_keys[1]], "50000000");

        QVERIFY(cluster.round());
        VERIFY_EMPTY(cluster.changes);

        cluster.show(0, {4, 2, 3}, 2);
        QVERIFY(cluster.round());
        QCOMPARE(cluster.changes, (Changes{"elect orders-0", "configs"}));
        VERIFY_EMPTY(cluster.configs);

        cluster.show(0, {4, 2, 3}, 4);
        QVERIFY(cluster.round());
        QVERIFY(cluster.plan.step.is_last);
    }

    void a_round_fails_at_the_first_error_and_starts_no_move_without_its_throttle() {
        const std::pair<Disturbance, const char*> cases[] = {
            {[](Cluster& it) { it.is_readable = false; }, "state cannot be read"},
            {[](Cluster& it) { it.deny(Request::describe_configs); }, "throttle cannot be changed"},
            {[](Cluster& it) { it.deny(Request::alter_configs); }, "needs the permission AlterConfigs"},
            {[](Cluster& it) { it.deny(Request::reassign); }, "needs the permission Alter on"},
        };

        for (const auto& [disturb, error] : cases) {
            Cluster cluster;
            QVERIFY(cluster.prepare());
            disturb(cluster);

            VERIFY_FAILS_WITH(cluster.round(), error);
            QCOMPARE(cluster.plan.execution->progress().moves_in_progress, 0);
        }
    }

    void a_cancelled_plan_rolls_back_and_then_restores_the_order() {
        Cluster cluster;
        QVERIFY(cluster.start());
        cluster.plan.execution->apply({Action::cancel});

        cluster.deny(Request::reassign);
        VERIFY_FAILS_WITH(cluster.round(), "needs the permission Alter");
        cluster.errors.clear();
        QVERIFY(cluster.round());
        QCOMPARE(cluster.changes, Changes{"reassign orders-0 back"});

        cluster.show(0, {2, 3, 1}, 1);
        cluster.deny(Request::reassign);
        VERIFY_FAILS_WITH(cluster.round(), "needs the permission Alter");
        cluster.errors.clear();
        QVERIFY(cluster.round());
        QCOMPARE(cluster.changes, (Changes{"reassign orders-0 to 1,2,3", "configs"}));
    }

    void a_pause_during_a_round_stops_its_moves() {
        Cluster cluster;
        QVERIFY(cluster.prepare());
        cluster.before_response[Request::alter_configs] = [&] {
            cluster.plan.execution->apply({Action::pause});
        };

        QVERIFY(cluster.round());
        QCOMPARE(cluster.changes, Changes{"configs"});
    }

    void an_abandoned_round_neither_throttles_nor_starts_a_move() {
        Cluster cluster;
        QVERIFY(cluster.prepare());
        cluster.before_response[Request::describe_configs] = [&] { cluster.plan.is_abandoned = true; };

        VERIFY_FAILS_WITH(cluster.round(), "cancelled");
        VERIFY_EMPTY(cluster.changes);
    }

    void an_abandoned_round_restores_no_order() {
        Cluster cluster;
        cluster.command.plan.moves.push_back({.key = {"orders", 1}, .to = {4, 2, 3}});
        QVERIFY(cluster.start());
        cluster.plan.execution->apply({Action::cancel});
        cluster.partition_errors[1] = ErrorCode::invalid_replica_assignment;
        QVERIFY(cluster.round());

        cluster.show(0, {2, 3, 1}, 1);
        cluster.before_response[Request::reassign] = [&] { cluster.plan.is_abandoned = true; };
        VERIFY_FAILS_WITH(cluster.round(), "cancelled");
        QCOMPARE(cluster.changes, Changes{"reassign orders-1 back"});
    }

    // ---- the throttle

    void a_foreign_throttle_holds_back_a_new_move() {
        Cluster cluster;
        QVERIFY(cluster.prepare());
        cluster.configs["4"][admin::throttle_rate_keys[0]] = "777";

        QVERIFY(cluster.round());
        VERIFY_EMPTY(cluster.changes);
        VERIFY_CONTAINS(cluster.plan.execution->progress().detail,
                        "has set a replication throttle on broker 4");
    }

    void a_foreign_throttle_does_not_block_a_move_in_progress() {
        Cluster cluster;
        QVERIFY(cluster.start());
        cluster.configs["4"][admin::throttle_rate_keys[0]] = "777";

        QVERIFY(cluster.round());
        QVERIFY(!cluster.plan.execution->progress().is_blocked);
    }

    void a_plan_leaves_its_throttle_only_if_it_lacks_the_permission_to_remove_it() {
        Cluster cluster;
        QVERIFY(cluster.start());
        cluster.show(0, {4, 2, 3}, 4);

        cluster.errors[Request::alter_configs] = ErrorCode::policy_violation;
        VERIFY_FAILS_WITH(cluster.round(), "throttle cannot be changed");

        cluster.deny(Request::alter_configs);
        QVERIFY(cluster.round());
        cluster.plan.execution->finish();
        QVERIFY(cluster.plan.execution->progress().has_leftover_throttle);
    }

    void a_hidden_rate_outlasts_its_plan_until_the_user_removes_it() {
        Cluster cluster;
        cluster.hides_rates = true;
        QVERIFY(cluster.start());
        cluster.configs["4"][admin::throttle_rate_keys[0]] = "777";

        cluster.show(0, {4, 2, 3}, 4);
        QVERIFY(cluster.round());
        cluster.plan.execution->finish();
        QVERIFY(cluster.plan.execution->progress().has_leftover_throttle);
        QCOMPARE(cluster.configs["orders"].count(admin::throttled_leaders_key), 0U);

        cluster.plan.throttle = admin::ReassignmentThrottle();
        cluster.command.plan.moves = {{.key = {"orders", 1}, .to = {4, 2, 3}}};
        VERIFY_FAILS_WITH(cluster.prepare(), "whose value Kafka hides");
        QCOMPARE(cluster.configs["4"][admin::throttle_rate_keys[0]], "777");

        QVERIFY(cluster.remove_throttle());
        VERIFY_EMPTY(cluster.configs);
    }

    void another_process_removes_a_leftover_throttle() {
        Cluster cluster;
        QVERIFY(cluster.start());
        cluster.show(0, {4, 2, 3}, 4);
        cluster.plan.throttle = admin::ReassignmentThrottle(admin::ThrottledResources());

        QVERIFY(cluster.remove_throttle());
        VERIFY_EMPTY(cluster.configs);
    }

    void a_throttle_that_has_to_stay_is_reported_with_the_cause() {
        const std::pair<Disturbance, const char*> cases[] = {
            {[](Cluster& it) { it.is_readable = false; }, "state cannot be read"},
            {[](Cluster& it) { it.deny(Request::describe_configs); }, "throttle cannot be changed"},
            {[](Cluster& it) { it.deny(Request::alter_configs); }, "throttle cannot be changed"},
            {[](Cluster& it) { it.show_moving(0); }, "Broker 1 keeps its throttle"},
        };

        for (const auto& [disturb, error] : cases) {
            Cluster cluster;
            QVERIFY(cluster.start());
            cluster.show(0, {4, 2, 3}, 4);
            disturb(cluster);

            VERIFY_FAILS_WITH(cluster.remove_throttle(), error);
            VERIFY_EMPTY(cluster.changes);
        }
    }

    // ---- reassignments of any tool

    void a_cancellation_ignores_partitions_that_are_not_moving() {
        Cluster cluster;
        cluster.show_moving(0);
        QVERIFY(cluster.cancel({0, 1, 2}));
        QCOMPARE(cluster.changes, Changes{"reassign orders-0 back"});

        cluster.partition_errors[0] = ErrorCode::no_reassignment_in_progress;
        QVERIFY(cluster.cancel({0}));
    }

    void a_move_that_has_to_stay_does_not_hold_up_the_cancellation_of_another() {
        Cluster cluster;
        cluster.show_moving(0).isr = {1, 4};
        cluster.show_moving(1);

        VERIFY_FAILS_WITH(cluster.cancel({0, 1}), "back in sync first. Cancelled: 1 of 2.");
        QCOMPARE(cluster.changes, Changes{"reassign orders-1 back"});

        const base::Result<> refused = cluster.cancel({0});
        VERIFY_FAILS_WITH(refused, "orders-0 cannot be rolled back yet");
        VERIFY_NOT_CONTAINS(refused.error().detail, "Cancelled");
    }

    void a_cancellation_that_fails_says_why() {
        const std::pair<Disturbance, const char*> cases[] = {
            {[](Cluster& it) { it.is_readable = false; }, "state cannot be read"},
            {[](Cluster& it) { it.deny(Request::reassign); }, "needs the permission Alter"},
            {[](Cluster& it) { it.partition_errors[0] = ErrorCode::invalid_replica_assignment; },
             "The reassignment of orders-0 was not cancelled"},
        };

        for (const auto& [disturb, error] : cases) {
            Cluster cluster;
            cluster.show_moving(0);
            disturb(cluster);
            VERIFY_FAILS_WITH(cluster.cancel({0}), error);
        }
    }
};

} // namespace plan_rounds_test

using plan_rounds_test::PlanRoundsTest;
RIPARIUM_TEST(PlanRoundsTest)
#include "plan_rounds_test.moc"
