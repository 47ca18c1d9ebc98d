// Resolves the RegistryId, SchemaId, SchemaVersionNumber and SchemaVersionId of a Glue call, for both its
// authorization and its handler. Errors are thrown with AWS's texts, because AWS's serializers match them.
// Thread: gateway. Private to engine/aws/gateway. Source: the AWS Glue Developer Guide, "Schema registry".
#pragma once

#include "aws/gateway/call.h"
#include "aws/gateway/store/glue_store.h"
#include "aws/types/glue.h"

namespace gateway::glue {

inline constexpr const char* default_registry = "default-registry";

/// Names a version by its ID, or by its schema and number.
using VersionSelector = aws::glue::GetSchemaVersion;

[[noreturn]] void throw_invalid_input(std::string message);
[[noreturn]] void throw_entity_not_found(std::string message);
/// `resources` is a plural, such as "registries".
[[noreturn]] void throw_quota_exceeded(std::string_view resources);

/// Returns the ARN of a registry, whether it exists or not. An empty `id` means the default registry.
std::string registry_arn(const Call& call, const aws::glue::RegistryId& id);

/// These throw EntityNotFoundException unless the resource exists in the caller's region.
GlueResource& registry_of(const Call& call, const aws::glue::RegistryId& id);
GlueSchema& schema_of(const Call& call, const aws::glue::SchemaId& id);
GlueVersionRef version_of(const Call& call, const VersionSelector& selector);

/// Returns the resources on all of which the caller needs the operation's action.
std::vector<std::string> authorized_arns(const Call& call);

/// Call::page() with Glue's default page size.
JsonObject page(Call& call, const auto&... list) {
    call.in.emplace("MaxResults", 25);
    return call.page(list...);
}

} // namespace gateway::glue
