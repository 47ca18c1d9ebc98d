// Classic-protocol members of a consumer group. Their JoinGroup carries the subscription and owned
// partitions, as ConsumerGroupHeartbeat does for other members. Source: KIP-848 (online upgrade).
#include "kafka/groups/consumer/consumer_steps.h"
#include "kafka/groups/embedded.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace groups {

using base::Error;
using base::Result;
using kafka::ErrorCode;

namespace {

Owned owned_partitions_of(const wire::ConsumerProtocolSubscription& subscription, const Topics& topics) {
    Owned owned;
    auto& rows = owned.emplace();

    for (const auto& named : subscription.owned_partitions) {
        if (const auto topic = topics.find(std::string_view(named.topic))) {
            auto& row = rows.emplace_back();
            row.topic_id = topic->id;
            row.partitions = named.partitions;
        }
    }
    return owned;
}

} // namespace

/// All classic members must have an assignor in common, in case the group is downgraded later.
bool ConsumerSteps::supports(const wire::JoinGroupRequest& request) const {
    const auto known_to_all = [this](const auto& protocol) {
        return std::ranges::all_of(group_.members(), [&](const auto& entry) {
            const auto& classic = entry.second.classic;
            return !classic || std::ranges::any_of(classic->protocols, [&](const auto& known) {
                return known.first == protocol.name;
            });
        });
    };

    return request.protocol_type == "consumer" && std::ranges::any_of(request.protocols, known_to_all);
}

Result<ConsumerMember> ConsumerSteps::find_classic(const std::string& id,
                                                   const wire::JoinGroupRequest& request) const {
    ConsumerMember member;
    if (const ConsumerMember* known = group_.member(id)) member = *known;
    member.id = id;
    if (!request.group_instance_id) return member;

    const ConsumerMember* existing = group_.static_member(*request.group_instance_id);
    if (request.member_id.empty()) { // The static member has restarted or is new.
        if (!existing) return member;

        member = *existing;
        member.id = id;
        member.epoch = member.previous_epoch = 0;
        return member;
    }

    if (!existing) return Error(ErrorCode::unknown_member_id);
    if (existing->id != id) return Error(ErrorCode::fenced_instance_id);
    return *existing;
}

Result<wire::JoinGroupResponse> ConsumerSteps::join(const Caller& caller,
                                                    const wire::JoinGroupRequest& request) {
    const std::string id = request.member_id.empty() ? caller.new_id : request.member_id;
    if (!group_.member(id) && group_.members().size() >= settings_.consumer_max_size)
        return Error(ErrorCode::group_max_size_reached);

    const auto subscription =
        supports(request) ? decode_embedded<wire::ConsumerProtocolSubscription>(request.protocols[0].metadata)
                          : std::nullopt;
    if (!subscription) return Error(ErrorCode::inconsistent_group_protocol);

    const auto before = find_classic(id, request);
    if (!before) return before.error();

    ConsumerMember member = *before;
    if (request.group_instance_id) member.instance_id = request.group_instance_id;
    if (subscription->rack_id) member.rack_id = subscription->rack_id;
    member.rebalance_timeout_ms =
        request.rebalance_timeout_ms < 0 ? request.session_timeout_ms : request.rebalance_timeout_ms;
    member.topics = {subscription->topics.begin(), subscription->topics.end()};
    member.pattern.clear();
    member.client_id = caller.client_id;
    member.client_host = caller.client_host;

    member.classic.emplace().session_timeout_ms = request.session_timeout_ms;
    for (const auto& protocol : request.protocols)
        member.classic->protocols.emplace_back(protocol.name, protocol.metadata);

    wire::JoinGroupResponse response;
    response.member_id = id;
    response.generation_id = advance(*before, member, owned_partitions_of(*subscription, topics_)).epoch;
    response.protocol_type = request.protocol_type;
    response.protocol_name = request.protocols[0].name;
    return response;
}

} // namespace groups
