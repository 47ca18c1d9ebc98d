// Kafka 4 clients identify topics by ID in Produce v13, OffsetCommit v10 and OffsetFetch v10.
#ifndef Q_MOC_RUN
#include "kafka/records/builder.h"
#include "kafka/wire/messages/coordinator.h"
#include "kafka/wire/messages/groups/group_offsets.h"
#include "kafka/wire/messages/produce.h"
#include "support/node_rig.h"
#include "support/test_program.h"
#endif

#include <QTest>

using kafka::ErrorCode;
using test_support::NodeFixture;

namespace {

constexpr int topic_ids_timeout_ms = 20'000;

struct TopicIdFixture : NodeFixture {
    using NodeFixture::NodeFixture;
    base::TopicId orders;

    void create_topic() {
        QTRY_VERIFY_WITH_TIMEOUT(ready(), topic_ids_timeout_ms);

        client::NewTopic new_topic;
        new_topic.name = "orders";
        new_topic.partitions = 1;
        new_topic.replication_factor = 1;
        QVERIFY(run(client().create_topic(new_topic)));

        QTRY_COMPARE_GT_WITH_TIMEOUT(leader("orders", 0), 0, topic_ids_timeout_ms);
        for (std::int32_t id = 1; running(id); ++id) {
            QTRY_VERIFY_WITH_TIMEOUT(on_loop([&] { return !broker(id).topic_id("orders").is_zero(); }),
                                     topic_ids_timeout_ms);
        }
        orders = on_loop([this] { return broker(1).topic_id("orders"); });
    }
    wire::ProduceResponse produce(std::int32_t to, const base::TopicId& id) {
        records::BatchBuilder builder{records::BatchOptions()};
        builder.add(1, std::nullopt, base::as_bytes("value"));

        wire::ProduceRequest request;
        request.acks = -1;
        request.timeout_ms = topic_ids_timeout_ms;
        auto& topic = request.topic_data.emplace_back();
        topic.topic_id = id;
        topic.partition_data.emplace_back().records =
            wire::Records::of(base::Buffers{std::move(builder).build()});

        wire::ProduceResponse response;
        if (!call(to, request, response, 13)) qFatal("a produce by topic id is not answered");
        return response;
    }
};

const wire::ProduceResponse::PartitionProduceResponse&
only_partition_response(const wire::ProduceResponse& response) {
    return response.responses.at(0).partition_responses.at(0);
}

ErrorCode code_of(std::int16_t number) {
    return static_cast<ErrorCode>(number);
}

} // namespace

class TopicIdsTest : public QObject {
    Q_OBJECT
private slots:
    void records_are_produced_by_topic_id() {
        TopicIdFixture rig(2, {{"min.insync.replicas", "1"}});
        rig.create_topic();
        const std::int32_t leader = rig.leader("orders", 0);

        const auto stored = rig.produce(leader, rig.orders);
        QCOMPARE(code_of(only_partition_response(stored).error_code), ErrorCode::none);
        QCOMPARE(stored.responses.at(0).topic_id, rig.orders);

        auto random = base::Rng::from_system();
        const auto unknown = rig.produce(leader, base::Uuid::random(random));
        QCOMPARE(code_of(only_partition_response(unknown).error_code), ErrorCode::unknown_topic_id);

        const auto elsewhere = rig.produce(3 - leader, rig.orders);
        QCOMPARE(code_of(only_partition_response(elsewhere).error_code), ErrorCode::not_leader_or_follower);
        QCOMPARE(only_partition_response(elsewhere).current_leader.leader_id, leader);
        QCOMPARE(elsewhere.node_endpoints.size(), std::size_t{1});
    }

    void offsets_are_committed_and_fetched_by_topic_id() {
        TopicIdFixture rig(1, {{"offsets.topic.replication.factor", "1"}, {"min.insync.replicas", "1"}});
        rig.create_topic();
        auto random = base::Rng::from_system();
        const base::TopicId unknown = base::Uuid::random(random);

        wire::FindCoordinatorRequest lookup;
        lookup.coordinator_keys = {"readers"};
        wire::FindCoordinatorResponse found;
        QVERIFY(rig.call(1, lookup, found, 5));

        wire::OffsetCommitRequest commit;
        commit.group_id = "readers";
        for (const base::TopicId& id : {unknown, rig.orders}) {
            auto& topic = commit.topics.emplace_back();
            topic.topic_id = id;
            topic.partitions.emplace_back().committed_offset = 7;
        }

        wire::OffsetCommitResponse committed;
        QVERIFY(rig.call(1, commit, committed, 10));
        QCOMPARE(committed.topics.at(0).topic_id, unknown);
        QCOMPARE(committed.topics.at(1).topic_id, rig.orders);
        QCOMPARE(code_of(committed.topics[0].partitions.at(0).error_code), ErrorCode::unknown_topic_id);
        QCOMPARE(code_of(committed.topics[1].partitions.at(0).error_code), ErrorCode::none);

        wire::OffsetFetchRequest fetch;
        fetch.groups.emplace_back().group_id = "readers"; // No topic list means all topics.

        auto& named = fetch.groups.emplace_back();
        named.group_id = "readers";
        for (const base::TopicId& id : {unknown, rig.orders}) {
            auto& topic = named.topics.has_value() ? named.topics->emplace_back()
                                                   : named.topics.emplace().emplace_back();
            topic.topic_id = id;
            topic.partition_indexes = {0};
        }

        wire::OffsetFetchResponse fetched;
        QVERIFY(rig.call(1, fetch, fetched, 10));

        const auto& all = fetched.groups.at(0).topics;
        QCOMPARE(all.size(), std::size_t{1});
        QCOMPARE(all[0].topic_id, rig.orders);
        QCOMPARE(all[0].partitions.at(0).committed_offset, std::int64_t{7});

        const auto& requested = fetched.groups.at(1).topics;
        QCOMPARE(requested.at(0).topic_id, unknown);
        QCOMPARE(requested.at(1).topic_id, rig.orders);
        QCOMPARE(code_of(requested[0].partitions.at(0).error_code), ErrorCode::unknown_topic_id);
        QCOMPARE(requested[1].partitions.at(0).committed_offset, std::int64_t{7});
    }
};

RIPARIUM_TEST(TopicIdsTest)
#include "topic_ids_test.moc"
