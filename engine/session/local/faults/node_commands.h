#pragma once
// Handles the node and fault commands of a running cluster (api/commands/fault_commands.h). It injects and
// lifts faults and records them in the FaultRegistry. Thread: control.

#include "api/commands/fault_commands.h"
#include "session/local/faults/fault_registry.h"
#include "session/local/topology/fleet.h"
#include "session/local/waits.h"
#include "session/router/responder.h"

namespace local {

class NodeCommands {
public:
    NodeCommands(Fleet& fleet, FaultRegistry& faults, ClusterStateAggregator& aggregator,
                 router::Responder& responder, Waits& waits);

    // Each of these responds to the request, now or later.
    void handle(api::RequestId request_id, const api::StopNode& command);
    void handle(api::RequestId request_id, const api::StartNode& command);
    void handle(api::RequestId request_id, const api::KillNode& command);
    void handle(api::RequestId request_id, const api::FreezeNode& command);
    void handle(api::RequestId request_id, const api::ThawNode& command);
    void handle(api::RequestId request_id, const api::LosePower& command);
    void handle(api::RequestId request_id, const api::LoseVolume& command);
    void handle(api::RequestId request_id, const api::CutAz& command);
    void handle(api::RequestId request_id, const api::HealAz& command);
    void handle(api::RequestId request_id, const api::SetLink& command);
    void handle(api::RequestId request_id, const api::SetDisk& command);
    void handle(api::RequestId request_id, const api::LiftFault& command);
    void handle(api::RequestId request_id, const api::LiftAllFaults& command);

    /// Lifts the faults that would prevent the nodes from stopping.
    void clear_faults_before_stop();
    /// Lifts the faults of a node that was removed from the cluster.
    void on_node_removed(api::NodeRef node);
    /// Publishes the cluster's AZs and links after AZs were added or removed at the end, and lifts the faults
    /// of the removed ones.
    void set_azs(const std::vector<api::AzRow>& azs);
    /// Publishes the state of each link between AZs, and its byte rate since the last call.
    void report_links(base::Instant now);

    using Done = NodeHost::Done;
    /// Stops the node cleanly and updates its row.
    void stop(NodeHost& node, Done done);
    /// Starts a stopped node. Completes when it is online, which for a broker means unfenced.
    void start(NodeHost& node, Done done);
    /// Kills the node if it is still there, and starts it again. Completes when it runs, before it is online.
    void replace(NodeHost& node, Done done);

private:
    NodeHost* find(api::RequestId request_id, api::NodeRef ref);
    NodeHost* find_running(api::RequestId request_id, api::NodeRef ref);
    void reject_request(api::RequestId request_id, std::string message);
    void record_node_down(api::FaultKind kind, api::NodeRef node);
    /// `gone` runs before the node is reported as offline, so that the cause's event precedes the effect.
    void stop(NodeHost& node, std::function<void()> gone, Done done);
    void launch(NodeHost& node, Done done);
    /// Lets a stop or a start in progress end, and then starts the node if it is down.
    void start_when_idle(api::NodeRef ref, Done done);
    void await_online(api::NodeRef ref, Done done);
    void kill(NodeHost& node, api::FaultKind kind, Done done);
    void thaw(NodeHost& node, Done done);
    void cut_az(const std::string& az, bool cut);
    void set_link(const std::string& from, const std::string& to, const api::LinkState& state);
    void set_disk(NodeHost& node, api::DiskState state, std::int32_t delay_ms);
    void clear_network_and_disk_faults();
    void lose_power(std::vector<NodeHost*> nodes, Done done);
    void publish_links();

    Fleet& fleet_;
    FaultRegistry& faults_;
    ClusterStateAggregator& aggregator_;
    router::Responder& responder_;
    Waits& waits_;
    std::map<std::pair<net::Az, net::Az>, std::uint64_t> link_bytes_; ///< The byte counts at the last report.
    std::map<api::LinkKey, api::LinkRow> link_rows_;
    base::Instant last_link_report_at_{};
};

} // namespace local
