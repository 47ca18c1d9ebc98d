#pragma once
// QueryDecoder reads the untrusted response of POST /query while it arrives: a JSON array of a header, rows
// and a last message. Pure; one thread at a time.

#include "features/sql/api/sql_commands.h"

#include <deque>

namespace sql {

class QueryDecoder {
public:
    /// A ksqlDB server answers PRINT with lines of text, which become rows of one column.
    enum class Format { json, text };
    explicit QueryDecoder(Format format);

    /// An empty chunk ends the response. After the end or an error, input is ignored.
    void feed(std::string_view chunk);
    void fail(api::SqlError error);

    /// The columns, the query ID and the warnings, once they have arrived.
    const std::optional<api::SqlResultResponse>& header() const { return header_; }
    bool has_ended() const { return end_.finished; }
    /// The memory of the rows that were not taken yet.
    std::size_t buffered_bytes() const { return buffered_bytes_; }
    /// Removes rows. Each has a value for every column. The end is reported with the last rows.
    api::SqlRowsResponse take(std::size_t max_rows);

private:
    void scan_json(char byte);
    void scan_text(char byte);
    void decode_element(std::string text);
    void decode_message(std::string_view text);
    void add(api::SqlResultRow row);

    const Format format_;
    std::string element_; ///< The incomplete element or line.
    std::size_t depth_ = 0;
    bool in_string_ = false, escaped_ = false;
    std::optional<api::SqlResultResponse> header_;
    std::deque<api::SqlResultRow> rows_;
    std::size_t buffered_bytes_ = 0;
    api::SqlRowsResponse end_;
};

} // namespace sql
