#include "kafka/client/scan/record_time.h"

#include "kafka/client/admin/offsets.h"
#include "kafka/client/concurrently.h"
#include "kafka/client/routing.h"
#include "kafka/client/scan/batch_scan.h"

#include <algorithm>

namespace client {
namespace {

constexpr std::int16_t max_fetch_by_name_version = 12; // later versions name topics by id
constexpr std::size_t max_partitions_per_time_fetch = 2000;

/// The places without a result, and how far each has been read.
using PendingPlaces = std::map<RecordPlace, ScanPosition>;
/// Those of one request, which can name a partition only once.
using FetchedPlaces = std::map<ClusterClient::TopicPartition, PendingPlaces::iterator>;

wire::FetchRequest next_batches_request(const FetchedPlaces& places, std::int32_t partition_bytes) {
    wire::FetchRequest request;
    request.min_bytes = 0; // Do not wait for new data.
    request.max_bytes = 8 << 20;
    request.isolation_level = 1; // read_committed

    for (const auto& [key, place] : places) {
        if (request.topics.empty() || request.topics.back().topic != key.first)
            request.topics.emplace_back().topic = key.first;

        auto& partition = request.topics.back().partitions.emplace_back();
        partition.partition = key.second;
        partition.fetch_offset = place->second.next;
        partition.partition_max_bytes = partition_bytes;
    }
    return request;
}

/// Returns whether the place needs no further request.
bool take_timestamp(const wire::FetchResponse::PartitionData& data, const RecordPlace& place,
                    ScanPosition& position, RecordTimestamps& times) {
    if (data.error_code != 0) return true;

    ScanFilter filter;
    filter.read_committed = true;
    position.end = data.last_stable_offset >= 0 ? data.last_stable_offset : data.high_watermark;
    FetchedBatches fetched = FetchedBatches::of(data);
    auto scan = scan_batches(fetched, filter, position);
    while (scan && scan->found.empty() && !scan->is_complete) scan = scan_batches(fetched, filter, position);
    if (!scan) return true;

    if (!scan->found.empty())
        times[place] = scan->found.front().timestamp_ms;
    else if (position.done())
        times[place] = std::nullopt;
    return times.contains(place);
}

/// Only the first batch of a response may exceed its limit (KIP-74). So the first request finds the small
/// batches, and each further one allows larger ones, and goes on behind markers and aborted records.
Awaitable<void> read_timestamps_at(ClusterClient::State& state, net::Endpoint endpoint,
                                   std::vector<RecordPlace> places, RecordTimestamps& times) {
    constexpr int max_idle_requests = 16;
    constexpr std::int32_t min_partition_bytes = 4096, max_partition_bytes = 1 << 20;

    const auto leader = co_await state.record_connection(endpoint);
    if (!leader) co_return;
    const auto agreed = (*leader)->version_for(wire::FetchRequest::api);
    if (!agreed) co_return;
    const std::int16_t version = std::min(*agreed, max_fetch_by_name_version);

    PendingPlaces pending;
    for (const RecordPlace& place : places) pending[place].next = place.second;

    std::int32_t partition_bytes = min_partition_bytes;
    for (int idle = 0; idle < max_idle_requests && !pending.empty();) {
        FetchedPlaces fetched;
        for (auto at = pending.begin(); at != pending.end(); ++at)
            if (fetched.size() < max_partitions_per_time_fetch) fetched.emplace(at->first.first, at);

        const wire::FetchRequest request = next_batches_request(fetched, partition_bytes);
        wire::FetchResponse response;
        const auto done = co_await (*leader)->call(request, response, version);
        if (!done) co_return;

        const std::size_t pending_before = pending.size(), asked = fetched.size();
        for (const auto& topic : response.responses) {
            for (const auto& data : topic.partitions) {
                const auto node = fetched.extract({topic.topic, data.partition_index});
                if (node && take_timestamp(data, node.mapped()->first, node.mapped()->second, times))
                    pending.erase(node.mapped());
            }
        }

        if (pending.size() == pending_before) ++idle;
        const bool are_batches_larger =
            pending_before - pending.size() <= std::max<std::size_t>(1, asked / 100);
        if (are_batches_larger) partition_bytes = std::min(4 * partition_bytes, max_partition_bytes);
    }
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

    co_return times;
}

} // namespace client
