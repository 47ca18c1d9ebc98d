// Parses Prometheus' text format. The input is untrusted: a malformed line is skipped. Pure functions.
// Source: Prometheus text format 0.0.4.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace metrics {

/// One line. Its views are valid as long as the text is.
struct PrometheusSample {
    std::string_view name;
    std::vector<std::pair<std::string_view, std::string>> labels; ///< The values are unescaped.
    double value = 0;                                             ///< Always finite.

    /// Returns an empty string for a missing label, which Prometheus treats the same way.
    std::string_view label(std::string_view key) const;
};

/// Calls `on_sample` for each line whose name is `wanted`. The labels of other lines are not parsed. Samples
/// that are NaN or infinite are skipped, and timestamps are ignored.
void parse_prometheus(std::string_view text, const std::function<bool(std::string_view name)>& wanted,
                      const std::function<void(const PrometheusSample&)>& on_sample);

} // namespace metrics
