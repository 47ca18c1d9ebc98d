#pragma once
// Each table names its columns with an enum, whose order is the order of the columns.

#include <type_traits>

namespace ui {

/// The column that names a row, for code that works with any table or list.
inline constexpr int firstColumn = 0;
/// As a sort column, it means that the table is not sorted.
inline constexpr int noColumn = -1;

/// An enumerator of a table's columns. A number does not convert to it.
struct ColumnId {
    template <typename Column>
        requires std::is_enum_v<Column>
    constexpr ColumnId(Column column) : index(static_cast<int>(column)) {}

    int index;
};

/// The column as Qt's models and views take it.
constexpr int columnIndex(ColumnId column) {
    return column.index;
}

} // namespace ui
