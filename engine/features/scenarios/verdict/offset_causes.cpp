#include "features/scenarios/verdict/offset_causes.h"

#include <tuple>

namespace scenarios::judging {

namespace {

using OffsetsByPartition = std::map<std::pair<std::string, std::int32_t>, std::int64_t>;

/// Whether a process began a new group, after another process had used a different one.
Diagnosis changed_group(const Evidence& seen) {
    std::set<std::pair<std::int32_t, std::string_view>> examined;
    for (const auto& stored : seen.offset_fetches) {
        if (stored->offset >= 0 || stored.time() < seen.history.steps.start) continue;

        // An application can ask for its offsets in every round of its loop.
        if (!examined.emplace(stored.process(), stored->group).second) continue;

        std::set<std::string> former;
        const auto collect = [&](const auto& actions) {
            for (const auto& it : actions)
                if (it.time() < stored.time() && it.process() != stored.process()) former.insert(it->group);
        };
        collect(seen.commits);
        collect(seen.offset_fetches);
        if (!former.empty() && !former.contains(stored->group)) return {Cause::new_group_id, stored.time()};
    }
    return {};
}

/// A lookup of a partition's end from which its process continued.
struct FollowedLookup : Seen<activity::ListOffsets> {
    /// False if the process had just fetched up to that offset, and has not rejoined its group since.
    bool changes_position = true;
    const Fetch* next_fetch = nullptr; ///< Null if the process never fetched the partition.
};

/// Clients also look up the end to measure their lag. A lookup is a jump only if they continue from there.
std::vector<FollowedLookup> followed_lookups(const Evidence& seen) {
    struct PartitionReader {
        std::vector<const Fetch*> fetches;
        bool lacks_offset = false;
    };
    std::map<std::tuple<std::int32_t, std::string_view, std::int32_t>, PartitionReader> readers;
    const auto reader_of = [&](const auto& it) -> PartitionReader& {
        return readers[{it.process(), it->topic, it->partition}];
    };
    for (const Fetch& it : seen.fetches) reader_of(it).fetches.push_back(&it);
    for (const auto& it : seen.offset_fetches) reader_of(it).lacks_offset = it->offset < 0;

    std::map<std::int32_t, std::set<double>> join_times;
    for (const Membership& it : seen.memberships)
        if (it->step == activity::Membership::Step::join) join_times[it.process()].insert(it.time());

    std::vector<FollowedLookup> followed;
    for (const auto& lookup : seen.end_lookups) {
        const auto& [fetches, lacks_offset] = reader_of(lookup);
        if (fetches.empty() && lacks_offset) followed.push_back({lookup});

        const auto next = std::ranges::upper_bound(fetches, lookup.time(), {}, &SeenAction::time);
        if (next == fetches.end() || (*next)->body->first_offset != lookup->offset) continue;

        const Fetch* previous = next == fetches.begin() ? nullptr : *std::prev(next);
        const std::set<double>& joins = join_times[lookup.process()];
        const bool keeps_position = previous && previous->body->next_offset == lookup->offset &&
                                    joins.upper_bound(previous->time()) == joins.upper_bound(lookup.time());
        followed.push_back({lookup, !keeps_position, *next});
    }
    return followed;
}

bool commits_one_too_low(const Evidence& seen) {
    OffsetsByPartition last_records, committed;
    for (const Fetch& it : seen.fetches) last_records[{it->topic, it->partition}] = it->next_offset - 1;
    for (const Commit& it : seen.commits) committed[{it->topic, it->partition}] = it->offset;

    return std::ranges::includes(committed, last_records);
}

const Commit* backward_commit(const Evidence& seen) {
    std::map<std::string, OffsetsByPartition> by_group;
    for (const Commit& commit : seen.commits) {
        if (commit->kind == activity::Commit::Kind::share) continue;

        std::int64_t& former = by_group[commit->group][{commit->topic, commit->partition}];
        if (commit->offset < former) return &commit;
        former = commit->offset;
    }
    return nullptr;
}

Diagnosis find_jump_over(const Evidence& seen, const std::vector<FollowedLookup>& lookups,
                         const RecordPlace& input) {
    const Commit* commit = seen.commit_past(input);
    const double committed_at = commit ? commit->time() : seen.history.end;
    const Fetch* fetch = seen.last_fetch(input, committed_at);

    // A fetched record can still be jumped over, after a restart or a rebalance has dropped it.
    const Membership* rejoin = fetch ? seen.join_after(fetch->process(), fetch->time()) : nullptr;
    const auto lacks_record = [&](const SeenAction& it) {
        if (!fetch) return true;
        return it.process() != fetch->process() ? it.time() > fetch->time()
                                                : rejoin && it.time() > rejoin->time();
    };
    const auto* jump = first_of(lookups, [&](const auto& it) {
        return it.is_for(input) && it->offset > input.offset && it.time() < committed_at && lacks_record(it);
    });
    if (!jump) return {};

    const auto precedes_jump = [&](const auto& it) {
        return it.is_for(input) && it.process() == jump->process() && it.time() <= jump->time();
    };
    const auto is_out_of_range = [&](const Fetch& it) {
        return it.error == ErrorCode::offset_out_of_range && precedes_jump(it);
    };
    if (first_of(seen.failed_fetches, is_out_of_range)) return {Cause::reset_out_of_range, jump->time()};

    const auto* stored = last_of(seen.offset_fetches, precedes_jump);
    if (stored && stored->body->offset > input.offset) return {};
    if (stored && stored->body->offset < 0) {
        if (const Diagnosis changed = changed_group(seen)) return changed;
        return {Cause::reset_without_commit, jump->time()};
    }

    // Sarama compares its offset with the start of the log by itself, so no fetch fails.
    if (seen.has_intervention(History::Intervention::Kind::deleted_records))
        return likely(Cause::reset_out_of_range, jump->time());
    return {Cause::seek_to_end, jump->time()};
}

} // namespace

Diagnosis cause_of_jump(const Evidence& seen, const RecordPlace& input) {
    return find_jump_over(seen, followed_lookups(seen), input);
}

/// A client can look up the end after every fetch, so the history is searched only once for each new
/// position.
Diagnosis cause_of_any_jump(const Evidence& seen) {
    const std::vector<FollowedLookup> lookups = followed_lookups(seen);
    std::set<std::tuple<std::int32_t, std::string_view, std::int32_t, const Fetch*>> searched;

    for (const FollowedLookup& it : lookups) {
        if (!it.changes_position || it.time() < seen.history.steps.start || it->offset <= 0) continue;
        if (!searched.emplace(it.process(), it->topic, it->partition, it.next_fetch).second) continue;

        const RecordPlace last_record{it->topic, it->partition, it->offset - 1};
        if (const Diagnosis jump = find_jump_over(seen, lookups, last_record)) return jump;
    }
    return {};
}

Diagnosis find_seek_back(const Evidence& seen, std::int32_t process, const RecordPlace& partition,
                         double time) {
    const auto is_its_own = [&](const auto& it) {
        return it.process() == process && it.is_for(partition) && it.time() <= time;
    };

    const Fetch* previous = nullptr;
    const Fetch* after_seek = nullptr;
    double left_at = 0; // When it last fetched at its former position.
    for (const Fetch& it : seen.fetches) {
        if (!is_its_own(it)) continue;

        if (!previous || previous->body->next_offset != it->first_offset) {
            after_seek = &it;
            left_at = previous ? previous->time() : 0;
        }
        previous = &it;
    }
    if (!after_seek) return {};

    // The former owner of a partition can commit after the new one has looked up its offset.
    const Period moving{left_at, after_seek->sent()};
    const auto* stored = last_of(
        seen.offset_fetches, [&](const auto& it) { return is_its_own(it) && moving.contains(it.time()); });
    if (stored && stored->body->offset == after_seek->body->first_offset) return {};

    const Commit* commit = last_of(seen.commits, [&](const Commit& it) {
        return it->kind != activity::Commit::Kind::share && it.is_for(partition) &&
               it.time() < after_seek->sent();
    });
    if (!commit || commit->body->offset <= after_seek->body->first_offset) return {};
    return {Cause::seek_back, after_seek->time()};
}

Diagnosis cause_of_stale_offsets(const Evidence& seen) {
    if (seen.fetches.empty()) return {};
    if (const Diagnosis changed = changed_group(seen)) return changed;
    if (seen.has_lag() && commits_one_too_low(seen)) return {Cause::commit_too_low};

    const Commit* commit = backward_commit(seen);
    if (!commit) return {};

    const RecordPlace partition{commit->body->topic, commit->body->partition};
    const Diagnosis seek = find_seek_back(seen, commit->process(), partition, commit->time());
    return seek ? seek : Diagnosis{Cause::commit_backwards, commit->time()};
}

} // namespace scenarios::judging
