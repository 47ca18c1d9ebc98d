#pragma once
// Runs one seed of a whole cluster (controllers, brokers and clients): faults, healing, then the final
// checks.

#include "sim/run.h"

namespace sim {

Outcome run_cluster(const RunOptions& options);
/// Like run_cluster(), with a share group instead of the other applications.
Outcome run_shares(const RunOptions& options);
/// Like run_cluster(), with tiered topics instead of the applications.
Outcome run_tiered(const RunOptions& options);

} // namespace sim
