#pragma once
// When a task repeats a failed step, and when it lists the store. Single-threaded.

#include "kafka/tiering/steps.h"

#include <algorithm>

namespace tiering {

class Backoff {
public:
    bool ready(base::Instant now) const { return now >= retry_at_; }
    bool failing() const { return delay_ > base::Duration(); }
    void reset() { *this = {}; }
    void record(bool ok, base::Instant now, const TaskOptions& options) {
        if (ok) return reset();
        delay_ = std::min(std::max(delay_ * 2, options.first_backoff), options.max_backoff);
        retry_at_ = now + delay_;
    }

private:
    base::Duration delay_{};
    base::Instant retry_at_ = base::Instant::min();
};

/// The first listing is due at once.
class SweepSchedule {
public:
    bool due(base::Instant now) const { return now >= next_; }
    /// Ensures a listing soon after `when`, even if another one comes first.
    void request(base::Instant when) {
        requested_ = when;
        next_ = std::min(next_, when);
    }
    void swept(base::Instant now, const TaskOptions& options) {
        next_ = requested_ > now ? requested_ : now + options.sweep_interval;
    }

private:
    base::Instant next_ = base::Instant::min(), requested_ = base::Instant::min();
};

} // namespace tiering
