#pragma once
// The entry point of the fuzzer for engine/serde.

#include <cstddef>
#include <cstdint>

namespace fuzz {

/// Byte 0 selects how the rest is parsed: as a payload of some format, a schema followed by a payload, JSON
/// or a record to produce. Byte 1 is the length of the schema, in sixteenths of the input. Aborts if
/// a decoder claims to have written JSON that does not parse.
void read_anything(const std::uint8_t* data, std::size_t size);

} // namespace fuzz
