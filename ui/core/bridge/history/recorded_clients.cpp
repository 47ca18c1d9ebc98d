#include "ui/core/bridge/history/recorded_clients.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <set>

namespace ui {
namespace {

/// A rate is recorded again only when it has moved by a twentieth.
bool isSimilarRate(double known, double rate) {
    return std::abs(rate - known) <= known / 20;
}

bool isSameTraffic(const api::TopicTraffic& known, const api::TopicTraffic& traffic) {
    return known.acks == traffic.acks && known.groups == traffic.groups &&
           isSimilarRate(known.records_rate, traffic.records_rate);
}

bool isSameClientProblem(const api::ClientHealth& known, const api::ClientHealth& health) {
    return known.state == health.state && known.cause == health.cause && known.amount == health.amount;
}

/// A row can trail the event of its rebalance, and must not undo it. Later, the row has the last word.
bool isSameMembership(Moment now, const api::GroupRow& known, const api::GroupRow& row) {
    constexpr std::int64_t max_row_delay_ms = 1'000;
    const std::int64_t ageMs = now / moments_per_ms - known.observed_ms;
    if (row.observed_ms < known.observed_ms && ageMs >= 0 && ageMs < max_row_delay_ms) return true;

    return known.state == row.state && known.members == row.members && known.assignments == row.assignments;
}

bool awaitsAcknowledgement(const api::LoadGeneratorRow& row) {
    return row.rate <= 0 && row.sent > row.acknowledged + row.failed;
}

bool isSameGenerator(const api::LoadGeneratorRow& known, const api::LoadGeneratorRow& row) {
    return known.state == row.state && known.plan == row.plan && isSimilarRate(known.rate, row.rate) &&
           awaitsAcknowledgement(known) == awaitsAcknowledgement(row);
}

api::LoadGeneratorRow recordedGenerator(api::LoadGeneratorRow row) {
    row.partitions = std::vector<api::AssignedPartition>();
    row.errors = std::vector<api::LoadGeneratorError>();
    return row;
}

api::GroupMember memberAfterRebalance(const api::RebalanceParticipant& part) {
    api::GroupMember member{part.member, part.client_id, part.host, part.instance, {}};
    for (const auto& [topic, partitions] : part.after)
        for (const std::int32_t partition : partitions) member.partitions.push_back({topic, partition});
    return member;
}

template <class Key, class Value>
std::map<Key, Value> versionsAt(const RowVersions<Key, Value>& versions, Moment moment) {
    std::map<Key, Value> rows;
    versions.seek(rows, 0, moment, [](Value& row, const Key&, const Value& value) { row = value; });
    return rows;
}

} // namespace

api::GroupRow RecordedClients::countedMembership(const api::GroupRow& row) {
    for (const api::GroupMember& member : row.assignments) memberEntries_ += 1 + member.partitions.size();
    return {.id = row.id,
            .state = row.state,
            .members = row.members,
            .assignments = row.assignments,
            .observed_ms = row.observed_ms};
}

void RecordedClients::sample(const api::RowStore& live, const ClientActivity& activity, Moment moment) {
    std::map<TrafficKey, api::TopicTraffic> traffic;
    for (const api::TopicTraffic& it : activity.traffic) traffic[{it.client_id, it.topic, it.produced}] = it;

    groups_.match(live.groups, moment, std::bind_front(isSameMembership, moment),
                  [this](const api::GroupRow& row) { return countedMembership(row); });
    generators_.match(live.load_generators, moment, isSameGenerator, recordedGenerator);
    traffic_.match(traffic, moment, isSameTraffic, std::identity());
    routes_.match(activity.routes, moment, [](qint64, qint64) { return true; }, std::identity());
    problems_.match(activity.problems, moment, isSameClientProblem, std::identity());

    keepBudget(moment);
}

void RecordedClients::recordRebalance(const api::GroupRebalanced& event, Moment moment) {
    api::GroupRow group{.id = event.group, .observed_ms = moment / moments_per_ms};
    std::set<std::string> ids, instances;
    for (const api::RebalanceParticipant& part : event.members) {
        ids.insert(part.member);
        if (part.instance) instances.insert(*part.instance);
        if (part.stays) group.assignments.push_back(memberAfterRebalance(part));
    }

    // A member that took no part keeps its partitions. A static one may be back under another member ID.
    if (const api::GroupRow* known = groups_.latest({event.group})) {
        for (const api::GroupMember& member : known->assignments) {
            const bool tookPart =
                ids.contains(member.id) || (member.instance && instances.contains(*member.instance));
            if (!tookPart) group.assignments.push_back(member);
        }
    }

    group.members = static_cast<std::int32_t>(group.assignments.size());
    group.state = group.members > 0 ? "Stable" : "Empty";
    groups_.set({event.group}, moment, countedMembership(group));
    keepBudget(moment);
}

void RecordedClients::keepBudget(Moment moment) {
    const auto sum = [](const auto&... versions) { return (versions.added() + ...); };
    const std::size_t entries = memberEntries_ + sum(groups_, generators_, traffic_, routes_, problems_);
    if (checkpoints_.empty() || checkpoints_.back().entries != entries)
        checkpoints_.push_back({moment, entries});
    if (entries - checkpoints_.front().entries <= max_entries) return;

    // Forgetting visits every row, so it makes some room.
    while (entries - checkpoints_.front().entries > max_entries - max_entries / 10) checkpoints_.pop_front();
    forgetBefore(checkpoints_.front().moment);
}

bool RecordedClients::covers(Moment moment) const {
    return !checkpoints_.empty() && moment >= checkpoints_.front().moment;
}

void RecordedClients::seek(api::RowStore& past, Moment moment) const {
    past.load_generators.clear();
    if (!covers(moment)) return;

    past.load_generators = versionsAt(generators_, moment);
    for (auto& [key, group] : versionsAt(groups_, moment)) {
        api::GroupRow& shown = past.groups[key];
        group.offsets = std::move(shown.offsets);
        shown = std::move(group);
    }
}

std::optional<ClientActivity> RecordedClients::activityAt(Moment moment) const {
    if (!covers(moment)) return std::nullopt;

    ClientActivity activity{.routes = versionsAt(routes_, moment), .problems = versionsAt(problems_, moment)};
    for (auto& [key, traffic] : versionsAt(traffic_, moment)) activity.traffic.push_back(std::move(traffic));
    return activity;
}

void RecordedClients::forgetBefore(Moment moment) {
    if (!covers(moment)) return;

    while (checkpoints_.size() > 1 && checkpoints_[1].moment <= moment) checkpoints_.pop_front();
    checkpoints_.front().moment = moment;

    const auto forget = [moment](auto&... versions) { (versions.forgetBefore(moment), ...); };
    forget(groups_, generators_, traffic_, routes_, problems_);
}

void RecordedClients::shift(Moment by) {
    const auto shiftAll = [by](auto&... versions) { (versions.shift(by), ...); };
    shiftAll(groups_, generators_, traffic_, routes_, problems_);
    for (Checkpoint& checkpoint : checkpoints_) checkpoint.moment += by;
}

} // namespace ui
