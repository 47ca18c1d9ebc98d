#pragma once
// The entry point of the fuzzer for Avro, Protobuf and JSON schemas.

#include <cstddef>
#include <cstdint>

namespace fuzz {

/// Byte 0 selects the schema type. The rest has four parts, separated by "`": a schema, another version of
/// it, the reference "shop.Money", and a record as JSON or as a payload. Aborts if the canonical text is not
/// stable, or if a sample does not survive encoding and decoding.
void use_any_schema(const std::uint8_t* data, std::size_t size);

} // namespace fuzz
