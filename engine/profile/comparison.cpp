#include "profile/comparison.h"

namespace profile {
namespace {

/// Reads a summary's rows in order. Its null row comes last, so that also stands for the end.
struct ComparedSide {
    const Table& rows;
    std::size_t row = 0;

    TypedText value() const { return row < rows.size() ? rows.cell(row, 0) : TypedText{ValueType::null}; }
    bool is_at_end() const { return value().type == ValueType::null; }
    std::int64_t take_count() { return row < rows.size() ? rows.integer(row++, 1) : 0; }
};

} // namespace

Query comparison_query(std::string field) {
    return {.summary = SummaryQuery{.by = {std::move(field)}, .order = RowOrder()}};
}

Comparison compare(const Summary& here, const Summary& there) {
    Comparison result;
    ComparedSide left{here.rows}, right{there.rows};

    while (!left.is_at_end() || !right.is_at_end()) {
        const auto order = compare_values(left.value(), right.value());
        const TypedText value = order <= 0 ? left.value() : right.value();
        const std::int64_t count_here = order <= 0 ? left.take_count() : 0;
        const std::int64_t count_there = order >= 0 ? right.take_count() : 0;

        const auto add_to = [&](Comparison::Difference difference) {
            result.values[difference].add(value);
            result.values[difference].add(count_here);
            result.values[difference].add(count_there);
        };
        if (order == 0)
            ++result.in_both;
        else
            add_to(order < 0 ? Comparison::only_here : Comparison::only_there);
        if (count_here > 1 || count_there > 1) add_to(Comparison::repeated);
    }

    result.without_value_here = left.take_count();
    result.without_value_there = right.take_count();
    return result;
}

} // namespace profile
