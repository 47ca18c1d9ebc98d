#include "session/admin/plans/cluster_reader.h"

#include "api/rows/internal.h"
#include "kafka/client/admin/bulk.h"
#include "kafka/client/admin/topics.h"
#include "kafka/client/concurrently.h"

#include <algorithm>

namespace admin {
namespace {

constexpr std::int64_t full_read_interval_ms = 60'000, size_read_interval_ms = 1'000;

/// The controller's list overrides the replicas in a broker's metadata, so that the three lists agree.
api::Placement assignments_of(const client::Metadata& metadata, const client::OngoingReassignments& ongoing) {
    api::Placement placement;
    placement.has_rates = false;
    for (const client::Node& node : metadata.nodes)
        placement.brokers.push_back({.id = node.id, .az = node.rack.value_or("")});
    std::ranges::sort(placement.brokers, {}, &api::Placement::Broker::id);

    for (const client::Topic& topic : metadata.topics) {
        for (const client::Partition& listed : topic.partitions) {
            api::Placement::Partition& partition = placement.partitions.emplace_back();
            partition.key = {topic.name, listed.index};
            partition.topic_id = topic.id;
            partition.is_internal = topic.internal || api::is_internal_topic(topic.name);
            partition.leader = listed.leader;
            partition.replicas = listed.replicas;
            partition.isr = listed.isr;

            const auto move = ongoing.find({topic.name, listed.index});
            if (move == ongoing.end()) continue;
            partition.replicas = move->second.replicas;
            partition.adding = move->second.adding;
            partition.removing = move->second.removing;
        }
    }

    std::ranges::sort(placement.partitions, {}, &api::Placement::Partition::key);
    return placement;
}

} // namespace

client::Awaitable<base::Result<api::Placement>> read_assignments(client::ClusterClient& client) {
    // The list comes first, so that the metadata is likely to show the end of a move that is not listed.
    const auto ongoing = co_await client::list_reassignments(client);
    if (!ongoing) co_return ongoing.error();
    const std::optional<std::vector<std::string>> all_topics;
    const auto metadata = co_await client.metadata(all_topics);
    if (!metadata) co_return metadata.error();

    co_return assignments_of(*metadata, *ongoing);
}

client::Awaitable<base::Result<ClusterObservation>>
ClusterReader::read(client::ClusterClient& client, const api::ClusterPlan& plan, std::int64_t now_ms) {
    const bool reads_all = now_ms >= next_full_read_ms_;
    if (reads_all) {
        const auto settings = co_await read_settings(client, plan);
        if (!settings) co_return settings.error();
    }

    auto assignments = co_await read_assignments(client);
    if (!assignments) co_return assignments.error();
    api::Placement placement = std::move(*assignments);
    update_brokers(placement);

    SizeQueries queries;
    const auto query = [&](const api::Placement::Partition& partition, std::vector<std::int32_t> brokers) {
        brokers.push_back(partition.leader);
        for (const std::int32_t id : brokers)
            queries[id].emplace(partition.key.topic, partition.key.partition);
    };
    if (reads_all) {
        next_full_read_ms_ = now_ms + full_read_interval_ms;
        for (const api::PartitionMove& move : plan.moves)
            if (const auto* partition = placement.find_partition(move.key)) query(*partition, move.to);
    }
    if (now_ms >= next_size_read_ms_) {
        next_size_read_ms_ = now_ms + size_read_interval_ms;
        for (const api::Placement::Partition& partition : placement.partitions)
            if (!partition.adding.empty()) query(partition, partition.adding);
    }

    co_await read_sizes(client, queries);
    co_return complete(std::move(placement));
}

client::Awaitable<base::Result<>> ClusterReader::read_settings(client::ClusterClient& client,
                                                               const api::ClusterPlan& plan) {
    std::vector<std::string> topics;
    for (const api::PartitionMove& move : plan.moves) topics.push_back(move.key.topic);
    const std::vector<std::string> keys(1, "min.insync.replicas");
    const auto described = co_await client::describe_topic_configs(client, topics, keys);
    if (!described) co_return described.error();

    min_isr_by_topic_.clear();
    for (const auto& [topic, configs] : *described) {
        if (!configs) continue;
        for (const client::TopicConfig& config : *configs) {
            if (config.name == keys.front() && config.value) {
                min_isr_by_topic_[topic] = std::atoi(config.value->c_str());
            }
        }
    }

    const auto registered = co_await client::list_registered_brokers(client);
    if (!registered) co_return registered.error();
    for (const client::Node& node : *registered) brokers_[node.id].az = node.rack.value_or("");
    co_return base::Result<>();
}

void ClusterReader::update_brokers(const api::Placement& assignments) {
    for (const api::Placement::Partition& partition : assignments.partitions)
        for (const std::int32_t id : partition.replicas) brokers_.try_emplace(id);

    for (auto& [id, broker] : brokers_) broker.is_live = false;
    for (const api::Placement::Broker& live : assignments.brokers) {
        brokers_[live.id].az = live.az;
        brokers_[live.id].is_live = true;
    }
}

client::Awaitable<void> ClusterReader::read_sizes(client::ClusterClient& client, const SizeQueries& queries) {
    std::vector<std::int32_t> asked;
    std::vector<client::Awaitable<base::Result<client::LogSizes>>> requests;
    for (const auto& [id, partitions] : queries) {
        if (!brokers_.contains(id) || !brokers_[id].is_live) continue;
        asked.push_back(id);
        requests.push_back(client::describe_log_sizes(client, id, partitions));
    }
    const auto responses = co_await client::collect_concurrently(std::move(requests));

    for (std::size_t index = 0; index < asked.size(); ++index) {
        const std::int32_t id = asked[index];
        const base::Result<client::LogSizes>& logs = responses[index];
        if (!logs) {
            // Metadata lists a dead broker until its session expires.
            if (kafka::retriable(logs.error().code)) brokers_[id].is_live = false;
            continue;
        }

        brokers_[id].disk_size = logs->disk_size;
        brokers_[id].disk_used = logs->disk_used;
        for (const auto& [partition, size] : logs->by_partition)
            replica_sizes_[{partition.first, partition.second}][id] = size;
    }
}

ClusterObservation ClusterReader::complete(api::Placement placement) const {
    ClusterObservation cluster;
    std::map<std::int32_t, std::int64_t> incoming_bytes;

    for (api::Placement::Partition& partition : placement.partitions) {
        if (const auto minimum = min_isr_by_topic_.find(partition.key.topic);
            minimum != min_isr_by_topic_.end())
            partition.min_insync_replicas = minimum->second;

        const auto found = replica_sizes_.find(partition.key);
        if (found == replica_sizes_.end()) continue;
        const std::map<std::int32_t, std::int64_t>& sizes = found->second;

        // A new leader may not have been asked yet.
        const std::int64_t size =
            sizes.contains(partition.leader) ? sizes.at(partition.leader) : sizes.begin()->second;
        partition.size = size;

        for (const std::int32_t id : partition.adding) {
            const std::int64_t present = sizes.contains(id) ? std::min(sizes.at(id), size) : 0;
            const double fraction = size == 0 ? 1 : static_cast<double>(present) / static_cast<double>(size);
            cluster.copied[partition.key] += fraction / static_cast<double>(partition.adding.size());
            incoming_bytes[id] = std::min(incoming_bytes[id] + size - present, client::LogSizes::max_bytes);
        }
    }

    placement.brokers.clear();
    for (const auto& [id, known] : brokers_) {
        api::Placement::Broker& broker = placement.brokers.emplace_back(known);
        broker.id = id;
        broker.incoming_bytes = incoming_bytes[id];
    }

    cluster.placement = std::move(placement);
    return cluster;
}

} // namespace admin
