#include "kafka/client/admin/log_sizes.h"

#include "kafka/client/admin/reassignments.h"
#include "kafka/client/concurrently.h"
#include "kafka/wire/messages/admin/log_dirs.h"

namespace client {
namespace {

using LogSizes = std::map<ClusterClient::TopicPartition, std::int64_t>;

Awaitable<void> add_log_sizes(const ClusterClient& cluster, std::int32_t broker,
                              const wire::DescribeLogDirsRequest& request, LogSizes& sizes) {
    wire::DescribeLogDirsResponse response;
    const auto done = co_await call_broker(cluster, broker, request, response);
    if (!done) co_return;

    for (const auto& directory : response.results) {
        for (const auto& topic : directory.topics) {
            for (const auto& log : topic.partitions)
                if (!log.is_future_key) sizes[{topic.name, log.partition_index}] = log.partition_size;
        }
    }
}

} // namespace

Awaitable<LogSizes> leader_log_sizes(const ClusterClient& cluster, std::vector<Topic> topics) {
    std::map<std::int32_t, wire::DescribeLogDirsRequest> requests;
    for (const Topic& topic : topics) {
        for (const Partition& partition : topic.partitions) {
            if (partition.leader < 0) continue;

            auto& listed = requests[partition.leader].topics;
            if (!listed) listed.emplace();
            if (listed->empty() || listed->back().topic != topic.name)
                listed->emplace_back().topic = topic.name;
            listed->back().partitions.push_back(partition.index);
        }
    }

    LogSizes sizes;
    std::vector<Awaitable<void>> reads;
    for (const auto& [broker, request] : requests)
        reads.push_back(add_log_sizes(cluster, broker, request, sizes));
    co_await run_concurrently(std::move(reads));
    co_return sizes;
}

} // namespace client
