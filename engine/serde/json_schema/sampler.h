#pragma once
// Generates values that match a schema. Any thread. Private to engine/serde.

#include "serde/json_schema/model.h"
#include "serde/schema/schema.h"

namespace serde::json_schema {

/// Builds a value from the keywords that describe one, validates it, and tries again if a keyword such as
/// `not` or `oneOf` rejects it. Returns compact JSON.
SchemaResult<std::string> generate_sample(const Subschema& schema, base::Rng& rng);

} // namespace serde::json_schema
