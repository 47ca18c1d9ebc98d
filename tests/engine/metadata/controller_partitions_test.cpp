// AlterPartition: which ISR changes the controller accepts from a leader.
#include "cluster_fixture.h"
#include "kafka/metadata/record_versions.h"
#include "support/test_program.h"

using namespace test;
using kafka::ErrorCode;

namespace {

/// Three brokers, and partition orders-0 with replicas 1, 2 and 3 and leader 1.
struct OrdersPartitionFixture : Cluster {
    OrdersPartitionFixture() : Cluster(3, {{"unclean.leader.election.enable", "false"}}, 2) {
        TopicId id;
        id.bytes[0] = 7;
        TopicRecord topic;
        topic.name = "orders";
        topic.topic_id = id;

        PartitionInfo p;
        p.replicas = p.isr = ids({1, 2, 3});
        p.leader = BrokerId(1);
        p.leader_epoch = LeaderEpoch(0);
        p.partition_epoch = 0;
        for (const BrokerId replica : p.replicas)
            p.directories.push_back(default_directory(image(), replica));

        write({versioned(topic), versioned(partition_record(id, PartitionIndex(0), p))});
    }
    const PartitionInfo& p() const { return partition("orders", 0); }
    wire::AlterPartitionRequest request(std::initializer_list<int> isr) const {
        wire::AlterPartitionRequest r;
        r.broker_id = 1;
        r.broker_epoch = image().broker(BrokerId(1))->epoch;
        r.topics.emplace_back().topic_id = image().topic("orders")->id;

        auto& change = r.topics[0].partitions.emplace_back();
        change.leader_epoch = p().leader_epoch.value;
        change.partition_epoch = p().partition_epoch;
        for (const int id : isr) change.new_isr_with_epochs.emplace_back().broker_id = id;
        return r;
    }
};
using EditPartition = void (*)(wire::AlterPartitionRequest&);

} // namespace
Q_DECLARE_METATYPE(EditPartition)

class ControllerPartitionsTest : public QObject {
    Q_OBJECT
private slots:
    void isr_changes_bump_the_partition_epoch_but_not_the_leader_epoch() {
        OrdersPartitionFixture cluster;
        const auto shrunk = cluster.commit(cluster.core.alter_partition(cluster.request({1, 2}), 3));
        const auto& response = shrunk.topics.at(0).partitions.at(0);
        QCOMPARE(response.error_code, std::int16_t{0});
        QCOMPARE(response.isr, (std::vector<std::int32_t>{1, 2}));
        QCOMPARE(response.partition_epoch, 1);
        QCOMPARE(response.leader_epoch, 0);
        QCOMPARE(response.leader_id, 1);
        QCOMPARE(cluster.p().isr, ids({1, 2}));

        QCOMPARE(cluster.alter_isr("orders", 0, {1, 2, 3}), std::int16_t{0});
        QCOMPARE(cluster.p().partition_epoch, 2);
        QCOMPARE(cluster.p().leader_epoch, LeaderEpoch(0));
    }
    void version_2_names_brokers_without_epochs() {
        OrdersPartitionFixture cluster;
        auto r = cluster.request({});
        r.topics[0].partitions[0].new_isr = {1, 3};
        QCOMPARE(cluster.commit(cluster.core.alter_partition(r, 2)).topics[0].partitions[0].error_code,
                 std::int16_t{0});
        QCOMPARE(cluster.p().isr, ids({1, 3}));
    }
    void a_replica_that_leaves_an_isr_below_min_isr_joins_the_elr() {
        OrdersPartitionFixture cluster;
        cluster.alter_isr("orders", 0, {1, 2});
        VERIFY_EMPTY(cluster.p().elr);

        cluster.alter_isr("orders", 0, {1});
        QCOMPARE(cluster.p().elr, ids({2}));

        cluster.kill_broker(1);
        QCOMPARE(cluster.p().leader, BrokerId(2)); // Broker 2 is alive and in the ELR.
        QCOMPARE(cluster.p().isr, ids({2}));
        QCOMPARE(cluster.p().elr, ids({1}));

        cluster.start_broker(1, 2); // An unclean restart may have lost unsynced records.
        VERIFY_EMPTY(cluster.p().elr);
        QVERIFY(!cluster.p().recovering);
    }
    void invalid_isr_changes_are_rejected_data() {
        QTest::addColumn<EditPartition>("edit");
        QTest::addColumn<int>("error");

        const auto row = [](const char* name, EditPartition edit, int error) {
            QTest::newRow(name) << edit << error;
        };
        using R = wire::AlterPartitionRequest;

        row(
            "a newer leader epoch means a stale controller",
            [](R& r) { r.topics[0].partitions[0].leader_epoch = 1; }, 41);
        row("a newer partition epoch", [](R& r) { r.topics[0].partitions[0].partition_epoch = 9; }, 41);
        row("an older leader epoch", [](R& r) { r.topics[0].partitions[0].leader_epoch = -1; }, 74);
        row("an older partition epoch", [](R& r) { r.topics[0].partitions[0].partition_epoch = -1; }, 95);
        row("no such partition", [](R& r) { r.topics[0].partitions[0].partition_index = 4; }, 3);
        row("no such topic", [](R& r) { r.topics[0].topic_id.bytes[3] = 9; }, 100);
        row("an empty ISR", [](R& r) { r.topics[0].partitions[0].new_isr_with_epochs.clear(); }, 42);
        row(
            "without the leader",
            [](R& r) { r.topics[0].partitions[0].new_isr_with_epochs[0].broker_id = 3; }, 42);
        row(
            "a duplicate replica",
            [](R& r) { r.topics[0].partitions[0].new_isr_with_epochs[1].broker_id = 1; }, 42);
        row(
            "not a replica", [](R& r) { r.topics[0].partitions[0].new_isr_with_epochs[1].broker_id = 8; },
            42);
        row(
            "recovering although it was settled",
            [](R& r) {
                r.topics[0].partitions[0].leader_recovery_state = 1;
                r.topics[0].partitions[0].new_isr_with_epochs.resize(1);
            },
            42);
        row(
            "another incarnation of a follower",
            [](R& r) { r.topics[0].partitions[0].new_isr_with_epochs[1].broker_epoch = 1; }, 107);
    }
    void invalid_isr_changes_are_rejected() {
        QFETCH(EditPartition, edit);
        QFETCH(int, error);
        OrdersPartitionFixture cluster;
        auto r = cluster.request({1, 2});
        edit(r);
        const auto decision = cluster.core.alter_partition(r, 3);
        QCOMPARE(int{decision.response.topics.at(0).partitions.at(0).error_code}, error);
        VERIFY_EMPTY(decision.records);
    }
    void a_broker_that_does_not_lead_or_is_not_registered_is_refused() {
        OrdersPartitionFixture cluster;
        auto r = cluster.request({1, 2});
        r.broker_epoch += 1;
        QCOMPARE(cluster.core.alter_partition(r, 3).response.error_code, static_cast<std::int16_t>(77));
        r.broker_id = 2;
        r.broker_epoch = cluster.image().broker(BrokerId(2))->epoch;
        QCOMPARE(cluster.core.alter_partition(r, 3).response.topics[0].partitions[0].error_code,
                 static_cast<std::int16_t>(ErrorCode::invalid_request));
    }
    void a_fenced_or_stopping_follower_does_not_join() {
        OrdersPartitionFixture cluster;
        cluster.create("other", 3, 1);

        cluster.kill_broker(3);
        QCOMPARE(cluster.p().isr, ids({1, 2}));
        QCOMPARE(cluster.alter_isr("orders", 0, {1, 2, 3}), static_cast<std::int16_t>(107));

        cluster.heartbeat_from(2, true);
        QVERIFY(cluster.image().broker(BrokerId(2))->in_controlled_shutdown);
        QCOMPARE(cluster.p().isr, ids({1}));
        QCOMPARE(cluster.p().elr, ids({2}));
        QCOMPARE(cluster.alter_isr("orders", 0, {1, 2}), static_cast<std::int16_t>(107));
    }
    void a_duplicate_partition_in_a_request_is_changed_once() {
        OrdersPartitionFixture cluster;
        auto r = cluster.request({1, 2});
        r.topics[0].partitions.push_back(r.topics[0].partitions[0]);
        const auto decision = cluster.core.alter_partition(r, 3);
        QCOMPARE(decision.records.size(), std::size_t{1});
        QCOMPARE(decision.response.topics[0].partitions[1].error_code, static_cast<std::int16_t>(42));
    }
    void the_longest_log_leads_after_all_brokers_crash() {
        OrdersPartitionFixture cluster;
        cluster.core.activate(cluster.now); // A new controller has no broker sessions.
        cluster.start_broker(2, 2);
        cluster.start_broker(1, 2);
        QCOMPARE(cluster.p().leader, BrokerId(3)); // Broker 3 may still be alive.

        cluster.register_broker(3, 2);
        QCOMPARE(cluster.p().leader, base::no_broker);
        QCOMPARE(cluster.p().last_known_elr, ids({3, 1}));

        cluster.logs[3].end = Offset(10);
        cluster.heartbeat_from_all();
        cluster.heartbeat_from(3);
        QCOMPARE(cluster.p().leader, BrokerId(3));
        QVERIFY(cluster.p().recovering);

        QCOMPARE(cluster.alter_isr("orders", 0, {3, 1, 2}), std::int16_t{0});
        QVERIFY(!cluster.p().recovering);
    }
    void a_recovering_leader_stays_alone_in_the_isr_until_it_has_recovered() {
        OrdersPartitionFixture cluster;
        PartitionInfo elected = partition_state({1, 2, 3}, 1, {1});
        elected.recovering = true;
        cluster.write(
            {versioned(partition_record(cluster.image().topic("orders")->id, PartitionIndex(0), elected))});

        const auto propose = [&](std::initializer_list<int> isr, bool recovering) {
            auto request = cluster.request(isr);
            request.topics[0].partitions[0].leader_recovery_state = recovering ? 1 : 0;
            return cluster.commit(cluster.core.alter_partition(request, 3))
                .topics.at(0)
                .partitions.at(0)
                .error_code;
        };

        QCOMPARE(propose({1, 2}, true), code(ErrorCode::invalid_request));
        QCOMPARE(propose({1}, true), 0);
        QCOMPARE(cluster.p(), elected);

        QCOMPARE(propose({1}, false), 0);
        QVERIFY(!cluster.p().recovering);
        QCOMPARE(propose({1}, true), code(ErrorCode::invalid_request));

        apply_change(elected, {}); // A record without a recovery state keeps it.
        QVERIFY(elected.recovering);
    }
    void each_topic_keeps_eligible_replicas_by_its_own_min_isr() {
        Cluster cluster;
        for (const char* minimum : {"1", "2"}) {
            cluster.put_topic(minimum, {partition_state({1, 2}, 1, {1, 2})});
            cluster.put_config(ConfigResourceType::topic, minimum, "min.insync.replicas", minimum);
        }
        cluster.kill_broker(2);
        QCOMPARE(cluster.partition("1", 0).elr, ids({}));
        QCOMPARE(cluster.partition("2", 0).elr, ids({2}));
    }
    void added_replicas_are_listed_by_topic_until_they_join_the_isr() {
        Cluster cluster;
        wire::AlterPartitionReassignmentsRequest request;
        wire::ListPartitionReassignmentsRequest listing;
        listing.topics.emplace().emplace_back().name = "unknown";

        for (const char* name : {"a", "b"}) {
            cluster.put_topic(name, {partition_state({1}, 1, {1})});
            auto& topic = request.topics.emplace_back();
            topic.name = listing.topics->emplace_back().name = name;
            topic.partitions.emplace_back().replicas = std::vector{1, 2};
        }
        for (auto& topic : *listing.topics) topic.partition_indexes = {0};
        request.topics.push_back(request.topics[0]);

        const auto response = cluster.commit(cluster.core.alter_reassignments(request));
        QCOMPARE(response.responses.at(2).partitions.at(0).error_code, code(ErrorCode::invalid_request));
        QCOMPARE(cluster.core.list_reassignments(listing).topics.size(), 2U);

        QCOMPARE(cluster.alter_isr("a", 0, {1, 2}), 0);
        QCOMPARE(cluster.core.list_reassignments(listing).topics.size(), 1U);
    }
    void the_last_known_elr_outlasts_isr_changes_below_min_isr() {
        Cluster cluster(3, {}, 3);
        cluster.put_topic("t", {partition_state({1, 2, 3}, 1, {1}, {2}, {3})});
        QCOMPARE(cluster.alter_isr("t", 0, {1, 2}), 0);
        QCOMPARE(cluster.partition("t", 0).last_known_elr, ids({3}));
    }

    void a_partition_repeated_in_two_topic_entries_is_changed_once() {
        Cluster cluster(3, {}, 2);
        wire::AlterPartitionRequest request;
        request.broker_id = 1;
        request.broker_epoch = cluster.image().broker(BrokerId(1))->epoch;
        request.topics.emplace_back().topic_id =
            cluster.put_topic("t", {partition_state({1, 2, 3}, 1, {1, 2, 3})});
        request.topics[0].partitions.emplace_back().new_isr = {1};
        request.topics.push_back(request.topics[0]);
        request.topics[1].partitions[0].new_isr = {1, 2};

        QCOMPARE(cluster.core.alter_partition(request, 2).records.size(), 1U);
    }
};

RIPARIUM_TEST(ControllerPartitionsTest)
#include "controller_partitions_test.moc"
