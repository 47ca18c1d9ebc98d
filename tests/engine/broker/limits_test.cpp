// Names and metadata at the protocol's maximum length, and metadata too large for the log.
#ifndef Q_MOC_RUN
#include "kafka/wire/messages/coordinator.h"
#include "kafka/wire/messages/groups/group_admin.h"
#include "kafka/wire/messages/groups/group_offsets.h"
#include "kafka/wire/messages/groups/groups.h"
#include "kafka/wire/messages/producer_ids.h"
#include "support/node_rig.h"
#include "support/test_program.h"
#endif

#include <QTest>

using kafka::ErrorCode;
using test_support::NodeFixture;

namespace {

constexpr int limits_timeout_ms = 20'000;
const std::string max_length_name(32'767, 'g');

struct SizeLimitsFixture : NodeFixture {
    SizeLimitsFixture()
        : NodeFixture(1, {{"offsets.topic.replication.factor", "1"},
                          {"transaction.state.log.replication.factor", "1"},
                          {"transaction.state.log.min.isr", "1"},
                          {"min.insync.replicas", "1"},
                          {"group.initial.rebalance.delay.ms", "0"}}) {}

    void create_topic() {
        QTRY_VERIFY_WITH_TIMEOUT(ready(), limits_timeout_ms);

        client::NewTopic new_topic;
        new_topic.name = "orders";
        new_topic.partitions = 1;
        new_topic.replication_factor = 1;
        QVERIFY(run(client().create_topic(new_topic)));

        for (const std::int8_t type : {std::int8_t{0}, std::int8_t{1}}) {
            wire::FindCoordinatorRequest request;
            request.key_type = type;
            request.coordinator_keys = {max_length_name};

            wire::FindCoordinatorResponse response;
            QVERIFY(call(1, request, response, 5));
            QCOMPARE(response.coordinators.at(0).node_id, 1);
        }
    }
    ErrorCode commit(const std::string& group, std::size_t metadata, std::string_view character = "m") {
        wire::OffsetCommitRequest request;
        request.group_id = group;

        auto& topic = request.topics.emplace_back();
        topic.name = "orders";
        auto& partition = topic.partitions.emplace_back();
        partition.committed_offset = 7;
        partition.committed_metadata.emplace();
        for (; metadata > 0; --metadata) *partition.committed_metadata += character;

        wire::OffsetCommitResponse response;
        if (!call(1, request, response, 8)) return ErrorCode::network_exception;
        return static_cast<ErrorCode>(response.topics.at(0).partitions.at(0).error_code);
    }
    std::int64_t committed(const std::string& group) {
        wire::OffsetFetchRequest request;
        request.group_id = group;
        auto& topic = request.topics.emplace().emplace_back();
        topic.name = "orders";
        topic.partition_indexes = {0};
        wire::OffsetFetchResponse response;
        if (!call(1, request, response, 7) || response.error_code != 0) return -1000;
        return response.topics.at(0).partitions.at(0).committed_offset;
    }
    /// Joins as the only member with `metadata` bytes of metadata, and returns the SyncGroup error code.
    ErrorCode join_and_sync(const std::string& group, std::size_t metadata) {
        wire::JoinGroupRequest join;
        join.group_id = group;
        join.session_timeout_ms = join.rebalance_timeout_ms = 6000;
        join.protocol_type = "consumer";
        auto& protocol = join.protocols.emplace_back();
        protocol.name = "range";
        protocol.metadata.resize(metadata);

        wire::JoinGroupResponse joined;
        if (!call(1, join, joined, 3) || joined.error_code != 0) return ErrorCode::network_exception;

        wire::SyncGroupRequest sync;
        sync.group_id = group;
        sync.generation_id = joined.generation_id;
        sync.member_id = joined.member_id;

        wire::SyncGroupResponse synced;
        if (!call(1, sync, synced, 2)) return ErrorCode::network_exception;
        return static_cast<ErrorCode>(synced.error_code);
    }
    ErrorCode init_producer(const std::string& transactional_id) {
        wire::InitProducerIdRequest request;
        request.transactional_id = transactional_id;
        request.transaction_timeout_ms = 60'000;
        request.producer_id = -1;
        request.producer_epoch = -1;
        wire::InitProducerIdResponse response;
        if (!call(1, request, response, 4)) return ErrorCode::network_exception;
        return static_cast<ErrorCode>(response.error_code);
    }
};

} // namespace

class LimitsTest : public QObject {
    Q_OBJECT
private slots:
    void maximum_length_names_survive_a_restart() {
        SizeLimitsFixture rig;
        rig.create_topic();

        QTRY_COMPARE_WITH_TIMEOUT(rig.commit(max_length_name, 4096), ErrorCode::none, limits_timeout_ms);
        QCOMPARE(rig.commit(max_length_name, 4097), ErrorCode::offset_metadata_too_large);
        QTRY_COMPARE_WITH_TIMEOUT(rig.init_producer(max_length_name), ErrorCode::none, limits_timeout_ms);
        QCOMPARE(rig.init_producer(""), ErrorCode::invalid_request);

        rig.stop(1);
        rig.start(1);
        QTRY_COMPARE_WITH_TIMEOUT(rig.committed(max_length_name), std::int64_t{7}, limits_timeout_ms);
    }

    void offset_metadata_is_measured_in_java_characters() {
        SizeLimitsFixture rig;
        rig.create_topic();
        QTRY_COMPARE_WITH_TIMEOUT(rig.commit("g", 4096, "€"), ErrorCode::none, limits_timeout_ms);
        QCOMPARE(rig.commit("g", 4097, "€"), ErrorCode::offset_metadata_too_large);
        QCOMPARE(rig.commit("g", 2048, "😀"), ErrorCode::none);
        QCOMPARE(rig.commit("g", 2049, "😀"), ErrorCode::offset_metadata_too_large);
    }

    void the_group_with_the_empty_name_can_be_described_and_deleted() {
        SizeLimitsFixture rig;
        rig.create_topic();
        QTRY_COMPARE_WITH_TIMEOUT(rig.commit("", 0), ErrorCode::none, limits_timeout_ms);

        wire::DescribeGroupsRequest describe;
        describe.groups = {""};
        wire::DescribeGroupsResponse described;
        QVERIFY(rig.call(1, describe, described, 5));
        QCOMPARE(described.groups.at(0).group_state, std::string("Empty"));

        wire::DeleteGroupsRequest remove;
        remove.groups_names = {""};
        wire::DeleteGroupsResponse removed;
        QVERIFY(rig.call(1, remove, removed, 2));
        QCOMPARE(removed.results.at(0).error_code, std::int16_t{0});
        QCOMPARE(rig.committed(""), std::int64_t{-1});
    }

    void oversized_member_metadata_affects_only_its_own_group() {
        SizeLimitsFixture rig;
        rig.create_topic();
        QTRY_COMPARE_WITH_TIMEOUT(rig.commit("modest", 0), ErrorCode::none, limits_timeout_ms);
        QCOMPARE(rig.join_and_sync("wordy", 2 << 20), ErrorCode::unknown_server_error);
        QCOMPARE(rig.join_and_sync("modest", 100), ErrorCode::none);
        QCOMPARE(rig.committed("modest"), std::int64_t{7});
    }
};

RIPARIUM_TEST(LimitsTest)
#include "limits_test.moc"
