#include "api/analysis/progress.h"

#include <algorithm>

namespace api {

std::optional<std::int64_t> lag_of(const RowStore& rows, const GroupOffset& committed) {
    const auto found = rows.partitions.find({committed.topic, committed.partition});
    if (found == rows.partitions.end()) return std::nullopt;
    const std::int64_t end = found->second.high_watermark;
    return end - std::min(end, std::max<std::int64_t>(0, committed.offset));
}

std::optional<std::int64_t> lag_of(const RowStore& rows, const std::vector<GroupOffset>& committed,
                                   std::string_view topic) {
    std::optional<std::int64_t> sum;
    for (const GroupOffset& place : committed) {
        if (!topic.empty() && place.topic != topic) continue;
        if (const auto lag = lag_of(rows, place)) sum = sum.value_or(0) + *lag;
    }
    return sum;
}

std::optional<std::int64_t> lag_of(const RowStore& rows, const LoadGeneratorRow& generator) {
    const auto* plan = std::get_if<ConsumerPlan>(&generator.plan);
    if (!plan || generator.partitions.empty()) return std::nullopt;
    std::int64_t lag = 0;
    for (const AssignedPartition& assigned : generator.partitions) {
        const auto found = rows.partitions.find({assigned.topic, assigned.partition});
        if (found == rows.partitions.end()) continue;
        const PartitionRow& row = found->second;
        const std::int64_t first = plan->from_beginning ? row.log_start_offset : row.high_watermark;
        const std::int64_t next = assigned.position >= 0 ? assigned.position : first;
        lag += std::max<std::int64_t>(0, row.high_watermark - std::max(next, row.log_start_offset));
    }
    return lag;
}

bool is_stuck(const RowStore& rows, const LoadGeneratorRow& generator) {
    if (generator.state != LoadGeneratorState::running || generator.rate > 0) return false;
    if (const auto* reads = std::get_if<ConsumerPlan>(&generator.plan))
        return reads->delay_ms < 1000 && lag_of(rows, generator).value_or(0) > 0;
    return generator.sent > generator.acknowledged + generator.failed;
}

} // namespace api
