#include "kafka/client/scan/record_times.h"

#include <algorithm>
#include <limits>

namespace client {
namespace {

using TopicOffsets = std::vector<PartitionOffset>;

/// Sums the offsets, using the end offset where the lookup found no record.
std::int64_t sum_of(const TopicOffsets& offsets, const TopicOffsets& ends) {
    std::int64_t sum = 0;
    for (std::size_t i = 0; i < std::min(offsets.size(), ends.size()); ++i)
        sum += offsets[i].offset < 0 ? ends[i].offset : std::min(offsets[i].offset, ends[i].offset);
    return sum;
}

std::int64_t largest_timestamp_of(const TopicOffsets& offsets) {
    std::int64_t largest = -1;
    for (const PartitionOffset& entry : offsets) largest = std::max(largest, entry.timestamp);
    return largest;
}

/// `known` is the timestamp of some record. Before Kafka 3.0, the largest one is found by bisection.
Awaitable<base::Result<std::int64_t>> find_largest_timestamp(ClusterClient& client, const std::string& topic,
                                                             const std::vector<std::int32_t>& partitions,
                                                             std::int64_t known) {
    const auto direct = co_await client.list_offsets(topic, partitions, max_timestamp);
    if (direct) co_return largest_timestamp_of(*direct);
    if (direct.error().code != kafka::ErrorCode::unsupported_version) co_return direct.error();

    std::int64_t beyond = std::int64_t{1} << 43; // The year 2248.
    while (known >= 0 && beyond - known > 1) {
        const std::int64_t middle = known + (beyond - known) / 2;
        const auto found = co_await client.list_offsets(topic, partitions, middle);
        if (!found) co_return found.error();
        if (largest_timestamp_of(*found) < middle)
            beyond = middle;
        else
            known = largest_timestamp_of(*found);
    }

    co_return known;
}

} // namespace

Awaitable<base::Result<RecordTimes>> count_by_time(ClusterClient& client, std::string topic,
                                                   std::vector<std::int32_t> partitions, std::int32_t parts) {
    RecordTimes times;
    const auto ends = co_await client.list_offsets(topic, partitions, latest);
    if (!ends) co_return ends.error();
    const auto first = co_await client.list_offsets(topic, partitions, 0);
    if (!first) co_return first.error();
    const auto last =
        co_await find_largest_timestamp(client, topic, partitions, largest_timestamp_of(*first));
    if (!last) co_return last.error();

    times.from_ms = std::numeric_limits<std::int64_t>::max();
    for (const PartitionOffset& entry : *first)
        if (entry.timestamp >= 0) times.from_ms = std::min(times.from_ms, entry.timestamp);
    times.to_ms = std::max(times.to_ms, *last);
    if (times.from_ms > times.to_ms) co_return RecordTimes();

    std::int64_t before = sum_of(*first, *ends);
    for (std::int32_t part = 1; part <= parts; ++part) {
        // The last bucket absorbs the remainder.
        const std::int64_t edge = times.from_ms + (times.to_ms - times.from_ms) / parts * part;

        TopicOffsets here;
        if (part < parts) {
            auto listed = co_await client.list_offsets(topic, partitions, edge);
            if (!listed) co_return listed.error();
            here = std::move(*listed);
        }

        const std::int64_t upto = part < parts ? sum_of(here, *ends) : sum_of(*ends, *ends);
        times.counts.push_back(std::max<std::int64_t>(0, upto - before));
        before = std::max(before, upto);
    }

    co_return times;
}

} // namespace client
