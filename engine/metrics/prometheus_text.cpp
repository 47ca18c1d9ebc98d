#include "metrics/prometheus_text.h"

#include "base/text.h"

#include <algorithm>
#include <charconv>
#include <cmath>

namespace metrics {

namespace {

constexpr std::size_t max_labels = 32;

void skip_blanks(std::string_view& rest) {
    rest.remove_prefix(std::min(rest.size(), rest.find_first_not_of(" \t")));
}

/// Consumes `wanted` if it is the next character after any blanks.
bool take_character(std::string_view& rest, char wanted) {
    skip_blanks(rest);
    if (!rest.starts_with(wanted)) return false;
    rest.remove_prefix(1);
    return true;
}

std::string_view take_identifier(std::string_view& rest) {
    skip_blanks(rest);

    std::size_t size = 0;
    for (; size < rest.size(); ++size) {
        const char c = base::lower_case(rest[size]);
        if (!((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '_' || c == ':')) break;
    }

    const std::string_view name = rest.substr(0, size);
    rest.remove_prefix(size);
    return name;
}

bool take_quoted(std::string_view& rest, std::string& value) {
    if (!take_character(rest, '"')) return false;

    for (std::size_t i = 0; i < rest.size(); ++i) {
        if (rest[i] == '"') {
            rest.remove_prefix(i + 1);
            return true;
        }

        const bool escaped = rest[i] == '\\' && i + 1 < rest.size();
        if (escaped) ++i;
        value += escaped && rest[i] == 'n' ? '\n' : rest[i];
    }

    return false;
}

/// The JMX exporter writes a comma after the last label.
bool take_labels(std::string_view& rest, PrometheusSample& sample) {
    sample.labels.clear();
    if (!take_character(rest, '{')) return true;

    while (!take_character(rest, '}')) {
        const std::string_view key = take_identifier(rest);
        if (key.empty() || sample.labels.size() == max_labels || !take_character(rest, '=') ||
            !take_quoted(rest, sample.labels.emplace_back(key, std::string()).second))
            return false;
        if (!take_character(rest, ',')) return take_character(rest, '}');
    }
    return true;
}

bool take_finite_value(std::string_view rest, double& value) {
    take_character(rest, '+');
    rest = rest.substr(0, rest.find_first_of(" \t\r"));
    const auto [end, error] = std::from_chars(rest.data(), rest.data() + rest.size(), value);
    return error == std::errc() && end == rest.data() + rest.size() && std::isfinite(value);
}

} // namespace

std::string_view PrometheusSample::label(std::string_view key) const {
    for (const auto& [known, text] : labels)
        if (known == key) return text;
    return {};
}

void parse_prometheus(std::string_view text, const std::function<bool(std::string_view name)>& wanted,
                      const std::function<void(const PrometheusSample&)>& on_sample) {
    PrometheusSample sample;
    while (!text.empty()) {
        std::string_view line = text.substr(0, text.find('\n'));
        text.remove_prefix(std::min(text.size(), line.size() + 1));

        sample.name = take_identifier(line); // Empty for a comment.
        if (!sample.name.empty() && wanted(sample.name) && take_labels(line, sample) &&
            take_finite_value(line, sample.value))
            on_sample(sample);
    }
}

} // namespace metrics
