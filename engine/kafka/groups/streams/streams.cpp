// Connects streams groups (KIP-1071) to the coordinator's log, timers and other kinds of groups.
#include "kafka/groups/codes.h"
#include "kafka/groups/coordinator.h"

#include <fmt/format.h>

namespace groups {

using base::Error;
using kafka::ErrorCode;

namespace {

Error no_streams_group(const std::string& id, bool exists) {
    return {ErrorCode::group_id_not_found, exists ? fmt::format("Group {:.255} is not a streams group.", id)
                                                  : fmt::format("Streams group {:.255} not found.", id)};
}

} // namespace

void Coordinator::configure_streams(const std::string& group, const StreamsSettings& own) {
    if (own == settings_.streams)
        streams_settings_.erase(group);
    else
        streams_settings_[group] = own;
}

StreamsSessions::Context Coordinator::streams_context(const Now& now, const Group& group) {
    const auto own = streams_settings_.find(group.id());
    return {group.id(), now, own == streams_settings_.end() ? settings_.streams : own->second, topics_,
            ready_};
}

void Coordinator::streams_heartbeat(const Now& now, const Caller& caller, const StreamsHeartbeat& request) {
    const auto refused = [&](const Error& error) { respond(caller.token, streams_error(error)); };
    if (const auto checked = check_heartbeat(request); !checked) return refused(checked.error());

    const std::string& id = request.group_id;
    const Group* known = find(id);
    if (known && known->removing) return refused(Error(ErrorCode::coordinator_not_available));

    // A join replaces an empty classic group and keeps its offsets: this is how an application migrates.
    const bool may_create = request.member_epoch == 0 && !group_id_in_use_(id) &&
                            (!known || (!known->consumers && known->is_empty()));
    if (!may_create && !(known && known->streams))
        return refused(no_streams_group(id, known || group_id_in_use_(id)));

    Group& group = find_or_create(id);
    if (!group.streams) group.streams = std::make_unique<StreamsSessions>();
    group.pending_members.clear();

    const std::int32_t timeout_ms = streams_context(now, group).settings.session_timeout_ms;
    group.streams->extend_session(request.member_id, now.instant + std::chrono::milliseconds(timeout_ms));
    group.streams->waiting.push_back({caller, request});

    process_streams(now, group);
    drop_if_unused(id);
    verify();
}

void Coordinator::process_streams(const Now& now, Group& group) {
    StreamsSessions& streams = *group.streams;
    std::vector<records::KeyValue> records = streams.process_queue(streams_context(now, group));
    if (streams.is_unused()) return group.streams.reset();
    if (records.empty()) return;

    if (group.generation() > 0)
        records.insert(records.begin(), group_tombstone(group.id())); // It was classic.
    streams.response_deadline = now.instant + settings_.commit_timeout;
    wake_by(streams.response_deadline);

    append(std::move(records), [this, id = group.id()](const Now& then, ErrorCode code) {
        on_streams_stored(then, id, code);
        drop_if_unused(id);
    });
}

void Coordinator::on_streams_stored(const Now& now, const std::string& id, ErrorCode code) {
    Group* group = find(id);
    if (!group || !group->streams || !group->streams->draft) return;
    if (code == ErrorCode::none && group->generation() > 0) group->restore({});
    mark_changed(id);
    group->streams->stored(streams_context(now, *group), code);
    wake_by(group->streams->next_deadline());
    process_streams(now, *group);
}

void Coordinator::tick_streams(const Now& now, Group& group) {
    StreamsSessions& streams = *group.streams;
    if (streams.draft && streams.response_deadline <= now.instant) {
        // The draft may still be committed. The members then see it in their next heartbeats.
        streams.refuse_all(ready_, ErrorCode::request_timed_out);
        streams.response_deadline = now.instant + settings_.commit_timeout;
    }

    streams.expire_timers(now.instant);
    wake_by(streams.next_deadline());
    if (!streams.overdue.empty()) process_streams(now, group);
}

void Coordinator::replay_streams(const StreamsGroupRecord& replayed) {
    Group& group = find_or_create(replayed.group);
    if (!group.streams) group.streams = std::make_unique<StreamsSessions>();
    group.streams->state.apply(replayed.record);
    if (group.streams->state.unwritten()) group.streams.reset();
    drop_if_unused(replayed.group);
}

wire::StreamsGroupDescribeResponse::DescribedGroup
Coordinator::describe_streams(const std::string& id) const {
    wire::StreamsGroupDescribeResponse::DescribedGroup row;
    const Group* group = find(id);
    if (group && !group->removing && group->streams && !group->streams->state.unwritten()) {
        row = group->streams->state.describe(topics_);
    } else {
        const Error error = no_streams_group(id, (group && !group->streams) || group_id_in_use_(id));
        row.error_code = to_wire(error.code);
        row.error_message = error.detail;
    }

    row.group_id = id;
    return row;
}

} // namespace groups
