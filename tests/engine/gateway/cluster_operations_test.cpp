#include "aws/gateway/operations.h"

#include "support/test_program.h"

#ifndef Q_MOC_RUN
namespace {

gateway::Cluster active_cluster() {
    gateway::Cluster cluster;
    cluster.info.arn = "arn:aws:kafka:us-east-1:000000000000:cluster/orders/1";
    cluster.info.current_version = "K1";
    cluster.info.state = msk::ClusterState::active;
    cluster.info.provisioned.emplace().volume_gib = 10;
    return cluster;
}

std::string begin_growth(gateway::Cluster& cluster) {
    msk::Provisioned wanted = *cluster.info.provisioned;
    wanted.volume_gib = 20;
    gateway::Change change = gateway::storage_change(*cluster.info.provisioned, wanted);
    change.work.settings = msk::Properties{{"num.partitions", "3"}};
    return gateway::begin_operation(cluster, std::move(change), "request", 1000);
}

/// The state of the newest operation and of its steps.
std::string progress_of(const gateway::Cluster& cluster) {
    std::string text(base::enum_name(cluster.operations.back().state));
    for (const gateway::OperationStep& step : cluster.operations.back().steps)
        text += ' ' + std::string(base::enum_name(step.status));
    return text;
}

} // namespace
#endif

class ClusterOperationsTest : public QObject {
    Q_OBJECT
private slots:
    void an_update_changes_the_description_only_when_it_completes() {
        gateway::Cluster cluster = active_cluster();
        const std::string arn = begin_growth(cluster);
        VERIFY_STARTS_WITH(arn, "arn:aws:kafka:us-east-1:000000000000:cluster-operation/orders/1/");
        QCOMPARE(cluster.info.state, msk::ClusterState::updating);
        QCOMPARE(cluster.info.active_operation_arn, arn);
        QCOMPARE(progress_of(cluster), "PENDING IN_PROGRESS PENDING PENDING");
        QVERIFY(gateway::advance_operation(cluster));
        QVERIFY(!gateway::advance_operation(cluster));
        QCOMPARE(progress_of(cluster), "UPDATE_IN_PROGRESS COMPLETED IN_PROGRESS PENDING");
        QCOMPARE(cluster.info.provisioned->volume_gib, 10);
        QCOMPARE(cluster.work->since, 1000);

        gateway::end_operation(cluster, {}, 2000);
        QCOMPARE(progress_of(cluster), "UPDATE_COMPLETE COMPLETED COMPLETED COMPLETED");
        QCOMPARE(cluster.info.state, msk::ClusterState::active);
        VERIFY_EMPTY(cluster.info.active_operation_arn);
        QCOMPARE(cluster.info.provisioned->volume_gib, 20);
        QCOMPARE_NE(cluster.info.current_version, "K1");
        QVERIFY(!cluster.work);
        VERIFY_CONTAINS(cluster.settings, "num.partitions");
    }

    void a_failed_update_leaves_the_cluster_as_it_was() {
        gateway::Cluster cluster = active_cluster();
        begin_growth(cluster);
        gateway::end_operation(cluster, "The disk is full.", 2000);
        QCOMPARE(progress_of(cluster), "UPDATE_FAILED COMPLETED FAILED PENDING");
        QCOMPARE(cluster.operations.back().error_message, "The disk is full.");
        cluster.operations.clear();
        QCOMPARE(cluster, active_cluster());
    }

    void a_reboot_has_its_own_states_and_keeps_the_version() {
        gateway::Cluster cluster = active_cluster();
        const gateway::PendingWork work{.wanted = cluster.info.provisioned, .reboot_broker = 1};
        gateway::begin_operation(
            cluster, {gateway::OperationType::reboot_node, "REBOOT_BROKER", work, {}, {}}, "request", 0);
        QCOMPARE(cluster.info.state, msk::ClusterState::rebooting_broker);

        QVERIFY(gateway::advance_operation(cluster));
        VERIFY_STARTS_WITH(progress_of(cluster), "REBOOT_IN_PROGRESS");

        gateway::end_operation(cluster, {}, 0);
        VERIFY_STARTS_WITH(progress_of(cluster), "REBOOT_COMPLETE");
        QCOMPARE(cluster.info, active_cluster().info);
    }

    void a_failed_creation_fails_the_cluster() {
        gateway::Cluster cluster = active_cluster();
        cluster.info.state = msk::ClusterState::creating;
        cluster.work.emplace();
        QVERIFY(!gateway::advance_operation(cluster));
        gateway::end_operation(cluster, "No free address.", 0);
        QCOMPARE(cluster.info.state, msk::ClusterState::failed);
        VERIFY_EMPTY(cluster.operations);
        QCOMPARE(cluster.info.state_info.message, "No free address.");
    }

    void only_the_latest_200_operations_are_kept() {
        gateway::Cluster cluster = active_cluster();
        std::vector<std::string> arns;
        for (int i = 0; i < 201; ++i) {
            arns.push_back(begin_growth(cluster));
            gateway::end_operation(cluster, {}, 0);
        }
        QCOMPARE(cluster.operations.size(), 200);
        QCOMPARE(cluster.operations.front().arn, arns[1]);
    }

    void storage_can_be_increased_again_after_six_hours() {
        constexpr base::TimestampMs hour = 3'600'000;
        gateway::Cluster cluster = active_cluster();
        cluster.storage_grown_at = 10 * hour;
        QVERIFY(!gateway::storage_cooldown_elapsed({}, cluster, 16 * hour - 1));
        QVERIFY(gateway::storage_cooldown_elapsed({}, cluster, 16 * hour));
        QVERIFY(gateway::storage_cooldown_elapsed({.skip_cooldown = true}, cluster, 10 * hour));
    }
};

RIPARIUM_TEST(ClusterOperationsTest)
#include "cluster_operations_test.moc"
