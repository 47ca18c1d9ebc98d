// AlterReplicaLogDirs (API 34) and DescribeLogDirs (35). Each broker has one log directory. Source: KIP-113.

#include "kafka/wire/messages/admin/log_dirs.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/handlers/handlers.h"
#include "kafka/broker/replication/replica_manager.h"
#include "kafka/node/codes.h"
#include "kafka/storage/log_dir.h"
#include "kafka/wire/messages/replica_dirs.h"

#include <algorithm>
#include <map>
#include <set>

namespace broker {
namespace {

using kafka::ErrorCode;

/// Only validates the move: a replica is either in the only directory or not on this broker.
ErrorCode validate_replica_move(BrokerContext& broker, const std::string& path, const std::string& topic,
                                std::int32_t index) {
    if (path != broker.config().folder.string()) return ErrorCode::log_dir_not_found;
    if (broker.replicas().cordoned()) return ErrorCode::invalid_replica_assignment;
    const metadata::TopicInfo* info = broker.image().topic(std::string_view(topic));
    if (!info || index < 0 || static_cast<std::size_t>(index) >= info->partitions.size())
        return ErrorCode::unknown_topic_or_partition;
    return broker.replicas().partitions().contains({info->id, index}) ? ErrorCode::none
                                                                      : ErrorCode::replica_not_available;
}

/// The space of the broker's volume, of which the host's other files use nothing. A host with less room
/// makes the volume smaller, in steps, so that its size does not change with every write.
platform::Space volume_space_of(BrokerContext& broker, platform::Space host) {
    constexpr std::uint64_t step = std::uint64_t{64} << 20U;
    const auto size = static_cast<std::uint64_t>(broker.config().volumes->size(broker.config().id));
    if (size == 0) return host;

    std::uint64_t used = 0;
    for (const auto& [key, partition] : broker.replicas().partitions())
        used += static_cast<std::uint64_t>(partition->size());
    const std::uint64_t capacity = std::min<std::uint64_t>(size, (used + host.free) / step * step);

    platform::Space volume;
    volume.total = std::max(capacity, step); // Clients take 0 for unknown.
    volume.free = capacity - std::min(used, capacity);
    return volume;
}

} // namespace

void handle_alter_replica_log_dirs(BrokerContext& broker, node::Request request) {
    wire::AlterReplicaLogDirsRequest body;
    if (!request.read(body)) return;

    wire::AlterReplicaLogDirsResponse response;
    const ErrorCode authz_error = broker.access().authorize_cluster(request, wire::AclOperation::alter);

    for (const auto& dir : body.dirs) {
        for (const auto& topic : dir.topics) {
            auto& topic_result = response.results.emplace_back();
            topic_result.topic_name = topic.name;

            for (const std::int32_t index : topic.partitions) {
                auto& partition = topic_result.partitions.emplace_back();
                partition.partition_index = index;
                partition.error_code =
                    node::to_wire(authz_error == ErrorCode::none
                                      ? validate_replica_move(broker, dir.path, topic.name, index)
                                      : authz_error);
            }
        }
    }

    request.reply(response);
}

void handle_describe_log_dirs(BrokerContext& broker, node::Request request) {
    wire::DescribeLogDirsRequest body;
    if (!request.read(body)) return;

    if (const ErrorCode authz_error =
            broker.access().authorize_cluster(request, wire::AclOperation::describe);
        authz_error != ErrorCode::none) {
        wire::DescribeLogDirsResponse refused;
        refused.error_code = node::to_wire(authz_error);
        return request.reply(refused);
    }

    std::set<std::pair<std::string, std::int32_t>> requested;
    if (body.topics) {
        for (const auto& topic : *body.topics)
            for (const std::int32_t partition : topic.partitions) requested.emplace(topic.topic, partition);
    }

    wire::DescribeLogDirsResponse response;
    auto& dir = response.results.emplace_back();
    dir.log_dir = broker.config().folder.string();
    dir.is_cordoned = broker.replicas().cordoned();

    if (const auto space = broker.replicas().log_dir().space()) {
        const platform::Space volume = volume_space_of(broker, *space);
        dir.total_bytes = static_cast<std::int64_t>(volume.total);
        dir.usable_bytes = static_cast<std::int64_t>(volume.free);
    } else {
        dir.error_code = node::to_wire(space.error().code);
    }

    std::map<std::string, std::map<std::int32_t, std::int64_t>> sizes;
    for (const auto& [key, partition] : broker.replicas().partitions()) {
        const auto& name = partition->name();
        if (body.topics && !requested.contains({name.topic, name.partition.value})) continue;
        sizes[name.topic][name.partition.value] = partition->size();
    }

    for (const auto& [topic, partitions] : sizes) {
        auto& described = dir.topics.emplace_back();
        described.name = topic;
        for (const auto& [index, size] : partitions) {
            auto& row = described.partitions.emplace_back();
            row.partition_index = index;
            row.partition_size = size;
        }
    }

    request.reply(response);
}

} // namespace broker
