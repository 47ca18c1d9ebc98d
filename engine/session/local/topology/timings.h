#pragma once
// The timing settings in which a local cluster differs from Apache Kafka, and the switch between the two
// sets. Pure functions; any thread. Source: decision 0045.

#include "api/rows/layout.h"

#include <chrono>
#include <span>
#include <string_view>

namespace local {

struct TimingSetting {
    std::string_view key; ///< A broker configuration key.
    std::string_view value;
};

/// The short timings that every node gets unless the layout overrides them.
std::span<const TimingSetting> fast_timings();

enum class Timings { fast, kafka };

/// `kafka` writes Kafka's default for every timing into the layout's broker configuration, including the
/// delay after a failed login, which stops growing once it is set. `fast` removes those defaults again and
/// keeps any other value.
void use_timings(Timings timings, api::ClusterLayout& layout);

/// How long Riparium's own clients wait for a response. An isolated broker sends nothing, so they find its
/// successor only by this timeout. It outlasts a failover, and is at most Kafka's default of 30 s.
std::chrono::milliseconds client_request_timeout(const api::ClusterLayout& layout);

} // namespace local
