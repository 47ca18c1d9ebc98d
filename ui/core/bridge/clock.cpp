#include "ui/core/bridge/clock.h"

#include <atomic>

namespace ui {

namespace {

const base::SystemClock machine_clock;
std::atomic<const base::Clock*> current_clock = &machine_clock;

} // namespace

qint64 wallMs() {
    return current_clock.load()->wall_ms();
}

qint64 monotonicMs() {
    return current_clock.load()->now().time_since_epoch() / std::chrono::milliseconds(1);
}

const base::Clock& setClock(const base::Clock& clock) {
    return *current_clock.exchange(&clock);
}

} // namespace ui
