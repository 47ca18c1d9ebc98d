#include "kafka/groups/rebalance_trace.h"

#include "kafka/groups/coordinator.h"

#include <algorithm>
#include <chrono>
#include <ranges>
#include <set>
#include <utility>

namespace groups {

namespace {

using PartitionSet = std::set<std::pair<std::string, std::int32_t>>;

void add_to_set(PartitionSet& places, const Part::Partitions& partitions) {
    for (const auto& [topic, indexes] : partitions)
        for (const std::int32_t index : indexes) places.emplace(topic, index);
}

/// Whether a partition is assigned now that no member had before.
bool has_new_partitions(const std::vector<Part>& parts) {
    PartitionSet before, after;
    for (const Part& part : parts) {
        add_to_set(before, part.before);
        add_to_set(after, part.after);
    }
    return !std::ranges::includes(before, after);
}

std::map<std::pair<std::string, std::int32_t>, std::string> readers_of(const std::vector<Part>& parts) {
    std::map<std::pair<std::string, std::int32_t>, std::string> readers;
    for (const Part& part : parts) {
        for (const auto& [topic, indexes] : part.before)
            for (const std::int32_t index : indexes) readers[{topic, index}] = part.member;
    }
    return readers;
}

Part part_of(const Member& member) {
    Part part;
    part.member = member.id;
    part.instance = member.instance_id;
    part.client_id = member.client_id;
    part.client_host = member.client_host;
    return part;
}

std::vector<Part> parts_of(const Group& group) {
    std::vector<Part> parts;
    for (const auto& [id, member] : group.members()) {
        Part& part = parts.emplace_back(part_of(member));
        if (group.is_consumer_type()) part.before = assigned_partitions(member);
    }
    return parts;
}

} // namespace

RebalanceTrace::RebalanceTrace(std::vector<Part> parts, std::int32_t generation, base::Instant began)
    : started_at_(began), generation_(generation), parts_(std::move(parts)) {
    readers_ = readers_of(parts_);
}

void RebalanceTrace::release(const std::string& member, base::Instant at, const Part::Partitions& kept) {
    PartitionSet places;
    add_to_set(places, kept);

    std::erase_if(readers_, [&](const auto& entry) {
        const auto& [place, reader] = entry;
        return reader == member && !places.contains(place) && released_.emplace(place, at).second;
    });
}

void RebalanceTrace::observe(const std::vector<Part>& parts, base::Instant now) {
    const auto before = std::exchange(readers_, readers_of(parts));
    for (const auto& [place, reader] : before) {
        const auto current = readers_.find(place);
        if (current == readers_.end() || current->second != reader) released_.emplace(place, now);
    }

    for (const auto& [place, reader] : readers_)
        if (released_.contains(place) || !before.contains(place)) add_handover(place, now, reader);
}

void RebalanceTrace::add_handover(const Place& place, std::optional<base::Instant> assigned,
                                  const std::string& member) {
    Handover handover{.member = member};
    if (assigned) handover.assigned = *assigned - started_at_;
    if (const auto released = released_.extract(place)) handover.released = released.mapped() - started_at_;

    // A group whose members keep coming and going may never settle.
    constexpr std::size_t max_handovers = 10'000;
    if (handovers_ && handovers_->size() == max_handovers) handovers_.reset();
    if (!handovers_) return;

    auto same = handovers_->rbegin();
    const auto is_simultaneous = [&] {
        return same != handovers_->rend() && same->assigned == handover.assigned;
    };
    while (is_simultaneous() && (same->released != handover.released || same->member != member)) ++same;

    Handover& entry = is_simultaneous() ? *same : handovers_->emplace_back(std::move(handover));
    entry.partitions[place.first].push_back(place.second);
}

void RebalanceTrace::record_cause(Part participant) {
    const auto known = std::ranges::find(parts_, participant.member, &Part::member);
    if (known == parts_.end() || known->cause == Cause::none) trigger_ids_.push_back(participant.member);

    if (known != parts_.end()) {
        participant.before = std::move(known->before);
        *known = std::move(participant);
    } else {
        participant.before.clear();
        parts_.push_back(std::move(participant));
    }
}

void RebalanceTrace::renamed(const std::string& old_id, const std::string& new_id) {
    for (Part& part : parts_)
        if (part.member == old_id) part.member = new_id;
    std::ranges::replace(trigger_ids_, old_id, new_id);
    std::ranges::replace(readers_ | std::views::values, old_id, new_id);
}

Rebalance RebalanceTrace::end(const std::vector<Part>& parts, std::int32_t generation, base::Instant now) {
    observe(parts, now);
    while (!released_.empty()) add_handover(Place(released_.begin()->first), std::nullopt, {});

    Rebalance result;
    result.handovers = std::move(handovers_);
    result.generation_before = generation_;
    result.generation = generation;
    result.pause = now - started_at_;

    result.parts = parts_;
    for (Part& part : result.parts) {
        const auto current = std::ranges::find(parts, part.member, &Part::member);
        part.stays = current != parts.end();
        if (part.stays) part.after = current->before;
    }

    const bool more = has_new_partitions(result.parts);
    for (Part& part : result.parts)
        if (part.cause == Cause::rejoined && more) part.cause = Cause::new_partitions_found;

    std::ranges::stable_sort(result.parts, {}, [this](const Part& part) {
        return std::ranges::find(trigger_ids_, part.member) - trigger_ids_.begin();
    });
    return result;
}

Cause rejoin_cause(const Group& group, const Member& member, const Member::Protocols& requested) {
    const std::string protocol = group.protocol().value_or("");
    const auto same = std::ranges::find(requested, protocol, &Member::Protocols::value_type::name);
    const auto* metadata = member.metadata(protocol);
    if (!group.is_consumer_type() || !metadata || same == requested.end()) return Cause::rejoined;

    const auto before = read_subscription(*metadata);
    const auto now = read_subscription(same->metadata);
    if (!before || !now) return Cause::rejoined;

    const auto topics = [](const wire::ConsumerProtocolSubscription& subscription) {
        return std::set<std::string>(subscription.topics.begin(), subscription.topics.end());
    };
    if (topics(*before) != topics(*now)) return Cause::subscribed;

    // The member has revoked any partition that it owned at its last join and was not assigned again.
    PartitionSet owned, given;
    for (const auto& topic : before->owned_partitions)
        for (const std::int32_t index : topic.partitions) owned.emplace(topic.topic, index);
    add_to_set(given, assigned_partitions(member));
    return std::ranges::includes(given, owned) ? Cause::rejoined : Cause::revoked_partitions;
}

// ---- recording by the coordinator

void Coordinator::record_cause(const Now& now, Group& group, const std::string& id, Cause cause,
                               const std::optional<std::string>& reason) {
    const Member* member = group.member(id);
    if (!member) return; // The id was issued but has not joined.

    if (!group.trace) group.trace.emplace(parts_of(group), group.generation(), now.instant);

    Part participant = part_of(*member);
    participant.cause = cause;
    participant.client_reason = reason.value_or("");
    if (cause == Cause::session_timeout && !member->awaits_first_join)
        participant.timeout_ms = member->session_timeout_ms;
    if (cause == Cause::rebalance_timeout) {
        participant.timeout_ms = static_cast<std::int32_t>(
            std::chrono::duration_cast<std::chrono::milliseconds>(group.rebalance_timeout()).count());
    }

    group.trace->record_cause(std::move(participant));

    // A member that has fallen silent is taken to have stopped at its last heartbeat.
    const base::Instant last_heard = member->expires - std::chrono::milliseconds(member->session_timeout_ms);
    if (cause == Cause::session_timeout || cause == Cause::restarted)
        group.trace->release(id, std::min(last_heard, now.instant));
    else if (cause == Cause::left || cause == Cause::removed || cause == Cause::rebalance_timeout)
        group.trace->release(id, now.instant);
}

void record_rejoin(Group& group, const Member& member, base::Instant now) {
    if (!group.trace || !group.is_consumer_type() || member.protocols.empty()) return;

    Part::Partitions kept;
    if (const auto subscription = read_subscription(member.protocols.front().metadata))
        for (const auto& topic : subscription->owned_partitions) kept[topic.topic] = topic.partitions;
    group.trace->release(member.id, now, kept);
}

std::optional<Rebalance> Coordinator::finish_trace(const Now& now, Group& group) {
    auto trace = std::exchange(group.trace, std::nullopt);
    if (!trace) return std::nullopt;
    Rebalance over = trace->end(parts_of(group), group.generation(), now.instant);
    over.group = group.id();
    over.protocol = group.protocol().value_or("");
    return over;
}

void Coordinator::report(std::optional<Rebalance> over) {
    if (over) ready_.rebalances.push_back(std::move(*over));
}

} // namespace groups
