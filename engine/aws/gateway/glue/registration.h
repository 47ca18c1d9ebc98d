// Adds versions to a Glue schema: identity, quotas and the compatibility check. Errors are thrown. Thread:
// gateway. Private to engine/aws/gateway. Source: the AWS Glue Developer Guide, "Schema versioning and
// compatibility".
#pragma once

#include "aws/gateway/glue/identifiers.h"

namespace gateway::glue {

/// AWS's quota for each region.
inline constexpr std::size_t max_versions = 10'000;

/// Returns the version that has the same canonical text as `definition`, or null.
const GlueVersion* find_by_definition(const GlueSchema& schema, const std::string& definition);

/// Returns the schema's version with this definition, and adds it if it is new. An incompatible one is
/// added as failed, and the reason becomes a note.
const GlueVersion& register_definition(const Call& call, const aws::glue::SchemaId& id,
                                       const std::string& definition);

} // namespace gateway::glue
