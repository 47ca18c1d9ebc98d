#pragma once
// The state of a cluster's SQL servers. Values only; any thread.

#include "features/sql/api/sql_commands.h"
#include "features/sql/api/sql_row.h"
#include "io/net/address.h"

namespace sql {

struct ServerStatus {
    /// A server is `failed` from an unsuccessful start until a successful one. After a crash it is
    /// `starting`.
    enum class State { starting, running, failed, az_down, stopping };
    State state = State::starting;
    net::Endpoint endpoint{};
    std::string az{};
    std::string problem{}; ///< Why it last ended or cannot start.
    std::int32_t pid = 0, restarts = 0;
    std::int64_t memory_bytes = 0;

    /// The log is not set.
    api::SqlServerStatus describe() const;
};

struct PoolStatus {
    /// A server that is no longer planned stays until it has ended.
    std::vector<ServerStatus> servers;
    base::Result<> installation; ///< The error of components::open_java_component().

    std::vector<net::Endpoint> running() const;
    /// Returns the state, the problem and the memory, given that servers are planned.
    api::SqlRow summary() const;
};

} // namespace sql
