#pragma once
// The section "schemas" of a cluster document. Pure; any thread.

#include "api/commands/resource_commands.h"
#include "session/local/document/document_field.h"

namespace schema_registry {

/// Returns the type for the extension .avsc, .proto or .json.
std::optional<serde::SchemaType> schema_type_of_file(std::string_view path);

/// Files are returned as written, and are not read.
void read_schemas(const local::DocumentField& section, api::ClusterResources& resources);
/// Writes every text inline.
void write_schemas(const api::ClusterResources& resources, local::DocumentNode& root);
/// Prefixes `message` with the place where the schema at `index` is declared.
base::Error schema_error(const api::ClusterResources& resources, std::size_t index, std::string_view message);
/// Fails for cyclic references, or for an invalid schema whose references are all declared.
base::Result<> validate_schemas(const api::ClusterResources& resources);

} // namespace schema_registry
