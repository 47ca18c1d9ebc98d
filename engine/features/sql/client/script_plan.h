#pragma once
// Compares the SQL statements of a document with a server's catalog. Pure; any thread. Source: decision 0100.

#include "api/commands/apply_log_commands.h"
#include "features/sql/api/sql_declarations.h"

namespace sql {

using Declarations = std::vector<api::SqlDeclaration>;

struct ServerState {
    api::SqlCatalogResponse catalog;
    std::map<std::string, std::string> types{}; ///< The definitions of CREATE TYPE, by name.
    api::ApplyLogResponse log{};
};

struct ScriptStep {
    api::ResourceChange change;
    api::ExecuteSql command;
    std::optional<api::SqlDeclaration> declaration{}; ///< Unset if the step prunes or skips.
    /// To write first: the claim of an INSERT, or the rows that a step without a command skips.
    std::vector<api::ApplyLogEntry> log_entries{};
};

/// Returns the topic of each stream and table that exists or is declared.
std::map<std::string, std::string> topics_by_source(const api::SqlCatalogResponse& catalog,
                                                    const Declarations& declared);

/// Returns the steps in the order in which they are applied. None deletes a topic. An INSERT VALUES is
/// planned unless the log has it. One step lists the rows that may have been written without an entry.
std::vector<ScriptStep> plan_scripts(const ServerState& state, const Declarations& declared, bool prune);

/// Returns the statements that recreate the types, streams, tables and queries, each after those that it
/// needs and with its properties.
std::vector<api::SqlScriptSpec> scripts_of(const ServerState& state);

} // namespace sql
