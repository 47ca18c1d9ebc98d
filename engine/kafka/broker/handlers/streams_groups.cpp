// Streams groups (KIP-1071): StreamsGroupHeartbeat (API 88), StreamsGroupDescribe (89).

#include "kafka/broker/broker_context.h"
#include "kafka/broker/coordinators/coordinators.h"
#include "kafka/broker/coordinators/internal_topics.h"
#include "kafka/broker/handlers/groups.h"
#include "kafka/broker/handlers/handlers.h"
#include "kafka/broker/handlers/sliced_reply.h"
#include "kafka/groups/codes.h"
#include "kafka/metadata/kafka_release.h"
#include "kafka/metadata/record_versions.h"
#include "kafka/metadata/topic_names.h"
#include "kafka/node/codes.h"

#include <fmt/format.h>

namespace broker {

using kafka::ErrorCode;
using Operation = wire::AclOperation;

namespace {

base::Result<> check_streams_groups_enabled(const BrokerContext& broker) {
    const metadata::KafkaRelease release = metadata::release_of(broker.config().settings);
    if (metadata::finalized_level(broker.image(), release, metadata::streams_feature) >= 1) return {};
    return base::Error(ErrorCode::unsupported_version, "streams groups are disabled (streams.version=0)");
}

/// Requests and responses have different types of subtopologies.
template <class Subtopology>
std::set<std::string> topics_of_topology(const std::vector<Subtopology>& subtopologies) {
    std::set<std::string> names;
    for (const Subtopology& subtopology : subtopologies) {
        names.insert(subtopology.source_topics.begin(), subtopology.source_topics.end());
        names.insert(subtopology.repartition_sink_topics.begin(), subtopology.repartition_sink_topics.end());
        for (const auto& topic : subtopology.repartition_source_topics) names.insert(topic.name);
        for (const auto& topic : subtopology.state_changelog_topics) names.insert(topic.name);
    }
    return names;
}

/// A member must be allowed to describe every topic of its topology.
base::Result<> check_topology_topics(BrokerContext& broker, const node::Request& request,
                                     const std::set<std::string>& topics) {
    std::vector<std::string> prohibited, invalid;
    for (const std::string& topic : topics) {
        if (is_internal_topic(topic)) prohibited.push_back(topic);
        if (!metadata::validate_topic_name(topic)) invalid.push_back(fmt::format("{:.255}", topic));
    }

    if (!prohibited.empty()) {
        return base::Error(
            ErrorCode::streams_invalid_topology,
            fmt::format("Use of Kafka internal topics {} in a Kafka Streams topology is prohibited.",
                        groups::summarize_topics(prohibited)));
    }
    if (!invalid.empty()) {
        return base::Error(
            ErrorCode::streams_invalid_topology,
            fmt::format("Topic names {} are not valid topic names.", groups::summarize_topics(invalid)));
    }

    for (const std::string& topic : topics) {
        if (const ErrorCode code = broker.access().authorize_topic(request, Operation::describe, topic);
            code != ErrorCode::none)
            return base::Error(code, std::string(kafka::message(code)));
    }
    return {};
}

void finish_streams_heartbeat(BrokerContext& broker, node::Request& request,
                              groups::StreamsHeartbeatResult& result) {
    constexpr auto missing = static_cast<std::int8_t>(groups::StreamsStatusCode::missing_internal_topics);

    if (!result.topics_to_create.empty()) {
        const auto backoff = 2 * std::chrono::milliseconds(result.response.heartbeat_interval_ms);
        const std::string note =
            broker.coordinators().streams_topics().create(request, result.topics_to_create, backoff);
        for (auto& status : *result.response.status)
            if (status.status_code == missing) status.status_detail += note;
    }

    request.reply(result.response);
}

} // namespace

void handle_streams_group_heartbeat(BrokerContext& broker, node::Request request) {
    wire::StreamsGroupHeartbeatRequest body;
    if (!request.read(body)) return;

    const auto refuse = [&request](const base::Error& error) {
        request.reply(groups::streams_error(error).response);
    };

    if (const auto served = check_streams_groups_enabled(broker); !served) return refuse(served.error());
    const auto shard = check_group_quota(broker, request, body.group_id,
                                         group_for(broker, request, Operation::read, body.group_id));
    if (!shard) return refuse(shard.error());

    if (body.topology) {
        std::set<std::string> topics = topics_of_topology(body.topology->subtopologies);
        // A member with an older topology gets tasks of the group's.
        if (const auto stored = (*shard)->core().describe_streams(body.group_id).topology;
            stored && stored->epoch > body.topology->epoch)
            topics.merge(topics_of_topology(*stored->subtopologies));

        const auto checked = check_topology_topics(broker, request, topics);
        if (!checked) return refuse(checked.error());
    }

    const auto waiting = std::make_shared<std::optional<node::Request>>();
    const auto caller = (*shard)->caller(request, [&broker, waiting](groups::CoordinatorResponse&& answer) {
        finish_streams_heartbeat(broker, **waiting, std::get<groups::StreamsHeartbeatResult>(answer));
    });
    waiting->emplace(std::move(request));

    (*shard)->core().streams_heartbeat((*shard)->now(), caller, body);
    (*shard)->apply_effects();
}

void handle_streams_group_describe(BrokerContext& broker, node::Request request) {
    wire::StreamsGroupDescribeRequest body;
    if (!request.read(body)) return;

    const auto response = std::make_shared<wire::StreamsGroupDescribeResponse>();
    const std::size_t rows = body.group_ids.size();

    auto add_row = [&broker, response, body = std::move(body)](const node::Request& sliced_request,
                                                               std::size_t index) -> AddedRow {
        const std::string& id = body.group_ids[index];
        auto& row = response->groups.emplace_back();

        const auto refuse = [&](const base::Error& error) -> AddedRow {
            row = {};
            row.group_id = id;
            row.error_code = node::to_wire(error.code);
            if (!error.detail.empty()) row.error_message = error.detail;
            return row;
        };

        if (const auto served = check_streams_groups_enabled(broker); !served) return refuse(served.error());
        const auto shard = nonempty_group_for(broker, sliced_request, Operation::describe, id);
        if (!shard) return refuse(shard.error());

        row = (*shard)->core().describe_streams(id);
        if (row.topology && !broker.access().allows_everything(sliced_request)) {
            for (const std::string& topic : topics_of_topology(*row.topology->subtopologies)) {
                if (!broker.access().is_allowed_on_topic(sliced_request, Operation::describe, topic)) {
                    return refuse(
                        {ErrorCode::topic_authorization_failed,
                         "The described group uses topics that the client is not authorized to describe."});
                }
            }
        }

        if (body.include_authorized_operations && row.error_code == 0)
            row.authorized_operations = operations_on_group(broker, sliced_request, id);
        return row;
    };

    reply_in_slices(broker, std::move(request), response, rows, std::move(add_row));
}

} // namespace broker
