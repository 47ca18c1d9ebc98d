#include "features/sql/api/sql_declarations.h"

#include "api/documents/resource_diff.h"
#include "features/sql/api/sql_settings.h"

#include <algorithm>
#include <fmt/ranges.h>

namespace api {
namespace {

/// Removes the first occurrence of `words` that starts within `limit` tokens, and returns whether there is
/// one.
bool remove_sql_phrase(std::vector<SqlToken>& tokens, const std::vector<std::string_view>& words,
                       std::ptrdiff_t limit = PTRDIFF_MAX) {
    const auto found = std::ranges::search(tokens, words, &SqlToken::is);
    if (found.empty() || found.begin() - tokens.begin() >= limit) return false;
    tokens.erase(found.begin(), found.end());
    return true;
}

std::string canonical_sql(const std::vector<SqlToken>& tokens) {
    std::string text;
    for (const SqlToken& token : tokens) {
        if (!text.empty() && !text.ends_with('(') && !text.ends_with('.') && !token.is(",") &&
            !token.is(")") && !token.is("."))
            text += ' ';

        if (token.kind == SqlToken::Kind::quoted_name)
            text += quote_sql_name(token.value());
        else
            text += token.kind == SqlToken::Kind::string ? std::string(token.text) : token.value();
    }

    return text;
}

class SqlDeclarationReader {
public:
    explicit SqlDeclarationReader(const ClusterResources& resources) {
        if (!resources.topics) return;
        for (const TopicSpec& topic : *resources.topics)
            if (!topic.seed.empty() || topic.seed_template) seeded_topics_.insert(topic.name);
    }

    base::Result<> read(const SqlStatement& statement, const std::string& origin) {
        constexpr std::size_t max_bytes = 16 << 20, overhead_bytes = 100;

        const auto sql = ExpandedSql::of(statement.text, variables_);
        SqlDeclaration next{SqlOutline(sql ? sql->text() : ""),
                            {statement.text, properties_, variables_},
                            origin,
                            statement.start};

        const auto invalid = [&](const std::string& why) {
            return base::Error(base::ErrorCategory::invalid_argument, next.located({.message = why}));
        };
        if (!sql) return invalid(sql.error().detail);

        bytes_ += sql->text().size() + overhead_bytes;
        for (const SqlProperties* settings : {&properties_, &variables_})
            for (const auto& [name, value] : *settings) bytes_ += name.size() + value.size() + overhead_bytes;
        if (bytes_ > max_bytes) return invalid("The statements and their settings exceed 16 MiB.");

        if (sql_statement_kind(sql->text()) == SqlStatementKind::setting) {
            const auto applied = apply_sql_setting(sql->text(), properties_, variables_);
            return applied ? base::Result<>() : invalid(applied.error().detail);
        }

        if (const std::string why = problem_of(next.outline); !why.empty()) return invalid(why);
        declarations.push_back(std::move(next));
        return {};
    }

    std::vector<SqlDeclaration> declarations;

private:
    std::string problem_of(const SqlOutline& outline) {
        using Kind = SqlOutline::Kind;

        if (outline.kind == Kind::connector) {
            return "A connector needs an approval, which SQL statements do not have. Declare it in the "
                   "section 'connectors'.";
        }
        if (outline.kind == Kind::other) {
            return "A cluster file takes CREATE STREAM, CREATE TABLE, CREATE TYPE, INSERT INTO, SET and "
                   "DEFINE. "
                   "Run other statements with 'ripariumctl sql'.";
        }

        if (outline.kind == Kind::source && !topics_.emplace(outline.name, outline.topic).second)
            return outline.name + " is declared twice. Remove one of the statements.";
        if (outline.kind == Kind::row && topics_.contains(outline.name) &&
            seeded_topics_.contains(topics_.at(outline.name)))
            return "The topic also has a seed. Move this row into the seed.";
        return {};
    }

    SqlProperties properties_{{sql_offset_reset, "earliest"}}, variables_;
    std::map<std::string, std::string> topics_; ///< By stream or table.
    std::set<std::string> seeded_topics_;
    std::size_t bytes_ = 0;
};

} // namespace

SqlOutline::SqlOutline(std::string_view statement) : name(sql_target(statement)), topic(name) {
    std::vector<SqlToken> tokens = sql_tokens_without_comments(statement);
    or_replace = remove_sql_phrase(tokens, {"OR", "REPLACE"}, 2);
    remove_sql_phrase(tokens, {"IF", "NOT", "EXISTS"});
    remove_sql_phrase(tokens, {"EMIT", "CHANGES"});
    remove_sql_phrase(tokens, {";"});
    canonical = canonical_sql(tokens);

    for (std::size_t i = 2; i < tokens.size(); ++i) {
        if (tokens[i - 1].is("JOIN") || (tokens[i - 1].is("FROM") && !tokens[i - 2].is("DISTINCT")))
            inputs.insert(tokens[i].value());
        if (inputs.empty() && tokens[i - 2].value() == "KAFKA_TOPIC" && tokens[i - 1].is("="))
            topic = tokens[i].value();
    }

    const SqlStatementKind verb = sql_statement_kind(statement);
    if (is_connector_statement(statement)) {
        kind = Kind::connector;
    } else if (verb == SqlStatementKind::create && tokens.size() > 2 && tokens[1].is("TYPE")) {
        kind = Kind::type;
        name = tokens[2].value();
    } else if (!name.empty()) {
        if (verb == SqlStatementKind::create) kind = Kind::source;
        if (verb == SqlStatementKind::insert_query) kind = Kind::insert_query;
        if (verb == SqlStatementKind::insert_values) kind = Kind::row;
    }
}

std::string SqlOutline::label() const {
    if (kind == Kind::insert_query)
        return fmt::format("INSERT INTO {} FROM {}", name, fmt::join(inputs, ", "));
    if (kind == Kind::row) return fmt::format("INSERT INTO {} VALUES", name);
    return kind == Kind::type ? "TYPE " + name : name;
}

std::string SqlDeclaration::located(const SqlError& error) const {
    const SqlPosition at = SqlStatement{command.statement, 0, start}.position_of(error);
    std::string message = fmt::format("{}:{}:{}: {}", origin, at.line, at.column, error.message);
    if (!error.corrected_statement.empty()) message += " Corrected statement: " + error.corrected_statement;
    // A stranger's text could hold a terminal's escape sequence.
    std::ranges::replace_if(message, [](unsigned char c) { return c < ' '; }, ' ');
    return message;
}

base::Result<std::vector<SqlDeclaration>> sql_declarations(const ClusterResources& resources) {
    SqlDeclarationReader reader(resources);
    for (std::size_t i = 0; i < resources.sql->size(); ++i) {
        const SqlScriptSpec& script = (*resources.sql)[i];
        const auto item = resources.locations.find(location_key(ResourceType::sql, std::to_string(i)));
        const std::string origin =
            script.file.empty() && item != resources.locations.end() ? item->second : script.file;

        for (const SqlStatement& statement : split_sql(script.text))
            if (const auto read = reader.read(statement, origin); !read) return read.error();
    }

    return std::move(reader.declarations);
}

} // namespace api
