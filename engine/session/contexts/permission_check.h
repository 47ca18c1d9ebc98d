#pragma once
// The authorization step of a connection test. It changes nothing in the cluster. Thread: the probe's.
// Private to engine/session/contexts.

#include "api/contexts/context.h"
#include "kafka/client/probe.h"

namespace contexts {

/// Finds out whether the principal may describe the cluster, topics, groups and configurations.
api::ConnectionStepResult check_permissions(client::Probe& probe, client::Connection& connection);

} // namespace contexts
