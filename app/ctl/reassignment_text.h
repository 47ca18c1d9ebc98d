#pragma once
// Describes a cluster's plan and its reassignments in progress. Pure functions.

#include "analysis/problems.h"

namespace ctl {

/// One line, such as "Reassigning replicas: 3 of 12 moves done, 1.5 MB of 6.0 MB copied, about 9 s left".
/// Empty unless a plan is in progress.
std::string plan_progress_text(const api::RowStore& rows);

/// The lines of `status`. Empty if no plan is in progress and nothing moves.
std::string reassignment_status_text(const api::RowStore& rows);

/// The output of `reassign list`.
std::string reassignment_list_text(const api::RowStore& rows);

/// "adding 3, removing 2". Empty if both lists are.
std::string replica_change_text(const std::vector<std::int32_t>& adding,
                                const std::vector<std::int32_t>& removing);

} // namespace ctl
