#pragma once
// What the commands that change a cluster share with `cluster undo`. Main thread.

#include "api/commands/change_commands.h"
#include "app/ctl/blocking_session.h"

namespace ctl {

/// Prints which records the change puts at stake, if any. Only a terminal then gets a question, so that a
/// script needs no --yes to shorten a retention.
void review_stakes(const Invocation& call, BlockingSession& cluster, const api::AlterConfig& command);

/// Shows the plan, asks, runs it and follows its progress, as `reassign execute` does.
void review_and_run_plan(const Invocation& call, const api::ClusterPlan& plan);

} // namespace ctl
