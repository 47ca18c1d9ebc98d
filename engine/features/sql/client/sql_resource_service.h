#pragma once
// SqlResourceService extends DumpResources, PlanResources and ApplyResources with the SQL statements.
// Register it last, because they need the other resources. Thread: the session's control thread. Source:
// decision 0100.

#include "session/router/resource_extension.h"

namespace sql {

struct ScriptStep;
struct ServerState;

class SqlResourceService final : public router::ResourceExtension {
public:
    /// Returns the command topic of a server that any SQL command would start, or else an empty string.
    using UnstartedServer = std::function<std::string()>;

    explicit SqlResourceService(router::Responder& responder, UnstartedServer unstarted = {})
        : ResourceExtension(responder), unstarted_(std::move(unstarted)) {}

private:
    struct Planning;

    void plan(const api::ClusterResources& resources, bool prune, const PlanCallback& callback) override;
    void add_to_dump(api::ResourcesResponse dump, const router::Responder::Callback& callback) override;
    /// Reads the catalog and the types, without starting a server.
    void read_state(const std::function<void(const base::Result<ServerState>&)>& callback);
    void finish_plan(const Planning& planning, base::Result<ServerState> state);
    /// Writes the step's entries to the apply log, and then runs its statement if it has one.
    void run_logged(const ScriptStep& step, const router::Responder::Callback& callback);
    /// Writes the outcome of a claimed statement, and passes its response on.
    void log_outcome(const ScriptStep& step, const router::Responder::Callback& callback,
                     const api::ResponseBody& body);

    const UnstartedServer unstarted_;
};

} // namespace sql
