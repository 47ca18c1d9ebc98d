#include "app/ctl/records/record_text.h"
#include "app/ctl/quantities.h"
#include "base/base64.h"
#include "base/json/literals.h"
#include "base/utf8.h"
#include "serde/export_checksum.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <fmt/format.h>

namespace ctl {

using base::Error;
using base::ErrorCategory;

namespace {

constexpr std::string_view format_specifiers = "sSkKhtpoTD%";

bool is_utf8(std::string_view text) {
    while (!text.empty()) {
        const std::size_t before = text.size();
        constexpr std::size_t replacement_size = 3; // A real U+FFFD; an invalid sequence consumes 1 byte.
        if (base::take_utf8(text) == base::replacement_character && before - text.size() != replacement_size)
            return false;
    }
    return true;
}

std::string_view buffer_as_text(const std::optional<base::Buffer>& buffer) {
    return buffer ? base::as_text(buffer->bytes()) : std::string_view();
}

/// Returns the decoded text if there is one, or else the raw bytes.
std::string_view text_of(const std::optional<base::Buffer>& buffer,
                         const std::optional<serde::Decoded>& read) {
    return buffer && read ? std::string_view(read->text) : buffer_as_text(buffer);
}

void append_bytes(std::string& out, const std::optional<base::Bytes>& bytes) {
    if (!bytes) {
        out += "null";
    } else if (is_utf8(base::as_text(*bytes))) {
        base::append_json_text(out, base::as_text(*bytes));
    } else {
        out += "{\"base64\":\"" + base::to_base64(*bytes) + "\"}";
    }
}

void append_key_or_value_json(std::string& out, std::string_view name,
                              const std::optional<base::Buffer>& buffer,
                              const std::optional<serde::Decoded>& read) {
    const bool was_read = buffer && read && read->tried.empty();
    if (!was_read) return append_bytes(out, buffer ? std::optional(buffer->bytes()) : std::nullopt);

    const std::size_t start = out.size();
    if (read->tree()) {
        std::ranges::replace_copy_if(
            read->text, std::back_inserter(out), [](char c) { return c == '\n' || c == '\r'; }, ' ');
    } else {
        base::append_json_text(out, read->text);
    }

    const bool is_verbatim =
        !read->frame && (read->format == serde::Format::text || read->format == serde::Format::json);
    if (is_verbatim) return;

    const std::string checksum = serde::export_checksum(std::string_view(out).substr(start), buffer->bytes());
    out += fmt::format(R"(,"{0}Base64":"{1}","{0}Checksum":"{2}")", name, base::to_base64(buffer->bytes()),
                       checksum);
}

std::string headers_text(const client::ScanRecord& record) {
    std::string out;
    for (const client::RecordHeader& header : record.headers) {
        out += (out.empty() ? "" : ",") + header.key + '=';
        if (header.value) out += base::as_text(*header.value);
    }
    return out;
}

/// Consumes an escape sequence from `text`, which starts after the backslash.
std::optional<char> consume_escape_sequence(std::string_view& text) {
    if (text.empty()) return {};

    const char kind = text.front();
    text.remove_prefix(1);

    constexpr std::string_view names = "ntr0\\", meanings("\n\t\r\0\\", 5);
    if (const auto at = names.find(kind); at != std::string_view::npos) return meanings[at];
    if (kind != 'x' || text.size() < 2) return {};

    unsigned value = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + 2, value, 16);
    if (error != std::errc{} || end != text.data() + 2) return {};

    text.remove_prefix(2);
    return static_cast<char>(value);
}

} // namespace

std::vector<base::Byte> to_byte_vector(std::string_view text) {
    const base::Bytes bytes = base::as_bytes(text);
    return {bytes.begin(), bytes.end()};
}

base::Result<RecordFormat> RecordFormat::parse(std::string_view text) {
    RecordFormat format;
    Part part;

    while (!text.empty()) {
        const char c = text.front();
        text.remove_prefix(1);

        if (c == '\\') {
            const auto meant = consume_escape_sequence(text);
            if (!meant) {
                return Error(ErrorCategory::invalid_argument,
                             "--format supports \\n, \\t, \\r, \\0, \\\\ and \\xHH.");
            }
            part.text += *meant;
        } else if (c != '%') {
            part.text += c;
        } else if (text.empty() || format_specifiers.find(text.front()) == std::string_view::npos) {
            return Error(ErrorCategory::invalid_argument,
                         "--format supports %s value, %k key, %h headers, %t topic, %p partition, %o offset, "
                         "%T time in ms, %D time, %S and %K sizes, and %%.");
        } else {
            part.letter = text.front();
            text.remove_prefix(1);
            format.parts_.push_back(std::exchange(part, {}));
        }
    }

    format.parts_.push_back(std::move(part));
    return format;
}

void RecordFormat::append(std::string& out, std::string_view topic, const client::ScanRecord& record,
                          const DecodedKeyValue& read) const {
    const auto size = [](const std::optional<base::Buffer>& buffer) {
        return buffer ? std::to_string(buffer->size()) : std::string("-1"); // kcat prints -1 for null.
    };

    for (const Part& part : parts_) {
        out += part.text;
        switch (part.letter) {
        case 's':
            out += text_of(record.value, read.value);
            break;
        case 'S':
            out += size(record.value);
            break;
        case 'k':
            out += text_of(record.key, read.key);
            break;
        case 'K':
            out += size(record.key);
            break;
        case 'h':
            out += headers_text(record);
            break;
        case 't':
            out += topic;
            break;
        case 'p':
            out += std::to_string(record.partition);
            break;
        case 'o':
            out += std::to_string(record.offset);
            break;
        case 'T':
            out += std::to_string(record.timestamp_ms);
            break;
        case 'D':
            out += time_text(record.timestamp_ms);
            break;
        case '%':
            out += '%';
            break;
        default:
            break;
        }
    }
}

void append_json(std::string& out, std::string_view topic, const client::ScanRecord& record,
                 const DecodedKeyValue& read) {
    out += "{\"topic\":";
    base::append_json_text(out, topic);
    out += fmt::format(",\"partition\":{},\"offset\":{},\"timestamp\":{},\"key\":", record.partition,
                       record.offset, record.timestamp_ms);
    append_key_or_value_json(out, "key", record.key, read.key);
    out += ",\"value\":";
    append_key_or_value_json(out, "value", record.value, read.value);

    out += ",\"headers\":[";
    for (const client::RecordHeader& header : record.headers) {
        out += &header == &record.headers.front() ? "[" : ",[";
        base::append_json_text(out, header.key);
        out += ',';
        append_bytes(out, header.value ? std::optional<base::Bytes>(*header.value) : std::nullopt);
        out += ']';
    }

    out += "]}\n";
}

} // namespace ctl
