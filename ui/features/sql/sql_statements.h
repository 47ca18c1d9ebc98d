#pragma once
// Statements that the SQL page writes for the user. Pure; any thread.

#include "api/commands/sql_commands.h"

#include <QStringList>

namespace ui {

/// Returns the statements that drop a stream or table and all that is derived from it, in an order that the
/// server accepts. The target of an INSERT INTO query is kept, and so are all topics.
QStringList sqlDropStatements(const api::SqlCatalogResponse& catalog, const std::string& name);

struct SqlExample {
    QString title, script;
};
/// The first example creates the data that the others read.
std::vector<SqlExample> sqlExamples();

} // namespace ui
