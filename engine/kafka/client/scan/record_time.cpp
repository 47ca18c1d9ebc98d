#include "kafka/client/scan/record_time.h"

#include "kafka/client/admin/offsets.h"
#include "kafka/client/concurrently.h"
#include "kafka/client/routing.h"
#include "kafka/client/scan/batch_scan.h"

#include <algorithm>

namespace client {
namespace {

constexpr std::int16_t max_fetch_by_name_version = 12; // later versions name topics by id
constexpr std::int32_t small_batch_bytes = 4096;
constexpr std::size_t max_partitions_per_time_fetch = 2000;

using FetchOffsets = std::map<ClusterClient::TopicPartition, std::int64_t>;

wire::FetchRequest first_batches_request(const FetchOffsets& offsets) {
    wire::FetchRequest request;
    request.min_bytes = 0; // Do not wait for new data.

    for (const auto& [key, offset] : offsets) {
        if (request.topics.empty() || request.topics.back().topic != key.first)
            request.topics.emplace_back().topic = key.first;

        auto& partition = request.topics.back().partitions.emplace_back();
        partition.partition = key.second;
        partition.fetch_offset = offset;
        partition.partition_max_bytes = offsets.size() == 1 ? 1 : small_batch_bytes;
    }
    return request;
}

/// Adds what one request finds to `times`, and -1 for a place that another request cannot help.
Awaitable<void> fetch_timestamps(Connection& leader, FetchOffsets offsets, RecordTimestamps& times) {
    const auto agreed = leader.version_for(wire::FetchRequest::api);
    if (!agreed) co_return;

    const wire::FetchRequest request = first_batches_request(offsets);
    wire::FetchResponse response;
    const auto done = co_await leader.call(request, response, std::min(*agreed, max_fetch_by_name_version));
    if (!done) co_return;

    for (const auto& topic : response.responses) {
        for (const auto& data : topic.partitions) {
            const auto asked = offsets.find({topic.topic, data.partition_index});
            if (asked == offsets.end()) continue;
            if (data.error_code != 0 || asked->second >= data.high_watermark) {
                times[*asked] = -1;
                continue;
            }

            ScanPosition position;
            position.partition = data.partition_index;
            position.next = asked->second;
            position.end = max_time_ms;

            const auto scan = scan_batches(data, ScanFilter(), position);
            if (scan && !scan->found.empty()) times[*asked] = scan->found[0].timestamp_ms;
        }
    }
}

/// Only the first batch of a response may exceed its limit (KIP-74), and a request names a partition once.
/// So one request finds the small batches, and each remaining place gets its own.
Awaitable<void> read_timestamps_at(ClusterClient::State& state, net::Endpoint endpoint,
                                   std::vector<RecordPlace> places, RecordTimestamps& times) {
    const auto leader = co_await state.pooled_connection(state.record_connections, endpoint);
    if (!leader) co_return;

    FetchOffsets together;
    for (const RecordPlace& place : places)
        if (together.size() < max_partitions_per_time_fetch) together.insert(place);
    if (together.size() > 1) co_await fetch_timestamps(**leader, together, times);

    std::vector<Awaitable<void>> fetches;
    for (const RecordPlace& place : places)
        if (!times.contains(place)) fetches.push_back(fetch_timestamps(**leader, {place}, times));
    co_await run_concurrently(std::move(fetches));
}

} // namespace

Awaitable<RecordTimestamps> read_timestamps(const ClusterClient& cluster, std::set<RecordPlace> places) {
    const std::shared_ptr<ClusterClient::State> state = cluster.state();
    PartitionSet partitions;
    for (const RecordPlace& place : places) partitions.insert(place.first);

    RecordTimestamps times;
    const auto leaders = co_await find_leaders(state, std::move(partitions));
    if (!leaders) co_return times;

    std::vector<Awaitable<void>> reads;
    for (const auto& [leader, led] : leaders->by_leader) {
        std::vector<RecordPlace> at_leader;
        for (const RecordPlace& place : places)
            if (led.contains(place.first)) at_leader.push_back(place);
        reads.push_back(read_timestamps_at(*state, leader, std::move(at_leader), times));
    }
    co_await run_concurrently(std::move(reads));

    std::erase_if(times, [](const auto& entry) { return entry.second < 0; });
    co_return times;
}

} // namespace client
