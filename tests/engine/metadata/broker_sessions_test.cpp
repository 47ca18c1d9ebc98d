// Broker sessions and state changes at their limits (KIP-631).
#include "cluster_fixture.h"
#include "support/test_program.h"

using namespace test;
using kafka::ErrorCode;
using namespace std::chrono_literals;

namespace {

/// A heartbeat of a broker that has replayed the metadata log up to `offset`.
wire::BrokerHeartbeatResponse heartbeat_at(Cluster& cluster, int id, std::int64_t offset) {
    wire::BrokerHeartbeatRequest request;
    request.broker_id = id;
    request.broker_epoch = cluster.image().broker(BrokerId(id))->epoch;
    request.current_metadata_offset = offset;
    return cluster.commit(cluster.core.heartbeat(request, cluster.now));
}

ErrorCode registration_error(Cluster& cluster, const wire::BrokerRegistrationRequest& request) {
    return ErrorCode(
        cluster.commit(cluster.core.register_broker(request, cluster.next, cluster.now)).error_code);
}

} // namespace

class BrokerSessionsTest : public QObject {
    Q_OBJECT
private slots:
    void a_broker_id_is_taken_until_its_session_ends() {
        Cluster cluster(1);
        cluster.now += 8999ms;
        QCOMPARE(registration_error(cluster, Cluster::registration(1, 2)),
                 ErrorCode::duplicate_broker_registration);
        cluster.now += 1ms;
        QCOMPARE(registration_error(cluster, Cluster::registration(1, 2)), ErrorCode::none);
    }
    void reserved_directories_zookeeper_brokers_and_too_new_brokers_cannot_register() {
        Cluster cluster(0);
        auto request = Cluster::registration(1);
        request.log_dirs = {base::Uuid()};
        request.log_dirs[0].bytes[15] = 99;
        QCOMPARE(registration_error(cluster, request), ErrorCode::invalid_registration);

        request.log_dirs[0].bytes[15] = 100;
        request.features[0].min_supported_version = 1;
        QCOMPARE(registration_error(cluster, request), ErrorCode::none);

        request.features[0].min_supported_version = request.features[0].max_supported_version = 2;
        QCOMPARE(registration_error(cluster, request), ErrorCode::unsupported_version);

        request = Cluster::registration(2);
        request.is_migrating_zk_broker = true;
        QCOMPARE(registration_error(cluster, request), ErrorCode::broker_id_not_registered);
    }
    void a_broker_has_caught_up_when_it_has_replayed_its_registration() {
        Cluster cluster(0);
        const std::int64_t epoch = cluster.register_broker(1);

        const auto behind = heartbeat_at(cluster, 1, epoch - 1);
        QVERIFY(behind.is_fenced);
        QVERIFY(!behind.is_caught_up);
        VERIFY_EMPTY(cluster.delta);

        const auto current = heartbeat_at(cluster, 1, epoch);
        QVERIFY(!current.is_fenced);
        QVERIFY(current.is_caught_up);

        cluster.heartbeat_from(1);
        VERIFY_EMPTY(cluster.delta);
    }
    void only_the_broker_whose_session_ended_is_fenced() {
        for (const auto delay : {0ms, 4500ms}) { // Up to half a session timeout is not a pause.
            Cluster cluster;
            const auto end = cluster.now + 9s;
            cluster.now += 5s;
            for (const int id : {1, 3}) cluster.heartbeat_from(id);
            cluster.core.connection_lost(BrokerId(9), cluster.now);

            QCOMPARE(cluster.core.next_deadline(), end);
            QVERIFY(!cluster.core.tick(end - 1ms));

            const TickResult result = cluster.commit(cluster.core.tick(end + delay).value());
            QCOMPARE(result.fenced.value, 2);
            QCOMPARE(result.cause, TickResult::Cause::session_expired);
            QCOMPARE(cluster.core.next_deadline(), end + 5s);
        }
    }
    void shutdown_waits_only_for_active_brokers_and_only_for_the_leader_changes() {
        Cluster cluster;
        cluster.kill_broker(3);
        cluster.put_topic("t", {partition_state({1, 2}, 1, {1, 2})});

        cluster.heartbeat_from(1, true);
        const std::int64_t moved = cluster.image().last_offset().value;
        heartbeat_at(cluster, 2, moved - 1);
        QVERIFY(!cluster.heartbeat_from(1, true).should_shut_down);
        VERIFY_EMPTY(cluster.delta);

        cluster.kill_broker(1); // A stopping broker may close its connection.
        QVERIFY(!cluster.image().broker(BrokerId(1))->fenced);

        cluster.write({versioned(NoOpRecord())});
        heartbeat_at(cluster, 2, moved);
        const auto last = cluster.heartbeat_from(1, true);
        QVERIFY(last.should_shut_down);
        QVERIFY(last.is_fenced);

        QVERIFY(cluster.heartbeat_from(1).is_fenced); // The shutdown cannot be cancelled.
        QVERIFY(cluster.heartbeat_from(1, true).should_shut_down);
    }
    void a_fencing_request_is_deferred_only_while_an_active_replica_must_catch_up() {
        const std::pair<PartitionInfo, bool> cases[] = {
            {partition_state({1, 2}, 1, {1}), false},     {partition_state({1, 2}, 1, {1, 2}), true},
            {partition_state({1, 2}, 1, {1}, {2}), true}, {partition_state({1, 2}, 2, {2}, {1}), true},
            {partition_state({1, 3}, 1, {1}), true},      {partition_state({1, 2, 3}, 1, {1}, {3}), false}};

        for (const auto& [state, fenced] : cases) {
            Cluster cluster(3, {}, 2);
            cluster.kill_broker(3);
            cluster.put_topic("t", {state});
            QCOMPARE(cluster.heartbeat_from(1, false, true).is_fenced, fenced);
        }
    }
    void a_new_incarnation_loses_its_leadership_and_is_eligible_only_after_a_clean_stop() {
        for (const bool elr : {false, true}) {
            for (const bool cleanly : {false, true}) {
                Cluster cluster(2, {}, 2);
                if (!elr) cluster.disable_elr();
                cluster.put_topic("t", {partition_state({1, 2}, 1, {1, 2})});

                cluster.core.connection_lost(BrokerId(1), cluster.now);
                cluster.register_broker(1, 2, cleanly);

                const PartitionInfo& p = cluster.partition("t", 0);
                QCOMPARE(p.isr, ids({2}));
                QCOMPARE(p.elr, elr && cleanly ? ids({1}) : ids({}));
                QCOMPARE(p.last_known_elr, elr && !cleanly ? ids({1}) : ids({}));
            }
        }
    }
    void an_unregistered_broker_is_neither_eligible_nor_admitted_to_the_isr() {
        Cluster cluster(2, {}, 2);
        cluster.put_topic("t", {partition_state({2, 1}, 1, {1}, {2})});
        cluster.unregister(2);
        VERIFY_EMPTY(cluster.partition("t", 0).elr);
        QCOMPARE(cluster.alter_isr("t", 0, {1, 2}), code(ErrorCode::ineligible_replica));
    }
    void without_elr_a_partition_stays_offline_when_its_last_isr_member_is_unregistered() {
        Cluster cluster(2, {{"unclean.leader.election.enable", "false"}});
        cluster.disable_elr();
        cluster.put_topic("t", {partition_state({1, 2}, 1, {1})});
        cluster.unregister(1);
        cluster.heartbeat_from(2);
        cluster.commit(cluster.core.elect_leaders({}));
        QCOMPARE(cluster.partition("t", 0).leader.value, -1);
        QCOMPARE(cluster.partition("t", 0).isr, ids({1}));
    }
    void a_new_controller_completes_the_elections_of_a_partly_committed_unfencing() {
        Cluster cluster(1);
        cluster.create("t");
        cluster.kill_broker(1);

        UnfenceBrokerRecord unfence;
        unfence.id = 1;
        unfence.epoch = cluster.image().broker(BrokerId(1))->epoch;
        QVERIFY(cluster.core.apply(unfence, cluster.next, LeaderEpoch(1), cluster.delta));

        cluster.commit(cluster.core.activate(cluster.now));
        QCOMPARE(cluster.partition("t", 0).leader.value, 1);
    }
    void producer_ids_never_overflow() {
        Cluster cluster(1);
        ProducerIdsRecord used;
        used.next_producer_id = INT64_MAX - producer_id_block_size;
        cluster.write({versioned(used)});

        wire::AllocateProducerIdsRequest request;
        request.broker_id = 1;
        request.broker_epoch = cluster.image().broker(BrokerId(1))->epoch;
        for (const ErrorCode error : {ErrorCode::none, ErrorCode::unknown_server_error})
            QCOMPARE(cluster.commit(cluster.core.allocate_producer_ids(request)).error_code, code(error));
    }
};

RIPARIUM_TEST(BrokerSessionsTest)
#include "broker_sessions_test.moc"
