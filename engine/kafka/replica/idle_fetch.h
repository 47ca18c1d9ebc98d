#pragma once
// How long a follower's fetch waits at the leader. Every broker polls every other broker, so the cost of an
// idle cluster grows with the square of its size. Large clusters therefore poll less often while idle. New
// records still end the wait at once. Pure; any thread. Source: decision 0023.

#include <algorithm>
#include <bit>
#include <chrono>
#include <cstddef>

namespace replica {

struct IdleFetch {
    std::chrono::milliseconds wait_max; ///< replica.fetch.wait.max.ms
    std::chrono::milliseconds lag_max;  ///< replica.lag.time.max.ms
    std::size_t brokers = 0;
    std::size_t empty_responses = 0; ///< Consecutive empty responses on this connection.
};

/// Returns `wait_max`, doubled for each empty response. The factor is at most 1 for up to 6 brokers, 2 for up
/// to 12, 4 for up to 24, and 8 otherwise. Doubling stops at a quarter of `lag_max`.
inline std::chrono::milliseconds fetch_wait(const IdleFetch& fetch) {
    const std::size_t max_factor = std::min<std::size_t>(std::bit_ceil((fetch.brokers + 5) / 6), 8);
    std::chrono::milliseconds wait = fetch.wait_max;
    for (std::size_t i = 1; i <= fetch.empty_responses && (1U << i) <= max_factor; ++i)
        if (2 * wait <= fetch.lag_max / 4) wait *= 2;
    return wait;
}

} // namespace replica
