#pragma once
// The streaming SQL of a context: a ksqlDB server that it names, or servers on this machine that use its
// credentials. README.md lists the keys. Any thread that may read files. Errors are `invalid_config`.

#include "api/contexts/context.h"
#include "features/sql/client/servers.h"
#include "features/sql/servers/server_config.h"

namespace sql {

struct SqlSettings {
    std::optional<Servers> ksqldb;
    std::string url;          ///< Of `ksqldb`, without credentials.
    std::int32_t servers = 0; ///< The number of servers that the context wants on this machine.
    /// For servers on this machine. It is an error if Java's clients cannot connect as the context says.
    base::Result<ServerConfig> config;
};

/// Loads the certificates, without using the network. REQUIRES: `context` includes its secrets.
base::Result<SqlSettings> sql_settings(const api::Context& context);

} // namespace sql
