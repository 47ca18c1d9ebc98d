#pragma once
// Runs one scenario on a local cluster: waits for the application, takes the steps, heals all faults, and
// checks. It blocks, and prints its progress. Thread: main. Source: decision 0141.

#include "app/ctl/blocking_session.h"
#include "app/ctl/scenarios/application.h"
#include "app/ctl/scenarios/verdict.h"

namespace ctl {

/// The load generator of a scenario that declares no load.
inline constexpr const char* default_producer_name = "scenario-producer";

/// `application` is null without a command. It is started if needed, and keeps running afterwards.
/// REQUIRES: `session` has rows, export_cluster_variables() was called, and the scenario's load is set.
ScenarioResult run_scenario(const Invocation& call, const Scenario& scenario, BlockingSession& session,
                            Application* application);

} // namespace ctl
