#pragma once
// The window's clock. Every age, rate and deadline of health reads the time here, so that a test can set it.
// Timers and animations use Qt's own clock. Any thread.

#include "base/clock.h"

#include <QtGlobal>

namespace ui {

/// Milliseconds since 1970-01-01 UTC.
qint64 wallMs();

/// For rates and intervals, which must not change when the wall clock is set. Only differences are
/// meaningful.
qint64 monotonicMs();

/// Reads the time from `clock` until the next call, and returns the clock that was used before.
const base::Clock& setClock(const base::Clock& clock);

} // namespace ui
