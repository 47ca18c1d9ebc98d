#include "serde/templates/template_variable.h"

#include "base/quantity.h"
#include "base/times.h"
#include "base/uuid.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <optional>

namespace serde {
namespace {

using VariableArguments = std::span<const TemplateWord>;

/// Accepts at most 18 digits, so that the sum or the difference of two results cannot overflow.
std::optional<std::int64_t> integer_argument(std::string_view text) {
    constexpr std::int64_t limit = 1'000'000'000'000'000'000;

    std::int64_t number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (error != std::errc() || end != text.data() + text.size() || text.size() > 19) return std::nullopt;
    if (number <= -limit || number >= limit) return std::nullopt;
    return number;
}

/// Numbers are printed as the arguments are written: "007" has three digits, and "9.90" two decimals.
struct NumberStyle {
    std::size_t width = 1;
    std::size_t decimals = 0;

    void follow(std::string_view example) {
        const std::string_view whole = example.substr(0, example.find('.'));
        if (whole.starts_with('0')) width = std::max(width, whole.size());
        if (whole.size() < example.size()) decimals = std::max(decimals, example.size() - whole.size() - 1);
    }

    /// Returns the number in units of the last decimal. REQUIRES: follow(text) was called.
    std::optional<std::int64_t> parse(std::string text) const {
        const std::size_t point = std::min(text.find('.'), text.size());
        text.erase(point, 1);
        if (!integer_argument(text)) return std::nullopt;

        text.resize(point + decimals, '0');
        return integer_argument(text);
    }

    /// JSON has no numbers with leading zeros, so those are strings.
    TemplateWord print(std::int64_t units) const {
        std::string text = std::to_string(std::abs(units));
        if (text.size() < width + decimals) text.insert(0, width + decimals - text.size(), '0');
        if (decimals > 0) text.insert(text.size() - decimals, 1, '.');
        if (units < 0) text.insert(0, 1, '-');
        return {std::move(text), width > 1};
    }
};

TemplateVariable sequence_variable(VariableArguments arguments) {
    const std::string text = arguments.empty() ? "1" : arguments[0].text;
    const auto start = integer_argument(text);
    if (!start || arguments.size() > 1) return {};

    NumberStyle style;
    style.follow(text);
    return {[=](const TemplateInput& input) { return style.print(*start + input.sequence - 1); }};
}

TemplateVariable uuid_variable(VariableArguments arguments) {
    if (!arguments.empty()) return {};
    return {[](const TemplateInput& input) {
        return TemplateWord{base::Uuid::random(input.rng).canonical_text()};
    }};
}

/// Parses "-5m" as milliseconds.
std::optional<std::int64_t> time_offset_argument(std::string_view text) {
    constexpr double thousand_years_ms = 365'000 * 86'400'000.0;
    if (!text.starts_with('+') && !text.starts_with('-')) return std::nullopt;

    const auto ms = base::parse_duration_ms(text.substr(1));
    if (!ms || *ms > thousand_years_ms) return std::nullopt;
    return static_cast<std::int64_t>(text.starts_with('-') ? -*ms : *ms);
}

/// A load generator renders many records in one millisecond.
const std::string& cached_iso_time(std::int64_t ms) {
    thread_local std::pair<std::optional<std::int64_t>, std::string> last;
    if (last.first != ms) last = {ms, base::iso_time(ms)};
    return last.second;
}

std::optional<TemplateWord> time_in_format(std::int64_t ms, std::string_view format) {
    if (format == "iso") return TemplateWord{cached_iso_time(ms)};
    if (format == "date") return TemplateWord{cached_iso_time(ms).substr(0, 10)};
    if (format == "epoch_ms") return TemplateWord{std::to_string(ms), false};
    if (format == "epoch_s") return TemplateWord{std::to_string(ms / 1000), false};
    return std::nullopt;
}

TemplateVariable now_variable(VariableArguments arguments) {
    std::optional<std::int64_t> offset;
    std::optional<std::string> format;
    for (const TemplateWord& argument : arguments) {
        if (const auto parsed = time_offset_argument(argument.text); parsed && !offset)
            offset = parsed;
        else if (time_in_format(0, argument.text) && !format)
            format = argument.text;
        else
            return {};
    }

    return {[offset_ms = offset.value_or(0), chosen = format.value_or("iso")](const TemplateInput& input) {
        return *time_in_format(input.now_ms + offset_ms, chosen);
    }};
}

TemplateVariable random_variable(VariableArguments arguments) {
    if (!arguments.empty() && arguments.size() != 2) return {};
    const std::string from = arguments.empty() ? "0" : arguments[0].text;
    const std::string to = arguments.empty() ? "1000" : arguments[1].text;

    NumberStyle style;
    style.follow(from);
    style.follow(to);
    const auto minimum = style.parse(from);
    const auto maximum = style.parse(to);
    if (!minimum || !maximum || *minimum > *maximum) return {};

    const auto count = static_cast<std::uint64_t>(*maximum - *minimum + 1);
    return {[=](const TemplateInput& input) {
        return style.print(*minimum + static_cast<std::int64_t>(input.rng.below(count)));
    }};
}

TemplateVariable choice_variable(VariableArguments arguments) {
    if (arguments.empty()) return {};

    TemplateVariable variable;
    for (const TemplateWord& option : arguments)
        variable.max_bytes = std::max(variable.max_bytes, option.text.size());

    std::vector<TemplateWord> options(arguments.begin(), arguments.end());
    variable.evaluate = [options](const TemplateInput& input) {
        return options[input.rng.below(options.size())];
    };
    return variable;
}

} // namespace

std::span<const TemplateVariableType> template_variables() {
    static constexpr TemplateVariableType types[] = {
        {"sequence", "{{sequence}}", "an optional first number", sequence_variable},
        {"uuid", "{{uuid}}", "no arguments", uuid_variable},
        {"now", "{{now}}", "an optional offset such as -5m, and one of iso, date, epoch_ms and epoch_s",
         now_variable},
        {"random", "{{random 1 100}}", "a minimum and then a maximum, of up to 18 digits", random_variable},
        {"choice", "{{choice red green blue}}", "options that are separated by spaces", choice_variable}};
    return types;
}

} // namespace serde
