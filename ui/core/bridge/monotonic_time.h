#pragma once
// The clock for rates and intervals, which must not change when the wall clock is set. Any thread.

#include <QDeadlineTimer>

namespace ui {

/// Only differences are meaningful.
inline qint64 monotonicMs() {
    return QDeadlineTimer::current().deadline();
}

} // namespace ui
