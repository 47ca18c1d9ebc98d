#pragma once
// One node of a local cluster: its configuration, which survives restarts, and the Broker or Controller that
// is currently running. Operations are queued and run one at a time. Thread: control, also for `done`.

#include "api/rows/faults.h"
#include "io/net/loop.h"
#include "kafka/node/node.h"

#include <deque>
#include <functional>
#include <memory>

namespace broker {
class Broker;
}

namespace local {

class NodeHost {
public:
    using Done = std::function<void(const base::Result<>&)>;

    struct Services {
        net::Loop& control;
        net::Loop& loop; ///< where this node runs
        node::DiskPool& disk_pool;
        platform::Disk& disk;
        net::Links& links;
        const base::Clock& clock;
        node::Observer& observer;
    };

    NodeHost(api::NodeRef ref, node::Config config, Services services);
    /// REQUIRES: the node is down, or its loop has stopped.
    ~NodeHost();
    NodeHost(const NodeHost&) = delete;
    NodeHost& operator=(const NodeHost&) = delete;

    enum class State { down, opened, up, stopping };
    /// The state after the last completed operation. busy() reports one in progress.
    State state() const { return state_; }
    bool busy() const { return busy_; }
    /// While the node is being removed, open() fails, so that it is down when it is destroyed.
    void set_being_removed(bool value) { being_removed_ = value; }
    bool being_removed() const { return being_removed_; }
    api::NodeRef ref() const { return ref_; }
    const node::Config& config() const { return config_; }
    /// Takes effect at the next open().
    void reconfigure(node::Config config);
    /// The configuration that the node is running with, if config() has replaced it; otherwise null.
    const node::Config* outdated_config() const {
        return runtime_ && running_config_ ? &*running_config_ : nullptr;
    }

    /// Creates the node and loads its folder on the disk pool. After an error the node is down.
    void open(Done done);
    /// Starts listening and joins the cluster. After an error the node is down. REQUIRES: open() ran before
    /// it.
    void start(Done done);
    /// Stops the node cleanly, even if it is frozen. Does nothing if it is down.
    void stop(Done done);
    /// Like `kill -9`; interrupts a stop() in progress. Does nothing if the node is down.
    void kill(Done done);
    /// Deletes the node's folder. A crash of the process leaves all of it or nothing under its name.
    /// REQUIRES: kill() or stop() ran before it.
    void delete_folder(Done done);
    /// These do nothing if the node is down.
    void freeze(Done done);
    void thaw(Done done);
    bool frozen() const { return frozen_; }
    /// Runs `inspect` on the broker's loop. Returns false instead unless the node is a broker that is up,
    /// not frozen and not busy.
    bool inspect_broker(std::function<void(broker::Broker&)> inspect);

private:
    class NodeRuntime;
    template <class Node>
    class RuntimeOf;

    void enqueue(std::function<void()> operation);
    void run_next();
    std::function<void(base::Result<>)> on_control_thread(std::function<void(const base::Result<>&)> handler);
    void stop_now(std::function<void()> stopped);
    void kill_now(std::function<void()> killed);
    void mark_frozen(bool frozen);
    void set_frozen(bool frozen, Done done);

    api::NodeRef ref_;
    node::Config config_;
    std::optional<node::Config> running_config_;
    Services services_;
    std::unique_ptr<NodeRuntime> runtime_;
    State state_ = State::down;
    bool busy_ = false;
    bool frozen_ = false;
    bool being_removed_ = false;
    std::function<void()> on_stopped_; ///< The callback of a stop in progress.
    std::deque<std::function<void()>> queue_;
};

} // namespace local
