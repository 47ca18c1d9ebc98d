#pragma once
// A model of a Kafka Streams thread, and a group fixture that sends its heartbeats.

#include "engine/groups/group_fixture.h"

namespace test_support {

inline wire::StreamsTopicInfo internal_topic(const std::string& name, std::int32_t partitions = 0) {
    wire::StreamsTopicInfo topic;
    topic.name = name;
    topic.partitions = partitions;
    return topic;
}

inline wire::StreamsSubtopology subtopology(const std::string& id, std::vector<std::string> sources,
                                            std::vector<wire::StreamsTopicInfo> repartitions = {},
                                            std::vector<std::string> sinks = {},
                                            std::vector<wire::StreamsTopicInfo> changelogs = {}) {
    wire::StreamsSubtopology made;
    made.subtopology_id = id;
    made.source_topics = std::move(sources);
    made.repartition_source_topics = std::move(repartitions);
    made.repartition_sink_topics = std::move(sinks);
    made.state_changelog_topics = std::move(changelogs);

    return made;
}

/// Reads "t", repartitions it, and counts in a state store.
inline std::vector<wire::StreamsSubtopology> word_count() {
    return {subtopology("0", {"t"}, {}, {"words"}),
            subtopology("1", {}, {internal_topic("words")}, {}, {internal_topic("counts")})};
}

struct StreamsClient {
    std::string id;
    std::string process = id;
    std::uint16_t port = 0; ///< Of application.server, if it is not 0.
    std::vector<wire::StreamsSubtopology> topology = word_count();
    std::int32_t topology_epoch = 0;
    bool delays_revocation = false;

    std::int32_t epoch = 0;
    std::int32_t endpoint_epoch = -1;
    groups::StreamsTasks owned{}, wanted{};
    groups::StreamsHeartbeatResult last{};

    groups::StreamsHeartbeat request() const {
        groups::StreamsHeartbeat request;
        request.group_id = "orders";
        request.member_id = id;
        request.member_epoch = epoch;
        request.endpoint_information_epoch = endpoint_epoch;

        request.active_tasks = groups::to_task_ids(owned, groups::TaskRole::active);
        request.standby_tasks = groups::to_task_ids(owned, groups::TaskRole::standby);
        request.warmup_tasks.emplace();

        if (epoch != 0) return request;

        request.rebalance_timeout_ms = 30'000;
        request.process_id = process;
        request.topology = groups::StreamsHeartbeat::Topology();
        request.topology->epoch = topology_epoch;
        request.topology->subtopologies = topology;
        if (port != 0) request.user_endpoint.emplace().port = port;

        return request;
    }

    kafka::ErrorCode take(groups::StreamsHeartbeatResult result) {
        using kafka::ErrorCode;
        last = std::move(result);
        const auto& response = last.response;

        const ErrorCode code{response.error_code};
        if (code == ErrorCode::fenced_member_epoch || code == ErrorCode::unknown_member_id) restart();
        if (code != ErrorCode::none) return code;

        epoch = response.member_epoch;
        endpoint_epoch = response.endpoint_information_epoch;
        if (response.active_tasks)
            wanted = groups::from_task_ids(*response.active_tasks, *response.standby_tasks);
        if (!delays_revocation) owned = wanted;
        return code;
    }
    void restart() {
        epoch = 0;
        owned = wanted = {};
    }

    std::ptrdiff_t count(groups::TaskRole role = groups::TaskRole::active) const {
        return std::ranges::count(owned, role, [](const auto& entry) { return entry.second.role; });
    }
    /// The detail of this status in the last response, or "".
    std::string status(groups::StreamsStatusCode code) const {
        for (const auto& status : last.response.status.value())
            if (status.status_code == static_cast<std::int8_t>(code)) return status.status_detail;
        return "";
    }
};

class StreamsFixture : public GroupFixture {
public:
    /// The internal topics of word_count() exist.
    explicit StreamsFixture(std::int32_t standbys = 0) : GroupFixture(settings(standbys)) {
        topics.make("words", 4);
        topics.make("counts", 4);
    }
    static groups::Settings settings(std::int32_t standbys = 0) {
        groups::Settings settings = without_delay();
        settings.streams = {.assignment_interval_ms = 0, .initial_delay_ms = 0, .standby_replicas = standbys};
        return settings;
    }

    groups::Token send(const groups::StreamsHeartbeat& request) {
        groups::Caller caller;
        caller.token = next_token();
        caller.client_id = "app";
        coordinator->streams_heartbeat(now, caller, request);
        perform();
        return caller.token;
    }
    kafka::ErrorCode beat(StreamsClient& client) { return beat(client, client.request()); }
    kafka::ErrorCode beat(StreamsClient& client, const groups::StreamsHeartbeat& request) {
        return client.take(response_to<groups::StreamsHeartbeatResult>(send(request)).value());
    }
    kafka::ErrorCode leave_group(StreamsClient& client) {
        client.epoch = -1;
        const kafka::ErrorCode code = beat(client);
        client.restart();
        return code;
    }
    /// Sends heartbeats until the assignments have converged, and returns the group's state.
    std::string converge(const std::vector<StreamsClient*>& clients) {
        for (int round = 0; round < 6; ++round)
            for (StreamsClient* client : clients) (void)beat(*client);
        return streams_state();
    }
    std::string streams_state() const { return coordinator->describe_streams("orders").group_state; }
    kafka::ErrorCode commit_as(const std::string& member, std::int32_t epoch, std::int32_t partition = 0,
                               bool transactional = false) {
        CommitParams params;
        params.member = member;
        params.generation = epoch;
        params.partition = partition;
        if (transactional) params.transaction = groups::Producer{7, 0};
        return error_of(commit(5, params));
    }
};

} // namespace test_support
