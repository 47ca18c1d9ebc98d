#include "base/quantity.h"

#include "base/text.h"
#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <span>

namespace base {

namespace {

struct QuantityUnit {
    std::string_view spellings; ///< In lower case, separated by commas.
    double factor;
};

std::optional<double> parse_with_unit(std::string_view text, std::span<const QuantityUnit> units) {
    double count = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), count);
    if (error != std::errc() || !(count >= 0)) return std::nullopt;

    const std::string name = lower_case(trimmed({end, text.data() + text.size()}));
    for (const QuantityUnit& unit : units) {
        const bool matches = std::ranges::count(split(unit.spellings, ','), name) > 0;
        if (matches && count * unit.factor < 0x1p63) return count * unit.factor;
    }
    return std::nullopt;
}

} // namespace

std::optional<double> parse_duration_ms(std::string_view text) {
    static constexpr QuantityUnit units[] = {
        {"ms,millisecond,milliseconds", 1}, {"s,sec,second,seconds", 1000}, {"m,min,minute,minutes", 60'000},
        {"h,hour,hours", 3'600'000},        {"d,day,days", 86'400'000},     {"w,week,weeks", 604'800'000}};
    return parse_with_unit(text, units);
}

std::optional<double> parse_bytes(std::string_view text) {
    static constexpr QuantityUnit units[] = {{",b,byte,bytes", 1}, {"kb", 1e3},     {"mb", 1e6},
                                             {"gb", 1e9},          {"tb", 1e12},    {"kib", 0x1p10},
                                             {"mib", 0x1p20},      {"gib", 0x1p30}, {"tib", 0x1p40}};

    if (text.ends_with("/s")) text.remove_suffix(2);
    return parse_with_unit(text, units);
}

std::string size_text(double size) {
    return size >= 1e9   ? fmt::format("{:.2f} GB", size / 1e9)
           : size >= 1e6 ? fmt::format("{:.1f} MB", size / 1e6)
                         : fmt::format("{:.1f} kB", size / 1e3);
}

} // namespace base
