#pragma once
// Stops the window's clock at the present, so that no result depends on how fast a test runs. Timers still
// fire. Instances end in the reverse order of their creation. Any thread may read it.

#include "ui/core/bridge/clock.h"

#include <atomic>

namespace support {

class StoppedClock final : public base::Clock {
public:
    StoppedClock() { previous_ = &ui::setClock(*this); }
    ~StoppedClock() override { release(); }

    /// Lets the window use the previous clock again, for a benchmark or a preview.
    void release() { ui::setClock(*previous_); }

    void advance(std::chrono::milliseconds by) { elapsedMs_ += by.count(); }

    base::Instant now() const override { return start_ + std::chrono::milliseconds(elapsedMs_); }
    base::TimestampMs wall_ms() const override { return startMs_ + elapsedMs_; }

private:
    const base::Instant start_ = base::SystemClock().now();
    const base::TimestampMs startMs_ = base::SystemClock().wall_ms();
    std::atomic<std::int64_t> elapsedMs_ = 0;
    const base::Clock* previous_ = nullptr;
};

} // namespace support
