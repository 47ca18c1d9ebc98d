#pragma once
// Presents the entities that /ksql returns as a message and a table. Pure; any thread.

#include "features/sql/client/rest_json.h"

namespace sql {

/// An entity of an unknown type is shown as one row for each member.
api::SqlResultResponse result_of_entity(const base::JsonObject& entity);
/// A table with the columns NAME and `value_column`.
api::SqlResultResponse result_of_map(const api::SqlProperties& values, const char* value_column);

} // namespace sql
