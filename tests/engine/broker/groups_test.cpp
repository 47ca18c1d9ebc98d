// Group coordination on real brokers, including coordinator failover.
#ifndef Q_MOC_RUN
#include "base/hash.h"
#include "kafka/wire/messages/coordinator.h"
#include "kafka/wire/messages/groups/consumer_groups.h"
#include "kafka/wire/messages/groups/group_offsets.h"
#include "support/node_rig.h"
#include "support/test_program.h"
#endif

#include <QFile>
#include <QTest>

using kafka::ErrorCode;
using test_support::NodeFixture;

namespace {

constexpr int groups_timeout_ms = 20'000;
const std::string offsets_topic = "__consumer_offsets";

/// Sends group requests to a chosen broker, as a client does.
struct BrokerGroupFixture : NodeFixture {
    using NodeFixture::NodeFixture;

    void create_topic() {
        QTRY_VERIFY_WITH_TIMEOUT(ready(), groups_timeout_ms);
        client::NewTopic new_topic;
        new_topic.name = "orders";
        new_topic.partitions = 1;
        new_topic.replication_factor = 1;
        QVERIFY(run(client().create_topic(new_topic)));
    }
    /// Returns -1 if no coordinator is available.
    std::int32_t coordinator(const std::string& group, std::int32_t broker_id) {
        wire::FindCoordinatorRequest request;
        request.coordinator_keys = {group};
        wire::FindCoordinatorResponse response;
        if (!call(broker_id, request, response, 5)) return -1;
        return response.coordinators.at(0).node_id;
    }
    ErrorCode commit(const std::string& group, std::int32_t broker_id, std::int64_t offset) {
        wire::OffsetCommitRequest request;
        request.group_id = group;
        auto& topic = request.topics.emplace_back();
        topic.name = "orders";
        topic.partitions.emplace_back().committed_offset = offset;
        wire::OffsetCommitResponse response;
        if (!call(broker_id, request, response, 8)) return ErrorCode::network_exception;
        return static_cast<ErrorCode>(response.topics.at(0).partitions.at(0).error_code);
    }
    /// Returns the committed offset, or the negated error code.
    std::int64_t committed(const std::string& group, std::int32_t broker_id) {
        wire::OffsetFetchRequest request;
        auto& entry = request.groups.emplace_back();
        entry.group_id = group;
        auto& topic = entry.topics.emplace().emplace_back();
        topic.name = "orders";
        topic.partition_indexes = {0};

        wire::OffsetFetchResponse response;
        if (!call(broker_id, request, response, 8)) return -1000;

        const auto& result = response.groups.at(0);
        return result.error_code != 0 ? -result.error_code
                                      : result.topics.at(0).partitions.at(0).committed_offset;
    }
};

} // namespace

class GroupsTest : public QObject {
    Q_OBJECT
private slots:
    void a_committed_offset_survives_coordinator_failover() {
        BrokerGroupFixture rig(3, {{"min.insync.replicas", "2"}});
        rig.create_topic();

        const std::int32_t first = rig.coordinator("readers", 1);
        QCOMPARE_GT(first, 0);
        QCOMPARE(rig.commit("readers", first, 7), ErrorCode::none);
        QCOMPARE(rig.committed("readers", first), std::int64_t{7});

        const std::int32_t other = first % 3 + 1;
        QCOMPARE(rig.committed("readers", other),
                 std::int64_t{-static_cast<int>(ErrorCode::not_coordinator)});

        rig.kill(first);
        std::int32_t next = -1;
        QTRY_VERIFY_WITH_TIMEOUT((next = rig.coordinator("readers", other)) > 0 && next != first,
                                 groups_timeout_ms);
        QTRY_COMPARE_WITH_TIMEOUT(rig.committed("readers", next), std::int64_t{7}, groups_timeout_ms);
        rig.start(first);
    }

    void a_corrupt_offsets_partition_affects_only_its_own_groups() {
        BrokerGroupFixture rig(1, {{"offsets.topic.replication.factor", "1"}, {"min.insync.replicas", "1"}});
        rig.create_topic();

        QCOMPARE(rig.coordinator("readers", 1), 1);
        QCOMPARE(rig.commit("readers", 1, 7), ErrorCode::none);
        QCOMPARE(rig.commit("readers", 1, 8), ErrorCode::none);
        QCOMPARE(rig.commit("writers", 1, 9), ErrorCode::none);

        rig.stop(1);
        const auto folder =
            rig.config(1).folder / fmt::format("{}-{}", offsets_topic, base::partition_of_id("readers", 50));
        QFile log(QString::fromStdString((folder / "00000000000000000000.log").string()));

        QVERIFY(log.open(QIODevice::ReadWrite));
        constexpr qint64 in_a_record = 80;
        QVERIFY(log.seek(in_a_record));
        QVERIFY(log.putChar('?'));
        log.close();

        rig.start(1);
        QTRY_VERIFY_WITH_TIMEOUT(rig.ready(), groups_timeout_ms);
        QTRY_COMPARE_WITH_TIMEOUT(rig.committed("writers", 1), std::int64_t{9}, groups_timeout_ms);
        QCOMPARE(rig.committed("readers", 1),
                 std::int64_t{-static_cast<int>(ErrorCode::coordinator_not_available)});

        const auto damaged = [&](const char* group) {
            const auto report = rig.reports().partition(1, offsets_topic, base::partition_of_id(group, 50));
            return report && report->damaged;
        };
        QTRY_VERIFY_WITH_TIMEOUT(damaged("readers"), groups_timeout_ms);
        QVERIFY(!damaged("writers"));
    }

    void a_commit_is_reported_to_the_observer() {
        BrokerGroupFixture rig(1, {{"offsets.topic.replication.factor", "1"}, {"min.insync.replicas", "1"}});
        rig.create_topic();
        QCOMPARE(rig.coordinator("readers", 1), 1);
        QCOMPARE(rig.commit("readers", 1, 7), ErrorCode::none);

        QTRY_VERIFY_WITH_TIMEOUT(rig.reports().group("readers").has_value(), groups_timeout_ms);
        const auto reported = [&] {
            const auto group = rig.reports().group("readers");
            return group->partitions.size() == 1 ? group->partitions[0].committed : -1;
        };
        QTRY_COMPARE_WITH_TIMEOUT(reported(), std::int64_t{7}, groups_timeout_ms);
        QCOMPARE(rig.reports().group("readers")->state, std::string("Empty"));

        // Groups are reported at most once a second, but the latest state is always reported.
        for (std::int64_t next = 8; next <= 12; ++next)
            QCOMPARE(rig.commit("readers", 1, next), ErrorCode::none);
        QTRY_COMPARE_WITH_TIMEOUT(reported(), std::int64_t{12}, groups_timeout_ms);
    }

    void the_broker_computes_assignments_for_the_consumer_protocol() {
        BrokerGroupFixture rig(1, {{"offsets.topic.replication.factor", "1"}, {"min.insync.replicas", "1"}});
        rig.create_topic();
        QCOMPARE(rig.coordinator("assigned", 1), 1);

        wire::ConsumerGroupHeartbeatRequest heartbeat;
        heartbeat.group_id = "assigned";
        heartbeat.member_id = "only";
        heartbeat.rebalance_timeout_ms = 10'000;
        heartbeat.subscribed_topic_regex = "ord.*";
        heartbeat.topic_partitions.emplace();

        wire::ConsumerGroupHeartbeatResponse joined;
        const auto has_joined = [&] {
            return rig.call(1, heartbeat, joined, 1).has_value() && joined.error_code == 0;
        };
        QTRY_VERIFY_WITH_TIMEOUT(has_joined(), groups_timeout_ms);
        QCOMPARE(joined.assignment->topic_partitions.at(0).partitions, std::vector<std::int32_t>{0});

        const auto is_reported = [&] {
            const auto group = rig.reports().group("assigned");
            return group && group->state == "Stable" && !group->partitions.empty();
        };
        QTRY_VERIFY_WITH_TIMEOUT(is_reported(), groups_timeout_ms);
        const auto report = *rig.reports().group("assigned");
        QCOMPARE(report.type, std::string("consumer"));
        QCOMPARE(report.partitions.at(0).member, 0);

        rig.stop(1);
        rig.start(1); // The coordinator reloads the group.

        wire::ConsumerGroupDescribeRequest describe;
        describe.group_ids = {"assigned"};
        wire::ConsumerGroupDescribeResponse described;

        const auto is_loaded = [&] {
            return rig.call(1, describe, described, 1).has_value() && described.groups.at(0).error_code == 0;
        };
        QTRY_VERIFY_WITH_TIMEOUT(is_loaded(), groups_timeout_ms);
        QCOMPARE(described.groups[0].members.at(0).member_epoch, joined.member_epoch);
    }

    void the_offsets_topic_follows_the_broker_config() {
        BrokerGroupFixture rig(3, {{"offsets.topic.num.partitions", "7"}});
        rig.create_topic();
        QCOMPARE_GT(rig.coordinator("readers", 1), 0);

        const auto topic =
            rig.on_loop([&] { return *rig.broker(1).image().topic(std::string_view(offsets_topic)); });
        QCOMPARE(topic.partitions.size(), std::size_t{7});
        QCOMPARE(topic.partitions[0].replicas.size(), std::size_t{3});

        const bool compacted = rig.on_loop([&] {
            const auto* replica = rig.replica(1, offsets_topic, 0);
            return replica && replica->config().cleanup_compact && !replica->config().cleanup_delete;
        });
        QVERIFY(compacted);
    }
};

RIPARIUM_TEST(GroupsTest)
#include "groups_test.moc"
