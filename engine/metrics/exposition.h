// MSK open monitoring: the Prometheus output of the JMX and node exporters, and setup files for Prometheus
// and Grafana. Pure functions. Source: Prometheus text format 0.0.4.
#pragma once

#include "api/rows/rows.h"

namespace metrics {

class MetricsAggregator;

inline constexpr std::uint16_t jmx_port = 11001, node_port = 11002;

/// `for_cluster` adds the controller and group coordinator metrics. REQUIRES: the broker has reported.
std::string jmx_exposition(const MetricsAggregator& aggregator, const api::BrokerRow& broker,
                           bool for_cluster);
std::string node_exposition(const MetricsAggregator& aggregator, const api::BrokerRow& broker);

/// Returns the broker's IP address, such as "127.10.1.1".
std::string host_of(const api::BrokerRow& broker);
/// Returns the port on which the broker serves the exporter of `jmx_port` or `node_port`.
std::uint16_t exporter_port(const api::BrokerRow& broker, std::uint16_t standard_port);
/// Returns the contents of prometheus.yml.
std::string scrape_config(const std::vector<api::BrokerRow>& brokers);
/// A dashboard for Grafana's Dashboards > New > Import.
std::string grafana_dashboard(const std::string& cluster);

} // namespace metrics
