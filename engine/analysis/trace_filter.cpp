#include "analysis/trace_filter.h"

#include "analysis/dead_letter.h"
#include "base/text.h"
#include "serde/json_path.h"
#include "serde/record_fields.h"

#include <algorithm>
#include <fmt/ranges.h>
#include <map>

namespace api {
namespace {

constexpr std::string_view header_subject = "headers.";
constexpr std::size_t max_traced_bytes = 1000;

std::string filter_literal(std::string_view text) {
    std::string literal = "\"";
    for (const char c : text) {
        if (c == '"' || c == '\\') literal += '\\';
        literal += c;
    }
    return literal + '"';
}

/// Splits order_id, orderId or Order-ID into lower-case words. A name with other characters has none.
std::vector<std::string> field_name_words(std::string_view field) {
    std::string words;
    bool follows_lower_case = false;
    for (const char c : field) {
        const char lower = base::lower_case(c);
        const bool is_separator = c == '_' || c == '-';
        if (!is_separator && (lower < 'a' || lower > 'z') && (c < '0' || c > '9')) return {};

        if (is_separator || (follows_lower_case && c != lower)) words += ' ';
        if (!is_separator) words += lower;
        follows_lower_case = c == lower;
    }

    std::vector<std::string> parts = base::split(words, ' ');
    std::erase(parts, "");
    return parts;
}

std::string_view last_name_in(std::string_view subject) {
    return subject.substr(subject.rfind('.') + 1);
}

/// Returns the operands under which other topics may have the subject.
std::vector<std::string> trace_operands(std::string_view subject) {
    if (subject.starts_with(header_subject)) {
        const std::string_view header = subject.substr(header_subject.size());
        if (field_name_words(header).empty()) return {fmt::format("headers[{}]", filter_literal(header))};
    }

    // At another depth, a name such as "id" would mean something else.
    const std::vector<std::string> words = field_name_words(last_name_in(subject));
    if (!subject.starts_with('$') || words.size() < 2) return {std::string(subject)};

    const auto capital = [](char c) { return c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c; };
    const std::string snake = fmt::format("$..{}", fmt::join(words, "_"));
    std::string camel = "$.." + words[0], upper = snake;
    for (std::size_t i = 1; i < words.size(); ++i) camel += capital(words[i][0]) + words[i].substr(1);
    std::ranges::transform(upper, upper.begin(), capital);

    std::vector<std::string> operands{fmt::format("$..{}", last_name_in(subject))};
    for (const std::string& spelling : {snake, camel, upper})
        if (spelling != operands[0]) operands.push_back(spelling);
    return operands;
}

std::optional<std::string> filter_for_text(std::string_view subject, std::string_view value) {
    if (value.empty() || subject.size() + value.size() > max_traced_bytes) return {};
    return trace_filter(subject, value);
}

/// `path` is empty for the whole payload.
std::optional<std::string> filter_for_payload(std::string_view subject, const serde::Decoded& payload,
                                              std::string_view path) {
    const auto tree = payload.tree();
    if (!tree) return path.empty() ? filter_for_text(subject, payload.text) : std::nullopt;

    const auto steps = serde::JsonPath::consume(path);
    if (!steps) return {};
    const auto node = steps->find(*tree);
    if (!node || tree->node(*node).kind == serde::JsonKind::null) return {};
    return filter_for_text(subject, tree->value(*node));
}

/// A lower rank is more likely to identify one record.
int trace_rank(std::string_view subject) {
    const std::vector<std::string> words = field_name_words(last_name_in(subject));
    const auto has = [&](std::string_view word) { return std::ranges::count(words, word) > 0; };

    if (has("traceparent")) return 0;
    if (has("id") && (has("correlation") || has("trace"))) return 1;
    if (has("id") && subject.starts_with('$')) return 2;
    return subject == "key" ? 3 : 4;
}

} // namespace

std::string_view without_span_id(std::string_view text) {
    // The fields are the version, the trace ID, the parent's span ID and the flags. Later versions may add
    // more.
    constexpr std::size_t traceparent_size = 55;
    if (text.size() < traceparent_size || text[2] != '-' || text[35] != '-' || text[52] != '-') return text;

    const std::string_view id = text.substr(3, 32);
    const bool is_valid =
        id.find_first_not_of("0123456789abcdef") == id.npos && id.find_first_not_of('0') != id.npos;
    return is_valid ? id : text;
}

std::string trace_filter(std::string_view subject, std::string_view value) {
    const std::string_view id = without_span_id(value);
    const bool is_trace_id = id != value || (value.size() == 32 && last_name_in(subject) == "traceparent");

    std::vector<std::string> terms = trace_operands(subject);
    for (std::string& term : terms) term += (is_trace_id ? " ~ " : " == ") + filter_literal(id);
    return fmt::format("{}", fmt::join(terms, " || "));
}

std::optional<std::string> trace_filter(std::string_view subject, const DecodedRecord& record) {
    if (subject.starts_with('$') && record.record.value)
        return filter_for_payload(subject, record.value, subject.substr(1));
    if (subject.starts_with("key") && record.record.key)
        return filter_for_payload(subject, record.key, subject.substr(3));
    if (!subject.starts_with(header_subject)) return {};

    const std::vector<Header>& headers = record.record.headers;
    const auto header = std::ranges::find(headers.rbegin(), headers.rend(),
                                          subject.substr(header_subject.size()), &Header::key);
    if (header == headers.rend() || !header->value) return {};
    return filter_for_payload(subject, serde::decode_header(*header->value), {});
}

std::vector<std::string> suggest_trace_filters(const DecodedRecord& record) {
    constexpr std::uint32_t max_candidates = 200, max_suggestions = 20;

    std::multimap<int, std::optional<std::string>> ranked;
    ranked.emplace(trace_rank("key"), trace_filter("key", record));

    for (const Header& header : record.record.headers) {
        if (is_dead_letter_header(header.key) || ranked.size() >= max_candidates) continue;
        const std::string subject = std::string(header_subject) + header.key;
        ranked.emplace(trace_rank(subject), trace_filter(subject, record));
    }

    const auto tree = record.value.tree();
    for (std::uint32_t node = 0; tree && node < std::min(tree->size(), max_candidates); ++node) {
        const serde::JsonKind kind = tree->node(node).kind;
        if (kind != serde::JsonKind::string && kind != serde::JsonKind::number) continue;
        const std::string subject = serde::JsonPath::path_of(*tree, node);
        ranked.emplace(trace_rank(subject), filter_for_text(subject, tree->value(node)));
    }

    std::vector<std::string> filters;
    for (const auto& [rank, filter] : ranked) {
        if (filter && filters.size() < max_suggestions && std::ranges::count(filters, *filter) == 0) {
            filters.push_back(*filter);
        }
    }
    return filters;
}

} // namespace api
