#include "features/sql/api/sql_settings.h"

#include "base/text.h"
#include "features/sql/api/sql_script.h"

#include <algorithm>

namespace api {
namespace {

base::Error invalid_sql(std::string message) {
    return {base::ErrorCategory::invalid_argument, std::move(message)};
}

/// Returns the form in which different spellings of a name are equal.
std::string sql_setting_key(std::string_view name) {
    constexpr std::string_view prefix = "ksql.streams.";
    return base::lower_case(name.starts_with(prefix) ? name.substr(prefix.size()) : name);
}

} // namespace

base::Result<std::string> apply_sql_setting(std::string_view statement, SqlProperties& properties,
                                            SqlProperties& variables) {
    using Kind = SqlToken::Kind;

    std::vector<SqlToken> tokens = sql_tokens_without_comments(statement);
    std::erase_if(tokens, [](const SqlToken& it) { return it.is(";"); });

    const std::string verb = tokens.empty() ? "" : tokens[0].value();
    const bool is_property = verb.ends_with("SET"), removes = verb.starts_with("UN");
    const auto is_string = [](const SqlToken& it) { return it.kind == Kind::string && it.closed; };
    if (tokens.size() != (removes ? 2U : 4U) || !(is_property ? is_string(tokens[1]) : tokens[1].is_word()) ||
        (!removes && !(tokens[2].is("=") && is_string(tokens[3])))) {
        return invalid_sql("Write the statement as " + verb + (is_property ? " 'property'" : " name") +
                           (removes ? ";" : " = 'value';"));
    }

    const std::string name = is_property ? tokens[1].value() : std::string(tokens[1].text);
    SqlProperties& settings = is_property ? properties : variables;
    std::erase_if(settings,
                  [key = sql_setting_key(name)](const auto& it) { return sql_setting_key(it.first) == key; });

    constexpr std::size_t max_settings = 1000;
    if (settings.size() >= max_settings) return invalid_sql("There are too many settings. Remove some.");

    if (!removes) settings[name] = tokens[3].value();
    return (is_property ? "Property " : "Variable ") + name + (removes ? " removed" : " set");
}

void ExpandedSql::replace(const SqlProperties& variables) {
    SqlProperties by_key;
    for (const auto& [name, value] : variables) by_key[base::lower_case(name)] = value;

    std::size_t copied = 0;
    for (std::size_t at = original_.find("${");
         at != std::string::npos && text_.size() <= max_sql_statement_bytes;
         at = original_.find("${", at + 2)) {
        const std::size_t last = original_.find_first_of("$}", at + 2);
        if (last == std::string::npos || original_[last] != '}' || (at > 0 && original_[at - 1] == '$'))
            continue;

        const auto found = by_key.find(base::lower_case(original_.substr(at + 2, last - at - 2)));
        if (found == by_key.end()) continue;

        text_.append(original_, copied, at - copied).append(found->second);
        copied = last + 1;
        replacements_.push_back({at, copied - at, found->second.size()});
    }

    text_.append(original_, copied);
}

base::Result<ExpandedSql> ExpandedSql::of(std::string_view statement, const SqlProperties& variables) {
    ExpandedSql sql;
    sql.original_ = statement;
    sql.replace(variables);
    if (sql.text_.size() > max_sql_statement_bytes)
        return invalid_sql("The statement is longer than 1 MiB. Divide it.");

    const std::vector<SqlStatement> before = split_sql(statement), after = split_sql(sql.text_);
    if (before.size() != 1) return invalid_sql("Run one statement at a time.");
    if (after.size() != 1 ||
        sql_tokens(before[0].text + ';')[0].text != sql_tokens(after[0].text + ';')[0].text)
        return invalid_sql("A variable cannot start a statement. Use it for a name or a value.");

    sql.text_.resize(after[0].offset + after[0].text.size());
    if (!after[0].terminated) sql.text_ += ';';

    // A server may read a comment on past a lone carriage return, and then find other statements than ours.
    for (const SqlToken& token : sql_tokens(sql.text_)) {
        if (token.text.starts_with("--") && sql.text_.compare(token.end(), 2, "\r\n") != 0)
            sql.text_[token.end()] = '\n';
    }

    return sql;
}

void ExpandedSql::restore_position(SqlError& error) const {
    if (error.line <= 0) return;
    std::size_t offset = sql_offset_at(text_, {error.line, error.column});
    for (const Replacement& it : replacements_) {
        if (offset > it.offset)
            offset = offset < it.offset + it.value_size ? it.offset : offset - it.value_size + it.size;
    }
    const SqlPosition position = sql_position_at(original_, offset);
    error.line = position.line;
    error.column = position.column;
}

} // namespace api
