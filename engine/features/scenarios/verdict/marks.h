#pragma once
// The faults, rebalances, losses and the longest stall of a history, for its chart. Pure; any thread.

#include "features/scenarios/verdict/evidence.h"

namespace scenarios::judging {

/// A time in which no instance did any work.
struct Stall {
    Period period;
    /// Without the time for which the scenario held the requests or kept all instances down.
    double seconds = 0;
};

/// The longest stall during the steps. Unset if the history cannot show it.
std::optional<Stall> longest_stall(const Evidence& seen);

/// The marks are sorted by time.
std::vector<ChartMark> chart_marks(const Evidence& seen, const std::vector<CheckResult>& checks);

} // namespace scenarios::judging
