#pragma once
// SqlResourceService extends DumpResources, PlanResources and ApplyResources with the SQL statements.
// Register it last, because they need the other resources. Thread: the session's control thread. Source:
// decision 0100.

#include "session/router/resource_extension.h"

namespace sql_client {

struct ServerState;

class SqlResourceService final : public router::ResourceExtension {
public:
    explicit SqlResourceService(router::Responder& responder) : ResourceExtension(responder) {}

private:
    struct Planning;

    void plan(const api::ClusterResources& resources, bool prune, const PlanCallback& callback) override;
    void add_to_dump(api::ResourcesResponse dump, const router::Responder::Callback& callback) override;
    /// Reads the catalog and the types.
    void read_state(const std::function<void(const base::Result<ServerState>&)>& callback);
    /// Counts the records in the topics of INSERT VALUES, and then finishes the plan.
    void count_records(const std::shared_ptr<Planning>& planning);
};

} // namespace sql_client
