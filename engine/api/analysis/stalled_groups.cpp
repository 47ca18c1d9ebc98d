#include "api/analysis/stalled_groups.h"

#include "api/analysis/partition_state.h"
#include "api/analysis/progress.h"

#include <algorithm>
#include <set>
#include <utility>

namespace api {
namespace {

/// A transaction marker leaves a lag of 1 that no consumer removes.
constexpr std::int64_t marker_lag = 1;

/// These tools invent a group for each run, and never return to it.
bool is_one_off_group(std::string_view id) {
    constexpr std::array<std::string_view, 5> prefixes{"console-consumer-", "console-share-consumer",
                                                       "perf-consumer-", "anonymous.", "spark-kafka-"};
    return std::ranges::any_of(prefixes, [id](std::string_view prefix) { return id.starts_with(prefix); });
}

bool may_stall(const GroupRow& group) {
    // A sink connector commits only when its buffer is full, and reports its own stalls.
    return group.members > 0 ? !group.id.starts_with("connect-") : !is_one_off_group(group.id);
}

LaggingGroup unread_records_of(const GroupRow& row, const RowStore& rows, const Reach& reach) {
    LaggingGroup group{.id = row.id, .members = row.members};
    LagSum sum;

    for (const GroupOffset& commit : row.offsets) {
        const auto found = rows.partitions.find({commit.topic, commit.partition});
        if (found == rows.partitions.end()) continue;

        const PartitionRow& partition = found->second;
        GroupOffset first = commit;
        first.offset = std::max(commit.offset, partition.log_start_offset);
        const std::int64_t lag = lag_of(rows, partition, first).value_or(0);
        if (lag <= marker_lag || state_of(partition, reach) == PartitionState::offline) continue;

        sum.add(lag);
        group.unread.push_back(std::move(first));
    }

    group.lag = sum.records().value_or(0);
    return group;
}

const DataStatus* group_poll_status(const ClusterRow& cluster) {
    if (!cluster.external) return nullptr;

    const auto found = cluster.external->data.find(DataKind::groups);
    return found == cluster.external->data.end() ? nullptr : &found->second;
}

} // namespace

std::vector<LaggingGroup> lagging_groups(const RowStore& rows, std::span<const Client> clients) {
    // Offsets that cannot be read again would look like a stall.
    const DataStatus* poll = group_poll_status(rows.cluster);
    if (poll && poll->availability == Availability::failing) return {};

    std::set<std::string_view> attended;
    for (const Client& client : clients) {
        const bool is_consumer = client.connections > 0 && client.name.id != "riparium";
        if (is_consumer) attended.insert(client.groups.begin(), client.groups.end());
    }

    const Reach reach(rows);
    std::vector<LaggingGroup> lagging;
    for (const auto& [key, row] : rows.groups) {
        if (attended.contains(row.id) || !may_stall(row)) continue;

        LaggingGroup group = unread_records_of(row, rows, reach);
        if (group.lag > 0) lagging.push_back(std::move(group));
    }
    return lagging;
}

BacklogQuery::BacklogQuery(const RowStore& rows, std::vector<LaggingGroup> groups, std::int64_t now_ms)
    : groups_(std::move(groups)), now_ms_(now_ms) {
    for (const LaggingGroup& group : groups_) {
        for (const GroupOffset& place : group.unread) {
            const PartitionKey key{place.topic, place.partition};
            const auto row = rows.partitions.find(key);
            ends_[key] = row == rows.partitions.end() ? 0 : row->second.high_watermark;
        }
    }
}

std::optional<FindOffsets> BacklogQuery::next_request() const {
    if (first_newer_.size() == ages_s.size()) return std::nullopt;

    // The first response tells which groups are overdue. The others need no more.
    std::set<PartitionKey> partitions;
    for (const LaggingGroup& group : groups_) {
        if (!first_newer_.empty() && !has_older_records(group, minute)) continue;
        for (const GroupOffset& place : group.unread) partitions.insert({place.topic, place.partition});
    }
    if (partitions.empty()) return std::nullopt;

    FindOffsets request{.timestamp_ms = now_ms_ - ages_s[first_newer_.size()] * 1000};
    for (const PartitionKey& key : partitions) request.places.push_back({key.topic, key.partition});
    return request;
}

void BacklogQuery::add_response(const OffsetsResponse& response) {
    Offsets& offsets = first_newer_.emplace_back();
    for (const GroupOffset& found : response.offsets) offsets[{found.topic, found.partition}] = found.offset;
}

bool BacklogQuery::has_older_records(const LaggingGroup& group, Age age) const {
    return std::ranges::any_of(group.unread, [&](const GroupOffset& first) {
        const PartitionKey key{first.topic, first.partition};
        const auto newer = first_newer_[age].find(key);
        const std::int64_t end = newer == first_newer_[age].end() ? ends_.at(key) : newer->second;
        return end - first.offset > marker_lag;
    });
}

bool BacklogQuery::has_newer_records(const LaggingGroup& group, Age age) const {
    return std::ranges::any_of(group.unread, [&](const GroupOffset& first) {
        return first_newer_[age].contains({first.topic, first.partition});
    });
}

Backlog BacklogQuery::backlog_of(const LaggingGroup& group) const {
    if (!has_older_records(group, minute)) return {};

    // The gap between the two ages keeps a single burst from counting as growth.
    const bool grows_slowly = has_older_records(group, ten_minutes) && has_newer_records(group, five_minutes);
    return {.is_overdue = true,
            .is_growing = has_newer_records(group, half_minute) || grows_slowly,
            .is_abandoned = has_older_records(group, day)};
}

std::optional<StalledGroup> judge_group(const LaggingGroup& group, const Backlog& backlog) {
    // An application that has ended misses nothing while nobody writes to its topics.
    const bool is_empty = group.members == 0;
    if (!backlog.is_overdue || (is_empty && !backlog.is_growing)) return std::nullopt;

    return StalledGroup{group.id, group.members, group.lag, is_empty && backlog.is_abandoned};
}

void GroupWatch::observe(const RowStore& rows, std::span<const Client> clients, std::int64_t now_ms) {
    const DataStatus* poll = group_poll_status(rows.cluster);
    poll_delay_ms_ = poll ? 2 * poll->interval_ms : 0;
    now_ms_ = now_ms;

    std::map<std::string, LaggingGroup> lagging;
    for (LaggingGroup& group : lagging_groups(rows, clients)) lagging[group.id] = std::move(group);
    std::erase_if(groups_, [&](const auto& entry) { return !rows.groups.contains({entry.first}); });

    for (const auto& [key, row] : rows.groups) {
        Watched& watched = groups_[row.id];
        if (!std::ranges::equal(watched.offsets, row.offsets, {}, &GroupOffset::offset, &GroupOffset::offset))
            watched = {.offsets = row.offsets, .has_committed = !watched.offsets.empty()};

        const auto found = lagging.find(row.id);
        if (found == lagging.end()) {
            watched.wait.reset();
        } else if (!watched.wait) {
            watched.wait = Wait{.group = std::move(found->second), .since_ms = now_ms};
        } else {
            if (found->second.lag > watched.wait->group.lag) watched.wait->grew_ms = now_ms;
            watched.wait->group = std::move(found->second);
        }
    }
}

std::vector<LaggingGroup> GroupWatch::take_undated() {
    std::vector<LaggingGroup> undated;
    for (auto& [id, watched] : groups_) {
        if (watched.has_committed || !watched.wait || watched.wait->dated) continue;

        Wait& wait = *watched.wait;
        const bool is_idle = wait.group.members == 0 && !wait.grew_ms;
        if (is_idle || now_ms_ - wait.since_ms < commit_wait_ms + poll_delay_ms_) continue;

        wait.dated = Backlog();
        undated.push_back(wait.group);
    }
    return undated;
}

void GroupWatch::add_backlogs(const BacklogQuery& query) {
    for (const LaggingGroup& group : query.groups()) {
        const auto found = groups_.find(group.id);
        const bool still_waits = found != groups_.end() && found->second.wait && found->second.wait->dated;
        if (still_waits) found->second.wait->dated = query.backlog_of(group);
    }
}

std::vector<StalledGroup> GroupWatch::stalled() const {
    constexpr std::int64_t minute_ms = 60'000, day_ms = 24 * 60 * minute_ms;

    std::vector<StalledGroup> all;
    for (const auto& [id, watched] : groups_) {
        if (!watched.wait) continue;

        const Wait& wait = *watched.wait;
        const Backlog dated = wait.dated.value_or(Backlog());
        const std::int64_t waited_ms = now_ms_ - wait.since_ms;
        const bool grew_recently = wait.grew_ms && now_ms_ - *wait.grew_ms < 5 * minute_ms;
        const bool grew_later = dated.is_overdue || wait.grew_ms >= wait.since_ms + minute_ms / 2;

        const Backlog backlog{.is_overdue = dated.is_overdue ||
                                            waited_ms >= std::max(minute_ms, commit_wait_ms + poll_delay_ms_),
                              .is_growing = grew_recently && grew_later,
                              .is_abandoned = dated.is_abandoned || waited_ms >= day_ms};
        if (auto group = judge_group(wait.group, backlog)) all.push_back(std::move(*group));
    }
    return all;
}

} // namespace api
