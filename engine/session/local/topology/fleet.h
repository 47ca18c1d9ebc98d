#pragma once
// The runtime of a running cluster: its event loops, its disk pool and one NodeHost per node. Operations on
// several nodes run concurrently and complete together. Thread: control.

#include "io/net/faults/links.h"
#include "kafka/node/disk_pool.h"
#include "kafka/storage/disk/fault_disk.h"
#include "session/local/topology/node_host.h"

#include <optional>
#include <vector>

namespace local {

class Fleet {
public:
    using Done = NodeHost::Done;
    using Operation = void (NodeHost::*)(Done);

    struct Services {
        net::Loop& control;
        storage::FaultDisk& disk;
        const base::Clock& clock;
        node::Observer& observer;
    };
    /// `loops` is the number of node threads, or 0 to derive it from the core count. They share the control
    /// loop's liveness clock. `azs` lists the AZ names in index order.
    Fleet(Services services, int loops, std::vector<std::string> azs,
          const std::vector<node::Config>& brokers, const std::vector<node::Config>& controllers);
    /// REQUIRES: no operation is under way.
    ~Fleet();
    Fleet(const Fleet&) = delete;
    Fleet& operator=(const Fleet&) = delete;

    /// Returns null if there is no such node.
    NodeHost* node(api::NodeRef ref) const;
    /// In the layout's order.
    std::vector<NodeHost*> brokers() const { return nodes_of_kind(api::NodeKind::broker); }
    std::vector<NodeHost*> controllers() const { return nodes_of_kind(api::NodeKind::controller); }
    std::vector<NodeHost*> all() const;

    net::Links& links() { return *links_; }
    /// For callers that may outlive the fleet.
    const std::shared_ptr<net::Links>& shared_links() const { return links_; }
    node::Volumes& volumes() { return *volumes_; }
    net::Loop& control() { return services_.control; }
    storage::FaultDisk& disk() { return services_.disk; }
    node::DiskPool& disk_pool() { return *disk_pool_; }
    const std::vector<std::string>& azs() const { return azs_; }
    /// REQUIRES: every AZ that has a node keeps its index.
    void set_azs(std::vector<std::string> azs) { azs_ = std::move(azs); }
    /// Looks up an AZ by name; "" is `outside`. Returns nullopt for an unknown name.
    std::optional<net::Az> az(const std::string& name) const;
    /// Returns an error message that lists the existing AZs.
    std::string unknown_az_message(const std::string& name) const;

    NodeHost& add_broker(node::Config config);
    /// Sets a node's configuration for its next start. REQUIRES: the node exists.
    void reconfigure(node::Config config);
    /// REQUIRES: the node is down.
    void remove(api::NodeRef ref);

    /// Runs the operation on all `nodes`, and then calls `done` with the first error.
    void run_on_each(const std::vector<NodeHost*>& nodes, Operation operation, Done done);
    /// Stops the brokers first, then the controllers.
    void stop(std::function<void()> stopped);

private:
    std::vector<NodeHost*> nodes_of_kind(api::NodeKind kind) const;
    NodeHost& add(api::NodeKind kind, node::Config config);
    void register_endpoints(const node::Config& config);

    Services services_;
    std::vector<std::string> azs_;
    std::shared_ptr<net::Links> links_ = std::make_shared<net::Links>();
    std::shared_ptr<node::Volumes> volumes_ = std::make_shared<node::Volumes>();
    std::vector<std::unique_ptr<net::Loop>> loops_;
    std::unique_ptr<node::DiskPool> disk_pool_;
    std::vector<std::unique_ptr<NodeHost>> nodes_;
    std::size_t next_loop_ = 0;
};

} // namespace local
