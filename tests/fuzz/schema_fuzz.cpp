#include "fuzz/schema_fuzz.h"

#include "base/assert.h"
#include "serde/byte_reader.h"
#include "serde/json_tree.h"
#include "serde/json_writer.h"
#include "serde/schema/schema.h"

namespace fuzz {
namespace {

std::string take_schema_part(std::string_view& rest) {
    std::string part(rest.substr(0, rest.find('`')));
    rest.remove_prefix(std::min(rest.size(), part.size() + 1));
    return part;
}

void check_canonical_text(const serde::Schema& schema, serde::SchemaSource source, bool normalize) {
    source.text = schema.canonical_text(normalize);
    if (source.text.size() > serde::max_schema_bytes) return;
    const auto again = serde::parse_schema(source);
    RIPARIUM_ASSERT(again.has_value(), "the canonical text does not parse");
    RIPARIUM_ASSERT((*again)->canonical_text(normalize) == source.text, "the canonical text is not stable");
}

/// A `trusted` payload is an encoded sample, which must survive the round trip.
void check_payload(const serde::Schema& schema, base::Bytes payload, bool trusted) {
    serde::ByteReader in(payload);
    serde::JsonWriter out(100'000);
    schema.decode(in, out, 0);
    if (out.full()) return;

    RIPARIUM_ASSERT(in.ok() || !trusted, "an encoded sample does not decode");
    if (!in.ok()) return;

    const std::string json = out.take();
    RIPARIUM_ASSERT(
        std::holds_alternative<serde::JsonTree>(serde::JsonTree::parse(json, {.max_depth = 10'000})),
        "a decoder wrote invalid JSON");

    const bool encodes = schema.encode(json, 0).has_value();
    RIPARIUM_ASSERT(encodes || !trusted, "a decoded sample does not encode");
}

void check_records(const serde::Schema& schema, const std::string& record) {
    check_payload(schema, base::as_bytes(record), false);
    if (const auto payload = schema.encode(record, 0)) check_payload(schema, *payload, false);
    base::Rng rng(record.size());
    const auto sample = schema.sample(rng, 0);
    if (!sample) return;
    const auto payload = schema.encode(*sample, 0);
    RIPARIUM_ASSERT(payload.has_value(), "a sample does not match its schema");
    check_payload(schema, *payload, true);
}

} // namespace

void use_any_schema(const std::uint8_t* data, std::size_t size) {
    if (size == 0) return;

    std::string_view rest = base::as_text(base::Bytes(data + 1, size - 1));
    serde::SchemaSource source{static_cast<serde::SchemaType>(data[0] % 3), take_schema_part(rest), {}};
    const std::string other_text = take_schema_part(rest), reference = take_schema_part(rest), record(rest);
    if (!reference.empty()) source.dependencies["shop.Money"] = reference;

    (void)serde::infer_schema(source.type, "Record", {&record, 1});
    const auto schema = serde::parse_schema(source);
    if (!schema) return;

    for (const bool normalize : {false, true}) check_canonical_text(**schema, source, normalize);
    check_records(**schema, record);

    source.text = other_text;
    if (const auto other = serde::parse_schema(source)) {
        (void)(*schema)->check_reads(**other, serde::Direction::backward);
        (void)(*other)->check_reads(**schema, serde::Direction::forward);
    }
}

} // namespace fuzz
