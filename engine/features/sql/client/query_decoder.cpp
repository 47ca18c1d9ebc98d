#include "features/sql/client/query_decoder.h"

#include "base/utf8.h"
#include "features/sql/api/sql_script.h"
#include "features/sql/client/rest_json.h"
#include "serde/json_tree.h"

#include <utility>

namespace sql {
namespace {

api::SqlError malformed_query_response() {
    return {.message = unexpected_response().detail};
}

std::size_t memory_of(const api::SqlResultRow& row) {
    std::size_t bytes = sizeof row;
    for (const std::string& value : row.values) bytes += sizeof value + value.size();
    return bytes;
}

/// Parses a schema such as "`ID` STRING KEY, `PRICE` DECIMAL(4, 2)".
std::vector<api::SqlColumn> parse_header_schema(std::string_view schema) {
    std::vector<api::SqlColumn> columns;
    const std::vector<api::SqlToken> tokens = api::sql_tokens(schema);

    for (std::size_t i = 0; i + 1 < tokens.size(); ++i) {
        api::SqlColumn& column = columns.emplace_back();
        column.name = tokens[i++].value();

        const std::size_t begin = tokens[i].offset;
        std::size_t end = begin;
        for (int depth = 0; i < tokens.size() && (depth > 0 || !tokens[i].is(",")); ++i) {
            const api::SqlToken& token = tokens[i];
            if (token.is("<") || token.is("(")) ++depth;
            if (token.is(">") || token.is(")")) --depth;
            column.key |= depth == 0 && (token.is("KEY") || token.is("PRIMARY"));
            if (!column.key) end = token.end();
        }

        column.type = schema.substr(begin, end - begin);
    }

    return columns;
}

} // namespace

QueryDecoder::QueryDecoder(Format format) : format_(format) {
    if (format == Format::text) header_.emplace().columns = {{"RECORD", "STRING"}};
}

void QueryDecoder::feed(std::string_view chunk) {
    for (std::size_t i = 0; i < chunk.size() && !has_ended(); ++i)
        format_ == Format::json ? scan_json(chunk[i]) : scan_text(chunk[i]);
    if (element_.size() > max_response_bytes)
        fail({.message = "A row is larger than 16 MiB. Select fewer columns."});

    if (!chunk.empty() || has_ended()) return;
    if (format_ == Format::json)
        return fail({.message = "The SQL server's response ended early, so rows may be missing."});

    scan_text('\n');
    end_.finished = true;
}

void QueryDecoder::fail(api::SqlError error) {
    if (!std::exchange(end_.finished, true)) end_.error = std::move(error);
}

void QueryDecoder::scan_text(char byte) {
    if (byte != '\n') return element_.push_back(byte);
    if (!element_.empty()) add({{base::json_text(base::Json(base::as_utf8(std::exchange(element_, {}))))}});
}

/// Finds the ends of elements by their braces, because a line break may come only with the next row.
void QueryDecoder::scan_json(char byte) {
    if (depth_ == 0 && byte != '{') {
        if (byte == ']' && header_)
            end_.finished = true;
        else if (std::string_view("[, \t\r\n").find(byte) == std::string_view::npos)
            fail(malformed_query_response());
        return;
    }

    element_ += byte;
    if (std::exchange(escaped_, false)) return;

    if (byte == '"')
        in_string_ = !in_string_;
    else if (in_string_)
        escaped_ = byte == '\\';
    else if (byte == '{')
        ++depth_;
    else if (byte == '}' && --depth_ == 0)
        decode_element(std::exchange(element_, {}));
}

void QueryDecoder::decode_element(std::string text) {
    const auto parsed = serde::JsonTree::parse(std::move(text)); // It keeps the digits of a DECIMAL.
    const auto* tree = std::get_if<serde::JsonTree>(&parsed);
    if (!tree) return fail(malformed_query_response());

    const auto row = tree->member(0, "row");
    if (!row || tree->node(*row).kind != serde::JsonKind::object) return decode_message(tree->text());

    const auto values = tree->member(*row, "columns"), tombstone = tree->member(*row, "tombstone");
    if (!header_ || !values || tree->node(*values).child_count != header_->columns.size())
        return fail(malformed_query_response());

    api::SqlResultRow decoded{{}, tombstone && tree->raw(*tombstone) == "true"};
    for (std::uint32_t i = 0; i < header_->columns.size(); ++i)
        decoded.values.emplace_back(tree->raw(tree->child(*values, i)));
    add(std::move(decoded));
}

void QueryDecoder::decode_message(std::string_view text) {
    constexpr std::size_t max_schema_bytes = 256 << 10;

    const auto json = base::parse_object(text);
    if (!json) return fail(malformed_query_response());
    if (const base::Json* error = json->if_contains("errorMessage"); error && !error->is_null()) {
        return fail(parse_error(
            error->is_object() ? error->get_object() : base::JsonObject{{"message", *error}}, 500));
    }

    if (const base::JsonObject& first = base::object_at(*json, "header"); !first.empty()) {
        const std::string schema = base::text_at(first, "schema");
        if (header_ || schema.size() > max_schema_bytes) return fail(malformed_query_response());

        header_.emplace().columns = parse_header_schema(schema);
        header_->query_id = base::text_at(first, "queryId");
        header_->warnings = parse_warnings(first);
    }

    if (!header_) return fail(malformed_query_response());
    end_.message = base::text_at(*json, "finalMessage");
    end_.finished = !end_.message.empty();
}

void QueryDecoder::add(api::SqlResultRow row) {
    buffered_bytes_ += memory_of(row);
    rows_.push_back(std::move(row));
}

api::SqlRowsResponse QueryDecoder::take(std::size_t max_rows) {
    api::SqlRowsResponse response = rows_.size() <= max_rows ? end_ : api::SqlRowsResponse();
    for (; !rows_.empty() && response.rows.size() < max_rows; rows_.pop_front()) {
        buffered_bytes_ -= memory_of(rows_.front());
        response.rows.push_back(std::move(rows_.front()));
    }
    return response;
}

} // namespace sql
