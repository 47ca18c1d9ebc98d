#pragma once
// Describes the progress of a cluster's long operations, for BlockingSession::execute_with_progress. Pure
// functions.

#include "api/rows/row_store.h"

namespace ctl {

/// Returns text such as "Restarting broker 2 (2 of 3)".
std::string restart_progress(const api::RowStore& rows);

} // namespace ctl
