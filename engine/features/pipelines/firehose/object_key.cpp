#include "features/pipelines/firehose/object_key.h"

#include "base/rng.h"

#include <algorithm>
#include <fmt/chrono.h>

namespace pipelines {
namespace {

constexpr std::string_view error_type_expression = "!{firehose:error-output-type}",
                           default_time_expression = "!{timestamp:yyyy/MM/dd/HH/}";

base::Error invalid_prefix(std::string message) {
    return {base::ErrorCategory::invalid_argument, std::move(message)};
}

/// Formats one field of Java's DateTimeFormatter: `width` times `letter`. Weeks are those of the US locale.
std::optional<std::string> java_time_field(char letter, std::size_t width, base::TimestampMs local_ms) {
    const std::tm time = fmt::gmtime(static_cast<std::time_t>(local_ms / 1000));
    const std::tm saturday =
        fmt::gmtime(static_cast<std::time_t>(local_ms / 1000 + (6 - time.tm_wday) * 86400));

    const auto padded = [&](int value) { return fmt::format("{:0{}}", value, width); };
    const auto year = [&](const std::tm& of) {
        return padded((of.tm_year + 1900) % (width == 2 ? 100 : 10000));
    };

    switch (letter) {
    case 'y':
    case 'u':
        return year(time);
    case 'Y':
        return year(saturday);
    case 'w':
        return padded(saturday.tm_yday / 7 + 1);
    case 'Q':
    case 'q':
        return padded(time.tm_mon / 3 + 1);
    case 'M':
    case 'L':
        if (width < 3) return padded(time.tm_mon + 1);
        return width == 3 ? fmt::format("{:%b}", time) : fmt::format("{:%B}", time);
    case 'D':
        return padded(time.tm_yday + 1);
    case 'd':
        return padded(time.tm_mday);
    case 'E':
        return width < 4 ? fmt::format("{:%a}", time) : fmt::format("{:%A}", time);
    case 'a':
        return time.tm_hour < 12 ? "AM" : "PM";
    case 'H':
        return padded(time.tm_hour);
    case 'h':
        return padded((time.tm_hour + 11) % 12 + 1);
    case 'm':
        return padded(time.tm_min);
    case 's':
        return padded(time.tm_sec);
    case 'S':
        return fmt::format("{:03}000000", local_ms % 1000).substr(0, width);
    default:
        return std::nullopt;
    }
}

base::Result<std::string> format_java_time(std::string_view pattern, base::TimestampMs local_ms) {
    std::string text;
    bool quoted = false;

    while (!pattern.empty()) {
        const char c = pattern[0];
        std::size_t used = 1;
        if (pattern.starts_with("''")) {
            text += c;
            used = 2;
        } else if (c == '\'') {
            quoted = !quoted;
        } else if (quoted || !((c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'))) {
            text += c;
        } else {
            used = std::min(pattern.find_first_not_of(c), pattern.size());
            const auto field = java_time_field(c, used, local_ms);
            if (!field) {
                return invalid_prefix(fmt::format(
                    "The timestamp pattern letter {} is not supported. Put literal text in single quotes.",
                    c));
            }
            text += *field;
        }

        pattern.remove_prefix(used);
    }

    if (quoted) return invalid_prefix("A timestamp pattern has a single quote that is not closed.");
    return text;
}

base::Result<std::string> evaluate_prefix(std::string_view prefix, base::TimestampMs local_ms,
                                          base::Rng& random) {
    std::string text;
    for (std::size_t open = 0; (open = prefix.find("!{")) != prefix.npos;) {
        const std::size_t close = prefix.find('}', open);
        if (close == prefix.npos)
            return invalid_prefix("A prefix has an expression that is not closed with }.");

        text += prefix.substr(0, open);
        const std::string_view expression = prefix.substr(open, close + 1 - open);
        prefix.remove_prefix(close + 1);

        if (constexpr std::string_view start = "!{timestamp:"; expression.starts_with(start)) {
            const auto time = format_java_time(
                expression.substr(start.size(), expression.size() - start.size() - 1), local_ms);
            if (!time) return time;
            text += *time;
        } else if (expression == "!{firehose:random-string}") {
            const std::string digits = fmt::format("{:010x}", random.next() >> 24U);
            text += digits.substr(0, 8) + '-' + digits.substr(8);
        } else if (expression == error_type_expression) {
            text += "processing-failed";
        } else {
            return invalid_prefix(fmt::format(
                "The prefix expression {} is not supported. Use !{{timestamp:PATTERN}}, "
                "!{{firehose:random-string}} or {}. Partition keys need dynamic partitioning, which Riparium "
                "does not support.",
                expression, error_type_expression));
        }
    }

    return text += prefix;
}

base::Result<std::string> checked_prefix(std::string prefix) {
    constexpr std::size_t max_length = 512;
    constexpr base::TimestampMs sample_time = 1'700'000'000'000;

    base::Rng random(0);
    const auto sample = evaluate_prefix(prefix, sample_time, random);
    if (!sample) return sample;

    if (sample->size() > max_length)
        return invalid_prefix(fmt::format("An evaluated prefix can have at most {} characters.", max_length));
    // An HTTP client or the emulator could resolve it to another bucket.
    if (('/' + *sample).find("/../") != std::string::npos)
        return invalid_prefix("A prefix cannot contain the path segment \"..\".");
    return prefix;
}

} // namespace

base::Result<std::string> data_prefix(const std::string& prefix) {
    if (prefix.find(error_type_expression) != prefix.npos)
        return invalid_prefix(fmt::format("Prefix cannot contain {}.", error_type_expression));
    const bool has_time = prefix.find("!{timestamp:") != prefix.npos;
    return checked_prefix(has_time ? prefix : prefix + std::string(default_time_expression));
}

base::Result<std::string> error_prefix(const std::string& prefix, const std::string& error_output_prefix) {
    const std::string& given = error_output_prefix.empty() ? prefix : error_output_prefix;
    if (given.find("!{") == given.npos)
        return checked_prefix(fmt::format("{}{}/{}", given, error_type_expression, default_time_expression));

    if (error_output_prefix.empty())
        return invalid_prefix("ErrorOutputPrefix cannot be null or empty when Prefix contains expressions.");
    if (given.find(error_type_expression) == given.npos) {
        return invalid_prefix(fmt::format(
            "An ErrorOutputPrefix with expressions must contain at least one {}.", error_type_expression));
    }
    return checked_prefix(given);
}

std::string object_key(const S3Output& output, const TimeZone& zone, const ObjectIdentity& object) {
    base::Rng random(object.seed);
    const base::TimestampMs local_ms = object.arrival + zone.offset_at(object.arrival) * 1000;
    const std::string prefix = evaluate_prefix(output.prefix, local_ms, random).value();

    const std::uint64_t high = random.next(), low = random.next();
    // The UUID has version 7 (RFC 9562).
    return fmt::format("{}{}-{}-{}-{:08x}-{:04x}-7{:03x}-8{:03x}-{:012x}{}", prefix, object.stream_name,
                       object.version, format_java_time("yyyy-MM-dd-HH-mm-ss", local_ms).value(),
                       object.sequence >> 16, object.sequence & 0xFFFF, high & 0xFFFU, high >> 52U,
                       low >> 16U, output.extension);
}

} // namespace pipelines
