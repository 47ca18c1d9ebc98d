#pragma once
// The interactive shell of `ripariumctl sql`. Thread: main.

#include "app/ctl/features/sql/statement_runner.h"

namespace ctl {

/// Returns the exit code. A failed statement does not end the shell.
int run_sql_shell(BlockingSession& session, StatementRunner& runner);

} // namespace ctl
