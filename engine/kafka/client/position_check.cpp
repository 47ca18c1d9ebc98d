// The current epoch is read before the end of the position's epoch. If the leader changes in between, the
// reader keeps an epoch that is already over, and so checks again.

#include "kafka/client/position_check.h"

#include "kafka/client/routing.h"
#include "kafka/wire/messages/list_offsets.h"

namespace client {
namespace {

using EpochRound = std::map<std::pair<std::string, std::int32_t>, EpochQuery>; ///< By topic and partition.

/// Takes one query of each partition, because a response identifies its entries by partition.
EpochRound take_epoch_round(std::set<EpochQuery>& queries) {
    EpochRound round;
    for (const EpochQuery& query : queries) round.try_emplace({query.topic, query.partition}, query);
    for (const auto& [key, query] : round) queries.erase(query);
    return round;
}

wire::OffsetForLeaderEpochRequest epoch_request(const EpochRound& round) {
    wire::OffsetForLeaderEpochRequest request;
    request.replica_id = -1;
    for (const auto& [key, query] : round) {
        if (request.topics.empty() || request.topics.back().topic != query.topic)
            request.topics.emplace_back().topic = query.topic;

        auto& entry = request.topics.back().partitions.emplace_back();
        entry.partition = query.partition;
        entry.current_leader_epoch = query.current_epoch;
        entry.leader_epoch = query.epoch;
    }
    return request;
}

base::Result<> collect_epoch_ends(EpochRound unanswered, const wire::OffsetForLeaderEpochResponse& response,
                                  EpochEnds& ends) {
    base::Result<> outcome;
    for (const auto& result : response.topics) {
        for (const auto& entry : result.partitions) {
            const auto asked = unanswered.extract({result.topic, entry.partition});
            if (!asked) continue;

            if (entry.error_code == 0)
                ends[asked.mapped()] = entry.end_offset;
            else
                outcome = broker_error(entry.error_code);
        }
    }

    if (outcome && !unanswered.empty())
        return missing_in_response("every partition of " + unanswered.begin()->second.topic);
    return outcome;
}

/// Sets `epoch_end` for the positions whose epoch is over.
Awaitable<base::Result<>> set_epoch_ends(ClusterClient::State& cluster, const net::Endpoint& leader,
                                         const std::string& topic, const std::vector<LogPosition>& positions,
                                         PositionChecks& checks) {
    std::set<EpochQuery> queries;
    for (const LogPosition& position : positions) {
        const EpochQuery query{topic, position.partition, position.leader_epoch,
                               checks.at(position.partition).leader_epoch};
        if (query.is_needed()) queries.insert(query);
    }
    if (queries.empty()) co_return base::Result<>();

    const auto connection = co_await cluster.connection_to(leader);
    if (!connection) co_return connection.error();

    EpochEnds ends;
    const auto done = co_await read_epoch_ends(*connection, queries, ends, nullptr);
    for (const auto& [query, end] : ends)
        if (end >= 0) checks.at(query.partition).epoch_end = end;
    co_return done;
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
    co_return co_await set_epoch_ends(cluster, leader, topic, positions, checks);
}

} // namespace

Awaitable<base::Result<>> read_epoch_ends(std::shared_ptr<Connection> leader, std::set<EpochQuery> queries,
                                          EpochEnds& ends, int* requests) {
    // Before version 3, only brokers are authorized to ask.
    constexpr std::int16_t first_version_for_consumers = 3;
    const auto version = leader->version_for(wire::OffsetForLeaderEpochRequest::api);
    if (!version || *version < first_version_for_consumers) {
        for (const EpochQuery& query : queries) ends[query] = -1;
        co_return base::Result<>();
    }

    base::Result<> outcome;
    while (!queries.empty()) {
        const EpochRound round = take_epoch_round(queries);
        const wire::OffsetForLeaderEpochRequest request = epoch_request(round);
        wire::OffsetForLeaderEpochResponse response;
        if (requests) ++*requests;
        const auto done = co_await leader->call(request, response);
        if (!done) co_return done;

        const auto collected = collect_epoch_ends(round, response, ends);
        if (!collected) outcome = collected;
    }
    co_return outcome;
}

Awaitable<EpochEnds> read_epoch_ends_at(std::shared_ptr<ClusterClient::State> cluster, std::int32_t leader,
                                        std::set<EpochQuery> queries) {
    EpochEnds ends;
    const auto endpoint = cluster->endpoint_of(leader);
    if (!endpoint) co_return ends;

    const auto connection = co_await cluster->connection_to(*endpoint);
    if (!connection) co_return ends;

    [[maybe_unused]] const auto done =
        co_await read_epoch_ends(*connection, std::move(queries), ends, nullptr);
    co_return ends;
}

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
