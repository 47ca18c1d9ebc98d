#pragma once
// Reads the keywords of one subschema. One thread. Private to engine/serde.

#include "serde/json_schema/loader.h"

namespace serde::json_schema {

/// Fills `schema` from the object at `schema.node`. Keywords that the resource's draft does not define are
/// ignored. Throws SchemaError for a keyword with an invalid value.
void read_keywords(Loader& loader, Resource& resource, Subschema& schema);

} // namespace serde::json_schema
