#pragma once
// The summary of a cluster's streaming SQL servers. The details are in features/sql/api/sql_commands.h.
// Values only; any thread.

#include "api/rows/feature_rows.h"
#include "api/rows/feature_settings.h"

namespace api {

/// The number of a local cluster's servers. 0 turns SQL off.
inline constexpr CountSetting sql_servers_setting{"sql_servers", max_service_processes};

struct SqlRow {
    static constexpr const char* id = "sql";
    using State = ServiceState;
    State state = State::off;
    bool managed = true;                 ///< False for a ksqlDB server that a context names.
    std::string url;                     ///< The REST API, such as "http://127.10.0.1:8088".
    std::string problem;                 ///< Why SQL is unavailable, and the next step.
    std::vector<std::string> other_urls; ///< Such as the URL on localhost.
    std::int32_t servers = 0;            ///< The number of managed servers that should run.
    std::int64_t memory_bytes = 0;       ///< Resident memory of the managed servers.
    std::int64_t download_bytes = 0;     ///< What InstallSql would download. 0 if it is installed.
    std::string install_step;            ///< While installing.
    double install_fraction = 0;         ///< While installing: from 0 to 1.
    std::vector<std::string> failing_queries;

    ServiceStatus status() const {
        return {.id = id,
                .title = "streaming SQL",
                .state = state,
                .url = url,
                .other_urls = other_urls,
                .owner_only = true,
                .problem = problem,
                .memory_bytes = memory_bytes,
                .counts = {{"sql_servers", servers}},
                .unavailable_title = Text("Streaming SQL is unavailable"),
                .failing_title = Text("Failing SQL queries: %1", failing_queries.size()),
                .failing_jobs = failing_queries,
                .list_command = "sql -e 'SHOW QUERIES'"};
    }
    bool operator==(const SqlRow&) const = default;
};

} // namespace api
