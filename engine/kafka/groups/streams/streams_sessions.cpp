#include "kafka/groups/streams/streams_sessions.h"

#include "kafka/groups/codes.h"

#include <algorithm>
#include <iterator>

namespace groups {

using kafka::ErrorCode;
using std::chrono::milliseconds;

namespace {

Part streams_part(const StreamsMember& member, Cause cause) {
    Part part;
    part.member = member.id;
    part.client_id = member.metadata.client_id;
    part.client_host = member.metadata.client_host;
    part.cause = cause;
    return part;
}

std::vector<Part> streams_parts(const StreamsGroup& group, const Topics& topics) {
    std::vector<Part> parts;
    for (const auto& [id, member] : group.members()) {
        parts.emplace_back(streams_part(member, Cause::none)).before =
            group.partitions_of(member.assigned, TaskRole::active, topics);
    }
    return parts;
}

} // namespace

std::vector<records::KeyValue> StreamsSessions::process_queue(const Context& context) {
    if (draft) return {};

    StreamsSteps steps(context.settings, context.topics, context.now, context.id, state, runtime_);
    for (const std::string& member : std::exchange(overdue, {})) steps.remove(member);

    while (!waiting.empty() && (!steps.draft || steps.draft->records.size() < max_draft_records)) {
        const PendingRequest pending = std::move(waiting.front());
        waiting.pop_front();
        auto result = steps.heartbeat(pending.caller, pending.request);
        // An error can depend on the draft too: the member may just have been removed.
        (steps.draft ? responses : context.ready.responses)
            .push_back({pending.caller.token, result ? std::move(*result) : streams_error(result.error())});
    }

    draft = std::move(steps.draft);
    return draft ? std::exchange(draft->records, {}) : std::vector<records::KeyValue>();
}

void StreamsSessions::stored(const Context& context, ErrorCode code) {
    if (code == ErrorCode::none) {
        trace_change(context, draft->group);
        commit(std::move(draft->group));
    }

    std::erase_if(timed_out, [this](const auto& entry) { return !overdue.contains(entry.first); });
    draft.reset();
    runtime_.endpoints.reset();

    watch(context);
    for (OutgoingResponse& reply : std::exchange(responses, {}))
        context.ready.responses.push_back({reply.token, with_result(std::move(reply.response), code)});
}

void StreamsSessions::watch(const Context& context) {
    const base::Instant now = context.now.instant;
    for (const auto& [id, member] : state.members()) {
        session_deadlines.try_emplace(id, now + milliseconds(context.settings.session_timeout_ms));
        if (member.state == StreamsMember::State::unrevoked_tasks)
            rebalance_deadlines.try_emplace(id, now + milliseconds(member.metadata.rebalance_timeout_ms));
    }
}

void StreamsSessions::refuse_all(Ready& ready, ErrorCode code) {
    const StreamsHeartbeatResult refusal = streams_error(base::Error(client_error_for_append(code)));
    for (const OutgoingResponse& reply : std::exchange(responses, {}))
        ready.responses.push_back({reply.token, refusal});
    for (const PendingRequest& pending : std::exchange(waiting, {}))
        ready.responses.push_back({pending.caller.token, refusal});
}

/// A trace starts with a new group epoch, and ends when the group is stable or empty.
void StreamsSessions::trace_change(const Context& context, const StreamsGroup& updated) {
    if (!trace_ && updated.epoch() > state.epoch())
        trace_.emplace(streams_parts(state, context.topics), state.epoch(), context.now.instant);
    if (!trace_) return;

    for (const auto& [id, member] : updated.members())
        if (!state.member(id)) trace_->record_cause(streams_part(member, Cause::joined));
    for (const auto& [id, member] : state.members()) {
        if (updated.member(id)) continue;

        const auto timeout = timed_out.extract(id);
        Part part = streams_part(member, timeout ? timeout.mapped() : Cause::left);
        if (part.cause == Cause::session_timeout) {
            part.timeout_ms = context.settings.session_timeout_ms;
            trace_->release(id, context.now.instant - milliseconds(part.timeout_ms));
        }
        if (part.cause == Cause::rebalance_timeout) part.timeout_ms = member.metadata.rebalance_timeout_ms;
        trace_->record_cause(std::move(part));
    }

    const std::vector<Part> assignments = streams_parts(updated, context.topics);
    trace_->observe(assignments, context.now.instant);
    if (!updated.members().empty() && updated.state_name() != "Stable") return;

    Rebalance& over =
        context.ready.rebalances.emplace_back(trace_->end(assignments, updated.epoch(), context.now.instant));
    over.group = context.id;
    if (!updated.members().empty()) over.protocol = sticky_assignor;
    trace_.reset();
}

} // namespace groups
