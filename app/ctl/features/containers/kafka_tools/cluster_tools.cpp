// The tools of health checks: kafka-broker-api-versions, kafka-cluster, kafka-metadata-quorum, and
// Confluent's `cub kafka-ready`.

#include "app/ctl/features/containers/kafka_tools/tool_call.h"
#include "app/ctl/quantities.h"
#include "kafka/client/admin/inspection.h"
#include "kafka/wire/api_table.h"

#include <algorithm>
#include <fmt/ranges.h>

namespace ctl::kafka_tools {
namespace {

using QuorumResponse = wire::DescribeQuorumResponse;
using QuorumReplica = QuorumResponse::ReplicaState;

std::string api_versions_text(const wire::ApiVersionsResponse& response) {
    std::vector<std::string> lines;
    for (const auto& entry : response.api_keys) {
        std::string& line = lines.emplace_back(
            fmt::format("\t{}({}): {}", wire::api_name(entry.api_key), entry.api_key, entry.min_version));
        if (entry.max_version != entry.min_version) line += fmt::format(" to {}", entry.max_version);
        if (const wire::ApiInfo* known = wire::api_info(entry.api_key))
            line += fmt::format(" [usable: {}]", std::min(entry.max_version, known->api.versions.max));
    }
    return fmt::format("(\n{}\n)", fmt::join(lines, ",\n"));
}

/// As in Kafka, a broker that cannot be reached at its advertised address does not change the exit code.
void run_api_versions(ToolCall& call) {
    for (const client::Node& node : call.brokers().nodes) {
        const auto versions =
            call.connection().wait(client::describe_api_versions(call.cluster(), node.endpoint));
        print_line("{}:{} (id: {} rack: {} isFenced: false) -> {}", node.endpoint.host, node.endpoint.port,
                   node.id, node.rack.value_or("null"),
                   versions ? api_versions_text(*versions) : "ERROR: " + versions.error().detail);
    }
}

void run_cluster_id(ToolCall& call) {
    print_line("Cluster ID: {}", call.brokers().cluster_id);
}

void run_list_endpoints(ToolCall& call) {
    ToolRows rows = {{"ID", "HOST", "PORT", "RACK", "STATE", "ENDPOINT_TYPE"}};
    for (const client::Node& node : call.brokers().nodes) {
        rows.push_back({std::to_string(node.id), node.endpoint.host, std::to_string(node.endpoint.port),
                        node.rack.value_or("null"), "unfenced", "broker"});
    }
    print_columns(rows, {10, 0, 10, 0, 10});
}

std::string quorum_replicas_json(const QuorumResponse& quorum, const std::vector<QuorumReplica>& replicas) {
    std::vector<std::string> objects;
    for (const QuorumReplica& replica : replicas) {
        std::string members = fmt::format(R"("id": {})", replica.replica_id);
        if (!replica.replica_directory_id.is_zero())
            members += fmt::format(R"(, "directoryId": "{}")", replica.replica_directory_id.text());

        const auto node = std::ranges::find(quorum.nodes, replica.replica_id, &QuorumResponse::Node::node_id);
        if (node != quorum.nodes.end()) {
            std::vector<std::string> endpoints;
            for (const auto& listener : node->listeners) {
                endpoints.push_back(
                    fmt::format(R"("{}://{}:{}")", listener.name, listener.host, listener.port));
            }
            members += fmt::format(R"(, "endpoints": [{}])", fmt::join(endpoints, ", "));
        }
        objects.push_back('{' + members + '}');
    }
    return fmt::format("[{}]", fmt::join(objects, ", "));
}

void print_quorum_status(const std::string& cluster_id, const QuorumResponse& quorum,
                         const QuorumReplica& leader) {
    const auto& log = quorum.topics[0].partitions[0];
    const QuorumReplica& slowest =
        *std::ranges::min_element(log.current_voters, {}, &QuorumReplica::log_end_offset);
    const std::int64_t lag_ms = slowest.last_caught_up_timestamp < 0
                                    ? -1
                                    : leader.last_caught_up_timestamp - slowest.last_caught_up_timestamp;

    const auto field = [](std::string_view name, const auto& value) { print_line("{:<24}{}", name, value); };
    field("ClusterId:", cluster_id);
    field("LeaderId:", log.leader_id);
    field("LeaderEpoch:", log.leader_epoch);
    field("HighWatermark:", log.high_watermark);
    field("MaxFollowerLag:", leader.log_end_offset - slowest.log_end_offset);
    field("MaxFollowerLagTimeMs:", lag_ms);
    field("CurrentVoters:", quorum_replicas_json(quorum, log.current_voters));
    field("CurrentObservers:", quorum_replicas_json(quorum, log.observers));
}

void print_quorum_replication(const QuorumResponse::PartitionData& log, const QuorumReplica& leader) {
    ToolRows rows = {{"NodeId", "DirectoryId", "LogEndOffset", "Lag", "LastFetchTimestamp",
                      "LastCaughtUpTimestamp", "Status"}};
    const auto add_row = [&](const QuorumReplica& replica, const char* status) {
        rows.push_back({std::to_string(replica.replica_id), replica.replica_directory_id.text(),
                        std::to_string(replica.log_end_offset),
                        std::to_string(leader.log_end_offset - replica.log_end_offset),
                        std::to_string(replica.last_fetch_timestamp),
                        std::to_string(replica.last_caught_up_timestamp), status});
    };

    add_row(leader, "Leader");
    for (const QuorumReplica& voter : log.current_voters)
        if (voter.replica_id != leader.replica_id) add_row(voter, "Follower");
    for (const QuorumReplica& observer : log.observers) add_row(observer, "Observer");
    print_columns(rows, {}, '\t');
}

void run_quorum_describe(ToolCall& call) {
    const bool shows_status = call.one_of("status replication") == "status";
    const QuorumResponse quorum = call.wait(client::describe_metadata_quorum(call.cluster()));

    const auto& log = quorum.topics[0].partitions[0];
    const auto leader = std::ranges::find(log.current_voters, log.leader_id, &QuorumReplica::replica_id);
    if (leader == log.current_voters.end()) throw ToolError("The metadata quorum has no leader.");

    if (shows_status) return print_quorum_status(call.brokers().cluster_id, quorum, *leader);
    print_quorum_replication(log, *leader);
}

void run_kafka_ready(ToolCall& call) {
    const std::vector<std::string>& words = call.arguments();
    const auto brokers = words.size() == 2 ? integer(words[0]) : std::nullopt;
    const auto seconds = words.size() == 2 ? integer(words[1]) : std::nullopt;
    if (!brokers || !seconds) throw ToolError("Usage: cub kafka-ready -b HOST:PORT BROKERS SECONDS");

    call.min_brokers = *brokers;
    call.timeout = std::chrono::seconds(std::clamp<std::int64_t>(*seconds, 0, INT32_MAX));
    call.connection();
}

} // namespace

Tool broker_api_versions_tool() {
    return {"kafka-broker-api-versions", "status", {{"", run_api_versions, ""}}, "BrokerApiVersionsCommand"};
}

Tool cluster_tool() {
    const std::string options = "bootstrap-server|b= command-config|config|c=";
    return {"kafka-cluster",
            "status",
            {{"cluster-id", run_cluster_id, options}, {"list-endpoints", run_list_endpoints, options}},
            "ClusterTool"};
}

Tool metadata_quorum_tool() {
    return {"kafka-metadata-quorum",
            "status",
            {{"describe", run_quorum_describe, "status replication"}},
            "MetadataQuorumCommand"};
}

Tool kafka_ready_tool() {
    return {"kafka-ready",
            "status",
            {{"", run_kafka_ready,
              "bootstrap-server|bootstrap-servers|bootstrap_broker_list|b= command-config|config|c= "
              "zookeeper|zookeeper_connect|z="}},
            "KafkaReadyCommand"};
}

} // namespace ctl::kafka_tools
