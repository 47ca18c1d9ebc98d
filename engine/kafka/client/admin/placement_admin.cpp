// Partition reassignment, leader election and broker unregistration.

#include "kafka/client/admin/reassignments.h"
#include "kafka/client/admin_call.h"
#include "kafka/wire/messages/admin/cluster.h"
#include "kafka/wire/messages/admin/reassignments.h"

#include <fmt/format.h>
#include <set>

namespace client {
namespace {

constexpr std::int8_t preferred_election = 0, unclean_election = 1;

base::Error first_rejection(const wire::AlterPartitionReassignmentsResponse& response) {
    if (response.error_code != 0) return broker_error(response.error_code, response.error_message);
    for (const auto& topic : response.responses) {
        for (const auto& partition : topic.partitions)
            if (partition.error_code != 0) return broker_error(partition.error_code, partition.error_message);
    }
    return no_error();
}

base::Error first_rejection(const wire::ElectLeadersResponse& response) {
    if (response.error_code != 0) return broker_error(response.error_code);

    for (const auto& topic : response.replica_election_results) {
        for (const auto& partition : topic.partition_result) {
            const auto code = static_cast<kafka::ErrorCode>(partition.error_code);
            if (code == kafka::ErrorCode::none || code == kafka::ErrorCode::election_not_needed) continue;
            return broker_error(partition.error_code, partition.error_message);
        }
    }
    return no_error();
}

wire::AlterPartitionReassignmentsRequest request_of(std::vector<Reassignment> moves) {
    std::map<std::string, std::vector<Reassignment*>> by_topic;
    for (Reassignment& move : moves) by_topic[move.topic].push_back(&move);

    wire::AlterPartitionReassignmentsRequest request;
    request.timeout_ms = admin_timeout_ms;
    for (const auto& [name, partitions] : by_topic) {
        auto& topic = request.topics.emplace_back();
        topic.name = name;
        for (Reassignment* move : partitions) {
            auto& partition = topic.partitions.emplace_back();
            partition.partition_index = move->partition;
            if (!move->replicas.empty()) partition.replicas = std::move(move->replicas);
        }
    }

    return request;
}

} // namespace

Awaitable<base::Result<>> ClusterClient::reassign(std::vector<Reassignment> moves) {
    const auto state = state_;
    const base::Duration topic_timeout = state->options.missing_topic_timeout;

    auto request = request_of(std::move(moves));
    const auto error_of = [](const wire::AlterPartitionReassignmentsResponse& response, bool) {
        return first_rejection(response);
    };
    const auto done = co_await call_with_retries<wire::AlterPartitionReassignmentsResponse>(
        state, request, error_of, topic_timeout);
    if (!done) co_return done.error();
    co_return base::Result<>();
}

Awaitable<base::Result<bool>> is_reassigning(const ClusterClient& cluster, std::vector<Reassignment> moves) {
    const auto state = cluster.state();
    wire::ListPartitionReassignmentsRequest request;
    request.timeout_ms = admin_timeout_ms;

    const auto error_of = [](const wire::ListPartitionReassignmentsResponse& response, bool) {
        return response.error_code == 0 ? no_error()
                                        : broker_error(response.error_code, response.error_message);
    };
    const auto done = co_await call_with_retries<wire::ListPartitionReassignmentsResponse>(
        state, request, error_of, base::Duration());
    if (!done) co_return done.error();

    std::set<ClusterClient::TopicPartition> ongoing;
    for (const auto& topic : done->topics) {
        for (const auto& partition : topic.partitions) {
            ongoing.emplace(topic.name, partition.partition_index);
            ongoing.emplace(topic.name, -1);
        }
    }

    for (const Reassignment& move : moves)
        if (ongoing.contains(std::pair(move.topic, move.partition))) co_return true;
    co_return false;
}

Awaitable<base::Result<>> ClusterClient::elect_leaders(bool unclean, std::vector<TopicPartition> partitions) {
    const auto state = state_;
    const base::Duration topic_timeout = state->options.missing_topic_timeout;

    wire::ElectLeadersRequest request;
    request.election_type = unclean ? unclean_election : preferred_election;
    request.timeout_ms = admin_timeout_ms;

    std::map<std::string, std::vector<std::int32_t>> by_topic;
    for (auto& [topic, partition] : partitions) by_topic[topic].push_back(partition);
    if (!by_topic.empty()) request.topic_partitions.emplace();
    for (auto& [name, indexes] : by_topic) {
        auto& topic = request.topic_partitions->emplace_back();
        topic.topic = name;
        topic.partitions = std::move(indexes);
    }

    const auto error_of = [](const wire::ElectLeadersResponse& response, bool) {
        return first_rejection(response);
    };
    const auto done =
        co_await call_with_retries<wire::ElectLeadersResponse>(state, request, error_of, topic_timeout);
    if (!done) co_return done.error();
    co_return base::Result<>();
}

Awaitable<base::Result<>> ClusterClient::unregister_broker(std::int32_t broker) {
    const auto state = state_;
    const base::Duration topic_timeout = state->options.missing_topic_timeout;

    wire::UnregisterBrokerRequest request;
    request.broker_id = broker;

    const auto error_of = [](const wire::UnregisterBrokerResponse& response, bool again) {
        const auto code = static_cast<kafka::ErrorCode>(response.error_code);
        // An earlier attempt may have succeeded although its response was lost.
        if (again && code == kafka::ErrorCode::broker_id_not_registered) return no_error();
        if (response.error_code == 0) return no_error();
        return broker_error(response.error_code, response.error_message);
    };

    const auto done =
        co_await call_with_retries<wire::UnregisterBrokerResponse>(state, request, error_of, topic_timeout);
    if (!done) co_return done.error();
    co_return base::Result<>();
}

} // namespace client
