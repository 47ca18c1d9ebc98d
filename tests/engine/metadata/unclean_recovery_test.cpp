// Unclean recovery (KIP-966): which replica leads when the ISR and the ELR are empty.
#include "cluster_fixture.h"
#include "kafka/metadata/record_versions.h"
#include "support/test_program.h"

#include <algorithm>

using namespace test;

namespace {

/// Partition orders-0 on brokers 1, 2 and 3, led by 1. Every replica has 600 records of epoch 0.
struct RecoveringCluster : Cluster {
    explicit RecoveringCluster(int min_isr, const char* unclean = "false")
        : Cluster(3, {{"unclean.leader.election.enable", unclean}}, min_isr) {
        wire::CreateTopicsRequest request;
        request.topics.emplace_back().name = "orders";
        request.topics[0].num_partitions = request.topics[0].replication_factor = -1;
        request.topics[0].assignments.emplace_back().broker_ids = {1, 2, 3};
        commit(core.create_topics(request));

        for (int id = 1; id <= 3; ++id) set_log(id, {{0, 0}}, 600);
        now += std::chrono::seconds(6); // Wait out the brokers' startup grace period.
        heartbeat_from_all();
    }
    int leader() const { return partition("orders", 0).leader.value; }
    /// `epochs` lists each leader epoch with its start offset.
    void set_log(int broker, std::initializer_list<std::pair<int, int>> epochs, int end) {
        logs[broker] = {{}, Offset(end)};
        for (const auto& [epoch, start] : epochs)
            logs[broker].epochs.push_back({LeaderEpoch(epoch), Offset(start)});
    }
    void kill_all() {
        for (int id = 1; id <= 3; ++id) kill_broker(id);
    }
    /// Starts the broker after an unclean shutdown. The running brokers then send their next heartbeat.
    void restart(int id) {
        start_broker(id, 2);
        heartbeat_from_all();
    }
};

/// `epochs` lists each leader epoch with its start offset.
ReplicaLogInfo reported_log(std::initializer_list<std::pair<int, int>> epochs, int end,
                            int high_watermark = 0) {
    std::vector<TestEpoch> entries;
    for (const auto& [epoch, start] : epochs) entries.push_back({LeaderEpoch(epoch), Offset(start)});
    return make_log_info({}, PartitionIndex(0), LeaderEpoch(9), entries, Offset(end), Offset(high_watermark));
}

} // namespace

class UncleanRecoveryTest : public QObject {
    Q_OBJECT
private slots:
    void a_replica_that_lost_records_never_leads_data() {
        QTest::addColumn<int>("min_isr");
        QTest::addColumn<bool>("unclean_allowed");
        QTest::addColumn<bool>("clean_stop");
        QTest::addColumn<int>("records_left");

        for (const int min_isr : {1, 2}) {
            for (const bool unclean : {false, true}) {
                for (const bool clean : {false, true}) {
                    for (const int left : {0, 599}) {
                        QTest::addRow("min ISR %d, unclean %d, clean stop %d, %d left", min_isr, unclean,
                                      clean, left)
                            << min_isr << unclean << clean << left;
                    }
                }
            }
        }
    }
    /// The whole process restarts. Any one broker has lost records, and the brokers return in any order.
    void a_replica_that_lost_records_never_leads() {
        QFETCH(int, min_isr);
        QFETCH(bool, unclean_allowed);
        QFETCH(bool, clean_stop);
        QFETCH(int, records_left);

        for (int damaged = 1; damaged <= 3; ++damaged) {
            std::vector<int> order{1, 2, 3};
            do {
                RecoveringCluster cluster(min_isr, unclean_allowed ? "true" : "false");
                for (int id = 1; clean_stop && id <= 3; ++id) cluster.heartbeat_from(id, true);
                cluster.set_log(damaged, {{0, 0}}, records_left);
                cluster.write(cluster.core.activate(cluster.now).records);

                std::vector<int> running;
                for (const int id : order) {
                    cluster.start_broker(id, 2, clean_stop && id != damaged);
                    running.push_back(id);
                    for (const int other : running) {
                        cluster.heartbeat_from(other);
                        if (cluster.leader() == damaged) QCOMPARE(std::ranges::count(running, damaged), 0);
                    }
                }

                QCOMPARE_GT(cluster.leader(), 0);
            } while (std::ranges::next_permutation(order).found);
        }
    }
    void a_later_epoch_beats_a_longer_log() {
        RecoveringCluster cluster(2);
        cluster.kill_all();
        cluster.set_log(1, {{0, 0}}, 900);
        cluster.set_log(2, {{0, 0}}, 800);
        cluster.set_log(3, {{0, 0}, {1, 600}}, 601);
        for (const int id : {1, 2, 3}) cluster.restart(id);
        QCOMPARE(cluster.leader(), 3);
    }
    void unreplicated_records_of_a_former_leader_do_not_beat_committed_ones() {
        RecoveringCluster cluster(2);
        cluster.kill_all();
        cluster.set_log(1, {{0, 0}, {1, 590}}, 700);
        for (const int id : {1, 2, 3}) cluster.restart(id);
        QCOMPARE(cluster.leader(), 2);
    }
    void a_backup_with_unreplicated_records_does_not_beat_committed_ones_data() {
        QTest::addColumn<int>("high_watermark");
        QTest::addColumn<int>("leader");
        QTest::newRow("the later epoch was committed") << 101 << 1;
        QTest::newRow("the later epoch may not have been committed") << 100 << 3;
    }
    void a_backup_with_unreplicated_records_does_not_beat_committed_ones() {
        QFETCH(int, high_watermark);
        QFETCH(int, leader);

        RecoveringCluster cluster(1);
        cluster.kill_all();
        cluster.set_log(3, {{0, 0}}, 110);
        for (const int id : {1, 2}) cluster.set_log(id, {{0, 0}, {1, 100}}, 1000);
        cluster.logs[2].high_watermark = Offset(high_watermark);

        for (const int id : {1, 2, 3}) cluster.restart(id);
        QCOMPARE(cluster.leader(), leader);
    }
    void two_members_of_the_last_known_elr_do_not_wait_for_a_stopped_replica() {
        RecoveringCluster cluster(2);
        cluster.kill_all();
        cluster.set_log(3, {}, 0);
        cluster.restart(3);
        QCOMPARE(cluster.leader(), -1);
        cluster.restart(2);
        QCOMPARE(cluster.leader(), 2);
    }
    void a_single_last_known_elr_member_waits_for_all_replicas_or_an_unclean_election() {
        RecoveringCluster cluster(1);
        cluster.kill_all();
        cluster.set_log(3, {}, 0);
        for (const int id : {3, 2}) cluster.restart(id);
        QCOMPARE(cluster.leader(), -1);

        wire::ElectLeadersRequest request;
        request.election_type = 1;
        cluster.commit(cluster.core.elect_leaders(request));
        QCOMPARE(cluster.leader(), 2);
    }
    void an_unregistered_broker_is_not_awaited() {
        for (const int min_isr : {1, 2}) {
            RecoveringCluster cluster(min_isr);
            cluster.kill_all();
            cluster.set_log(2, {}, 0);

            wire::UnregisterBrokerRequest request;
            request.broker_id = 3;
            cluster.commit(cluster.core.unregister_broker(request));

            cluster.restart(2);
            QCOMPARE(cluster.leader(), -1);

            cluster.restart(1);
            QCOMPARE(cluster.leader(), 1);
        }
    }
    void the_best_replica_is_awaited_while_it_cannot_lead() {
        RecoveringCluster cluster(2);
        cluster.kill_all();
        cluster.set_log(3, {{0, 0}}, 601);
        for (const int id : {1, 2}) cluster.restart(id);

        cluster.register_broker(3, 2);
        cluster.heartbeat_from(3, false, true); // Its disk is full.
        cluster.heartbeat_from_all();
        QCOMPARE(cluster.leader(), -1);

        cluster.heartbeat_from(3);
        QCOMPARE(cluster.leader(), 3);
    }
    void the_report_of_a_previous_incarnation_does_not_count() {
        RecoveringCluster cluster(2);
        cluster.kill_all();
        cluster.restart(2);
        cluster.kill_broker(2);
        cluster.register_broker(2, 3);

        cluster.set_log(2, {}, 0);
        cluster.set_log(3, {{0, 0}}, 500);
        cluster.restart(3);
        QCOMPARE(cluster.leader(), -1);

        cluster.heartbeat_from(2);
        QCOMPARE(cluster.leader(), 3);
    }
    void epochs_without_records_are_not_reported() {
        const std::vector<TestEpoch> epochs{
            {LeaderEpoch(1), Offset(0)}, {LeaderEpoch(4), Offset(7)}, {LeaderEpoch(5), Offset(9)}};
        const ReplicaLogInfo info =
            make_log_info({}, PartitionIndex(0), LeaderEpoch(6), epochs, Offset(9), Offset(0));
        QCOMPARE(info.epochs.size(), std::size_t{2});
        QCOMPARE(info.epochs.back().epoch, 4);
    }
    void the_most_complete_log_is_chosen_in_any_assignment_order() {
        const auto rolled_back = reported_log({{0, 0}}, 20),
                   committed = reported_log({{0, 0}, {2, 10}}, 15, 11);

        const struct {
            const char* what;
            ReplicaLogInfo winner, loser;
            Replicas last_known_elr;
        } cases[] = {{"longer", reported_log({{0, 0}}, 21, 21), rolled_back, {}},
                     {"later epoch", reported_log({{1, 0}}, 5), rolled_back, {}},
                     {"emptied by retention", reported_log({}, 21), rolled_back, ids({1, 2})},
                     {"longer than an empty log", committed, reported_log({}, 14), ids({2})},
                     {"extends the member", reported_log({{0, 0}, {1, 20}}, 21), rolled_back, ids({2})},
                     {"starts after the member", reported_log({{1, 30}}, 31), rolled_back, ids({2})},
                     {"has an epoch that the other lacks", reported_log({{0, 0}, {1, 5}}, 9),
                      reported_log({{0, 0}, {2, 10}}, 15), ids({1})},
                     {"proves a rollback", committed, rolled_back, ids({2})}};

        for (const auto& c : cases) {
            for (const auto strategy : {RecoveryStrategy::balanced, RecoveryStrategy::aggressive}) {
                std::vector<RecoveryCandidate> candidates{{BrokerId(1), &c.winner, true},
                                                          {BrokerId(2), &c.loser, true}};
                const PartitionInfo p{.last_known_elr = c.last_known_elr};
                FOR_CASE(c.what, QCOMPARE(choose_recovery_leader(p, candidates, strategy).value, 1));
                std::ranges::reverse(candidates);
                FOR_CASE(c.what, QCOMPARE(choose_recovery_leader(p, candidates, strategy).value, 1));
            }
        }
    }
    void each_strategy_waits_for_different_replicas() {
        const auto old = reported_log({{0, 0}}, 20), shorter = reported_log({{0, 0}}, 19),
                   newer = reported_log({{0, 0}, {1, 10}}, 15, 15);

        // The leader under the balanced, the aggressive and the immediate strategy.
        const auto leaders = [](const PartitionInfo& p, std::vector<RecoveryCandidate> candidates) {
            for (int id = 1; RecoveryCandidate & candidate : candidates) candidate.id = BrokerId(id++);
            Replicas chosen;
            for (const auto strategy :
                 {RecoveryStrategy::balanced, RecoveryStrategy::aggressive, RecoveryStrategy::immediate})
                chosen.push_back(choose_recovery_leader(p, candidates, strategy));
            return chosen;
        };

        const RecoveryCandidate ready{.log = &old, .active = true}, behind{.log = &shorter, .active = true};
        QCOMPARE(leaders({}, {{.log = &old}, ready, ready}), ids({2, 2, 2}));
        QCOMPARE(leaders({}, {{.log = &old}, behind}), ids({-1, 2, 2}));
        QCOMPARE(leaders({.last_known_elr = ids({2})}, {behind, ready, {.log = &newer}}), ids({-1, 2, 2}));
        QCOMPARE(leaders({}, {ready, {.expected = true}}), ids({-1, -1, 1}));
        QCOMPARE(leaders({}, {{}, {.active = true}}), ids({-1, 2, 2}));
        QCOMPARE(leaders({.last_known_elr = ids({1, 2})}, {ready, {}}), ids({-1, 1, 1}));
        QCOMPARE(leaders({.isr = ids({2})}, {ready, {.log = &old}}), ids({-1, 1, 1}));
        QCOMPARE(leaders({.elr = ids({2})}, {ready, {.log = &old}}), ids({-1, 1, 1}));
    }
    void aggressive_recovery_waits_for_a_silent_broker_until_its_session_or_the_startup_grace_ends() {
        for (const bool failover : {false, true}) {
            Cluster cluster(2);
            cluster.put_topic("t", {partition_state({1, 2}, -1, {})});
            if (failover) cluster.commit(cluster.core.activate(cluster.now));
            cluster.now += std::chrono::milliseconds(failover ? 4999 : 8999);

            for (const int leader : {-1, 1}) {
                cluster.heartbeat_from(1);
                QCOMPARE(cluster.partition("t", 0).leader.value, leader);
                cluster.now += std::chrono::milliseconds(1);
            }
        }
    }
    void only_topics_that_allow_unclean_elections_recover_without_stopped_brokers() {
        Cluster cluster;
        for (const char* allowed : {"true", "false"}) {
            cluster.put_topic(allowed, {partition_state({1, 2, 3}, 3, {3})});
            cluster.put_config(ConfigResourceType::topic, allowed, "unclean.leader.election.enable", allowed);
        }

        cluster.kill_broker(2);
        cluster.heartbeat_from(3, true);
        cluster.heartbeat_from(1);

        QCOMPARE(cluster.partition("true", 0).leader.value, 1);
        QCOMPARE(cluster.partition("false", 0).leader.value, -1);
    }
    void reports_of_another_leader_epoch_or_an_unknown_partition_are_ignored() {
        Cluster cluster(2);
        PartitionInfo offline = partition_state({1, 2}, -1, {});
        offline.leader_epoch = LeaderEpoch(5);
        const TopicId topic = cluster.put_topic("t", {offline});
        cluster.heartbeat_from(1);

        wire::BrokerHeartbeatRequest request;
        request.broker_id = 2;
        request.broker_epoch = cluster.image().broker(BrokerId(2))->epoch;
        request.leaderless_logs.resize(2);
        request.leaderless_logs[0].topic_id = topic;

        for (const int epoch : {4, 5}) {
            request.leaderless_logs[0].current_leader_epoch = epoch;
            cluster.commit(cluster.core.heartbeat(request, cluster.now));
            QCOMPARE(cluster.partition("t", 0).leader.value, epoch == 5 ? 1 : -1);
        }
    }
    void an_eligible_replica_that_reports_its_log_is_elected_once_and_cleanly() {
        RecoveringCluster cluster(2, "true");
        cluster.kill_all();
        const PartitionInfo& p = cluster.partition("orders", 0);
        const int epoch = p.leader_epoch.value;
        cluster.heartbeat_from(3);
        QCOMPARE(p.leader_epoch.value, epoch + 1);
        QVERIFY(!p.recovering);
    }
};

RIPARIUM_TEST(UncleanRecoveryTest)
#include "unclean_recovery_test.moc"
