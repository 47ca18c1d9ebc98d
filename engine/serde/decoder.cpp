#include "serde/decoder.h"

#include "base/text_decoder.h"
#include "base/text_scan.h"
#include "serde/avro/operations.h"
#include "serde/byte_reader.h"
#include "serde/cbor.h"
#include "serde/compression.h"
#include "serde/json_writer.h"
#include "serde/message_pack.h"
#include "serde/protobuf/wire_format.h"

#include <cmath>
#include <fmt/format.h>

namespace serde {
namespace {

using base::Bytes;

/// Returns at most `limit` leading bytes, without splitting a UTF-8 character.
Bytes utf8_prefix(Bytes bytes, std::size_t limit) {
    if (bytes.size() <= limit) return bytes;
    std::size_t end = limit;
    while (end > 0 && limit - end < 3 && (bytes[end] & 0xc0U) == 0x80U) --end;
    return bytes.first(end);
}

Decoded failure(Format format, const Problem& problem, std::string detail = {}) {
    Decoded decoded;
    decoded.tried.push_back({format, problem, std::move(detail)});
    return decoded;
}

Decoded make_decoded(Format format, std::string text, bool cut = false) {
    Decoded decoded;
    decoded.format = format;
    decoded.text = std::move(text);
    decoded.cut = cut;
    return decoded;
}

/// Returns the offset of the first invalid UTF-8 byte.
std::optional<std::size_t> not_text(Bytes bytes) {
    const std::size_t size = base::valid_utf8_size(base::as_text(bytes));
    return size < bytes.size() ? std::optional(size) : std::nullopt;
}

Decoded as_text(Format format, Bytes bytes, std::size_t limit) {
    const Bytes head = utf8_prefix(bytes, limit);
    if (const auto at = not_text(head)) return failure(format, {Why::not_text, *at});

    if (format == Format::json && head.size() == bytes.size()) {
        const auto tree = JsonTree::parse(std::string(base::as_text(bytes)));
        if (const auto* problem = std::get_if<Problem>(&tree)) return failure(format, *problem);
    }

    Decoded decoded = make_decoded(format, std::string(base::as_text(head)), head.size() < bytes.size());
    decoded.json = format == Format::json;
    return decoded;
}

Decoded as_converted_text(Format conversion, std::string_view text, std::size_t limit) {
    Decoded decoded = as_text(Format::text, base::as_bytes(text), limit);
    if (!decoded.tried.empty()) return failure(conversion, {Why::not_text}, "the output is not valid UTF-8");
    decoded.conversion = conversion;
    return decoded;
}

Decoded decode_in_encoding(const std::string& encoding, Bytes bytes, std::size_t limit) {
    const auto text = base::decode_text(base::as_text(bytes), encoding);
    if (!text) return failure(Format::encoding, {Why::not_text}, "it is not text in " + encoding);
    return as_converted_text(Format::encoding, *text, limit);
}

Decoded decode_with_command(const DecoderCommand& command, Bytes bytes, std::size_t limit) {
    if (bytes.empty()) return {};
    if (!command) return failure(Format::command, {Why::unexpected}, "this program has no decoder command");

    const auto text = command(bytes);
    if (!text) return failure(Format::command, {Why::unexpected}, text.error().detail);
    return as_converted_text(Format::command, *text, limit);
}

Decoded decode_as_uuid(Bytes bytes) {
    if (bytes.size() != 16) return failure(Format::uuid, {Why::wrong_size, 0});
    std::string text = hex_of(bytes).substr(2);
    for (const std::size_t dash : {20U, 16U, 12U, 8U}) text.insert(dash, 1, '-');
    return make_decoded(Format::uuid, std::move(text));
}

template <class Number>
Decoded decode_as_number(Format format, Bytes bytes, std::endian order) {
    if (bytes.size() != sizeof(Number)) return failure(format, {Why::wrong_size, 0});

    const auto value = ByteReader::number_of<Number>(bytes, order);
    JsonWriter out(64);
    if constexpr (std::is_integral_v<Number>)
        out.integer(value);
    else
        out.number(value);

    Decoded decoded = make_decoded(format, out.take());
    decoded.json = true;
    return decoded;
}

/// Decodes the bytes with `read`. Fails if bytes remain after the first value.
template <class Read>
Decoded decode_structured(Format format, Bytes bytes, std::size_t limit, Read read) {
    ByteReader in(bytes);

    // Five bytes of Avro can announce billions of nulls, so the text is also limited by the size of the
    // input.
    constexpr std::size_t min_limit = 1 << 20, max_expansion = 1024;
    JsonWriter out(std::min(limit, min_limit + max_expansion * bytes.size()));
    read(in, out);

    const bool cut = out.full();
    if (!cut && in.left() > 0) in.fail(Why::trailing);
    if (!cut && !in.ok()) return failure(format, *in.problem());

    const bool is_reversible = out.is_reversible();
    Decoded decoded = make_decoded(format, out.take(), cut);
    decoded.json = !cut;
    decoded.is_reversible = is_reversible;
    return decoded;
}

Format format_of_schema(const Schema& schema) {
    if (schema.type() == SchemaType::json) return Format::json;
    return schema.type() == SchemaType::avro ? Format::avro : Format::protobuf;
}

Decoded decode_bare(const Schema& schema, BarePayload payload, std::size_t limit,
                    const MemberSet* members = nullptr) {
    return decode_structured(format_of_schema(schema), payload.bytes, limit,
                             [&](ByteReader& in, JsonWriter& out) {
                                 out.set_needed_members(members);
                                 schema.decode(in, out, payload.message);
                             });
}

/// The output of a JSON Schema serializer can be read without its schema.
Decoded decode_json_frame(const Frame& frame, std::size_t limit) {
    return decode_frame(frame, any_json_schema(), limit);
}

/// Skips the indexes that select a message of the schema, which a frame has before the fields.
Decoded decode_raw_protobuf_frame(const Frame& frame, std::size_t limit) {
    const auto read = [&](ByteReader& in, JsonWriter& out) {
        if (frame.framing == Framing::glue) in.varint();
        if (frame.framing == Framing::confluent)
            for (std::int64_t count = in.zigzag(); count > 0 && in.ok(); --count) in.varint();
        protobuf::read_raw_message(in, out);
    };

    const bool is_supported = !frame.compressed && frame.framing != Framing::avro_single_object;
    Decoded decoded = is_supported ? decode_structured(Format::protobuf_raw, frame.body, limit, read)
                                   : failure(Format::protobuf_raw, {Why::no_schema});
    decoded.frame = frame;
    return decoded;
}

Decoded hex_dump(Bytes bytes, std::size_t limit) {
    const Bytes head = bytes.first(std::min({bytes.size(), limit, Decoder::max_text_bytes / 2}));
    return make_decoded(Format::hex, hex_of(head), head.size() < bytes.size());
}

Decoded with_hex_fallback(Decoded failed, Bytes bytes, std::size_t limit) {
    Decoded hex = hex_dump(bytes, limit);
    hex.tried = std::move(failed.tried);
    hex.frame = failed.frame;
    hex.schema = std::move(failed.schema);
    return hex;
}

bool has_magnitude_between(double value, double lower, double upper) {
    return std::isfinite(value) && std::abs(value) >= lower && std::abs(value) < upper;
}

/// Guesses a numeric format. Typical integers are small, so their top byte is 0x00 or 0xff.
std::optional<Format> guess_number_format(Bytes bytes) {
    const auto small = [&](std::size_t highest) { return bytes[highest] == 0 || bytes[highest] == 0xff; };

    if (bytes.size() == 4) {
        if (small(0)) return Format::int32;
        if (has_magnitude_between(ByteReader::number_of<float>(bytes, std::endian::big), 1e-4, 1e9))
            return Format::float32;
        if (small(3)) return Format::int32_le;
    }

    if (bytes.size() == 8) {
        if (small(0) && bytes[1] == bytes[0]) return Format::int64;
        if (has_magnitude_between(ByteReader::number_of<double>(bytes, std::endian::big), 1e-9, 1e15))
            return Format::float64;
        if (small(7) && bytes[6] == bytes[7]) return Format::int64_le;
    }
    return {};
}

bool is_uuid(Bytes bytes) {
    return bytes.size() == 16 && bytes[6] >> 4U >= 1 && bytes[6] >> 4U <= 8 && bytes[8] >> 6U == 2;
}

} // namespace

Decoded Decoder::decode_as(Format format, Bytes bytes, std::size_t limit) const {
    constexpr auto big = std::endian::big, little = std::endian::little;
    switch (format) {
    case Format::automatic:
        return auto_detect(bytes, limit);
    case Format::text:
    case Format::json:
        return as_text(format, bytes, limit);
    case Format::hex:
        return hex_dump(bytes, limit);
    case Format::uuid:
        return decode_as_uuid(bytes);
    case Format::int8:
        return decode_as_number<std::int8_t>(format, bytes, big);
    case Format::int16:
        return decode_as_number<std::int16_t>(format, bytes, big);
    case Format::int32:
        return decode_as_number<std::int32_t>(format, bytes, big);
    case Format::int64:
        return decode_as_number<std::int64_t>(format, bytes, big);
    case Format::float32:
        return decode_as_number<float>(format, bytes, big);
    case Format::float64:
        return decode_as_number<double>(format, bytes, big);
    case Format::int16_le:
        return decode_as_number<std::int16_t>(format, bytes, little);
    case Format::int32_le:
        return decode_as_number<std::int32_t>(format, bytes, little);
    case Format::int64_le:
        return decode_as_number<std::int64_t>(format, bytes, little);
    case Format::float32_le:
        return decode_as_number<float>(format, bytes, little);
    case Format::float64_le:
        return decode_as_number<double>(format, bytes, little);
    case Format::message_pack:
        return decode_structured(format, bytes, limit,
                                 [](ByteReader& in, JsonWriter& out) { read_message_pack(in, out); });
    case Format::avro:
    case Format::protobuf:
        return schema_ ? decode_bare(*schema_, {bytes, message_}, limit)
                       : failure(format, {Why::no_schema, 0});
    case Format::cbor:
        return decode_structured(format, bytes, limit,
                                 [](ByteReader& in, JsonWriter& out) { read_cbor(in, out); });
    case Format::protobuf_raw:
        return decode_structured(format, bytes, limit, protobuf::read_raw_message);
    case Format::gzip:
    case Format::zstd:
        return failure(format, {Why::unexpected, 0}); // decode() handles a valid stream.
    case Format::encoding:
        return decode_in_encoding(spec_, bytes, limit);
    case Format::command:
        return decode_with_command(command_, bytes, limit);
    }
    return {};
}

Decoded Decoder::auto_detect(Bytes bytes, std::size_t limit) const {
    const Bytes head = utf8_prefix(bytes, limit);
    if (is_readable(head))
        return make_decoded(Format::text, std::string(base::as_text(head)), head.size() < bytes.size());
    if (is_uuid(bytes)) return decode_as_uuid(bytes);
    if (const auto number = guess_number_format(bytes)) return decode_as(*number, bytes, limit);

    // To MessagePack, the start of a CBOR map is a lone string. A CBOR array could be its map or array,
    // though.
    const bool may_be_number = bytes.size() == 4 || bytes.size() == 8;
    if (!may_be_number && starts_like_cbor(bytes))
        if (Decoded cbor = decode_as(Format::cbor, bytes, limit); cbor.tried.empty()) return cbor;

    Decoded decoded;
    decoded.tried.push_back({Format::text, {Why::not_text, not_text(head).value_or(0)}});

    // Auto-detect MessagePack only for arrays and maps. A lone scalar is too ambiguous.
    const bool list_or_map = (bytes[0] >= 0x80 && bytes[0] < 0xa0) || bytes[0] >= 0xdc;
    Decoded packed = decode_as(Format::message_pack, bytes, limit);
    if (packed.tried.empty() && list_or_map && bytes[0] < 0xe0) return packed;

    if (packed.tried.empty()) packed.tried.push_back({Format::message_pack, {Why::unexpected, 0}});
    decoded.tried.push_back(packed.tried.front());
    return decoded;
}

Decoded decode_frame(const Frame& frame, const Schema& schema, std::size_t limit, const MemberSet* members) {
    std::vector<base::Byte> storage;
    const auto payload = unframe(frame, schema, storage);
    const auto* problem = std::get_if<Problem>(&payload);
    Decoded decoded = problem ? failure(format_of_schema(schema), *problem)
                              : decode_bare(schema, std::get<BarePayload>(payload), limit, members);
    decoded.frame = frame;
    return decoded;
}

std::optional<Decoded> Decoder::decode_framed(const Frame& frame, const DecodeContext& context,
                                              std::size_t limit) const {
    if (schema_) return decode_frame(frame, *schema_, limit, context.members);
    if (format_ == Format::json) return decode_json_frame(frame, limit);
    if (format_ == Format::protobuf_raw) return decode_raw_protobuf_frame(frame, limit);
    if (format_ != Format::automatic) return {};

    ResolvedSchemaPtr found = context.schemas ? context.schemas->find(frame.id, context.part) : nullptr;
    const bool has_schema = found && found->schema;
    Decoded decoded =
        has_schema ? decode_frame(frame, *found->schema, limit, frame.doubtful ? nullptr : context.members)
                   : decode_json_frame(frame, limit);
    if (!has_schema && !decoded.text.starts_with('{') && !decoded.text.starts_with('['))
        decoded.tried = {{Format::avro, {Why::no_schema, 0}}};
    decoded.schema = std::move(found);
    return decoded;
}

Decoded Decoder::decode(Bytes bytes, const DecodeContext& context, std::size_t limit) const {
    const auto compression = detect_compression(bytes);
    if (!compression || format_ == Format::hex || format_ == Format::command)
        return decode_uncompressed(bytes, context, limit);

    const auto content = decompress_payload(*compression, bytes);
    if (!content) {
        // A number can start with the magic number too.
        Decoded plain = decode_uncompressed(bytes, context, limit);
        if (!plain.tried.empty()) plain.tried = {content.error()};
        return plain;
    }

    const Decoder automatic;
    const Decoder& inner = format_ == *compression ? automatic : *this;
    Decoded decoded = inner.decode_uncompressed(base::as_bytes(*content), context, limit);
    if (!decoded.tried.empty()) decoded = with_hex_fallback(std::move(decoded), bytes, limit);
    decoded.conversion = compression;
    return decoded;
}

Decoded Decoder::decode_uncompressed(Bytes bytes, const DecodeContext& context, std::size_t limit) const {
    const auto frame = parse_frame(bytes, context.schema_header);

    // The rest of a bare value that starts with 00 can also match the schema, with other field values.
    if (schema_ && frame && frame->doubtful)
        if (Decoded bare = decode_as(format_, bytes, limit); bare.tried.empty() && !bare.cut) return bare;

    std::optional<Decoded> framed = frame ? decode_framed(*frame, context, limit) : std::nullopt;
    if (framed && framed->tried.empty()) return std::move(*framed);

    // A number or a bare Avro value can start like a frame. A guess must not hide a likely frame, though.
    const bool may_be_bare = !framed || frame->doubtful ||
                             (format_ != Format::automatic && frame->framing != Framing::confluent_header);
    Decoded decoded = may_be_bare ? decode_as(format_, bytes, limit) : Decoded();
    if (may_be_bare && decoded.tried.empty()) return decoded;
    if (framed) decoded = std::move(*framed);
    return with_hex_fallback(std::move(decoded), bytes, limit);
}

std::optional<JsonTree> Decoded::tree() const {
    if (cut || format == Format::hex || format == Format::uuid) return {};
    auto parsed = JsonTree::parse(std::string(without_byte_order_mark(text)));
    if (auto* found = std::get_if<JsonTree>(&parsed)) return std::move(*found);
    return {};
}

bool Decoded::encodes_to(Bytes bytes) const {
    if (!json || conversion || !frame || !schema || !schema->schema || frame->compressed) return false;
    if (frame->framing != Framing::confluent && frame->framing != Framing::glue) return false;
    if (is_reversible) return true;

    const auto payload = schema->schema->encode(text, 0);
    return payload &&
           base::as_text(write_frame(*frame, *schema->schema, {*payload}).bytes) == base::as_text(bytes);
}

std::string phrase(const Decoded::FailedAttempt& attempt) {
    if (!attempt.detail.empty()) return attempt.detail;

    const bool is_protobuf = attempt.format == Format::protobuf || attempt.format == Format::protobuf_raw;
    const auto with_limit = [&](auto limit, std::string_view unit) {
        return fmt::format("{} (the limit is {} {})", phrase(attempt.problem), limit, unit);
    };

    if (attempt.problem.why == Problem::Why::too_deep) {
        if (attempt.format == Format::json) return with_limit(JsonLimits().max_depth, "levels");
        if (attempt.format == Format::avro) return with_limit(avro::max_json_depth, "levels");
        if (is_protobuf) return with_limit(protobuf::max_message_depth, "levels");
        return with_limit(max_value_depth, "levels");
    }
    if (attempt.problem.why == Problem::Why::too_many_values) {
        if (attempt.format == Format::json) return with_limit(JsonLimits().max_nodes, "values");
        if (is_protobuf) return with_limit(protobuf::max_record_fields, "fields");
    }
    return phrase(attempt.problem);
}

bool Decoded::may_hide_fields() const {
    if (format == Format::hex || json || text.size() > JsonLimits().max_nodes) return true;

    // An object or an array of objects starts like this. A log line such as "[INFO] up" does not.
    const std::string_view content = without_byte_order_mark(text);
    const std::size_t first = content.find_first_not_of("[ \t\r\n");
    return first != std::string_view::npos && content[first] == '{';
}

} // namespace serde
