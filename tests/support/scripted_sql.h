#pragma once
// A fake streaming SQL server for ScriptedSession. Test thread.

#include "features/sql/api/sql_commands.h"
#include "features/sql/api/sql_row.h"

namespace support {

class ScriptedSql {
public:
    /// Starts a server. CSAS_ENRICHED_1 joins ORDERS and CUSTOMERS into ENRICHED, and CTAS_REVENUE_2
    /// aggregates that into REVENUE. The topics have these names in lower case.
    void add_samples();
    api::ResponseBody run(const api::Command& command);

    api::SqlRow row{.download_bytes = 118'000'000};
    api::SqlCatalogResponse catalog;
    api::SqlDiagnosticsResponse diagnostics;
    /// What the next fetches return. Every SELECT has the columns REGION, WINDOWSTART and TOTAL.
    std::vector<api::SqlResultRow> rows;
    std::map<std::string, api::SqlResultResponse> results; ///< Responses to these exact statements.
    std::map<std::uint64_t, bool> cursors;                 ///< Whether each open cursor is a push query.

private:
    void update_state();
    api::SqlResultResponse execute(const api::ExecuteSql& command);
    api::ResponseBody fetch(const api::FetchSqlRows& command);

    std::uint64_t last_cursor_ = 0;
};

} // namespace support
