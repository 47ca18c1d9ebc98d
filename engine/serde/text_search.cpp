#include "serde/text_search.h"

#include "base/letters.h"
#include "base/text.h"
#include "base/text_scan.h"
#include "serde/json_writer.h"

#include <algorithm>
#include <cstring>
#include <re2/re2.h>

namespace serde {
namespace {

bool has_substring(std::string_view text, std::string_view part) {
    return text.size() >= part.size() &&
           memmem(text.data(), text.size(), part.data(), part.size()) != nullptr;
}

/// The parts of the text between JSON punctuation, longest first.
std::vector<std::string> words_between_punctuation(std::string text) {
    std::ranges::replace_if(
        text, [](char c) { return json_punctuation.find(c) != std::string_view::npos; }, ',');
    std::vector<std::string> words = base::split(text, ',');
    std::ranges::sort(words, std::greater(), &std::string::size);
    return words;
}

bool has_hex_prefix(std::string_view text) {
    return text.starts_with("0x") || text.starts_with("0X");
}

std::string with_capital_hex_digits(std::string text) {
    for (char& c : text)
        if (c >= 'a' && c <= 'f') c = static_cast<char>(c - 'a' + 'A');
    return text;
}

/// Coloured log lines and FIX messages are shown as hex, but all their text can be found in their bytes.
bool is_text_with_controls(std::string_view bytes) {
    return !bytes.empty() && (bytes[0] == '\x1b' || static_cast<base::Byte>(bytes[0]) >= ' ') &&
           base::is_utf8(bytes);
}

/// Converts "0x0A ff" to its two bytes. Returns an empty string for text that is not hexadecimal.
std::string bytes_of_hex_search(std::string_view text) {
    std::string digits = base::lower_case(text.substr(has_hex_prefix(text) ? 2 : 0));
    std::erase(digits, ' ');
    if (digits.size() % 2 != 0 || digits.find_first_not_of("0123456789abcdef") != std::string::npos)
        return {};

    std::string bytes;
    for (std::size_t at = 0; at < digits.size(); at += 2)
        bytes += static_cast<char>(std::stoi(digits.substr(at, 2), nullptr, 16));
    return bytes;
}

std::vector<TextRange> find_regex_matches(const RE2& regex, std::string_view text, std::size_t limit) {
    // Each search can read the rest of the text, so their number is limited by its size.
    constexpr std::size_t max_searched_bytes = 16 << 20;
    std::size_t searches_left = std::min(limit, 1 + max_searched_bytes / (text.size() + 1));

    std::vector<TextRange> ranges;
    re2::StringPiece found;
    for (std::size_t from = 0; from < text.size() && searches_left > 0; --searches_left) {
        if (!regex.Match({text.data(), text.size()}, from, text.size(), RE2::UNANCHORED, &found, 1)) break;

        const auto at = static_cast<std::size_t>(found.data() - text.data());
        if (!found.empty()) ranges.push_back({at, found.size()});
        from = at + std::max<std::size_t>(found.size(), 1);
    }
    return ranges;
}

} // namespace

TextSearch::TextSearch(std::string_view text, Decoder key, Decoder value)
    : key_(std::move(key)), value_(std::move(value)), asks_for_hex_(has_hex_prefix(text)),
      hex_bytes_(bytes_of_hex_search(text)) {
    if (text.empty()) return;

    ignores_case_ = !base::has_capital_letter(normalized(text, {.unescape = true}));
    ignores_spacing_ = text.find_first_of(json_punctuation) != std::string_view::npos;
    if (ignores_spacing_) text = base::trimmed(text);

    for (const bool unescape : {false, true}) {
        std::string spelling = normalized(text, {.unescape = unescape, .lower_case = ignores_case_});
        if (ignores_spacing_) remove_json_spacing(spelling);
        if (spellings_.empty() || spellings_[0] != spelling) spellings_.push_back(std::move(spelling));
    }
    if (ignores_spacing_ && spellings_.size() == 1) words_ = words_between_punctuation(spellings_[0]);
}

std::optional<TextSearch> TextSearch::for_regex(const std::string& pattern) {
    // RE2 expands repetitions and Unicode classes while it parses, before its memory limit applies.
    constexpr std::size_t max_pattern_bytes = 1000;
    if (pattern.size() > max_pattern_bytes) return {};

    RE2::Options options;
    options.set_log_errors(false);
    options.set_never_capture(true);
    options.set_max_mem(1 << 20);

    TextSearch search;
    search.asks_for_hex_ = pattern.find("0x") != std::string::npos;
    search.regex_ = std::make_shared<const RE2>(pattern, options);
    if (!search.regex_->ok()) return {};
    return search;
}

bool TextSearch::is_in(std::string_view text) const {
    if (regex_) return RE2::PartialMatch({text.data(), text.size()}, *regex_);
    if (empty()) return true;
    if (2 * text.size() < spellings_.back().size()) return false; // Normalizing never doubles the size.

    std::string normal = normalized(text, {.unescape = starts_like_json(text), .lower_case = ignores_case_});
    const auto has = [&](std::string_view part) { return has_substring(normal, part); };
    if (!std::ranges::all_of(words_, has)) return false;

    if (ignores_spacing_) remove_json_spacing(normal);
    return std::ranges::any_of(spellings_, has);
}

bool TextSearch::is_in(const Decoded& decoded, base::Bytes bytes) const {
    if (decoded.format == Format::uuid)
        return is_in(decoded.text) || is_in(with_capital_hex_digits(decoded.text));

    const std::string_view raw = base::as_text(bytes);
    if (decoded.format != Format::hex) return is_in(decoded.text) || (decoded.cut && is_in(raw));

    // A hex dump shows the digits and the characters. Bare digits that the schema would hide are no match.
    if (is_in(raw) || ((asks_for_hex_ || regex_) && is_in(decoded.text))) return true;
    return !hex_bytes_.empty() && (asks_for_hex_ || !decoded.is_undecodable_frame()) &&
           has_substring(raw, hex_bytes_);
}

bool TextSearch::may_be_hidden_in(const Decoded& decoded, base::Bytes bytes) const {
    if (decoded.cut || decoded.is_undecodable_frame() || decoded.has_failed_conversion()) return true;
    return !decoded.tried.empty() && !asks_for_hex_ && !is_text_with_controls(base::as_text(bytes));
}

bool TextSearch::is_in_payload(const RecordFields& record, RecordPart part,
                               std::optional<Decoded>* undecodable) const {
    const auto& bytes = record.payload(part);
    if (!bytes) return false;

    // Most records are text, which needs no decoder.
    const Decoder& decoder = part == RecordPart::key ? key_ : value_;
    if (decoder.accepts_text() && is_readable(*bytes) && !find_schema_header(record.headers, part))
        return is_in(base::as_text(*bytes));

    std::optional<Decoded> decoded = record.decode(part, decoder);
    if (is_in(*decoded, *bytes)) return true;

    // A short binary key is usually an ID or a hash, which must not fail every search of the values.
    constexpr std::size_t max_id_bytes = 32;
    const bool is_id = part == RecordPart::key && bytes->size() <= max_id_bytes &&
                       !decoded->is_undecodable_frame() && !decoded->has_failed_conversion();
    if (undecodable && !is_id && may_be_hidden_in(*decoded, *bytes)) *undecodable = std::move(decoded);
    return false;
}

bool TextSearch::matches(const RecordFields& record, std::optional<Decoded>* undecodable) const {
    if (empty() || is_in_payload(record, RecordPart::key, undecodable) ||
        is_in_payload(record, RecordPart::value, undecodable))
        return true;

    for (const auto& [header_name, bytes] : record.headers) {
        if (is_in(header_name)) return true;
        if (!bytes) continue;
        if (is_readable(*bytes) ? is_in(base::as_text(*bytes)) : is_in(decode_header(*bytes), *bytes))
            return true;
    }
    return false;
}

std::vector<TextRange> TextSearch::find_all(std::string_view text, std::size_t limit) const {
    std::vector<TextRange> ranges;
    if (empty() || !is_in(text)) return ranges;
    if (regex_) return find_regex_matches(*regex_, text, limit);

    TextOrigins origins;
    std::string normal =
        normalized(text, {.unescape = starts_like_json(text), .lower_case = ignores_case_}, &origins);
    if (ignores_spacing_) remove_json_spacing(normal, &origins);

    const std::string& spelling =
        has_substring(normal, spellings_.front()) ? spellings_.front() : spellings_.back();
    for (std::size_t at = normal.find(spelling); at != std::string::npos && ranges.size() < limit;
         at = normal.find(spelling, at + spelling.size())) {
        const std::string_view found = text.substr(origins[at], origins[at + spelling.size()] - origins[at]);
        ranges.push_back({origins[at], (ignores_spacing_ ? base::trimmed(found) : found).size()});
    }
    return ranges;
}

bool is_displayed_as(const Decoded& decoded, std::string_view text) {
    if (decoded.cut) return false;
    if (decoded.text == text) return true;

    if (decoded.format == Format::hex || decoded.format == Format::uuid) {
        std::string digits = base::lower_case(text);
        std::erase(digits, ' ');
        return digits == decoded.text;
    }

    const bool is_json = starts_like_json(decoded.text);
    std::string shown = normalized(decoded.text, {.unescape = is_json});
    const bool is_string = is_json && shown.starts_with('"');
    if (is_string && decoded.json && shown == '"' + normalized(text) + '"') return true;

    std::string wanted = normalized(text, {.unescape = is_json});
    if (is_json && !is_string) {
        remove_json_spacing(shown);
        remove_json_spacing(wanted);
    }
    return shown == wanted;
}

KeySearch::KeySearch(std::string text, Decoder decoder)
    : text_(std::move(text)), decoder_(std::move(decoder)), search_(text_) {}

bool KeySearch::matches(const RecordFields& record, std::optional<Decoded>* undecodable) const {
    if (!record.key) return false;
    if (base::as_text(*record.key) == text_) return true;

    std::optional<Decoded> decoded = record.decode(RecordPart::key, decoder_);
    if (is_displayed_as(*decoded, text_)) return true;

    // Only bytes can equal a text that is binary itself.
    if (undecodable && search_.may_be_hidden_in(*decoded, *record.key) && is_readable(base::as_bytes(text_)))
        *undecodable = std::move(decoded);
    return false;
}

bool KeySearch::may_match(base::Bytes key, std::optional<base::Bytes> schema_header) const {
    if (parse_frame(key, schema_header)) return true;

    std::optional<Decoded> undecodable;
    return matches({.key = key}, &undecodable) || undecodable;
}

} // namespace serde
