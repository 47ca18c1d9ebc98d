#pragma once
// Validates a parsed file and resolves its names and features. Private to engine/serde.

#include "serde/protobuf/proto_file.h"

namespace serde::protobuf {

/// Adds `file` to `pool` and to `types`, which have its imports, and makes its type names absolute.
/// Throws SchemaError.
void link_file(ProtoFile& file, pb::DescriptorPool& pool, TypeTable& types);

} // namespace serde::protobuf
