// Real brokers copy segments to a store in memory, and keep the metadata in `__remote_log_metadata`.
#include "kafka/broker/tiered/remote_tier.h"
#include "kafka/records/builder.h"
#include "kafka/remote_storage/stores/fault_store.h"
#include "kafka/tiering/remote_log.h"
#include "support/memory_store.h"
#include "support/node_rig.h"
#include "support/test_program.h"

#include <QTest>

using namespace std::chrono_literals;

namespace {
namespace tiered_broker {

constexpr int timeout = 60'000;
const std::string metadata_topic = "__remote_log_metadata";

struct Stores {
    std::shared_ptr<test::MemoryStore> memory = std::make_shared<test::MemoryStore>();
    std::shared_ptr<remote_storage::FaultStore> faults = std::make_shared<remote_storage::FaultStore>(memory);
};

/// Has the topic "orders" with one partition. Its records leave the brokers as soon as they are copied.
struct Cluster : Stores, test_support::NodeFixture {
    explicit Cluster(std::int32_t brokers)
        : NodeFixture(brokers,
                      {{"remote.log.storage.system.enable", "true"},
                       {"remote.log.manager.task.interval.ms", "10"},
                       {"remote.log.manager.task.retry.backoff.ms", "10"},
                       {"remote.log.reader.threads", "1"},
                       {"remote.log.reader.max.pending.tasks", "1"},
                       {"replica.fetch.wait.max.ms", "20"}},
                      node::Config().max_metadata_delay, faults) {
        QTRY_VERIFY_WITH_TIMEOUT(ready(), timeout);
    }

    bool create_topic(std::int16_t replicas = 1) {
        client::NewTopic topic;
        topic.name = "orders";
        topic.partitions = 1;
        topic.replication_factor = replicas;
        topic.configs = {{"remote.storage.enable", "true"}, {"local.retention.ms", "1"}};
        return run(client().create_topic(topic)).has_value();
    }
    base::Result<client::Produced> produce(const std::string& topic = "orders", std::size_t bytes = 1000) {
        client::ProducerRecord record;
        record.topic = topic;
        record.partition = 0;
        record.value.emplace(bytes, base::Byte{'x'});
        return run(client().produce_one(record));
    }
    /// Whether the broker has had records, and has none left on its disk.
    bool offloaded(std::int32_t id) {
        return on_loop([&] {
            const broker::Partition* here = replica(id, "orders", 0);
            return here && here->log_end().value > 0 && here->local_log_start() == here->log_end();
        });
    }
    bool produce_and_offload() {
        // The first attempt may use a connection to a broker that has stopped.
        return QTest::qWaitFor([this] { return produce().has_value(); }, timeout) &&
               QTest::qWaitFor([this] { return offloaded(leader("orders", 0)); }, timeout);
    }
    api::RemoteLogState remote() {
        const auto report = reports().partition(leader("orders", 0), "orders", 0);
        return report.value_or(node::PartitionReport()).remote.value_or(api::RemoteLogState());
    }
    /// Waits until the broker has the given remote.storage.enable, and has then read the metadata.
    bool synced_with_tiering(std::int32_t id, bool enabled) {
        const auto applied = [&] {
            return replica(id, "orders", 0)->config().remote_storage_enable == enabled;
        };
        if (!QTest::qWaitFor([&] { return on_loop(applied); }, timeout)) return false;

        const auto done = std::make_shared<std::atomic<bool>>(false);
        loop().run([&] {
            broker(id).remote_tier()->sync_metadata(*replica(id, "orders", 0),
                                                    [done](const auto&) { *done = true; });
        });
        return QTest::qWaitFor([&] { return done->load(); }, timeout);
    }
    /// The number of unfinished copies that broker 1 knows.
    std::size_t copying() {
        return on_loop(
            [&] { return broker(1).remote_tier()->remote_log(*replica(1, "orders", 0)).copying().size(); });
    }
};

template <class T>
kafka::ErrorCode code_of(const base::Result<T>& result) {
    return result ? kafka::ErrorCode::none : result.error().code;
}

} // namespace tiered_broker
} // namespace

class RemoteLogManagerTest : public QObject {
    Q_OBJECT
    using Cluster = tiered_broker::Cluster;
    static constexpr int timeout = tiered_broker::timeout;

private slots:
    void a_replicated_topic_is_tiered_disabled_and_deleted_while_a_broker_is_down() {
        Cluster rig(3);
        rig.stop(3);
        QVERIFY(rig.create_topic(3));
        QVERIFY(rig.produce_and_offload());
        QCOMPARE(rig.partition(tiered_broker::metadata_topic, 49).value().replicas.size(), std::size_t{3});

        rig.start(3);
        QTRY_VERIFY_WITH_TIMEOUT(rig.offloaded(1) && rig.offloaded(2) && rig.offloaded(3), timeout);

        rig.stop(rig.leader("orders", 0));
        QVERIFY(rig.produce_and_offload());
        QTRY_COMPARE_WITH_TIMEOUT(rig.remote().highest_remote_offset, 1, timeout);
        QCOMPARE(rig.remote().segments, 2);

        const auto set_tiering = [&](const char* enabled) {
            return rig.run(rig.client().alter_topic_config(
                "orders", {{"remote.storage.enable", enabled}, {"remote.log.delete.on.disable", "true"}}));
        };
        QVERIFY(set_tiering("false"));
        QTRY_VERIFY_WITH_TIMEOUT(rig.memory->objects().empty(), timeout);

        QVERIFY(set_tiering("true"));
        QVERIFY(rig.produce_and_offload());

        QVERIFY(rig.run(rig.client().delete_topic("orders")));
        QTRY_VERIFY_WITH_TIMEOUT(rig.memory->objects().empty(), timeout);
    }

    void a_deletion_that_commits_after_tiering_is_enabled_again_loses_no_records() {
        using tiered_broker::metadata_topic;

        Cluster rig(3);
        rig.stop(3);

        const auto both_synced = [&](bool enabled) {
            return rig.synced_with_tiering(1, enabled) && rig.synced_with_tiering(2, enabled);
        };
        const auto set = [&](const std::string& topic, const char* key, const char* value) {
            return rig.run(rig.client().alter_topic_config(topic, {{key, value}})).has_value();
        };

        QVERIFY(rig.create_topic(3));
        QVERIFY(set("orders", "local.retention.ms", "-2"));
        QVERIFY(set("orders", "segment.bytes", "1048576"));
        QVERIFY(set("orders", "remote.log.delete.on.disable", "true"));

        QTRY_VERIFY_WITH_TIMEOUT(rig.on_loop([&] {
            return std::ranges::all_of(std::array{1, 2}, [&](std::int32_t id) {
                const broker::Partition* orders = rig.replica(id, "orders", 0);
                return orders && orders->config().remote_log_delete_on_disable;
            });
        }),
                                 timeout);

        // One closed segment is in both tiers.
        QVERIFY(rig.produce("orders", 600'000));
        QVERIFY(rig.produce("orders", 600'000));
        QTRY_COMPARE_WITH_TIMEOUT(rig.remote().segments, 1, timeout);
        // A late search for orphans would hold back the deletion below.
        QTRY_COMPARE_GT_WITH_TIMEOUT(rig.memory->prefix_listings, 0, timeout);

        QVERIFY(set(metadata_topic, "min.insync.replicas", "3")); // Delays writes, but not reads.
        QVERIFY(set("orders", "remote.storage.enable", "false"));
        QVERIFY(both_synced(false));

        QVERIFY(set("orders", "local.retention.ms", "1"));
        QVERIFY(set("orders", "remote.storage.enable", "true"));
        QVERIFY(both_synced(true));

        // The further round trips give a wrongly started local deletion the time to finish.
        for (int round = 0; round < 20; ++round) QVERIFY(both_synced(true));
        for (const std::int32_t id : {1, 2})
            QCOMPARE(rig.on_loop([&] { return rig.replica(id, "orders", 0)->local_log_start().value; }), 0);

        QVERIFY(set(metadata_topic, "min.insync.replicas", "1"));
        QTRY_VERIFY_WITH_TIMEOUT(rig.offloaded(1) && rig.offloaded(2), timeout);
        QCOMPARE(rig.on_loop([&] { return rig.replica(1, "orders", 0)->log_start().value; }), 0);
    }

    void a_follower_joins_although_the_remote_epochs_and_snapshots_are_missing() {
        Cluster rig(2);
        rig.stop(2);
        QVERIFY(rig.create_topic(2));
        QVERIFY(rig.produce_and_offload());

        rig.stop(1);
        rig.start(1);
        QVERIFY(rig.produce_and_offload());

        rig.memory->change([](auto& all) {
            std::erase_if(all, [](const auto& object) {
                return object.first.ends_with(".snapshot") ||
                       object.first.ends_with(".leader_epoch_checkpoint");
            });
        });

        rig.start(2);
        QTRY_VERIFY_WITH_TIMEOUT(rig.offloaded(2) && rig.isr_size("orders", 0) == 2, timeout);

        const auto epochs_of = [&](std::int32_t id) {
            return rig.on_loop([&] { return rig.replica(id, "orders", 0)->log()->epochs(); });
        };
        const auto rebuilt = epochs_of(2), original = epochs_of(1);
        QCOMPARE_GE(rebuilt.size(), 2);
        QCOMPARE(rebuilt[0], original.at(0));
        QCOMPARE(rebuilt[1], original.at(1));
    }

    void metadata_is_committed_only_after_every_in_sync_replica_has_synced_it() {
        using tiered_broker::metadata_topic;

        for (const std::int32_t brokers : {1, 2}) {
            std::atomic<int> unsynced = -1;
            Cluster rig(brokers);
            QVERIFY(rig.create_topic());
            QTRY_VERIFY_WITH_TIMEOUT(rig.on_loop([&] {
                return rig.replica(1, metadata_topic, 49) && rig.replica(brokers, metadata_topic, 49);
            }),
                                     timeout);

            const std::int32_t leader = rig.leader(metadata_topic, 0);
            rig.loop().run([&] {
                records::BatchBuilder batch;
                batch.add(0, std::nullopt, base::as_bytes("not a metadata record"));
                broker::Partition& led = *rig.replica(leader, metadata_topic, 0);
                rig.broker(leader).produce().append(
                    led, std::move(batch).build(), [&rig, &led, &unsynced](kafka::ErrorCode) {
                        unsynced = static_cast<int>(
                            std::ranges::count_if(led.assignment().isr, [&](base::BrokerId id) {
                                return rig.replica(id.value, metadata_topic, 0)
                                           ->log()
                                           ->recovery_point()
                                           .value == 0;
                            }));
                    });
            });

            QTRY_COMPARE_GE_WITH_TIMEOUT(unsynced, 0, timeout);
            QCOMPARE(unsynced.load(), 0);
        }
    }

    void clients_cannot_damage_the_metadata_topic() {
        using enum kafka::ErrorCode;
        using tiered_broker::code_of, tiered_broker::metadata_topic;

        Cluster rig(1);
        client::ClusterClient& admin = rig.client();

        client::NewTopic expiring;
        expiring.name = metadata_topic;
        QCOMPARE(code_of(rig.run(admin.create_topic(expiring))), invalid_config);

        QVERIFY(rig.create_topic());
        QVERIFY(rig.produce_and_offload());
        QCOMPARE(rig.on_loop([&] { return rig.broker(1).records_in().total(); }), 1);
        QCOMPARE(rig.on_loop([&] { return rig.broker(1).bytes_out().total(); }), 0);

        QCOMPARE(code_of(rig.produce(metadata_topic)), invalid_topic_exception);
        QCOMPARE(code_of(rig.run(admin.delete_topic(metadata_topic))), invalid_topic_exception);
        QCOMPARE(code_of(rig.run(admin.delete_records(metadata_topic, 0, -1))), invalid_topic_exception);
        QCOMPARE(code_of(rig.run(admin.create_partitions(metadata_topic, 51))), invalid_topic_exception);
        QCOMPARE(code_of(rig.run(admin.alter_topic_config(metadata_topic, {{"retention.ms", "1"}}))),
                 invalid_config);
        QVERIFY(rig.run(
            admin.alter_topic_config(metadata_topic, {{"leader.replication.throttled.replicas", "*"}})));
    }

    void the_metadata_topic_gets_no_unclean_leader() {
        using tiered_broker::metadata_topic;

        Cluster rig(2);
        rig.stop(1);
        QVERIFY(rig.create_topic());
        QVERIFY(rig.produce_and_offload());

        rig.kill(2);
        rig.start(1);
        QTRY_VERIFY_WITH_TIMEOUT(rig.online(1) && rig.leader(metadata_topic, 0) == -1, timeout);
        QCOMPARE(tiered_broker::code_of(rig.run(rig.client().elect_leaders(true, {{metadata_topic, 0}}))),
                 kafka::ErrorCode::invalid_topic_exception);
    }

    void a_failing_store_is_reported_and_the_next_leader_replaces_the_unfinished_copy() {
        Cluster rig(1);
        rig.faults->set_fault({.unavailable = true});
        QVERIFY(rig.create_topic());
        QVERIFY(rig.produce());

        QTRY_VERIFY_WITH_TIMEOUT(rig.copying() == 1 && rig.remote().copy_lag_segments == 1 &&
                                     !rig.remote().store_error.empty(),
                                 timeout);
        QVERIFY(!rig.offloaded(1));

        rig.kill(1);
        rig.faults->set_fault({});
        rig.start(1);
        QTRY_VERIFY_WITH_TIMEOUT(
            rig.offloaded(1) && rig.remote().segments == 1 && rig.remote().store_error.empty(), timeout);
        QCOMPARE(rig.copying(), std::size_t{0});
    }

    void the_copy_quota_holds_back_uploads_until_it_is_raised() {
        const std::string quota = "remote.log.manager.copy.max.bytes.per.second";
        Cluster rig(1);
        QVERIFY(rig.run(rig.client().alter_broker_config(1, {{quota, "1"}})));
        QVERIFY(rig.create_topic());
        QVERIFY(rig.produce_and_offload());

        QVERIFY(rig.produce());
        QTRY_VERIFY_WITH_TIMEOUT(rig.copying() == 1 && rig.remote().copy_lag_segments == 1, timeout);
        QVERIFY(!rig.offloaded(1));

        QVERIFY(rig.run(rig.client().alter_broker_config(1, {{quota, "1000000"}})));
        QTRY_VERIFY_WITH_TIMEOUT(rig.offloaded(1), timeout);
    }

    void the_reader_queue_is_bounded_and_a_kill_cancels_a_hung_read() {
        std::atomic<int> ended = 0, completed = 0;
        Cluster rig(1);
        rig.faults->set_fault({.delay = 1h});

        const auto hang = [&](const std::stop_token& stop) {
            ended += rig.faults->list("", stop).has_error();
        };
        const auto submit = [&] {
            return rig.broker(1).remote_tier()->run_reader(hang, [&] { ++completed; });
        };

        QVERIFY(rig.on_loop(submit));
        QVERIFY(rig.on_loop(submit));
        QVERIFY(!rig.on_loop(submit));

        rig.kill(1);
        QCOMPARE(ended.load(), 1);
        QCOMPARE(completed.load(), 0);
    }
};

RIPARIUM_TEST(RemoteLogManagerTest)
#include "remote_log_manager_test.moc"
