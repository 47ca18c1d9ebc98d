// Partition reassignments and leader elections in a cluster of six brokers.
#include "cluster_fixture.h"
#include "support/test_program.h"

#include <fmt/ranges.h>

using namespace test;
using kafka::ErrorCode;

namespace {

using Numbers = std::vector<std::int32_t>;

struct ReassignmentCluster : Cluster {
    explicit ReassignmentCluster(Numbers replicas = {1, 2, 3},
                                 StaticConfig config = {{"unclean.leader.election.enable", "false"}})
        : Cluster(6, std::move(config), 2) {
        wire::CreateTopicsRequest r;
        auto& topic = r.topics.emplace_back();
        topic.name = "orders";
        topic.num_partitions = -1;
        topic.replication_factor = -1;
        topic.assignments.emplace_back().broker_ids = std::move(replicas);

        RIPARIUM_ASSERT(commit(core.create_topics(r)).topics.at(0).error_code == 0, "the topic is made");
    }
    std::int16_t reassign(std::optional<Numbers> to, bool may_change_factor = true,
                          const std::string& name = "orders", std::int32_t index = 0) {
        wire::AlterPartitionReassignmentsRequest r;
        r.allow_replication_factor_change = may_change_factor;
        auto& topic = r.topics.emplace_back();
        topic.name = name;

        auto& change = topic.partitions.emplace_back();
        change.partition_index = index;
        change.replicas = std::move(to);

        return commit(core.alter_reassignments(r)).responses.at(0).partitions.at(0).error_code;
    }
    std::int16_t elect(std::int8_t type, const std::string& name = "orders", std::int32_t index = 0) {
        wire::ElectLeadersRequest r;
        r.election_type = type;
        auto& topic = r.topic_partitions.emplace().emplace_back();
        topic.topic = name;
        topic.partitions = {index};
        return commit(core.elect_leaders(r)).replica_election_results.at(0).partition_result.at(0).error_code;
    }
    void configure(std::int8_t type, const std::string& name, const std::string& key,
                   const std::string& value) {
        wire::IncrementalAlterConfigsRequest r;
        auto& resource = r.resources.emplace_back();
        resource.resource_type = type;
        resource.resource_name = name;

        auto& config = resource.configs.emplace_back();
        config.name = key;
        config.value = value;

        RIPARIUM_ASSERT(commit(core.incremental_alter_configs(r)).responses.at(0).error_code == 0,
                        "it is set");
    }
    const PartitionInfo& p() const { return partition("orders", 0); }
    QString state_text() const {
        const auto list = [](const Replicas& ids) {
            return fmt::format("{}", fmt::join(to_wire_ids(ids), ","));
        };

        std::string text =
            fmt::format("leader {} isr {} of {}", p().leader.value, list(p().isr), list(p().replicas));
        if (!p().adding.empty()) text += " +" + list(p().adding);
        if (!p().removing.empty()) text += " -" + list(p().removing);
        if (!p().elr.empty()) text += " elr " + list(p().elr);
        if (!p().last_known_elr.empty()) text += " last " + list(p().last_known_elr);
        if (p().recovering) text += " recovering";

        return QString::fromStdString(text);
    }
};

} // namespace

class ReassignmentTest : public QObject {
    Q_OBJECT
private slots:
    void old_replicas_stay_until_the_new_ones_are_in_sync() {
        ReassignmentCluster cluster;
        QCOMPARE(cluster.reassign(Numbers{4, 5, 6}), code(ErrorCode::none));
        QCOMPARE(cluster.state_text(), u"leader 1 isr 1,2,3 of 4,5,6,1,2,3 +4,5,6 -1,2,3"_qs);

        cluster.alter_isr("orders", 0, {1, 2, 3, 4, 5});
        QCOMPARE(cluster.p().leader, BrokerId(1));

        // The leader's last ISR change completes the reassignment and ends its leadership.
        QCOMPARE(cluster.alter_isr("orders", 0, {1, 2, 3, 4, 5, 6}), code(ErrorCode::new_leader_elected));
        QCOMPARE(cluster.state_text(), u"leader 4 isr 4,5,6 of 4,5,6"_qs);
        QCOMPARE(cluster.p().leader_epoch, LeaderEpoch(1));
        QCOMPARE(cluster.p().directories.size(), std::size_t{3});
        QCOMPARE(cluster.p().directories[0], uuid_of(0xd1, 4));
    }
    void reordering_replicas_completes_immediately() {
        ReassignmentCluster cluster;
        QCOMPARE(cluster.reassign(Numbers{3, 2, 1}), code(ErrorCode::none));
        QCOMPARE(cluster.state_text(), u"leader 1 isr 1,2,3 of 3,2,1"_qs);
        QCOMPARE(cluster.elect(0), code(ErrorCode::none));
        QCOMPARE(cluster.state_text(), u"leader 3 isr 1,2,3 of 3,2,1"_qs);
    }
    void removing_a_replica_completes_immediately_and_bumps_the_leader_epoch() {
        ReassignmentCluster cluster;
        QCOMPARE(cluster.reassign(Numbers{1, 2}), code(ErrorCode::none));
        QCOMPARE(cluster.state_text(), u"leader 1 isr 1,2 of 1,2"_qs);
        QCOMPARE(cluster.p().leader_epoch, LeaderEpoch(1));
    }
    void a_cancelled_reassignment_leaves_the_old_replicas() {
        ReassignmentCluster cluster;
        cluster.reassign(Numbers{4, 5, 6});
        cluster.alter_isr("orders", 0, {1, 2, 3, 4});
        QCOMPARE(cluster.reassign(std::nullopt), code(ErrorCode::none));
        QCOMPARE(cluster.state_text(), u"leader 1 isr 1,2,3 of 1,2,3"_qs);
        QCOMPARE(cluster.reassign(std::nullopt), code(ErrorCode::no_reassignment_in_progress));
    }
    void a_cancel_that_would_lose_records_is_refused() {
        ReassignmentCluster cluster({1});
        cluster.reassign(Numbers{4, 5});
        cluster.alter_isr("orders", 0, {1, 4});
        cluster.kill_broker(1);

        QCOMPARE(cluster.state_text(), u"leader 4 isr 4 of 4,5,1 +4,5 -1 elr 1"_qs);
        QCOMPARE(cluster.reassign(std::nullopt), code(ErrorCode::invalid_replica_assignment));

        cluster.configure(2, "orders", "unclean.leader.election.enable", "true");
        QCOMPARE(cluster.reassign(std::nullopt), code(ErrorCode::none));
        QCOMPARE(cluster.p().replicas, Replicas{BrokerId(1)});
    }
    void a_cancel_is_rejected_if_it_would_drop_the_last_eligible_replica() {
        ReassignmentCluster cluster;
        cluster.reassign(Numbers{4, 2, 3});
        cluster.alter_isr("orders", 0, {1, 2, 4});
        for (const std::int32_t id : {1, 2, 4}) cluster.kill_broker(id);
        QCOMPARE(cluster.state_text(), u"leader -1 isr  of 4,2,3,1 +4 -1 elr 2,4 last 4"_qs);

        QCOMPARE(cluster.reassign(std::nullopt), code(ErrorCode::invalid_replica_assignment));

        // Broker 2 restarts uncleanly, so only broker 4 stays eligible.
        cluster.start_broker(2, 2);
        QCOMPARE(cluster.state_text(), u"leader -1 isr  of 4,2,3,1 +4 -1 elr 4 last 4,2"_qs);

        cluster.start_broker(4, 2, true);
        QCOMPARE(cluster.p().leader, BrokerId(4));

        cluster.alter_isr("orders", 0, {4, 2});
        QCOMPARE(cluster.reassign(std::nullopt), code(ErrorCode::none));
        QCOMPARE(cluster.state_text(), u"leader 2 isr 2 of 2,3,1"_qs);
    }
    void an_ongoing_reassignment_can_be_changed() {
        ReassignmentCluster cluster;
        cluster.reassign(Numbers{4, 2, 3});
        QCOMPARE(cluster.state_text(), u"leader 1 isr 1,2,3 of 4,2,3,1 +4 -1"_qs);
        cluster.reassign(Numbers{5, 2, 3});
        QCOMPARE(cluster.state_text(), u"leader 1 isr 1,2,3 of 5,2,3,1,4 +5 -1,4"_qs);
        cluster.reassign(Numbers{1, 2, 3});
        QCOMPARE(cluster.state_text(), u"leader 1 isr 1,2,3 of 1,2,3"_qs);
    }
    void an_invalid_assignment_is_rejected_data() {
        QTest::addColumn<QList<int>>("to");
        QTest::addColumn<bool>("may_change_factor");
        QTest::addColumn<int>("error");

        QTest::newRow("no replicas") << QList<int>{} << true << 39;
        QTest::newRow("a broker twice") << QList<int>{1, 1} << true << 39;
        QTest::newRow("an unknown broker") << QList<int>{99} << true << 39;
        QTest::newRow("a negative broker") << QList<int>{-1, 2} << true << 39;
        QTest::newRow("fewer than before") << QList<int>{1, 2} << false << 38;
        QTest::newRow("as many as before") << QList<int>{4, 5, 6} << false << 0;
    }
    void an_invalid_assignment_is_rejected() {
        QFETCH(QList<int>, to);
        QFETCH(bool, may_change_factor);
        QFETCH(int, error);
        ReassignmentCluster cluster;
        QCOMPARE(int{cluster.reassign(Numbers(to.begin(), to.end()), may_change_factor)}, error);
        QCOMPARE(cluster.p().adding.empty(), error != 0);
    }
    void unknown_topics_and_partitions_are_rejected() {
        ReassignmentCluster cluster;
        QCOMPARE(cluster.reassign(Numbers{1}, true, "nope"), code(ErrorCode::unknown_topic_or_partition));
        QCOMPARE(cluster.reassign(Numbers{1}, true, "orders", 1),
                 code(ErrorCode::unknown_topic_or_partition));
        QCOMPARE(cluster.reassign(Numbers{1}, true, "orders", -1),
                 code(ErrorCode::unknown_topic_or_partition));
    }
    void only_ongoing_reassignments_are_listed() {
        ReassignmentCluster cluster;
        cluster.create("still", 2, 2);
        VERIFY_EMPTY(cluster.core.list_reassignments({}).topics);

        cluster.reassign(Numbers{4, 2, 3});
        const auto all = cluster.core.list_reassignments({});
        QCOMPARE(all.topics.size(), std::size_t{1});
        QCOMPARE(all.topics[0].partitions[0].adding_replicas, Numbers{4});
        QCOMPARE(all.topics[0].partitions[0].removing_replicas, Numbers{1});
        QCOMPARE(all.topics[0].partitions[0].replicas, (Numbers{4, 2, 3, 1}));

        wire::ListPartitionReassignmentsRequest named;
        auto& topic = named.topics.emplace().emplace_back();
        topic.name = "still";
        topic.partition_indexes = {0, 7};
        VERIFY_EMPTY(cluster.core.list_reassignments(named).topics);
    }
    void a_removal_that_waits_for_a_replica_is_listed_too() {
        ReassignmentCluster cluster;
        cluster.alter_isr("orders", 0, {1, 3});
        cluster.reassign(Numbers{1, 2});
        QCOMPARE(cluster.state_text(), u"leader 1 isr 1,3 of 1,2,3 -3"_qs);
        QCOMPARE(cluster.core.list_reassignments({}).topics.size(), std::size_t{1});
    }
    void a_preferred_election_is_refused_when_it_is_not_needed_or_not_possible() {
        ReassignmentCluster cluster;
        QCOMPARE(cluster.elect(0), code(ErrorCode::election_not_needed));

        cluster.kill_broker(1);
        QCOMPARE(cluster.p().leader, BrokerId(2));
        QCOMPARE(cluster.elect(0), code(ErrorCode::preferred_leader_not_available));

        cluster.start_broker(1, 2);
        QCOMPARE(cluster.elect(0), code(ErrorCode::preferred_leader_not_available)); // Alive but not in sync.

        cluster.alter_isr("orders", 0, {2, 3, 1});
        QCOMPARE(cluster.elect(0), code(ErrorCode::none));
        QCOMPARE(cluster.p().leader, BrokerId(1));

        QCOMPARE(cluster.elect(0, "nope"), code(ErrorCode::unknown_topic_or_partition));
        QCOMPARE(cluster.elect(0, "orders", 9), code(ErrorCode::unknown_topic_or_partition));
    }
    void an_unclean_election_picks_a_live_replica_when_the_isr_is_empty() {
        ReassignmentCluster cluster;
        QCOMPARE(cluster.elect(1), code(ErrorCode::election_not_needed));

        cluster.alter_isr("orders", 0, {1, 2});
        cluster.kill_broker(2);
        cluster.kill_broker(1);
        QCOMPARE(cluster.state_text(), u"leader -1 isr  of 1,2,3 elr 1,2 last 1"_qs);

        QCOMPARE(cluster.elect(1), code(ErrorCode::none));
        QCOMPARE(cluster.state_text(), u"leader 3 isr 3 of 1,2,3 recovering"_qs);

        cluster.kill_broker(3);
        QCOMPARE(cluster.elect(1), code(ErrorCode::eligible_leaders_not_available));
    }
    void electing_all_partitions_omits_those_that_need_no_election() {
        ReassignmentCluster cluster;
        cluster.create("still", 6, 1);
        cluster.reassign(Numbers{2, 1, 3});

        wire::ElectLeadersRequest r;
        const auto response = cluster.commit(cluster.core.elect_leaders(r));
        QCOMPARE(response.replica_election_results.size(), std::size_t{1});
        QCOMPARE(response.replica_election_results[0].topic, std::string("orders"));
        QCOMPARE(cluster.p().leader, BrokerId(2));

        r.election_type = 7;
        QCOMPARE(cluster.core.elect_leaders(r).response.error_code, code(ErrorCode::invalid_request));
    }
    void preferred_leaders_are_restored_by_the_imbalance_check() {
        ReassignmentCluster cluster({1, 2, 3}, {{"leader.imbalance.check.interval.seconds", "5"}});
        cluster.reassign(Numbers{2, 1, 3});
        QCOMPARE(*cluster.core.next_deadline(), cluster.now + std::chrono::seconds(5));
        QVERIFY(!cluster.core.tick(cluster.now));

        cluster.now += std::chrono::seconds(5);
        const auto balanced = cluster.core.tick(cluster.now);
        QVERIFY(balanced);
        QCOMPARE(balanced->response.fenced, base::no_broker);

        cluster.write(balanced->records);
        QCOMPARE(cluster.p().leader, BrokerId(2));
        QVERIFY(!cluster.core.tick(cluster.now));
        // The next session expiry.
        QCOMPARE(*cluster.core.next_deadline(), cluster.now + std::chrono::seconds(4));
    }
    void a_preferred_leader_is_not_restored_before_it_is_in_sync() {
        ReassignmentCluster cluster({1, 2, 3}, {{"leader.imbalance.check.interval.seconds", "5"}});
        cluster.kill_broker(1);
        cluster.start_broker(1, 2);
        cluster.now += std::chrono::seconds(5);
        QVERIFY(!cluster.core.tick(cluster.now));
        QCOMPARE(cluster.p().leader, BrokerId(2));
    }
    void automatic_leader_rebalancing_can_be_disabled() {
        ReassignmentCluster cluster({1, 2, 3}, {{"auto.leader.rebalance.enable", "false"},
                                                {"leader.imbalance.check.interval.seconds", "5"}});
        cluster.reassign(Numbers{2, 1, 3});
        cluster.now += std::chrono::seconds(5);
        QVERIFY(!cluster.core.tick(cluster.now));
    }
    void an_offline_partition_is_retried_when_unclean_elections_become_allowed() {
        ReassignmentCluster cluster;
        cluster.alter_isr("orders", 0, {1});
        cluster.alter_isr("orders", 0, {1, 2, 3});
        cluster.alter_isr("orders", 0, {1, 2});
        cluster.kill_broker(2);
        cluster.kill_broker(1);
        QCOMPARE(cluster.p().leader, base::no_broker);

        cluster.configure(4, "", "unclean.leader.election.enable", "true");
        cluster.heartbeat_from(3);
        QCOMPARE(cluster.state_text(), u"leader 3 isr 3 of 1,2,3 recovering"_qs);
    }
    void changing_min_isr_clears_the_elr_but_keeps_the_last_known_elr() {
        ReassignmentCluster cluster;
        cluster.alter_isr("orders", 0, {1});
        QCOMPARE(cluster.state_text(), u"leader 1 isr 1 of 1,2,3 elr 2,3"_qs);

        cluster.configure(2, "orders", "min.insync.replicas", "1");
        QCOMPARE(cluster.state_text(), u"leader 1 isr 1 of 1,2,3"_qs);

        cluster.kill_broker(1);
        QCOMPARE(cluster.state_text(), u"leader -1 isr  of 1,2,3 elr 1 last 1"_qs);

        cluster.configure(2, "orders", "min.insync.replicas", "2");
        QCOMPARE(cluster.state_text(), u"leader -1 isr  of 1,2,3 last 1"_qs);

        cluster.start_broker(1, 2, true);
        cluster.heartbeat_from_all();
        QCOMPARE(cluster.p().leader, BrokerId(1));
    }
    void an_unregistered_broker_is_removed_from_every_isr() {
        ReassignmentCluster cluster;
        wire::UnregisterBrokerRequest r;
        r.broker_id = 1;
        cluster.commit(cluster.core.unregister_broker(r));
        QCOMPARE(cluster.state_text(), u"leader 2 isr 2,3 of 1,2,3"_qs);
        QCOMPARE(cluster.reassign(Numbers{4, 2, 3}), code(ErrorCode::none));
        cluster.alter_isr("orders", 0, {2, 3, 4});
        QCOMPARE(cluster.state_text(), u"leader 2 isr 2,3,4 of 4,2,3"_qs);
    }
};

RIPARIUM_TEST(ReassignmentTest)
#include "reassignment_test.moc"
