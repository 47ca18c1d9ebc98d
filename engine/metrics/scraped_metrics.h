// Maps the Prometheus pages of an external broker to MSK's metrics. It understands the JMX exporter's default
// names (MSK, Riparium), its usual Kafka rules (Strimzi, Confluent), the node exporter and Redpanda's public
// metrics. Pure functions. Source: the MSK Developer Guide, "Open monitoring with Prometheus".
#pragma once

#include "api/commands/metric_commands.h"

#include <compare>

namespace metrics {

/// The values of one page that metrics are derived from.
struct ScrapedPage {
    static constexpr std::size_t max_values = 50'000;
    struct Key {
        std::string name;  ///< The name of a metric, or of an intermediate value.
        std::string topic; ///< Empty for the whole broker.
        auto operator<=>(const Key&) const = default;
    };
    std::map<Key, double> counters, gauges;

    bool empty() const { return counters.empty() && gauges.empty(); }
};

ScrapedPage read_scraped_page(std::string_view text);

/// Returns the points of `page`. Rates, and the latencies of the requests that occurred, need `previous`,
/// which was scraped `seconds` earlier and may be empty. A counter that was reset has no rate.
std::vector<api::Point> scraped_points(std::int32_t broker_id, const ScrapedPage& previous,
                                       const ScrapedPage& page, double seconds);

/// Whether one of the known exporters provides the metric.
bool can_be_scraped(std::string_view metric);

} // namespace metrics
