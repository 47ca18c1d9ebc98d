// Parses and validates config values like Kafka's ConfigDef, with the same error messages.
// tests/data/configs.tsv.gz lists the values that Kafka accepts and rejects.
#include "kafka/metadata/configs/config_definition.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <fmt/ranges.h>
#include <unordered_set>

namespace metadata {

std::string_view parse_string(std::string_view text) {
    const auto visible = [](char c) { return static_cast<unsigned char>(c) > ' '; };
    const auto first = std::ranges::find_if(text, visible);
    const auto last = std::find_if(text.rbegin(), text.rend(), visible).base();
    return first < last ? std::string_view(first, last) : std::string_view();
}

namespace {

bool config_equals_ignore_case(std::string_view a, std::string_view b) {
    const auto lower = [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; };
    return std::ranges::equal(a, b, {}, lower, lower);
}

/// Splits at commas and keeps empty elements. An empty string has no elements.
std::vector<std::string_view> split(std::string_view text) {
    std::vector<std::string_view> elements;
    text = parse_string(text);

    while (!text.empty()) {
        const auto comma = text.find(',');
        elements.push_back(parse_string(text.substr(0, comma)));
        if (comma == std::string_view::npos) break;

        text.remove_prefix(comma + 1);
        if (text.empty()) elements.emplace_back();
    }
    return elements;
}

base::Error invalid(const ConfigDefinition& key, std::string_view value, std::string_view why) {
    return {kafka::ErrorCode::invalid_config,
            fmt::format("Invalid value {} for configuration {}: {}", value, key.name, why)};
}
base::Error invalid(const ConfigDefinition& key, std::string_view why) {
    return {kafka::ErrorCode::invalid_config, fmt::format("Configuration '{}' {}", key.name, why)};
}

std::string_view type_name(ConfigType type) {
    switch (type) {
    case ConfigType::int32:
        return "INT";
    case ConfigType::int16:
        return "SHORT";
    case ConfigType::float64:
        return "DOUBLE";
    default:
        return "LONG";
    }
}

/// Parses a numeric value. Returns nullopt if the text is not a number or is out of range for the type.
std::optional<double> parse_numeric_config(ConfigType type, std::string_view text) {
    if (type == ConfigType::float64) return parse_double(text);
    const auto n = parse_integer(text);
    if (!n) return std::nullopt;
    if (type == ConfigType::int32 && (*n < INT32_MIN || *n > INT32_MAX)) return std::nullopt;
    if (type == ConfigType::int16 && (*n < INT16_MIN || *n > INT16_MAX)) return std::nullopt;
    return static_cast<double>(*n);
}

base::Result<> check_number(const ConfigDefinition& key, std::string_view value) {
    const auto n = parse_numeric_config(key.type, value);
    if (!n) return invalid(key, value, fmt::format("Not a number of type {}", type_name(key.type)));

    const ConfigRule& rule = key.rule;
    if (rule.kind == ConfigRule::Kind::range) {
        if (*n < rule.minimum)
            return invalid(key, value, fmt::format("Value must be at least {}", rule.minimum));
        if (*n > rule.maximum)
            return invalid(key, value, fmt::format("Value must be no more than {}", rule.maximum));
    } else if (rule.kind == ConfigRule::Kind::range_or_default) {
        const bool is_default = key.default_value && parse_string(value) == *key.default_value;
        if (!is_default && (*n < rule.minimum || *n > rule.maximum)) {
            return invalid(key, value,
                           fmt::format("Value must be between {} and {} or equal to {}", rule.minimum,
                                       rule.maximum, key.default_value.value_or("")));
        }
    } else if (rule.kind == ConfigRule::Kind::not_zero && *n == 0) {
        return invalid(key, value, "Value must be unlimited (-1) or at least 1");
    }
    return {};
}

base::Result<> check_allowed_value(const ConfigDefinition& key, std::string_view word) {
    const auto words = key.rule.words;
    const bool any_case = key.rule.kind == ConfigRule::Kind::one_of_any_case;
    if (key.rule.kind != ConfigRule::Kind::one_of && !any_case) return {};
    const auto fits = [&](std::string_view one) {
        return any_case ? config_equals_ignore_case(one, word) : one == word;
    };
    if (std::ranges::any_of(words, fits)) return {};
    return invalid(key, word, fmt::format("String must be one of: {}", fmt::join(words, ", ")));
}

bool is_number(std::string_view text) {
    return !text.empty() && std::ranges::all_of(text, [](char c) { return c >= '0' && c <= '9'; });
}

base::Result<> check_throttled_replicas(const ConfigDefinition& key, std::string_view value) {
    const auto elements = split(value);
    const auto is_pair = [](std::string_view e) {
        const auto colon = e.find(':');
        return e.empty() || (colon != std::string_view::npos && is_number(e.substr(0, colon)) &&
                             is_number(e.substr(colon + 1)));
    };

    if (std::ranges::all_of(elements, is_pair) || fmt::format("{}", fmt::join(elements, "")) == "*")
        return {};
    return invalid(key, value,
                   fmt::format("{} must be the literal '*' or a list of replicas in the following format: "
                               "[partitionId]:[brokerId],[partitionId]:[brokerId],...",
                               key.name));
}

base::Result<> check_list(const ConfigDefinition& key, std::string_view value) {
    const auto elements = split(value);
    if (elements.empty() && !key.rule.may_be_empty) {
        return invalid(key, fmt::format("must not be empty. Valid values include: {}",
                                        key.rule.words.empty()
                                            ? "any non-empty value"
                                            : fmt::format("[{}]", fmt::join(key.rule.words, ", "))));
    }

    for (const std::string_view element : elements) {
        if (element.empty()) return invalid(key, "values must not be empty.");
        if (const auto ok = check_allowed_value(key, element); !ok) return ok;
    }
    return {};
}

/// Validates `host:count, ...`. Trailing empty elements are ignored, as by Java's split().
base::Result<> check_host_counts(const ConfigDefinition& key, std::string_view value) {
    auto elements = split(value);
    while (!elements.empty() && elements.back().empty()) elements.pop_back();

    for (const std::string_view element : elements) {
        const auto colon = element.rfind(':');
        const auto of_host = [](char c) {
            return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
                   std::string_view("-%._:").find(c) != std::string_view::npos;
        };

        if (colon == std::string_view::npos || !std::ranges::all_of(element.substr(0, colon), of_host) ||
            !parse_numeric_config(ConfigType::int32, element.substr(colon + 1)))
            return invalid(key, value, "It must be a list of host:count");
    }
    return {};
}

base::Result<> check_string_value(const ConfigDefinition& key, std::string_view value) {
    const std::string_view text = parse_string(value);
    if (text.empty() && !key.rule.may_be_empty) return invalid(key, value, "String must be non-empty");

    // Custom classes cannot be loaded here, and Kafka rejects a class that it cannot load.
    if (key.type == ConfigType::class_name && !text.starts_with("org.apache.kafka."))
        return invalid(key, value, fmt::format("Class {} could not be found.", text));
    if (key.rule.kind == ConfigRule::Kind::host_counts) return check_host_counts(key, text);
    if (key.rule.kind == ConfigRule::Kind::offset_reset && !parse_offset_reset(text))
        return invalid(key, value, "It must be latest, earliest, or by_duration:PnDTnHnMn.nS");
    return check_allowed_value(key, text);
}

} // namespace

std::optional<bool> parse_boolean(std::string_view text) {
    text = parse_string(text);
    if (config_equals_ignore_case(text, "true")) return true;
    if (config_equals_ignore_case(text, "false")) return false;
    return std::nullopt;
}

std::optional<std::int64_t> parse_integer(std::string_view text) {
    text = parse_string(text);
    if (text.starts_with('+')) {
        text.remove_prefix(1);
        if (text.starts_with('-')) return std::nullopt;
    }

    std::int64_t n = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), n);
    if (error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
    return n;
}

// Follows Java's Double.parseDouble(): it accepts 1d, 0x1p3, .5, NaN and Infinity, but not nan or inf.
// Overflow gives infinity and underflow gives zero.
std::optional<double> parse_double(std::string_view text) {
    text = parse_string(text);

    const bool negative = text.starts_with('-');
    if (negative || text.starts_with('+')) text.remove_prefix(1);
    const auto with_sign = [negative](double n) { return negative ? -n : n; };

    if (text == "NaN") return std::nan("");
    if (text == "Infinity") return with_sign(HUGE_VAL);

    const bool hex = text.starts_with("0x") || text.starts_with("0X");
    if (hex && text.find_first_of("pP") == std::string_view::npos) return std::nullopt;
    if (hex) text.remove_prefix(2);
    if (text.empty() || !(hex || text[0] == '.' || is_number(text.substr(0, 1)))) return std::nullopt;
    if (std::string_view("dDfF").find(text.back()) != std::string_view::npos) text.remove_suffix(1);

    double n = 0;
    const auto format = hex ? std::chars_format::hex : std::chars_format::general;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), n, format);
    if (end != text.data() + text.size() || error == std::errc::invalid_argument) return std::nullopt;

    if (error == std::errc::result_out_of_range) {
        const auto exponent = text.find_first_of(hex ? "pP" : "eE");
        const bool small = exponent != std::string_view::npos && text.substr(exponent + 1).starts_with('-');
        return with_sign(small ? 0 : HUGE_VAL);
    }
    return with_sign(n);
}

std::vector<std::string_view> parse_list(std::string_view text) {
    std::vector<std::string_view> elements;
    std::unordered_set<std::string_view> seen;
    for (const std::string_view element : split(text))
        if (!element.empty() && seen.insert(element).second) elements.push_back(element);
    return elements;
}

base::Result<> validate_value(const ConfigDefinition& definition, std::string_view value) {
    switch (definition.type) {
    case ConfigType::boolean:
        if (!parse_boolean(value))
            return invalid(definition, value, "Expected value to be either true or false");
        return {};
    case ConfigType::int16:
    case ConfigType::int32:
    case ConfigType::int64:
    case ConfigType::float64:
        return check_number(definition, value);
    case ConfigType::list:
        if (definition.rule.kind == ConfigRule::Kind::throttled_replicas)
            return check_throttled_replicas(definition, value);
        return check_list(definition, value);
    default:
        return check_string_value(definition, value);
    }
}

} // namespace metadata
