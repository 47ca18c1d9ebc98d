#pragma once
// Completion of streaming SQL from a server's catalog. Offsets count bytes of UTF-8. Pure; any thread.

#include "features/sql/api/sql_commands.h"

namespace api {

struct SqlCandidate {
    enum class Kind { column, stream, table, query, topic, function, keyword };
    Kind kind = Kind::keyword;
    std::string text;   ///< As it must be written, with quotes if it needs them.
    std::string detail; ///< A column's type, a source's topic or a function's signature.
};

struct SqlCompletion {
    std::size_t offset = 0;               ///< A candidate replaces the text from here to the cursor.
    std::vector<SqlCandidate> candidates; ///< Sorted by kind, then by text.
};

/// Returns what may continue the word before `cursor`. REQUIRES: cursor <= script.size().
SqlCompletion complete_sql(std::string_view script, std::size_t cursor, const SqlCatalogResponse& catalog,
                           const std::vector<std::string>& topics = {});

} // namespace api
