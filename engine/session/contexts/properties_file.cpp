#include "session/contexts/properties_file.h"

#include "base/text.h"
#include "base/utf8.h"
#include "session/contexts/files.h"
#include "session/contexts/jaas.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>

namespace contexts {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view key_terminators = "=: \t\f";

std::string_view without_indent(std::string_view line) {
    return line.substr(std::min(line.size(), line.find_first_not_of(" \t\f")));
}

bool is_blank_or_comment(std::string_view line) {
    return line.empty() || line.front() == '#' || line.front() == '!';
}

/// Returns the lines without their indentation.
std::vector<std::string_view> physical_lines(std::string_view text) {
    std::vector<std::string_view> lines;
    while (!text.empty()) {
        const std::size_t end = std::min(text.size(), text.find_first_of("\r\n"));
        lines.push_back(without_indent(text.substr(0, end)));
        text.remove_prefix(end);
        if (!text.empty()) text.remove_prefix(text.starts_with("\r\n") ? 2 : 1);
    }
    return lines;
}

/// Java reads ISO 8859-1, but most editors write UTF-8.
std::string as_utf8(std::string_view text) {
    if (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);
    bool valid = true;
    for (std::string_view rest = text; valid && !rest.empty();)
        valid = base::take_utf8(rest) != base::replacement_character;
    if (valid) return std::string(text);
    std::string converted;
    for (const char byte : text) base::append_utf8(converted, static_cast<unsigned char>(byte));
    return converted;
}

bool is_librdkafka_file(const std::vector<std::string_view>& lines) {
    const auto has_any = [&](std::initializer_list<std::string_view> keys) {
        return std::ranges::any_of(lines, [&](std::string_view line) {
            return std::ranges::count(keys, line.substr(0, line.find_first_of(key_terminators))) > 0;
        });
    };
    return has_any({"sasl.password", "sasl.mechanisms", "sasl.oauthbearer.client.secret", "ssl.ca.location",
                    "ssl.key.location", "metadata.broker.list"}) &&
           !has_any({"sasl.jaas.config", "ssl.truststore.location", "ssl.truststore.certificates",
                     "ssl.keystore.key"});
}

/// Reads the digits of a \u escape from the start of `text`.
std::optional<char32_t> code_unit(std::string_view text) {
    std::uint32_t unit = 0;
    if (text.size() < 4 || std::from_chars(text.data(), text.data() + 4, unit, 16).ptr != text.data() + 4)
        return std::nullopt;
    return static_cast<char32_t>(unit);
}

/// Returns nullopt for a malformed \u escape.
std::optional<std::string> unescaped(std::string_view text) {
    constexpr std::string_view escapes = "tnrf", escaped = "\t\n\r\f";
    std::string out;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (text[i] != '\\' || i + 1 == text.size()) {
            out += text[i];
        } else if (text[++i] != 'u') {
            const std::size_t known = escapes.find(text[i]);
            out += known == std::string_view::npos ? text[i] : escaped[known];
        } else {
            auto code = code_unit(text.substr(i + 1));
            if (!code) return std::nullopt;
            i += 4;
            const char32_t low =
                text.substr(i + 1).starts_with("\\u") ? code_unit(text.substr(i + 3)).value_or(0) : 0;
            if (*code >= 0xD800 && *code < 0xDC00 && low >= 0xDC00 && low < 0xE000) {
                code = 0x10000 + ((*code - 0xD800) << 10U) + (low - 0xDC00);
                i += 6;
            }
            base::append_utf8(out, *code >= 0xD800 && *code < 0xE000 ? base::replacement_character : *code);
        }
    }
    return out;
}

/// Joins the line at `index` with its continuations, and leaves `index` at the last of them.
std::string logical_line(const std::vector<std::string_view>& lines, std::size_t& index) {
    std::string joined;
    for (;; ++index) {
        const std::string_view line = lines[index];
        joined += line;
        const std::size_t backslashes = line.size() - (line.find_last_not_of('\\') + 1);
        if (backslashes % 2 == 0) return joined;
        joined.pop_back();
        if (index + 1 == lines.size()) return joined;
    }
}

std::pair<std::string_view, std::string_view> key_and_value(std::string_view line) {
    std::size_t end = 0;
    while (end < line.size() && key_terminators.find(line[end]) == std::string_view::npos)
        end += line[end] == '\\' ? 2U : 1U;
    end = std::min(end, line.size());
    std::string_view value = without_indent(line.substr(end));
    if (value.starts_with('=') || value.starts_with(':')) value.remove_prefix(1);
    return {line.substr(0, end), without_indent(value)};
}

/// Keys are shown in listings, so a stray line of a secret must not become one.
bool is_plausible_key(std::string_view key) {
    return !key.empty() && key.front() != '-' && std::ranges::all_of(key, [](unsigned char c) {
        return std::isalnum(c) || c == '.' || c == '_' || c == '-' || c == '[' || c == ']';
    });
}

/// The login module of IAM has options, but none of them is secret.
bool has_secret_option(std::string_view jaas) {
    const auto config = parse_jaas(jaas);
    constexpr std::array<std::string_view, 7> harmless{
        "awsProfileName", "awsRoleArn", "awsRoleSessionName", "awsStsRegion",
        "awsDebugCreds",  "awsRegion",  "awsMaxRetries"};
    if (!config || jaas.find("//") != std::string_view::npos || jaas.find("/*") != std::string_view::npos)
        return true;
    return std::ranges::any_of(
        config->options, [&](const auto& option) { return std::ranges::count(harmless, option.first) == 0; });
}

} // namespace

base::Result<api::ClientProperties> parse_properties(std::string_view text) {
    const std::string decoded = as_utf8(text);
    const std::vector<std::string_view> lines = physical_lines(decoded);
    const bool literal = is_librdkafka_file(lines);
    api::ClientProperties properties;
    for (std::size_t i = 0; i < lines.size(); ++i) {
        if (is_blank_or_comment(lines[i])) continue;
        const std::size_t number = i + 1;
        const std::string line = literal ? std::string(lines[i]) : logical_line(lines, i);
        if (line.empty()) continue;
        const auto [raw_key, raw_value] = key_and_value(line);
        const auto key = unescaped(raw_key);
        const auto value = literal ? std::optional(std::string(raw_value)) : unescaped(raw_value);
        if (!key || !value)
            return config_error(
                fmt::format("line {}: \\u must be followed by four hexadecimal digits. Write a "
                            "backslash as \\\\.",
                            number));
        if (!is_plausible_key(*key) || raw_key.size() == line.size())
            return config_error(
                fmt::format("line {}: expected key=value. To continue a value on the next line, "
                            "end the line with a backslash.",
                            number));
        if (*key == "sasl.jaas.config" && !value->empty())
            if (const auto jaas = parse_jaas(*value); !jaas)
                return config_error(fmt::format("line {}: {}", number, jaas.error().detail));
        properties[*key] = base::trimmed(*value);
    }
    return properties;
}

void make_paths_absolute(api::ClientProperties& properties, const fs::path& folder) {
    for (auto& [key, value] : properties) {
        if (!key.ends_with(".location") || value.empty() || value == "probe" || value.starts_with('/'))
            continue;
        std::error_code ignored;
        fs::path file = value;
        if (value.starts_with("~/"))
            file = environment("HOME") + value.substr(1);
        else if (fs::exists(folder / file, ignored))
            file = folder / file;
        value = fs::absolute(file, ignored).lexically_normal().string();
    }
}

bool is_secret_property(std::string_view key, std::string_view value) {
    if (value.empty()) return false;
    const std::string name = base::lower_case(key);
    if (name == "sasl.jaas.config") return has_secret_option(value);
    for (const char* part : {"password", "passphrase", "secret", "jaas", "user.info", "private.key"})
        if (name.find(part) != std::string::npos) return true;
    for (const char* end : {".key", "key.pem", "token", "oauthbearer.config"})
        if (name.ends_with(end)) return true;
    const bool url_with_user =
        value.find("://") != std::string_view::npos && value.find('@') != std::string_view::npos;
    return url_with_user || value.find("PRIVATE KEY") != std::string_view::npos;
}

base::Result<api::Context> import_properties(const fs::path& file) {
    // A pipe is allowed, so that a shell can pass <(command).
    const auto text = read_small_file(file, true);
    if (!text) return config_error(fmt::format("Cannot read {}: {}.", file.string(), text.error().detail));
    auto properties = parse_properties(*text);
    if (!properties) return config_error(fmt::format("{}, {}", file.string(), properties.error().detail));
    api::Context context;
    context.properties = std::move(*properties);
    for (const char* key : {"metadata.broker.list", "bootstrap.servers"})
        if (const auto entry = context.properties.extract(key)) context.bootstrap_servers = entry.mapped();
    make_paths_absolute(context.properties, file.parent_path());
    return context;
}

} // namespace contexts
