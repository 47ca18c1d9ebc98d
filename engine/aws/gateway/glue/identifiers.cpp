#include "aws/gateway/glue/identifiers.h"

#include "aws/gateway/service.h"
#include "aws/gateway/store/account_store.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway::glue {
namespace {

std::string describe_schema_id(const Call& call) {
    return fmt::format("RegistryName: {}, SchemaName: {}, SchemaArn: {}",
                       call.text("SchemaId.RegistryName", "null"), call.text("SchemaId.SchemaName", "null"),
                       call.text("SchemaId.SchemaArn", "null"));
}

GlueVersionRef find_version_by_id(const Call& call) {
    if (call.in.contains("SchemaId") || call.in.contains("SchemaVersionNumber"))
        throw_invalid_input("No other input parameters can be specified when fetching by SchemaVersionId.");
    return call.store().glue.find_version(call.arn("glue", ""), call.text("SchemaVersionId"));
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

std::string registry_arn(const Call& call) {
    const std::size_t given = object_at(call.in, "RegistryId").size();
    const Shape* shape = call.operation->model->input.member("RegistryId");
    if (given > 1 || (given == 0 && shape && shape->required))
        throw_invalid_input(
            "One of registryName or registryArn has to be provided, both cannot be provided.");
    const std::string name =
        call.text("RegistryId.RegistryName", call.text("RegistryName", default_registry));
    return call.text("RegistryId.RegistryArn", call.arn("glue", "registry/" + name));
}

std::string schema_arn(const Call& call) {
    if (call.in.contains("SchemaName"))
        return glue_schema_prefix(registry_arn(call)) + call.text("SchemaName");
    const JsonObject& id = object_at(call.in, "SchemaId");
    if (id.contains("SchemaArn") && id.size() > 1)
        throw_invalid_input(
            "One of (registryName and schemaName) or schemaArn has to be provided, both cannot be provided.");
    if (id.contains("SchemaArn")) return text_at(id, "SchemaArn");
    if (!id.contains("SchemaName"))
        throw_invalid_input("At least one of (registryName and schemaName) or schemaArn has to be provided.");
    return call.arn("glue", fmt::format("schema/{}/{}", text_at(id, "RegistryName", default_registry),
                                        text_at(id, "SchemaName")));
}

GlueResource& registry_of(const Call& call) {
    const std::string arn = registry_arn(call);
    GlueResource* registry = find_in(call.store().glue.registries, arn);
    if (registry && arn.starts_with(call.arn("glue", ""))) return *registry;
    throw_entity_not_found(call.text("RegistryId.RegistryArn").empty()
                               ? "Registry is not found. RegistryName: " + glue_name(arn)
                               : "Registry is not found. RegistryArn: " + arn);
}

GlueSchema& schema_of(const Call& call) {
    GlueSchema* schema = find_in(call.store().glue.schemas, schema_arn(call));
    if (schema && schema->arn.starts_with(call.arn("glue", ""))) return *schema;
    throw_entity_not_found("Schema is not found. " + describe_schema_id(call));
}

GlueVersionRef version_of(const Call& call, const std::string& number_member) {
    if (call.in.contains("SchemaVersionId")) {
        if (const GlueVersionRef found = find_version_by_id(call); found.version) return found;
        throw_entity_not_found("Schema version is not found. SchemaVersionId: " +
                               call.text("SchemaVersionId"));
    }
    GlueSchema& schema = schema_of(call);
    const bool latest = flag_at(call.in, number_member + ".LatestVersion");
    const std::int64_t number = call.number(number_member + ".VersionNumber");
    if (latest && number > 0) throw_invalid_input("Only one of VersionNumber or LatestVersion is required.");
    if (!latest && number == 0) throw_invalid_input("One of version number (or) latest version is required.");
    const auto found =
        std::ranges::find(schema.versions, latest ? schema.latest_version() : number, &GlueVersion::number);
    if (found != schema.versions.end()) return {&schema, &*found};
    throw_entity_not_found(
        fmt::format("Schema version is not found. {}, VersionNumber: {}, isLatestVersion: {}",
                    describe_schema_id(call), latest ? "null" : std::to_string(number), latest));
}

std::vector<std::string> authorized_arns(const Call& call) {
    const Resource& resource = call.operation->permission.resource;
    if (resource.type == Resource::Type::glue_registry) {
        const bool lists_all =
            call.operation->name == "ListSchemas" && object_at(call.in, "RegistryId").empty();
        return {lists_all ? "*" : registry_arn(call)};
    }
    if (!call.in.contains("SchemaVersionId")) return {glue_registry_of(schema_arn(call)), schema_arn(call)};
    // AWS authorizes GetSchemaVersion by ID only on "*", as the IAM examples for its deserializers show.
    const GlueSchema* schema =
        call.operation->name == "GetSchemaVersion" ? nullptr : find_version_by_id(call).schema;
    if (!schema) return {"*"};
    return {glue_registry_of(schema->arn), schema->arn};
}

JsonObject page(Call& call, std::string_view name, const JsonArray& all) {
    call.in.emplace("MaxResults", 25);
    return call.page(name, all);
}

} // namespace gateway::glue
