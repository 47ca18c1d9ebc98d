// Share groups on real brokers: assignment, and share state across share coordinator failover.
#ifndef Q_MOC_RUN
#include "kafka/shares/share_key.h"
#include "kafka/wire/messages/coordinator.h"
#include "kafka/wire/messages/groups/group_admin.h"
#include "kafka/wire/messages/groups/share_group_offsets.h"
#include "kafka/wire/messages/groups/share_groups.h"
#include "kafka/wire/messages/groups/share_state.h"
#include "support/node_rig.h"
#include "support/test_program.h"
#endif

#include <QTest>

using kafka::ErrorCode;
using test_support::NodeFixture;

namespace {

constexpr int shares_timeout_ms = 20'000;
const NodeFixture::Settings share_topics_of_one_replica{
    {"share.coordinator.state.topic.replication.factor", "1"},
    {"share.coordinator.state.topic.min.isr", "1"},
    {"offsets.topic.replication.factor", "1"},
    {"min.insync.replicas", "1"},
    {"group.share.heartbeat.interval.ms", "100"},
    {"group.share.min.heartbeat.interval.ms", "100"},
    {"group.share.assignment.interval.ms", "0"}};

/// Sends client and inter-broker requests, each on a new connection.
struct ShareGroupFixture : NodeFixture {
    using NodeFixture::NodeFixture;

    void create_topic(std::int16_t replicas) {
        QTRY_VERIFY_WITH_TIMEOUT(ready(), shares_timeout_ms);
        client::NewTopic new_topic;
        new_topic.name = "jobs";
        new_topic.partitions = 2;
        new_topic.replication_factor = replicas;
        QVERIFY(run(client().create_topic(new_topic)));
        QTRY_COMPARE_GT_WITH_TIMEOUT(leader("jobs", 1), 0, shares_timeout_ms);
        topic = on_loop([&] { return broker(1).topic_id("jobs"); });
    }
    /// Returns the coordinator's node ID, or the negated error code.
    std::int32_t coordinator(std::int32_t broker_id, const std::string& key, std::int8_t type,
                             std::int16_t version = 6) {
        wire::FindCoordinatorRequest request;
        request.key_type = type;
        request.coordinator_keys = {key};
        wire::FindCoordinatorResponse response;
        if (!call(broker_id, request, response, version)) return -1000;
        const auto& row = response.coordinators.at(0);
        return row.error_code == 0 ? row.node_id : -row.error_code;
    }
    wire::ShareGroupHeartbeatResponse heartbeat(std::int32_t epoch) {
        wire::ShareGroupHeartbeatRequest request;
        request.group_id = "workers";
        request.member_id = "only";
        request.member_epoch = epoch;
        if (epoch == 0) request.subscribed_topic_names = {"jobs"};

        wire::ShareGroupHeartbeatResponse response;
        if (!call(coordinator(1, "workers", 0), request, response, 1))
            response.error_code = static_cast<std::int16_t>(ErrorCode::network_exception);
        return response;
    }
    template <class Request, class Response, class Fill>
    Response call_state_api(std::int32_t broker_id, Fill fill, std::int16_t version = 0) {
        Request request;
        request.group_id = "workers";
        auto& entry = request.topics.emplace_back();
        entry.topic_id = topic;
        auto& partition = entry.partitions.emplace_back();
        fill(partition);

        Response response;
        if (!call(broker_id, request, response, version))
            response.results.emplace_back().partitions.emplace_back().error_code = -1;
        return response;
    }

    base::TopicId topic;
};

} // namespace

class BrokerShareGroupsTest : public QObject {
    Q_OBJECT
private slots:
    void a_member_is_assigned_partitions_with_initialized_share_state() {
        ShareGroupFixture rig(1, share_topics_of_one_replica);
        rig.create_topic(1);
        QTRY_COMPARE_WITH_TIMEOUT(rig.coordinator(1, "workers", 0), 1, shares_timeout_ms);
        wire::ShareGroupHeartbeatResponse last;
        QTRY_COMPARE_WITH_TIMEOUT((last = rig.heartbeat(0)).error_code, 0, shares_timeout_ms);
        // The assignment is sent only once, possibly in the join response.
        std::vector<std::int32_t> partitions;
        const auto has_partitions = [&] {
            if (last.assignment && !last.assignment->topic_partitions.empty())
                partitions = last.assignment->topic_partitions[0].partitions;
            if (const auto next = rig.heartbeat(last.member_epoch); next.error_code == 0) last = next;
            return !partitions.empty();
        };
        QTRY_VERIFY_WITH_TIMEOUT(has_partitions(), shares_timeout_ms);
        QCOMPARE(partitions.size(), std::size_t{2});

        wire::ListGroupsRequest list;
        list.types_filter = {"share"};
        wire::ListGroupsResponse listed;
        QVERIFY(rig.call(1, list, listed, 5));
        QCOMPARE(listed.groups.at(0).group_id, std::string("workers"));
        QCOMPARE(listed.groups[0].group_state, std::string("Stable"));

        wire::DescribeShareGroupOffsetsRequest describe;
        describe.groups.emplace_back().group_id = "workers";
        wire::DescribeShareGroupOffsetsResponse described;
        QVERIFY(rig.call(1, describe, described, 1));
        QCOMPARE(described.groups.at(0).topics.at(0).partitions.size(), std::size_t{2});
        // Not consumed yet.
        QCOMPARE(described.groups[0].topics[0].partitions[0].start_offset, std::int64_t{-1});
        QTRY_VERIFY_WITH_TIMEOUT(rig.reports().group("workers").has_value(), shares_timeout_ms);
        QCOMPARE(rig.reports().group("workers")->type, std::string("share"));
    }

    void share_state_survives_share_coordinator_failover() {
        ShareGroupFixture rig(3, {{"min.insync.replicas", "2"}});
        rig.create_topic(3);

        const std::string key = shares::ShareKey{"workers", rig.topic, 1}.text();
        std::int32_t first = -1;
        QTRY_COMPARE_GT_WITH_TIMEOUT(first = rig.coordinator(1, key, 2), 0, shares_timeout_ms);

        const auto initialize = [&](auto& partition) {
            partition.partition = 1;
            partition.start_offset = 7;
        };
        const auto initialized = [&] {
            return rig
                .call_state_api<wire::InitializeShareGroupStateRequest,
                                wire::InitializeShareGroupStateResponse>(first, initialize)
                .results.at(0)
                .partitions.at(0)
                .error_code;
        };
        QTRY_COMPARE_WITH_TIMEOUT(initialized(), std::int16_t{0}, shares_timeout_ms);

        const auto write = [](auto& partition) {
            partition.partition = 1;
            partition.start_offset = 12;
            partition.delivery_complete_count = 1;

            auto& batch = partition.state_batches.emplace_back();
            batch.first_offset = batch.last_offset = 14;
            batch.delivery_state = 2;
            batch.delivery_count = 1;
        };

        const auto written =
            rig.call_state_api<wire::WriteShareGroupStateRequest, wire::WriteShareGroupStateResponse>(
                first, write, 1);
        QCOMPARE(written.results.at(0).partitions.at(0).error_code, std::int16_t{0});

        rig.kill(first);
        const std::int32_t other = first % 3 + 1;
        std::int32_t next = -1;
        QTRY_VERIFY_WITH_TIMEOUT((next = rig.coordinator(other, key, 2)) > 0 && next != first,
                                 shares_timeout_ms);

        const auto select_partition = [](auto& partition) { partition.partition = 1; };
        wire::ReadShareGroupStateResponse read;
        const auto is_read = [&] {
            read = rig.call_state_api<wire::ReadShareGroupStateRequest, wire::ReadShareGroupStateResponse>(
                next, select_partition);
            return read.results.at(0).partitions.at(0).error_code == 0;
        };
        QTRY_VERIFY_WITH_TIMEOUT(is_read(), shares_timeout_ms);

        QCOMPARE(read.results[0].partitions[0].start_offset, std::int64_t{12});
        QCOMPARE(read.results[0].partitions[0].state_batches.at(0).first_offset, std::int64_t{14});

        rig.start(first);
    }

    void malformed_share_coordinator_keys_are_rejected() {
        ShareGroupFixture rig(1, share_topics_of_one_replica);
        rig.create_topic(1);
        const std::int32_t refused = -static_cast<std::int32_t>(ErrorCode::invalid_request);
        QCOMPARE(rig.coordinator(1, "workers", 2), refused);
        QCOMPARE(rig.coordinator(1, shares::ShareKey{"workers", rig.topic, 0}.text(), 2, 5), refused);
        QCOMPARE(rig.coordinator(1, "workers", 3), refused);
    }
};

RIPARIUM_TEST(BrokerShareGroupsTest)
#include "share_groups_test.moc"
