#pragma once
// The faults, rebalances, losses and the longest stall of a history, for its chart. Pure; any thread.

#include "features/scenarios/verdict/evidence.h"

namespace scenarios::judging {

/// The longest time without work during the steps. The time for which the scenario held the application's
/// requests or kept all its instances down does not count. Unset if the history cannot show it.
std::optional<Period> longest_stall(const Evidence& seen);

/// The marks are sorted by time.
std::vector<ChartMark> chart_marks(const Evidence& seen, const std::vector<CheckResult>& checks);

} // namespace scenarios::judging
