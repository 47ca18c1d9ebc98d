// Share groups (KIP-932): ShareGroupHeartbeat (API 76), ShareGroupDescribe (77), AlterShareGroupOffsets (91),
// DeleteShareGroupOffsets (92).

#include "kafka/broker/broker_context.h"
#include "kafka/broker/handlers/groups.h"
#include "kafka/broker/handlers/handlers.h"
#include "kafka/broker/handlers/sliced_reply.h"
#include "kafka/metadata/record_versions.h"
#include "kafka/node/codes.h"

#include <algorithm>
#include <memory>

namespace broker {

using kafka::ErrorCode;
using Operation = wire::AclOperation;

namespace {

/// Rejects the whole request.
template <class Response>
void refuse(node::Request& request, const base::Error& error) {
    Response refused;
    refused.error_code = node::to_wire(error.code);
    refused.error_message = error.detail;
    request.reply(refused);
}

void set_topic_error(const wire::AlterShareGroupOffsetsRequest::TopicRequest& topic, ErrorCode code,
                     wire::AlterShareGroupOffsetsResponse::TopicResponse& row) {
    for (const auto& partition : topic.partitions) {
        auto& result = row.partitions.emplace_back();
        result.partition_index = partition.partition_index;
        result.error_code = node::to_wire(code);
    }
}
void set_topic_error(const wire::DeleteShareGroupOffsetsRequest::TopicRequest&, ErrorCode code,
                     wire::DeleteShareGroupOffsetsResponse::TopicResponse& row) {
    row.error_code = node::to_wire(code);
}

/// Permission to describe a share group does not imply permission to describe the topics that it reads.
bool has_unauthorized_topics(BrokerContext& broker, const node::Request& request,
                             const wire::ShareGroupDescribeResponse::DescribedGroup& group) {
    if (broker.access().allows_everything(request)) return false;
    return std::ranges::any_of(group.members, [&](const auto& member) {
        return std::ranges::any_of(member.assignment.topic_partitions, [&](const auto& topic) {
            return !broker.access().is_allowed_on_topic(request, Operation::describe, topic.topic_name);
        });
    });
}

/// Calls `submit(core, now, token, body)` on the group's coordinator, without the topics that the client may
/// not read.
template <class Request, class Response, class Submit>
void handle_share_offsets_request(BrokerContext& broker, node::Request request, Operation operation,
                                  Submit submit) {
    Request body;
    if (!request.read(body)) return;

    if (const auto served = check_share_groups_enabled(broker); !served)
        return refuse<Response>(request, served.error());
    const auto shard = nonempty_group_for(broker, request, operation, body.group_id);
    if (!shard) return refuse<Response>(request, shard.error());

    const auto refused = node::extract_denied(body.topics, [&](const auto& topic) {
        return broker.access().authorize_topic(request, Operation::read, topic.topic_name) == ErrorCode::none;
    });

    const auto waiting = std::make_shared<node::Request>(std::move(request));
    const groups::Token token =
        (*shard)->register_reply([waiting, refused](groups::CoordinatorResponse&& answer) {
            auto response = std::get<Response>(std::move(answer));
            for (const auto& topic : refused) {
                auto& row = response.responses.emplace_back();
                row.topic_name = topic.topic_name;
                set_topic_error(topic, ErrorCode::topic_authorization_failed, row);
            }
            waiting->reply(response);
        });

    submit((*shard)->shares(), (*shard)->now(), token, body);
    (*shard)->apply_effects();
}

} // namespace

base::Result<> check_share_groups_enabled(const BrokerContext& broker) {
    if (broker.image().feature_level(metadata::share_feature) >= 1) return {};
    return base::Error(ErrorCode::unsupported_version, "share groups are disabled (share.version=0)");
}

void handle_share_group_heartbeat(BrokerContext& broker, node::Request request) {
    using Response = wire::ShareGroupHeartbeatResponse;

    wire::ShareGroupHeartbeatRequest body;
    if (!request.read(body)) return;

    if (const auto served = check_share_groups_enabled(broker); !served)
        return refuse<Response>(request, served.error());
    const auto shard = group_for(broker, request, Operation::read, body.group_id);
    if (!shard) return refuse<Response>(request, shard.error());

    if (body.subscribed_topic_names) {
        for (const std::string& topic : *body.subscribed_topic_names) {
            const ErrorCode authz_error =
                broker.access().authorize_topic(request, Operation::describe, topic);
            if (authz_error != ErrorCode::none)
                return refuse<Response>(request, {authz_error, std::string(kafka::message(authz_error))});
        }
    }

    const auto waiting = std::make_shared<std::optional<node::Request>>();
    const auto caller = (*shard)->caller(request, reply_later<Response>(waiting));
    waiting->emplace(std::move(request));

    (*shard)->shares().heartbeat((*shard)->now(), caller, body);
    (*shard)->apply_effects();
}

void handle_share_group_describe(BrokerContext& broker, node::Request request) {
    wire::ShareGroupDescribeRequest body;
    if (!request.read(body)) return;

    const auto response = std::make_shared<wire::ShareGroupDescribeResponse>();
    const std::size_t rows = body.group_ids.size();

    auto add_row = [&broker, response, body = std::move(body)](const node::Request& sliced_request,
                                                               std::size_t index) -> AddedRow {
        const std::string& id = body.group_ids[index];
        const auto served = check_share_groups_enabled(broker);
        auto& row = response->groups.emplace_back();
        row.group_id = id;

        const auto shard =
            served ? nonempty_group_for(broker, sliced_request, Operation::describe, id) : served.error();
        if (shard) {
            row = (*shard)->shares().describe(id);
            if (has_unauthorized_topics(broker, sliced_request, row)) {
                row = {};
                row.group_id = id;
                row.error_code = node::to_wire(ErrorCode::topic_authorization_failed);
                row.error_message = hidden_topics_message;
            }
        } else {
            row.error_code = node::to_wire(shard.error().code);
            row.error_message = shard.error().detail;
        }

        if (body.include_authorized_operations && row.error_code == 0)
            row.authorized_operations = operations_on_group(broker, sliced_request, id);
        return row;
    };

    reply_in_slices(broker, std::move(request), response, rows, std::move(add_row));
}

void handle_alter_share_group_offsets(BrokerContext& broker, node::Request request) {
    handle_share_offsets_request<wire::AlterShareGroupOffsetsRequest, wire::AlterShareGroupOffsetsResponse>(
        broker, std::move(request), Operation::read,
        [](groups::ShareGroups& core, const groups::Now& now, groups::Token token, const auto& body) {
            core.alter_offsets(now, token, body);
        });
}

void handle_delete_share_group_offsets(BrokerContext& broker, node::Request request) {
    handle_share_offsets_request<wire::DeleteShareGroupOffsetsRequest, wire::DeleteShareGroupOffsetsResponse>(
        broker, std::move(request), Operation::delete_,
        [](groups::ShareGroups& core, const groups::Now& now, groups::Token token, const auto& body) {
            core.delete_offsets(now, token, body);
        });
}

} // namespace broker
