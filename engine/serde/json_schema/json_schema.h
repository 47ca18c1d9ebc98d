#pragma once
// JSON Schema, drafts 4 to 2020-12. Any thread. Private to engine/serde; use parse_schema().

#include "serde/schema/schema.h"

namespace serde {

/// A schema without a known `$schema` is read as draft 7.
SchemaResult<SchemaPtr> parse_json_schema(const SchemaSource& source);

} // namespace serde
