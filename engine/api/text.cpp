#include "api/text.h"

#include "base/json/fields.h"
#include "base/quantity.h"
#include "base/text.h"

#include <algorithm>
#include <array>
#include <climits>
#include <cstdlib>
#include <fmt/chrono.h>
#include <fmt/format.h>

namespace api {

constexpr auto enum_names(Text::Kind) {
    return std::array{"verbatim", "message", "list", "name", "number", "bytes", "duration", "time"};
}

namespace {

std::string plain_value_text(Text::Kind kind, const std::string& digits) {
    constexpr std::int64_t last_second = 253'402'300'799; // Of the year 9999.
    const std::int64_t value = std::strtoll(digits.c_str(), nullptr, 10);

    switch (kind) {
    case Text::Kind::bytes:
        return base::size_text(static_cast<double>(value));
    case Text::Kind::duration:
        return value < 1000 ? digits + " ms" : fmt::format("{:g} s", static_cast<double>(value) / 1000);
    case Text::Kind::time:
        return fmt::format("{:%F %R} UTC",
                           fmt::gmtime(std::clamp<std::time_t>(value / 1000, 0, last_second)));
    default:
        return digits;
    }
}

} // namespace

Text Text::value_of(Kind kind, std::string_view value) {
    Text made;
    made.kind_ = kind;
    made.source_ = value;
    return made;
}

Text Text::verbatim(std::string_view text) {
    return value_of(Kind::verbatim, text);
}

Text Text::from_file(std::string_view source) {
    Text made = verbatim(base::trimmed(source));
    if (!made.empty()) made.kind_ = Kind::message;
    return made;
}

Text Text::join(std::vector<Text> parts, std::string_view separator) {
    std::erase_if(parts, [](const Text& part) { return part.empty(); });
    if (parts.empty()) return {};

    Text made = verbatim(separator);
    made.kind_ = Kind::list;
    made.arguments_ = std::move(parts);
    return made;
}

Text Text::counted(std::int64_t count, const char* one, const char* many, std::vector<Text> arguments) {
    Text made = verbatim(many);
    made.kind_ = Kind::message;
    made.count_ = count;
    made.arguments_ = std::move(arguments);
    if (count == 1) made.singular_ = one;
    return made;
}

Text Text::argument(double number) {
    return verbatim(fmt::format("{:.1f}", number));
}

std::string Text::pattern(const Translator& translator) const {
    const auto count = static_cast<int>(std::clamp<std::int64_t>(count_.value_or(-1), -1, INT_MAX));
    std::string found = translator ? translator(source_, count) : std::string();
    if (!found.empty()) return found;
    return singular_.empty() ? source_ : singular_;
}

std::string Text::translated(const Translator& translator, const Formatter& formatter) const {
    if (kind_ == Kind::verbatim) return source_;
    if (kind_ != Kind::message && kind_ != Kind::list)
        return formatter ? formatter(kind_, source_) : plain_value_text(kind_, source_);

    std::string out;
    if (kind_ == Kind::list) {
        for (const Text& part : arguments_)
            out += (out.empty() ? "" : source_) + part.translated(translator, formatter);
        return out;
    }

    const std::string form = pattern(translator);
    for (std::size_t i = 0; i < form.size(); ++i) {
        const char placeholder = form[i] == '%' ? form[i + 1] : '\0';
        const auto index = static_cast<std::size_t>(placeholder - '1');

        if (placeholder == 'n' && count_) {
            out += std::to_string(*count_);
            ++i;
        } else if (index < arguments_.size()) {
            out += arguments_[index].translated(translator, formatter);
            ++i;
        } else {
            out += form[i];
        }
    }
    return out;
}

bool Text::operator==(const Text& other) const = default;

void Text::fields(base::JsonFields& f) {
    f(json_marker, kind_);
    f.if_set("source", source_);
    f.if_set("singular", singular_);
    f("count", count_);
    f.if_set("arguments", arguments_);
}

} // namespace api
