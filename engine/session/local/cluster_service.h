#pragma once
// ClusterService is a service of a local cluster, with hooks for the steps of starting and stopping.
// Lifecycle calls the hooks of all services in the order of their list, and the four stop hooks in reverse
// order. Thread: control. Source: decision 0059.

#include "session/router/service.h"

namespace api {
struct ClusterResources;
}

namespace local {

class ClusterService : public router::Service {
public:
    /// The data folder is locked and the nodes are planned, but none exists yet. An error cancels the start.
    virtual base::Result<> prepare() { return {}; }
    /// The first controller has accepted the data folder, so the service may write to it.
    virtual void on_opened() {}
    /// All brokers are online.
    virtual void start() {}
    /// The document's resources are about to be applied. A service removes those that it applies later by
    /// itself, so that they neither delay nor fail the start.
    virtual void take_declared(api::ClusterResources&) {}
    /// Called once a second while the cluster runs.
    virtual void tick() {}

    /// The first step of a stop or a failed start, while all services and nodes still run. The next step
    /// follows when the service calls `done`.
    virtual void drain(std::function<void()> done) { done(); }
    /// The cluster is about to stop, and pending waits have not been cancelled yet. This and the next two
    /// hooks are also called when a start fails before start().
    virtual void on_stopping() {}
    /// Pending waits were cancelled, and the nodes stop next.
    virtual void stop() {}
    /// All nodes are gone.
    virtual void on_stopped() {}

    /// Fills in the service's part of the cluster row.
    virtual void update_row() {}
    /// Brokers were added or removed, or their listeners have changed. The row is up to date.
    virtual void on_brokers_changed() {}
};

} // namespace local
