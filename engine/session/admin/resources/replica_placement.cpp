#include "session/admin/resources/replica_placement.h"

#include "api/documents/placement.h"
#include "kafka/client/admin/bulk.h"
#include "kafka/client/admin/coordinator_topics.h"
#include "kafka/client/admin/reassignments.h"
#include "session/admin/awaitables.h"

#include <algorithm>
#include <fmt/format.h>

namespace admin {

using client::Awaitable;

namespace {

/// Metadata lists the old and the new replicas of a moving partition together, and in the new order.
std::vector<std::int32_t> replicas_before(const client::OngoingReassignment& move, std::int32_t leader) {
    std::vector<std::int32_t> replicas = move.replicas;
    std::erase_if(replicas, [&](std::int32_t id) { return std::ranges::contains(move.adding, id); });
    std::ranges::stable_partition(replicas, [leader](std::int32_t id) { return id == leader; });
    return replicas;
}

/// The controller is asked only if a replica is out of sync, because a reassignment ends when none is.
Awaitable<client::OngoingReassignments> read_moves(const client::ClusterClient& client,
                                                   const client::Metadata& metadata,
                                                   api::PlacementStatus& status) {
    const auto lags = [](const client::Partition& it) { return it.isr.size() < it.replicas.size(); };
    const auto has_lag = [&](const client::Topic& it) { return std::ranges::any_of(it.partitions, lags); };
    if (std::ranges::none_of(metadata.topics, has_lag)) co_return client::OngoingReassignments();

    auto moves = co_await client::try_list_reassignments(client);
    if (moves) co_return std::move(*moves);

    status.unread.push_back(fmt::format("The reassignments cannot be listed ({}), so a partition that is "
                                        "moving gets both its old and its new replicas.",
                                        kafka::name(moves.error().code)));
    co_return client::OngoingReassignments();
}

void add_placed_partition(const std::string& topic, const client::Partition& partition,
                          const client::OngoingReassignments& moves, api::ResourcesResponse& dump) {
    const auto move = moves.find({topic, partition.index});
    const std::vector<std::int32_t>& replicas = dump.placement[topic].replicas.emplace_back(
        move == moves.end() ? partition.replicas : replicas_before(move->second, partition.leader));
    if (!api::has_kept_placement(topic)) return;

    api::PlacementStatus& status = dump.status;
    const std::string name = fmt::format("{}-{}", topic, partition.index);
    if (move != moves.end()) status.reassigning.push_back(name);
    if (partition.leader < 0) return status.offline.push_back(name);

    const auto is_in_sync = [&](std::int32_t id) { return std::ranges::contains(partition.isr, id); };
    if (!std::ranges::all_of(replicas, is_in_sync)) status.under_replicated.push_back(name);
    if (!replicas.empty() && partition.leader != replicas.front())
        status.led_by_other_replica.push_back(name);
}

Awaitable<void> read_coordinator_configs(const client::ClusterClient& client, api::ResourcesResponse& dump) {
    std::vector<std::string> names;
    for (const api::CoordinatorTopic& topic : api::coordinator_topics)
        if (dump.placement.contains(topic.name)) names.emplace_back(topic.name);
    if (names.empty()) co_return;

    auto overrides = co_await client::describe_topic_overrides(client, names, std::nullopt);
    for (const std::string& name : names) {
        if (!overrides || overrides->rejections.contains(name)) {
            dump.status.unread.push_back(fmt::format(
                "The configs of {} cannot be read, so it gets the brokers' default min.insync.replicas.",
                name));
            continue;
        }

        for (const auto& [key, value] : overrides->by_topic[name]) {
            if (key == "min.insync.replicas" || key == "unclean.leader.election.enable") {
                dump.placement[name].config[key] = value;
            }
        }
    }
}

/// What separates a cluster from a placement.
struct PlacementWork {
    std::vector<const api::CoordinatorTopic*> missing_topics;
    client::Assignments moves;
    std::vector<client::ClusterClient::TopicPartition> elections;
    std::size_t unfinished = 0; ///< Partitions, including those that only need time.

    PlacementWork() = default;
};

/// `moved` has the partitions whose reassignment was requested before.
PlacementWork find_placement_work(const client::Metadata& metadata, const api::ReplicaPlacement& placement,
                                  const client::Assignments& moved) {
    constexpr std::size_t max_per_request = 1000;

    std::map<std::string_view, const client::Topic*> topics;
    for (const client::Topic& topic : metadata.topics) topics[topic.name] = &topic;

    PlacementWork work;
    for (const api::CoordinatorTopic& topic : api::coordinator_topics) {
        if (placement.contains(topic.name) && !topics.contains(topic.name))
            work.missing_topics.push_back(&topic);
    }

    for (const auto& [name, wanted] : placement) {
        work.unfinished += wanted.replicas.size();
        if (!topics.contains(name)) continue;

        const auto& partitions = topics.at(name)->partitions;
        for (std::size_t i = 0; i < std::min(partitions.size(), wanted.replicas.size()); ++i) {
            const client::Partition& partition = partitions[i];
            const std::vector<std::int32_t>& replicas = wanted.replicas[i];
            const client::ClusterClient::TopicPartition key(name, partition.index);

            if (partition.replicas != replicas) {
                if (!moved.contains(key) && work.moves.size() < max_per_request) work.moves[key] = replicas;
            } else if (partition.leader != replicas.front()) {
                if (work.elections.size() < max_per_request) work.elections.push_back(key);
            } else if (partition.isr.size() == replicas.size()) {
                --work.unfinished;
            }
        }
    }
    return work;
}

Awaitable<base::Result<>> request_placement_work(const client::ClusterClient& client,
                                                 const PlacementWork& work) {
    for (const api::CoordinatorTopic* topic : work.missing_topics) {
        const auto requested = co_await client::request_coordinator_topic(client, topic->key_type);
        if (!requested) co_return requested;
    }

    if (!work.moves.empty()) {
        const auto rejections = co_await client::alter_reassignments(client, work.moves);
        if (!rejections) co_return rejections.error();
        if (!rejections->empty()) co_return rejections->begin()->second;
    }

    if (work.elections.empty()) co_return base::Result<>();
    co_return co_await client::request_preferred_leaders(client, work.elections);
}

Awaitable<base::Result<>> set_coordinator_configs(const client::ClusterClient& client,
                                                  const api::ReplicaPlacement& placement) {
    std::map<std::string, client::ConfigChanges> changes;
    for (const auto& [name, topic] : placement)
        if (!topic.config.empty()) changes[name].insert(topic.config.begin(), topic.config.end());

    const auto rejections = co_await client::alter_topic_configs(client, changes, false);
    if (!rejections) co_return rejections.error();
    if (!rejections->empty()) co_return rejections->begin()->second;
    co_return base::Result<>();
}

} // namespace

Awaitable<base::Result<std::vector<client::Node>>> read_placement(client::ClusterClient& client,
                                                                  api::ResourcesResponse& dump) {
    auto metadata = co_await client.metadata(std::nullopt);
    if (!metadata) co_return metadata.error();

    const client::OngoingReassignments moves = co_await read_moves(client, *metadata, dump.status);
    std::ranges::sort(metadata->topics, {}, &client::Topic::name);
    for (const client::Topic& topic : metadata->topics) {
        for (const client::Partition& partition : topic.partitions)
            add_placed_partition(topic.name, partition, moves, dump);
    }

    co_await read_coordinator_configs(client, dump);
    co_return std::move(metadata->nodes);
}

Awaitable<base::Result<>> place_replicas(client::ClusterClient& client,
                                         const api::ReplicaPlacement& placement,
                                         const std::function<bool()>& is_cancelled) {
    using Clock = std::chrono::steady_clock;
    constexpr auto max_time_without_progress = std::chrono::seconds(60);

    client::Assignments moved;
    std::size_t fewest_unfinished = SIZE_MAX;
    Clock::time_point deadline;

    while (!is_cancelled()) {
        const auto metadata = co_await client.metadata(std::nullopt);
        if (!metadata) co_return metadata.error();

        PlacementWork work = find_placement_work(*metadata, placement, moved);
        if (work.unfinished == 0) co_return co_await set_coordinator_configs(client, placement);

        if (work.unfinished < fewest_unfinished) {
            fewest_unfinished = work.unfinished;
            deadline = Clock::now() + max_time_without_progress;
        } else if (Clock::now() > deadline) {
            co_return base::Error(kafka::ErrorCode::request_timed_out,
                                  fmt::format("{} of the partitions did not get there", work.unfinished));
        }

        const auto requested = co_await request_placement_work(client, work);
        if (!requested) co_return requested;

        moved.merge(work.moves);
        co_await pause_for(std::chrono::milliseconds(50));
    }
    co_return base::cancelled_error();
}

} // namespace admin
