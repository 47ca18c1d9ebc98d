#pragma once
// Copies all subjects of one registry to another with their IDs and versions, so that copied records stay
// readable. Any thread that may block. Source: "Migrate Schemas" in Confluent's documentation; decision 0072.

#include "api/commands/command.h"
#include "api/contexts/copy.h"
#include "base/result.h"

#include <functional>

namespace schema_registry {

/// Sends a command to a cluster's session, and waits for the response.
using SessionCall = std::function<api::ResponseBody(api::Command)>;

/// Writes nothing if the target has a conflicting ID or version. A second run adds only what is new. It adds
/// to `progress.schemas` and `progress.warnings`. `may_continue` is called between steps, while no mode is
/// changed; its error ends the copy. Schemas from AWS Glue get new IDs, with a warning.
base::Result<> copy_schemas(const SessionCall& source, const SessionCall& target,
                            const std::function<base::Result<>()>& may_continue, api::CopyProgress& progress);

} // namespace schema_registry
