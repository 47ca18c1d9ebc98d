#pragma once
// Streams records from a file of plain lines, JSON lines or CSV. Not thread-safe.

#include "serde/json_path.h"
#include "serde/record_draft.h"

#include <fstream>

namespace serde {

/// Whether the JSON object has only record members. Otherwise it is a value, even if it has a "value" field.
bool is_whole_record(const std::string& line);

class RecordFile {
public:
    enum class Kind {
        lines,      ///< Each line is a record value.
        json_lines, ///< Each line is a record (see parse_json_record) or a bare value.
        csv,        ///< The header row names key and value, or the members of a JSON object.
    };
    /// Returns json_lines for ".jsonl", ".ndjson" and ".json", csv for ".csv", and otherwise lines.
    static Kind kind_of(const std::string& path);

    /// `key` is a path such as "$.id" that extracts the key from the value. If empty, the file's keys are
    /// used.
    RecordFile(const std::string& path, Kind kind, std::string_view key = {});

    /// Returns the next record, or nothing at the end. An error names the line and ends reading.
    base::Result<std::optional<RecordDraft>> next();
    /// Progress in bytes.
    std::int64_t position() const { return position_; }
    std::int64_t size() const { return size_; }
    /// The line in which the last record ends, from 1.
    std::int64_t line() const { return line_; }

private:
    static constexpr std::size_t max_line_bytes = std::size_t{64} << 20U;

    base::Error line_error(const std::string& what) const;
    bool read_line(std::string& line);
    base::Result<RecordDraft> record_of_json(const std::string& line);
    /// Reads a CSV row (RFC 4180), which may span lines. Fails on an unclosed quote or an oversized row.
    base::Result<std::vector<std::string>> read_row(std::string line);
    base::Result<RecordDraft> record_of_row(const std::vector<std::string>& row);
    void find_key(RecordDraft& record) const;

    std::ifstream file_;
    Kind kind_;
    std::optional<JsonPath> key_;
    std::vector<std::string> column_names_; ///< The CSV column names.
    std::int64_t position_ = 0, size_ = 0, line_ = 0;
    bool too_long_ = false;
    std::optional<bool> lines_are_values_; ///< Whether lines are bare values; the first line decides.
    bool carriage_return_ = false;         ///< The last line ended with CRLF.
};

} // namespace serde
