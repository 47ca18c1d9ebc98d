#include "fuzz/formats_fuzz.h"

#include "base/assert.h"
#include "serde/avro/avro_schema.h"
#include "serde/byte_reader.h"
#include "serde/decoder.h"
#include "serde/json_path.h"
#include "serde/json_writer.h"
#include "serde/protobuf/protobuf_schema.h"
#include "serde/record_draft.h"

namespace fuzz {
namespace {

using serde::ByteReader;
using serde::Decoder;
using serde::Format;
using serde::JsonTree;
using serde::JsonWriter;

constexpr std::size_t limit = 10'000; ///< The output limit; some writers overshoot it.
constexpr std::size_t slack = 1'000;

/// A completely decoded value must be valid JSON.
void check(const ByteReader& in, JsonWriter& out) {
    const bool whole = in.ok() && !out.full();
    const std::string text = out.take();
    if (whole) {
        RIPARIUM_ASSERT(std::holds_alternative<JsonTree>(JsonTree::parse(text)),
                        "a decoder wrote invalid JSON");
    }
}

void read_payload(base::Bytes bytes, const Decoder& decoder) {
    const serde::Decoded decoded = decoder.decode(bytes, limit);
    RIPARIUM_ASSERT(decoded.text.size() < 3 * limit + slack, "a decoder exceeded its limit");
    RIPARIUM_ASSERT(!decoded.json || decoded.tree(), "a decoder wrote invalid JSON");
}

void read_with_avro(std::string schema, base::Bytes payload) {
    const auto parsed = serde::AvroSchema::parse({.text = std::move(schema)});
    if (!parsed) return;
    ByteReader in(payload);
    JsonWriter out(limit);
    (*parsed)->decode(in, out, 0);
    check(in, out);
}

void read_with_protobuf(const serde::ProtobufSchema::ParseResult& schema, base::Bytes payload) {
    if (!schema) return;
    ByteReader in(payload);
    JsonWriter out(limit);
    (*schema)->decode(in, out, 0);
    check(in, out);
}

void read_json(const std::string& text) {
    const auto parsed = JsonTree::parse(text);
    const auto* tree = std::get_if<JsonTree>(&parsed);
    if (!tree) return;

    for (std::uint32_t node = 0; node < tree->size() && node < 100; ++node) {
        (void)tree->value(node);
        (void)tree->name(node);
        (void)tree->exceeds_double_precision(node);

        const auto path = serde::JsonPath::parse(serde::JsonPath::path_of(*tree, node));
        RIPARIUM_ASSERT(path && path->find(*tree), "the path of a node does not resolve");
    }

    if (text.size() > slack) return; // Indentation grows with the depth of every value.
    RIPARIUM_ASSERT(std::holds_alternative<JsonTree>(JsonTree::parse(tree->pretty())),
                    "pretty-printed JSON is invalid");
}

serde::ProtobufSchema::ParseResult parse_proto(const std::string& text) {
    const auto import = [](const std::string&) {
        return std::string("syntax = \"proto3\"; message Money { int64 cents = 1; }");
    };
    return serde::ProtobufSchema::from_file(text, import);
}

} // namespace

void read_anything(const std::uint8_t* data, std::size_t size) {
    constexpr std::size_t choices = 2;
    if (size < choices) return;

    const base::Bytes rest = base::Bytes(data, size).subspan(choices);
    const base::Bytes first = rest.first(rest.size() * (data[1] % 17U) / 16);
    const base::Bytes second = rest.subspan(first.size());
    const std::string text(base::as_text(rest));

    constexpr auto without_schema = static_cast<std::uint8_t>(Format::avro);
    const auto what = static_cast<std::uint8_t>(data[0] % (without_schema + 10));
    if (what < without_schema) return read_payload(rest, Decoder(static_cast<Format>(what)));

    switch (what - without_schema) {
    case 0:
        return read_with_avro(std::string(base::as_text(first)), second);
    case 1:
        return read_with_protobuf(parse_proto(std::string(base::as_text(first))), second);
    case 2:
        return read_with_protobuf(serde::ProtobufSchema::from_descriptors(first), second);
    case 3:
        return read_json(text);
    case 4:
        return read_payload(rest, Decoder(Format::cbor));
    case 5:
        return read_payload(rest, Decoder(Format::protobuf_raw));
    case 6:
        return read_payload(base::as_bytes("\x1f\x8b\x08" + text), Decoder(Format::gzip));
    case 7:
        return read_payload(base::as_bytes("\x28\xb5\x2f\xfd" + text), Decoder(Format::zstd));
    case 8:
        return read_payload(rest, *Decoder::from_spec(data[1] % 2 == 0 ? "shift_jis" : "utf-16le"));
    default:
        (void)serde::parse_json_record(text);
    }
}

} // namespace fuzz
