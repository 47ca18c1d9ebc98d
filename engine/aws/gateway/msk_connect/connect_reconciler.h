// Runs the stored connectors of MSK Connect on their clusters. It polls each cluster once for all its
// connectors, and sends the commands that their Lifecycle returns. Thread: gateway. Private to
// engine/aws/gateway. Source: decision 0090.
#pragma once

#include "aws/gateway/msk_connect/lifecycle.h"
#include "aws/gateway/msk_connect/plugin_reconciler.h"
#include "aws/gateway/msk_connect/worker_log_delivery.h"
#include "io/net/loop.h"

namespace gateway::msk_connect {

class ConnectReconciler {
public:
    explicit ConnectReconciler(AwsGateway& gateway);

    /// Call it after each change of the store, and at least once a second. It does not block.
    void reconcile();
    /// Why the connector has failed or makes no progress, if so.
    Problem problem(const Connector& connector) const;

private:
    struct Run {
        Lifecycle lifecycle;
        WorkerLogDelivery logs;
        base::Instant idle_since{}; ///< When its last command ended. Instant::max() while one is pending.
        base::Instant publish_at{};
        std::string_view polled_state; ///< A change of the connector's state causes a poll at once.
    };
    struct Poll {
        base::Instant began{}, due{};
        bool is_pending = false;
    };

    void poll(const std::string& cluster_arn);
    void poll_soon(const std::string& cluster_arn);
    void on_polled(const std::string& cluster_arn, const api::ResponseBody& groups,
                   const api::ResponseBody& connectors);
    /// May erase the connector from the store.
    void step(Connector& connector, Observation seen);
    void send(const Connector& connector, const api::Command& command);
    /// Records the metrics and delivers the logs.
    void publish(const Connector& connector, const Observation& seen);

    AwsGateway& gateway_;
    PluginReconciler plugins_;
    net::Timer fast_poll_timer_;
    std::map<std::string, Run> runs_;   ///< By the connector's ARN.
    std::map<std::string, Poll> polls_; ///< By the cluster's ARN.
};

} // namespace gateway::msk_connect
