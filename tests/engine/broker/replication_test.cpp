#include "kafka/records/builder.h"
#include "kafka/wire/messages/admin/topics.h"
#include "kafka/wire/messages/fetch.h"
#include "kafka/wire/messages/metadata.h"
#include "kafka/wire/messages/produce.h"
#include "support/node_rig.h"
#include "support/test_program.h"

namespace {

/// An election waits for fdatasync, which can take seconds while other tests use the disk.
constexpr auto slowest_election = std::chrono::seconds(30);

using test_support::NodeFixture;
constexpr int replication_timeout_ms = 20'000;

client::NewTopic topic(const char* name, std::int32_t partitions = 1,
                       std::map<std::string, std::string> configs = {{"min.insync.replicas", "2"}}) {
    client::NewTopic new_topic;
    new_topic.name = name;
    new_topic.partitions = partitions;
    new_topic.replication_factor = 3;
    new_topic.configs = std::move(configs);
    return new_topic;
}

client::ProducerRecord record(const char* topic, const std::string& value, std::int16_t acks = -1) {
    client::ProducerRecord request;
    request.topic = topic;
    request.partition = 0;
    const auto bytes = base::as_bytes(value);
    request.value.emplace(bytes.begin(), bytes.end());
    request.acks = acks;
    return request;
}

/// Describes the error and each replica's state, for a failure message.
std::string describe_replicas(NodeFixture& rig, const char* name, std::int32_t index,
                              const base::Result<client::Produced>& produced) {
    std::string text = produced ? "" : produced.error().detail;
    for (std::int32_t id = 1; id <= 3; ++id) {
        text += rig.on_loop([&] {
            const broker::Partition* replica = rig.replica(id, name, index);
            if (!replica) return fmt::format("; {}: none", id);
            if (replica->leads()) return fmt::format("; {}: leads, {}", id, replica->leader()->describe());
            return fmt::format("; {}: epoch {}, leader {}, end {}", id, replica->leader_epoch().value,
                               replica->assignment().leader.value, replica->log_end().value);
        });
    }

    return text;
}

/// Describes each broker's state and the registrations it sees, for a failure message.
std::string describe_brokers(NodeFixture& rig) {
    std::string text;
    for (std::int32_t id = 1; id <= 3; ++id) {
        text += rig.on_loop([&] {
            if (!rig.running(id)) return fmt::format("{} is down; ", id);

            broker::Broker& node = rig.broker(id);
            std::string seen = fmt::format("{} (state {}, epoch {}) sees", id, static_cast<int>(node.state()),
                                           node.channel().broker_epoch());
            for (const auto& [other, registration] : node.image().brokers()) {
                seen += fmt::format(" {}:{}{}", other.value, registration.epoch,
                                    registration.fenced ? " fenced" : "");
            }
            return seen + "; ";
        });
    }

    return text;
}

/// Retries until the record is acknowledged. A leader change may cause duplicates.
bool produce_until_acked(NodeFixture& rig, const client::ProducerRecord& record) {
    bool acked = false; // qWaitFor() may call the predicate again after it has succeeded.
    return QTest::qWaitFor(
        [&] { return acked = acked || rig.run(rig.client().produce_one(record)).has_value(); },
        replication_timeout_ms);
}

/// All bytes of a replica's log. Replicas with the same history have identical bytes.
std::vector<base::Byte> replica_content(NodeFixture& rig, std::int32_t broker, const char* name) {
    return rig.on_loop([&] {
        std::vector<base::Byte> all;
        broker::Partition* replica = rig.replica(broker, name, 0);
        if (!replica || !replica->log()) return all;

        base::Offset from = replica->log_start();
        while (from < replica->log_end()) {
            const auto read = replica->log()->read(from, 1 << 20, replica->log_end(), true);
            if (!read || read->data.empty()) break;

            for (const base::Buffer& part : read->data)
                all.insert(all.end(), part.bytes().begin(), part.bytes().end());
            from = read->next_offset;
        }

        return all;
    });
}

/// The values of every record, in order.
std::vector<std::string> values(NodeFixture& rig, std::int32_t broker, const char* name) {
    std::vector<std::string> all;
    const std::vector<base::Byte> bytes = replica_content(rig, broker, name);

    records::BatchWalker walk(bytes);
    while (const auto at = walk.next()) {
        auto reader = records::BatchReader::open(base::Buffer::copy_of(at->bytes));
        records::RecordView view;
        while (reader && reader->next(view))
            if (view.value) all.emplace_back(base::as_text(*view.value));
    }

    return all;
}

bool replicas_identical(NodeFixture& rig, const char* name, std::size_t records) {
    const auto first = replica_content(rig, 1, name);
    return values(rig, 1, name).size() == records && first == replica_content(rig, 2, name) &&
           first == replica_content(rig, 3, name);
}

/// The high watermark of a broker's replica, or -1 if it has no replica.
std::int64_t high_watermark(NodeFixture& rig, std::int32_t broker, const char* name) {
    return rig.on_loop([&]() -> std::int64_t {
        broker::Partition* replica = rig.replica(broker, name, 0);
        return replica ? replica->high_watermark().value : -1;
    });
}

std::int32_t other_than(std::int32_t broker) {
    return broker == 1 ? 2 : 1;
}

} // namespace

class ReplicationTest : public QObject {
    Q_OBJECT

private slots:
    void acks_all_completes_when_every_in_sync_replica_has_the_record() {
        NodeFixture rig(3);
        QVERIFY2(rig.started(), rig.failure().c_str());
        QTRY_VERIFY_WITH_TIMEOUT(rig.ready(), replication_timeout_ms);
        QVERIFY(rig.run(rig.client().create_topic(topic("orders"))));

        for (int i = 0; i < 20; ++i) {
            const auto produced = rig.run(rig.client().produce_one(record("orders", std::to_string(i))));
            QVERIFY2(produced, produced.has_value() ? "" : produced.error().detail.c_str());
            QCOMPARE(produced->offset, std::int64_t{i});

            // No waiting: every replica must already have the record.
            for (std::int32_t broker = 1; broker <= 3; ++broker)
                QCOMPARE(values(rig, broker, "orders").size(), static_cast<std::size_t>(i + 1));
        }

        QVERIFY(replicas_identical(rig, "orders", 20));
        QCOMPARE(rig.isr_size("orders", 0), std::size_t{3});

        const std::int32_t leader = rig.leader("orders", 0);
        QTRY_COMPARE_WITH_TIMEOUT(high_watermark(rig, other_than(leader), "orders"), 20,
                                  replication_timeout_ms);
        QTRY_VERIFY_WITH_TIMEOUT(rig.reports().partition(leader, "orders", 0) &&
                                     rig.reports().partition(leader, "orders", 0)->high_watermark == 20,
                                 replication_timeout_ms);
        QTRY_COMPARE_WITH_TIMEOUT(rig.reports().partition(leader, "orders", 0)->progress.size(),
                                  std::size_t{2}, replication_timeout_ms);
    }

    void a_stopped_broker_transfers_leadership_and_catches_up_after_restart() {
        NodeFixture rig(3);
        QTRY_VERIFY_WITH_TIMEOUT(rig.ready(), replication_timeout_ms);
        QVERIFY(rig.run(rig.client().create_topic(topic("orders"))));
        QVERIFY(rig.run(rig.client().produce_one(record("orders", "before"))));

        const std::int32_t first = rig.leader("orders", 0);
        rig.stop(first);
        QTRY_VERIFY_WITH_TIMEOUT(rig.leader("orders", 0) > 0 && rig.leader("orders", 0) != first,
                                 replication_timeout_ms);
        QCOMPARE(rig.isr_size("orders", 0), std::size_t{2});
        for (int i = 0; i < 10; ++i) QVERIFY(produce_until_acked(rig, record("orders", "during")));

        rig.start(first);
        QTRY_COMPARE_WITH_TIMEOUT(rig.isr_size("orders", 0), std::size_t{3}, replication_timeout_ms);
        QVERIFY(replicas_identical(rig, "orders", 11));

        const auto moved = rig.reports().facts<api::LeaderChanged>();
        QCOMPARE(moved.size(), std::size_t{1});
        QCOMPARE(moved[0].from, first);
        QCOMPARE(moved[0].reason, api::LeaderChangeReason::broker_shutdown);

        const auto isr = rig.reports().facts<api::IsrChanged>();
        QCOMPARE_GE(isr.size(), 2);
        QCOMPARE(isr.front().reason, api::IsrChangeReason::broker_shutdown);
        QCOMPARE(isr.back().reason, api::IsrChangeReason::caught_up);
        QCOMPARE(isr.back().after.size(), std::size_t{3});
    }

    void a_killed_leader_keeps_acknowledged_records_and_truncates_unreplicated_ones() {
        NodeFixture rig(3);
        QTRY_VERIFY_WITH_TIMEOUT(rig.ready(), replication_timeout_ms);
        QVERIFY(rig.run(rig.client().create_topic(topic("orders"))));
        for (int i = 0; i < 50; ++i)
            QVERIFY(produce_until_acked(rig, record("orders", "before " + std::to_string(i))));

        const std::int32_t first = rig.leader("orders", 0);
        rig.kill(first, [&] {
            // Simulate an acks=1 write that is not replicated before the leader dies.
            broker::Partition& leader = *rig.replica(first, "orders", 0);

            records::BatchBuilder builder;
            builder.add(1, std::nullopt, base::as_bytes("lost"));

            broker::ProduceOptions options;
            options.version = 9;
            (void)leader.append(std::move(builder).build(), options);
            (void)leader.write_staged();
        });

        QTRY_VERIFY2_WITH_TIMEOUT(rig.leader("orders", 0) > 0 && rig.leader("orders", 0) != first,
                                  describe_brokers(rig).c_str(), replication_timeout_ms);
        for (int i = 0; i < 50; ++i)
            QVERIFY(produce_until_acked(rig, record("orders", "after " + std::to_string(i))));

        // The new leader has had no fetch from this broker, so its lag is unknown (-1).
        const auto lag_of_first = [&] {
            const auto report = rig.reports().partition(rig.leader("orders", 0), "orders", 0);
            if (!report) return std::int64_t{0};
            const auto progress = std::ranges::find(report->progress, first, &api::ReplicaProgress::broker);
            return progress == report->progress.end() ? 0 : progress->lag;
        };
        QTRY_COMPARE_WITH_TIMEOUT(lag_of_first(), std::int64_t{-1}, replication_timeout_ms);

        rig.start(first);
        QTRY_COMPARE_WITH_TIMEOUT(rig.isr_size("orders", 0), std::size_t{3}, replication_timeout_ms);
        QVERIFY(produce_until_acked(rig, record("orders", "together")));

        const auto all = values(rig, first, "orders");
        QCOMPARE(std::ranges::find(all, "lost"), all.end());
        for (int i = 0; i < 50; ++i) {
            QCOMPARE_NE(std::ranges::find(all, "before " + std::to_string(i)), all.end());
            QCOMPARE_NE(std::ranges::find(all, "after " + std::to_string(i)), all.end());
        }
        QVERIFY(replicas_identical(rig, "orders", all.size()));

        const auto truncations = rig.reports().facts<api::ReplicaTruncated>();
        QCOMPARE(truncations.size(), std::size_t{1});
        QCOMPARE(truncations[0].broker, first);
        QCOMPARE(truncations[0].from, std::int64_t{51});
        QCOMPARE(truncations[0].to, std::int64_t{50});
    }

    void metadata_requested_right_after_a_leader_dies_names_the_new_leader() {
        NodeFixture rig(3, {}, slowest_election);
        QTRY_VERIFY_WITH_TIMEOUT(rig.ready(), replication_timeout_ms);
        QVERIFY(rig.run(rig.client().create_topic(topic("orders"))));
        QVERIFY(produce_until_acked(rig, record("orders", "followers are connected")));

        const std::int32_t first = rig.leader("orders", 0);
        rig.kill(first);

        wire::MetadataRequest request;
        request.topics.emplace().emplace_back().name = "orders";
        wire::MetadataResponse response;
        QVERIFY(rig.call(other_than(first), request, response, 12));

        const std::int32_t next = response.topics[0].partitions[0].leader_id;
        QCOMPARE_GT(next, 0);
        QCOMPARE_NE(next, first);
    }

    void metadata_names_the_new_leader_even_if_the_controller_disk_is_slow() {
        NodeFixture rig(3, {}, slowest_election);
        QTRY_VERIFY_WITH_TIMEOUT(rig.ready(), replication_timeout_ms);
        QVERIFY(rig.run(rig.client().create_topic(topic("orders"))));
        QVERIFY(produce_until_acked(rig, record("orders", "followers are connected")));

        const std::int32_t first = rig.leader("orders", 0);
        storage::DiskFault slow;
        slow.latency = std::chrono::milliseconds(400);
        rig.set_disk(NodeFixture::controller_id, slow);
        rig.kill(first);

        wire::MetadataRequest request;
        request.topics.emplace().emplace_back().name = "orders";
        wire::MetadataResponse response;
        QVERIFY(rig.call(other_than(first), request, response, 12));
        QCOMPARE_GT(response.topics[0].partitions[0].leader_id, 0);
        QCOMPARE_NE(response.topics[0].partitions[0].leader_id, first);
    }

    void replicas_keep_their_records_when_partition_metadata_files_are_missing() {
        NodeFixture rig(3);
        QTRY_VERIFY_WITH_TIMEOUT(rig.ready(), replication_timeout_ms);
        QVERIFY(rig.run(rig.client().create_topic(topic("orders"))));
        for (int i = 0; i < 20; ++i) QVERIFY(produce_until_acked(rig, record("orders", std::to_string(i))));

        for (std::int32_t id = 1; id <= 3; ++id) rig.kill(id);
        for (std::int32_t id = 1; id <= 3; ++id)
            QVERIFY(std::filesystem::remove(rig.config(id).folder / "orders-0" / "partition.metadata"));
        for (std::int32_t id = 1; id <= 3; ++id) rig.start(id);
        QTRY_VERIFY2_WITH_TIMEOUT(rig.ready(), describe_brokers(rig).c_str(), replication_timeout_ms);

        QVERIFY(produce_until_acked(rig, record("orders", "after")));
        QTRY_VERIFY_WITH_TIMEOUT(replicas_identical(rig, "orders", 21), replication_timeout_ms);
        for (std::int32_t id = 1; id <= 3; ++id)
            QVERIFY(std::filesystem::exists(rig.config(id).folder / "orders-0" / "partition.metadata"));
    }

    void below_min_isr_acks_all_is_refused_and_acks_1_stays_invisible() {
        NodeFixture rig(3);
        QTRY_VERIFY_WITH_TIMEOUT(rig.ready(), replication_timeout_ms);
        QVERIFY(rig.run(rig.client().create_topic(topic("orders", 1, {{"min.insync.replicas", "3"}}))));
        QVERIFY(rig.run(rig.client().produce_one(record("orders", "safe"))));

        const std::int32_t leader = rig.leader("orders", 0);
        rig.stop(leader == 3 ? 2 : 3);
        QTRY_COMPARE_WITH_TIMEOUT(rig.isr_size("orders", 0), std::size_t{2}, replication_timeout_ms);

        wire::ProduceRequest request;
        request.acks = -1;
        request.timeout_ms = 1000;
        auto& data = request.topic_data.emplace_back();
        data.name = "orders";

        records::BatchBuilder builder;
        builder.add(1, std::nullopt, base::as_bytes("unsafe"));
        data.partition_data.emplace_back().records =
            wire::Records::of(base::Buffers{std::move(builder).build()});

        wire::ProduceResponse refused;
        QVERIFY(rig.call(leader, request, refused, 9));
        QCOMPARE(refused.responses[0].partition_responses[0].error_code,
                 static_cast<std::int16_t>(kafka::ErrorCode::not_enough_replicas));

        request.acks = 1;
        wire::ProduceResponse accepted;
        QVERIFY(rig.call(leader, request, accepted, 9));
        QCOMPARE(accepted.responses[0].partition_responses[0].error_code, std::int16_t{0});
        QCOMPARE(high_watermark(rig, leader, "orders"), std::int64_t{1});
    }

    void a_consumer_is_redirected_to_the_replica_in_its_rack() {
        NodeFixture rig(3);
        QTRY_VERIFY_WITH_TIMEOUT(rig.ready(), replication_timeout_ms);
        QVERIFY(rig.run(rig.client().create_topic(topic("orders"))));
        QVERIFY(rig.run(rig.client().produce_one(record("orders", "near"))));

        const std::int32_t leader = rig.leader("orders", 0), follower = other_than(leader);
        QTRY_COMPARE_WITH_TIMEOUT(high_watermark(rig, follower, "orders"), std::int64_t{1},
                                  replication_timeout_ms);

        wire::FetchRequest request;
        request.rack_id = rig.config(follower).rack;
        request.max_wait_ms = 100;
        request.min_bytes = 1;
        auto& fetch_topic = request.topics.emplace_back();
        fetch_topic.topic = "orders";
        fetch_topic.partitions.emplace_back().partition_max_bytes = 1 << 20;

        wire::FetchResponse from_leader;
        QVERIFY(rig.call(leader, request, from_leader, 12));
        QCOMPARE(from_leader.responses[0].partitions[0].preferred_read_replica, follower);
        QCOMPARE(from_leader.responses[0].partitions[0].records.size(), std::size_t{0});

        wire::FetchResponse from_follower;
        QVERIFY(rig.call(follower, request, from_follower, 12));
        QCOMPARE(from_follower.responses[0].partitions[0].error_code, std::int16_t{0});
        QCOMPARE_GT(from_follower.responses[0].partitions[0].records.size(), 0);
    }

    void a_follower_learns_the_high_watermark_without_waiting_for_the_next_record() {
        // No replica fetch reaches its max wait time during this test.
        NodeFixture rig(3, {{"replica.fetch.wait.max.ms", "60000"}});
        QTRY_VERIFY_WITH_TIMEOUT(rig.ready(), replication_timeout_ms);
        QVERIFY(rig.run(rig.client().create_topic(topic("orders"))));
        QVERIFY(rig.run(rig.client().produce_one(record("orders", "before"))));
        const std::int32_t leader = rig.leader("orders", 0), follower = other_than(leader);

        wire::FetchRequest request;
        request.rack_id = rig.config(follower).rack;
        auto& fetch_topic = request.topics.emplace_back();
        fetch_topic.topic = "orders";
        fetch_topic.partitions.emplace_back().partition_max_bytes = 1 << 20;

        wire::FetchResponse response;
        QVERIFY(rig.call(leader, request, response, 12));
        QCOMPARE(response.responses[0].partitions[0].preferred_read_replica, follower);

        for (int i = 0; i < 3; ++i) {
            QVERIFY(rig.run(rig.client().produce_one(record("orders", "alone"))));
            QTRY_COMPARE_WITH_TIMEOUT(high_watermark(rig, follower, "orders"), std::int64_t{i + 2},
                                      replication_timeout_ms);
        }
    }

    void logs_that_are_written_together_are_synced_together() {
        constexpr std::int32_t partitions = 300;
        NodeFixture rig(1);
        QTRY_VERIFY_WITH_TIMEOUT(rig.ready(), replication_timeout_ms);

        client::NewTopic wide = topic("wide", partitions, {});
        wide.replication_factor = 1;
        QVERIFY(rig.run(rig.client().create_topic(wide)));

        wire::ProduceRequest request;
        request.acks = -1;
        request.timeout_ms = 1000;
        auto& data = request.topic_data.emplace_back();
        data.name = "wide";

        for (std::int32_t i = 0; i < partitions; ++i) {
            records::BatchBuilder builder;
            builder.add(1, std::nullopt, base::as_bytes("x"));
            auto& partition = data.partition_data.emplace_back();
            partition.index = i;
            partition.records = wire::Records::of(base::Buffers{std::move(builder).build()});
        }

        wire::ProduceResponse accepted;
        QVERIFY(rig.call(1, request, accepted, 9));
        for (const auto& partition : accepted.responses[0].partition_responses)
            QCOMPARE(partition.error_code, std::int16_t{0});

        const auto synced = [&] {
            return rig.on_loop([&] {
                for (std::int32_t i = 0; i < partitions; ++i)
                    if (rig.replica(1, "wide", i)->log()->recovery_point() != base::Offset(1)) return false;
                return true;
            });
        };
        QTRY_VERIFY_WITH_TIMEOUT(synced(), replication_timeout_ms);
    }

    void a_topic_with_many_partitions_is_writable_immediately() {
        NodeFixture rig(3);
        QTRY_VERIFY_WITH_TIMEOUT(rig.ready(), replication_timeout_ms);
        QVERIFY(rig.run(rig.client().create_topic(topic("wide", 300))));

        for (std::int32_t partition = 0; partition < 300; partition += 37) {
            auto request = record("wide", "x");
            request.partition = partition;

            const auto produced = rig.run(rig.client().produce_one(request));
            QVERIFY2(produced, describe_replicas(rig, "wide", partition, produced).c_str());
        }
    }
};

RIPARIUM_TEST(ReplicationTest)
#include "replication_test.moc"
