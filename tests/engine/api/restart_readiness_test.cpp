#ifndef Q_MOC_RUN
#include "analysis/restart_readiness.h"
#include "row_fixtures.h"
#include "support/test_program.h"
#endif

class RestartReadinessTest : public QObject {
    Q_OBJECT

    using Rows = api::RowStore;

    static Rows healthy() {
        Rows rows = row_fixtures::three_azs();
        for (auto& [key, row] : rows.controllers) {
            row.role = row.active ? api::QuorumRole::leader : api::QuorumRole::follower;
            row.high_watermark = 40;
        }
        row_fixtures::put(rows, "orders", 0, {1, 2, 3}, {1, 2, 3}, 1);
        return rows;
    }
    static bool ready_after(void (*damage)(Rows&)) {
        Rows rows = healthy();
        damage(rows);
        return api::ready_for_restart(rows);
    }

private slots:
    void a_healthy_cluster_is_ready() { QVERIFY(api::ready_for_restart(healthy())); }
    void every_controller_must_be_in_the_quorum() {
        QVERIFY(!ready_after([](Rows& rows) { rows.controllers[{103}].active = false; }));
        QVERIFY(!ready_after([](Rows& rows) { rows.controllers[{103}].frozen = true; }));
        QVERIFY(!ready_after([](Rows& rows) { rows.controllers[{101}].state = api::NodeState::offline; }));
        QVERIFY(!ready_after([](Rows& rows) { rows.controllers[{101}].epoch -= 1; }));
        QVERIFY(!ready_after([](Rows& rows) { rows.controllers[{101}].high_watermark = 0; }));
    }
    void every_broker_and_replica_must_be_healthy() {
        QVERIFY(!ready_after([](Rows& rows) { rows.brokers[{2}].state = api::NodeState::fenced; }));
        QVERIFY(!ready_after([](Rows& rows) { rows.brokers[{2}].disk = api::DiskState::full; }));
        QVERIFY(!ready_after([](Rows& rows) { rows.partitions.begin()->second.isr.pop_back(); }));
        QVERIFY(!ready_after([](Rows& rows) { rows.partitions.begin()->second.leader = -1; }));
    }
    void a_network_cut_blocks_a_restart_before_any_timeout_expires() {
        QVERIFY(!ready_after([](Rows& rows) { rows.azs["b"].cut = true; }));
        QVERIFY(!ready_after([](Rows& rows) { rows.links[{"a", "b"}].state.cut = true; }));
    }
    void an_unhealthy_broker_may_itself_be_rebooted() {
        Rows rows = healthy();
        rows.brokers[{3}].frozen = true;
        row_fixtures::put(rows, "orders", 0, {1, 2, 3}, {1, 2}, 1);
        QVERIFY(api::ready_for_restart(rows, 3));
        QVERIFY(!api::ready_for_restart(rows, 2));
    }
};

RIPARIUM_TEST(RestartReadinessTest)
#include "restart_readiness_test.moc"
