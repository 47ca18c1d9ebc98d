#include "profile/conditions.h"

#include "base/text.h"
#include "serde/filter.h"

#include <fmt/format.h>

namespace profile {
namespace {

/// != would match an array that has any other value too.
std::string equality(std::string_view operand, std::string_view constant, bool is_excluded) {
    if (is_excluded && operand.contains("[*]")) return fmt::format("!({} == {})", operand, constant);
    return fmt::format("{} {} {}", operand, is_excluded ? "!=" : "==", constant);
}

std::string as_conjunct(std::string_view filter) {
    return filter.contains("||") ? fmt::format("({})", filter) : std::string(filter);
}

} // namespace

std::string value_condition(std::string_view path, const Value& value, bool is_excluded) {
    if (!value.is_cut) return equality(path, literal(value.view()), is_excluded);

    const std::string search = fmt::format("{} ~ {}", path, literal({ValueType::string, value.text}));
    return is_excluded ? fmt::format("!({})", search) : search;
}

std::string type_condition(std::string_view path, ValueType type, bool is_excluded) {
    return equality(fmt::format("typeof({})", path), fmt::format("\"{}\"", name(type)), is_excluded);
}

TimeSpan time_step_at(std::string_view step, const TimeZone& zone, std::int64_t ms) {
    static constexpr std::int64_t lengths_ms[] = {second_ms, minute_ms, hour_ms, day_ms, 7 * day_ms};
    const std::size_t index = base::parse_enum<std::size_t>(time_steps, step).value();
    return index < std::size(lengths_ms) ? zone.step_at(ms, lengths_ms[index]) : zone.month_at(ms);
}

std::string row_condition(const SummaryQuery& query, const TimeZone& zone, const Table& rows,
                          std::size_t row) {
    std::string filter;
    for (std::size_t column = 0; column < query.by.size(); ++column) {
        const std::string& field = query.by[column];
        const TypedText cell = rows.cell(row, column);

        std::string condition;
        if (!is_time_step(field)) {
            condition = value_condition(field, {cell.type, std::string(cell.text)});
        } else if (cell.type == ValueType::null) {
            condition = "timestamp < 0 || timestamp > 9999-12-31T00:00Z";
        } else {
            const TimeSpan step =
                time_step_at(field, zone, std::max<std::int64_t>(0, rows.integer(row, column)));
            condition = fmt::format("timestamp >= {} && timestamp < {}", zone.text(step.from_ms),
                                    zone.text(step.to_ms));
        }
        filter = narrowed(filter, condition);
    }
    return filter;
}

std::string narrowed(std::string_view search, std::string_view condition) {
    if (base::trimmed(search).empty()) return std::string(condition);
    if (condition.empty() || search == condition) return std::string(search);
    if (serde::Filter::looks_like_filter(search))
        return as_conjunct(search) + " && " + as_conjunct(condition);

    const std::string text = literal({ValueType::string, search});
    return fmt::format("($ ~ {0} || key ~ {0} || headers ~ {0}) && {1}", text, as_conjunct(condition));
}

} // namespace profile
