#include "serde/record_file.h"

#include "base/json/literals.h"
#include "serde/export_checksum.h"

#include <algorithm>

namespace serde {
namespace {

Payload bytes_of_text(std::string_view text) {
    const base::Bytes bytes = base::as_bytes(text);
    return std::vector<base::Byte>(bytes.begin(), bytes.end());
}

} // namespace

bool is_whole_record(const std::string& line) {
    const auto parsed = JsonTree::parse(line);
    const auto* json = std::get_if<JsonTree>(&parsed);
    if (!json) return false;
    std::uint32_t known = 0;
    for (const char* name : {"topic", "partition", "offset", "timestamp", "timestampType", "key", "keyBase64",
                             "value", "valueBase64", "keyChecksum", "valueChecksum", "headers"})
        if (json->member(0, name)) ++known;
    return known == json->node(0).child_count;
}

RecordFile::Kind RecordFile::kind_of(const std::string& path) {
    const std::string ending = path.substr(std::min(path.rfind('.'), path.size()));
    if (ending == ".jsonl" || ending == ".ndjson" || ending == ".json") return Kind::json_lines;
    return ending == ".csv" ? Kind::csv : Kind::lines;
}

RecordFile::RecordFile(const std::string& path, Kind kind, std::string_view key)
    : file_(path, std::ios::binary | std::ios::ate), kind_(kind), key_(JsonPath::parse(key)) {
    if (file_) size_ = file_.tellg();
    file_.seekg(0);
}

base::Error RecordFile::line_error(const std::string& what) const {
    return {base::ErrorCategory::invalid_argument, "line " + std::to_string(line_) + ": " + what};
}

/// Reads one line and removes its LF or CRLF ending.
bool RecordFile::read_line(std::string& line) {
    line.clear();
    for (int c = file_.rdbuf()->sbumpc(); c != std::char_traits<char>::eof(); c = file_.rdbuf()->sbumpc()) {
        ++position_;
        if (c == '\n') {
            carriage_return_ = line.ends_with('\r');
            if (carriage_return_) line.pop_back();
            ++line_;
            return true;
        }

        line += static_cast<char>(c);
        too_long_ = line.size() >= max_line_bytes;
        if (too_long_) return false;
    }

    line_ += line.empty() ? 0 : 1;
    return !line.empty();
}

base::Result<std::optional<RecordDraft>> RecordFile::next() {
    if (!file_.is_open())
        return base::Error(base::ErrorCategory::invalid_argument, "the file cannot be read");

    std::string line;
    do {
        if (!read_line(line)) {
            if (too_long_) return line_error("it is longer than 64 MiB");
            return std::optional<RecordDraft>();
        }
        if (line_ == 1 && line.starts_with("\xef\xbb\xbf")) line.erase(0, 3); // Skip the UTF-8 BOM.
    } while (line.empty() && kind_ != Kind::lines); // JSON lines and CSV ignore blank lines.

    RecordDraft record;
    if (kind_ == Kind::csv) {
        auto row = read_row(std::move(line));
        if (!row) return row.error();
        if (column_names_.empty()) {
            column_names_ = std::move(*row);
            return next();
        }

        auto made = record_of_row(*row);
        if (!made) return made.error();
        record = std::move(*made);
    } else if (kind_ == Kind::json_lines) {
        auto made = record_of_json(line);
        if (!made) return made.error();
        record = std::move(*made);
    } else {
        record.value = bytes_of_text(line);
    }

    find_key(record);
    return std::optional<RecordDraft>(std::move(record));
}

base::Result<RecordDraft> RecordFile::record_of_json(const std::string& line) {
    const auto parsed = JsonTree::parse(line);
    if (const auto* problem = std::get_if<Problem>(&parsed))
        return line_error("it is not valid JSON: " + phrase(*problem));
    const auto has = [&](const char* name) { return std::get<JsonTree>(parsed).member(0, name).has_value(); };

    // A wrongly edited line of an export must not become a value, which would have the old bytes in it.
    const bool is_whole = is_whole_record(line);
    const bool is_exported =
        (has("keyBase64") && has("keyChecksum")) || (has("valueBase64") && has("valueChecksum")) ||
        (is_whole && (has("keyBase64") || has("valueBase64") || (has("offset") && has("headers"))));
    auto record = parse_json_record(line);
    if (is_exported && !record) return line_error(record.error().detail);
    if (is_exported && !is_whole)
        return line_error("it is an exported record with unknown fields. Remove them");

    const bool is_record = is_exported || (record && is_whole && !lines_are_values_.value_or(false));
    if (!lines_are_values_) lines_are_values_ = !is_record;
    if (is_record) return record;

    RecordDraft bare;
    bare.value = bytes_of_text(line);
    return bare;
}

base::Result<std::vector<std::string>> RecordFile::read_row(std::string line) {
    // The row is converted to JSON, where escaping can expand one byte to six.
    constexpr std::size_t max_row_bytes = std::size_t{12} << 20U, max_columns = 10'000;

    std::size_t bytes = 0;
    std::vector<std::string> row(1);
    bool quoted = false;
    for (std::size_t i = 0; i < line.size() || quoted; ++i) {
        if (++bytes > max_row_bytes)
            return line_error("the row is longer than 12 MiB, or a quote is not closed");
        if (row.size() > max_columns) return line_error("the row has more than 10,000 fields");

        if (i == line.size()) { // A quoted field continues on the next line.
            row.back() += carriage_return_ ? "\r\n" : "\n";
            std::string more;
            if (!read_line(more)) return line_error("a quote is not closed");
            line = std::move(more);
            i = static_cast<std::size_t>(-1);
            continue;
        }

        const char c = line[i];
        if (quoted && c == '"' && i + 1 < line.size() && line[i + 1] == '"')
            row.back() += line[++i];
        else if (c == '"' && (quoted || row.back().empty()))
            quoted = !quoted;
        else if (c == ',' && !quoted)
            row.emplace_back();
        else
            row.back() += c;
    }
    return row;
}

/// A row with the export columns (key, value, headers ...) is a record. Any other row becomes a JSON value.
base::Result<RecordDraft> RecordFile::record_of_row(const std::vector<std::string>& row) {
    if (row.size() != column_names_.size()) {
        return line_error("it has " + std::to_string(row.size()) + " fields, but the header has " +
                          std::to_string(column_names_.size()));
    }

    const auto column = [&](std::string_view name) -> const std::string* {
        const auto found = std::ranges::find(column_names_, name);
        return found == column_names_.end() ? nullptr
                                            : &row[static_cast<std::size_t>(found - column_names_.begin())];
    };

    constexpr std::string_view exported[] = {
        "topic", "partition",      "offset",  "timestamp",  "time_utc",     "key",          "key_encoding",
        "value", "value_encoding", "headers", "key_base64", "value_base64", "key_checksum", "value_checksum"};
    const bool is_record = column("value") && std::ranges::all_of(column_names_, [&](std::string_view name) {
                               return std::ranges::count(exported, name) > 0;
                           });
    if (!is_record && column("value_base64") && column("value_encoding")) {
        return line_error(
            "the file is an export with unknown columns, or without the column value. Restore its columns");
    }

    std::string json = "{";

    const auto add = [&](std::string_view name, std::string_view raw) {
        json += json.size() > 1 ? "," : "";
        base::append_json_text(json, name);
        json += ':';
        json += raw;
    };

    const auto quoted = [](std::string_view text) {
        std::string raw;
        base::append_json_text(raw, text);
        return raw;
    };

    if (!is_record) {
        for (std::size_t i = 0; i < row.size(); ++i) add(column_names_[i], quoted(row[i]));
        RecordDraft record;
        record.value = bytes_of_text(json + '}');
        return record;
    }

    for (const std::string name : {"key", "value"}) {
        const std::string* text = column(name);
        const std::string* encoding = column(name + "_encoding");
        const std::string* bytes = column(name + "_base64");
        const std::string* checksum = column(name + "_checksum");

        const bool has_bytes =
            bytes && (!bytes->empty() || (checksum && checksum->ends_with(checksum_of_bytes({}))));
        const bool decoded = encoding ? *encoding == "decoded" : has_bytes;
        if (decoded && has_bytes) add(name + "Base64", quoted(*bytes));
        if (decoded && checksum) add(name + "Checksum", quoted(*checksum));
        if (!text) continue;

        const bool null = text->empty() && (decoded || (encoding && *encoding == "null"));
        const bool coded = encoding && *encoding == "base64";
        if (!null && encoding && *encoding == "null") {
            return line_error(name + " is not empty, but " + name +
                              "_encoding is null. Clear it, or set the encoding to text");
        }
        add(coded ? name + "Base64" : name, null ? "null" : decoded ? *text : quoted(*text));
    }

    for (const std::string_view name : {"headers", "timestamp", "partition"})
        if (const std::string* text = column(name); text && !text->empty()) add(name, *text);
    if (const std::string* topic = column("topic")) add("topic", quoted(*topic));
    auto record = parse_json_record(json + '}');
    if (!record) return line_error(record.error().detail);
    return record;
}

void RecordFile::find_key(RecordDraft& record) const {
    if (!key_ || !record.value) return;
    auto parsed = JsonTree::parse(std::string(base::as_text(record.value_json.value_or(*record.value))));
    const auto* json = std::get_if<JsonTree>(&parsed);
    const auto found = json ? key_->find(*json) : std::nullopt;
    record.key_original.reset();
    record.key = found ? bytes_of_text(json->value(*found)) : std::nullopt;
}

} // namespace serde
