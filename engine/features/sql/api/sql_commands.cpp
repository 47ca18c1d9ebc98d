#include "features/sql/api/sql_commands.h"

#include "features/sql/api/sql_script.h"
#include "features/sql/api/sql_settings.h"

#include <algorithm>

namespace api {
namespace {

Effect sql_effect(std::string_view statement) {
    if (!sql_may_write(statement)) return Effect::reads;

    const std::vector<SqlToken> tokens = sql_tokens_without_comments(statement);
    const auto has = [&](std::string_view word) {
        return std::ranges::any_of(tokens, [&](const SqlToken& token) { return token.is(word); });
    };
    const SqlStatementKind kind = sql_statement_kind(statement);
    if (kind == SqlStatementKind::insert_values || tokens[0].is("PAUSE") || tokens[0].is("RESUME"))
        return Effect::changes;

    // A persistent query can write to a topic that already exists.
    const bool replaces = tokens.size() > 1 && tokens[1].is("OR");
    const bool only_declares = kind == SqlStatementKind::create && !replaces && !has("SELECT");
    return only_declares ? Effect::changes : Effect::destroys;
}

} // namespace

std::vector<std::string> destructive_sql(const std::vector<SqlStatement>& script, SqlProperties variables) {
    std::vector<std::string> found;
    SqlProperties properties;
    for (const SqlStatement& statement : script) {
        // Errors are ignored here, because running the statement reports them.
        const auto expanded = ExpandedSql::of(statement.text, variables);
        const std::string& text = expanded ? expanded->text() : statement.text;

        if (sql_statement_kind(text) == SqlStatementKind::setting)
            (void)apply_sql_setting(text, properties, variables);
        if (sql_effect(text) == Effect::destroys) found.push_back(text);
    }
    return found;
}

bool sql_deletes_topic(std::string_view statement) {
    std::vector<SqlToken> tokens = sql_tokens_without_comments(statement);
    std::erase_if(tokens, [](const SqlToken& token) { return token.is(";"); });
    return tokens.size() > 2 && tokens.front().is("DROP") && tokens[tokens.size() - 2].is("DELETE") &&
           tokens.back().is("TOPIC");
}

Impact ExecuteSql::impact() const {
    if (!sql_may_write(statement)) return {Effect::reads};

    const std::vector<std::string> found = destructive_sql(split_sql(statement), variables);
    if (found.empty()) return {Effect::changes};

    Impact result = destructive(Risk::run_statements, found.size());
    for (const std::string& text : found) result.names.push_back(sql_target(text));
    return result;
}

} // namespace api
