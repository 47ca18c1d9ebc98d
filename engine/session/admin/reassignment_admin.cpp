#include "session/admin/reassignment_admin.h"

#include "base/log.h"
#include "kafka/client/admin/reassignments.h"
#include "session/admin/awaitables.h"
#include "session/admin/reassignment_throttle.h"

#include <algorithm>
#include <fmt/format.h>

namespace admin {

using client::Awaitable;

namespace {

using Reassignments = std::vector<client::Reassignment>;

constexpr std::chrono::milliseconds reassignment_check_interval{500};

Awaitable<base::Result<>> await_reassignments_end(ConnectionPtr connection, const Reassignments& moves) {
    while (!connection->closed) {
        const auto ongoing = co_await client::is_reassigning(connection->client, moves);
        if (ongoing && !*ongoing) co_return base::Result<>();
        if (!ongoing && !kafka::retriable(ongoing.error().code)) co_return ongoing.error();
        co_await pause_for(reassignment_check_interval);
    }
    co_return connection_closed();
}

base::Result<> check_assignments(const client::Metadata& metadata, const Reassignments& moves) {
    for (const client::Reassignment& move : moves) {
        const auto topic = std::ranges::find(metadata.topics, move.topic, &client::Topic::name);
        const auto index = static_cast<std::size_t>(move.partition);
        if (move.replicas.empty() || (topic != metadata.topics.end() && index < topic->partitions.size() &&
                                      topic->partitions[index].replicas == move.replicas))
            continue;
        return base::Error(
            base::ErrorCategory::aborted,
            fmt::format(
                "The reassignment of {}-{} did not complete: it was cancelled or replaced by another.",
                move.topic, move.partition));
    }
    return {};
}

/// A broker's metadata may lag behind the controller's, so a difference counts only if it lasts.
Awaitable<base::Result<>> verify_assignments(ConnectionPtr connection, const Reassignments& moves) {
    constexpr int max_checks = 10;

    std::set<std::string> topics;
    for (const client::Reassignment& move : moves) topics.insert(move.topic);
    const std::vector<std::string> names(topics.begin(), topics.end());

    for (int check = 1;; ++check) {
        const auto metadata = co_await connection->client.metadata(names);
        if (!metadata) co_return metadata.error();

        const base::Result<> matches = check_assignments(*metadata, moves);
        if (matches || check == max_checks) co_return matches;

        co_await pause_for(reassignment_check_interval);
    }
}

Awaitable<void> run_reassignment(ConnectionPtr connection, api::RequestId request_id, Reassignments moves,
                                 std::int64_t bytes_per_second, bool waits) {
    client::ClusterClient& client = connection->client;
    ReassignmentThrottle throttle;
    throttle.moves = moves;
    const bool throttles = bytes_per_second > 0;
    base::Result<> result;

    if (throttles) {
        const std::vector<std::string> no_topics;
        const auto metadata = co_await client.metadata(no_topics);
        if (!metadata) co_return connection->fail(request_id, metadata.error());
        for (const client::Node& node : metadata->nodes) throttle.brokers.push_back(node.id);

        result = co_await check_unthrottled(client, throttle);
        if (!result) co_return connection->fail(request_id, result.error());

        throttle.bytes_per_second = bytes_per_second;
        result = co_await set_throttle(client, throttle);
    }

    if (result) result = co_await client.reassign(moves);
    if (result && !waits) connection->finish(request_id, api::Done());
    if (!result && !(throttles && waits)) connection->fail(request_id, result.error());
    if (!throttles && (!waits || !result)) co_return;

    // Some partitions may be moving although another was rejected, and they still need the throttle.
    const auto ended = co_await await_reassignments_end(connection, moves);
    if (result) result = ended;

    if (throttles && !connection->closed) {
        const auto removed = co_await remove_throttles_when_idle(client, throttle);
        if (!removed) {
            const std::string message =
                fmt::format("The replication throttle could not be removed: {}. Delete the "
                            "*.replication.throttled.* configs of the brokers and topics.",
                            removed.error().detail);
            base::log::warn("cluster", "{}", message);
            if (result) result = base::Error(removed.error(), message);
        }
    }

    if (!connection->unfinished.contains(request_id)) co_return;
    if (result) result = co_await verify_assignments(connection, moves);
    if (!result) co_return connection->fail(request_id, result.error());
    connection->finish(request_id, api::Done());
}

} // namespace

void reassign_partitions(const ConnectionPtr& connection, api::RequestId request_id,
                         api::ReassignPartitions command) {
    Reassignments moves;
    for (api::ReplicaMove& move : command.moves) {
        client::Reassignment& reassignment = moves.emplace_back();
        reassignment.topic = std::move(move.topic);
        reassignment.partition = move.partition;
        reassignment.replicas = std::move(move.replicas);
    }

    connection->spawn(run_reassignment(connection, request_id, std::move(moves), command.throttle,
                                       command.wait_for_completion));
}

} // namespace admin
