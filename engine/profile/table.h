#pragma once
// The rows of a summary or a comparison, their order and their export. Plain values; any thread.

#include "profile/time_zone.h"
#include "serde/value_type.h"

#include <functional>
#include <limits>

namespace profile {

using serde::TypedText;
using serde::ValueType;

/// All cells share one text, because a table can have millions of rows.
struct Table {
    std::size_t width = 1;
    std::string texts;
    std::vector<std::uint32_t> ends; ///< Of each cell in `texts`, row by row.
    std::vector<std::uint8_t> types; ///< The ValueType of each cell.

    std::size_t size() const { return ends.size() / width; }
    std::size_t bytes() const { return texts.size() + ends.size() * (sizeof ends[0] + sizeof types[0]); }
    TypedText cell(std::size_t row, std::size_t column) const {
        const std::size_t index = row * width + column, start = index == 0 ? 0 : ends[index - 1];
        return {static_cast<ValueType>(types[index]), {texts.data() + start, ends[index] - start}};
    }
    /// REQUIRES: the cell has a count or a time.
    std::int64_t integer(std::size_t row, std::size_t column) const;

    /// Appends the next cell. A row ends after `width` of them.
    void add(TypedText value) {
        texts += value.text;
        ends.push_back(static_cast<std::uint32_t>(texts.size()));
        types.push_back(static_cast<std::uint8_t>(value.type));
    }
    void add(std::int64_t number) { add({ValueType::number, std::to_string(number)}); }
    void clear();
};

/// Numbers precede texts, and null comes last. As in a filter, "50" equals 50.
std::strong_ordering compare_values(TypedText a, TypedText b);

struct RowOrder {
    std::size_t column = 0; ///< Rows that are equal in it are sorted by all columns, ascending.
    bool is_descending = false;
    bool operator==(const RowOrder&) const = default;
};

/// Returns the cell of a row and a column. Its text may refer to the string.
using CellReader = std::function<TypedText(std::size_t row, std::size_t column, std::string& storage)>;

/// Copies the first `max_rows` in this order.
Table sorted_table(std::size_t rows, std::size_t width, const CellReader& read, RowOrder order,
                   std::size_t max_rows);
Table sorted_table(const Table& table, RowOrder order);

/// Formats a table as CSV (RFC 4180) or as JSON.
struct TableWriter {
    struct Column {
        std::string name;
        bool is_time = false;
    };
    std::vector<Column> columns;
    TimeZone zone;

    /// The cell as it is displayed: a time is in ISO 8601, and null is empty.
    std::string text(const Table& table, std::size_t row, std::size_t column) const;
    std::string csv_heading() const;
    std::string csv_line(const Table& table, std::size_t row) const;
    /// An object, without a line ending.
    std::string json(const Table& table, std::size_t row) const;
};

/// A value as a filter or JSON writes it.
std::string literal(TypedText value);

} // namespace profile
