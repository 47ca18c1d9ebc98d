// Resolves the RegistryId, SchemaId, SchemaVersionNumber and SchemaVersionId of a Glue call, for both its
// authorization and its handler. Errors are thrown with AWS's texts, because AWS's serializers match them.
// Thread: gateway. Private to engine/aws/gateway. Source: the AWS Glue Developer Guide, "Schema registry".
#pragma once

#include "aws/gateway/call.h"
#include "aws/gateway/store/glue_store.h"

namespace gateway::glue {

inline constexpr std::string_view default_registry = "default-registry";

[[noreturn]] void throw_invalid_input(std::string message);
[[noreturn]] void throw_entity_not_found(std::string message);
/// `resources` is a plural, such as "registries".
[[noreturn]] void throw_quota_exceeded(std::string_view resources);

/// These two return the ARN that the call names, whether it exists or not. A call that names no registry
/// means the default one.
std::string registry_arn(const Call& call);
std::string schema_arn(const Call& call);

/// These throw EntityNotFoundException unless the resource exists in the caller's region.
GlueResource& registry_of(const Call& call);
GlueSchema& schema_of(const Call& call);
GlueVersionRef version_of(const Call& call, const std::string& number_member = "SchemaVersionNumber");

/// Returns the resources on all of which the caller needs the operation's action.
std::vector<std::string> authorized_arns(const Call& call);

/// Call::page() with Glue's default page size.
JsonObject page(Call& call, std::string_view name, const JsonArray& all);

} // namespace gateway::glue
