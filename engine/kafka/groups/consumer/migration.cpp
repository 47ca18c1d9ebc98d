// Online upgrade and downgrade (KIP-848). A classic group becomes a consumer group when a consumer-protocol
// member joins, and keeps its classic members. It reverts when the last consumer-protocol member leaves.
#include "kafka/groups/codes.h"
#include "kafka/groups/coordinator.h"
#include "kafka/groups/embedded.h"
#include "kafka/wire/prefixed.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace groups {

using base::Error;
using base::Result;
using kafka::ErrorCode;
using wire::prefix_size;

namespace {

Error cannot_upgrade(const std::string& group, std::string_view why) {
    return {ErrorCode::group_id_not_found,
            fmt::format("Cannot upgrade classic group {} to consumer group because {}.", group, why)};
}

/// Converts a classic member. Its generation becomes its epoch, and it keeps its assignment.
Result<ConsumerMember> to_consumer_member(const Group& group, const Member& member,
                                          const std::string& protocol, const Topics& topics) {
    const auto* metadata = member.metadata(protocol);
    const auto subscription =
        metadata ? decode_embedded<wire::ConsumerProtocolSubscription>(*metadata) : std::nullopt;
    const auto assignment = decode_embedded<wire::ConsumerProtocolAssignment>(member.assignment);
    if (!subscription || (!assignment && !member.assignment.empty()))
        return cannot_upgrade(group.id(), "the embedded consumer protocol is malformed");
    if (assignment && assignment->user_data && !assignment->user_data->empty())
        return cannot_upgrade(group.id(), "an unsupported custom assignor is in use");

    ConsumerMember converted;
    converted.id = member.id;
    converted.instance_id = member.instance_id;
    converted.rack_id = subscription->rack_id;
    converted.client_id = member.client_id;
    converted.client_host = member.client_host;
    converted.rebalance_timeout_ms = member.rebalance_timeout_ms;
    converted.topics = {subscription->topics.begin(), subscription->topics.end()};

    converted.classic.emplace().session_timeout_ms = member.session_timeout_ms;
    for (const auto& known : member.protocols)
        converted.classic->protocols.emplace_back(known.name, known.metadata);

    converted.epoch = converted.previous_epoch = group.generation();
    for (const auto& [name, indexes] : assigned_partitions(member)) {
        if (const auto topic = topics.find(std::string_view(name)))
            for (const std::int32_t index : indexes) converted.assigned[topic->id][index] = converted.epoch;
    }
    return converted;
}

Result<std::vector<ConsumerRecord>> to_consumer_records(const Group& group, const Topics& topics) {
    std::vector<ConsumerRecord> records;
    const std::string protocol = group.select_protocol();
    std::set<std::pair<base::TopicId, std::int32_t>> taken;

    for (const auto& [id, member] : group.members()) {
        auto converted = to_consumer_member(group, member, protocol, topics);
        if (!converted) return converted.error();

        Partitions target;
        for (auto& [topic, indexes] : converted->assigned) {
            // A classic leader may have assigned a partition twice.
            std::erase_if(indexes, [&, id = topic](const auto& entry) {
                return !taken.emplace(id, entry.first).second;
            });
            for (const auto& [index, since] : indexes) target[topic].insert(index);
        }

        records.push_back(metadata_record(*converted));
        records.push_back(target_record(id, target));
        records.push_back(assignment_record(*converted));
    }

    wire::ConsumerGroupMetadataValue epoch;
    epoch.epoch = std::max(group.generation(), 1);
    wire::ConsumerGroupTargetAssignmentMetadataValue assigned;
    assigned.assignment_epoch = group.generation();

    records.push_back(Entry<wire::ConsumerGroupMetadataValue>{{}, epoch});
    records.push_back(Entry<wire::ConsumerGroupTargetAssignmentMetadataValue>{{}, assigned});
    return records;
}

/// Encodes a classic member's assignment in the version of its subscription.
std::vector<base::Byte> classic_assignment(const ConsumerMember& member, const Topics& topics) {
    const auto& metadata = member.classic->protocols.at(0).second;
    const std::int16_t version = std::clamp<std::int16_t>(
        metadata.size() < prefix_size ? std::int16_t{0} : base::load_be<std::int16_t>(metadata.data()), 0,
        wire::ConsumerProtocolAssignment::api.versions.max);

    wire::ConsumerProtocolAssignment part;
    for (const auto& [id, indexes] : member.assigned) {
        const auto topic = topics.find(id);
        if (!topic) continue;

        auto& row = part.assigned_partitions.emplace_back();
        row.topic = topic->name;
        for (const auto& [index, since] : indexes) row.partitions.push_back(index);
    }

    return with_prefix(version, part, version);
}

/// Returns an assignor that all members support.
std::string common_protocol(const ConsumerGroup& group) {
    const auto& members = group.members();
    for (const auto& [name, metadata] : members.begin()->second.classic->protocols) {
        if (std::ranges::all_of(members, [&name = name](const auto& entry) {
                return std::ranges::any_of(entry.second.classic->protocols,
                                           [&](const auto& known) { return known.first == name; });
            }))
            return name;
    }
    return members.begin()->second.classic->protocols.at(0).first;
}

/// REQUIRES: all members use the classic protocol.
wire::GroupMetadataValue to_classic_record(const ConsumerGroup& group, std::int32_t generation,
                                           const Topics& topics, base::TimestampMs now) {
    wire::GroupMetadataValue value;
    value.protocol_type = "consumer";
    value.generation = generation;
    value.protocol = common_protocol(group);
    value.leader = group.members().begin()->first;
    value.current_state_timestamp = now;

    for (const auto& [id, member] : group.members()) {
        auto& written = value.members.emplace_back();
        written.member_id = id;
        written.group_instance_id = member.instance_id;
        written.client_id = member.client_id;
        written.client_host = member.client_host;
        written.rebalance_timeout = member.rebalance_timeout_ms;
        written.session_timeout = member.classic->session_timeout_ms;
        written.assignment = classic_assignment(member, topics);
        for (const auto& [name, metadata] : member.classic->protocols)
            if (name == value.protocol) written.subscription = metadata;
    }

    return value;
}

/// Whether a classic member must rejoin to make progress.
bool must_rejoin(const ConsumerGroup& group, const ConsumerMember& member) {
    using State = ConsumerMember::State;
    if (member.epoch < group.assignment_epoch() || member.state == State::unrevoked_partitions) return true;
    // No consumer-protocol member is left whose heartbeat would trigger the assignment.
    if (group.assignment_epoch() < group.epoch() && group.all_classic()) return true;

    if (member.state == State::stable) return false;
    for (const auto& [topic, partitions] : group.target(member.id)) {
        for (const std::int32_t partition : partitions)
            if (group.owned_by_other_member(member.id, topic, partition)) return false;
    }
    return true; // The partitions that it waited for have been released.
}

ErrorCode check_classic(const Group& group, const std::string& id, const std::optional<std::string>& instance,
                        std::int32_t generation) {
    const ConsumerGroup& state = group.consumers->state;
    const ConsumerMember* member = instance ? state.static_member(*instance) : state.member(id);
    if (group.is_upgrading()) return ErrorCode::rebalance_in_progress;
    if (!member) return ErrorCode::unknown_member_id;
    if (member->id != id) return ErrorCode::fenced_instance_id;
    if (!member->classic) return ErrorCode::unknown_member_id;
    return member->epoch == generation ? ErrorCode::none : ErrorCode::illegal_generation;
}

} // namespace

// ---- upgrade

Result<> Coordinator::upgrade(Group& group) {
    auto consumers = std::make_unique<ConsumerSessions>();
    if (!group.members().empty()) {
        if (!settings_.consumer_upgrade) return cannot_upgrade(group.id(), "online upgrade is disabled");
        if (!group.is_consumer_type())
            return cannot_upgrade(group.id(), "the group does not use the consumer embedded protocol");
        if (group.members().size() > settings_.consumer_max_size)
            return cannot_upgrade(group.id(), "the group size exceeds the consumer group maximum size");

        auto records = to_consumer_records(group, topics_);
        if (!records) return records.error();
        consumers->inherited = std::move(*records);
    }

    for (auto& [id, member] : group.members()) { // Members with pending requests must rejoin.
        if (member.join) {
            wire::JoinGroupResponse response;
            response.error_code = to_wire(ErrorCode::rebalance_in_progress);
            response.member_id = id;
            respond_to_join(member, std::move(response));
        }
        if (member.sync)
            refuse_sync(*std::exchange(member.sync, std::nullopt), ErrorCode::rebalance_in_progress);
    }

    group.pending_members.clear();
    group.consumers = std::move(consumers);
    return {};
}

// ---- downgrade

void Coordinator::downgrade(const Now& now, Group& group, const ConsumerDraft& draft,
                            std::vector<OutgoingResponse> responses) {
    ConsumerSessions& consumers = *group.consumers;
    const auto value = to_classic_record(draft.group, consumers.state.epoch(), topics_, now.wall);
    std::vector<records::KeyValue> records = group.tombstones();
    records.push_back(group_record(group.id(), value));

    consumers.draft = draft;
    consumers.responses = std::move(responses);
    consumers.response_deadline = now.instant + settings_.commit_timeout;
    wake_by(consumers.response_deadline);

    append(std::move(records), [this, id = group.id(), value](const Now& then, ErrorCode code) {
        if (code != ErrorCode::none) return on_draft_stored(then, id, code);

        Group& current = *find(id);
        mark_changed(id);

        const auto previous = std::move(current.consumers);
        current.restore(value);
        for (OutgoingResponse& reply : previous->responses) respond(reply.token, std::move(reply.response));

        for (auto& [member_id, member] : current.members()) {
            member.protocols.clear();
            for (const auto& [name, metadata] :
                 previous->draft->group.member(member_id)->classic->protocols) {
                auto& protocol = member.protocols.emplace_back();
                protocol.name = name;
                protocol.metadata = metadata;
            }
            extend_session(then, member);
        }

        rebalance(then, current);
        for (const auto& pending : previous->waiting)
            refuse(pending, Error(ErrorCode::coordinator_not_available));
    });
}

// ---- requests of classic clients

void Coordinator::join_consumers(const Now& now, const Caller& caller, const wire::JoinGroupRequest& request,
                                 Group& group) {
    constexpr std::int16_t with_required_id = 4; // KIP-394
    const auto refused = [&](ErrorCode code) { refuse_join(caller, request.member_id, code); };
    if (group.removing) return refused(ErrorCode::coordinator_not_available);

    ConsumerSessions& consumers = *group.consumers;
    if (!group.is_empty()) {
        if (!settings_.consumer_upgrade && !settings_.consumer_downgrade)
            return refused(ErrorCode::inconsistent_group_protocol);
        if (request.member_id.empty() && !request.group_instance_id && caller.version >= with_required_id)
            return refuse_join(caller, caller.client_id + "-" + caller.new_id, ErrorCode::member_id_required);

        consumers.waiting.push_back({caller, request});
        process_queue(now, group);
        return verify();
    }

    convert_to_classic(caller, request, group);
}

/// Deletes the records of an empty consumer or streams group, and then retries the join. The offsets stay.
void Coordinator::convert_to_classic(const Caller& caller, const wire::JoinGroupRequest& request,
                                     Group& group) {
    if (group.consumers) group.consumers->draft = ConsumerDraft{group.id(), {}, 0, {}};
    if (group.streams) group.streams->draft = StreamsDraft{group.id(), {}, 0, {}};

    const auto on_stored = group.streams ? &Coordinator::on_streams_stored : &Coordinator::on_draft_stored;
    append(group.tombstones(), [this, on_stored, caller, request](const Now& then, ErrorCode code) {
        (this->*on_stored)(then, request.group_id, code);
        if (code != ErrorCode::none)
            return refuse_join(caller, request.member_id, client_error_for_append(code));
        join(then, caller, request);
    });

    writing_.rbegin()->second.on_resign = [this, caller, member = request.member_id] {
        refuse_join(caller, member, ErrorCode::not_coordinator);
    };
}

ErrorCode Coordinator::heartbeat_consumers(const Now& now, Group& group,
                                           const wire::HeartbeatRequest& request) {
    const ErrorCode code =
        check_classic(group, request.member_id, request.group_instance_id, request.generation_id);
    if (code != ErrorCode::none) return code;

    ConsumerSessions& consumers = *group.consumers;
    const ConsumerMember& member = *consumers.state.member(request.member_id);
    consumers.session_deadlines[member.id] = now.instant + ConsumerSessions::timeout_of(member, settings_);
    if (!must_rejoin(consumers.state, member)) return ErrorCode::none;

    consumers.rebalance_deadlines.try_emplace(
        member.id, now.instant + std::chrono::milliseconds(member.rebalance_timeout_ms));
    wake_by(consumers.rebalance_deadlines.at(member.id));
    return ErrorCode::rebalance_in_progress;
}

void Coordinator::sync_consumers(const Now& now, Token token, Group& group,
                                 const wire::SyncGroupRequest& request) {
    const ErrorCode code =
        check_classic(group, request.member_id, request.group_instance_id, request.generation_id);
    if (code != ErrorCode::none) return refuse_sync(token, code);

    ConsumerSessions& consumers = *group.consumers;
    const ConsumerMember& member = *consumers.state.member(request.member_id);
    if (request.protocol_type.value_or("consumer") != "consumer" ||
        (request.protocol_name && *request.protocol_name != member.classic->protocols.at(0).first))
        return refuse_sync(token, ErrorCode::inconsistent_group_protocol);
    if (member.epoch < consumers.state.assignment_epoch() &&
        member.state != ConsumerMember::State::unrevoked_partitions)
        return refuse_sync(token, ErrorCode::rebalance_in_progress);

    consumers.rebalance_deadlines.erase(member.id);
    consumers.session_deadlines[member.id] = now.instant + ConsumerSessions::timeout_of(member, settings_);

    wire::SyncGroupResponse response;
    response.protocol_type = "consumer";
    response.protocol_name = member.classic->protocols.at(0).first;
    response.assignment = classic_assignment(member, topics_);
    respond(token, std::move(response));
}

std::vector<wire::LeaveGroupResponse::MemberResponse>
Coordinator::leave_consumers(const Now& now, Group& group, const Leaving& members) {
    std::vector<wire::LeaveGroupResponse::MemberResponse> responses;
    ConsumerSessions& consumers = *group.consumers;

    for (const auto& leaving : members) {
        auto& row = responses.emplace_back();
        row.member_id = leaving.member_id;
        row.group_instance_id = leaving.group_instance_id;

        const auto& instance = leaving.group_instance_id;
        const ConsumerMember* member =
            instance ? consumers.state.static_member(*instance) : consumers.state.member(leaving.member_id);
        ErrorCode code = member ? ErrorCode::none : ErrorCode::unknown_member_id;
        // An admin client identifies a static member by its instance id alone.
        if (member && !leaving.member_id.empty() && member->id != leaving.member_id)
            code = ErrorCode::fenced_instance_id;

        row.error_code = to_wire(code);
        if (code == ErrorCode::none) consumers.overdue.insert(member->id);
    }

    process_queue(now, group);
    verify();
    return responses;
}

} // namespace groups
