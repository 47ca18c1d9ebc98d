#include "analysis/what_if.h"
#include "row_fixtures.h"
#include "support/test_program.h"

using namespace api;
using namespace row_fixtures;

namespace {

Loss az(const std::string& name) {
    return {.kind = LossKind::az, .az = name, .node = {}};
}
Loss node(const NodeRef& ref) {
    return {.kind = LossKind::node, .az = {}, .node = ref};
}
PartitionOutcome outcome_of(const WhatIf& result, const std::string& topic, std::int32_t partition) {
    for (const PartitionOutcome& p : result.partitions)
        if (p.key == PartitionKey{topic, partition}) return p;
    qFatal("no such partition");
}

} // namespace

class WhatIfTest : public QObject {
    Q_OBJECT
private slots:
    void three_replicas_survive_the_loss_of_one_az() {
        RowStore rows = three_azs();
        put(rows, "orders", 0, {1, 2, 3}, {1, 2, 3}, 1);
        put(rows, "orders", 1, {2, 3, 1}, {1, 2, 3}, 2);

        const WhatIf result = what_if(rows, az("b"));
        QCOMPARE(result.lost, (std::vector{broker(2), controller(102)}));
        QCOMPARE(result.quorum(), QuorumOutcome::survives);
        QVERIFY(!result.active_controller_lost);

        QCOMPARE(outcome_of(result, "orders", 0).outcome, Outcome::loses_replica);
        QCOMPARE(outcome_of(result, "orders", 1).outcome, Outcome::leader_moves);
        QCOMPARE(outcome_of(result, "orders", 1).leader, 3); // The next replica in assignment order.
    }
    void at_min_isr_the_next_loss_refuses_writes() {
        RowStore rows = three_azs();
        rows.brokers[{2}].state = NodeState::fenced;
        put(rows, "orders", 0, {1, 2, 3}, {1, 3}, 1);

        const WhatIf result = what_if(rows, node(broker(1)));
        const PartitionOutcome p = outcome_of(result, "orders", 0);
        QCOMPARE(p.outcome, Outcome::writes_refused);
        QCOMPARE(p.leader, 3);
        QCOMPARE(p.in_sync, 1);
        QCOMPARE(p.needed, std::optional(2));
        QCOMPARE(result.count(Outcome::writes_refused, true), 1);
    }
    void a_single_replica_goes_offline_with_its_broker() {
        RowStore rows = three_azs();
        put(rows, "scratch", 0, {2}, {2}, 2, 1);
        put(rows, "scratch", 1, {3}, {3}, 3, 1);
        const WhatIf result = what_if(rows, node(broker(2)));
        // The worst outcome is listed first.
        QCOMPARE(result.partitions.front().key, (PartitionKey{"scratch", 0}));
        QCOMPARE(outcome_of(result, "scratch", 0).outcome, Outcome::offline);
        QCOMPARE(outcome_of(result, "scratch", 1).outcome, Outcome::untouched);
    }
    void an_out_of_sync_replica_is_not_elected() {
        RowStore rows = three_azs();
        put(rows, "orders", 0, {1, 2, 3}, {1}, 1, 1);
        QCOMPARE(outcome_of(what_if(rows, az("a")), "orders", 0).outcome, Outcome::offline);
    }
    void an_eligible_leader_replica_leads_when_the_isr_is_gone() {
        RowStore rows = three_azs();
        PartitionRow& row = put(rows, "orders", 0, {1, 2, 3}, {1}, 1, 2);
        row.eligible = {2};
        const PartitionOutcome p = outcome_of(what_if(rows, az("a")), "orders", 0);
        QCOMPARE(p.leader, 2);
        QCOMPARE(p.outcome, Outcome::writes_refused);
    }
    void a_broker_that_is_already_down_is_not_elected() {
        RowStore rows = three_azs();
        fault(rows, FaultKind::node_frozen, broker(3));
        put(rows, "orders", 0, {1, 3, 2}, {1, 3, 2}, 1, 1); // The ISR has not shrunk yet.
        QCOMPARE(outcome_of(what_if(rows, node(broker(1))), "orders", 0).leader, 2);
    }
    void a_second_lost_controller_stops_elections() {
        RowStore rows = three_azs();
        fault(rows, FaultKind::node_killed, controller(101));
        put(rows, "orders", 0, {2, 3, 1}, {1, 2, 3}, 2);
        put(rows, "orders", 1, {3, 1, 2}, {1, 2, 3}, 3);
        put(rows, "orders", 2, {3, 1}, {1, 3}, 3);

        const WhatIf result = what_if(rows, az("b"));
        QCOMPARE(result.quorum(), QuorumOutcome::lost);
        QCOMPARE(result.controllers_left, 1);
        QCOMPARE(result.controllers_needed, 2);

        // No controller can elect a new leader.
        QCOMPARE(outcome_of(result, "orders", 0).outcome, Outcome::offline);
        // No controller can remove broker 2 from the ISR.
        QCOMPARE(outcome_of(result, "orders", 1).outcome, Outcome::stalled);
        QCOMPARE(outcome_of(result, "orders", 2).outcome, Outcome::untouched);
    }
    void controller_failover_does_not_affect_partitions() {
        RowStore rows = three_azs();
        put(rows, "orders", 0, {1, 2, 3}, {1, 2, 3}, 1);
        const WhatIf result = what_if(rows, node(controller(103)));
        QCOMPARE(result.quorum(), QuorumOutcome::survives);
        QVERIFY(result.active_controller_lost);
        QCOMPARE(result.count(Outcome::untouched), 1);
    }
    void an_already_offline_partition_is_not_counted_as_newly_offline() {
        RowStore rows = three_azs();
        put(rows, "payments", 2, {2}, {}, -1, 1);
        const WhatIf result = what_if(rows, az("a"));
        QCOMPARE(result.count(Outcome::offline), 1);
        QCOMPARE(result.count(Outcome::offline, true), 0);
    }
    void a_single_controller_forms_its_own_quorum() {
        RowStore rows = three_azs();
        rows.controllers.erase({102});
        rows.controllers.erase({103});
        rows.controllers[{101}].active = true;
        QCOMPARE(what_if(rows, az("b")).quorum(), QuorumOutcome::survives);
        QCOMPARE(what_if(rows, az("a")).quorum(), QuorumOutcome::lost);
    }
    void no_partition_has_a_surviving_replica_after_total_power_loss() {
        RowStore rows = three_azs();
        put(rows, "orders", 0, {1, 2, 3}, {1, 2, 3}, 1);
        put(rows, "single", 0, {2}, {2}, 2, 1);
        QCOMPARE(what_if(rows, {.kind = LossKind::cluster, .az = {}, .node = {}}).without_survivor(), 2);
        const WhatIf az_loss = what_if(rows, az("b"));
        QCOMPARE(az_loss.without_survivor(), 1);
        QVERIFY(outcome_of(az_loss, "single", 0).no_survivor);
    }
    void a_dead_isr_member_does_not_count_as_a_survivor() {
        RowStore rows = three_azs();
        put(rows, "orders", 0, {1, 2, 3}, {1, 2, 3}, 3); // Brokers 1 and 2 are still in the ISR.
        for (const std::int32_t id : {1, 2}) {
            fault(rows, FaultKind::node_killed, broker(id));
            fault(rows, FaultKind::node_killed, controller(100 + id));
        }

        const PartitionOutcome result = outcome_of(what_if(rows, node(broker(3))), "orders", 0);
        QCOMPARE(result.before, Outcome::stalled);
        QCOMPARE(result.outcome, Outcome::offline);
        QVERIFY(result.no_survivor);
    }
};

RIPARIUM_TEST(WhatIfTest)
#include "what_if_test.moc"
