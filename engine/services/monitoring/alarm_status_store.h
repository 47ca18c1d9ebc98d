// Shares the alarm states of the process that evaluates them with other processes, through the database.
// Times are milliseconds since 1970. The database's thread.
#pragma once

#include "api/commands/metric_commands.h"
#include "services/monitoring/database.h"

namespace monitoring {

using AlarmStatuses = std::map<std::string, api::AlarmStatus>; ///< By the name of the alarm.

/// Replaces the stored states. Call it every second, because they expire.
base::Result<> save_alarm_statuses(Database& database, const AlarmStatuses& statuses, std::int64_t now_ms);
/// Returns nothing if no process has saved them in the last few seconds, or if the database cannot be read.
AlarmStatuses load_alarm_statuses(Database& database, std::int64_t now_ms);

} // namespace monitoring
