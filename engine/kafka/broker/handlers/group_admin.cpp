// DescribeGroups (API 15), ListGroups (16), DeleteGroups (42), ConsumerGroupDescribe (69).

#include "kafka/wire/messages/groups/group_admin.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/coordinators/coordinators.h"
#include "kafka/broker/handlers/groups.h"
#include "kafka/broker/handlers/handlers.h"
#include "kafka/broker/handlers/sliced_reply.h"
#include "kafka/node/codes.h"

#include <algorithm>
#include <fmt/format.h>
#include <iterator>

namespace broker {

using kafka::ErrorCode;
using Operation = wire::AclOperation;

namespace {

constexpr std::int16_t describe_with_not_found = 6;

/// Permission to describe a group does not imply permission to describe the topics that it reads.
bool has_unauthorized_topics(BrokerContext& broker, const node::Request& request,
                             const wire::ConsumerGroupDescribeResponse::DescribedGroup& group) {
    if (broker.access().allows_everything(request)) return false;

    const auto hidden = [&](const auto& topic) {
        return !broker.access().is_allowed_on_topic(request, Operation::describe, topic.topic_name);
    };
    return std::ranges::any_of(group.members, [&](const auto& member) {
        return std::ranges::any_of(member.assignment.topic_partitions, hidden) ||
               std::ranges::any_of(member.target_assignment.topic_partitions, hidden);
    });
}

/// Shortens a long ListGroups filter, because every group is compared with every entry. Each known state or
/// type is kept once, and all unknown entries are replaced by one placeholder.
void shorten_filter(std::vector<std::string>& filter) {
    constexpr std::string_view known[] = {"Empty",
                                          "PreparingRebalance",
                                          "CompletingRebalance",
                                          "Stable",
                                          "Dead",
                                          "Assigning",
                                          "Reconciling",
                                          "NotReady",
                                          "classic",
                                          "consumer",
                                          "share",
                                          "streams"};

    if (filter.size() <= std::size(known)) return;

    std::vector<std::string> shortened{"(unknown)"};
    for (const std::string_view word : known)
        if (groups::matches_filter(filter, word)) shortened.emplace_back(word);
    filter = std::move(shortened);
}

/// A DeleteGroups request in progress. Its groups may belong to several shards.
struct PendingDeletion {
    node::Request request;
    wire::DeleteGroupsResponse response;
    std::size_t pending_count = 0;

    void decide(std::size_t index, ErrorCode code) {
        response.results[index].error_code = node::to_wire(code);
        if (--pending_count == 0) request.reply(response);
    }
};

} // namespace

void handle_describe_groups(BrokerContext& broker, node::Request request) {
    wire::DescribeGroupsRequest body;
    if (!request.read(body)) return;

    const auto response = std::make_shared<wire::DescribeGroupsResponse>();
    const std::size_t rows = body.groups.size();

    auto add_row = [&broker, response, body = std::move(body)](const node::Request& sliced_request,
                                                               std::size_t index) -> AddedRow {
        const std::string& id = body.groups[index];
        auto& row = response->groups.emplace_back();

        const auto shard = group_for(broker, sliced_request, Operation::describe, id);
        if (!shard) {
            row.group_id = id;
            row.error_code = node::to_wire(shard.error().code);
            return row;
        }

        row = (*shard)->core().describe(id);
        if (row.group_state == groups::dead_state_name &&
            sliced_request.version() >= describe_with_not_found) {
            row.error_code = node::to_wire(ErrorCode::group_id_not_found);
            row.error_message = fmt::format("Group {} not found.", id);
        } else if (body.include_authorized_operations) {
            row.authorized_operations = operations_on_group(broker, sliced_request, id);
        }
        return row;
    };

    reply_in_slices(broker, std::move(request), response, rows, std::move(add_row));
}

void handle_consumer_group_describe(BrokerContext& broker, node::Request request) {
    wire::ConsumerGroupDescribeRequest body;
    if (!request.read(body)) return;

    const auto response = std::make_shared<wire::ConsumerGroupDescribeResponse>();
    const std::size_t rows = body.group_ids.size();

    auto add_row = [&broker, response, body = std::move(body)](const node::Request& sliced_request,
                                                               std::size_t index) -> AddedRow {
        const std::string& id = body.group_ids[index];
        auto& row = response->groups.emplace_back();

        if (const auto shard = nonempty_group_for(broker, sliced_request, Operation::describe, id)) {
            row = (*shard)->core().describe_consumers(id);
            if (has_unauthorized_topics(broker, sliced_request, row)) {
                row = {};
                row.group_id = id;
                row.error_code = node::to_wire(ErrorCode::topic_authorization_failed);
                row.error_message = hidden_topics_message;
            }
        } else {
            row.group_id = id;
            row.error_code = node::to_wire(shard.error().code);
        }

        if (body.include_authorized_operations && row.error_code == 0)
            row.authorized_operations = operations_on_group(broker, sliced_request, id);
        return row;
    };

    reply_in_slices(broker, std::move(request), response, rows, std::move(add_row));
}

void handle_list_groups(BrokerContext& broker, node::Request request) {
    wire::ListGroupsRequest body;
    if (!request.read(body)) return;

    shorten_filter(body.states_filter);
    shorten_filter(body.types_filter);

    wire::ListGroupsResponse response;
    const ErrorCode error = broker.coordinators().groups().listing_error();
    response.error_code = node::to_wire(error);
    if (error == ErrorCode::none) {
        broker.coordinators().groups().each([&](CoordinatorShard& shard) {
            auto& of_partition = static_cast<GroupShard&>(shard);
            std::ranges::move(of_partition.core().list(body), std::back_inserter(response.groups));
            std::ranges::move(of_partition.shares().list(body), std::back_inserter(response.groups));
        });
    }

    if (!broker.access().is_allowed_on_cluster(request, Operation::describe)) {
        std::erase_if(response.groups, [&](const auto& group) {
            return !broker.access().is_allowed(request, Operation::describe, wire::ResourceType::group,
                                               group.group_id);
        });
    }

    request.reply(response);
}

void handle_delete_groups(BrokerContext& broker, node::Request request) {
    wire::DeleteGroupsRequest body;
    if (!request.read(body)) return;

    const auto pending = std::make_shared<PendingDeletion>(PendingDeletion{std::move(request), {}, 0});
    for (const std::string& id : body.groups_names) pending->response.results.emplace_back().group_id = id;

    // The extra count keeps immediate results from sending the response before the loop has finished.
    pending->pending_count = body.groups_names.size() + 1;
    for (std::size_t i = 0; i < body.groups_names.size(); ++i) {
        const std::string& id = body.groups_names[i];
        const auto shard = group_for(broker, pending->request, Operation::delete_, id);
        if (!shard) {
            pending->decide(i, shard.error().code);
            continue;
        }

        const groups::Token token =
            (*shard)->register_reply([pending, i](groups::CoordinatorResponse&& answer) {
                pending->decide(i, std::get<groups::Deleted>(answer).code);
            });
        if ((*shard)->shares().find(id))
            (*shard)->shares().delete_group((*shard)->now(), token, id);
        else
            (*shard)->core().delete_group((*shard)->now(), token, id);
        (*shard)->apply_effects();
    }

    if (--pending->pending_count == 0) pending->request.reply(pending->response);
}

} // namespace broker
