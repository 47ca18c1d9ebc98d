#pragma once
// Lets the control thread wait for a condition on the cluster's state, with a timeout. Conditions are not
// polled, but re-evaluated after each notify(). Thread: control, except for notify().

#include "base/result.h"
#include "io/net/liveness_timer.h"

#include <atomic>
#include <list>

namespace local {

/// The timeout for a node to start.
inline constexpr auto node_start_timeout = std::chrono::seconds(60);

/// A limit for waits that only their condition or close() should end.
inline constexpr auto no_timeout = std::chrono::hours(24 * 365);

class Waits {
public:
    explicit Waits(net::Loop& control) : control_(control), timer_(control) {}

    /// Calls `done(true)` when `condition` holds, immediately if it already does. Calls `done(false)` after
    /// `limit` of liveness time, or on close().
    void until(std::function<bool()> condition, base::Duration limit, std::function<void(bool)> done);
    /// Reports that a condition may have changed. Any thread; repeated calls are coalesced.
    void notify();
    /// Fails all pending waits, and all new ones until open(), so that no wait outlives its cluster.
    void close();
    void open() { closed_ = false; }
    bool closed() const { return closed_; }

private:
    struct Wait {
        std::function<bool()> condition;
        base::Instant deadline;
        std::function<void(bool)> done;
    };
    void check();
    void arm_timer();

    net::Loop& control_;
    net::LivenessTimer timer_;
    std::list<Wait> waits_;
    bool closed_ = false;
    std::atomic<bool> has_waits_{false};
    std::atomic<bool> notified_{false};
};

inline base::Error cluster_stopped() {
    return {base::ErrorCategory::aborted, "The cluster was stopped."};
}

} // namespace local
