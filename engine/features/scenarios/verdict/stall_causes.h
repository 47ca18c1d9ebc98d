#pragma once
// Finds why an application ended or stopped working. Pure; any thread.

#include "features/scenarios/verdict/cause.h"
#include "features/scenarios/verdict/evidence.h"

#include <limits>

namespace scenarios::judging {

/// Without an instance, the requests of all count.
Diagnosis cause_of_exit(const Evidence& seen, std::optional<int> instance, double time);
/// Why the application had not done its work at the end of this wait.
Diagnosis cause_of_stall(const Evidence& seen, const History::Wait& wait);
/// The same for the end of the run.
Diagnosis cause_of_lag(const Evidence& seen);

/// The last refused login or denied request that the application had not recovered from at this time, or
/// null.
const History::Denial* lasting_denial(const Evidence& seen,
                                      double time = std::numeric_limits<double>::infinity());
/// Whether writes with acks=all fail as soon as one replica is down.
bool lacks_spare_replica(const Evidence& seen, const std::string& topic);

} // namespace scenarios::judging
