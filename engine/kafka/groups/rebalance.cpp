// The classic rebalance protocol. When the membership changes, all members rejoin and the leader computes the
// assignment. Members receive their assignments once those are committed to the log.
//
// Invariant: a member's SyncGroup, Heartbeat and OffsetCommit succeed only in the current generation. So a
// member that missed a rebalance cannot overwrite the offsets of a partition's new owner.
//
// - preparing_rebalance: heartbeats tell the members to rejoin. The generation is unchanged, so they can
//   still commit offsets for the partitions that they give up. The state ends when all have joined, or at the
//   join deadline, which removes the dynamic members that have not. Only then does the generation increase.
// - completing_rebalance: the group waits for the leader's assignment and then for its write. No member has
//   an assignment of this generation yet, so OffsetCommit is refused. A membership change or a failed write
//   returns the group to preparing_rebalance.
// - stable: the assignment is committed, and SyncGroup returns it at once.
// - empty: the join phase ended without members. The offsets remain.
//
// The log holds only the stable and empty states. A new coordinator resumes from the last of them and may
// reuse the generation of an unfinished rebalance. That is safe, because no member received an assignment in
// it.

#include "base/planted.h"
#include "kafka/groups/codes.h"
#include "kafka/groups/coordinator.h"

#include <algorithm>
#include <utility>

namespace groups {

using base::Instant;
using kafka::ErrorCode;

namespace {

constexpr std::int16_t join_with_nullable_protocol = 7;
constexpr std::int16_t join_with_required_id = 4;     ///< KIP-394
constexpr std::int16_t join_with_skip_assignment = 9; ///< KIP-814
/// Replaces the session timeout during a member's first JoinGroup, when it cannot send heartbeats yet.
constexpr auto first_join_timeout = std::chrono::minutes(5);

Member member_from_join(const Caller& caller, const wire::JoinGroupRequest& request, const std::string& id) {
    Member member;
    member.id = id;
    member.instance_id = request.group_instance_id;
    member.client_id = caller.client_id;
    member.client_host = caller.client_host;
    return member;
}

void update_from_join(Member& member, const wire::JoinGroupRequest& request) {
    member.session_timeout_ms = request.session_timeout_ms;
    member.rebalance_timeout_ms =
        request.rebalance_timeout_ms < 0 ? request.session_timeout_ms : request.rebalance_timeout_ms;
    member.protocols = request.protocols;
}

bool same_protocols(const Member::Protocols& a, const Member::Protocols& b) {
    return std::ranges::equal(a, b, [](const auto& entry, const auto& other) {
        return entry.name == other.name && entry.metadata == other.metadata;
    });
}

} // namespace

// ---- JoinGroup

void Coordinator::refuse_join(const Caller& caller, const std::string& member, ErrorCode code) {
    wire::JoinGroupResponse response;
    response.error_code = to_wire(code);
    response.member_id = member;
    if (caller.version < join_with_nullable_protocol) response.protocol_name = "";
    respond(caller.token, std::move(response));
}

bool Coordinator::accepts(const Group& group, const std::string& member) const {
    const auto& members = group.members();
    const auto known = members.find(member);

    switch (group.state()) {
    case State::empty:
        return true;
    case State::preparing_rebalance: {
        const auto joined =
            std::ranges::count_if(members, [](const auto& entry) { return entry.second.join.has_value(); });
        return (known != members.end() && known->second.join) ||
               static_cast<std::size_t>(joined) < settings_.max_size;
    }
    default:
        return known != members.end() || members.size() < settings_.max_size;
    }
}

void Coordinator::join(const Now& now, const Caller& caller, const wire::JoinGroupRequest& request) {
    const std::string& member = request.member_id;
    if (request.group_id.empty()) return refuse_join(caller, member, ErrorCode::invalid_group_id);
    if (request.session_timeout_ms < settings_.min_session_timeout_ms ||
        request.session_timeout_ms > settings_.max_session_timeout_ms)
        return refuse_join(caller, member, ErrorCode::invalid_session_timeout);
    if (group_id_in_use_(request.group_id))
        return refuse_join(caller, member, ErrorCode::inconsistent_group_protocol);
    if (!find(request.group_id) && !member.empty())
        return refuse_join(caller, member, ErrorCode::unknown_member_id);

    Group& group = find_or_create(request.group_id);
    if (group.consumers) return join_consumers(now, caller, request, group);
    if (group.streams && !group.removing) {
        if (group.is_empty()) return convert_to_classic(caller, request, group);
        // Without members, the group is being created or converted. The client retries.
        const bool in_use = !group.streams->state.members().empty();
        return refuse_join(caller, member,
                           in_use ? ErrorCode::inconsistent_group_protocol
                                  : ErrorCode::coordinator_load_in_progress);
    }

    mark_changed(request.group_id);
    if (group.removing) {
        refuse_join(caller, member, ErrorCode::coordinator_not_available);
    } else if (!accepts(group, member)) {
        if (group.member(member)) {
            record_cause(now, group, member, Cause::group_full);
            remove(group, member);
        }
        refuse_join(caller, {}, ErrorCode::group_max_size_reached);
        complete_if_all_joined(now, group);
    } else if (!group.supports(request.protocol_type, request.protocols)) {
        refuse_join(caller, member, ErrorCode::inconsistent_group_protocol);
    } else if (member.empty()) {
        join_new(now, caller, request, group);
    } else {
        join_known(now, caller, request, group);
    }

    drop_if_unused(request.group_id);
    verify();
}

void Coordinator::join_new(const Now& now, const Caller& caller, const wire::JoinGroupRequest& request,
                           Group& group) {
    const auto& instance = request.group_instance_id;
    const std::string id = (instance ? *instance : caller.client_id) + "-" + caller.new_id;
    if (instance && group.static_member(*instance)) return replace_static(now, caller, request, group, id);
    if (instance || caller.version < join_with_required_id) return admit(now, caller, request, group, id);

    // The client may time out and retry, so it becomes a member only when it rejoins with this id.
    const Instant until = now.instant + std::chrono::milliseconds(request.session_timeout_ms);
    group.pending_members[id] = until;
    wake_by(until);
    refuse_join(caller, id, ErrorCode::member_id_required);
}

void Coordinator::join_known(const Now& now, const Caller& caller, const wire::JoinGroupRequest& request,
                             Group& group) {
    const std::string& id = request.member_id;
    if (group.pending_members.contains(id)) return admit(now, caller, request, group, id);

    const ErrorCode code = group.check(id, request.group_instance_id);
    if (code != ErrorCode::none) return refuse_join(caller, id, code);

    Member& member = *group.member(id);
    const bool same = same_protocols(member.protocols, request.protocols);
    const bool settled = group.state() == State::completing_rebalance ||
                         (group.state() == State::stable && !group.is_leader(id));
    // The member missed the last response. A leader that rejoins a stable group triggers a rebalance instead.
    if (settled && same) {
        extend_session(now, member);
        return respond(caller.token, joined(group, member, group.is_leader(id)));
    }

    const Cause cause = rejoin_cause(group, member, request.protocols);
    if (group.state() != State::preparing_rebalance || cause == Cause::subscribed)
        record_cause(now, group, id, cause, request.reason);
    rejoin(caller, request, member);
    record_rejoin(group, member, now.instant);
    rebalance(now, group);
}

void Coordinator::admit(const Now& now, const Caller& caller, const wire::JoinGroupRequest& request,
                        Group& group, const std::string& id) {
    if (group.state() == State::preparing_rebalance && group.initial) group.member_added = true;

    Member& member = group.add(member_from_join(caller, request, id), request.protocol_type);
    record_cause(now, group, id, Cause::joined);
    rejoin(caller, request, member);

    member.awaits_first_join = true;
    member.expires = now.instant + first_join_timeout;
    wake_by(member.expires);

    rebalance(now, group);
}

void Coordinator::rejoin(const Caller& caller, const wire::JoinGroupRequest& request, Member& member) {
    if (member.join) { // The earlier JoinGroup lost its connection or timed out on the client.
        wire::JoinGroupResponse superseded;
        superseded.error_code = to_wire(ErrorCode::rebalance_in_progress);
        superseded.member_id = member.id;
        respond_to_join(member, std::move(superseded));
    }

    update_from_join(member, request);
    member.client_id = caller.client_id;
    member.client_host = caller.client_host;
    member.join = caller.token;
    member.join_version = caller.version;
}

/// Gives a restarted static member a new id and fences the old id. A stable group does not rebalance unless
/// the selected protocol changes.
void Coordinator::replace_static(const Now& now, const Caller& caller, const wire::JoinGroupRequest& request,
                                 Group& group, const std::string& new_id) {
    const std::string leader_before = group.leader().value_or("");
    Member& member = *group.static_member(*request.group_instance_id);
    const Member before = member;

    if (member.join) {
        wire::JoinGroupResponse fenced;
        fenced.error_code = to_wire(ErrorCode::fenced_instance_id);
        fenced.member_id = member.id;
        respond_to_join(member, std::move(fenced));
    }
    if (member.sync) refuse_sync(*std::exchange(member.sync, std::nullopt), ErrorCode::fenced_instance_id);

    record_cause(now, group, before.id, Cause::restarted);
    Member& renamed = group.rename(before.id, new_id);
    group.trace->renamed(before.id, new_id);
    rejoin(caller, request, renamed);
    extend_session(now, renamed);

    if (group.state() == State::stable && group.select_protocol() == group.protocol())
        return store_replaced(now, group, before, renamed, leader_before);
    rebalance(now, group);
}

void Coordinator::store_replaced(const Now& now, Group& group, const Member& before, const Member& member,
                                 const std::string& leader_before) {
    std::vector<records::KeyValue> records;
    records.push_back(group_record(group.id(), group.record(group.assignments(), now.wall)));

    append(std::move(records), [this, id = group.id(), member_id = member.id, token = *member.join, before,
                                leader_before](const Now& then, ErrorCode code) {
        Group* current = find(id);
        Member* existing = current ? current->member(member_id) : nullptr;
        // Another rebalance has begun and will respond to this member.
        if (!existing || existing->join != token || current->state() != State::stable) return;

        if (code != ErrorCode::none) {
            wire::JoinGroupResponse failed;
            failed.error_code = to_wire(client_error_for_append(code));
            respond_to_join(*existing, std::move(failed));

            Member& restored = current->rename(member_id, before.id);
            current->trace.reset();
            restored.protocols = before.protocols;
            restored.session_timeout_ms = before.session_timeout_ms;
            restored.rebalance_timeout_ms = before.rebalance_timeout_ms;
            return extend_session(then, restored);
        }

        const bool skips = existing->join_version >= join_with_skip_assignment;
        wire::JoinGroupResponse response =
            joined(*current, *existing, skips && current->is_leader(member_id));
        response.skip_assignment = skips && current->is_leader(member_id);
        // An older client would assign if it saw itself as the leader, so report the old leader id.
        if (!skips) response.leader = leader_before;

        respond_to_join(*existing, std::move(response));
        extend_session(then, *existing);
        report(finish_trace(then, *current));
    });
}

wire::JoinGroupResponse Coordinator::joined(const Group& group, const Member& member,
                                            bool with_members) const {
    wire::JoinGroupResponse response;
    response.generation_id = group.generation();
    response.protocol_type = group.protocol_type();
    response.protocol_name = group.protocol();
    response.leader = group.leader().value_or("");
    response.member_id = member.id;
    if (!with_members) return response;

    for (const auto& [id, entry] : group.members()) {
        auto& row = response.members.emplace_back();
        row.member_id = id;
        row.group_instance_id = entry.instance_id;
        if (const auto* metadata = entry.metadata(group.protocol().value_or(""))) row.metadata = *metadata;
    }
    return response;
}

void Coordinator::respond_to_join(Member& member, wire::JoinGroupResponse response) {
    if (!response.protocol_name && member.join_version < join_with_nullable_protocol)
        response.protocol_name = "";
    respond(*std::exchange(member.join, std::nullopt), std::move(response));
}

// ---- starting a new generation

void Coordinator::rebalance(const Now& now, Group& group) {
    if (group.state() == State::preparing_rebalance) return complete_if_all_joined(now, group);
    prepare(now, group);
}

void Coordinator::prepare(const Now& now, Group& group) {
    mark_changed(group.id());
    // Members that wait in SyncGroup must rejoin.
    if (group.state() == State::completing_rebalance)
        send_assignments(now, group, ErrorCode::rebalance_in_progress);

    group.unsynced.clear();
    group.sync_deadline = Instant::max();
    group.initial = group.state() == State::empty;
    group.set_state(State::preparing_rebalance, now.wall);

    if (group.initial) {
        const base::Duration delay = settings_.initial_rebalance_delay;
        group.member_added = false;
        group.remaining_delay = std::max(group.rebalance_timeout() - delay, base::Duration(0));
        group.join_deadline = now.instant + delay;
        if (delay <= base::Duration(0)) return complete_join(now, group);
        return wake_by(group.join_deadline);
    }

    if (group.all_joined()) return complete_join(now, group);
    group.join_deadline = now.instant + group.rebalance_timeout();
    wake_by(group.join_deadline);
}

void Coordinator::complete_if_all_joined(const Now& now, Group& group) {
    if (group.state() == State::preparing_rebalance && !group.initial && group.all_joined())
        complete_join(now, group);
}

/// Extends the initial delay if a member joined during it, since members often start together (KIP-134).
void Coordinator::end_initial_delay(const Now& now, Group& group) {
    if (!group.member_added || group.remaining_delay <= base::Duration(0)) return complete_join(now, group);
    const base::Duration delay = std::min(settings_.initial_rebalance_delay, group.remaining_delay);
    group.member_added = false;
    group.remaining_delay =
        std::max(group.remaining_delay - settings_.initial_rebalance_delay, base::Duration(0));
    group.join_deadline = now.instant + delay;
    wake_by(group.join_deadline);
}

void Coordinator::complete_join(const Now& now, Group& group) {
    mark_changed(group.id());
    group.join_deadline = Instant::max();

    std::vector<std::string> gone;
    for (const auto& [id, member] : group.members())
        if (!member.join && !member.instance_id) gone.push_back(id);
    for (const std::string& id : gone) {
        record_cause(now, group, id, Cause::rebalance_timeout);
        remove(group, id);
    }

    // Static members stay until their session times out.
    if (!group.members().empty() && !group.elect_joined_leader()) {
        group.join_deadline = now.instant + group.rebalance_timeout();
        return wake_by(group.join_deadline);
    }

    group.initial = false;
    group.begin_generation(now.wall);

    if (group.state() == State::empty) {
        std::vector<records::KeyValue> records;
        records.push_back(group_record(group.id(), group.record({}, now.wall)));
        // If the append fails, the next coordinator waits for the former members, which may have moved to it.
        return append(std::move(records),
                      [this, over = finish_trace(now, group)](const Now&, ErrorCode code) {
                          if (code == ErrorCode::none) report(over);
                      });
    }

    for (auto& [id, member] : group.members()) {
        if (member.join) respond_to_join(member, joined(group, member, group.is_leader(id)));
        member.awaits_first_join = false;
        extend_session(now, member);
        group.unsynced.insert(id);
    }

    group.sync_deadline = now.instant + group.rebalance_timeout();
    wake_by(group.sync_deadline);
}

// ---- SyncGroup

void Coordinator::refuse_sync(Token token, ErrorCode code) {
    wire::SyncGroupResponse response;
    response.error_code = to_wire(code);
    respond(token, std::move(response));
}

void Coordinator::sync(const Now& now, const Caller& caller, const wire::SyncGroupRequest& request) {
    Group* group = find(request.group_id);
    const auto refuse = [&](ErrorCode code) { refuse_sync(caller.token, code); };

    if (request.group_id.empty()) return refuse(ErrorCode::invalid_group_id);
    if (!group) return refuse(ErrorCode::unknown_member_id);
    if (group->consumers) return sync_consumers(now, caller.token, *group, request);

    const ErrorCode code = group->check(request.member_id, request.group_instance_id);
    if (code != ErrorCode::none) return refuse(code);
    if (request.generation_id != group->generation()) return refuse(ErrorCode::illegal_generation);
    if ((request.protocol_type && request.protocol_type != group->protocol_type()) ||
        (request.protocol_name && request.protocol_name != group->protocol()))
        return refuse(ErrorCode::inconsistent_group_protocol);
    if (group->state() == State::preparing_rebalance) return refuse(ErrorCode::rebalance_in_progress);

    Member& member = *group->member(request.member_id);
    group->unsynced.erase(member.id);
    if (group->unsynced.empty()) group->sync_deadline = Instant::max();

    const bool early = RIPARIUM_PLANTED(old_parts_given) && !group->is_leader(member.id);
    if (group->state() == State::stable || early) {
        extend_session(now, member);
        return respond(caller.token, assigned(*group, member));
    }

    // A retry waits for the assignments that are being written. Its own would differ from what members get.
    if (const auto earlier = std::exchange(member.sync, caller.token))
        refuse_sync(*earlier, ErrorCode::rebalance_in_progress);
    else if (group->is_leader(member.id))
        assign(now, *group, request);
    verify();
}

/// Writes the assignments to the log before sending them, so that the next coordinator knows them.
void Coordinator::assign(const Now& now, Group& group, const wire::SyncGroupRequest& request) {
    Group::Assignments given;
    for (const auto& entry : request.assignments)
        if (group.member(entry.member_id)) given[entry.member_id] = entry.assignment;

    std::vector<records::KeyValue> records;
    records.push_back(group_record(group.id(), group.record(given, now.wall)));

    append(std::move(records), [this, id = group.id(), generation = group.generation(),
                                given](const Now& then, ErrorCode code) {
        Group* current = find(id);
        if (!current || current->state() != State::completing_rebalance ||
            current->generation() != generation)
            return;

        mark_changed(id);
        for (auto& [member_id, member] : current->members()) {
            const auto part = given.find(member_id);
            member.assignment =
                code == ErrorCode::none && part != given.end() ? part->second : std::vector<base::Byte>();
        }

        if (code == ErrorCode::none) {
            current->set_state(State::stable, then.wall);
            report(finish_trace(then, *current));
            return send_assignments(then, *current, ErrorCode::none);
        }

        send_assignments(then, *current, client_error_for_append(code));
        rebalance(then, *current);
    });
}

void Coordinator::send_assignments(const Now& now, Group& group, ErrorCode code) {
    for (auto& [id, member] : group.members()) {
        if (code != ErrorCode::none) member.assignment.clear();
        if (!member.sync) continue;

        const Token token = *std::exchange(member.sync, std::nullopt);
        extend_session(now, member);
        if (code == ErrorCode::none)
            respond(token, assigned(group, member));
        else
            refuse_sync(token, code);
    }
}

wire::SyncGroupResponse Coordinator::assigned(const Group& group, const Member& member) const {
    wire::SyncGroupResponse response;
    response.protocol_type = group.protocol_type();
    response.protocol_name = group.protocol();
    response.assignment = member.assignment;
    return response;
}

// ---- Heartbeat and LeaveGroup

ErrorCode Coordinator::heartbeat(const Now& now, const wire::HeartbeatRequest& request) {
    Group* group = find(request.group_id);
    if (request.group_id.empty()) return ErrorCode::invalid_group_id;
    if (!group) return ErrorCode::unknown_member_id;
    if (group->consumers) return heartbeat_consumers(now, *group, request);

    const ErrorCode code = group->check(request.member_id, request.group_instance_id);
    if (code != ErrorCode::none) return code;
    if (request.generation_id != group->generation()) return ErrorCode::illegal_generation;

    extend_session(now, *group->member(request.member_id));
    return group->state() == State::preparing_rebalance ? ErrorCode::rebalance_in_progress : ErrorCode::none;
}

std::vector<wire::LeaveGroupResponse::MemberResponse>
Coordinator::leave(const Now& now, const std::string& group_id, const Leaving& members) {
    Group* group = find(group_id);
    if (group && group->consumers) return leave_consumers(now, *group, members);

    std::vector<wire::LeaveGroupResponse::MemberResponse> responses;
    bool changed = false;
    for (const auto& leaving : members) {
        auto& row = responses.emplace_back();
        row.member_id = leaving.member_id;
        row.group_instance_id = leaving.group_instance_id;

        std::string id = leaving.member_id;
        // An admin client identifies a static member by its instance id alone.
        const bool by_instance = id.empty() && leaving.group_instance_id;
        if (const Member* existing =
                group && by_instance ? group->static_member(*leaving.group_instance_id) : nullptr)
            id = existing->id;

        const bool pending_members = group && group->pending_members.contains(id);
        const ErrorCode code = pending_members ? ErrorCode::none
                               : group         ? group->check(id, leaving.group_instance_id)
                                               : ErrorCode::unknown_member_id;
        row.error_code = to_wire(code);
        if (code != ErrorCode::none) continue;

        changed = changed || !pending_members;
        record_cause(now, *group, id, by_instance ? Cause::removed : Cause::left, leaving.reason);
        remove(*group, id);
    }

    if (changed) rebalance(now, *group);
    if (group) complete_if_all_joined(now, *group); // The group may have waited only for a pending id.
    drop_if_unused(group_id);
    verify();
    return responses;
}

void Coordinator::remove(Group& group, const std::string& id) {
    mark_changed(group.id());
    if (Member* member = group.member(id)) {
        if (member->join) {
            wire::JoinGroupResponse response;
            response.error_code = to_wire(ErrorCode::unknown_member_id); // A live client will rejoin.
            respond_to_join(*member, std::move(response));
        }
        if (member->sync) refuse_sync(*member->sync, ErrorCode::unknown_member_id);
    }

    group.remove(id);
}

// ---- time

void Coordinator::extend_session(const Now& now, Member& member) {
    member.expires = now.instant + std::chrono::milliseconds(member.session_timeout_ms);
    wake_by(member.expires);
}

void Coordinator::expire_members(const Now& now, Group& group) {
    std::erase_if(group.pending_members, [&](const auto& promise) { return promise.second <= now.instant; });
    for (const auto& [id, until] : group.pending_members) wake_by(until);

    std::vector<std::string> gone;
    for (auto& [id, member] : group.members()) {
        // A member with a pending request cannot send heartbeats, so only a new member expires then.
        const bool waits = !member.awaits_first_join && (member.join || member.sync);
        if (member.expires <= now.instant && waits) extend_session(now, member);
        if (member.expires <= now.instant)
            gone.push_back(id);
        else
            wake_by(member.expires);
    }

    for (const std::string& id : gone) {
        record_cause(now, group, id, Cause::session_timeout);
        remove(group, id);
    }

    if (!gone.empty()) rebalance(now, group);
    complete_if_all_joined(now, group);
}

/// Removes the members that did not send SyncGroup within the rebalance timeout.
void Coordinator::remove_unsynced(const Now& now, Group& group) {
    group.sync_deadline = Instant::max();
    const auto gone = std::exchange(group.unsynced, {});
    for (const std::string& id : gone) {
        record_cause(now, group, id, Cause::rebalance_timeout);
        remove(group, id);
    }
    if (!gone.empty()) rebalance(now, group);
}

void Coordinator::expire_member(const Now& now, const std::string& group_id, const std::string& member) {
    Group* group = find(group_id);
    if (!group) return;

    if (group->consumers) {
        group->consumers->extend_session(member, now.instant);
    } else if (group->streams) {
        group->streams->extend_session(member, now.instant);
    } else if (group->member(member)) {
        // A deadline would not do, because a member outlives it while it has a pending request.
        record_cause(now, *group, member, Cause::session_timeout);
        remove(*group, member);
        rebalance(now, *group);
    } else {
        group->pending_members.erase(member);
    }

    tick(now);
}

void Coordinator::request_rebalance(const Now& now, const std::string& group_id) {
    Group* group = find(group_id);
    if (!group || group->consumers || group->streams || group->state() != State::stable) return;

    record_cause(now, *group, group->leader().value_or(""), Cause::rejoined);
    prepare(now, *group);
    verify();
}

void Coordinator::tick_group(const Now& now, Group& group) {
    if (group.consumers) return tick_consumers(now, group);
    if (group.streams) return tick_streams(now, group);

    expire_members(now, group);
    if (group.join_deadline <= now.instant) {
        if (group.initial)
            end_initial_delay(now, group);
        else
            complete_join(now, group);
    }

    if (group.sync_deadline <= now.instant) remove_unsynced(now, group);
    wake_by(std::min(group.join_deadline, group.sync_deadline));
}

} // namespace groups
