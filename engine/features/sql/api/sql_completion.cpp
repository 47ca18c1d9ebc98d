#include "features/sql/api/sql_completion.h"

#include "base/text.h"
#include "features/sql/api/sql_script.h"

#include <algorithm>

namespace api {
namespace {

class SqlCompleter {
public:
    SqlCompleter(std::string_view script, std::size_t cursor, const SqlCatalogResponse& catalog)
        : catalog_(catalog), before_(sql_tokens(script.substr(0, cursor))) {
        word_.offset = cursor;
        if (!before_.empty() && before_.back().end() == cursor && before_.back().kind != Token::symbol) {
            word_ = before_.back();
            before_.pop_back();
        }

        prefix_ = base::lower_case(word_.value());
        std::erase_if(before_, [](const SqlToken& it) { return it.kind == Token::comment; });

        for (const SqlToken& token : sql_tokens_without_comments(script)) {
            if (token.is(";") && token.offset >= cursor) break;
            token.is(";") ? statement_.clear() : statement_.push_back(token);
        }
    }

    SqlCompletion complete(const std::vector<std::string>& topics) {
        if (follows("PRINT") || (follows("=") && follows("KAFKA_TOPIC", 2))) {
            for (const std::string& topic : topics) add(topic, {Kind::topic, quote_sql_string(topic), {}});
        } else if (follows("=") && follows("FORMAT KEY_FORMAT VALUE_FORMAT", 2)) {
            for (const char* format :
                 {"AVRO", "DELIMITED", "JSON", "JSON_SR", "KAFKA", "NONE", "PROTOBUF", "PROTOBUF_NOSR"})
                add(format, {Kind::keyword, quote_sql_string(format), {}});
        } else if (word_.kind != Token::string && word_.kind != Token::comment) {
            add_names();
        }

        SqlCompletion completion{word_.offset, {}};
        for (auto& entry : found_) completion.candidates.push_back(std::move(entry.second));
        std::ranges::stable_sort(completion.candidates, {}, &SqlCandidate::kind);
        return completion;
    }

private:
    using Kind = SqlCandidate::Kind;
    using Token = SqlToken::Kind;

    /// True if the token at `distance` before the word is one of `words`, which are separated by spaces.
    bool follows(std::string_view words, std::size_t distance = 1) const {
        return before_.size() >= distance &&
               std::ranges::any_of(base::split(words, ' '), [&](const std::string& word) {
                   return before_[before_.size() - distance].is(word);
               });
    }

    void add(std::string_view name, const SqlCandidate& candidate) {
        if (base::lower_case(name).starts_with(prefix_)) found_.emplace(candidate.text, candidate);
    }

    void add_keywords(std::string_view words) {
        if (word_.kind == Token::quoted_name) return;
        for (const std::string& word : base::split(words, ' ')) add(word, {Kind::keyword, word, {}});
    }

    void add_names() {
        if (before_.empty() || follows(";")) {
            return add_keywords("CREATE DEFINE DESCRIBE DROP EXPLAIN INSERT LIST PAUSE PRINT RESUME SELECT "
                                "SET SHOW TERMINATE UNDEFINE UNSET");
        }

        if (follows("SHOW LIST"))
            return add_keywords("CONNECTORS FUNCTIONS PROPERTIES QUERIES STREAMS TABLES TOPICS VARIABLES");
        if (follows("EMIT")) return add_keywords("CHANGES FINAL");
        if (follows("WINDOW")) return add_keywords("HOPPING SESSION TUMBLING");
        if (follows("FROM") && !statement_.empty() && statement_.front().is("PRINT"))
            return add_keywords("BEGINNING");
        if (follows("FROM JOIN INTO DESCRIBE EXISTS") || follows("DROP", 2)) return add_sources();

        if (follows("TERMINATE PAUSE RESUME EXPLAIN")) {
            for (const SqlQuery& query : catalog_.queries)
                add(query.id, {Kind::query, quote_sql_name(query.id), query.state});
            return add_keywords(follows("EXPLAIN") ? "SELECT" : "ALL");
        }

        if (follows(".") && before_.size() > 1) return add_columns(before_[before_.size() - 2].value());

        add_columns({});
        for (const SqlFunction& function : catalog_.functions)
            add(function.name, {Kind::function, function.name, function.signature});
        for (const std::string& keyword : sql_keywords()) add_keywords(keyword);
        add_keywords("ROWOFFSET ROWPARTITION ROWTIME WINDOWEND WINDOWSTART");
        if (std::ranges::any_of(statement_, [](const SqlToken& it) { return it.is("WITH"); })) {
            add_keywords("FORMAT KAFKA_TOPIC KEY_DELIMITER KEY_FORMAT PARTITIONS REPLICAS RETENTION_MS "
                         "TIMESTAMP_FORMAT VALUE_DELIMITER VALUE_FORMAT WINDOW_SIZE WINDOW_TYPE "
                         "WRAP_SINGLE_VALUE");
        }
    }

    void add_sources() {
        for (const SqlSource& source : catalog_.sources) {
            if (!follows(source.table ? "STREAM" : "TABLE")) {
                add(source.name,
                    {source.table ? Kind::table : Kind::stream, quote_sql_name(source.name), source.topic});
            }
        }
    }

    /// Adds the columns of the statement's sources, or of all sources while it names none.
    void add_columns(const std::string& qualifier) {
        std::vector<std::string> names;
        for (std::size_t i = 1; i < statement_.size(); ++i) {
            const SqlToken& clause = statement_[i - 1];
            if (!clause.is("FROM") && !clause.is("JOIN") && !clause.is("INTO")) continue;

            const std::size_t alias = i + 1 + (i + 1 < statement_.size() && statement_[i + 1].is("AS"));
            if (qualifier.empty() || statement_[i].value() == qualifier ||
                (alias < statement_.size() && statement_[alias].value() == qualifier))
                names.push_back(statement_[i].value());
        }

        for (const SqlSource& source : catalog_.sources) {
            if (names.empty() || std::ranges::count(names, source.name) > 0) {
                for (const SqlColumn& column : source.columns)
                    add(column.name, {Kind::column, quote_sql_name(column.name), column.type});
            }
        }
    }

    const SqlCatalogResponse& catalog_;
    std::vector<SqlToken> before_, statement_;
    SqlToken word_;
    std::string prefix_;
    std::map<std::string, SqlCandidate> found_;
};

} // namespace

SqlCompletion complete_sql(std::string_view script, std::size_t cursor, const SqlCatalogResponse& catalog,
                           const std::vector<std::string>& topics) {
    return SqlCompleter(script, cursor, catalog).complete(topics);
}

} // namespace api
