#include "aws/gateway/glue/registration.h"

#include "aws/gateway/aws_gateway.h"
#include "base/utf8.h"
#include "kafka/iam/sigv4.h"
#include "serde/schema/compatibility.h"

#include <fmt/format.h>

namespace gateway::glue {
namespace {

constexpr std::int32_t max_version_number = 100'000;
/// Every change of the account rewrites account.json, which contains the definitions.
constexpr std::size_t max_stored_bytes = 32 << 20;
/// Other calls wait during a check.
constexpr base::Duration max_check_time = std::chrono::seconds(2);

serde::SchemaPtr parse_definition(serde::SchemaType format, const std::string& definition) {
    const auto parsed = serde::parse_schema({format, definition, {}});
    if (!parsed) {
        throw_invalid_input(fmt::format("Schema definition of {} data format is invalid: {}",
                                        serde::name_of(format), serde::describe(parsed.error())));
    }
    return *parsed;
}

std::string digest_of(const serde::Schema& schema) {
    return iam::sha256_hex(schema.canonical_text(false));
}

serde::CompatibilityLevel level_of(GlueCompatibility mode) {
    using enum serde::CompatibilityLevel;
    constexpr std::array levels{
        none, none, backward, backward_transitive, forward, forward_transitive, full, full_transitive};
    return levels[static_cast<std::size_t>(mode)];
}

/// Returns an empty string if `proposed` is compatible.
std::string first_incompatibility(const GlueSchema& schema, const serde::Schema& proposed,
                                  const base::Clock& clock) {
    const serde::CompatibilityLevel level = level_of(schema.compatibility);
    if (level == serde::CompatibilityLevel::none) return {};

    const std::int32_t first = serde::is_transitive(level) ? schema.checkpoint : schema.latest_version();
    const base::Instant deadline = clock.now() + max_check_time;
    for (const GlueVersion& earlier : schema.versions) {
        if (earlier.failed || earlier.number < first) continue;
        if (clock.now() > deadline) {
            throw_api_error("ResourceNumberLimitExceededException",
                            "The schema has too many versions to check. Move its checkpoint to a later "
                            "version with UpdateSchema.");
        }

        const std::vector<std::string> messages = serde::check_compatibility(
            level, proposed, *parse_definition(schema.format, earlier.definition), earlier.number);
        if (!messages.empty()) return messages[0];
    }
    return {};
}

void check_version_quotas(const Call& call, const GlueSchema& schema, std::size_t added_bytes) {
    const std::string region_prefix = call.arn("glue", "");
    std::size_t count = 0, bytes = added_bytes;
    for (const auto& [arn, stored] : call.store().glue.schemas) {
        if (arn.starts_with(region_prefix)) count += stored.versions.size();
        for (const GlueVersion& version : stored.versions) bytes += version.definition.size();
    }

    if (count >= max_versions || schema.next_version > max_version_number)
        throw_quota_exceeded("schema versions");
    if (bytes > max_stored_bytes) {
        throw_api_error("ResourceNumberLimitExceededException",
                        fmt::format("Riparium stores at most {} MiB of schema definitions in an account. "
                                    "Delete unused schemas or versions.",
                                    max_stored_bytes >> 20U));
    }
}

} // namespace

const GlueVersion* find_by_definition(const GlueSchema& schema, const std::string& definition) {
    for (const GlueVersion& version : schema.versions)
        if (version.definition == definition) return &version;
    const std::string digest = digest_of(*parse_definition(schema.format, definition));
    for (const GlueVersion& version : schema.versions)
        if (version.digest == digest) return &version;
    return nullptr;
}

const GlueVersion& register_definition(const Call& call, const aws::glue::SchemaId& id,
                                       const std::string& definition) {
    GlueSchema& schema = schema_of(call, id);
    if (const GlueVersion* known = find_by_definition(schema, definition)) return *known;

    if (schema.compatibility == GlueCompatibility::disabled && !schema.versions.empty()) {
        throw_invalid_input(fmt::format("Compatibility DISABLED does not allow versioning. SchemaId: "
                                        "SchemaId(schemaArn={}, schemaName={}, registryName={})",
                                        id.schema_arn.value_or("null"), id.schema_name.value_or("null"),
                                        id.registry_name.value_or("null")));
    }
    check_version_quotas(call, schema, definition.size());

    const serde::SchemaPtr parsed = parse_definition(schema.format, definition);
    const std::string reason = first_incompatibility(schema, *parsed, call.gateway.clock());
    // Glue's responses have no member for the reason.
    if (!reason.empty()) {
        call.add_note(fmt::format("Version {} of the schema {} has the status FAILURE. {}",
                                  schema.next_version, glue_name(schema.arn),
                                  base::as_utf8(reason.substr(0, 1000))));
    }

    schema.updated = call.now;
    schema.versions.push_back({.id = random_uuid(),
                               .number = schema.next_version++,
                               .definition = definition,
                               .digest = digest_of(*parsed),
                               .failed = !reason.empty(),
                               .created = call.now});
    return schema.versions.back();
}

} // namespace gateway::glue
