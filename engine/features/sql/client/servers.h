#pragma once
// Where the SQL commands of a session go. Values only; any thread.

#include "io/http/client.h"

namespace sql {

struct Servers {
    /// The servers that are ready. While there is none, commands wait for up to two minutes.
    std::vector<std::string> urls;
    bool managed = true; ///< False for ksqlDB servers that a context names.
    /// Every request is a copy of this one, which holds the credentials. Its URL is ignored.
    http::ClientRequest prototype{};
};

/// The error of a SQL command on a cluster that has no SQL server.
inline base::Error no_sql_server() {
    return {base::ErrorCategory::not_supported,
            "Streaming SQL is off. Enable it on the SQL page or with 'ripariumctl sql enable'."};
}

} // namespace sql
