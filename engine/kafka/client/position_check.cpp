// The current epoch is read before the end of the position's epoch. If the leader changes in between, the
// reader keeps an epoch that is already over, and so checks again.

#include "kafka/client/position_check.h"

#include "kafka/client/routing.h"
#include "kafka/wire/messages/list_offsets.h"

namespace client {
namespace {

/// Sets `epoch_end` for the positions whose epoch is over.
Awaitable<base::Result<>> read_epoch_ends(ClusterClient::State& cluster, const net::Endpoint& leader,
                                          const std::string& topic, const std::vector<LogPosition>& positions,
                                          PositionChecks& checks) {
    wire::OffsetForLeaderEpochRequest request;
    request.replica_id = -1;
    request.topics.emplace_back().topic = topic;
    std::set<std::int32_t> unanswered;
    for (const LogPosition& position : positions) {
        const std::int32_t current_epoch = checks.at(position.partition).leader_epoch;
        if (position.leader_epoch < 0 || position.leader_epoch >= current_epoch) continue;

        auto& entry = request.topics[0].partitions.emplace_back();
        entry.partition = position.partition;
        entry.current_leader_epoch = current_epoch;
        entry.leader_epoch = position.leader_epoch;
        unanswered.insert(position.partition);
    }
    if (unanswered.empty()) co_return base::Result<>();

    const auto connection = co_await cluster.connection_to(leader);
    if (!connection) co_return connection.error();

    // Before version 3, only brokers are authorized to ask.
    constexpr std::int16_t first_version_for_consumers = 3;
    const auto version = (*connection)->version_for(wire::OffsetForLeaderEpochRequest::api);
    if (!version || *version < first_version_for_consumers) co_return base::Result<>();

    wire::OffsetForLeaderEpochResponse response;
    const auto done = co_await (*connection)->call(request, response);
    if (!done) co_return done.error();

    for (const auto& result : response.topics)
        for (const auto& entry : result.partitions) {
            if (unanswered.erase(entry.partition) == 0) continue;
            if (entry.error_code != 0) co_return broker_error(entry.error_code);
            if (entry.end_offset >= 0) checks.at(entry.partition).epoch_end = entry.end_offset;
        }
    if (!unanswered.empty()) co_return missing_in_response("every partition of " + topic);
    co_return base::Result<>();
}

Awaitable<base::Result<>> check_at_leader(ClusterClient::State& cluster, const net::Endpoint& leader,
                                          const std::string& topic, const std::vector<LogPosition>& positions,
                                          PositionChecks& checks) {
    std::vector<std::int32_t> partitions;
    for (const LogPosition& position : positions) partitions.push_back(position.partition);

    std::map<std::int32_t, PartitionOffset> ends, starts;
    const auto has_ends = co_await cluster.list_offsets_at(leader, topic, partitions, latest, ends);
    if (!has_ends) co_return has_ends;
    const auto has_starts = co_await cluster.list_offsets_at(leader, topic, partitions, earliest, starts);
    if (!has_starts) co_return has_starts;

    for (const std::int32_t partition : partitions) {
        PositionCheck& check = checks[partition];
        check.leader_epoch = ends[partition].leader_epoch;
        check.high_watermark = ends[partition].offset;
        check.log_start = starts[partition].offset;
        if (check.high_watermark < 0 || check.log_start < 0)
            co_return missing_in_response("every partition of " + topic);
    }
    co_return co_await read_epoch_ends(cluster, leader, topic, positions, checks);
}

} // namespace

Awaitable<base::Result<PositionChecks>> check_positions_once(std::shared_ptr<ClusterClient::State> cluster,
                                                             std::string topic,
                                                             std::vector<LogPosition> positions) {
    std::map<net::Endpoint, std::vector<LogPosition>> by_leader;
    for (const LogPosition& position : positions) {
        const auto leader = co_await cluster->find_leader(topic, position.partition);
        if (!leader) co_return leader.error();
        by_leader[leader->endpoint].push_back(position);
    }

    PositionChecks checks;
    for (const auto& [leader, led] : by_leader) {
        const auto done = co_await check_at_leader(*cluster, leader, topic, led, checks);
        if (!done) co_return done.error();
    }
    co_return checks;
}

Awaitable<base::Result<PositionChecks>> check_positions(std::shared_ptr<ClusterClient::State> cluster,
                                                        std::string topic,
                                                        std::vector<LogPosition> positions) {
    Retry retry = cluster->retry();
    for (;;) {
        auto checks = co_await check_positions_once(cluster, topic, positions);
        if (checks) co_return std::move(checks);

        cluster->invalidate_topic(topic);
        if (cluster->closed || !retry.allows(checks.error())) co_return checks.error();
        co_await retry.pause();
    }
}

} // namespace client
