#pragma once
// The file with a cluster's alarms and log settings. Any thread that may read files.

#include "api/commands/metric_commands.h"
#include "base/result.h"

#include <filesystem>

namespace monitoring {

inline constexpr const char* settings_name = "watch.json";

/// Returns the defaults if `folder` is empty or has no such file. The error names the file.
base::Result<api::MonitoringSettings> read_settings_file(const std::filesystem::path& folder);

} // namespace monitoring
