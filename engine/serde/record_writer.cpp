#include "serde/record_writer.h"

#include "base/json/literals.h"
#include "base/text.h"
#include "base/times.h"
#include "serde/avro/scalars.h"
#include "serde/files/exported_record.h"
#include "serde/json_matches.h"
#include "serde/normal_text.h"

#include <algorithm>
#include <fmt/ranges.h>

namespace serde {
namespace {

std::string exported_string(std::string_view text) {
    std::string json;
    base::append_json_text(json, text);
    return json;
}

std::string json_on_one_line(std::string json) {
    std::ranges::replace_if(json, [](char c) { return c == '\n' || c == '\r'; }, ' ');
    return json;
}

struct ExportCell {
    std::optional<std::string> text; ///< Unset for a null or missing value.
    bool is_json = false;

    static ExportCell of_number(std::int64_t number) { return {std::to_string(number), true}; }
    static ExportCell of_json(std::string_view json) { return {json_on_one_line(readable_json(json)), true}; }
    std::string as_json() const { return !text ? "null" : is_json ? *text : exported_string(*text); }
};

/// The cells that one key, value or header provides. Its JSON is parsed at most once.
class PayloadCells {
public:
    explicit PayloadCells(const std::optional<Decoded>& decoded) : decoded_(decoded) {}

    ExportCell cell(const RecordColumn& column) {
        if (!decoded_) return {};
        if (!std::exchange(is_parsed_, true)) tree_ = decoded_->tree();
        if (column.path.empty()) return whole();
        if (!tree_) return {};
        if (column.path.has_wildcard()) return ExportCell::of_json(matches_as_array(column.path, *tree_));

        const auto node = column.path.find(*tree_);
        if (!node || tree_->node(*node).kind == JsonKind::null) return {};
        if (tree_->node(*node).kind == JsonKind::string) return {tree_->value(*node)};
        return ExportCell::of_json(tree_->raw(*node));
    }

    /// Whether the payload may have data for the column that cell() did not find. Call it after cell().
    bool lacks_data(const RecordColumn& column) const {
        if (!decoded_ || tree_) return false;
        return decoded_->cut || decoded_->is_undecodable_frame() || decoded_->has_failed_conversion() ||
               (!column.path.empty() && decoded_->may_hide_fields());
    }

private:
    /// The text 42 stays a string, so that the type of a column of keys does not vary.
    ExportCell whole() const {
        const JsonKind kind = tree_ ? tree_->node(0).kind : JsonKind::string;
        const bool is_json = (tree_ && decoded_->json) || kind == JsonKind::object || kind == JsonKind::array;
        return is_json ? ExportCell::of_json(tree_->text()) : ExportCell{decoded_->text};
    }

    const std::optional<Decoded>& decoded_;
    bool is_parsed_ = false;
    std::optional<JsonTree> tree_;
};

ExportCell header_cell(const std::optional<base::Bytes>& bytes, const RecordColumn& column) {
    if (!bytes) return {};
    const std::optional<Decoded> decoded = decode_header(*bytes);
    return PayloadCells(decoded).cell(column);
}

struct RecordCells {
    const std::string& topic;
    const RecordFields& record;
    PayloadCells key, value;
    bool is_complete = true;

    ExportCell cell(const RecordColumn& column) {
        switch (column.kind) {
        case RecordColumn::Kind::topic:
            return {topic};
        case RecordColumn::Kind::partition:
            return ExportCell::of_number(record.partition);
        case RecordColumn::Kind::offset:
            return ExportCell::of_number(record.offset);
        case RecordColumn::Kind::timestamp:
            return ExportCell::of_number(record.timestamp_ms);
        case RecordColumn::Kind::time:
            return record.timestamp_ms < 0 ? ExportCell() : ExportCell{base::iso_time(record.timestamp_ms)};
        case RecordColumn::Kind::size:
            return ExportCell::of_number(record.size());
        case RecordColumn::Kind::key:
            return payload_cell(key, column);
        case RecordColumn::Kind::value:
            return payload_cell(value, column);
        case RecordColumn::Kind::headers:
            return headers_cell(column);
        case RecordColumn::Kind::transaction:
            if (record.transaction == TransactionStatus::settled) break;
            return {std::string(transaction_mark(record.transaction))};
        case RecordColumn::Kind::computed:
            if (std::string text = column.compute(record); !text.empty()) return {std::move(text)};
            break;
        case RecordColumn::Kind::header:
            for (auto header = record.headers.rbegin(); header != record.headers.rend(); ++header)
                if (header->first == column.header) return header_cell(header->second, column);
        }
        return {};
    }

    /// The headers are pairs, because names can repeat.
    ExportCell headers_cell(const RecordColumn& column) const {
        std::vector<std::string> pairs;
        for (const auto& [header_name, bytes] : record.headers) {
            pairs.push_back(
                fmt::format("[{},{}]", exported_string(header_name), header_cell(bytes, column).as_json()));
        }
        return {fmt::format("[{}]", fmt::join(pairs, ",")), true};
    }

    ExportCell payload_cell(PayloadCells& payload, const RecordColumn& column) {
        ExportCell found = payload.cell(column);
        if (payload.lacks_data(column)) is_complete = false;
        return found;
    }
};

std::string exported_columns(const RecordWriter& writer, RecordCells& cells) {
    const bool is_csv = writer.format == ExportFormat::csv;

    std::string line;
    for (const RecordColumn& column : writer.columns) {
        const ExportCell cell = cells.cell(column);
        if (&column != &writer.columns.front()) line += ',';
        line +=
            is_csv ? csv_field(cell.text.value_or("")) : exported_string(column.name) + ':' + cell.as_json();
    }

    if (!is_csv) return '{' + line + '}';
    return line.empty() ? "\"\"" : line; // Readers skip a blank line.
}

} // namespace

base::Result<RecordColumn> RecordColumn::parse(std::string_view text) {
    static constexpr std::pair<std::string_view, Kind> roots[] = {{"topic", Kind::topic},
                                                                  {"partition", Kind::partition},
                                                                  {"offset", Kind::offset},
                                                                  {"timestamp", Kind::timestamp},
                                                                  {"time", Kind::time},
                                                                  {"size", Kind::size},
                                                                  {"key", Kind::key},
                                                                  {"value", Kind::value},
                                                                  {"$", Kind::value},
                                                                  {"headers", Kind::headers},
                                                                  {"transaction", Kind::transaction}};

    text = base::trimmed(text);
    const std::string_view word = text.substr(0, text.find_first_of(".["));
    std::string_view rest = text.substr(word.size());
    const auto steps = JsonPath::consume(rest);

    for (const auto& [root, meaning] : roots) {
        if (root != word || !steps || !rest.empty()) continue;
        RecordColumn column{.kind = meaning, .name = std::string(text), .path = *steps};
        if (steps->empty() || meaning == Kind::key || meaning == Kind::value) return column;

        const auto first_name = column.path.take_first_name();
        if (meaning != Kind::headers || !first_name) break;
        column.kind = Kind::header;
        column.header = *first_name;
        return column;
    }

    return base::Error(
        base::ErrorCategory::invalid_argument,
        fmt::format("\"{}\" is not a column. Use topic, partition, offset, timestamp, time, size, key, "
                    "value, headers, transaction, $.FIELD, key.FIELD or headers.NAME",
                    text));
}

RecordColumn RecordColumn::of_header(std::string_view header_name) {
    const auto plain = parse(fmt::format("headers.{}", header_name));
    if (plain && plain->header == header_name) return *plain;
    return {.kind = Kind::header,
            .name = fmt::format("headers[{}]", exported_string(header_name)),
            .header = std::string(header_name)};
}

std::string RecordWriter::heading() const {
    if (format != ExportFormat::csv) return {};
    if (columns.empty()) return csv_export_heading() + "\r\n";

    std::vector<std::string> names;
    for (const RecordColumn& column : columns) names.push_back(csv_field(column.name));
    return fmt::format("{}\r\n", fmt::join(names, ","));
}

bool RecordWriter::append(std::string& out, const RecordFields& record) const {
    const auto decode = [&](RecordPart part, const Decoder& decoder) {
        std::optional<Decoded> decoded = record.decode(part, decoder);
        if (!decoded || !columns.empty()) return decoded;

        // An import can encode an edited payload only if it has a schema.
        const bool has_schema =
            decoded->frame || decoded->format == Format::avro || decoded->format == Format::protobuf;
        if (!has_schema) decoded.reset();
        return decoded;
    };

    return append(out, record,
                  {decode(RecordPart::key, key_decoder), decode(RecordPart::value, value_decoder)});
}

bool RecordWriter::append(std::string& out, const RecordFields& record,
                          const DecodedKeyValue& decoded) const {
    bool is_complete = true;
    if (!columns.empty()) {
        RecordCells cells{topic, record, PayloadCells(decoded.key), PayloadCells(decoded.value)};
        out += exported_columns(*this, cells);
        is_complete = cells.is_complete;
    } else if (format == ExportFormat::csv) {
        append_csv_export(out, *this, record, decoded);
    } else {
        append_json_export(out, *this, record, decoded);
    }

    if (format == ExportFormat::csv) out += '\r';
    out += '\n';
    return is_complete;
}

bool looks_like_formula(std::string_view text) {
    const std::string_view content = base::trimmed(text); // A spreadsheet may skip leading white space.
    if (content.empty() || std::string_view("=+-@").find(content[0]) == std::string_view::npos) return false;

    const bool is_negative_number = content[0] == '-' &&
                                    content.find_first_not_of("0123456789.eE+-") == content.npos &&
                                    avro::parse_number<double>(content);
    return !is_negative_number;
}

std::string csv_field(std::string_view text) {
    const auto needs_quotes = [](char c) {
        return c == '"' || c == ',' || c == ';' || c == '\t' || c == '\n' || c == '\r';
    };
    const std::string guard = looks_like_formula(text) ? "'" : "";
    if (std::ranges::none_of(text, needs_quotes)) return guard + std::string(text);

    std::string field = '"' + guard;
    for (const char c : text) {
        if (c == '"') field += '"';
        field += c;
    }
    return field + '"';
}

} // namespace serde
