#pragma once
// Converts options between text and binary form, so that a schema is the same in both. libprotobuf's own
// conversion has no limits and rejects undeclared options, which Confluent's registry accepts.
// Private to engine/serde. Source: "Text Format Language Specification" at protobuf.dev.

#include "serde/protobuf/proto_file.h"

namespace serde::protobuf {

/// Serializes the text options that descriptor.proto or an extension in `types` declares, and keeps the
/// others. Throws SchemaError for an invalid feature or an invalid value of a standard option.
void interpret_options(ProtoFile& file, const TypeTable& types);
/// Returns "name = value" for each option. Binary options that nothing declares are omitted.
std::vector<std::string> print_options(const Declaration& declaration, const TypeTable& types);
/// Returns a string literal.
std::string quote(std::string_view bytes);

} // namespace serde::protobuf
