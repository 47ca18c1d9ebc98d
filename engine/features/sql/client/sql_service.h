#pragma once
// SqlService handles ExecuteSql, the cursors, DescribeSqlCatalog, DiagnoseSqlQuery and InferSqlStream of
// features/sql/api/sql_commands.h through ksqlDB's REST API. It never blocks. Thread: the session's loop, or
// any while it is stopped. Source: decision 0100.

#include "features/sql/api/sql_row.h"
#include "features/sql/client/servers.h"
#include "session/router/service.h"

namespace sql {

class SqlService final : public router::Service {
public:
    /// `on_changed` is called when the result of update_row() may have changed. `precondition` may be empty.
    SqlService(net::Loop& loop, const base::Clock& clock, router::Responder& responder,
               std::function<void()> on_changed, router::Precondition precondition = {});
    /// Cancels the commands in progress without responding.
    ~SqlService() override;

    void register_commands(router::CommandRouter& router) override;

    /// Sets the servers, also for the commands that are waiting. It is cheap, and keeps the cursors.
    void connect(Servers servers);
    /// Commands in progress, open cursors and later commands fail with `reason`. This is the initial state.
    void disconnect(base::Error reason = no_sql_server());
    /// Cancels the changes that are in progress or waiting, for a session that has become read-only.
    void cancel_changes();

    /// Polls the queries when that is due, and closes abandoned cursors. Call it every second.
    void tick();
    /// Sets the failing queries, and for servers that are not managed also the state and the problem.
    void update_row(api::SqlRow& row) const;

private:
    struct Parts;

    const router::Precondition precondition_;
    const std::unique_ptr<Parts> parts_;
};

} // namespace sql
