// Partition reassignment, leader election and broker unregistration.

#include "kafka/client/admin/reassignments.h"
#include "kafka/client/admin_call.h"
#include "kafka/wire/messages/admin/cluster.h"
#include "kafka/wire/messages/admin/configs.h"
#include "kafka/wire/messages/admin/reassignments.h"

#include <fmt/format.h>
#include <set>

namespace client {
namespace {

constexpr std::int8_t preferred_election = 0, unclean_election = 1;

constexpr std::chrono::seconds short_attempt_timeout{3};

template <class Response>
base::Error top_level_error(const Response& response, bool) {
    return response.error_code == 0 ? no_error() : broker_error(response.error_code, response.error_message);
}

base::Error first_rejection(const wire::ElectLeadersResponse& response) {
    if (response.error_code != 0) return broker_error(response.error_code);

    for (const auto& topic : response.replica_election_results) {
        for (const auto& partition : topic.partition_result) {
            const auto code = static_cast<kafka::ErrorCode>(partition.error_code);
            if (code == kafka::ErrorCode::none || code == kafka::ErrorCode::election_not_needed) continue;

            const base::Error error = broker_error(partition.error_code, partition.error_message);
            return base::Error(error,
                               fmt::format("{}-{}: {}", topic.topic, partition.partition_id, error.detail));
        }
    }
    return no_error();
}

wire::AlterPartitionReassignmentsRequest request_of(const Assignments& assignments) {
    wire::AlterPartitionReassignmentsRequest request;
    request.timeout_ms = admin_timeout_ms;

    for (const auto& [key, replicas] : assignments) {
        if (request.topics.empty() || request.topics.back().name != key.first)
            request.topics.emplace_back().name = key.first;

        auto& partition = request.topics.back().partitions.emplace_back();
        partition.partition_index = key.second;
        if (!replicas.empty()) partition.replicas = replicas;
    }
    return request;
}

wire::ElectLeadersRequest election_request(std::int8_t type,
                                           const std::vector<ClusterClient::TopicPartition>& partitions) {
    wire::ElectLeadersRequest request;
    request.election_type = type;
    request.timeout_ms = admin_timeout_ms;

    std::map<std::string, std::vector<std::int32_t>> by_topic;
    for (const auto& [topic, partition] : partitions) by_topic[topic].push_back(partition);
    if (!by_topic.empty()) request.topic_partitions.emplace();
    for (auto& [name, indexes] : by_topic) {
        auto& topic = request.topic_partitions->emplace_back();
        topic.topic = name;
        topic.partitions = std::move(indexes);
    }
    return request;
}

OngoingReassignments reassignments_in(const wire::ListPartitionReassignmentsResponse& response) {
    OngoingReassignments ongoing;
    for (const auto& topic : response.topics) {
        for (const auto& partition : topic.partitions) {
            OngoingReassignment& move = ongoing[{topic.name, partition.partition_index}];
            move.replicas = partition.replicas;
            move.adding = partition.adding_replicas;
            move.removing = partition.removing_replicas;
        }
    }
    return ongoing;
}

} // namespace

Awaitable<base::Result<PartitionRejections>> alter_reassignments(const ClusterClient& cluster,
                                                                 const Assignments& assignments) {
    using Response = wire::AlterPartitionReassignmentsResponse;
    const auto request = request_of(assignments);
    const auto done = co_await call_with_retries<Response>(cluster.state(), request,
                                                           top_level_error<Response>, base::Duration());
    if (!done) co_return done.error();

    PartitionRejections rejections;
    for (const auto& topic : done->responses) {
        for (const auto& partition : topic.partitions) {
            if (partition.error_code == 0) continue;
            rejections[{topic.name, partition.partition_index}] =
                broker_error(partition.error_code, partition.error_message);
        }
    }
    co_return rejections;
}

Awaitable<base::Result<OngoingReassignments>> list_reassignments(const ClusterClient& cluster) {
    using Response = wire::ListPartitionReassignmentsResponse;
    wire::ListPartitionReassignmentsRequest request;
    request.timeout_ms = admin_timeout_ms;

    const auto done = co_await call_with_retries<Response>(cluster.state(), request,
                                                           top_level_error<Response>, base::Duration());
    if (!done) co_return done.error();
    co_return reassignments_in(*done);
}

Awaitable<base::Result<OngoingReassignments>> try_list_reassignments(const ClusterClient& cluster) {
    const auto state = cluster.state();
    wire::ListPartitionReassignmentsRequest request;
    request.timeout_ms = admin_timeout_ms;

    wire::ListPartitionReassignmentsResponse response;
    base::Result<> done = co_await state->send_to_any_broker(request, response, short_attempt_timeout);
    if (done && response.error_code == static_cast<std::int16_t>(kafka::ErrorCode::not_controller)) {
        // With ZooKeeper, brokers do not forward the request.
        response = wire::ListPartitionReassignmentsResponse();
        bool was_sent = false;
        done = co_await send_admin_request(state, std::nullopt, request, response, was_sent);
    }

    if (!done) co_return done.error();
    if (response.error_code != 0) co_return broker_error(response.error_code, response.error_message);
    co_return reassignments_in(response);
}

Awaitable<base::Result<>> call_cluster(const ClusterClient& cluster, const wire::Message& request,
                                       wire::Message& response) {
    bool was_sent = false;
    co_return co_await send_admin_request(cluster.state(), std::nullopt, request, response, was_sent);
}

Awaitable<base::Result<>> call_broker(const ClusterClient& cluster, std::int32_t broker,
                                      const wire::Message& request, wire::Message& response) {
    const auto state = cluster.state();
    const std::vector<std::string> no_topics;
    if (!state->endpoint_of(broker)) {
        const auto metadata = co_await state->refresh_metadata(no_topics);
        if (!metadata) co_return metadata.error();
    }

    const auto endpoint = state->endpoint_of(broker);
    if (!endpoint) co_return endpoint.error();
    const auto connection = co_await state->connection_to(*endpoint);
    if (!connection) co_return connection.error();

    co_return co_await (*connection)->call(request, response, state->options.connection.connect_timeout);
}

Awaitable<base::Result<std::vector<TopicConfig>>>
describe_broker_layers(const ClusterClient& cluster, std::int32_t broker,
                       const std::vector<std::string>& keys) {
    wire::DescribeConfigsRequest request;
    request.include_synonyms = true;
    auto& resource = request.resources.emplace_back();
    resource.resource_type = ConfigResource::broker(broker).type;
    resource.resource_name = std::to_string(broker);
    resource.configuration_keys = keys;

    wire::DescribeConfigsResponse response;
    const auto done = co_await call_broker(cluster, broker, request, response);
    const base::Error error = done ? first_error(response.results, "the broker") : done.error();
    if (!done || error.code != kafka::ErrorCode::none) co_return error;

    std::vector<TopicConfig> layers;
    const auto add = [&](const auto& entry, std::int8_t source) {
        TopicConfig& layer = layers.emplace_back();
        layer.name = entry.name;
        layer.value = entry.value;
        layer.source = source;
    };
    for (const auto& config : response.results[0].configs) {
        add(config, config.config_source);
        for (const auto& synonym : config.synonyms) add(synonym, synonym.source);
    }

    co_return layers;
}

Awaitable<base::Result<>>
request_preferred_leaders(const ClusterClient& cluster,
                          const std::vector<ClusterClient::TopicPartition>& partitions) {
    const auto request = election_request(preferred_election, partitions);
    const auto error_of = [](const wire::ElectLeadersResponse& response, bool) {
        return response.error_code == 0 ? no_error() : broker_error(response.error_code);
    };

    const auto done = co_await call_with_retries<wire::ElectLeadersResponse>(cluster.state(), request,
                                                                             error_of, base::Duration());
    if (!done) co_return done.error();
    co_return base::Result<>();
}

Awaitable<base::Result<>> ClusterClient::elect_leaders(bool unclean, std::vector<TopicPartition> partitions) {
    const auto state = state_;
    const base::Duration topic_timeout = state->options.missing_topic_timeout;
    const auto request = election_request(unclean ? unclean_election : preferred_election, partitions);

    // A replica that cannot lead is the result of an election. Waiting for it could take any time.
    const auto error_of = [](const wire::ElectLeadersResponse& response, bool) {
        const base::Error error = first_rejection(response);
        return error.code == kafka::ErrorCode::preferred_leader_not_available ? no_error() : error;
    };
    const auto done =
        co_await call_with_retries<wire::ElectLeadersResponse>(state, request, error_of, topic_timeout);
    if (!done) co_return done.error();

    const base::Error rejection = first_rejection(*done);
    if (rejection.code != kafka::ErrorCode::none) co_return rejection;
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
