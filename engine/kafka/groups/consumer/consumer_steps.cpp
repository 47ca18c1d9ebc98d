#include "kafka/groups/consumer/consumer_steps.h"

#include "base/text.h"
#include "kafka/groups/assignors.h"
#include "kafka/groups/topic_pattern.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <utility>

namespace groups {

using base::Error;
using base::Result;
using kafka::ErrorCode;

namespace {

constexpr std::int16_t heartbeat_with_client_member_id =
    1; ///< From this version on, the client generates the member id.

bool is_blank(const std::optional<std::string>& text) {
    return text && base::trimmed(*text).empty();
}

/// Applies the request's fields to the member. A null field means unchanged.
ConsumerMember with_request_fields(ConsumerMember member, const Caller& caller,
                                   const ConsumerHeartbeat& request) {
    if (request.instance_id) member.instance_id = request.instance_id;
    if (request.rack_id) member.rack_id = request.rack_id;
    if (request.rebalance_timeout_ms >= 0) member.rebalance_timeout_ms = request.rebalance_timeout_ms;
    if (request.server_assignor) member.assignor = request.server_assignor;
    if (const auto& names = request.subscribed_topic_names) member.topics = {names->begin(), names->end()};
    if (request.subscribed_topic_regex) member.pattern = *request.subscribed_topic_regex;

    member.classic.reset();
    member.client_id = caller.client_id;
    member.client_host = caller.client_host;
    return member;
}

Result<> check_epoch(const ConsumerMember& member, const ConsumerHeartbeat& request) {
    const std::int32_t received = request.member_epoch;
    if (received == 0 || received == member.epoch) return {};

    // The response with the new epoch may have been lost.
    const auto assigned = [&](const auto& topic) {
        const auto held = member.assigned.find(topic.topic_id);
        return std::ranges::all_of(topic.partitions, [&](std::int32_t partition) {
            return held != member.assigned.end() && held->second.contains(partition);
        });
    };

    if (received < member.epoch && received == member.previous_epoch && request.topic_partitions &&
        std::ranges::all_of(*request.topic_partitions, assigned))
        return {};
    return Error(ErrorCode::fenced_member_epoch,
                 fmt::format("The consumer group member has a {} member epoch ({}) than the one known by the "
                             "group coordinator ({}). The member must abandon all its partitions and rejoin.",
                             received > member.epoch ? "greater" : "smaller", received, member.epoch));
}

void set_response_assignment(ConsumerHeartbeatResponse& response, const HeldPartitions& partitions) {
    auto& assignment = response.assignment.emplace();
    for (const auto& [id, indexes] : partitions) {
        auto& topic = assignment.topic_partitions.emplace_back();
        topic.topic_id = id;
        for (const auto& [index, since] : indexes) topic.partitions.push_back(index);
    }
}

} // namespace

Result<> check_heartbeat(const ConsumerHeartbeat& request, std::int16_t version, const Settings& settings) {
    const auto invalid = [](std::string why) { return Error(ErrorCode::invalid_request, std::move(why)); };
    const std::int32_t epoch = request.member_epoch;

    if (is_blank(request.member_id) &&
        (version >= heartbeat_with_client_member_id || epoch > 0 || epoch == leaving_epoch))
        return invalid("MemberId can't be empty.");
    if (is_blank(request.group_id)) return invalid("GroupId can't be empty.");
    if (is_blank(request.instance_id)) return invalid("InstanceId can't be empty.");
    if (is_blank(request.rack_id)) return invalid("RackId can't be empty.");

    if (epoch == 0) {
        // librdkafka sends such a heartbeat between resubscribing and revoking its partitions, and treats
        // INVALID_REQUEST as fatal. Short heartbeat intervals make this likely, so in that case the member is
        // told to rejoin instead (decision 0045).
        const bool short_interval =
            settings.consumer_heartbeat_interval_ms < Settings().consumer_heartbeat_interval_ms;
        if (short_interval && request.rebalance_timeout_ms == -1 && !request.topic_partitions) {
            return Error(ErrorCode::unknown_member_id,
                         "The member has left. It must rejoin with a full request.");
        }

        if (request.rebalance_timeout_ms == -1)
            return invalid("RebalanceTimeoutMs must be provided in first request.");
        if (!request.topic_partitions || !request.topic_partitions->empty())
            return invalid("TopicPartitions must be empty when (re-)joining.");
        if (!request.subscribed_topic_names && !request.subscribed_topic_regex) {
            return invalid("Either SubscribedTopicNames or SubscribedTopicRegex must be non-null when "
                           "(re-)joining.");
        }
    } else if (epoch == static_leave_epoch && !request.instance_id) {
        return invalid("InstanceId can't be null.");
    } else if (epoch < static_leave_epoch) {
        return invalid("MemberEpoch is invalid.");
    }

    const auto& known = settings.consumer_assignors;
    if (request.server_assignor && std::ranges::find(known, *request.server_assignor) == known.end()) {
        return Error(ErrorCode::unsupported_assignor,
                     fmt::format("ServerAssignor {} is not supported. Supported assignors: {}.",
                                 *request.server_assignor, fmt::join(known, ", ")));
    }
    return {};
}

bool changes_nothing(const ConsumerGroup& group, std::uint64_t topics_seen, const Caller& caller,
                     const ConsumerHeartbeat& request, const Topics& topics) {
    const ConsumerMember* member = group.member(request.member_id);
    return member && request.member_epoch > 0 && request.member_epoch == member->epoch &&
           member->reconciled_to(group.epoch()) && group.assignment_epoch() == group.epoch() &&
           topics_seen == topics.version() && !request.subscribed_topic_names &&
           !request.subscribed_topic_regex && !request.server_assignor && !request.rack_id &&
           request.rebalance_timeout_ms < 0 &&
           (!request.instance_id || request.instance_id == member->instance_id) &&
           member->client_id == caller.client_id && member->client_host == caller.client_host;
}

ConsumerHeartbeatResponse heartbeat_response(const ConsumerMember& member, const Settings& settings) {
    ConsumerHeartbeatResponse response;
    response.member_id = member.id;
    response.member_epoch = member.epoch;
    response.heartbeat_interval_ms = settings.consumer_heartbeat_interval_ms;
    return response;
}

// ---- heartbeats

Result<ConsumerHeartbeatResponse> ConsumerSteps::heartbeat(const Caller& caller,
                                                           const ConsumerHeartbeat& request) {
    if (request.member_epoch < 0) return leave(request);
    const auto found = find(caller, request);
    if (!found) return found.error();
    const ConsumerMember& before = *found;
    ConsumerMember member = with_request_fields(before, caller, request);
    if (!member.pattern.empty() && !group_.patterns().contains(member.pattern))
        if (const auto pattern = TopicPattern::parse(member.pattern); !pattern) return pattern.error();
    if (!member.pattern.empty()) access_changed_ = access_.update(member.id, caller.access);

    const ConsumerMember next = advance(before, member, request.topic_partitions);
    ConsumerHeartbeatResponse response = heartbeat_response(next, settings_);
    const bool whole_request = request.rebalance_timeout_ms >= 0 && request.topic_partitions &&
                               (request.subscribed_topic_names || request.subscribed_topic_regex);
    if (request.member_epoch == 0 || whole_request || next.assigned != before.assigned)
        set_response_assignment(response, next.assigned);
    return response;
}

/// Writes the updated member, updates the group epoch and target assignment, and reconciles the member.
ConsumerMember ConsumerSteps::advance(const ConsumerMember& before, const ConsumerMember& member,
                                      const Owned& owned) {
    const bool fresh = !group_.member(member.id);
    const ConsumerMember* replaced = member.instance_id ? group_.static_member(*member.instance_id) : nullptr;
    if (replaced && replaced->id != member.id) {
        const std::string old = replaced->id;
        const Partitions target = group_.target(old);
        forget(old);
        draft_.write(target_record(member.id, target));
    }
    if (fresh || member != before) draft_.write(metadata_record(member));
    const bool resubscribed = member.topics != before.topics || member.pattern != before.pattern;
    on_subscriptions_changed(resubscribed);
    assign_if_due();

    ConsumerMember next = reconcile(group_, member, owned, resubscribed, topics_);
    if (fresh || next != member) draft_.write(assignment_record(next));
    return next;
}

/// Returns the existing member, a new one, or a copy of the static member that the caller replaces.
Result<ConsumerMember> ConsumerSteps::find(const Caller& caller, const ConsumerHeartbeat& request) const {
    const std::string id = request.member_id.empty() ? caller.new_id : request.member_id;
    const ConsumerMember* known = group_.member(id);
    if (!known && group_.members().size() >= settings_.consumer_max_size) {
        return Error(ErrorCode::group_max_size_reached,
                     fmt::format("The consumer group has reached its maximum capacity of {} members.",
                                 settings_.consumer_max_size));
    }

    if (request.instance_id) return find_static(id, request);
    if (!known && request.member_epoch != 0) {
        return Error(ErrorCode::unknown_member_id,
                     fmt::format("Member {} is not a member of group {}.", id, draft_.id));
    }

    ConsumerMember member;
    member.id = id;
    if (!known) return member;

    if (const auto checked = check_epoch(*known, request); !checked) return checked.error();
    return *known;
}

Result<ConsumerMember> ConsumerSteps::find_static(const std::string& id,
                                                  const ConsumerHeartbeat& request) const {
    const std::string& instance = *request.instance_id;
    const ConsumerMember* existing = group_.static_member(instance);
    if (existing && existing->id == id) {
        if (const auto checked = check_epoch(*existing, request); !checked) return checked.error();
        return *existing;
    }

    if (request.member_epoch != 0) {
        if (!existing) return Error(ErrorCode::unknown_member_id, "Instance id " + instance + " is unknown.");
        return Error(ErrorCode::fenced_instance_id,
                     fmt::format("Static member {} with instance id {} was fenced by member {}.", id,
                                 instance, existing->id));
    }

    ConsumerMember member;
    if (const ConsumerMember* dynamic = group_.member(id)) member = *dynamic;
    if (existing) {
        if (existing->epoch != static_leave_epoch && !existing->classic) {
            return Error(ErrorCode::unreleased_instance_id,
                         fmt::format("Static member {} with instance id {} cannot join the group because the "
                                     "instance id is owned by {} member.",
                                     id, instance, existing->id));
        }

        member = *existing;
        member.epoch = member.previous_epoch = 0;
    }

    member.id = id;
    return member;
}

Result<ConsumerHeartbeatResponse> ConsumerSteps::leave(const ConsumerHeartbeat& request) {
    const ConsumerMember* member =
        request.instance_id ? group_.static_member(*request.instance_id) : group_.member(request.member_id);
    if (!member) {
        return Error(ErrorCode::unknown_member_id,
                     fmt::format("Member {} is not a member of group {}.", request.member_id, draft_.id));
    }
    if (member->id != request.member_id) {
        return Error(ErrorCode::fenced_instance_id,
                     fmt::format("Static member {} with instance id {} was fenced by member {}.",
                                 request.member_id, *request.instance_id, member->id));
    }

    if (request.member_epoch == static_leave_epoch) {
        // The partitions stay reserved. Their epochs are reset for the member that takes over.
        ConsumerMember away = *member;
        away.epoch = static_leave_epoch;
        away.revoking.clear();
        for (auto& [topic, partitions] : away.assigned)
            for (auto& [partition, since] : partitions) since = 0;
        draft_.write(assignment_record(away));
    } else {
        remove(request.member_id);
    }

    ConsumerHeartbeatResponse response;
    response.member_id = request.member_id;
    response.member_epoch = request.member_epoch;
    return response;
}

void ConsumerSteps::remove(const std::string& member) {
    forget(member);
    on_subscriptions_changed(true);
}

/// Kafka's replay requires the tombstones in this order.
void ConsumerSteps::forget(const std::string& member) {
    access_.remove(member);
    draft_.write(Entry<wire::ConsumerGroupCurrentMemberAssignmentValue>{member, std::nullopt});
    draft_.write(Entry<wire::ConsumerGroupTargetAssignmentMemberValue>{member, std::nullopt});
    draft_.write(Entry<wire::ConsumerGroupMemberMetadataValue>{member, std::nullopt});
}

// ---- group epoch and target assignment

void ConsumerSteps::on_subscriptions_changed(bool resubscribed) {
    const bool topics_changed = draft_.topics_seen != topics_.version();
    if (!resubscribed && !topics_changed && !access_changed_ && !resolver_.pending()) return;

    draft_.topics_seen = topics_.version();
    const bool matches_others = resolve_patterns(topics_changed);

    wire::ConsumerGroupMetadataValue value;
    value.metadata_hash = hash_topic_metadata(group_.subscribed_topics(topics_));
    if (!resubscribed && !matches_others && value.metadata_hash == group_.metadata_hash()) return;

    value.epoch = group_.epoch() + 1;
    draft_.write(Entry<wire::ConsumerGroupMetadataValue>{{}, value});
}

bool ConsumerSteps::resolve_patterns(bool topics_changed) {
    std::set<std::string> wanted;
    for (const auto& [id, member] : group_.members())
        if (!member.pattern.empty()) wanted.insert(member.pattern);

    const auto known = group_.patterns();
    for (const auto& [text, topics] : known) {
        if (!wanted.contains(text)) {
            access_.remove_regex(text);
            draft_.write(Entry<wire::ConsumerGroupRegularExpressionValue>{text, std::nullopt});
        }
    }
    resolver_.retain(wanted);

    std::vector<std::string> stale;
    for (const std::string& text : wanted) {
        const bool resolved_before = known.contains(text);
        const bool other_subscribers = resolved_before && access_.is_stale(group_, text);
        if (other_subscribers) stale.push_back(text);
        if (topics_changed || other_subscribers || (!resolved_before && !resolver_.is_scanning(text)))
            resolver_.request(text);
    }

    RegexResolver::Results resolved = resolver_.advance(topics_);
    // A new subscriber's permissions apply at once, even if the scan has not finished.
    for (const std::string& text : stale) resolved.try_emplace(text, known.at(text));

    bool changed = false;
    for (auto& [text, matching] : resolved) {
        const auto before = known.find(text);
        access_.restrict(group_, text, matching);
        if (before != known.end() && before->second == matching) continue;

        changed = true;
        wire::ConsumerGroupRegularExpressionValue value;
        value.topics = {matching.begin(), matching.end()};
        value.version = static_cast<std::int64_t>(topics_.version());
        value.timestamp = now_.wall;
        draft_.write(Entry<wire::ConsumerGroupRegularExpressionValue>{text, std::move(value)});
    }

    return changed;
}

void ConsumerSteps::assign_if_due() {
    if (group_.assignment_epoch() >= group_.epoch()) return;
    const bool too_soon = group_.assigned_at() != 0 && settings_.consumer_assignment_interval_ms > 0 &&
                          now_.wall < group_.assigned_at() + settings_.consumer_assignment_interval_ms;
    if (too_soon) return; // A later heartbeat computes the assignment.

    std::vector<Subscriber> members;
    TopicSizes sizes;
    for (const auto& [id, member] : group_.members()) {
        Subscriber& subscriber =
            members.emplace_back(Subscriber{id, member.instance_id, {}, group_.target(id)});
        for (const auto& [name, topic] : group_.topics_of(member, topics_)) {
            subscriber.topics.insert(topic.id);
            sizes[topic.id] = topic.partitions;
        }
    }

    const std::string assignor = group_.preferred_assignor().value_or(settings_.consumer_assignors.at(0));
    const Assignment assignment =
        assignor == range_assignor ? assign_range(members, sizes) : assign_uniform(members, sizes);
    for (const auto& [id, target] : assignment)
        if (!group_.has_target(id) || group_.target(id) != target) draft_.write(target_record(id, target));

    wire::ConsumerGroupTargetAssignmentMetadataValue made;
    made.assignment_epoch = group_.epoch();
    made.assignment_timestamp = now_.wall;
    draft_.write(Entry<wire::ConsumerGroupTargetAssignmentMetadataValue>{{}, made});
}

} // namespace groups
