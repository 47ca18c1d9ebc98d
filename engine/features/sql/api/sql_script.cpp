#include "features/sql/api/sql_script.h"

#include "base/json/members.h"
#include "base/text.h"
#include "base/utf8.h"

#include <algorithm>
#include <clocale>
#include <cwctype>

namespace api {
namespace {

constexpr std::string_view sql_keyword_list =
    " ADVANCE ALL ALTER AND AS BEGINNING BETWEEN BY CASE CAST CHANGES CREATE DAY DAYS DEFINE DELETE DESCRIBE"
    " DISTINCT DROP ELSE EMIT END ESCAPE EXISTS EXPLAIN EXTENDED FALSE FINAL FROM FULL FUNCTIONS GRACE GROUP"
    " HAVING HOPPING HOUR HOURS IF IN INNER INSERT INTO IS JOIN KEY LEFT LIKE LIMIT LIST MILLISECOND"
    " MILLISECONDS MINUTE MINUTES NOT NULL ON OR ORDER OUTER PARTITION PAUSE PERIOD PRIMARY PRINT PROPERTIES"
    " QUERIES REPLACE RESUME RETENTION RIGHT SECOND SECONDS SELECT SESSION SET SHOW SIZE SOURCE STREAM"
    " STREAMS TABLE TABLES TERMINATE THEN TOPIC TOPICS TRUE TUMBLING UNDEFINE UNION UNSET VALUES VARIABLES"
    " WHEN WHERE WINDOW WITH WITHIN ";
constexpr std::string_view sql_type_list =
    " ARRAY BIGINT BOOLEAN BYTES DATE DECIMAL DOUBLE INT INTEGER MAP STRING STRUCT TIME TIMESTAMP VARCHAR ";

constexpr char sql_upper_case(char c) {
    return c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
}
constexpr bool is_sql_digit(char c) {
    return c >= '0' && c <= '9';
}
constexpr bool is_sql_word_byte(char c) {
    return is_sql_digit(c) || c == '_' || (sql_upper_case(c) >= 'A' && sql_upper_case(c) <= 'Z');
}

std::size_t sql_skip(std::string_view text, std::size_t from, bool (*accepts)(char)) {
    while (from < text.size() && accepts(text[from])) ++from;
    return from;
}

/// For the letters outside ASCII, whatever the user's locale is.
locale_t sql_locale() {
    static const locale_t utf8 = ::newlocale(LC_CTYPE_MASK, "C.UTF-8", nullptr);
    static const locale_t chosen = utf8 ? utf8 : ::newlocale(LC_CTYPE_MASK, "C", nullptr);
    return chosen;
}

/// Returns the length in bytes of the longest prefix whose code points are all accepted.
std::size_t sql_span(std::string_view text, bool (*accepts)(char32_t)) {
    std::size_t length = 0;
    for (std::string_view rest = text; !rest.empty() && accepts(base::take_utf8(rest));)
        length = text.size() - rest.size();
    return length;
}

// These two follow the server's Lexer.java. Text from a web page often has no-break spaces.
bool is_sql_word_character(char32_t c) {
    return c == '_' || c == '@' || ::iswalnum_l(c, sql_locale()) != 0;
}
bool is_sql_blank(char32_t c) {
    return std::u32string_view(U"\u00A0\u2007\u202F\uFEFF").find(c) != std::u32string_view::npos ||
           ::iswspace_l(c, sql_locale()) != 0;
}

/// Returns 0 if `text` does not start with a number.
std::size_t sql_number_length(std::string_view text) {
    std::size_t end = sql_skip(text, 0, is_sql_digit);
    if (text.substr(end).starts_with('.')) end = sql_skip(text, end + 1, is_sql_digit);
    if (end == 0 || text.substr(0, end) == ".") return 0;
    if (end + 1 >= text.size() || sql_upper_case(text[end]) != 'E') return end;
    const std::size_t digits = end + 1 + (text[end + 1] == '-' || text[end + 1] == '+');
    const std::size_t exponent_end = sql_skip(text, digits, is_sql_digit);
    return exponent_end > digits ? exponent_end : end;
}

SqlToken sql_quoted_token(std::string_view text) {
    const char quote = text.front();
    std::size_t last = text.find(quote, 1);
    while (last != text.npos && text.substr(last + 1).starts_with(quote)) last = text.find(quote, last + 2);
    return {quote == '\'' ? SqlToken::Kind::string : SqlToken::Kind::quoted_name, 0,
            last == text.npos ? text : text.substr(0, last + 1), last != text.npos};
}

/// REQUIRES: `text` starts with a token.
SqlToken first_sql_token(std::string_view text) {
    using Kind = SqlToken::Kind;

    if (text.starts_with("--")) return {Kind::comment, 0, text.substr(0, text.find_first_of("\r\n"))};
    if (text.starts_with("/*")) {
        const std::size_t last = text.find("*/", 2);
        return {Kind::comment, 0, last == text.npos ? text : text.substr(0, last + 2), last != text.npos};
    }

    if (text.front() == '\'' || text.front() == '"' || text.front() == '`') return sql_quoted_token(text);
    if (text.starts_with("${")) {
        if (const std::size_t last = sql_skip(text, 2, is_sql_word_byte); text.substr(last).starts_with('}'))
            return {Kind::variable, 0, text.substr(0, last + 1)};
    }

    const std::size_t number = sql_number_length(text), word = sql_span(text, is_sql_word_character);
    if (word > number) { // A name may begin with a digit.
        SqlToken token{Kind::name, 0, text.substr(0, word)};
        const std::string entry = ' ' + token.value() + ' ';
        if (sql_keyword_list.find(entry) != text.npos) token.kind = Kind::keyword;
        if (sql_type_list.find(entry) != text.npos) token.kind = Kind::type;
        return token;
    }

    if (number > 0) return {Kind::number, 0, text.substr(0, number)};

    for (const std::string_view symbol : {"->", "=>", ":=", "<=", ">=", "<>", "!=", "||"})
        if (text.starts_with(symbol)) return {Kind::symbol, 0, text.substr(0, 2)};

    std::string_view rest = text;
    base::take_utf8(rest);
    return {Kind::symbol, 0, text.substr(0, text.size() - rest.size())};
}

SqlPosition sql_position_after(SqlPosition position, std::string_view text) {
    while (!text.empty()) {
        position = base::take_utf8(text) == '\n' ? SqlPosition{position.line + 1, 1}
                                                 : SqlPosition{position.line, position.column + 1};
    }
    return position;
}

std::string sql_quoted(std::string_view text, char quote) {
    std::string result(1, quote);
    for (const char c : text) result.append(c == quote ? 2 : 1, c);
    return result + quote;
}

} // namespace

bool SqlToken::is(std::string_view word) const {
    return std::ranges::equal(text, word, {}, sql_upper_case);
}

std::string SqlToken::value() const {
    std::string result;
    if (kind == Kind::string || kind == Kind::quoted_name) {
        for (std::size_t i = 1; i + closed < text.size(); i += text[i] == text.front() ? 2U : 1U)
            result += text[i];
    } else {
        for (std::string_view rest = text; !rest.empty();) {
            const char32_t c = base::take_utf8(rest);
            // Java turns the sharp s into two letters.
            c == U'\u00DF' ? void(result += "SS") : base::append_utf8(result, ::towupper_l(c, sql_locale()));
        }
    }

    return result;
}

std::vector<SqlToken> sql_tokens(std::string_view text) {
    std::vector<SqlToken> tokens;
    std::size_t offset = 0;
    while ((offset += sql_span(text.substr(offset), is_sql_blank)) < text.size()) {
        tokens.emplace_back(first_sql_token(text.substr(offset))).offset = offset;
        offset = tokens.back().end();
    }
    return tokens;
}

std::vector<SqlToken> sql_tokens_without_comments(std::string_view text) {
    std::vector<SqlToken> tokens = sql_tokens(text);
    // An unclosed comment stays, because it is an error that would hide the rest of a script.
    std::erase_if(tokens, [](const SqlToken& it) { return it.kind == SqlToken::Kind::comment && it.closed; });
    return tokens;
}

std::vector<std::string> sql_keywords() {
    return base::split(base::trimmed(std::string(sql_keyword_list).append(sql_type_list.substr(1))), ' ');
}

std::size_t sql_offset_at(std::string_view text, SqlPosition position) {
    std::string_view rest = text;
    while (!rest.empty() && position.line > 1) position.line -= base::take_utf8(rest) == '\n';
    for (; !rest.empty() && rest.front() != '\n' && position.column > 1; --position.column)
        base::take_utf8(rest);
    return text.size() - rest.size();
}

SqlPosition sql_position_at(std::string_view text, std::size_t offset) {
    return sql_position_after({}, text.substr(0, offset));
}

SqlPosition SqlStatement::position_of(const SqlError& error) const {
    const std::string_view all = text;
    return sql_position_after(start, all.substr(0, sql_offset_at(all, {error.line, error.column})));
}

std::vector<SqlStatement> split_sql(std::string_view script) {
    std::vector<SqlStatement> statements;
    const std::vector<SqlToken> tokens = sql_tokens_without_comments(script);
    SqlPosition position;
    std::size_t offset = 0;

    for (auto token = tokens.begin(); token != tokens.end(); ++token) {
        if (token->is(";")) continue;

        position = sql_position_after(position, script.substr(offset, token->offset - offset));
        offset = token->offset;
        while (!token->is(";") && token + 1 != tokens.end()) ++token;
        statements.push_back(
            {std::string(script.substr(offset, token->end() - offset)), offset, position, token->is(";")});
    }

    return statements;
}

SqlStatementKind sql_statement_kind(std::string_view statement) {
    using Kind = SqlStatementKind;

    const std::vector<SqlToken> tokens = sql_tokens_without_comments(statement);
    if (tokens.empty()) return Kind::other;

    const SqlToken& verb = tokens.front();
    const auto has = [&](std::string_view word) {
        return std::ranges::any_of(tokens, [&](const SqlToken& it) { return it.is(word); });
    };

    if (verb.is("SELECT")) return has("EMIT") ? Kind::push_query : Kind::pull_query;
    if (verb.is("INSERT")) return has("SELECT") ? Kind::insert_query : Kind::insert_values;
    if (verb.is("SHOW") || verb.is("LIST") || verb.is("DESCRIBE") || verb.is("EXPLAIN")) return Kind::inspect;
    if (verb.is("SET") || verb.is("UNSET") || verb.is("DEFINE") || verb.is("UNDEFINE")) return Kind::setting;
    if (verb.is("PRINT")) return Kind::print;
    if (verb.is("CREATE")) return Kind::create;
    if (verb.is("DROP")) return Kind::drop;
    return verb.is("TERMINATE") ? Kind::terminate : Kind::other;
}

bool sql_may_write(std::string_view text) {
    return std::ranges::any_of(split_sql(text), [](const SqlStatement& statement) {
        using Kind = SqlStatementKind;
        const Kind kind = sql_statement_kind(statement.text);
        return kind != Kind::pull_query && kind != Kind::push_query && kind != Kind::print &&
               kind != Kind::inspect && kind != Kind::setting;
    });
}

bool is_connector_statement(std::string_view statement) {
    const std::vector<SqlToken> tokens = sql_tokens_without_comments(statement);
    const std::size_t noun = tokens.size() > 2 && (tokens[1].is("SOURCE") || tokens[1].is("SINK")) ? 2 : 1;
    return noun < tokens.size() && (tokens[noun].is("CONNECTOR") || tokens[noun].is("CONNECTORS"));
}

std::string sql_target(std::string_view statement) {
    const std::vector<SqlToken> tokens = sql_tokens_without_comments(statement);
    std::size_t next = 0;

    const auto accept = [&](std::string_view word) {
        const bool matches = next < tokens.size() && tokens[next].is(word);
        next += matches;
        return matches;
    };

    if (accept("CREATE") || accept("DROP")) {
        for (const char* word : {"OR", "REPLACE", "SOURCE", "SINK"}) accept(word);
        if (!accept("STREAM") && !accept("TABLE") && !accept("CONNECTOR")) return {};
        for (const char* word : {"IF", "NOT", "EXISTS"}) accept(word);
    } else if (!(accept("INSERT") && accept("INTO")) && !accept("TERMINATE")) {
        return {};
    }

    return next < tokens.size() && tokens[next].kind != SqlToken::Kind::symbol ? tokens[next].value() : "";
}

std::string quote_sql_name(std::string_view name) {
    const SqlToken token = name.empty() ? SqlToken() : first_sql_token(name);
    const bool is_plain = token.kind == SqlToken::Kind::name && token.value() == name &&
                          std::ranges::all_of(name, is_sql_word_byte);
    return is_plain ? std::string(name) : sql_quoted(name, '`');
}

std::string quote_sql_string(std::string_view text) {
    return sql_quoted(text, '\'');
}

std::string sql_value_text(const std::string& json) {
    if (!json.starts_with('"')) return json;
    const auto wrapped = base::parse_object("{\"value\":" + json + '}');
    return wrapped ? base::text_at(*wrapped, "value") : json;
}

} // namespace api
