#include "analysis/stalled_groups.h"

#include "analysis/partition_state.h"
#include "analysis/progress.h"
#include "api/rows/internal.h"
#include <algorithm>
#include <utility>

namespace api {

namespace {

constexpr std::int64_t abandoned_age_ms = 86'400'000;

const DataStatus* poll_status(const ClusterRow& cluster, DataKind kind) {
    if (!cluster.external) return nullptr;

    const auto found = cluster.external->data.find(kind);
    return found == cluster.external->data.end() ? nullptr : &found->second;
}

/// The partitions that a group reads, each with its commit or null. A group without any commit may store its
/// offsets elsewhere, so it has none. `topics` is its assignment, or empty if that is unknown.
std::map<PartitionKey, const GroupOffset*>
consumed_partitions(const GroupRow& row, const std::vector<std::string>& topics, const RowStore& rows) {
    std::map<PartitionKey, const GroupOffset*> partitions;
    if (row.offsets.empty()) return partitions;

    for (const std::string& topic : topics) {
        auto at = rows.partitions.lower_bound({topic, 0});
        for (; at != rows.partitions.end() && at->first.topic == topic; ++at) partitions[at->first] = nullptr;
    }

    for (const GroupOffset& commit : row.offsets) {
        const PartitionKey key{commit.topic, commit.partition};
        if (topics.empty() ? rows.partitions.contains(key) : partitions.contains(key))
            partitions[key] = &commit;
    }
    return partitions;
}

} // namespace

std::vector<PartitionKey> uncommitted_partitions(const GroupRow& group, const RowStore& rows) {
    std::vector<PartitionKey> keys;
    for (const auto& [key, commit] : consumed_partitions(group, group.assigned_topics(), rows)) {
        const PartitionRow& partition = rows.partitions.at(key);
        if (!commit && partition.high_watermark > partition.log_start_offset) keys.push_back(key);
    }

    return keys;
}

// ---- RecordAges

void RecordAges::update(std::set<std::int64_t> offsets, std::int64_t end, std::int64_t now_ms) {
    offsets_ = std::move(offsets);
    now_ms_ = now_ms;
    const bool has_grown = std::exchange(end_, end) != end;

    std::erase_if(known_, [&](const auto& entry) {
        const auto& [offset, lookup] = entry;
        return !offsets_.contains(offset) || (has_grown && lookup.age == Age::none);
    });
}

std::optional<RecordAges::Age> RecordAges::age_at(std::int64_t offset) const {
    const auto later = known_.lower_bound(offset);
    if (later == known_.end()) return std::nullopt;

    const Age age = later->second.age;
    const bool is_enclosed = later != known_.begin() && std::prev(later)->second.age == age;
    if (later->first == offset || is_enclosed) return age;
    return std::nullopt;
}

std::optional<std::int64_t> RecordAges::next_lookup() const {
    for (const auto& [offset, lookup] : known_)
        if (now_ms_ >= lookup.expires_ms) return offset;

    if (offsets_.empty()) return std::nullopt;
    for (const std::int64_t outermost : {*offsets_.rbegin(), *offsets_.begin()})
        if (!known_.contains(outermost)) return outermost;

    const auto has_age = [this](std::int64_t offset) { return age_at(offset).has_value(); };
    const auto gap = std::ranges::find_if_not(offsets_, has_age);
    if (gap == offsets_.end()) return std::nullopt;

    const auto gap_end = std::find_if(gap, offsets_.end(), has_age);
    return *std::next(gap, std::distance(gap, gap_end) / 2);
}

// ---- GroupWatch: observing

void GroupWatch::observe(const RowStore& rows, std::span<const Client> clients, std::int64_t now_ms) {
    // The time in which this machine slept, or by which its clock was set, was not watched.
    if (now_ms < observed_ms_ || now_ms - observed_ms_ > 2 * overdue_age_ms)
        *this = GroupWatch(commit_wait_ms_);
    observed_ms_ = now_ms;

    // A poll that fails, as one does whenever a broker dies, neither begins nor ends a stall.
    const DataStatus* poll = poll_status(rows.cluster, DataKind::groups);
    if (poll && poll->availability == Availability::failing) return;
    poll_delay_ms_ = poll ? 2 * poll->interval_ms : 0;
    const DataStatus* end_poll = poll_status(rows.cluster, DataKind::offsets);
    end_delay_ms_ = end_poll ? 2 * end_poll->interval_ms : 0;
    now_ms_ = now_ms;

    // Connectors and services such as Firehose know when they must commit, and report their own stalls.
    std::set<std::string_view> connected, supervised;
    const std::vector<ServiceStatus> services = rows.cluster.features.statuses();
    for (const ServiceStatus& service : services)
        supervised.insert(service.watched_groups.begin(), service.watched_groups.end());
    for (const Client& client : clients) {
        if (client.connections == 0 || is_browsing_client(client.name.id)) continue;
        (is_internal_client(client.name.id) ? supervised : connected)
            .insert(client.groups.begin(), client.groups.end());
    }
    std::erase_if(groups_, [&](const auto& entry) {
        return !rows.groups.contains({entry.first}) || supervised.contains(entry.first);
    });

    const Reach reach(rows);
    std::map<PartitionKey, std::set<std::int64_t>> suspects;
    for (const auto& [group_key, row] : rows.groups) {
        if (supervised.contains(row.id)) continue;

        Watched& group = groups_[row.id];
        set_running(group, row.members > 0 || connected.contains(row.id));
        group.may_commit = group.is_running || rows.cluster.external;
        track(group, row, rows, reach);

        for (const auto& [key, position] : group.positions) {
            const bool has_nothing_to_read =
                position.lag > 0 && age_of(key, position) == RecordAges::Age::none;
            if (position.is_initial || has_waited_too_long(position) || has_nothing_to_read)
                suspects[key].insert(position.offset);
        }
    }

    std::erase_if(ages_, [&](const auto& entry) { return !suspects.contains(entry.first); });
    for (auto& [key, offsets] : suspects)
        ages_[key].update(std::move(offsets), rows.partitions.at(key).high_watermark, now_ms);
}

/// An application that starts gets time to commit, but only once at an offset, so that a crash loop shows.
void GroupWatch::set_running(Watched& group, bool is_running) const {
    if (std::exchange(group.is_running, is_running) || !is_running) return;

    for (auto& [key, position] : group.positions) {
        if (std::exchange(position.was_restarted, true)) continue;
        position.since_ms = now_ms_;
        position.is_initial = false;
    }
}

void GroupWatch::track(Watched& group, const GroupRow& row, const RowStore& rows, const Reach& reach) const {
    // A member that crashes on a record keeps losing its assignment.
    if (auto topics = row.assigned_topics(); !topics.empty()) group.topics = std::move(topics);

    const auto partitions = consumed_partitions(row, group.topics, rows);
    std::erase_if(group.positions, [&](const auto& entry) { return !partitions.contains(entry.first); });

    const DataStatus* end_poll = poll_status(rows.cluster, DataKind::offsets);
    const bool are_ends_current = !end_poll || end_poll->availability != Availability::failing;

    for (const auto& [key, commit] : partitions) {
        const PartitionRow& partition = rows.partitions.at(key);
        const bool is_readable =
            !is_log_end_unknown(partition) && state_of(partition, reach) != PartitionState::offline;
        if (!is_readable && !group.positions.contains(key)) continue;

        const std::int64_t end = partition.high_watermark;
        const Position first{.committed = commit ? commit->offset : end,
                             .since_ms = now_ms_,
                             .end_then = end,
                             .is_initial = true};
        Position& position = group.positions.try_emplace(key, first).first->second;
        if (commit && commit->offset != position.committed) track_commit(group, partition, commit->offset);

        const bool seems_out_of_range = is_readable && are_ends_current && commit && commit->offset > end;
        if (!seems_out_of_range)
            position.out_of_range_since_ms.reset();
        else if (!position.out_of_range_since_ms)
            position.out_of_range_since_ms = now_ms_;

        position.offset = std::max(position.committed, partition.log_start_offset);
        position.lag = is_readable ? end - std::min(position.offset, end) : 0;
        if (position.lag > 0 && age_of(key, position) != RecordAges::Age::none) continue;

        position.since_ms = now_ms_;
        position.end_then = end;
        position.is_initial = false;
    }
}

void GroupWatch::track_commit(Watched& group, const PartitionRow& partition, std::int64_t offset) const {
    Position& position = group.positions.at(partition.key);
    group.committed_ms = now_ms_;
    if (offset > position.end_then) group.current_ms[partition.key.topic] = now_ms_;

    position = {.committed = offset,
                .since_ms = now_ms_,
                .end_then = partition.high_watermark,
                .last_waits_ms = {now_ms_ - position.since_ms, position.last_waits_ms[0]}};
}

// ---- GroupWatch: looking records up

std::optional<FindRecordTimes> GroupWatch::next_request() const {
    FindRecordTimes request{.recent_ms = overdue_age_ms};
    for (const auto& [key, ages] : ages_) {
        if (const auto offset = ages.next_lookup())
            request.places.push_back({key.topic, key.partition, *offset});
    }

    if (request.places.empty()) return std::nullopt;
    return request;
}

void GroupWatch::add_response(const FindRecordTimes& request, const RecordTimesResponse& response) {
    using enum RecordAges::Age;
    constexpr std::int64_t never = INT64_MAX, recheck_ms = 15'000;

    const auto add = [this](const GroupOffset& place, RecordAges::Age age, std::int64_t expires_ms) {
        const auto ages = ages_.find({place.topic, place.partition});
        if (ages != ages_.end()) ages->second.add(place.offset, age, expires_ms);
    };

    for (const GroupOffset& place : request.places) add(place, unknown, now_ms_ + overdue_age_ms);
    for (const GroupOffset& place : response.exhausted) add(place, none, never);
    for (const GroupOffset& place : response.recent) add(place, recent, now_ms_ + recheck_ms);

    for (const auto& [place, time_ms] : response.times) {
        if (time_ms < 0 || time_ms > now_ms_)
            add(place, undated, never);
        else if (now_ms_ - time_ms < overdue_age_ms)
            add(place, recent, time_ms + overdue_age_ms);
        else if (now_ms_ - time_ms < abandoned_age_ms)
            add(place, overdue, time_ms + abandoned_age_ms);
        else
            add(place, abandoned, never);
    }
}

std::optional<RecordAges::Age> GroupWatch::age_of(const PartitionKey& key, const Position& position) const {
    const auto ages = ages_.find(key);
    return ages == ages_.end() ? std::nullopt : ages->second.age_at(position.offset);
}

// ---- GroupWatch: judging

/// A job such as Flink's commits only at its checkpoints. A single long wait was a stall, not a habit.
bool GroupWatch::has_waited_too_long(const Position& position) const {
    constexpr std::int64_t max_usual_wait_ms = 900'000;

    const std::int64_t usual_wait_ms = std::min(std::ranges::min(position.last_waits_ms), max_usual_wait_ms);
    const std::int64_t allowed_ms =
        std::max(overdue_age_ms, 2 * usual_wait_ms) + commit_wait_ms_ + poll_delay_ms_;
    return now_ms_ - position.since_ms >= allowed_ms;
}

/// Such a group reads one partition after the other, and commits only old records. Without an assignment,
/// the offsets of another topic may be left over, so only commits in the same topic count against it.
bool GroupWatch::is_catching_up(const Watched& group, const PartitionKey& key,
                                const Position& position) const {
    if (!group.committed_ms || now_ms_ - *group.committed_ms >= overdue_age_ms + poll_delay_ms_) return false;

    // A group that stays behind never gets to recent records.
    constexpr std::int64_t max_turn_ms = 600'000;
    if (!group.topics.empty() && now_ms_ - position.since_ms >= max_turn_ms) return false;

    return std::ranges::none_of(group.current_ms, [&](const auto& entry) {
        const auto& [topic, current_ms] = entry;
        return current_ms > position.since_ms && (!group.topics.empty() || topic == key.topic);
    });
}

bool GroupWatch::may_still_commit(const Watched& group, const Position& position,
                                  StalledGroup::State state) const {
    return group.may_commit && state != StalledGroup::State::abandoned &&
           now_ms_ - position.since_ms < commit_wait_ms_ + poll_delay_ms_;
}

/// A commit can be newer than the end of the log that was last read, and a running consumer corrects its own.
bool GroupWatch::is_out_of_range(const Position& position) const {
    const std::int64_t wait_ms = commit_wait_ms_ + std::max(poll_delay_ms_, end_delay_ms_);
    return position.out_of_range_since_ms && now_ms_ - *position.out_of_range_since_ms > wait_ms;
}

std::optional<StalledGroup::State> GroupWatch::state_in(const Watched& group, const PartitionKey& key) const {
    using Age = RecordAges::Age;
    using State = StalledGroup::State;

    // Timestamps can be backdated, so they stand in only for the time that was not watched.
    const Position& position = group.positions.at(key);
    const bool has_waited = has_waited_too_long(position);
    if (!position.is_initial && !has_waited) return std::nullopt;

    const Age age = age_of(key, position).value_or(Age::recent);
    if (age == Age::none || age == Age::recent || (age == Age::undated && !has_waited)) return std::nullopt;

    if (age == Age::unknown) return State::unknown;
    if (group.is_running) return State::stalled;
    return age == Age::abandoned ? State::abandoned : State::stopped;
}

bool GroupWatch::awaits_commits() const {
    for (const auto& [id, group] : groups_) {
        for (const auto& [key, position] : group.positions) {
            if (position.out_of_range_since_ms && !is_out_of_range(position)) return true;

            const auto state = state_in(group, key);
            if (state && may_still_commit(group, position, *state)) return true;
        }
    }
    return false;
}

std::vector<StalledGroup> GroupWatch::stalled() const {
    std::vector<StalledGroup> all;
    for (const auto& [id, group] : groups_) {
        StalledGroup found{id, StalledGroup::State::unknown};
        StalledGroup out_of_range{id, StalledGroup::State::out_of_range};
        LagSum lag;

        for (const auto& [key, position] : group.positions) {
            if (is_out_of_range(position)) out_of_range.partitions.push_back(key);

            const auto state = state_in(group, key);
            if (!state || may_still_commit(group, position, *state) || is_catching_up(group, key, position))
                continue;

            found.state = std::max(found.state, *state);
            found.partitions.push_back(key);
            lag.add(position.lag);
        }

        found.lag = lag.records().value_or(0);
        if (!out_of_range.partitions.empty() && found.state != StalledGroup::State::stalled)
            all.push_back(std::move(out_of_range));
        else if (!found.partitions.empty())
            all.push_back(std::move(found));
    }
    return all;
}

} // namespace api
