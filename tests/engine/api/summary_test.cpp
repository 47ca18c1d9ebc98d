// Partition states during a failure must match what a client observes, not what the controller last recorded.
// The interop test status_accuracy_test.py checks the same with real clients.

#include "analysis/summary.h"
#include "row_fixtures.h"
#include "support/test_program.h"

using namespace api;
using namespace row_fixtures;

namespace {

Summary summarize(const RowStore& rows) {
    return summary_of(rows, problems_of(rows));
}
PartitionState state(const RowStore& rows, const std::string& topic, std::int32_t partition = 0) {
    return state_of(rows.partitions.at({topic, partition}), Reach(rows));
}

/// One partition leader in each AZ, with all replicas in sync.
RowStore healthy() {
    RowStore rows = three_azs();
    put(rows, "orders", 1, {1, 2, 3}, {1, 2, 3}, 1);
    put(rows, "orders", 2, {2, 3, 1}, {2, 3, 1}, 2);
    put(rows, "orders", 3, {3, 1, 2}, {3, 1, 2}, 3);
    return rows;
}

} // namespace

class SummaryTest : public QObject {
    Q_OBJECT
private slots:
    void a_healthy_cluster_is_healthy() {
        const Summary summary = summarize(healthy());
        QCOMPARE(summary.verdict, Verdict::healthy);
        QCOMPARE(summary.partitions.count(PartitionState::healthy), 3);
        QCOMPARE(summary.partitions.count(PartitionState::under_replicated), 0);
        QCOMPARE(summary.brokers_online, 3);
    }
    void power_loss_makes_all_partitions_offline_without_a_controller_update() {
        RowStore rows = healthy();
        for (std::int32_t n = 1; n <= 3; ++n) {
            fault(rows, FaultKind::power_lost, broker(n));
            fault(rows, FaultKind::power_lost, controller(100 + n));
            rows.brokers[{n}].state = NodeState::offline;
            rows.controllers[{100 + n}].state = NodeState::offline;
        }

        const Summary summary = summarize(rows);
        QCOMPARE(summary.verdict, Verdict::offline);
        QCOMPARE(summary.partitions.count(PartitionState::offline), 3);
        QCOMPARE(summary.partitions.count(PartitionState::healthy), 0);
        QCOMPARE(summary.brokers_online, 0);
        QCOMPARE(summary.controllers_alive, 0);
        QCOMPARE(replica_state(rows.partitions.at({"orders", 1}), 1, Reach(rows)), ReplicaState::offline);
    }
    void a_restarted_leader_is_offline_while_there_is_no_active_controller() {
        RowStore rows = healthy();
        for (auto& [key, row] : rows.controllers) row.active = false;
        rows.brokers[{2}].state = NodeState::starting;
        const Summary summary = summarize(rows);
        QCOMPARE(summary.controllers_alive, 3);
        QCOMPARE(summary.partitions.count(PartitionState::offline), 1);
        QCOMPARE(summary.partitions.count(PartitionState::writes_wait), 2);
    }
    void writes_in_the_remaining_az_block_when_two_azs_are_isolated() {
        RowStore rows = healthy();
        for (const char* az : {"a", "b"}) fault(rows, FaultKind::az_cut, std::nullopt, az);
        QCOMPARE(state(rows, "orders", 1), PartitionState::offline);
        QCOMPARE(state(rows, "orders", 2), PartitionState::offline);
        QCOMPARE(state(rows, "orders", 3), PartitionState::writes_wait);
        for (const Problem& problem : problems_of(rows))
            QCOMPARE_NE(problem.kind, ProblemKind::under_replicated);
        QCOMPARE(summarize(rows).brokers_online, 1);
    }
    void a_leader_with_a_full_disk_refuses_writes() {
        RowStore rows = healthy();
        rows.brokers[{2}].disk = DiskState::full;
        put(rows, "single", 0, {2}, {2}, 2, 1);

        QCOMPARE(state(rows, "single"), PartitionState::under_min_isr);
        QCOMPARE(state(rows, "orders", 2), PartitionState::under_min_isr);
        // Writes block until broker 2 leaves the ISR.
        QCOMPARE(state(rows, "orders", 1), PartitionState::writes_wait);

        rows.partitions[{"orders", 1}].isr = {1, 3};
        QCOMPARE(state(rows, "orders", 1), PartitionState::at_min_isr);
    }
    void a_cut_link_blocks_writes_until_the_isr_shrinks() {
        RowStore rows = healthy();
        FaultRow& link = fault(rows, FaultKind::link, std::nullopt, "a");
        link.to_az = "b";
        link.link.latency_ms = 20;
        QCOMPARE(summarize(rows).verdict, Verdict::healthy);

        link.link.cut = true; // Cutting one direction is enough.
        QCOMPARE(state(rows, "orders", 1), PartitionState::writes_wait);
        QCOMPARE(state(rows, "orders", 2), PartitionState::writes_wait);
        QCOMPARE(state(rows, "orders", 3), PartitionState::healthy);
        QCOMPARE(summarize(rows).verdict, Verdict::writes_refused);
    }
    void a_leader_unreachable_by_clients_counts_as_offline() {
        RowStore rows = healthy();
        FaultRow& link = fault(rows, FaultKind::link, std::nullopt, outside);
        link.to_az = "b";
        link.link.cut = true;
        QCOMPARE(state(rows, "orders", 2), PartitionState::offline);
        QCOMPARE(state(rows, "orders", 1), PartitionState::healthy);
    }
    void a_frozen_leader_is_offline_until_a_new_leader_is_elected() {
        RowStore rows = healthy();
        rows.brokers[{1}].frozen = true;
        QCOMPARE(state(rows, "orders", 1), PartitionState::offline);
        put(rows, "orders", 1, {1, 2, 3}, {2, 3}, 2);
        QCOMPARE(state(rows, "orders", 1), PartitionState::at_min_isr);
    }
    void every_partition_with_a_missing_replica_is_under_replicated() {
        RowStore rows = three_azs();
        put(rows, "a", 0, {1, 2, 3}, {1, 2, 3}, 1);
        put(rows, "a", 1, {1, 2, 3}, {1, 2}, 1);
        put(rows, "a", 2, {1, 2, 3}, {1, 2}, 1, 1);
        put(rows, "a", 3, {1, 2, 3}, {1}, 1);
        put(rows, "a", 4, {2}, {}, -1, 1);

        const PartitionCounts counts = summarize(rows).partitions;
        QCOMPARE(counts.all(), 5);
        QCOMPARE(counts.count(PartitionState::healthy), 1);
        QCOMPARE(counts.count(PartitionState::under_replicated), 4);
        QCOMPARE(counts.count(PartitionState::at_min_isr), 1);
        QCOMPARE(counts.count(PartitionState::under_min_isr), 1);
        QCOMPARE(counts.count(PartitionState::offline), 1);
    }
    void a_partition_on_a_full_volume_refuses_writes_without_being_under_replicated() {
        RowStore rows = healthy();
        put(rows, "__consumer_offsets", 0, {1, 2, 3}, {1, 2, 3}, 1);
        put(rows, "elsewhere", 0, {1, 3}, {1, 3}, 1);
        rows.brokers[{2}].volume_full = true;

        QCOMPARE(state(rows, "orders", 1), PartitionState::volume_full);
        QCOMPARE(summarize(rows).partitions.count(PartitionState::healthy), 2);
        QCOMPARE(summarize(rows).partitions.count(PartitionState::under_replicated), 0);

        put(rows, "orders", 1, {1, 2, 3}, {1, 2}, 1);
        QCOMPARE(state(rows, "orders", 1), PartitionState::under_min_isr);
    }
    void the_verdict_is_the_most_severe_condition() {
        RowStore rows = healthy();
        rows.partitions[{"orders", 1}].lost = {.uncommitted = 5, .at_ms = noon};
        QCOMPARE(summarize(rows).verdict, Verdict::healthy);

        rows.brokers[{1}].disk_used = 95;
        QCOMPARE(summarize(rows).verdict, Verdict::at_risk);

        rows.partitions[{"orders", 1}].lost.committed = 5;
        QCOMPARE(summarize(rows).verdict, Verdict::records_lost);

        for (auto& [key, row] : rows.controllers) row.active = false;
        QCOMPARE(summarize(rows).verdict, Verdict::no_controller);

        put(rows, "orders", 2, {2, 3, 1}, {2}, 2);
        QCOMPARE(summarize(rows).verdict, Verdict::writes_refused);

        put(rows, "orders", 3, {3, 1, 2}, {}, -1);
        QCOMPARE(summarize(rows).verdict, Verdict::offline);

        rows.cluster.state = ClusterState::stopped;
        QCOMPARE(summarize(rows).verdict, Verdict::not_running);
    }
    void a_fragile_layout_puts_a_cluster_without_problems_at_risk() {
        QCOMPARE(summary_of(healthy(), {}, true).verdict, Verdict::at_risk);
    }
    void internal_partitions_are_also_counted_separately() {
        RowStore rows = healthy();
        put(rows, "__consumer_offsets", 0, {1, 2, 3}, {1, 2, 3}, 1);
        QCOMPARE(summarize(rows).partitions.all(), 4);
        QCOMPARE(summarize(rows).internal_partitions.all(), 1);
    }
};

RIPARIUM_TEST(SummaryTest)
#include "summary_test.moc"
