// Rebalance traces for consumer groups (KIP-848). A trace starts with a change of members, subscriptions or
// topics, and ends when every member has reached its target assignment.
#include "kafka/groups/group.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace groups {

namespace {

Part to_part(const ConsumerMember& member, Cause cause = Cause::none) {
    Part part;
    part.member = member.id;
    part.instance = member.instance_id;
    part.client_id = member.client_id;
    part.client_host = member.client_host;
    part.cause = cause;
    return part;
}

std::vector<Part> current_assignments(const ConsumerGroup& group, const Topics& topics) {
    std::vector<Part> parts;
    for (const auto& [id, member] : group.members()) {
        Part& part = parts.emplace_back(to_part(member));

        for (const auto& [topic_id, indexes] : member.assigned) {
            const auto topic = topics.find(topic_id);
            if (!topic) continue; // The topic was deleted.
            auto& read = part.before[std::string(topic->name)];
            for (const auto& [index, since] : indexes) read.push_back(index);
        }
    }

    return parts;
}

/// Returns the static member that has replaced `member`, or null.
const ConsumerMember* successor_of(const ConsumerMember& member, const ConsumerGroup& updated) {
    return member.instance_id ? updated.static_member(*member.instance_id) : nullptr;
}

std::vector<Part> causes_between(const ConsumerSessions& consumers, const ConsumerGroup& updated,
                                 const Settings& settings) {
    const ConsumerGroup& previous = consumers.state;
    std::vector<Part> causes;

    for (const auto& [id, member] : updated.members()) {
        const ConsumerMember* before = previous.member(id);
        if (!before && !(member.instance_id && previous.static_member(*member.instance_id)))
            causes.push_back(to_part(member, Cause::joined));
        else if (before && (before->topics != member.topics || before->pattern != member.pattern))
            causes.push_back(to_part(member, Cause::subscribed));
    }

    for (const auto& [id, member] : previous.members()) {
        if (updated.member(id) || successor_of(member, updated)) continue;

        const auto expired = consumers.timed_out.find(id);
        Part& part = causes.emplace_back(
            to_part(member, expired == consumers.timed_out.end() ? Cause::left : expired->second));
        if (part.cause == Cause::rebalance_timeout) part.timeout_ms = member.rebalance_timeout_ms;
        if (part.cause == Cause::session_timeout) {
            part.timeout_ms = static_cast<std::int32_t>(std::chrono::duration_cast<std::chrono::milliseconds>(
                                                            ConsumerSessions::timeout_of(member, settings))
                                                            .count());
        }
    }

    return causes;
}

} // namespace

std::optional<Rebalance> trace_consumer_change(const Now& now, Group& group, const ConsumerGroup& updated,
                                               const Settings& settings, const Topics& topics) {
    ConsumerSessions& consumers = *group.consumers;
    const ConsumerGroup& previous = consumers.state;
    std::vector<Part> causes = causes_between(consumers, updated, settings);
    consumers.timed_out.clear();

    const auto is_replaced = [&](const auto& entry) {
        return !updated.member(entry.first) && successor_of(entry.second, updated);
    };
    const bool replaced = std::ranges::any_of(previous.members(), is_replaced);
    if (!group.trace && (updated.epoch() != previous.epoch() || replaced || !causes.empty()))
        group.trace.emplace(current_assignments(previous, topics), previous.epoch(), now.instant);
    if (!group.trace) return std::nullopt;

    for (const auto& [id, member] : previous.members()) {
        if (const ConsumerMember* successor = updated.member(id) ? nullptr : successor_of(member, updated)) {
            group.trace->renamed(id, successor->id);
            group.trace->record_cause(to_part(*successor, Cause::restarted));
            group.trace->forget_handovers(); // When the member stopped is not recorded.
        }
    }
    for (Part& part : causes) {
        if (part.cause == Cause::session_timeout)
            group.trace->release(part.member, now.instant - std::chrono::milliseconds(part.timeout_ms));
        group.trace->record_cause(std::move(part));
    }

    const std::vector<Part> assignments = current_assignments(updated, topics);
    group.trace->observe(assignments, now.instant);

    const bool settled = std::ranges::all_of(
        updated.members(), [&](const auto& entry) { return entry.second.reconciled_to(updated.epoch()); });
    if (!settled) return std::nullopt; // An empty group counts as settled.

    Rebalance over = std::exchange(group.trace, std::nullopt)->end(assignments, updated.epoch(), now.instant);
    over.group = group.id();
    if (!updated.members().empty())
        over.protocol = updated.preferred_assignor().value_or(settings.consumer_assignors.at(0));
    return over;
}

} // namespace groups
