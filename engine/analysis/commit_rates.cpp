#include "analysis/commit_rates.h"

#include <algorithm>
#include <utility>

namespace api {
namespace {

constexpr std::size_t max_commits = 128;
/// Three times the default of auto.commit.interval.ms.
constexpr std::int64_t time_for_two_commits_ms = 15'000;

} // namespace

void CommitRates::History::add(std::size_t partition_count, Commit now) {
    const Commit last = commits.empty() ? first : commits.back();
    if (partition_count != partitions || now.offsets < last.offsets || now.time_ms < last.time_ms) {
        *this = {partition_count, now, {}};
        return;
    }

    if (now.offsets == last.offsets) return;
    if (commits.size() == max_commits) {
        // Dropping the commit with the closest neighbors, relative to its age, keeps every window accurate.
        const auto gap = [&](std::size_t i) {
            return static_cast<double>(commits[i + 1].time_ms - commits[i - 1].time_ms) /
                   static_cast<double>(now.time_ms - commits[i].time_ms + 1);
        };

        std::size_t densest = 1;
        for (std::size_t i = 2; i + 1 < commits.size(); ++i)
            if (gap(i) < gap(densest)) densest = i;
        commits.erase(commits.begin() + static_cast<std::ptrdiff_t>(densest));
    }

    commits.push_back(now);
}

void CommitRates::sample(const std::map<GroupKey, GroupRow>& groups, std::int64_t now_ms) {
    std::erase_if(histories_, [&](const auto& entry) { return !groups.contains({entry.first}); });

    for (const auto& [key, group] : groups) {
        std::map<std::string, History>& topics = histories_[key.id];
        auto before = std::exchange(topics, {});

        for (auto at = group.offsets.begin(); at != group.offsets.end();) {
            const auto first = at;
            Commit now{now_ms};
            for (; at != group.offsets.end() && at->topic == first->topic; ++at)
                now.offsets += static_cast<double>(at->offset);

            const auto history =
                topics.insert(topics.end(), before.extract(before.try_emplace(first->topic).first));
            history->second.add(static_cast<std::size_t>(at - first), now);
        }
    }
}

std::optional<double> CommitRates::rate(const std::string& group, const std::string& topic,
                                        std::int64_t window_ms, std::int64_t now_ms) const {
    const auto topics = histories_.find(group);
    if (topics == histories_.end() || !topics->second.contains(topic)) return std::nullopt;

    const History& history = topics->second.at(topic);
    const std::vector<Commit>& commits = history.commits;

    const auto per_second = [](double records, std::int64_t ms) {
        return records * 1000 / static_cast<double>(std::max<std::int64_t>(ms, 1000));
    };

    const std::int64_t start_ms = now_ms - window_ms, observed_ms = now_ms - history.first.time_ms;
    if (commits.size() < 2) {
        if (observed_ms < time_for_two_commits_ms) return std::nullopt;
        if (commits.empty() || commits[0].time_ms < start_ms) return 0;
        return per_second(commits[0].offsets - history.first.offsets, observed_ms);
    }

    // Silence counts only when a commit is overdue. A single pause does not establish a commit interval.
    const auto last = commits.end() - 1;
    const std::int64_t interval_ms =
        std::min(last->time_ms - last[-1].time_ms,
                 commits.size() > 2 ? last[-1].time_ms - last[-2].time_ms : window_ms);
    if (now_ms - last->time_ms > std::max(window_ms, 2 * interval_ms)) return 0;

    const auto from = std::ranges::lower_bound(commits.begin(), last - 1, start_ms, {}, &Commit::time_ms);
    return per_second(last->offsets - from->offsets,
                      std::max(last->time_ms, now_ms - interval_ms) - from->time_ms);
}

} // namespace api
