#pragma once
// Exponential backoff for one kind of step. Single-threaded.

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

} // namespace tiering
