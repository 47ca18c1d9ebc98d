#pragma once
// Formats the human-readable output of `ripariumctl status`. Pure.

#include "analysis/problems.h"
#include "app/ctl/health_report.h"

namespace ctl {

std::string status_text(const api::RowStore& rows, const HealthReport& report, bool lists_partitions);
/// The table of `broker list`.
std::string brokers_text(const api::RowStore& rows);
/// The verdict, the failed brokers and the alarms in one line.
std::string health_line(const api::RowStore& rows);

} // namespace ctl
