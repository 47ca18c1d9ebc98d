#include "cluster_fixture.h"
#include "support/test_program.h"

using namespace test;
using kafka::ErrorCode;

namespace {

using EditRegistration = void (*)(wire::BrokerRegistrationRequest&);

} // namespace
Q_DECLARE_METATYPE(EditRegistration)

class ControllerBrokersTest : public QObject {
    Q_OBJECT
private slots:
    void a_broker_starts_fenced_and_is_unfenced_when_it_has_caught_up() {
        Cluster cluster(0);
        const Offset at = cluster.next;
        const auto epoch = cluster.register_broker(1);
        QCOMPARE(epoch, at.value);
        QVERIFY(cluster.image().broker(BrokerId(1))->fenced);

        wire::BrokerHeartbeatRequest behind;
        behind.broker_id = 1;
        behind.broker_epoch = epoch;
        behind.current_metadata_offset = epoch - 1;
        auto response = cluster.commit(cluster.core.heartbeat(behind, cluster.now));
        QVERIFY(response.is_fenced);
        QVERIFY(!response.is_caught_up);

        response = cluster.heartbeat_from(1);
        QVERIFY(!response.is_fenced);
        QVERIFY(response.is_caught_up);
        QVERIFY(cluster.image().broker(BrokerId(1))->active());
        QCOMPARE(cluster.delta.changed_brokers, std::set{BrokerId(1)});
    }
    void an_invalid_registration_is_rejected_data() {
        QTest::addColumn<EditRegistration>("edit");
        QTest::addColumn<int>("error");

        const auto row = [](const char* name, EditRegistration edit, int error) {
            QTest::newRow(name) << edit << error;
        };

        row("another cluster", [](wire::BrokerRegistrationRequest& r) { r.cluster_id = "other"; }, 104);
        row(
            "alive with another incarnation",
            [](wire::BrokerRegistrationRequest& r) { r.incarnation_id = uuid_of(9, 9); }, 101);
        row("no directory", [](wire::BrokerRegistrationRequest& r) { r.log_dirs.clear(); }, 119);
        row("zero directory", [](wire::BrokerRegistrationRequest& r) { r.log_dirs = {base::Uuid{}}; }, 119);
        row(
            "a directory twice",
            [](wire::BrokerRegistrationRequest& r) { r.log_dirs.push_back(r.log_dirs[0]); }, 119);
        row(
            "another broker's directory",
            [](wire::BrokerRegistrationRequest& r) { r.log_dirs = {uuid_of(0xd1, 2)}; }, 119);
        row("a feature it does not know", [](wire::BrokerRegistrationRequest& r) { r.features.clear(); }, 35);
        row("the same again", [](wire::BrokerRegistrationRequest&) {}, 0);
    }
    void an_invalid_registration_is_rejected() {
        QFETCH(EditRegistration, edit);
        QFETCH(int, error);
        Cluster cluster;
        auto request = Cluster::registration(1);
        edit(request);
        const auto decision = cluster.core.register_broker(request, cluster.next, cluster.now);
        QCOMPARE(int{decision.response.error_code}, error);
        QCOMPARE(decision.records.empty(), error != 0);
    }
    void a_broker_whose_directories_are_cordoned_gets_no_new_partitions() {
        Cluster cluster(2);

        const auto report_cordoned = [&](int id, std::vector<base::Uuid> cordoned) {
            wire::BrokerHeartbeatRequest request;
            request.broker_id = id;
            request.broker_epoch = cluster.image().broker(BrokerId(id))->epoch;
            request.current_metadata_offset = cluster.next.value - 1;
            request.cordoned_log_dirs = std::move(cordoned);

            const auto before = cluster.log.size();
            cluster.commit(cluster.core.heartbeat(request, cluster.now));
            return cluster.log.size() - before;
        };

        const std::vector<base::Uuid> own = cluster.image().broker(BrokerId(2))->directories;
        QCOMPARE(report_cordoned(2, {uuid_of(7, 7)}), std::size_t{0}); // Not one of its directories.
        QCOMPARE(report_cordoned(2, own), std::size_t{1});
        QCOMPARE(report_cordoned(2, own), std::size_t{0});

        QCOMPARE(cluster.create("orders", 4, 1).error_code, code(ErrorCode::none));
        for (int index = 0; index < 4; ++index)
            QCOMPARE(cluster.partition("orders", index).replicas, ids({1}));
        QCOMPARE(cluster.create("wide", 1, 2).error_code, code(ErrorCode::invalid_replication_factor));

        cluster.register_broker(2); // The same incarnation stays cordoned.
        QVERIFY(cluster.image().broker(BrokerId(2))->cordoned());

        QCOMPARE(report_cordoned(2, {}), std::size_t{1});
        QCOMPARE(cluster.create("wide", 1, 2).error_code, code(ErrorCode::none));
    }
    void registering_again_keeps_the_epoch_of_the_incarnation() {
        Cluster cluster;
        const auto before = *cluster.image().broker(BrokerId(1));
        const auto epoch = cluster.register_broker(1);
        QCOMPARE(epoch, before.epoch);
        QCOMPARE(*cluster.image().broker(BrokerId(1)), before);
    }
    void session_expiry_fences_a_broker_and_keeps_it_in_the_elr() {
        Cluster cluster;
        cluster.create("orders", 3);
        QCOMPARE(*cluster.core.next_deadline(), cluster.now + std::chrono::seconds(9));

        cluster.now += std::chrono::seconds(5);
        cluster.heartbeat_from(1);
        cluster.heartbeat_from(2);
        cluster.now += std::chrono::seconds(4);

        const auto fenced = cluster.core.tick(cluster.now);
        QVERIFY(fenced);
        QCOMPARE(fenced->response.fenced, BrokerId(3));
        QCOMPARE(fenced->response.cause, TickResult::Cause::session_expired);
        QCOMPARE(fenced->response.session, base::Duration(std::chrono::seconds(9)));

        cluster.write(fenced->records);
        QVERIFY(!cluster.core.tick(cluster.now));
        QVERIFY(cluster.image().broker(BrokerId(3))->fenced);

        int offline = 0;
        for (const auto& p : cluster.image().topic("orders")->partitions) {
            if (p.leader != base::no_broker) continue;
            ++offline;
            VERIFY_EMPTY(p.isr);
            QCOMPARE(p.elr, Replicas{BrokerId(3)});
            QCOMPARE(p.last_known_elr, Replicas{BrokerId(3)});
            QCOMPARE(p.leader_epoch, LeaderEpoch(1));
        }

        QCOMPARE(offline, 1);
    }
    void a_disconnected_broker_is_fenced_unless_it_reconnects_quickly() {
        Cluster cluster;
        cluster.create("orders", 3);
        cluster.core.connection_lost(BrokerId(2), cluster.now);
        QCOMPARE(*cluster.core.next_deadline(), cluster.now + std::chrono::milliseconds(50));

        cluster.now += std::chrono::milliseconds(20);
        cluster.heartbeat_from(2);
        cluster.now += std::chrono::milliseconds(40);
        QVERIFY(!cluster.core.tick(cluster.now));

        cluster.core.connection_lost(BrokerId(2), cluster.now);
        cluster.now += std::chrono::milliseconds(50);
        const auto fenced = cluster.core.tick(cluster.now);
        QVERIFY(fenced);
        QCOMPARE(fenced->response.cause, TickResult::Cause::connection_lost);

        cluster.write(fenced->records);
        QVERIFY(cluster.image().broker(BrokerId(2))->fenced);
        QVERIFY(!leads_any_partition(cluster.image(), BrokerId(2)));
    }
    void a_new_incarnation_can_register_once_the_old_one_disconnects() {
        Cluster cluster;
        const auto again = Cluster::registration(2, 7);
        QCOMPARE(cluster.core.register_broker(again, cluster.next, cluster.now).response.error_code,
                 code(ErrorCode::duplicate_broker_registration));
        cluster.core.connection_lost(BrokerId(2), cluster.now);
        cluster.start_broker(2, 7);
        QVERIFY(cluster.image().broker(BrokerId(2))->active());
    }
    void a_controller_that_was_paused_fences_no_broker() {
        Cluster cluster;
        cluster.now += std::chrono::seconds(20);
        QVERIFY(!cluster.core.tick(cluster.now));
        QCOMPARE(*cluster.core.next_deadline(), cluster.now + std::chrono::seconds(9));
        cluster.now += std::chrono::seconds(9);
        QVERIFY(cluster.core.tick(cluster.now));
    }
    void the_session_timeout_is_the_configured_one() {
        Cluster cluster(1, {{"broker.session.timeout.ms", "600"}});
        QCOMPARE(*cluster.core.next_deadline(), cluster.now + std::chrono::milliseconds(600));
    }
    void a_cleanly_stopped_broker_leads_again_without_recovery() {
        Cluster cluster(1);
        cluster.create("orders", 1);
        for (int i = 0; i < 3 && !cluster.heartbeat_from(1, true).should_shut_down; ++i) {
        }
        QCOMPARE(cluster.partition("orders", 0).elr, Replicas{BrokerId(1)});

        cluster.start_broker(1, 2, true);
        const PartitionInfo& p = cluster.partition("orders", 0);
        QCOMPARE(p.leader, BrokerId(1));
        QCOMPARE(p.isr, Replicas{BrokerId(1)});
        VERIFY_EMPTY(p.elr);
        VERIFY_EMPTY(p.last_known_elr);
        QVERIFY(!p.recovering);
    }
    void a_restarted_broker_leads_again_in_a_new_epoch() {
        Cluster cluster(1);
        cluster.create("orders", 2);
        cluster.now += std::chrono::seconds(10);
        cluster.write(cluster.core.tick(cluster.now)->records);
        QCOMPARE(cluster.partition("orders", 0).leader, base::no_broker);
        cluster.start_broker(1, 2);
        QCOMPARE(cluster.partition("orders", 0).leader, BrokerId(1));
        QCOMPARE(cluster.partition("orders", 1).leader_epoch, LeaderEpoch(2));
    }
    void a_new_incarnation_is_accepted_immediately_after_a_controller_restart() {
        Cluster cluster;
        cluster.create("orders", 6);

        // After kill -9 of the whole process, the new controller replays a log in which the brokers are
        // unfenced.
        cluster.core.activate(cluster.now);
        for (int id = 1; id <= 3; ++id) cluster.start_broker(id, 2);

        for (const auto& p : cluster.image().topic("orders")->partitions) {
            QCOMPARE_NE(p.leader, base::no_broker);
            QCOMPARE(p.leader_epoch, LeaderEpoch(2));
        }
    }
    void brokers_that_never_contact_a_new_controller_are_fenced() {
        Cluster cluster;
        cluster.now += std::chrono::seconds(100);
        cluster.core.activate(cluster.now);
        QVERIFY(!cluster.core.tick(cluster.now));

        cluster.now += std::chrono::seconds(9);
        int fenced = 0;
        while (const auto decision = cluster.core.tick(cluster.now)) {
            cluster.write(decision->records);
            ++fenced;
        }

        QCOMPARE(fenced, 3);
        QCOMPARE_GT(*cluster.core.next_deadline(),
                    cluster.now + std::chrono::seconds(60)); // Only the leader imbalance check remains.
    }
    void a_heartbeat_of_an_older_incarnation_is_stale() {
        Cluster cluster(1);
        wire::BrokerHeartbeatRequest r;
        r.broker_id = 1;
        r.broker_epoch = cluster.image().broker(BrokerId(1))->epoch - 1;
        QCOMPARE(cluster.core.heartbeat(r, cluster.now).response.error_code,
                 code(ErrorCode::stale_broker_epoch));

        r.broker_id = 7;
        QCOMPARE(cluster.core.heartbeat(r, cluster.now).response.error_code,
                 code(ErrorCode::stale_broker_epoch));
    }
    void a_broker_that_leads_nothing_may_shut_down_immediately() {
        Cluster cluster;
        const auto response = cluster.heartbeat_from(2, true);
        QVERIFY(response.should_shut_down);
        QVERIFY(cluster.image().broker(BrokerId(2))->fenced);
    }
    void controlled_shutdown_waits_until_other_brokers_see_the_leader_changes() {
        Cluster cluster;
        cluster.create("orders", 3);
        auto response = cluster.heartbeat_from(2, true);
        QVERIFY(!response.should_shut_down);
        QVERIFY(!response.is_fenced);
        QVERIFY(cluster.image().broker(BrokerId(2))->in_controlled_shutdown);
        QVERIFY(!leads_any_partition(cluster.image(), BrokerId(2)));

        response = cluster.heartbeat_from(2, true); // Brokers 1 and 3 have not caught up yet.
        QVERIFY(!response.should_shut_down);
        cluster.heartbeat_from(1);
        cluster.heartbeat_from(3);
        response = cluster.heartbeat_from(2, true);
        QVERIFY(response.should_shut_down);
        QVERIFY(cluster.image().broker(BrokerId(2))->fenced);
        // The broker leads no partition of a new topic.
        for (int i = 0; i < 5; ++i) {
            cluster.create(fmt::format("later-{}", i), 2);
            for (const auto& p : cluster.image().topic(fmt::format("later-{}", i))->partitions)
                QCOMPARE_NE(p.leader, BrokerId(2));
        }
    }
    void the_last_broker_can_shut_down() {
        Cluster cluster(1);
        cluster.create("orders", 1);
        for (int i = 0; i < 3 && !cluster.heartbeat_from(1, true).should_shut_down; ++i) {
        }
        QVERIFY(cluster.image().broker(BrokerId(1))->fenced);
    }
    void a_broker_that_requests_fencing_gives_up_leadership_and_can_return() {
        Cluster cluster;
        cluster.create("orders", 3, 3);

        QVERIFY(cluster.heartbeat_from(2, false, true).is_fenced);
        for (int i = 0; i < 3; ++i) {
            QCOMPARE_NE(cluster.partition("orders", i).leader, BrokerId(2));
            QCOMPARE_NE(cluster.partition("orders", i).leader, base::no_broker);
            QCOMPARE(cluster.partition("orders", i).isr.size(), std::size_t{2});
            QVERIFY(!contains(cluster.partition("orders", i).isr, BrokerId(2)));
        }

        QVERIFY(cluster.heartbeat_from(2, false, true).is_fenced);
        QVERIFY(!cluster.heartbeat_from(2).is_fenced);
        QCOMPARE(cluster.alter_isr("orders", 0, {1, 2, 3}), code(ErrorCode::none));
    }
    void the_last_broker_that_requests_fencing_stays_available_for_reads() {
        Cluster cluster;
        cluster.create("orders", 3, 3);

        QVERIFY(cluster.heartbeat_from(1, false, true).is_fenced);
        QVERIFY(cluster.heartbeat_from(2, false, true).is_fenced);
        QVERIFY(!cluster.heartbeat_from(3, false, true).is_fenced);
        for (int i = 0; i < 3; ++i) QCOMPARE(cluster.partition("orders", i).leader, BrokerId(3));

        // Another broker is unfenced only when the last one is gone.
        QVERIFY(cluster.heartbeat_from(1, false, true).is_fenced);
        cluster.kill_broker(3);
        QVERIFY(!cluster.heartbeat_from(1, false, true).is_fenced);
        QVERIFY(cluster.heartbeat_from(2, false, true).is_fenced);
    }
    void the_only_isr_member_is_not_fenced_until_another_replica_catches_up() {
        Cluster cluster(2);
        cluster.create("orders", 1, 2);
        const int first = cluster.partition("orders", 0).leader.value, second = 3 - first;

        cluster.kill_broker(second);
        cluster.start_broker(second, 2);
        QCOMPARE(cluster.partition("orders", 0).isr, Replicas{BrokerId(first)});
        QVERIFY(!cluster.heartbeat_from(first, false, true).is_fenced);

        QCOMPARE(cluster.alter_isr("orders", 0, {first, second}), code(ErrorCode::none));
        QVERIFY(cluster.heartbeat_from(first, false, true).is_fenced);
        QCOMPARE(cluster.partition("orders", 0).leader, BrokerId(second));
    }
    void an_unregistered_broker_is_removed_from_the_metadata() {
        Cluster cluster;
        wire::UnregisterBrokerRequest r;
        r.broker_id = 3;
        QCOMPARE(cluster.commit(cluster.core.unregister_broker(r)).error_code, code(ErrorCode::none));
        QCOMPARE(cluster.image().broker(BrokerId(3)), nullptr);
        QCOMPARE(cluster.core.unregister_broker(r).response.error_code,
                 code(ErrorCode::broker_id_not_registered));
    }
    void only_the_same_directory_gets_the_configs_of_an_unregistered_broker() {
        for (const bool is_new : {false, true}) {
            Cluster cluster;
            metadata::ConfigRecord config;
            config.resource_type = static_cast<std::int8_t>(metadata::ConfigResourceType::broker);
            config.resource_name = "3";
            config.name = "log.retention.ms";
            config.value = "60000";
            cluster.write({metadata::versioned(std::move(config))});

            cluster.kill_broker(3);
            wire::UnregisterBrokerRequest removal;
            removal.broker_id = 3;
            cluster.commit(cluster.core.unregister_broker(removal));

            auto request = Cluster::registration(3, 2);
            if (is_new) request.log_dirs = {uuid_of(0xd2, 3)};
            cluster.commit(cluster.core.register_broker(request, cluster.next, cluster.now));

            const auto& configs = cluster.image().configs_of(metadata::ConfigResourceType::broker, "3");
            QCOMPARE(configs.contains("log.retention.ms"), !is_new);
            VERIFY_NOT_CONTAINS(configs, metadata::config_owner_key);
        }
    }
    void a_controller_registers() {
        Cluster cluster(0);
        wire::ControllerRegistrationRequest r;
        r.controller_id = 101;
        r.incarnation_id = uuid_of(4, 4);
        cluster.commit(cluster.core.register_controller(r));
        QCOMPARE(cluster.image().controllers().at(BrokerId(101)).incarnation_id, uuid_of(4, 4));
    }
};

RIPARIUM_TEST(ControllerBrokersTest)
#include "controller_brokers_test.moc"
