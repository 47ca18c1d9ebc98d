#include "serde/files/exported_record.h"

#include "base/base64.h"
#include "base/json/literals.h"
#include "base/text.h"
#include "base/text_scan.h"
#include "base/times.h"
#include "serde/editing/editable_payload.h"
#include "serde/export_checksum.h"
#include "serde/files/schema_reference.h"
#include "serde/json_writer.h"

#include <algorithm>
#include <fmt/format.h>

namespace serde {
namespace {

void append_decimal_number(std::string& out, std::int64_t number) {
    const fmt::format_int digits(number);
    out.append(digits.data(), digits.size());
}

/// An editor may drop a byte order mark.
bool starts_with_mark(base::Bytes bytes) {
    return base::as_text(bytes).starts_with("\xef\xbb\xbf");
}

void append_exported_bytes(std::string& out, const std::optional<base::Bytes>& bytes) {
    if (!bytes) {
        out += "null";
    } else if (!starts_with_mark(*bytes) && base::is_utf8(base::as_text(*bytes))) {
        base::append_json_text(out, base::as_text(*bytes));
    } else {
        out.append(R"({"base64":")").append(base::to_base64(*bytes)).append("\"}");
    }
}

/// The headers are pairs, because names can repeat.
void append_exported_headers(std::string& out, const RecordFields& record) {
    out += '[';
    for (const auto& [name, bytes] : record.headers) {
        out += out.back() == '[' ? "[" : ",[";
        base::append_json_text(out, name);
        out += ',';
        append_exported_bytes(out, bytes);
        out += ']';
    }
    out += ']';
}

/// Whether an import that takes this JSON as it is written in a line gets all of it.
bool fits_in_line(std::string_view json) {
    return json != "null" && base::trimmed(json).size() == json.size() &&
           json.find('\n') == std::string_view::npos && json.find('\r') == std::string_view::npos;
}

/// A key or value. One that was decoded has its JSON, and its bytes only if the JSON does not give them.
class ExportedPayload {
public:
    ExportedPayload(const RecordFields& record, RecordPart part, const std::optional<Decoded>& decoded)
        : bytes_(record.payload(part)), part_(part == RecordPart::key ? "key" : "value") {
        if (!bytes_ || !decoded || !decoded->tried.empty() || decoded->cut) return;

        json_ = decoded->text;
        const bool is_text = decoded->format == Format::text || decoded->format == Format::json;
        if (is_text && !decoded->frame && decoded->text == base::as_text(*bytes_)) {
            describe_text(*decoded);
            return;
        }

        if (!decoded->json && !is_json(*decoded)) {
            base::append_json_text(storage_, decoded->text);
            json_ = storage_;
        }

        if (decoded->conversion || is_read_only(decoded->format)) {
            keep_bytes();
            return;
        }

        const auto frame =
            decoded->frame ? parse_frame(*bytes_, find_schema_header(record.headers, part)) : std::nullopt;
        const bool is_exact = frame ? describe_frame(*frame, *decoded) : describe_format(*decoded);
        if (!is_exact) keep_bytes();
    }
    ExportedPayload(const ExportedPayload&) = delete;
    ExportedPayload& operator=(const ExportedPayload&) = delete;

    void append_members(std::string& out) const {
        const auto add_name = [&](std::string_view suffix) {
            out.append(",\"").append(part_).append(suffix);
        };

        add_name("\":");
        if (json_.empty()) return append_exported_bytes(out, bytes_);
        out += json_;

        if (schema_) {
            add_name("Schema\":\"");
            schema_->append_to(out);
            out += '"';
        }
        if (!checksum_.empty())
            out += fmt::format(R"(,"{0}Base64":"{1}","{0}Checksum":"{2}")", part_, base64_, checksum_);
    }

    /// Appends the content and its encoding.
    void append_cells(std::string& out) const {
        if (!bytes_) {
            out += ",null";
        } else if (schema_ || !checksum_.empty()) {
            out.append(csv_field(json_)).append(",decoded");
        } else if (is_readable(*bytes_) && !starts_with_mark(*bytes_)) {
            const std::string_view text = base::as_text(*bytes_);
            out.append(csv_field(text)).append(looks_like_formula(text) ? ",escaped" : ",text");
        } else {
            out.append(csv_field(base::to_base64(*bytes_))).append(",base64");
        }
    }

    void append_schema(std::string& out) const {
        if (schema_) schema_->append_to(out);
    }
    const std::string& base64() const { return base64_; }
    const std::string& checksum() const { return checksum_; }

private:
    /// Only a string can keep a byte order mark.
    static bool is_json(const Decoded& decoded) {
        const auto tree = decoded.tree();
        return tree && tree->text().size() == decoded.text.size();
    }

    /// JSON text on one line is embedded, so that tools can read its fields.
    void describe_text(const Decoded& decoded) {
        if (!fits_in_line(json_) || (!decoded.json && !is_json(decoded))) {
            json_ = {};
        } else if (json_.starts_with('"') || json_.find("\"base64\"") != std::string_view::npos) {
            schema_ = {Format::json}; // An import would otherwise unwrap it.
        }
    }

    /// These return whether the JSON and the reference give the same bytes.
    bool describe_format(const Decoded& decoded) {
        if (decoded.format == Format::json || !fits_in_line(json_)) return false;

        const auto encoded = PayloadEncoder::create({.format = decoded.format}).value().encode(decoded.text);
        if (!encoded || !std::ranges::equal(encoded->bytes, *bytes_)) return false;
        schema_ = {decoded.format};
        return true;
    }

    bool describe_frame(const Frame& frame, const Decoded& decoded) {
        if (!decoded.schema || !decoded.schema->schema) return false;

        const Schema& schema = *decoded.schema->schema;
        std::vector<base::Byte> inflated;
        const auto unframed = unframe(frame, schema, inflated);
        const auto* bare = std::get_if<BarePayload>(&unframed);
        if (bare == nullptr) return false;

        schema_ = {decoded.format, decoded.schema->checksum,
                   write_frame(frame, schema, {{}, bare->message, bare->message_path}).bytes};

        // The value of a JSON Schema is imported as it is written, with its spaces and escapes.
        if (schema.type() == SchemaType::json) {
            const std::string_view body = base::as_text(bare->bytes);
            if (!fits_in_line(body) || !base::is_utf8(body)) return false;
            json_ = storage_.assign(body);
            return std::ranges::equal(write_frame(frame, schema, *bare).bytes, *bytes_);
        }

        if (json_ == "null") return false; // It would be a tombstone.
        if (bare->message == 0 && decoded.encodes_to(*bytes_)) return true;

        const auto body = schema.encode(json_, bare->message);
        return body &&
               std::ranges::equal(
                   write_frame(frame, schema, {*body, bare->message, bare->message_path}).bytes, *bytes_);
    }

    void keep_bytes() {
        storage_ = std::string(json_);
        std::ranges::replace_if(storage_, [](char c) { return c == '\n' || c == '\r'; }, ' ');
        json_ = storage_;
        base64_ = base::to_base64(*bytes_);
        checksum_ = export_checksum(json_, *bytes_);
    }

    const std::optional<base::Bytes>& bytes_;
    std::string_view part_;
    std::string_view json_; ///< Empty unless it was decoded. It refers to the decoded text or to `storage_`.
    std::optional<ExportedSchema> schema_;
    std::string storage_, base64_, checksum_;
};

/// A JSON array of the record's schemas that the export does not have yet, or an empty text.
std::string new_schemas_json(const RecordWriter& writer, const RecordFields& record,
                             const DecodedKeyValue& decoded) {
    if (record.transaction != TransactionStatus::settled) return {}; // An import leaves the record out.

    std::string json;
    for (const auto* part : {&decoded.key, &decoded.value}) {
        const ResolvedSchema* found = *part ? (*part)->schema.get() : nullptr;
        if (found == nullptr || !found->schema || !writer.written_schemas.insert(found->checksum).second)
            continue;

        json += json.empty() ? '[' : ',';
        append_schema_source(json, found->source);
    }
    return json.empty() ? json : json + ']';
}

} // namespace

std::string csv_export_heading() {
    return std::string(csv_export_start) + "key,key_encoding,value,value_encoding,headers,key_base64,value_"
                                           "base64,key_checksum,value_checksum,"
                                           "key_schema,value_schema,transaction,schemas";
}

std::string_view transaction_mark(TransactionStatus status) {
    if (status == TransactionStatus::settled) return {};
    return status == TransactionStatus::aborted ? "aborted" : "open";
}

void append_json_export(std::string& out, const RecordWriter& writer, const RecordFields& record,
                        const DecodedKeyValue& decoded) {
    out += R"({"topic":)";
    base::append_json_text(out, writer.topic);
    out += R"(,"partition":)";
    append_decimal_number(out, record.partition);
    out += R"(,"offset":)";
    append_decimal_number(out, record.offset);
    out += R"(,"timestamp":)";
    append_decimal_number(out, record.timestamp_ms);
    if (record.transaction != TransactionStatus::settled)
        out += fmt::format(R"(,"transaction":"{}")", transaction_mark(record.transaction));

    ExportedPayload(record, RecordPart::key, decoded.key).append_members(out);
    ExportedPayload(record, RecordPart::value, decoded.value).append_members(out);
    out += R"(,"headers":)";
    append_exported_headers(out, record);
    if (const std::string schemas = new_schemas_json(writer, record, decoded); !schemas.empty())
        out.append(R"(,"schemas":)").append(schemas);
    out += '}';
}

void append_csv_export(std::string& out, const RecordWriter& writer, const RecordFields& record,
                       const DecodedKeyValue& decoded) {
    const ExportedPayload key(record, RecordPart::key, decoded.key);
    const ExportedPayload value(record, RecordPart::value, decoded.value);
    std::string headers;
    if (!record.headers.empty()) append_exported_headers(headers, record);

    out += fmt::format("{},{},{},{},", record.partition, record.offset, record.timestamp_ms,
                       record.timestamp_ms < 0 ? "" : base::iso_time(record.timestamp_ms));
    key.append_cells(out);
    out += ',';
    value.append_cells(out);
    out += fmt::format(",{},{},{},{},{},", csv_field(headers), csv_field(key.base64()),
                       csv_field(value.base64()), key.checksum(), value.checksum());
    key.append_schema(out);
    out += ',';
    value.append_schema(out);
    out.append(",").append(transaction_mark(record.transaction));
    out.append(",").append(csv_field(new_schemas_json(writer, record, decoded)));
}

} // namespace serde
