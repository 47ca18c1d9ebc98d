// Parses auto.offset.reset values (KIP-932, KIP-1106), with durations in the syntax of java.time.Duration.
#include "kafka/metadata/configs/config_definition.h"

#include <array>
#include <charconv>

namespace metadata {

namespace {

struct Unit {
    char letter;
    bool is_time_unit; ///< The unit follows the T.
    std::int64_t ms;
};
constexpr std::array units{Unit{'D', false, 86'400'000}, Unit{'H', true, 3'600'000}, Unit{'M', true, 60'000},
                           Unit{'S', true, 1000}};
/// A limit of several hundred thousand years, so that sums cannot overflow.
constexpr std::int64_t max_duration_ms = std::int64_t{1} << 53;

char upper(char c) {
    return c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
}

/// Consumes a leading fraction of a second and returns milliseconds (".25" is 250), or nullopt if invalid.
std::optional<std::int64_t> take_fraction(std::string_view& text) {
    text.remove_prefix(1);
    std::int64_t ms = 0;
    std::size_t digits = 0;
    constexpr std::size_t most_digits = 9;

    for (std::int64_t each = 100; digits < text.size() && text[digits] >= '0' && text[digits] <= '9';
         ++digits) {
        ms += (text[digits] - '0') * each;
        each /= 10;
    }

    text.remove_prefix(digits);
    if (digits > most_digits) return std::nullopt;
    return ms;
}

} // namespace

std::optional<std::int64_t> parse_duration(std::string_view text) {
    if (text.empty() || upper(text.front()) != 'P') return std::nullopt;
    text.remove_prefix(1);

    std::int64_t total = 0;
    bool is_time_unit = false, any = false;
    const auto* unit = units.begin();
    while (!text.empty()) {
        if (!is_time_unit && upper(text.front()) == 'T') {
            is_time_unit = true;
            any = false; // T must be followed by a component.
            text.remove_prefix(1);
            continue;
        }

        std::int64_t number = 0;
        const auto read = std::from_chars(text.data(), text.data() + text.size(), number);
        if (read.ec != std::errc() || number < 0) return std::nullopt;
        text.remove_prefix(static_cast<std::size_t>(read.ptr - text.data()));

        std::optional<std::int64_t> fraction;
        if (!text.empty() && (text.front() == '.' || text.front() == ',')) {
            fraction = take_fraction(text);
            if (!fraction || text.empty() || upper(text.front()) != 'S') return std::nullopt;
        }

        while (unit != units.end() && !text.empty() &&
               (unit->is_time_unit != is_time_unit || unit->letter != upper(text.front())))
            ++unit;
        if (unit == units.end() || text.empty() || number > max_duration_ms / unit->ms) return std::nullopt;

        total += number * unit->ms + fraction.value_or(0);
        any = true;
        ++unit;
        text.remove_prefix(1);
    }

    if (!any) return std::nullopt;
    return total;
}

std::optional<OffsetReset> parse_offset_reset(std::string_view text) {
    constexpr std::string_view by_duration = "by_duration:";
    if (text == "latest") return OffsetReset{OffsetReset::From::latest, 0};
    if (text == "earliest") return OffsetReset{OffsetReset::From::earliest, 0};
    if (!text.starts_with(by_duration)) return std::nullopt;
    const auto duration = parse_duration(text.substr(by_duration.size()));
    if (!duration) return std::nullopt;
    return OffsetReset{OffsetReset::From::duration, *duration};
}

} // namespace metadata
