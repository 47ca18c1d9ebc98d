#include "profile/profile.h"

#include <algorithm>
#include <fmt/format.h>

namespace profile {
namespace {

/// 0 for a field that makes a poor column.
int column_score(const Field& field, std::int64_t matches) {
    constexpr std::int64_t max_categories = 50;
    constexpr std::size_t max_cell_bytes = 40;
    if (!field.path.starts_with("$") || field.path == "$" || field.path.contains("[*]")) return 0;
    if (field.top.empty() || field.scalars * 2 < matches) return 0;

    if (std::ranges::contains(field.marks, Mark::Kind::disappeared, &Mark::kind)) return 0;

    const bool is_constant = field.distinct == 1 && matches > 1;
    if (is_constant || field.is_time || field.top.front().value.text.size() > max_cell_bytes) return 1;

    const bool is_category = field.distinct <= max_categories && field.distinct * 2 <= field.scalars;
    const bool is_outermost = std::ranges::count(field.path, '.') == 1;
    const bool is_usual = field.scalars * 10 >= matches * 9;
    return 2 + (is_category || field.numbers ? 3 : 0) + (is_usual ? 2 : 0) + (is_outermost ? 1 : 0);
}

} // namespace

bool is_time_step(std::string_view name) {
    return std::ranges::contains(time_steps, name);
}

std::string Measure::name() const {
    return fmt::format("{}({})", base::name_of_enum(kind_names, kind), field);
}

std::int64_t Field::values() const {
    std::int64_t count = 0;
    for (const TypeCount& it : types) count += it.count;
    return count;
}

std::vector<std::string> SummaryQuery::inputs() const {
    std::vector<std::string> names = by;
    for (const Measure& measure : measures) names.push_back(measure.field);
    return names;
}

RowOrder SummaryQuery::row_order() const {
    if (order && order->column <= by.size() + measures.size()) return *order;
    if (!by.empty() && std::ranges::all_of(by, is_time_step)) return {};
    return {.column = by.size(), .is_descending = true};
}

TableWriter SummaryQuery::writer(TimeZone zone) const {
    TableWriter made{.zone = std::move(zone)};
    for (const std::string& name : by) made.columns.push_back({name, is_time_step(name)});
    made.columns.push_back({"count"});
    for (const Measure& measure : measures) made.columns.push_back({measure.name()});
    return made;
}

std::vector<std::string> telling_fields(const Result& result, std::size_t limit) {
    std::vector<const Field*> chosen;
    for (const Field& field : result.fields)
        if (column_score(field, result.matches) > 0) chosen.push_back(&field);
    std::ranges::sort(chosen, {}, &Field::position);

    // A record usually starts with its ID.
    const Field* const first = chosen.empty() ? nullptr : chosen.front();
    const auto score = [&](const Field* field) {
        const int own = column_score(*field, result.matches);
        return field == first && own > 1 ? std::numeric_limits<int>::max() : own;
    };
    std::ranges::stable_sort(chosen, std::greater(), score);
    chosen.resize(std::min(chosen.size(), limit));
    std::ranges::sort(chosen, {}, &Field::position);

    std::vector<std::string> paths;
    for (const Field* field : chosen) paths.push_back(field->path);
    return paths;
}

} // namespace profile
