#pragma once
// Short forms of group requests, with defaults for tests.

#include "kafka/groups/coordinator.h"

namespace test_support {

/// Parameters of a JoinGroup request.
struct JoinParams {
    std::string member;
    std::optional<std::string> instance;
    std::vector<std::string> protocols{"range"};
    std::string client = "app";
    std::int16_t version = 9;
    std::int32_t session_ms = 10'000;
    std::int32_t rebalance_ms = 30'000;
    std::string metadata = "m";
    std::string group = "orders";
    std::optional<std::string> reason;
    std::string type = "consumer";
};
/// Parameters of an OffsetCommit request for one partition.
struct CommitParams {
    std::string member;
    std::int32_t generation = -1;
    std::string topic = "t";
    std::int32_t partition = 0;
    std::string metadata;
    std::string group = "orders";
    std::optional<groups::Producer> transaction;
    std::optional<std::string> instance;
    std::int16_t version = 9;
    std::int64_t retention_ms = -1;
};

/// The fields of a heartbeat, for brace initialization.
struct HeartbeatParams {
    std::string group_id;
    std::string member_id;
    std::int32_t member_epoch = 0;
    std::optional<std::string> instance_id;
    std::optional<std::string> rack_id;
    std::int32_t rebalance_timeout_ms = -1;
    std::optional<std::vector<std::string>> subscribed_topic_names;
    std::optional<std::string> subscribed_topic_regex;
    std::optional<std::string> server_assignor;
    groups::Owned topic_partitions;

    operator groups::ConsumerHeartbeat() const {
        groups::ConsumerHeartbeat request;
        request.group_id = group_id;
        request.member_id = member_id;
        request.member_epoch = member_epoch;
        request.instance_id = instance_id;
        request.rack_id = rack_id;
        request.rebalance_timeout_ms = rebalance_timeout_ms;
        request.subscribed_topic_names = subscribed_topic_names;
        request.subscribed_topic_regex = subscribed_topic_regex;
        request.server_assignor = server_assignor;
        request.topic_partitions = topic_partitions;

        return request;
    }
};

inline wire::JoinGroupRequest join_request_of(const JoinParams& joining) {
    wire::JoinGroupRequest request;
    request.group_id = joining.group;
    request.member_id = joining.member;
    request.group_instance_id = joining.instance;
    request.session_timeout_ms = joining.session_ms;
    request.rebalance_timeout_ms = joining.rebalance_ms;
    request.protocol_type = joining.type;
    request.reason = joining.reason;

    for (const std::string& name : joining.protocols) {
        auto& protocol = request.protocols.emplace_back();
        protocol.name = name;
        protocol.metadata = {joining.metadata.begin(), joining.metadata.end()};
    }

    return request;
}

inline wire::OffsetCommitRequest commit_request_of(std::int64_t offset, const CommitParams& params) {
    wire::OffsetCommitRequest request;
    request.group_id = params.group;
    request.member_id = params.member;
    request.generation_id_or_member_epoch = params.generation;
    request.group_instance_id = params.instance;
    request.retention_time_ms = params.retention_ms;

    auto& topic = request.topics.emplace_back();
    topic.name = params.topic;
    auto& partition = topic.partitions.emplace_back();
    partition.partition_index = params.partition;
    partition.committed_offset = offset;
    partition.committed_metadata = params.metadata;

    return request;
}

} // namespace test_support
