#pragma once
// Formats the rows of a SQL statement while they arrive. Pure.

#include "features/sql/api/sql_status.h"

namespace ctl {

class ResultPrinter {
public:
    enum class Format { table, json, csv };
    /// `is_streamed` leaves room in the columns of a table for later rows.
    ResultPrinter(Format format, std::vector<api::SqlColumn> columns, bool is_streamed);

    /// The first call also returns the header. REQUIRES: each row has a value for every column.
    std::string text(const std::vector<api::SqlResultRow>& rows);

private:
    using Cells = std::vector<std::string>;
    std::string cell(std::string value) const;
    std::string line(const Cells& cells) const;
    std::string json_line(const api::SqlResultRow& row) const;

    const Format format_;
    const std::vector<api::SqlColumn> columns_;
    std::vector<std::size_t> widths_;
    bool has_header_ = false;
};

} // namespace ctl
