// Converts edited text to bytes.

#include "base/text.h"
#include "serde/avro/scalars.h"
#include "serde/editing/editable_payload.h"
#include "serde/editing/json_text.h"
#include "serde/message_pack.h"
#include "serde/protobuf/protobuf_schema.h"
#include "serde/schema/registered_schema.h"
#include "serde/schema/utf8_json.h"

#include <cctype>
#include <fmt/format.h>

namespace serde {
namespace {

using EncodedBody = SchemaResult<std::vector<base::Byte>>;

EncodedBody body_from_text(std::string_view text) {
    return std::vector<base::Byte>(text.begin(), text.end());
}

EncodedBody body_from_hex(std::string_view text) {
    std::string digits;
    for (std::size_t at = text.starts_with("0x") ? 2 : 0; at < text.size(); ++at) {
        const auto c = static_cast<unsigned char>(text[at]);
        if (std::isxdigit(c))
            digits += text[at];
        else if (!std::isspace(c))
            return error_at(text, at, "expected a hexadecimal digit");
    }

    if (const auto bytes = avro::parse_hex(digits)) return body_from_text(*bytes);
    return error_at(text, text.size(), "each byte needs two hexadecimal digits");
}

EncodedBody body_from_uuid(std::string_view text) {
    if (const auto bytes = avro::parse_uuid(std::string(base::trimmed(text)))) return body_from_text(*bytes);
    return error_at(text, 0, "expected a UUID such as 123e4567-e89b-42d3-a456-426614174000");
}

template <class Number>
EncodedBody body_from_number(std::string_view text, std::endian order) {
    // The decoder puts "nan" and "inf" in quotes.
    std::string token(base::trimmed(text));
    if (token.size() > 2 && token.front() == '"' && token.back() == '"')
        token = token.substr(1, token.size() - 2);

    const auto value = avro::parse_number<Number>(token);
    if (!value) {
        using Limits = std::numeric_limits<Number>;
        return error_at(text, 0,
                        fmt::format("expected {} from {} to {}",
                                    Limits::is_integer ? "an integer" : "a number", +Limits::lowest(),
                                    +Limits::max()));
    }

    auto bytes = std::bit_cast<std::array<base::Byte, sizeof(Number)>>(*value);
    if (order != std::endian::native) std::ranges::reverse(bytes);
    return std::vector<base::Byte>(bytes.begin(), bytes.end());
}

EncodedBody body_without_schema(Format format, std::string_view text) {
    constexpr auto big = std::endian::big, little = std::endian::little;
    switch (format) {
    case Format::automatic:
    case Format::text:
        return body_from_text(text);
    case Format::hex:
        return body_from_hex(text);
    case Format::uuid:
        return body_from_uuid(text);
    case Format::int8:
        return body_from_number<std::int8_t>(text, big);
    case Format::int16:
    case Format::int16_le:
        return body_from_number<std::int16_t>(text, format == Format::int16 ? big : little);
    case Format::int32:
    case Format::int32_le:
        return body_from_number<std::int32_t>(text, format == Format::int32 ? big : little);
    case Format::int64:
    case Format::int64_le:
        return body_from_number<std::int64_t>(text, format == Format::int64 ? big : little);
    case Format::float32:
    case Format::float32_le:
        return body_from_number<float>(text, format == Format::float32 ? big : little);
    case Format::float64:
    case Format::float64_le:
        return body_from_number<double>(text, format == Format::float64 ? big : little);
    case Format::json:
    case Format::message_pack: {
        const auto json = parse_utf8_json(text);
        if (!json) return json.error();
        return format == Format::json ? body_from_text(text) : write_message_pack(*json);
    }
    case Format::avro:
    case Format::protobuf:
        return SchemaError{fmt::format("{} needs a schema", name(format))};
    case Format::cbor:
    case Format::protobuf_raw:
    case Format::gzip:
    case Format::zstd:
    case Format::encoding:
    case Format::command:
        break;
    }
    return SchemaError{fmt::format("the format {} can only be read", name(format))};
}

EncodedBody body_with_schema(const Schema& schema, MessageIndex message, std::string_view text) {
    EncodedBody body = schema.encode(text, message);
    if (!body || schema.type() != SchemaType::json) return body;

    // Unlike Schema::encode(), this keeps every escape.
    return body_from_text(format_json(text, JsonLayout::compact).value());
}

base::Error unusable_encoding(std::string message) {
    return {base::ErrorCategory::invalid_argument, std::move(message)};
}

} // namespace

base::Result<PayloadEncoder> PayloadEncoder::create(const PayloadEncoding& encoding) {
    PayloadEncoder encoder;
    encoder.format_ = encoding.format;
    encoder.frame_ = encoding.frame;

    if (encoding.schema) {
        auto parsed = parse_registered_schema(*encoding.schema);
        if (!parsed) return unusable_encoding("The schema is invalid: " + describe(parsed.error()));
        encoder.schema_ = std::move(*parsed);
    } else if (!encoding.schema_file.empty()) {
        const auto decoder = Decoder::from_spec(encoding.schema_file);
        if (!decoder) return decoder.error();
        encoder.schema_ = decoder->schema();
        encoder.message_ = decoder->message();
    }
    if (encoding.frame && !encoder.schema_ && encoding.format != Format::json) {
        return unusable_encoding(
            fmt::format("Schema {} is not available.", schema_id_text(encoding.frame->id)));
    }

    const auto* proto = dynamic_cast<const ProtobufSchema*>(encoder.schema_.get());
    if (proto && !encoding.message.empty()) {
        const auto found = proto->find_message(encoding.message);
        // A frame cannot name an imported message.
        if (!found || (encoding.frame && proto->path_of(*found).empty()))
            return unusable_encoding(fmt::format("The schema has no message {}.", encoding.message));
        encoder.message_ = *found;
        encoder.message_path_ = encoding.message_path;
    }
    return encoder;
}

SchemaResult<FramedPayload> PayloadEncoder::encode(std::string_view text) const {
    const Schema& schema = schema_ ? *schema_ : any_json_schema();
    EncodedBody body =
        schema_ || frame_ ? body_with_schema(schema, message_, text) : body_without_schema(format_, text);
    if (const auto quoted = body || !schema_ ? std::nullopt : quote_bare_string(schema, text)) {
        if (auto as_string = body_with_schema(schema, message_, *quoted)) body = std::move(as_string);
    }
    if (!body) return body.error();

    if (!frame_) return FramedPayload{std::move(*body)};
    return write_frame(*frame_, schema, {*body, message_, message_path_});
}

} // namespace serde
