#include "analysis/progress.h"

#include <algorithm>
#include <limits>
#include <set>

namespace api {
namespace {

/// A generous estimate of the records that a topic has received since its end offsets were read.
double unreported_records(const RowStore& rows, const std::string& name) {
    const auto topic = rows.topics.find({name});
    if (topic == rows.topics.end()) return 0;

    std::int64_t max_age_ms = 5'000;
    if (const auto& external = rows.cluster.external; external && external->data.contains(DataKind::offsets))
        max_age_ms += 2 * external->data.at(DataKind::offsets).interval_ms;
    return topic->second.records_in_rate * static_cast<double>(max_age_ms) / 1000;
}

bool may_have_records(const RowStore& rows, const PartitionKey& key) {
    const auto found = rows.partitions.find(key);
    if (found == rows.partitions.end()) return false;

    const PartitionRow& row = found->second;
    return is_log_end_unknown(row) || row.high_watermark > row.log_start_offset;
}

/// An offline partition counts with its last reported end.
std::optional<std::int64_t> last_known_lag(const RowStore& rows, const LoadGeneratorRow& generator) {
    const auto* plan = std::get_if<ConsumerPlan>(&generator.plan);
    if (!plan || generator.partitions.empty()) return std::nullopt;

    std::int64_t lag = 0;
    for (const AssignedPartition& assigned : generator.partitions) {
        const auto found = rows.partitions.find({assigned.topic, assigned.partition});
        if (found == rows.partitions.end()) continue;
        const PartitionRow& row = found->second;
        if (row.offsets_unknown) return std::nullopt;

        const std::int64_t first = plan->from_beginning ? row.log_start_offset : row.high_watermark;
        const std::int64_t next = assigned.position >= 0 ? assigned.position : first;
        lag += std::max<std::int64_t>(0, row.high_watermark - std::max(next, row.log_start_offset));
    }

    return lag;
}

} // namespace

bool is_log_end_unknown(const PartitionRow& row) {
    const bool is_offline = row.leader < 0 && !row.replicas.empty();
    return row.offsets_unknown || is_offline;
}

void LagSum::add(std::optional<std::int64_t> lag) {
    is_partial_ |= !lag;
    if (!lag) return;

    // A broker can report any offset, so the sum saturates.
    const std::int64_t before = known_.value_or(0);
    known_ = before + std::min(*lag, std::numeric_limits<std::int64_t>::max() - before);
}

void LagSum::add(const LagSum& other) {
    is_partial_ |= other.is_partial_;
    if (other.known_) add(other.known_);
}

std::optional<std::int64_t> LagSum::records() const {
    return is_partial_ && known_ == 0 ? std::nullopt : known_;
}

std::optional<std::int64_t> lag_between(std::int64_t committed, std::int64_t end) {
    if (committed < 0 || committed > end) return std::nullopt;
    return end - committed;
}

std::optional<std::int64_t> lag_of(const RowStore& rows, const PartitionRow& partition,
                                   const GroupOffset& committed) {
    if (is_log_end_unknown(partition) || committed.state != CommitState::valid) return std::nullopt;

    const std::int64_t offset = committed.offset, end = partition.high_watermark;
    const bool is_end_outdated =
        offset > end && static_cast<double>(offset - end) <= unreported_records(rows, partition.key.topic);
    return lag_between(offset, is_end_outdated ? offset : end);
}

std::optional<std::int64_t> lag_of(const RowStore& rows, const GroupOffset& committed) {
    const auto found = rows.partitions.find({committed.topic, committed.partition});
    if (found == rows.partitions.end()) return std::nullopt;
    return lag_of(rows, found->second, committed);
}

LagSum lag_of(const RowStore& rows, const std::vector<GroupOffset>& committed, std::string_view topic) {
    LagSum sum;
    for (const GroupOffset& place : committed) {
        if (!topic.empty() && place.topic != topic) continue;

        const auto found = rows.partitions.find({place.topic, place.partition});
        if (found != rows.partitions.end()) sum.add(lag_of(rows, found->second, place));
    }
    return sum;
}

LagSum lag_of(const RowStore& rows, const Group& group, std::string_view topic) {
    LagSum sum = lag_of(rows, group.offsets, topic);
    if (group.details_unknown) sum.add(std::nullopt);

    std::set<PartitionKey> uncommitted;
    for (const GroupMember& member : group.members) {
        for (const GroupMember::Partition& assigned : member.partitions) {
            if (topic.empty() || assigned.topic == topic)
                uncommitted.insert({assigned.topic, assigned.partition});
        }
    }
    for (const GroupOffset& place : group.offsets) uncommitted.erase({place.topic, place.partition});

    for (const PartitionKey& key : uncommitted)
        if (may_have_records(rows, key)) sum.add(std::nullopt);
    return sum;
}

std::optional<std::int64_t> lag_of(const RowStore& rows, const LoadGeneratorRow& generator) {
    for (const AssignedPartition& assigned : generator.partitions) {
        const auto found = rows.partitions.find({assigned.topic, assigned.partition});
        if (found != rows.partitions.end() && is_log_end_unknown(found->second)) return std::nullopt;
    }

    return last_known_lag(rows, generator);
}

bool is_stuck(const RowStore& rows, const LoadGeneratorRow& generator) {
    if (generator.state != LoadGeneratorState::running || generator.rate > 0) return false;
    if (const auto* reads = std::get_if<ConsumerPlan>(&generator.plan))
        return reads->delay_ms < 1000 && last_known_lag(rows, generator).value_or(0) > 0;
    return generator.sent > generator.acknowledged + generator.failed;
}

} // namespace api
