#include "analysis/commit_rates.h"

#include <algorithm>
#include <utility>

namespace api {
namespace {

/// Three times the default of auto.commit.interval.ms.
constexpr std::int64_t time_for_two_commits_ms = 15'000;

} // namespace

void CommitRates::sample(const std::map<GroupKey, GroupRow>& groups, std::int64_t now_ms) {
    std::erase_if(histories_, [&](const auto& entry) { return !groups.contains({entry.first}); });

    for (const auto& [key, group] : groups) {
        std::map<std::string, OffsetHistory>& topics = histories_[key.id];
        auto before = std::exchange(topics, {});

        for (auto at = group.offsets.begin(); at != group.offsets.end();) {
            const auto first = at;
            OffsetHistory::Sample now{now_ms};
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

    const OffsetHistory& history = topics->second.at(topic);
    if (const auto measured = history.rate(window_ms, now_ms)) return measured->per_second;

    const std::int64_t observed_ms = now_ms - history.first().time_ms;
    if (observed_ms < time_for_two_commits_ms) return std::nullopt;
    return history.growth_since(now_ms - window_ms - 1) * 1000 / static_cast<double>(observed_ms);
}

} // namespace api
