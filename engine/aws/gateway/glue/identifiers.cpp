#include "aws/gateway/glue/identifiers.h"

#include "aws/gateway/service.h"
#include "aws/gateway/store/account_store.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway::glue {
namespace {

std::string describe_schema_id(const aws::glue::SchemaId& id) {
    return fmt::format("RegistryName: {}, SchemaName: {}, SchemaArn: {}", id.registry_name.value_or("null"),
                       id.schema_name.value_or("null"), id.schema_arn.value_or("null"));
}

std::string schema_arn(const Call& call, const aws::glue::SchemaId& id) {
    if (id.schema_arn.is_set() && (id.schema_name.is_set() || id.registry_name.is_set())) {
        throw_invalid_input(
            "One of (registryName and schemaName) or schemaArn has to be provided, both cannot be provided.");
    }
    if (id.schema_arn.is_set()) return *id.schema_arn;
    if (!id.schema_name.is_set())
        throw_invalid_input("At least one of (registryName and schemaName) or schemaArn has to be provided.");
    return call.arn(
        "glue", fmt::format("schema/{}/{}", id.registry_name.value_or(default_registry), *id.schema_name));
}

GlueVersionRef find_version_by_id(const Call& call, const VersionSelector& selector) {
    if (selector.schema_id.is_set() || selector.schema_version_number.is_set())
        throw_invalid_input("No other input parameters can be specified when fetching by SchemaVersionId.");
    return call.store().glue.find_version(call.arn("glue", ""), *selector.schema_version_id);
}

} // namespace

void throw_invalid_input(std::string message) {
    throw_api_error("InvalidInputException", std::move(message));
}

void throw_entity_not_found(std::string message) {
    throw_api_error("EntityNotFoundException", std::move(message));
}

void throw_quota_exceeded(std::string_view resources) {
    throw_api_error("ResourceNumberLimitExceededException",
                    fmt::format("More {} cannot be created. The maximum limit has been reached.", resources));
}

std::string registry_arn(const Call& call, const aws::glue::RegistryId& id) {
    const int given = id.registry_name.is_set() + id.registry_arn.is_set();
    const Shape* shape = call.operation->model->input.member("RegistryId");
    if (given > 1 || (given == 0 && shape && shape->required)) {
        throw_invalid_input(
            "One of registryName or registryArn has to be provided, both cannot be provided.");
    }
    return id.registry_arn.value_or(
        call.arn("glue", "registry/" + id.registry_name.value_or(default_registry)));
}

GlueResource& registry_of(const Call& call, const aws::glue::RegistryId& id) {
    const std::string arn = registry_arn(call, id);
    GlueResource* registry = find_in(call.store().glue.registries, arn);
    if (registry && arn.starts_with(call.arn("glue", ""))) return *registry;
    throw_entity_not_found(id.registry_arn->empty() ? "Registry is not found. RegistryName: " + glue_name(arn)
                                                    : "Registry is not found. RegistryArn: " + arn);
}

GlueSchema& schema_of(const Call& call, const aws::glue::SchemaId& id) {
    GlueSchema* schema = find_in(call.store().glue.schemas, schema_arn(call, id));
    if (schema && schema->arn.starts_with(call.arn("glue", ""))) return *schema;
    throw_entity_not_found("Schema is not found. " + describe_schema_id(id));
}

GlueVersionRef version_of(const Call& call, const VersionSelector& selector) {
    if (selector.schema_version_id.is_set()) {
        if (const GlueVersionRef found = find_version_by_id(call, selector); found.version) return found;
        throw_entity_not_found("Schema version is not found. SchemaVersionId: " +
                               *selector.schema_version_id);
    }

    GlueSchema& schema = schema_of(call, *selector.schema_id);
    const bool latest = *selector.schema_version_number->latest_version;
    const std::int64_t number = *selector.schema_version_number->version_number;

    if (latest && number > 0) throw_invalid_input("Only one of VersionNumber or LatestVersion is required.");
    if (!latest && number == 0) throw_invalid_input("One of version number (or) latest version is required.");

    const auto found =
        std::ranges::find(schema.versions, latest ? schema.latest_version() : number, &GlueVersion::number);
    if (found != schema.versions.end()) return {&schema, &*found};
    throw_entity_not_found(fmt::format(
        "Schema version is not found. {}, VersionNumber: {}, isLatestVersion: {}",
        describe_schema_id(*selector.schema_id), latest ? "null" : std::to_string(number), latest));
}

std::vector<std::string> authorized_arns(const Call& call) {
    aws::glue::RegistryId registry;
    call.read(registry); // CreateRegistry has a RegistryName instead of a RegistryId.
    call.read("RegistryId", registry);

    if (call.operation->name == "ListSchemas" && registry == aws::glue::RegistryId()) return {"*"};
    if (call.operation->permission.resource.type == Resource::Type::glue_registry)
        return {registry_arn(call, registry)};

    VersionSelector selector;
    call.read(selector);
    if (!selector.schema_version_id.is_set()) {
        const std::string arn =
            call.operation->name == "CreateSchema"
                ? glue_schema_prefix(registry_arn(call, registry)) + call.text("SchemaName")
                : schema_arn(call, *selector.schema_id);
        return {glue_registry_of(arn), arn};
    }

    // AWS authorizes GetSchemaVersion by ID only on "*", as the IAM examples for its deserializers show.
    const GlueSchema* schema =
        call.operation->name == "GetSchemaVersion" ? nullptr : find_version_by_id(call, selector).schema;
    if (!schema) return {"*"};
    return {glue_registry_of(schema->arn), schema->arn};
}

} // namespace gateway::glue
