// Monitors one local cluster on its own thread, `watch`, which may block. Every second it turns the brokers'
// samples into metric points and passes them to a Recorder. It also serves the Prometheus ports and the
// captured requests. Call the public methods from any other thread.
#pragma once

#include "io/http/server.h"
#include "io/net/network_rules.h"
#include "kafka/capture/request_capture.h"
#include "metrics/client_registry.h"
#include "metrics/metrics_aggregator.h"
#include "metrics/refetch_history.h"
#include "metrics/traffic_history.h"
#include "services/monitoring/recorder.h"

#include <set>

namespace monitoring {

class Monitor {
public:
    /// The monitor's dependencies on the cluster, called on the `watch` thread.
    struct Cluster {
        platform::Disk& disk;
        const base::Clock& clock;
        std::function<metrics::ClusterSnapshot()> snapshot;
        capture::TopicNames topic_names;
        std::function<void(api::EventBody)> event;
        std::function<void(api::MonitoringRow)> show;
        std::function<bool(const api::Approval&)> is_approved;
        std::function<void(const api::Approval&)> approve; ///< Approves what the user configures.
        std::shared_ptr<net::NetworkRules> network_rules;  ///< They also apply to the Prometheus ports.
        std::function<std::string(const std::filesystem::path&)> arn_of; ///< As in Recorder::Cluster.
        /// The standard port of the exporter that stays closed in the cluster of a folder, or 0. May be
        /// empty.
        std::function<std::int64_t(const std::filesystem::path&)> disabled_exporter_port{};
    };
    using Run = Recorder::Run;

    /// `folder` is the cluster's data folder, or empty if it has none yet.
    Monitor(Cluster cluster, std::filesystem::path folder);
    ~Monitor();

    capture::RequestCapture& request_capture() { return request_capture_; }
    Journal& journal() { return recorder_.journal(); }
    /// Starts monitoring. The cluster must own the data folder from now on.
    void begin(Run run);
    /// Returns once all data is written, the files are closed and all pending commands are complete.
    void end();
    void take(metrics::Sample reading);
    void take(api::GroupRebalanced event);
    void take(api::AccessRefused event);
    /// The callback runs once, on the `watch` thread.
    void submit(api::Command command, std::function<void(api::ResponseBody)> on_response);

private:
    Recorder::Cluster recorder_dependencies();
    void schedule_tick();
    void tick();
    void update_exporters(const std::vector<api::BrokerRow>& brokers);
    base::Result<std::unique_ptr<http::Server>> open_exporter(const net::Endpoint& at,
                                                              std::uint16_t standard_port);
    /// Returns nothing if the broker at this address is down.
    std::optional<http::Response> metrics_page(const net::Endpoint& at, std::uint16_t standard_port) const;

    api::ResponseBody handle_command(const api::ReadLatest& request);
    api::ResponseBody handle_command(const api::StartCapture& command);
    api::ResponseBody handle_command(const api::ReadWire& request);
    api::ResponseBody handle_command(const api::FollowExchange& request);
    api::ResponseBody handle_command(const api::DescribeRules&);
    api::ResponseBody handle_command(const api::DescribeClients&);
    api::ResponseBody handle_command(const api::DescribeTraffic& request);
    api::ResponseBody handle_command(const api::DescribeGroupProgress& request);
    api::ResponseBody handle_command(const api::ReadLogFiles& request);

    Cluster cluster_;
    capture::RequestCapture request_capture_;
    Recorder recorder_;
    metrics::MetricsAggregator aggregator_;
    metrics::ClientRegistry clients_;
    metrics::TrafficHistory traffic_;
    metrics::RefetchHistory refetches_;
    std::int64_t began_ms_ = 0;
    std::int64_t last_tick_s_ = 0;           ///< The epoch second of the last tick, or of the start.
    std::set<std::int32_t> awaited_brokers_; ///< Brokers whose next sample has not arrived.
    net::Loop loop_{"watch"};
    net::Timer timer_{loop_};
    std::map<net::Endpoint, std::unique_ptr<http::Server>> servers_;
};

} // namespace monitoring
