#include "metrics/refetch_history.h"

#include "api/rows/group_rows.h"

#include <algorithm>

namespace metrics {

void RefetchHistory::take(const Sample& sample) {
    for (const auto& [name, client] : sample.clients)
        if (!client.fetched.empty()) fetched_.emplace_back(name, client.fetched);
}

void RefetchHistory::tick(const std::vector<api::GroupRow>& groups, const GroupsOfClient& groups_of,
                          std::int64_t now_ms) {
    std::erase_if(groups_, [&](const auto& entry) {
        const bool is_gone = !std::ranges::binary_search(groups, entry.first, {}, &api::GroupRow::id);
        if (is_gone) positions_ -= entry.second.positions.size();
        return is_gone;
    });

    struct Fetch {
        Group* group;
        const std::string* topic;
        const FetchedRange* range;
    };
    std::vector<Fetch> fetches;

    for (const auto& [client, flows] : fetched_) {
        const std::vector<std::string> ids = groups_of(client);
        if (ids.size() != 1) {
            for (const std::string& id : ids) groups_[id].complete_since_ms = now_ms;
            continue;
        }

        Group& group = groups_[ids.front()];
        for (const auto& [topic, flow] : flows) {
            for (const auto& [partition, ranges] : flow.ranges) {
                for (const FetchedRange& range : ranges) {
                    fetches.push_back({&group, &topic, &range});
                }
            }
        }
    }

    // The last fetch of one member and the first of the next can be in the same second.
    std::ranges::sort(fetches, {}, [](const Fetch& it) { return it.range->began; });
    for (const Fetch& fetch : fetches) add(*fetch.group, *fetch.topic, *fetch.range, now_ms);
    fetched_.clear();
}

void RefetchHistory::add(Group& group, const std::string& topic, const FetchedRange& range,
                         std::int64_t now_ms) {
    const api::PartitionKey key{topic, range.partition};
    if (positions_ == max_positions && !group.positions.contains(key)) {
        group.complete_since_ms = now_ms;
        return;
    }

    const auto [position, is_new] = group.positions.try_emplace(key, range.from);
    if (is_new) ++positions_;
    const std::int64_t again = std::exchange(position->second, range.to) - range.from;
    if (again <= 0) return;

    if (group.refetches.empty() || group.refetches.back().time_ms != now_ms)
        group.refetches.push_back({now_ms});
    group.refetches.back().records += again;

    if (group.refetches.size() <= max_refetches) return;
    group.complete_since_ms = std::max(group.complete_since_ms, group.refetches.front().time_ms);
    group.refetches.pop_front();
}

void RefetchHistory::describe(const std::string& group, api::GroupProgressResponse& response) const {
    const auto found = groups_.find(group);
    if (found == groups_.end()) return;

    response.refetches.assign(found->second.refetches.begin(), found->second.refetches.end());
    response.refetches_since_ms = found->second.complete_since_ms;
}

} // namespace metrics
