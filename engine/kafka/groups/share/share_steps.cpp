#include "kafka/groups/share/share_steps.h"

#include "base/text.h"
#include "kafka/groups/assignors.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace groups {

using base::Error;
using base::Result;
using kafka::ErrorCode;

namespace {

void add_to_partitions(Partitions& to, const Partitions& more) {
    for (const auto& [topic, indexes] : more) to[topic].insert(indexes.begin(), indexes.end());
}

void subtract_partitions(Partitions& from, const Partitions& less) {
    for (const auto& [topic, indexes] : less) {
        const auto found = from.find(topic);
        if (found == from.end()) continue;
        for (const std::int32_t index : indexes) found->second.erase(index);
        if (found->second.empty()) from.erase(found);
    }
}

bool contains(const Partitions& partitions, const base::TopicId& topic, std::int32_t index) {
    const auto found = partitions.find(topic);
    return found != partitions.end() && found->second.contains(index);
}

/// Applies the request's fields to the member. A null field means unchanged.
ShareMember with_request_fields(ShareMember member, const Caller& caller, const ShareHeartbeat& request) {
    if (request.rack_id) member.rack_id = request.rack_id;
    if (const auto& names = request.subscribed_topic_names) member.topics = {names->begin(), names->end()};
    member.client_id = caller.client_id;
    member.client_host = caller.client_host;
    return member;
}

Result<> check_epoch(const ShareMember& member, std::int32_t received) {
    // Epoch 0 is a rejoin. The previous epoch means that the response with the new one was lost.
    if (received == 0 || received == member.epoch || received == member.previous_epoch) return {};
    return Error(ErrorCode::fenced_member_epoch,
                 fmt::format("The share group member has a {} member epoch ({}) than the one known by the "
                             "group coordinator ({}). The member must abandon all its partitions and rejoin.",
                             received > member.epoch ? "greater" : "smaller", received, member.epoch));
}

Error unknown_member(const std::string& member, const std::string& group) {
    return {ErrorCode::unknown_member_id,
            fmt::format("Member {} is not a member of group {}.", member, group)};
}

} // namespace

Result<> check_heartbeat(const ShareHeartbeat& request) {
    const auto invalid = [](std::string why) { return Error(ErrorCode::invalid_request, std::move(why)); };

    if (base::trimmed(request.member_id).empty()) return invalid("MemberId can't be empty.");
    if (base::trimmed(request.group_id).empty()) return invalid("GroupId can't be empty.");
    if (request.rack_id && base::trimmed(*request.rack_id).empty()) return invalid("RackId can't be empty.");
    if (request.member_epoch < leaving_epoch) return invalid("MemberEpoch is invalid.");

    const auto& names = request.subscribed_topic_names;
    if (request.member_epoch == 0 && (!names || names->empty()))
        return invalid("SubscribedTopicNames must be set in first request.");
    return {};
}

Partitions missing_partitions(const ShareGroup& group, const Partitions& initializing, const Topics& topics) {
    Partitions missing;
    for (const auto& [name, topic] : group.subscribed_topics(topics)) {
        for (std::int32_t index = 0; index < topic.partitions; ++index) {
            if (!contains(group.progress().initialized, topic.id, index) &&
                !contains(initializing, topic.id, index))
                missing[topic.id].insert(index);
        }
    }
    return missing;
}

bool assignment_lags(const ShareGroup& group, const Topics& topics) {
    if (group.members().empty() || group.assignment_epoch() < group.epoch()) return false;

    Partitions assigned;
    for (const auto& [id, member] : group.members()) add_to_partitions(assigned, group.target(id));

    for (const auto& [name, topic] : group.subscribed_topics(topics)) {
        const auto initialized = group.progress().initialized.find(topic.id);
        if (initialized == group.progress().initialized.end()) continue;

        const auto given = assigned.find(topic.id);
        if (given == assigned.end() || given->second != initialized->second) return true;
    }
    return false;
}

bool changes_nothing(const ShareGroup& group, const Caller& caller, const ShareHeartbeat& request) {
    const ShareMember* member = group.member(request.member_id);
    return member && request.member_epoch > 0 && request.member_epoch == member->epoch &&
           member->epoch == group.epoch() && group.assignment_epoch() == group.epoch() &&
           !request.subscribed_topic_names && !request.rack_id && member->client_id == caller.client_id &&
           member->client_host == caller.client_host;
}

ShareHeartbeatResponse heartbeat_response(const ShareMember& member, const ShareSettings& settings) {
    ShareHeartbeatResponse response;
    response.member_id = member.id;
    response.member_epoch = member.epoch;
    response.heartbeat_interval_ms = settings.heartbeat_interval_ms;
    return response;
}

// ---- heartbeats

Result<ShareHeartbeatResponse> ShareSteps::heartbeat(const Caller& caller, const ShareHeartbeat& request) {
    if (request.member_epoch < 0) return leave(request);

    const ShareMember* known = group_.member(request.member_id);
    if (!known && group_.members().size() >= settings_.max_size) {
        return Error(ErrorCode::group_max_size_reached,
                     fmt::format("The share group has reached its maximum capacity of {} members.",
                                 settings_.max_size));
    }
    if (!known && request.member_epoch != 0) return unknown_member(request.member_id, draft_.id);

    ShareMember before;
    before.id = request.member_id;
    if (known) {
        if (const auto checked = check_epoch(*known, request.member_epoch); !checked) return checked.error();
        before = *known;
    }

    const bool fresh = !known;
    const ShareMember member = with_request_fields(before, caller, request);
    if (fresh || member != before) draft_.write(metadata_record(member));

    const bool changed = on_subscriptions_changed(member.topics != before.topics);
    assign_if_due();
    const ShareMember next = reconcile(member, changed);
    if (fresh || next != member) draft_.write(assignment_record(next));

    ShareHeartbeatResponse response = heartbeat_response(next, settings_);
    if (request.member_epoch == 0 || request.subscribed_topic_names || next.assigned != before.assigned) {
        auto& assignment = response.assignment.emplace();
        for (const auto& [id, indexes] : next.assigned) {
            auto& topic = assignment.topic_partitions.emplace_back();
            topic.topic_id = id;
            topic.partitions = {indexes.begin(), indexes.end()};
        }
    }
    return response;
}

Result<ShareHeartbeatResponse> ShareSteps::leave(const ShareHeartbeat& request) {
    if (!group_.member(request.member_id)) return unknown_member(request.member_id, draft_.id);
    remove(request.member_id);
    ShareHeartbeatResponse response;
    response.member_id = request.member_id;
    response.member_epoch = request.member_epoch;
    return response;
}

/// Kafka's replay requires the tombstones in this order.
void ShareSteps::remove(const std::string& member) {
    draft_.write(Entry<wire::ShareGroupCurrentMemberAssignmentValue>{member, std::nullopt});
    draft_.write(Entry<wire::ShareGroupTargetAssignmentMemberValue>{member, std::nullopt});
    draft_.write(Entry<wire::ShareGroupMemberMetadataValue>{member, std::nullopt});
    on_subscriptions_changed(true);
}

/// Returns whether the group epoch was bumped.
bool ShareSteps::on_subscriptions_changed(bool resubscribed) {
    draft_.topics_seen = topics_.version();
    wire::ShareGroupMetadataValue value;
    value.metadata_hash = hash_topic_metadata(group_.subscribed_topics(topics_));
    if (!resubscribed && value.metadata_hash == group_.metadata_hash() && !assignment_lags(group_, topics_))
        return false;
    value.epoch = group_.epoch() + 1;
    draft_.write(Entry<wire::ShareGroupMetadataValue>{{}, value});
    return true;
}

void ShareSteps::assign_if_due() {
    if (group_.assignment_epoch() >= group_.epoch()) return;
    const bool too_soon = group_.assigned_at() != 0 && settings_.assignment_interval_ms > 0 &&
                          now_.wall < group_.assigned_at() + settings_.assignment_interval_ms;
    if (too_soon) return; // A later heartbeat computes the assignment.

    std::vector<Subscriber> members;
    for (const auto& [id, member] : group_.members()) {
        Subscriber& subscriber = members.emplace_back(Subscriber{id, std::nullopt, {}, group_.target(id)});
        for (const std::string& name : member.topics)
            if (const auto topic = topics_.find(name)) subscriber.topics.insert(topic->id);
    }
    for (const auto& [id, target] : assign_simple(members, group_.progress().initialized)) {
        if (!group_.has_target(id) || group_.target(id) != target)
            draft_.write(share_target_record(id, target));
    }

    wire::ShareGroupTargetAssignmentMetadataValue made;
    made.assignment_epoch = group_.epoch();
    made.assignment_timestamp = now_.wall;
    draft_.write(Entry<wire::ShareGroupTargetAssignmentMetadataValue>{{}, made});
}

/// Partitions are shared, so there is no revocation phase. `again` recomputes the assignment even if the
/// member already has the current epoch.
ShareMember ShareSteps::reconcile(const ShareMember& member, bool again) const {
    const bool behind = member.epoch != group_.assignment_epoch();
    if (!behind && !again) return member;

    ShareMember next = member;
    next.assigned.clear();
    for (const auto& [id, indexes] : group_.target(member.id)) {
        const auto topic = topics_.find(id);
        if (topic && member.topics.contains(std::string(topic->name))) next.assigned[id] = indexes;
    }

    if (behind) next.previous_epoch = std::exchange(next.epoch, group_.assignment_epoch());
    return next;
}

// ---- partitions and the share coordinator

void ShareSteps::set_progress(const ShareProgress& progress) {
    if (progress != group_.progress()) draft_.write(progress_record(progress, topics_));
}

void ShareSteps::request_init(const Partitions& partitions) {
    ShareProgress progress = group_.progress();
    add_to_partitions(progress.init_requested, partitions);
    for (const auto& [topic, indexes] : partitions) progress.deleting.erase(topic);
    set_progress(progress);
}

void ShareSteps::mark_initialized(const Partitions& partitions) {
    ShareProgress progress = group_.progress();
    subtract_partitions(progress.init_requested, partitions);
    add_to_partitions(progress.initialized, partitions);
    set_progress(progress);
}

void ShareSteps::initialization_failed(const Partitions& partitions) {
    ShareProgress progress = group_.progress();
    subtract_partitions(progress.init_requested, partitions);
    set_progress(progress);
}

void ShareSteps::request_deletion(const base::TopicId& topic) {
    ShareProgress progress = group_.progress();
    progress.init_requested.erase(topic);
    progress.initialized.erase(topic);
    progress.deleting.insert(topic);
    set_progress(progress);
}

void ShareSteps::mark_deleted(const base::TopicId& topic) {
    ShareProgress progress = group_.progress();
    progress.deleting.erase(topic);
    set_progress(progress);
}

void ShareSteps::forget(const base::TopicId& topic) {
    ShareProgress progress = group_.progress();
    progress.init_requested.erase(topic);
    progress.initialized.erase(topic);
    progress.deleting.erase(topic);
    set_progress(progress);
}

void ShareSteps::write_tombstones() {
    for (const ShareRecord& record : group_.tombstones()) draft_.write(record);
}

} // namespace groups
