#include "serde/editing/editable_payload.h"

#include "base/utf8.h"
#include "serde/editing/json_text.h"
#include "serde/message_pack.h"
#include "serde/protobuf/protobuf_schema.h"

#include <fmt/format.h>

namespace serde {
namespace {

EditablePayload editable_hex(base::Bytes bytes, std::string_view reason) {
    EditablePayload editable{.text = hex_of(bytes).substr(2), .encoding = {.format = Format::hex}};
    if (!reason.empty()) editable.notice = fmt::format("Shown as hex, because {}.", reason);
    return editable;
}

std::string why_undecodable(const Decoded& decoded) {
    if (decoded.tried.empty()) return {};
    if (decoded.is_undecodable_frame() && decoded.tried.front().problem.why == Why::no_schema) {
        const bool has_cause = decoded.schema && !decoded.schema->error.empty();
        return "its schema is not available" + (has_cause ? " (" + decoded.schema->error + ")" : "");
    }
    return fmt::format("it cannot be read as {}: {}", name(decoded.tried.front().format),
                       phrase(decoded.tried.front()));
}

/// A payload's JSON, and what that JSON does not preserve.
struct CheckedJson {
    std::string text;
    std::string_view loss;

    std::string loss_clause() const { return fmt::format("editing it as JSON would change {}", loss); }
};

/// Reads MessagePack if `schema` is null.
CheckedJson decode_for_editing(const Schema* schema, BarePayload payload) {
    ByteReader in(payload.bytes);
    JsonWriter out(Decoder::max_text_bytes, JsonWriter::Purpose::editing);
    if (schema)
        schema->decode(in, out, payload.message);
    else
        read_message_pack(in, out);
    return {out.take(), out.loss()};
}

CheckedJson check_binary(const Schema* schema, BarePayload payload) {
    CheckedJson json = decode_for_editing(schema, payload);
    if (!schema || !json.loss.empty()) return json;

    // If the text cannot be encoded, the user sees that error and can correct it.
    const auto encoded = schema->encode(json.text, payload.message);
    if (encoded && decode_for_editing(schema, {*encoded, payload.message}).text != json.text)
        json.loss = "a value whose JSON form is ambiguous";
    return json;
}

/// The displayed text has U+FFFD for the escape of an unpaired surrogate, so the original text is used then.
CheckedJson check_framed_json(std::string displayed, base::Bytes body) {
    if (displayed.find("\uFFFD") == std::string::npos) return {std::move(displayed)};

    CheckedJson json{base::as_utf8(base::as_text(body))};
    if (json.text != base::as_text(body)) json.loss = "a string that is not UTF-8";
    return json;
}

/// Returns the schema of a decoded payload, or null, and describes it in `encoding`.
SchemaPtr describe_schema(PayloadEncoding& encoding, const Decoded& decoded, const Decoder& decoder,
                          const DecodeContext& context) {
    if (decoder.schema()) {
        encoding.schema_file = decoder.spec();
        return decoder.schema();
    }

    // The JSON decoder reads a frame without looking it up.
    ResolvedSchemaPtr found = decoded.schema;
    if (!found && decoded.frame && context.schemas)
        found = context.schemas->find(decoded.frame->id, context.part);
    if (!found || !found->schema) return {};
    if (decoded.format == Format::json && found->schema->type() != SchemaType::json) return {};

    encoding.schema = found->source;
    encoding.subject = found->subject;
    encoding.version = found->version;
    return found->schema;
}

/// A large value stays on one line, because each line of an editor takes time and memory.
std::string indent_if_small(std::string json) {
    constexpr std::size_t max_indented_bytes = 256 << 10;
    if (json.size() > max_indented_bytes) return json;

    auto indented = format_json(json, JsonLayout::indented);
    return indented ? std::move(*indented) : std::move(json);
}

} // namespace

EditablePayload make_editable(base::Bytes bytes, const Decoder& decoder, const DecodeContext& context) {
    Decoded decoded = decoder.decode(bytes, context);
    if (decoded.format == Format::hex) return editable_hex(bytes, why_undecodable(decoded));
    if (decoded.cut) return editable_hex(bytes, "its text would be too long");

    // Text that equals its bytes, such as ASCII in Latin-1, would still be encoded as UTF-8 after an edit.
    if (const Format outer = decoded.conversion.value_or(decoded.format); is_read_only(outer)) {
        const std::string_view format = outer == Format::encoding ? decoder.spec() : name(outer);
        return editable_hex(bytes, fmt::format("the format {} can be read but not written", format));
    }

    PayloadEncoding encoding{.format = decoded.format, .frame = decoded.frame};
    const SchemaPtr schema = describe_schema(encoding, decoded, decoder, context);
    if (!schema && !decoded.frame && decoded.format != Format::message_pack)
        return {std::move(decoded.text), std::move(encoding)};

    // The decoder has already read this frame, so it is valid.
    std::vector<base::Byte> storage;
    BarePayload payload{bytes, decoder.message()};
    if (decoded.frame) {
        const Frame frame = parse_frame(bytes, context.schema_header).value();
        payload = std::get<BarePayload>(unframe(frame, schema ? *schema : any_json_schema(), storage));
    }
    if (decoded.format == Format::protobuf) {
        encoding.message = static_cast<const ProtobufSchema&>(*schema).message_names().at(payload.message);
        encoding.message_path.assign(payload.message_path.begin(), payload.message_path.end());
    }

    CheckedJson json = decoded.format == Format::json
                           ? check_framed_json(std::move(decoded.text), payload.bytes)
                           : check_binary(schema.get(), payload);
    if (!json.loss.empty()) return editable_hex(bytes, json.loss_clause());

    EditablePayload editable{indent_if_small(std::move(json.text)), std::move(encoding)};
    if (decoded.frame && !schema) {
        editable.notice = fmt::format("Schema {} is not available, so only the JSON syntax is checked.",
                                      schema_id_text(decoded.frame->id));
    }
    return editable;
}

base::Result<PayloadEncoder> PayloadEncoder::for_edit_of(const Frame& frame, SchemaPtr schema) {
    std::vector<base::Byte> storage;
    const BarePayload payload = std::get<BarePayload>(unframe(frame, *schema, storage));
    const CheckedJson json = schema->type() == SchemaType::json
                                 ? check_framed_json(decode_frame(frame, *schema).text, payload.bytes)
                                 : check_binary(schema.get(), payload);
    if (!json.loss.empty()) return base::Error(base::ErrorCategory::invalid_argument, json.loss_clause());

    PayloadEncoder encoder;
    encoder.frame_ = frame;
    encoder.schema_ = std::move(schema);
    encoder.message_ = payload.message;
    encoder.message_path_.assign(payload.message_path.begin(), payload.message_path.end());
    return encoder;
}

} // namespace serde
