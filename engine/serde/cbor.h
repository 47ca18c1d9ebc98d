#pragma once
// CBOR to JSON. Source: RFC 8949. Private to engine/serde.

#include "serde/byte_reader.h"
#include "serde/json_writer.h"

namespace serde {

/// Converts one data item. Errors are recorded in `in`. Stops early when `out` is full.
void read_cbor(ByteReader& in, JsonWriter& out, int depth = 0);
/// Whether the bytes start with the tag "self-described CBOR", or like a map whose first key is text.
bool starts_like_cbor(base::Bytes bytes);

} // namespace serde
