#include "kafka/client/scan/record_time.h"

#include "kafka/client/routing.h"
#include "kafka/client/scan/batch_scan.h"

#include <algorithm>

namespace client {
namespace {

constexpr std::int16_t max_fetch_by_name_version = 12; // later versions name topics by id

wire::FetchRequest single_batch_request(const std::string& topic_name, std::int32_t index,
                                        std::int64_t offset) {
    wire::FetchRequest request;
    request.min_bytes = 0; // Do not wait for new data.

    auto& topic = request.topics.emplace_back();
    topic.topic = topic_name;

    auto& partition = topic.partitions.emplace_back();
    partition.partition = index;
    partition.fetch_offset = offset;
    partition.partition_max_bytes = 1; // The first batch is still returned in full (KIP-74).
    return request;
}

} // namespace

Awaitable<std::optional<std::int64_t>> record_time(const ClusterClient& cluster, std::string topic,
                                                   std::int32_t partition, std::int64_t offset) {
    const std::shared_ptr<ClusterClient::State> state = cluster.state();
    const std::optional<std::int64_t> unknown;

    const auto leader = co_await state->leader_for_records(topic, partition);
    if (!leader) co_return unknown;
    const auto agreed = leader->connection->version_for(wire::FetchRequest::api);
    if (!agreed) co_return unknown;

    const wire::FetchRequest request = single_batch_request(topic, partition, offset);
    wire::FetchResponse response;
    const auto done =
        co_await leader->connection->call(request, response, std::min(*agreed, max_fetch_by_name_version));
    if (!done || response.responses.empty() || response.responses[0].partitions.empty()) co_return unknown;

    const auto& data = response.responses[0].partitions[0];
    if (data.error_code != 0) {
        state->invalidate_topic(topic); // The leader may have changed.
        co_return unknown;
    }

    ScanPosition position;
    position.partition = partition;
    position.next = offset;
    position.end = max_time_ms;

    const auto scan = scan_batches(data, ScanFilter(), position);
    if (!scan || scan->found.empty() || scan->found[0].timestamp_ms < 0) co_return unknown;
    co_return scan->found[0].timestamp_ms;
}

} // namespace client
