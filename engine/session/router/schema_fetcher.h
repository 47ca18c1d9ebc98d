#pragma once
// SchemaFetcher lets a service send GetSchema to its own session. A callback may run before the call returns.
// Thread: the session's control thread.

#include "api/commands/load_generator_commands.h"
#include "api/commands/schema_commands.h"
#include "session/router/command_router.h"

namespace router {

struct SchemaFetcher {
    CommandRouter& commands;
    Responder& responder;

    void fetch(api::GetSchema command,
               std::function<void(const base::Result<api::SchemaResponse>&)> done) const;
    /// Calls `start` with the schema that the plan names, or with null if it names none. Responds to the
    /// request with the result, or with the registry's error.
    void start_with_schema(api::RequestId request_id, const api::LoadGeneratorPlan& plan,
                           std::function<base::Result<>(const api::SchemaResponse*)> start) const;
};

} // namespace router
