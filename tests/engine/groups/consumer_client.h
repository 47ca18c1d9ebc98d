#pragma once
// A model of a KIP-848 consumer, like those of Java and librdkafka. It builds heartbeats and applies
// responses.

#include "kafka/groups/consumer/consumer_steps.h"

#include <set>
#include <string>

namespace test_support {

struct ConsumerClient {
    std::string id;
    std::set<std::string> topics{"t"};
    std::optional<std::string> pattern;
    std::optional<std::string> instance;
    std::optional<std::string> assignor;
    std::int32_t rebalance_ms = 30'000;
    std::string group = "orders";

    std::int32_t epoch = 0;
    groups::Partitions owned;
    groups::Partitions wanted;      ///< The latest assignment, which may differ from `owned`.
    bool delays_revocation = false; ///< If set, the client does not revoke partitions.
    bool sends_all_fields = true; ///< If set, the next heartbeat sends all fields, as after a lost response.
    kafka::ErrorCode last = kafka::ErrorCode::none;

    groups::ConsumerHeartbeat request() const {
        groups::ConsumerHeartbeat request;
        request.group_id = group;
        request.member_id = id;
        request.member_epoch = epoch;
        request.instance_id = instance;

        auto& reported = request.topic_partitions.emplace();
        for (const auto& [topic, partitions] : owned) {
            auto& row = reported.emplace_back();
            row.topic_id = topic;
            row.partitions = {partitions.begin(), partitions.end()};
        }

        if (epoch != 0 && !sends_all_fields) return request;

        request.rebalance_timeout_ms = rebalance_ms;
        request.subscribed_topic_names.emplace(topics.begin(), topics.end());
        request.subscribed_topic_regex = pattern;
        request.server_assignor = assignor;
        return request;
    }

    void take(const groups::ConsumerHeartbeatResponse& response) {
        using kafka::ErrorCode;
        last = static_cast<ErrorCode>(response.error_code);
        sends_all_fields = last != ErrorCode::none;

        if (last == ErrorCode::fenced_member_epoch || last == ErrorCode::unknown_member_id) {
            epoch = 0;
            owned.clear();
            wanted.clear();
        }
        if (last != ErrorCode::none) return;

        epoch = response.member_epoch;
        if (response.assignment) {
            wanted.clear();
            for (const auto& topic : response.assignment->topic_partitions)
                wanted[topic.topic_id] = {topic.partitions.begin(), topic.partitions.end()};
        }
        if (!delays_revocation) owned = wanted;
    }

    std::size_t count() const {
        std::size_t all = 0;
        for (const auto& [topic, partitions] : owned) all += partitions.size();
        return all;
    }
};

} // namespace test_support
