// Heartbeat handling for consumer groups (KIP-848). A response is sent once its changes are committed.
#include "kafka/groups/codes.h"
#include "kafka/groups/coordinator.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace groups {

using base::Error;
using base::Instant;
using kafka::ErrorCode;

// ---- sessions

void ConsumerSessions::watch(const Now& now, const Settings& settings) {
    for (const auto& [id, member] : state.members()) {
        session_deadlines.try_emplace(id, now.instant + timeout_of(member, settings));
        if (member.classic) continue;

        if (member.state == ConsumerMember::State::unrevoked_partitions) {
            rebalance_deadlines.try_emplace(id, now.instant +
                                                    std::chrono::milliseconds(member.rebalance_timeout_ms));
        } else {
            rebalance_deadlines.erase(id);
        }
    }
}

base::Duration ConsumerSessions::timeout_of(const ConsumerMember& member, const Settings& settings) {
    return std::chrono::milliseconds(member.classic ? member.classic->session_timeout_ms
                                                    : settings.consumer_session_timeout_ms);
}

void Coordinator::tick_consumers(const Now& now, Group& group) {
    ConsumerSessions& consumers = *group.consumers;
    if (consumers.draft && consumers.response_deadline <= now.instant) {
        // The draft may still be committed. The members then see it in their next heartbeats.
        refuse_all(consumers, ErrorCode::coordinator_not_available);
        consumers.response_deadline = Instant::max();
    }

    consumers.expire_timers(now.instant);
    if (!consumers.overdue.empty()) process_queue(now, group);
    wake_by(consumers.next_deadline());
}

void Coordinator::refuse(const ConsumerSessions::PendingRequest& pending, const Error& error) {
    if (const auto* joining = std::get_if<wire::JoinGroupRequest>(&pending.request))
        refuse_join(pending.caller, joining->member_id, error.code);
    else
        respond(pending.caller.token, heartbeat_error(error));
}

void Coordinator::refuse_all(ConsumerSessions& consumers, ErrorCode code) {
    for (OutgoingResponse& reply : std::exchange(consumers.responses, {}))
        respond(reply.token, with_result(std::move(reply.response), code));
    for (const auto& pending : std::exchange(consumers.waiting, {}))
        refuse(pending, Error(client_error_for_append(code)));
}

void Coordinator::configure(const std::string& group, const GroupOverrides& own) {
    if (own.session_timeout_ms || own.heartbeat_interval_ms)
        overrides_[group] = own;
    else
        overrides_.erase(group);
}

Settings Coordinator::settings_of(const std::string& group) const {
    Settings settings = settings_;
    const auto found = overrides_.find(group);
    if (found == overrides_.end()) return settings;

    const GroupOverrides& own = found->second;
    settings.consumer_session_timeout_ms =
        own.session_timeout_ms.value_or(settings.consumer_session_timeout_ms);
    settings.consumer_heartbeat_interval_ms =
        own.heartbeat_interval_ms.value_or(settings.consumer_heartbeat_interval_ms);
    return settings;
}

// ---- heartbeats

void Coordinator::consumer_heartbeat(const Now& now, const Caller& caller, const ConsumerHeartbeat& request) {
    const auto refused = [&](const Error& error) { respond(caller.token, heartbeat_error(error)); };
    if (const auto checked = check_heartbeat(request, caller.version, settings_); !checked)
        return refused(checked.error());

    const std::string& id = request.group_id;
    const bool joins = request.member_epoch == 0;
    if (group_id_in_use_(id) || (find(id) && find(id)->streams))
        return refused({ErrorCode::group_id_not_found, fmt::format("Group {} is not a consumer group.", id)});
    if (!find(id) && !joins)
        return refused({ErrorCode::group_id_not_found, fmt::format("Consumer group {} not found.", id)});

    Group& group = find_or_create(id);
    if (group.removing) return refused(Error(ErrorCode::coordinator_not_available));
    if (!group.consumers) {
        if (!joins) {
            return refused(
                {ErrorCode::group_id_not_found, fmt::format("Group {} is not a consumer group.", id)});
        }
        if (const auto upgraded = upgrade(group); !upgraded) return refused(upgraded.error());
    }

    ConsumerSessions& consumers = *group.consumers;
    consumers.extend_session(request.member_id,
                             now.instant +
                                 std::chrono::milliseconds(settings_of(id).consumer_session_timeout_ms));
    consumers.waiting.push_back({caller, request});

    process_queue(now, group);
    revert_unused_upgrade(now, group);
    drop_if_unused(id);
    verify();
}

namespace {

/// REQUIRES: `member` is in the group.
bool needs_access_update(const ConsumerSessions& consumers, const std::string& member, const Caller& caller) {
    return !consumers.state.member(member)->pattern.empty() &&
           !consumers.access.is_current(member, caller.access);
}

base::Result<CoordinatorResponse> apply_request(ConsumerSteps steps,
                                                const ConsumerSessions::PendingRequest& pending) {
    if (const auto* joining = std::get_if<wire::JoinGroupRequest>(&pending.request)) {
        auto joined = steps.join(pending.caller, *joining);
        if (!joined) return joined.error();
        return CoordinatorResponse(std::move(*joined));
    }

    auto response = steps.heartbeat(pending.caller, std::get<ConsumerHeartbeat>(pending.request));
    if (!response) return response.error();
    return CoordinatorResponse(std::move(*response));
}

} // namespace

/// Processes queued requests. Only one draft is written at a time; later requests wait for it.
void Coordinator::process_queue(const Now& now, Group& group) {
    ConsumerSessions& consumers = *group.consumers;
    if (consumers.draft) return;

    const Settings settings = settings_of(group.id());
    consumers.resolver.begin_turn();

    std::optional<ConsumerDraft> draft;
    const auto steps = [&] {
        if (!draft) draft = ConsumerDraft{group.id(), consumers.state, consumers.topics_seen, {}};
        for (const ConsumerRecord& record : std::exchange(consumers.inherited, {})) draft->write(record);
        return ConsumerSteps(settings, topics_, now, *draft, consumers.access, consumers.resolver);
    };

    for (const std::string& id : std::exchange(consumers.overdue, {}))
        if (consumers.state.member(id)) steps().remove(id);

    std::vector<OutgoingResponse> responses;
    while (!consumers.waiting.empty() && (!draft || draft->records.size() < max_draft_records)) {
        const ConsumerSessions::PendingRequest pending = std::move(consumers.waiting.front());
        consumers.waiting.pop_front();

        const auto* heartbeat_request = std::get_if<ConsumerHeartbeat>(&pending.request);
        if (!draft && heartbeat_request && !consumers.resolver.pending() &&
            changes_nothing(consumers.state, consumers.topics_seen, pending.caller, *heartbeat_request,
                            topics_) &&
            !needs_access_update(consumers, heartbeat_request->member_id, pending.caller)) {
            respond(pending.caller.token,
                    heartbeat_response(*consumers.state.member(heartbeat_request->member_id), settings));
            continue;
        }

        auto result = apply_request(steps(), pending);
        if (result)
            responses.push_back({pending.caller.token, std::move(*result)});
        else
            refuse(pending, result.error());
    }

    const bool classic = draft && !draft->group.members().empty() && draft->group.all_classic();
    if (classic && consumers.state.unwritten()) { // The heartbeat that began the upgrade was rejected.
        for (OutgoingResponse& reply : responses)
            respond(reply.token, with_result(std::move(reply.response), ErrorCode::rebalance_in_progress));
        return;
    }
    if (classic && !consumers.state.all_classic() && settings_.consumer_downgrade)
        return downgrade(now, group, *draft, std::move(responses));

    if (draft && !draft->records.empty())
        return write_draft(now, group, std::move(*draft), std::move(responses));
    if (draft) consumers.topics_seen = draft->topics_seen;
    std::ranges::move(responses, std::back_inserter(ready_.responses));
}

void Coordinator::write_draft(const Now& now, Group& group, ConsumerDraft draft,
                              std::vector<OutgoingResponse> responses) {
    ConsumerSessions& consumers = *group.consumers;
    std::vector<records::KeyValue> records;
    if (group.generation() > 0) records.push_back(group_tombstone(group.id())); // Upgrade from classic.
    std::ranges::move(std::exchange(draft.records, {}), std::back_inserter(records));

    consumers.draft = std::move(draft);
    consumers.responses = std::move(responses);
    consumers.response_deadline = now.instant + settings_.commit_timeout;
    wake_by(consumers.response_deadline);

    append(std::move(records), [this, id = group.id()](const Now& then, ErrorCode code) {
        on_draft_stored(then, id, code);
        drop_if_unused(id);
    });
}

void Coordinator::on_draft_stored(const Now& now, const std::string& id, ErrorCode code) {
    Group* group = find(id);
    if (!group || !group->consumers || !group->consumers->draft) return;

    ConsumerSessions& consumers = *group->consumers;
    const ConsumerDraft draft = std::move(*std::exchange(consumers.draft, std::nullopt));
    if (code == ErrorCode::none) {
        report(trace_consumer_change(now, *group, draft.group, settings_, topics_));
        consumers.commit(draft.group);
        consumers.topics_seen = draft.topics_seen;
        if (group->generation() > 0 || !group->members().empty()) group->restore({});
        mark_changed(id);
    } else {
        consumers.access = {}; // It describes the discarded draft. The next heartbeats rebuild it.
    }

    consumers.watch(now, settings_of(id));
    // The group is unchanged, so the clients must retry.
    if (code != ErrorCode::none && consumers.state.unwritten()) refuse_all(consumers, code);

    for (OutgoingResponse& reply : std::exchange(consumers.responses, {})) {
        const auto* joined = std::get_if<wire::JoinGroupResponse>(&reply.response);
        const ConsumerMember* member = joined ? consumers.state.member(joined->member_id) : nullptr;
        if (member) { // A classic member must now send SyncGroup.
            consumers.rebalance_deadlines[member->id] =
                now.instant + std::chrono::milliseconds(member->rebalance_timeout_ms);
        }
        respond(reply.token, with_result(std::move(reply.response), code));
    }

    process_queue(now, *group);
    wake_by(consumers.next_deadline());
    revert_unused_upgrade(now, *group);
}

/// Reverts to a classic group if no consumer group record was committed.
void Coordinator::revert_unused_upgrade(const Now& now, Group& group) {
    if (!group.consumers->is_unused()) return;
    group.consumers.reset();
    wake_by(now.instant); // Timers of classic members may be due.
}

void Coordinator::replay_consumers(const ConsumerGroupRecord& replayed) {
    if (is_tombstone(replayed.record) && (!find(replayed.group) || !find(replayed.group)->consumers)) return;
    Group& group = find_or_create(replayed.group);
    if (!group.consumers) group.consumers = std::make_unique<ConsumerSessions>();
    group.consumers->state.apply(replayed.record);
    if (group.consumers->state.unwritten()) group.consumers.reset();
    drop_if_unused(replayed.group);
}

} // namespace groups
