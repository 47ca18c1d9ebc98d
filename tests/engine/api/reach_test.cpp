#include "analysis/partition_state.h"
#include "row_fixtures.h"
#include "support/test_program.h"

using namespace api;
using namespace row_fixtures;

class ReachTest : public QObject {
    Q_OBJECT
private slots:
    void a_fault_takes_a_broker_down_before_its_row_changes() {
        for (const FaultKind kind : {FaultKind::node_killed, FaultKind::node_stopped, FaultKind::node_frozen,
                                     FaultKind::power_lost, FaultKind::volume_lost}) {
            RowStore rows = three_azs();
            fault(rows, kind, broker(2));

            const Reach reach(rows);
            const std::string name = support::printed(kind);
            FOR_CASE(name, QVERIFY(!reach.is_reachable(2)));
            FOR_CASE(name, QVERIFY(!reach.online(2)));
            FOR_CASE(name, QVERIFY(!reach.follows(2, 1)));
            FOR_CASE(name, QVERIFY(!reach.follows(1, 2)));
            FOR_CASE(name, QVERIFY(reach.follows(3, 1)));
        }
    }

    void a_broker_responds_in_more_states_than_it_is_online() {
        const std::tuple<NodeState, bool, bool> cases[] = {{NodeState::offline, false, false},
                                                           {NodeState::starting, true, false},
                                                           {NodeState::fenced, true, false},
                                                           {NodeState::online, true, true},
                                                           {NodeState::stopping, true, true}};

        for (const auto& [node_state, responds, is_online] : cases) {
            RowStore rows = three_azs();
            rows.brokers[{2}].state = node_state;
            FOR_CASE(support::printed(node_state), QCOMPARE(Reach(rows).is_reachable(2), responds));
            FOR_CASE(support::printed(node_state), QCOMPARE(Reach(rows).online(2), is_online));
        }
    }

    void a_starting_broker_cannot_register_with_a_controller_that_has_lost_its_majority() {
        RowStore rows = three_azs();
        rows.brokers[{2}].state = NodeState::starting;
        for (const std::int32_t id : {101, 102}) rows.controllers[{id}].state = NodeState::offline;
        QVERIFY(!Reach(rows).is_reachable(2));

        // An external cluster need not describe its controllers.
        rows.controllers.clear();
        QVERIFY(Reach(rows).is_reachable(2));
    }

    void brokers_in_an_isolated_az_reach_only_each_other() {
        RowStore rows = three_azs();
        rows.brokers[{3}].az = "b";
        rows.azs["b"].cut = true;

        const Reach reach(rows);
        QVERIFY(!reach.is_reachable(2));
        QVERIFY(reach.follows(3, 2));
        QVERIFY(!reach.follows(1, 2));
        QVERIFY(!reach.follows(2, 1));
    }

    void packet_loss_stops_replication_only_if_it_is_total() {
        RowStore rows = three_azs();
        FaultRow& link = fault(rows, FaultKind::link, std::nullopt, "a");
        link.to_az = "b";
        link.link.loss = 0.9;
        QVERIFY(Reach(rows).follows(2, 1));

        link.link.loss = 1;
        QVERIFY(!Reach(rows).follows(2, 1));
        QVERIFY(!Reach(rows).follows(1, 2));
    }

    void a_broker_without_a_row_is_left_to_the_isr_to_judge() {
        const Reach reach(three_azs());
        QVERIFY(reach.is_reachable(9));
        QVERIFY(reach.online(9));
        QVERIFY(reach.writes(9));
        QVERIFY(!reach.is_volume_full(9));
        QVERIFY(reach.follows(9, 1));
        QVERIFY(reach.follows(1, 9));
    }

    void a_replica_is_shown_by_its_role_unless_its_broker_is_down() {
        RowStore rows = three_azs();
        const PartitionRow& row = put(rows, "orders", 0, {1, 2, 3}, {1, 2}, 1);
        QCOMPARE(replica_state(row, 1, Reach(rows)), ReplicaState::leader);
        QCOMPARE(replica_state(row, 2, Reach(rows)), ReplicaState::in_sync);
        QCOMPARE(replica_state(row, 3, Reach(rows)), ReplicaState::catching_up);

        for (auto& [key, broker_row] : rows.brokers) broker_row.state = NodeState::fenced;
        QCOMPARE(replica_state(row, 1, Reach(rows)), ReplicaState::leader);
        QCOMPARE(replica_state(row, 2, Reach(rows)), ReplicaState::offline);
        QCOMPARE(replica_state(row, 3, Reach(rows)), ReplicaState::offline);
    }

    void min_isr_is_capped_at_the_replica_count() {
        RowStore rows = three_azs();
        QCOMPARE(effective_min_isr(put(rows, "orders", 0, {1, 2}, {1, 2}, 1, 3)), 2);

        PartitionRow& single = put(rows, "orders", 1, {1}, {1}, 1);
        single.min_insync_replicas.reset();
        QCOMPARE(effective_min_isr(single), 1);
    }
};

RIPARIUM_TEST(ReachTest)
#include "reach_test.moc"
