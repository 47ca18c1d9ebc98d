// Reads memory and disk usage from Linux. Any thread.
#pragma once

#include "metrics/metrics_aggregator.h"
#include "platform/disk.h"

namespace monitoring {

/// `folder` selects the file system. Values that cannot be read are 0.
metrics::MachineStats read_machine_stats(platform::Disk& disk, const std::filesystem::path& folder);

} // namespace monitoring
