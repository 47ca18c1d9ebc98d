#pragma once
// Confluent's compatibility rules for Protobuf: messages are matched by name and fields by number.
// Private to engine/serde. Source: "Schema Evolution and Compatibility" in Confluent's documentation.

#include "serde/protobuf/types.h"
#include "serde/schema/schema.h"

namespace serde::protobuf {

/// Implements Schema::check_reads.
std::vector<Incompatibility> find_incompatibilities(const TypeTable& reader, const TypeTable& writer,
                                                    Direction direction);

} // namespace serde::protobuf
