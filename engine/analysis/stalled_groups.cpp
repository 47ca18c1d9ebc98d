#include "analysis/stalled_groups.h"

#include "analysis/partition_state.h"
#include "analysis/progress.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace api {
namespace {

/// A transaction marker leaves a lag of 1 that no consumer removes.
constexpr std::int64_t marker_lag = 1;
constexpr std::int64_t backlog_overdue_ms = 60'000;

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

/// The assigned partitions without a commit. A group without any commit may store its offsets elsewhere.
std::vector<const PartitionRow*> partitions_without_commit(const GroupRow& row, const RowStore& rows) {
    if (row.offsets.empty()) return {};

    std::set<std::pair<std::string_view, std::int32_t>> committed;
    for (const GroupOffset& commit : row.offsets) committed.emplace(commit.topic, commit.partition);

    std::vector<const PartitionRow*> partitions;
    for (const std::string& topic : row.assigned_topics) {
        auto at = rows.partitions.lower_bound({topic, 0});
        for (; at != rows.partitions.end() && at->first.topic == topic; ++at) {
            if (!committed.contains({topic, at->first.partition}) && !is_log_end_unknown(at->second))
                partitions.push_back(&at->second);
        }
    }
    return partitions;
}

LaggingGroup unread_records_of(const GroupRow& row, const RowStore& rows, const Reach& reach) {
    LaggingGroup group{.id = row.id, .members = row.members, .has_assignment = !row.assigned_topics.empty()};

    const auto add_unread = [&](const PartitionRow& partition, GroupOffset first, bool has_commit) {
        first.offset = std::max(first.offset, partition.log_start_offset);
        const std::int64_t lag = lag_of(rows, partition, first).value_or(0);
        if (lag > marker_lag && state_of(partition, reach) != PartitionState::offline)
            group.unread.push_back({partition.key, first.offset, lag, has_commit});
    };

    for (const GroupOffset& commit : row.offsets) {
        if (group.has_assignment && !std::ranges::binary_search(row.assigned_topics, commit.topic)) continue;
        const auto found = rows.partitions.find({commit.topic, commit.partition});
        if (found != rows.partitions.end()) add_unread(found->second, commit, true);
    }
    for (const PartitionRow* partition : partitions_without_commit(row, rows))
        add_unread(*partition, {}, false);

    std::ranges::sort(group.unread, {}, &UnreadRecords::key);
    return group;
}

/// In partitions without a commit, keeps only the records that arrived after `first_ends`, which it updates.
void drop_earlier_records(LaggingGroup& group, std::span<const PartitionRow* const> without_commit,
                          std::map<PartitionKey, std::int64_t>& first_ends) {
    const auto known = std::exchange(first_ends, {});
    for (const PartitionRow* partition : without_commit) {
        const auto found = known.find(partition->key);
        const std::int64_t end = partition->high_watermark;
        first_ends[partition->key] = found == known.end() ? end : std::min(found->second, end);
    }

    for (UnreadRecords& records : group.unread) {
        if (records.has_commit) continue;
        const std::int64_t earlier = std::max<std::int64_t>(first_ends.at(records.key) - records.offset, 0);
        records.offset += earlier;
        records.lag -= earlier;
    }
    std::erase_if(group.unread, [](const UnreadRecords& records) { return records.lag <= marker_lag; });
}

/// In partitions without a commit, keeps only the records between the known ones and `ends`.
void keep_new_records(std::vector<UnreadRecords>& unread, const std::map<PartitionKey, std::int64_t>& ends) {
    for (UnreadRecords& records : unread) {
        if (records.has_commit) continue;
        records.offset += records.lag;
        records.lag = ends.at(records.key) - records.offset;
    }
}

std::int64_t unread_total(std::span<const UnreadRecords> unread) {
    LagSum sum;
    for (const UnreadRecords& records : unread) sum.add(records.lag);
    return sum.records().value_or(0);
}

std::vector<GroupOffset> commits_between(const std::vector<GroupOffset>& before,
                                         const std::vector<GroupOffset>& after) {
    const auto position = [](const GroupOffset& it) { return std::tie(it.topic, it.partition, it.offset); };
    std::vector<GroupOffset> commits;
    std::ranges::set_difference(after, before, std::back_inserter(commits), {}, position, position);
    return commits;
}

FindOffsets offsets_request_for(const std::set<PartitionKey>& partitions, std::int64_t timestamp_ms) {
    FindOffsets request{.timestamp_ms = timestamp_ms};
    for (const PartitionKey& key : partitions) request.places.push_back({key.topic, key.partition});
    return request;
}

/// An application that has ended misses nothing while nobody writes to its topics.
bool misses_records(const LaggingGroup& group, const Backlog& backlog) {
    return backlog.is_overdue && (group.members > 0 || backlog.is_growing);
}

/// Judges a group that commits nothing.
std::optional<StalledGroup> judge_silent_group(const LaggingGroup& group, const Backlog& backlog) {
    // health_of() judges a connected client, and excuses one that still fetches. But so does a member that
    // retries the same record forever.
    const bool is_excused = group.has_client && (group.members == 0 || !backlog.is_long_overdue);
    if (is_excused || !misses_records(group, backlog)) return std::nullopt;

    return StalledGroup{group.id, group.members, unread_total(group.unread),
                        group.members == 0 && backlog.is_abandoned};
}

/// Judges a partition without a commit, in a group that commits elsewhere.
bool is_partition_blocked(const LaggingGroup& group, const UnreadRecords& records, const Backlog& backlog) {
    // A quiet partition can end with the markers of several producers, or with an aborted transaction.
    constexpr std::int64_t min_constant_lag = 10;
    return misses_records(group, backlog) && (backlog.is_growing || records.lag >= min_constant_lag);
}

std::optional<StalledGroup> partly_stalled_group(const LaggingGroup& group,
                                                 std::span<const UnreadRecords> blocked) {
    if (blocked.empty()) return std::nullopt;

    StalledGroup stalled{group.id, group.members, unread_total(blocked)};
    for (const UnreadRecords& records : blocked) stalled.blocked.push_back(records.key);
    return stalled;
}

const DataStatus* group_poll_status(const ClusterRow& cluster) {
    if (!cluster.external) return nullptr;

    const auto found = cluster.external->data.find(DataKind::groups);
    return found == cluster.external->data.end() ? nullptr : &found->second;
}

bool is_group_poll_failing(const ClusterRow& cluster) {
    const DataStatus* poll = group_poll_status(cluster);
    return poll && poll->availability == Availability::failing;
}

/// A member that crashes on its first record keeps losing its assignment. Its records stay unread meanwhile.
void keep_unassigned_records(LaggingGroup& group, const LaggingGroup& before, const GroupRow& row,
                             const RowStore& rows) {
    if (!may_stall(row) || is_group_poll_failing(rows.cluster)) return;
    if (group.unread.empty())
        group = {.id = row.id, .members = row.members, .has_client = before.has_client && row.members > 0};

    for (const UnreadRecords& records : before.unread) {
        if (records.has_commit || !rows.partitions.contains(records.key)) continue;

        const auto is_its_commit = [&](const GroupOffset& commit) {
            return commit.partition == records.key.partition && commit.topic == records.key.topic;
        };
        if (std::ranges::none_of(row.offsets, is_its_commit)) group.unread.push_back(records);
    }
    std::ranges::sort(group.unread, {}, &UnreadRecords::key);
}

} // namespace

std::vector<LaggingGroup> lagging_groups(const RowStore& rows, std::span<const Client> clients) {
    // Offsets that cannot be read again would look like a stall.
    if (is_group_poll_failing(rows.cluster)) return {};

    std::set<std::string_view> attended;
    for (const Client& client : clients) {
        const bool is_consumer = client.connections > 0 && client.name.id != "riparium";
        if (is_consumer) attended.insert(client.groups.begin(), client.groups.end());
    }

    const Reach reach(rows);
    std::vector<LaggingGroup> lagging;
    for (const auto& [key, row] : rows.groups) {
        if (!may_stall(row)) continue;

        LaggingGroup group = unread_records_of(row, rows, reach);
        group.has_client = attended.contains(row.id);
        if (!group.unread.empty()) lagging.push_back(std::move(group));
    }
    return lagging;
}

// ---- BacklogQuery

BacklogQuery::BacklogQuery(std::vector<LaggingGroup> groups, std::int64_t now_ms)
    : groups_(std::move(groups)), now_ms_(now_ms) {}

std::optional<FindOffsets> BacklogQuery::next_request() const {
    if (first_newer_.size() == ages_s.size()) return std::nullopt;

    // Only the groups that are overdue need more than the first two responses.
    std::set<PartitionKey> partitions;
    for (const LaggingGroup& group : groups_) {
        if (first_newer_.size() > future && !has_older_records(group.unread, minute)) continue;
        for (const UnreadRecords& records : group.unread) partitions.insert(records.key);
    }

    if (partitions.empty()) return std::nullopt;
    return offsets_request_for(partitions, now_ms_ - ages_s[first_newer_.size()] * 1000);
}

void BacklogQuery::add_response(const OffsetsResponse& response) {
    Offsets& offsets = first_newer_.emplace_back();
    for (const GroupOffset& found : response.offsets) offsets[{found.topic, found.partition}] = found.offset;
}

bool BacklogQuery::has_older_records(std::span<const UnreadRecords> unread, Age age) const {
    return std::ranges::any_of(unread, [&](const UnreadRecords& records) {
        const auto newer = first_newer_[age].find(records.key);
        return newer == first_newer_[age].end() || newer->second - records.offset > marker_lag;
    });
}

bool BacklogQuery::has_newer_records(std::span<const UnreadRecords> unread, Age age) const {
    return std::ranges::any_of(
        unread, [&](const UnreadRecords& records) { return first_newer_[age].contains(records.key); });
}

Backlog BacklogQuery::backlog_of(std::span<const UnreadRecords> unread) const {
    // ListOffsets returns the first match, so one record from the future hides the age of all later ones.
    if (!has_older_records(unread, minute)) return {.is_undated = has_newer_records(unread, future)};

    // The gap between the two ages keeps a single burst from counting as growth.
    const bool grows_slowly =
        has_older_records(unread, ten_minutes) && has_newer_records(unread, five_minutes);
    return {.is_overdue = true,
            .is_long_overdue = has_older_records(unread, ten_minutes),
            .is_growing = has_newer_records(unread, half_minute) || grows_slowly,
            .is_abandoned = has_older_records(unread, day)};
}

// ---- CommitCheck

CommitCheck::CommitCheck(const RowStore& rows, const BacklogQuery& query, std::int64_t commit_interval_ms)
    : query_(query), commit_interval_ms_(commit_interval_ms) {
    // A local cluster knows its clients and its traffic, which often saves the wait.
    const bool is_external = rows.cluster.external.has_value();

    for (const LaggingGroup& group : query.groups()) {
        Suspect suspect{.group = group,
                        .offsets = rows.groups.at({group.id}).offsets,
                        .may_commit = is_external || group.has_client};
        std::erase_if(suspect.group.unread, [&](const UnreadRecords& records) {
            return !records.has_commit && !query.backlog_of({&records, 1}).is_growing;
        });

        for (const UnreadRecords& records : suspect.group.unread) {
            if (backlog_of({&records, 1}).is_overdue)
                suspect.overdue_ends[records.key] = records.offset + records.lag;
            suspect.may_grow |= is_external || rows.partitions.at(records.key).bytes_in_rate > 0;
        }

        if (!suspect.overdue_ends.empty()) suspects_.emplace(group.id, std::move(suspect));
    }
}

bool CommitCheck::has_new_records(const UnreadRecords& records) const {
    const auto end = ends_.find(records.key);
    return end != ends_.end() && end->second > records.offset + records.lag;
}

Backlog CommitCheck::backlog_of(std::span<const UnreadRecords> unread) const {
    const bool has_grown = std::ranges::any_of(
        unread, [this](const UnreadRecords& records) { return has_new_records(records); });

    // Without a commit, the age of a partition's records is no evidence: the group may have skipped them.
    std::vector<UnreadRecords> committed;
    std::ranges::copy_if(unread, std::back_inserter(committed), &UnreadRecords::has_commit);
    const Backlog dated = query_.backlog_of(committed);
    const bool is_start_unknown = !dated.is_overdue && committed.size() < unread.size();

    // Records that arrive although none is recent are probably backdated.
    if (dated.is_undated || is_start_unknown || (dated.is_overdue && has_grown && !dated.is_growing))
        return {.is_overdue = true, .is_growing = has_grown, .is_undated = true};
    return dated;
}

std::int64_t CommitCheck::wait_ms() const {
    // Without timestamps, the wait is the only evidence. Kafka Streams commits every 30 s by default.
    constexpr std::int64_t undated_wait_ms = 35'000;

    std::int64_t longest = 0;
    for (const auto& [id, suspect] : suspects_) {
        const Backlog backlog = backlog_of(suspect.group.unread);
        if (!backlog.is_overdue) continue;
        if (suspect.may_grow) longest = std::max(longest, poll_interval_ms);

        const bool is_notice = suspect.group.members == 0 && backlog.is_abandoned;
        if (!suspect.may_commit || is_notice || !misses_records(suspect.group, backlog)) continue;

        longest = std::max(longest, commit_interval_ms_);
        const bool lacks_commit = !std::ranges::all_of(suspect.group.unread, &UnreadRecords::has_commit);
        if ((backlog.is_undated || lacks_commit) && judge(suspect))
            longest = std::max(longest, undated_wait_ms);
    }
    return longest;
}

FindOffsets CommitCheck::end_offsets_request() const {
    constexpr std::int64_t latest_timestamp = -1;

    std::set<PartitionKey> partitions;
    for (const auto& [id, suspect] : suspects_)
        for (const UnreadRecords& records : suspect.group.unread) partitions.insert(records.key);
    return offsets_request_for(partitions, latest_timestamp);
}

void CommitCheck::observe(const GroupsResponse& groups, const OffsetsResponse& ends) {
    for (const GroupOffset& end : ends.offsets) ends_[{end.topic, end.partition}] = end.offset;
    std::erase_if(suspects_, [&](const auto& entry) {
        return !groups.is_partial && !std::ranges::binary_search(groups.groups, entry.first, {}, &Group::id);
    });

    for (const Group& group : groups.groups) {
        const auto found = suspects_.find(group.id);
        if (found == suspects_.end()) continue;

        Suspect& suspect = found->second;
        std::set<PartitionKey> committed;
        for (const GroupOffset& commit : commits_between(suspect.offsets, group.offsets)) {
            const PartitionKey key{commit.topic, commit.partition};
            committed.insert(key);

            const auto end = suspect.overdue_ends.find(key);
            if (end == suspect.overdue_ends.end() || commit.offset > end->second)
                suspect.current_topics.insert(key.topic);
        }

        suspect.has_committed |= !committed.empty();
        std::erase_if(suspect.group.unread,
                      [&](const UnreadRecords& it) { return committed.contains(it.key); });
    }
}

std::optional<StalledGroup> CommitCheck::judge(const Suspect& suspect) const {
    LaggingGroup group = suspect.group;
    std::erase_if(group.unread,
                  [this](const UnreadRecords& it) { return !it.has_commit && !has_new_records(it); });
    if (!suspect.has_committed) {
        const Backlog backlog = backlog_of(group.unread);
        keep_new_records(group.unread, ends_);
        return judge_silent_group(group, backlog);
    }

    // A group that is catching up reads one partition after the other, so only recent records count.
    std::vector<UnreadRecords> blocked;
    for (const UnreadRecords& records : group.unread) {
        const bool is_passed_over = group.has_assignment ? !suspect.current_topics.empty()
                                                         : suspect.current_topics.contains(records.key.topic);
        if (is_passed_over && is_partition_blocked(group, records, backlog_of({&records, 1})))
            blocked.push_back(records);
    }

    keep_new_records(blocked, ends_);
    return partly_stalled_group(group, blocked);
}

std::vector<StalledGroup> CommitCheck::stalled() const {
    std::vector<StalledGroup> all;
    for (const auto& [id, suspect] : suspects_)
        if (auto group = judge(suspect)) all.push_back(std::move(*group));
    return all;
}

// ---- GroupWatch

void GroupWatch::observe(const RowStore& rows, std::span<const Client> clients, std::int64_t now_ms) {
    // The time in which this machine slept, or by which its clock was set, was not watched.
    if (now_ms < now_ms_ || now_ms - now_ms_ > 2 * backlog_overdue_ms) groups_.clear();

    // A poll that fails, as one does whenever a broker dies, neither begins nor ends a stall.
    std::set<std::string> unverified_stalls;
    if (is_group_poll_failing(rows.cluster))
        for (const StalledGroup& group : stalled()) unverified_stalls.insert(group.id);

    const DataStatus* poll = group_poll_status(rows.cluster);
    poll_delay_ms_ = poll ? 2 * poll->interval_ms : 0;
    now_ms_ = now_ms;

    std::map<std::string, LaggingGroup> lagging;
    for (LaggingGroup& group : lagging_groups(rows, clients)) lagging[group.id] = std::move(group);
    std::erase_if(groups_, [&](const auto& entry) { return !rows.groups.contains({entry.first}); });

    for (const auto& [key, row] : rows.groups) {
        Watched& watched = groups_[row.id];
        record_commits(watched, row);

        LaggingGroup& group = lagging[row.id];
        if (row.assigned_topics.empty())
            keep_unassigned_records(group, watched.group, row, rows);
        else
            drop_earlier_records(group, partitions_without_commit(row, rows), watched.first_ends);

        if (unverified_stalls.contains(row.id)) {
            group = watched.group;
            std::erase_if(group.unread, [&](const UnreadRecords& records) {
                const Partition& partition = watched.partitions.at(records.key);
                const bool has_committed = !partition.since_ms;
                return has_committed || !backlog_of(partition, watched.dated.value_or(Backlog())).is_overdue;
            });
        }
        record_lag(watched, std::move(group));
    }
}

void GroupWatch::record_commits(Watched& watched, const GroupRow& row) const {
    if (watched.offsets == row.offsets) return;
    const std::vector<GroupOffset> before = std::exchange(watched.offsets, row.offsets);
    if (before.empty()) return; // These commits can be of any age.

    for (const GroupOffset& commit : commits_between(before, row.offsets)) {
        watched.committed_ms = watched.committed_ms_by_topic[commit.topic] = now_ms_;
        watched.dated.reset();

        const auto found = watched.partitions.find({commit.topic, commit.partition});
        if (found == watched.partitions.end()) continue;

        Partition& partition = found->second;
        const std::int64_t waited_ms = now_ms_ - partition.since_ms.value_or(now_ms_);
        partition = {.last_waits_ms = {waited_ms, partition.last_waits_ms[0]}};
    }
}

void GroupWatch::record_lag(Watched& watched, LaggingGroup group) const {
    for (const UnreadRecords& before : watched.group.unread) {
        if (std::ranges::binary_search(group.unread, before.key, {}, &UnreadRecords::key)) continue;

        Partition& partition = watched.partitions.at(before.key);
        partition = {.last_waits_ms = partition.last_waits_ms};
        watched.dated.reset();
    }

    for (const UnreadRecords& records : group.unread) {
        Partition& partition = watched.partitions[records.key];
        if (partition.since_ms && records.lag > partition.lag) partition.grew_ms = now_ms_;
        if (!partition.since_ms) partition.since_ms = now_ms_;
        partition.lag = records.lag;
    }
    watched.group = std::move(group);
}

std::vector<LaggingGroup> GroupWatch::take_undated() {
    std::vector<LaggingGroup> undated;
    for (auto& entry : groups_) {
        Watched& watched = entry.second;
        if (watched.committed_ms || watched.dated || watched.group.has_client) continue;

        const auto awaits_commit = [&](const UnreadRecords& records) {
            const Partition& partition = watched.partitions.at(records.key);
            const bool is_idle = watched.group.members == 0 && !partition.grew_ms;
            return !is_idle && now_ms_ - *partition.since_ms >= commit_wait_ms + poll_delay_ms_;
        };
        if (std::ranges::none_of(watched.group.unread, awaits_commit)) continue;

        watched.dated = Backlog();
        undated.push_back(watched.group);
    }
    return undated;
}

void GroupWatch::add_backlogs(const BacklogQuery& query) {
    for (const LaggingGroup& group : query.groups()) {
        const auto found = groups_.find(group.id);
        if (found == groups_.end() || !found->second.dated) continue;

        // Records that arrive although none is recent are probably backdated.
        Watched& watched = found->second;
        const Backlog dated = query.backlog_of(group.unread);
        const auto has_grown = [](const auto& entry) { return entry.second.grew_ms.has_value(); };
        if (dated.is_growing || std::ranges::none_of(watched.partitions, has_grown)) watched.dated = dated;
    }
}

Backlog GroupWatch::backlog_of(const Partition& partition, const Backlog& dated) const {
    constexpr std::int64_t recent_ms = 300'000, max_usual_wait_ms = 900'000, abandoned_ms = 86'400'000;

    // A job such as Flink's commits only at its checkpoints. A single long wait was a stall, not a habit.
    const std::int64_t usual_wait_ms = std::min(std::ranges::min(partition.last_waits_ms), max_usual_wait_ms);
    const std::int64_t allowed_ms =
        std::max({backlog_overdue_ms, commit_wait_ms + poll_delay_ms_, 2 * usual_wait_ms});

    const std::int64_t waited_ms = now_ms_ - *partition.since_ms;
    const bool grew_recently = partition.grew_ms && now_ms_ - *partition.grew_ms < recent_ms;
    const bool grew_later =
        dated.is_overdue || partition.grew_ms >= *partition.since_ms + backlog_overdue_ms / 2;
    return {.is_overdue = dated.is_overdue || waited_ms >= allowed_ms,
            .is_long_overdue = waited_ms >= 10 * backlog_overdue_ms,
            .is_growing = grew_recently && grew_later,
            .is_abandoned = dated.is_abandoned || waited_ms >= abandoned_ms};
}

std::optional<StalledGroup> GroupWatch::judge(const Watched& watched) const {
    const LaggingGroup& group = watched.group;
    Backlog since_last_commit;
    std::vector<UnreadRecords> blocked;

    for (const UnreadRecords& records : group.unread) {
        const Partition& partition = watched.partitions.at(records.key);
        const Backlog backlog = backlog_of(partition, watched.dated.value_or(Backlog()));

        // The members of a group that stops make their last commits at slightly different times.
        const std::int64_t later_ms = *partition.since_ms + backlog_overdue_ms / 2;
        if (!watched.committed_ms || *watched.committed_ms < later_ms) {
            since_last_commit.is_overdue |= backlog.is_overdue;
            since_last_commit.is_long_overdue |= backlog.is_long_overdue;
            since_last_commit.is_growing |= backlog.is_growing;
            since_last_commit.is_abandoned |= backlog.is_abandoned;
            continue;
        }

        const auto topic = watched.committed_ms_by_topic.find(records.key.topic);
        const bool commits_in_topic =
            topic != watched.committed_ms_by_topic.end() && topic->second >= later_ms;
        if ((group.has_assignment || commits_in_topic) && is_partition_blocked(group, records, backlog))
            blocked.push_back(records);
    }

    if (auto silent = judge_silent_group(group, since_last_commit)) return silent;
    return partly_stalled_group(group, blocked);
}

std::vector<StalledGroup> GroupWatch::stalled() const {
    std::vector<StalledGroup> all;
    for (const auto& [id, watched] : groups_)
        if (auto group = judge(watched)) all.push_back(std::move(*group));
    return all;
}

} // namespace api
