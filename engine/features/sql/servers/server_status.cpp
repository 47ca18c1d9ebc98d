#include "features/sql/servers/server_status.h"

#include "base/enum_names.h"

namespace sql {

api::SqlServerStatus ServerStatus::describe() const {
    static constexpr const char* names[] = {"starting", "running", "failed", "az-down", "stopping"};
    return {endpoint.port == 0 ? "" : "http://" + endpoint.text(),
            az,
            base::name_of_enum(names, state),
            problem,
            pid,
            restarts,
            memory_bytes,
            {}};
}

std::vector<net::Endpoint> PoolStatus::running() const {
    std::vector<net::Endpoint> endpoints;
    for (const ServerStatus& server : servers)
        if (server.state == ServerStatus::State::running) endpoints.push_back(server.endpoint);
    return endpoints;
}

api::SqlRow PoolStatus::summary() const {
    using State = api::SqlRow::State;

    api::SqlRow row;
    if (!installation) {
        const bool is_missing = installation.error().is(base::ErrorCategory::not_found);
        row.state = is_missing ? State::not_installed : State::failed;
        row.problem = installation.error().detail;
        return row;
    }

    constexpr std::int64_t mebibyte = 1 << 20; // Smaller changes need not be published.
    bool all_failed = !servers.empty();
    for (const ServerStatus& server : servers) {
        row.memory_bytes += server.memory_bytes / mebibyte * mebibyte;
        if (server.state == ServerStatus::State::failed || server.state == ServerStatus::State::az_down)
            row.problem = server.problem;
        else
            all_failed = false;
    }

    row.state = all_failed ? State::failed : running().empty() ? State::starting : State::running;
    return row;
}

} // namespace sql
