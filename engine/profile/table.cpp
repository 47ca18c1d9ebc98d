#include "profile/table.h"

#include "base/json/literals.h"
#include "profile/decimal.h"
#include "serde/record_writer.h"

#include <algorithm>
#include <bit>
#include <charconv>

namespace profile {
namespace {

/// An integer that orders values as compare_values() does, except that different values can share one.
std::uint64_t rank_of_value(TypedText value) {
    constexpr std::uint64_t top_bit = std::uint64_t{1} << 63U;
    if (value.type == ValueType::null) return std::numeric_limits<std::uint64_t>::max();

    if (const auto number = Decimal::parse(value.text)) {
        const auto bits = std::bit_cast<std::uint64_t>(number->to_double() + 0.0); // That turns -0 into 0.
        return (bits & top_bit ? ~bits : bits | top_bit) >> 1U;
    }

    base::Byte prefix[sizeof(std::uint64_t)] = {};
    std::ranges::copy(base::as_bytes(value.text.substr(0, sizeof prefix)), prefix);
    return top_bit | base::load_be<std::uint64_t>(prefix) >> 2U;
}

/// Comparing ranks spares most of the parsing and the cache misses of comparing cells.
struct RankedRow {
    std::uint64_t rank = 0, first_column_rank = 0;
    std::uint32_t row = 0;
    bool is_rank_exact = false; ///< No other value with this flag has the same `rank`.
};

} // namespace

std::int64_t Table::integer(std::size_t row, std::size_t column) const {
    const std::string_view text = cell(row, column).text;
    std::int64_t number = 0;
    std::from_chars(text.data(), text.data() + text.size(), number);
    return number;
}

void Table::clear() {
    texts.clear();
    ends.clear();
    types.clear();
}

std::strong_ordering compare_values(TypedText a, TypedText b) {
    const bool is_a_null = a.type == ValueType::null, is_b_null = b.type == ValueType::null;
    if (is_a_null || is_b_null) return is_a_null <=> is_b_null;
    if (a.text == b.text) return std::strong_ordering::equal;

    const auto number_a = Decimal::parse(a.text), number_b = Decimal::parse(b.text);
    if (number_a.has_value() != number_b.has_value()) return number_b.has_value() <=> number_a.has_value();

    const auto order = number_a ? *number_a <=> *number_b : std::strong_ordering::equal;
    return order != 0 ? order : a.text <=> b.text;
}

Table sorted_table(std::size_t rows, std::size_t width, const CellReader& read, RowOrder order,
                   std::size_t max_rows) {
    constexpr std::size_t max_exactly_ranked_digits = 14;
    std::string storage, other_storage;

    std::vector<RankedRow> ranked;
    ranked.reserve(rows);
    for (std::uint32_t row = 0; row < rows; ++row) {
        const TypedText value = read(row, order.column, storage);
        const std::uint64_t rank = rank_of_value(value);
        const bool is_exact = value.type == ValueType::number &&
                              value.text.size() <= max_exactly_ranked_digits && !value.text.contains('e');
        const std::uint64_t first_rank = order.column == 0 ? rank : rank_of_value(read(row, 0, storage));
        ranked.push_back({rank, first_rank, row, is_exact});
    }

    const auto compare_cells = [&](const RankedRow& a, const RankedRow& b, std::size_t column) {
        return compare_values(read(a.row, column, storage), read(b.row, column, other_storage));
    };
    const auto precedes = [&](const RankedRow& a, const RankedRow& b) {
        auto result = a.rank <=> b.rank;
        if (result == 0 && !(a.is_rank_exact && b.is_rank_exact)) result = compare_cells(a, b, order.column);
        if (result != 0) return order.is_descending ? result > 0 : result < 0;

        result = a.first_column_rank <=> b.first_column_rank;
        for (std::size_t column = 0; result == 0 && column < width; ++column)
            result = compare_cells(a, b, column);
        return result < 0;
    };

    if (max_rows < rows) {
        std::ranges::nth_element(ranked, ranked.begin() + static_cast<std::ptrdiff_t>(max_rows), precedes);
        ranked.resize(max_rows);
    }
    std::ranges::sort(ranked, precedes);

    Table table{.width = width};
    for (const RankedRow& entry : ranked)
        for (std::size_t column = 0; column < width; ++column) table.add(read(entry.row, column, storage));
    return table;
}

Table sorted_table(const Table& table, RowOrder order) {
    const auto read = [&](std::size_t row, std::size_t column, std::string&) {
        return table.cell(row, column);
    };
    return sorted_table(table.size(), table.width, read, order, table.size());
}

std::string literal(TypedText value) {
    if (value.type == ValueType::null) return "null";
    if (value.type == ValueType::number || value.type == ValueType::boolean) return std::string(value.text);

    std::string quoted;
    base::append_json_text(quoted, value.text);
    return quoted;
}

std::string TableWriter::text(const Table& table, std::size_t row, std::size_t column) const {
    const TypedText value = table.cell(row, column);
    if (value.type == ValueType::null) return {};
    return columns[column].is_time ? zone.text(table.integer(row, column)) : std::string(value.text);
}

std::string TableWriter::csv_heading() const {
    std::string line;
    for (const Column& column : columns) line += (line.empty() ? "" : ",") + serde::csv_field(column.name);
    return line + "\r\n";
}

std::string TableWriter::csv_line(const Table& table, std::size_t row) const {
    std::string line;
    for (std::size_t column = 0; column < columns.size(); ++column)
        line += (column == 0 ? "" : ",") + serde::csv_field(text(table, row, column));
    return line + "\r\n";
}

std::string TableWriter::json(const Table& table, std::size_t row) const {
    std::string line;
    for (std::size_t column = 0; column < columns.size(); ++column) {
        line += column == 0 ? '{' : ',';
        base::append_json_text(line, columns[column].name);

        const TypedText value = table.cell(row, column);
        const bool is_time = columns[column].is_time && value.type != ValueType::null;
        line += ':' + (is_time ? literal({ValueType::string, text(table, row, column)}) : literal(value));
    }
    return line + '}';
}

} // namespace profile
