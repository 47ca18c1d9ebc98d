#include "metrics/group_metrics.h"

#include <algorithm>
#include <utility>

namespace metrics {

void GroupMetrics::tick(std::span<const api::GroupRow* const> groups, const api::LogRanges& logs,
                        std::int64_t now_ms) {
    progress_.clear();
    if (groups.empty()) return; // The meters outlast a poll that is late.

    auto before = std::exchange(meters_, {});
    for (const api::GroupRow* row : groups) {
        const auto meter = meters_.insert(meters_.end(), before.extract(before.try_emplace(row->id).first));
        progress_.push_back(meter->second.observe(*row, logs, now_ms));
    }
}

void GroupMetrics::append_to(std::vector<api::Point>& points) const {
    for (const api::GroupProgress& group : progress_) {
        const auto add = [&](const char* metric, std::optional<double> value) {
            if (value) points.push_back({{.metric = metric, .group = group.id}, *value});
        };

        add("GroupLag", group.lag);
        if (group.state == api::GroupState::stopped) continue; // Many of a cluster's groups are.
        add("GroupReadPerSec", group.read_rate);
        add("GroupWrittenPerSec", group.write_rate);
        add("GroupCatchUpTime", group.catch_up_seconds);
    }
}

const api::GroupProgress* GroupMetrics::find(const std::string& id) const {
    const auto found = std::ranges::lower_bound(progress_, id, {}, &api::GroupProgress::id);
    return found != progress_.end() && found->id == id ? &*found : nullptr;
}

api::GroupProgressResponse GroupMetrics::describe(const api::DescribeGroupProgress& request) const {
    if (request.id.empty()) return {progress_};

    const api::GroupProgress* group = find(request.id);
    return group ? api::GroupProgressResponse{{*group}} : api::GroupProgressResponse();
}

} // namespace metrics
