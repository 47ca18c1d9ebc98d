// Copies consumer group offsets and ACLs.

#include "kafka/client/admin/groups.h"
#include "base/topics/service_topics.h"
#include "kafka/client/admin/acls.h"
#include "kafka/client/admin/group_batch.h"
#include "kafka/client/concurrently.h"
#include "services/copy/selection.h"
#include "services/copy/steps.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace replication {
namespace {

using CommitsByGroup = std::map<std::string, std::vector<client::GroupOffset>>;
/// By topic and partition, and then by leader epoch. -1 if the end is unknown.
using SourceEpochEnds = std::map<client::ClusterClient::TopicPartition, std::map<std::int32_t, std::int64_t>>;

/// Groups share the requests. Each round asks for one epoch of every partition.
SourceEpochEnds read_commit_epoch_ends(CopyState& state, const CommitsByGroup& groups) {
    SourceEpochEnds all;
    for (const auto& [group, commits] : groups) {
        for (const client::GroupOffset& commit : commits) {
            all[{commit.topic, commit.partition}][commit.leader_epoch] = -1;
        }
    }

    for (std::ptrdiff_t round = 0;; ++round) {
        std::vector<PartitionRef> partitions;
        std::vector<std::int32_t> epochs;
        std::vector<std::int64_t*> results;
        for (auto& [key, by_epoch] : all) {
            if (round >= std::ssize(by_epoch)) continue;

            auto& [epoch, end] = *std::next(by_epoch.begin(), round);
            partitions.push_back(state.source.locate(key.first, static_cast<std::size_t>(key.second)));
            const bool is_over = epoch < partitions.back().leader_epoch;
            epochs.push_back(is_over ? epoch : -1);
            results.push_back(&end);
        }
        if (partitions.empty()) return all;

        const std::vector<std::int64_t> ends = state.source.epoch_ends(partitions, epochs);
        for (std::size_t i = 0; i < ends.size(); ++i) *results[i] = ends[i];
    }
}

/// A consumer of the source would go back to where its log was truncated (KIP-320). On the target, it could
/// not detect that.
void rewind_truncated_commits(CopyState& state, CommitsByGroup& groups) {
    const SourceEpochEnds ends = read_commit_epoch_ends(state, groups);
    for (auto& [group, commits] : groups) {
        for (client::GroupOffset& commit : commits) {
            const std::int64_t end = ends.at({commit.topic, commit.partition}).at(commit.leader_epoch);
            if (end < 0 || end >= commit.offset) continue;

            state.warn(
                fmt::format("Partition {}-{} was truncated below the committed offset of group {}. The group "
                            "continues with the first record after the truncation.",
                            commit.topic, commit.partition, group));
            commit.offset = end;
        }
    }
}

using ReadCommits = base::Result<std::vector<client::GroupOffset>>;

/// Asks the coordinator again if the batched read has failed, unless access was denied.
client::Awaitable<ReadCommits> commits_of_snapshot(const client::ClusterClient& source,
                                                   client::GroupSnapshot snapshot) {
    if (snapshot.error == kafka::ErrorCode::none) co_return std::move(snapshot.offsets);
    if (snapshot.error == kafka::ErrorCode::group_authorization_failed) co_return base::Error(snapshot.error);
    co_return co_await client::group_offsets(source, snapshot.row.id);
}

struct ForwardCommit {
    base::Result<> done;
    std::set<std::string> topics_ahead; ///< The group had already committed a later offset there.

    ForwardCommit() = default;
};

/// Commits those of the offsets that move the group forward.
client::Awaitable<ForwardCommit>
commit_forward(const client::ClusterClient& target, std::string group,
               std::map<std::pair<std::string, std::size_t>, std::int64_t> offsets) {
    ForwardCommit result;
    auto present = co_await client::group_offsets(target, group);
    if (!present && present.error().code == kafka::ErrorCode::group_id_not_found)
        present = std::vector<client::GroupOffset>();
    if (!present) {
        result.done = present.error();
        co_return result;
    }

    for (const client::GroupOffset& at : *present) {
        const auto same = offsets.find({at.topic, static_cast<std::size_t>(at.partition)});
        if (same == offsets.end() || at.offset < same->second) continue;

        if (at.offset > same->second) result.topics_ahead.insert(at.topic);
        offsets.erase(same);
    }

    std::vector<client::GroupOffset> changes;
    for (const auto& [key, offset] : offsets) {
        client::GroupOffset& change = changes.emplace_back();
        change.topic = key.first;
        change.partition = static_cast<std::int32_t>(key.second);
        change.offset = offset;
    }

    // The coordinator itself refuses this commit while the group has members, so there is no race.
    const client::GroupIdentity admin;
    if (!changes.empty())
        result.done = co_await client::commit_group_offsets(target, group, std::move(changes), admin);
    co_return result;
}

bool is_refused_for_members(const base::Error& error) {
    using enum kafka::ErrorCode;
    return error.code == unknown_member_id || error.code == rebalance_in_progress ||
           error.code == illegal_generation || error.code == stale_member_epoch;
}

} // namespace

std::map<std::string, GroupSync::GroupOffsets> GroupSync::read_source_offsets() {
    CommitsByGroup copied;
    const client::ClusterClient& source = state_.source.client();

    // ListGroups omits the groups of an offline partition without an error. With `follow`, a later round gets
    // them.
    if (const client::Topic* log = state_.source.find("__consumer_offsets"); log && !state_.options.follow)
        for (std::size_t i = 0; i < log->partitions.size(); ++i) state_.source.locate(log->name, i);

    const auto groups =
        value_or_throw(state_.loop().wait(client::read_all_groups(source)), "list the groups of the source");

    std::vector<client::Awaitable<ReadCommits>> reads;
    for (const client::GroupSnapshot& snapshot : groups)
        reads.push_back(commits_of_snapshot(source, snapshot));
    const auto results = state_.loop().wait(client::collect_concurrently(std::move(reads)));

    for (std::size_t i = 0; i < groups.size(); ++i) {
        const client::GroupRow& group = groups[i].row;
        // A service's offsets belong to its state, which is not copied.
        if (base::is_service_topic(group.id)) continue;
        if (group.type == "share" || group.protocol == "share") {
            state_.warn("The offsets of share groups are not copied.");
            continue;
        }

        const ReadCommits& offsets = results[i];
        if (!offsets && offsets.error().code == kafka::ErrorCode::group_authorization_failed) {
            state_.warn(
                fmt::format("Group {} is not copied, because the source denies access to it.", group.id));
            continue;
        }
        if (!offsets && offsets.error().code == kafka::ErrorCode::group_id_not_found) continue;
        if (!offsets)
            throw_error(offsets.error(), fmt::format("read the offsets of group {} on the source", group.id));

        for (const client::GroupOffset& at : *offsets) {
            const auto topic = state_.topics.find(at.topic);
            const auto partition = static_cast<std::size_t>(at.partition);
            if (topic != state_.topics.end() && partition < topic->second.partitions.size())
                copied[group.id].push_back(at);
        }
    }

    rewind_truncated_commits(state_, copied);

    std::map<std::string, GroupOffsets> found;
    for (const auto& [group, commits] : copied) {
        for (const client::GroupOffset& at : commits) {
            found[group][{at.topic, static_cast<std::size_t>(at.partition)}] =
                std::min(at.offset, max_offset);
        }
    }
    return found;
}

/// Where the offset syncs have been thinned out, this counts the source's records from the last known pair.
/// If the source has deleted some of them since, the result is too early, so that a consumer never skips a
/// record.
void GroupSync::translate(Translations& wanted) {
    struct Count {
        std::int64_t* result;
        std::int64_t from, to; ///< Source offsets.
        std::int64_t records = 0;
    };

    std::vector<PartitionRef> partitions;
    std::vector<std::vector<Count>> counts;
    std::vector<std::pair<PartitionKey, std::int64_t>> reusable;

    for (auto& [key, offsets] : wanted) {
        const Checkpoint& checkpoint = state_.topics.at(key.first).partitions[key.second].checkpoint;
        const std::map<std::int64_t, std::int64_t>& earlier = counted_[key];
        std::vector<Count> needed;

        for (auto& [offset, result] : offsets) {
            OffsetSyncs::Pair known = checkpoint.floor(offset);
            if (const auto after = earlier.upper_bound(offset);
                after != earlier.begin() && std::prev(after)->first > known.source)
                known = {std::prev(after)->first, std::prev(after)->second};
            result = known.target;
            if (known.source < offset) needed.push_back({&result, known.source, offset});
            if (offset <= checkpoint.acknowledged().source) reusable.emplace_back(key, offset);
        }

        if (needed.empty()) continue;
        partitions.push_back(state_.source.locate(key.first, key.second));
        counts.push_back(std::move(needed));
    }

    const auto starts = state_.source.start_list_offsets(partitions, Cluster::Offset::log_start)();
    std::vector<ReadRange> ranges(partitions.size());
    for (std::size_t i = 0; i < ranges.size(); ++i) {
        ranges[i].partition = partitions[i];
        ranges[i].position = std::max(starts[i], std::ranges::min(counts[i], {}, &Count::from).from);
        ranges[i].end = counts[i].back().to;
        if (std::ranges::min(counts[i], {}, &Count::from).from < starts[i]) {
            state_.warn(
                fmt::format("Group offsets in {} may be too early, because the source has deleted records "
                            "that they are computed from. Consumers may read some records again.",
                            partitions[i].name()));
        }
    }

    const auto count = [&](std::size_t range, const records::RecordView& record) {
        for (Count& each : counts[range])
            if (record.offset >= each.from && record.offset < each.to) ++each.records;
    };
    const auto reader = Fetcher::read_records(state_.source, std::move(ranges), count,
                                              Throttle(state_.options.max_bytes_per_second));
    state_.loop().run_until([&] { return reader->done(); });

    for (std::size_t i = 0; i < counts.size(); ++i) {
        for (const Count& each : counts[i]) {
            // The count includes records that could not be masked, and were left out.
            const std::int64_t end = state_.copy_of(partitions[i]).checkpoint.acknowledged().target;
            *each.result = std::min(*each.result + each.records, end);

            // A gap does not show whether it appeared before or after the records were copied.
            if (each.records < each.to - each.from && state_.topics.at(partitions[i].topic).compacted) {
                state_.warn(
                    fmt::format("Group offsets in {} may be too early, because compaction may have removed "
                                "records that they are computed from. Consumers may read some records again.",
                                partitions[i].topic));
            }
        }
    }

    counted_.clear();
    for (const auto& [key, offset] : reusable) counted_[key][offset] = wanted[key][offset];
}

/// OffsetCommit takes one group, so the groups share only the round trips.
void GroupSync::commit(std::map<std::string, GroupOffsets> groups) {
    std::erase_if(groups, [this](const auto& entry) {
        const auto last = committed_.find(entry.first);
        return last != committed_.end() && last->second == entry.second;
    });

    std::vector<client::Awaitable<ForwardCommit>> commits;
    for (const auto& [group, offsets] : groups)
        commits.push_back(commit_forward(state_.target.client(), group, offsets));
    const auto results = state_.loop().wait(client::collect_concurrently(std::move(commits)));

    for (std::size_t index = 0; const auto& [group, offsets] : groups) {
        const ForwardCommit& result = results[index++];
        for (const std::string& topic : result.topics_ahead) {
            state_.warn(fmt::format("Group {} is further ahead in {} on the target, and is not moved back.",
                                    group, topic));
        }

        if (!result.done && is_refused_for_members(result.done.error())) {
            state_.warn(fmt::format("Group {} has members on the target, so its offsets were not "
                                    "changed. Stop them and run the copy again.",
                                    group));
            continue;
        }
        value_or_throw(result.done, fmt::format("commit the offsets of group {} on the target", group));

        committed_[group] = offsets;
        state_.progress.groups = static_cast<std::int32_t>(committed_.size());
    }
}

void GroupSync::warn_of_shortened_lags(const std::map<std::string, GroupOffsets>& groups) {
    constexpr std::size_t max_listed = 8;
    const auto precedes_copy = [this](const auto& commit) {
        const auto& [key, offset] = commit;
        return offset < state_.topics.at(key.first).partitions[key.second].checkpoint.start.source;
    };

    std::vector<std::string> names;
    for (const auto& [group, offsets] : groups)
        if (std::ranges::any_of(offsets, precedes_copy)) names.push_back(group);
    if (names.empty()) return;

    const std::string rest =
        names.size() > max_listed ? fmt::format(" and {} more", names.size() - max_listed) : "";
    names.resize(std::min(names.size(), max_listed));
    state_.warn(
        fmt::format("These groups have less lag than on the source, because they are behind the oldest "
                    "copied record: {}{}.",
                    fmt::join(names, ", "), rest));
}

void GroupSync::pin_offsets() {
    if (!pinned_) pinned_ = read_source_offsets();
}

void GroupSync::sync_offsets() {
    auto groups = pinned_ ? *pinned_ : read_source_offsets();
    if (state_.options.fills_clone) warn_of_shortened_lags(groups);

    Translations translations;
    for (const auto& [group, offsets] : groups)
        for (const auto& [key, offset] : offsets) translations[key][offset] = 0;
    translate(translations);

    for (auto& [group, offsets] : groups) {
        groups_.insert(group);
        for (auto& [key, offset] : offsets) offset = translations[key][offset];
    }
    commit(std::move(groups));
}

void GroupSync::sync_acls() {
    const auto at_source =
        state_.loop().wait(client::describe_acls(state_.source.client(), client::AclQuery()));
    if (!at_source && at_source.error().code == kafka::ErrorCode::security_disabled)
        return state_.warn("No ACLs were copied, because the source has no authorizer.");

    std::set<std::string> topics;
    for (const auto& [name, topic] : state_.topics) topics.insert(name);

    const auto less = [](const client::Acl& a, const client::Acl& b) {
        return std::tie(a.resource, a.name, a.pattern, a.principal, a.host, a.operation, a.permission) <
               std::tie(b.resource, b.name, b.pattern, b.principal, b.host, b.operation, b.permission);
    };
    std::set<client::Acl, decltype(less)> wanted(less);
    for (const client::Acl& acl : value_or_throw(at_source, "read the ACLs of the source")) {
        api::ResourcePattern pattern;
        pattern.kind = static_cast<api::ResourceKind>(acl.resource);
        pattern.name = acl.name;
        pattern.pattern = static_cast<api::PatternKind>(acl.pattern);

        const bool on_topic = pattern.kind == api::ResourceKind::topic;
        if (!on_topic && pattern.kind != api::ResourceKind::group) {
            state_.warn("ACLs on the cluster and on transactional IDs are not copied.");
            continue;
        }

        // A prefix or the wildcard would also grant or deny access to the target's other topics and groups.
        for (const std::string& name : matching_names(pattern, on_topic ? topics : groups_)) {
            client::Acl literal = acl;
            literal.name = name;
            literal.pattern = wire::PatternType::literal;
            if (literal != acl) {
                state_.warn(fmt::format(
                    "The {0} ACLs on {1} '{2}' are copied as literal ACLs on the copied {1}s, so that they "
                    "do "
                    "not affect other {1}s of the target. Add ACLs for {1}s that you create later.",
                    acl.pattern == literal.pattern ? "wildcard" : "prefixed", on_topic ? "topic" : "group",
                    acl.name));
            }
            wanted.insert(std::move(literal));
        }
    }

    if (wanted.empty()) return;

    const auto count = static_cast<std::int32_t>(wanted.size());
    const auto present =
        value_or_throw(state_.loop().wait(client::describe_acls(state_.target.client(), client::AclQuery())),
                       "read the ACLs of the target");
    for (const client::Acl& acl : present) wanted.erase(acl);

    while (!wanted.empty()) {
        constexpr std::size_t max_acls_per_request = 1000;
        std::vector<client::Acl> some;
        while (!wanted.empty() && some.size() < max_acls_per_request)
            some.push_back(std::move(wanted.extract(wanted.begin()).value()));

        value_or_throw(state_.loop().wait(client::create_acls(state_.target.client(), std::move(some))),
                       "create the ACLs on the target");
    }

    state_.progress.acls = count;
}

} // namespace replication
