#pragma once
// Measures every consumer group of a local or an external cluster, and turns the results into points. No
// clock or I/O; one thread.

#include "analysis/group_meter.h"
#include "api/commands/metric_commands.h"

#include <span>

namespace metrics {

class GroupMetrics {
public:
    /// Call once per second, with the groups sorted by ID. It forgets the others.
    void tick(std::span<const api::GroupRow* const> groups, const api::LogRanges& logs, std::int64_t now_ms);
    void append_to(std::vector<api::Point>& points) const;

    /// Null for a group that the last tick did not have.
    const api::GroupProgress* find(const std::string& id) const;
    api::GroupProgressResponse describe(const api::DescribeGroupProgress& request) const;

private:
    std::map<std::string, api::GroupMeter> meters_;
    std::vector<api::GroupProgress> progress_; ///< Sorted by ID.
};

} // namespace metrics
