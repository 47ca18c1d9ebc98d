#pragma once
// `scenario run --jobs`. Each job is a child process with its own cluster and application, and takes the next
// scenario whenever it is free. It cleans up and ends if this process dies. Source: decision 0174.

#include "app/ctl/features/scenarios/cluster_job.h"

namespace ctl {

/// `on_event` gets the events as if the scenarios had run in turn. It blocks.
/// REQUIRES: this process has no other thread, and catch_interrupts() was called.
std::vector<JobOutcome> run_parallel_jobs(const Invocation& call, const RunPlan& plan,
                                          const scenarios::EventSink& on_event);

} // namespace ctl
