#pragma once
// The compatibility rules for one pair of terms. One thread. Private to engine/serde.

#include "serde/json_schema/comparison.h"

namespace serde::json_schema {

/// Reports to `comparison` everything that keeps `reader` from reading `writer`.
void apply_rules(Comparison& comparison, const Term& reader, const Term& writer);

/// The part of apply_rules() for the keywords of one type, which both subschemas have.
void apply_type_rules(Comparison& comparison, Type type, const Subschema& reader, const Subschema& writer);

} // namespace serde::json_schema
