#pragma once
// Formats the human-readable output of `ripariumctl status`. Pure.

#include "analysis/problems.h"

namespace ctl {

/// The ages of an external cluster's data are as of `now_ms`.
std::string status_text(const api::RowStore& rows, bool lists_partitions, std::int64_t now_ms);
/// Describes a problem of the remote store. Returns an empty string for any other problem.
std::string remote_problem_text(const api::Problem& problem);
/// The verdict, the failed brokers and the alarms in one line.
std::string health_line(const api::RowStore& rows);

} // namespace ctl
