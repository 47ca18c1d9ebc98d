#pragma once
// FaultService handles the commands that inject and lift faults, and stores which records were lost to
// them. Thread: control.

#include "api/commands/wire_commands.h"
#include "kafka/capture/request_capture.h"
#include "session/local/cluster_context.h"
#include "session/local/faults/node_commands.h"

namespace local {

class FaultService final : public ClusterService {
public:
    FaultService(ClusterContext& cluster, capture::RequestCapture& request_capture)
        : cluster_(cluster), request_capture_(request_capture) {}

    void register_commands(router::CommandRouter& router) override;
    void on_opened() override;
    void start() override;
    void tick() override;
    void stop() override;
    void on_stopped() override;

    /// Stops and starts single nodes. Null unless start() was called and the nodes still exist.
    NodeCommands* nodes() { return nodes_ ? &*nodes_ : nullptr; }

private:
    template <class... Commands>
    void add_node_commands(router::CommandRouter& router);
    api::ResponseBody add_rule(const api::FaultRule& rule);
    void store_losses();

    ClusterContext& cluster_;
    capture::RequestCapture& request_capture_;
    std::optional<NodeCommands> nodes_;
    bool stores_losses_ = false; ///< The data folder is open and is not temporary.
};

} // namespace local
