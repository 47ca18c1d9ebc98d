#include "kafka/client/admin/inspection.h"

#include "kafka/client/admin_call.h"
#include "kafka/client/coordinators.h"
#include "kafka/wire/messages/metadata.h"

namespace client {

Awaitable<base::Result<wire::ApiVersionsResponse>> describe_api_versions(const ClusterClient& cluster,
                                                                         net::Endpoint broker) {
    const auto state = cluster.state();
    const auto connection = co_await state->connection_to(broker);
    if (!connection) co_return connection.error();

    constexpr std::int16_t version = 0; // Every broker has it, and later ones list the same APIs.
    wire::ApiVersionsRequest request;
    wire::ApiVersionsResponse response;
    const auto done = co_await (*connection)->call(request, response, version);
    if (!done) co_return done.error();
    if (response.error_code != 0) co_return broker_error(response.error_code);
    co_return std::move(response);
}

Awaitable<base::Result<wire::DescribeQuorumResponse>> describe_metadata_quorum(const ClusterClient& cluster) {
    wire::DescribeQuorumRequest request;
    request.topics.emplace_back().topic_name = "__cluster_metadata";
    request.topics[0].partitions.emplace_back();

    const auto error_of = [](const wire::DescribeQuorumResponse& response, bool) {
        if (response.error_code != 0) return broker_error(response.error_code, response.error_message);
        if (response.topics.size() != 1) return missing_in_response("the metadata log");
        return first_error(response.topics[0].partitions, "the metadata log");
    };
    return call_with_retries<wire::DescribeQuorumResponse>(cluster.state(), request, error_of,
                                                           base::Duration());
}

Awaitable<base::Result<std::map<std::int32_t, EligibleLeaders>>>
describe_eligible_leaders(const ClusterClient& cluster, std::string topic) {
    using Response = wire::DescribeTopicPartitionsResponse;
    const auto state = cluster.state();
    const auto error_of = [](const Response& response, bool) {
        if (response.topics.size() != 1) return missing_in_response("the topic");
        return broker_error(response.topics[0].error_code);
    };

    wire::DescribeTopicPartitionsRequest request;
    request.topics.emplace_back().name = topic;
    std::map<std::int32_t, EligibleLeaders> found;
    for (;;) {
        const auto page = co_await call_with_retries<Response>(state, request, error_of, base::Duration());
        if (!page && page.error().code == kafka::ErrorCode::unsupported_version) co_return found;
        if (!page) co_return page.error();

        const std::size_t before = found.size();
        for (const auto& partition : page->topics[0].partitions) {
            EligibleLeaders& leaders = found[partition.partition_index];
            if (partition.eligible_leader_replicas) leaders.current = *partition.eligible_leader_replicas;
            if (partition.last_known_elr) leaders.last_known = *partition.last_known_elr;
        }
        if (!page->next_cursor || found.size() == before) co_return found;

        request.cursor = wire::DescribeTopicPartitionsRequest::Cursor();
        request.cursor->topic_name = topic;
        request.cursor->partition_index = page->next_cursor->partition_index;
    }
}

Awaitable<base::Result<net::Endpoint>> find_group_coordinator(const ClusterClient& cluster,
                                                              std::string group) {
    const auto connection = co_await coordinator_of(cluster.state(), group_coordinator, group);
    if (!connection) co_return connection.error();
    co_return (*connection)->remote();
}

Awaitable<base::Result<Metadata>>
try_metadata(const ClusterClient& cluster, std::optional<std::vector<std::string>> topics, bool may_create) {
    return cluster.state()->refresh_metadata(std::move(topics), may_create);
}

} // namespace client
