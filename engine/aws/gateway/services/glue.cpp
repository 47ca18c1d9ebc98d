// AWS Glue Schema Registry: registries, schemas and their tags. glue_versions.cpp has the versions. All other
// Glue operations are forwarded to the AWS emulator.
#include "aws/gateway/glue/registration.h"
#include "aws/gateway/service.h"
#include "aws/gateway/services/resource_tags.h"
#include "aws/gateway/store/account_store.h"
#include "kafka/iam/times.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway {
namespace glue {
namespace {

constexpr std::size_t max_registries = 100;

template <class Map>
std::size_t count_in_region(const Call& call, const Map& resources) {
    const std::string prefix = call.arn("glue", "");
    return static_cast<std::size_t>(
        std::ranges::count_if(resources, [&](const auto& it) { return it.first.starts_with(prefix); }));
}

JsonObject registry_names(const std::string& arn) {
    return {{"RegistryName", glue_name(arn)}, {"RegistryArn", arn}};
}

JsonObject schema_names(const std::string& arn) {
    return {{"RegistryName", glue_name(glue_registry_of(arn))},
            {"SchemaName", glue_name(arn)},
            {"SchemaArn", arn}};
}

/// Adds the members that the Get and List operations share. Glue's times are strings.
JsonObject with_attributes(JsonObject out, const GlueResource& resource, std::string_view status_member) {
    if (!resource.description.empty()) out["Description"] = resource.description;
    out[status_member] = "AVAILABLE";
    out["CreatedTime"] = iam::iso_time(resource.created);
    out["UpdatedTime"] = iam::iso_time(resource.updated);
    return out;
}

GlueResource new_resource(const Call& call, const std::string& arn) {
    GlueResource resource{arn, call.text("Description"), call.now, call.now, {}};
    add_resource_tags(call, resource.tags);
    return resource;
}

void add_registry(const Call& call, const GlueResource& registry) {
    if (count_in_region(call, call.store().glue.registries) >= max_registries)
        throw_quota_exceeded("registries");
    call.store().glue.registries[registry.arn] = registry;
}

JsonObject create_registry(Call& call) {
    const std::string arn = registry_arn(call);
    if (call.store().glue.find(arn))
        throw_api_error("AlreadyExistsException", "Registry already exists. RegistryName: " + glue_name(arn));
    add_registry(call, new_resource(call, arn));
    JsonObject out = registry_names(arn);
    base::merge(out, only(call.in, {"Description", "Tags"}));
    return out;
}

JsonObject get_registry(Call& call) {
    const GlueResource& registry = registry_of(call);
    return with_attributes(registry_names(registry.arn), registry, "Status");
}

JsonObject update_registry(Call& call) {
    GlueResource& registry = registry_of(call);
    registry.description = call.text("Description");
    registry.updated = call.now;
    return registry_names(registry.arn);
}

JsonObject delete_registry(Call& call) {
    const std::string arn = registry_of(call).arn, prefix = glue_schema_prefix(arn);
    std::erase_if(call.store().glue.schemas, [&](const auto& it) { return it.first.starts_with(prefix); });
    call.store().glue.registries.erase(arn);
    JsonObject out = registry_names(arn);
    out["Status"] = "DELETING";
    return out;
}

JsonObject list_registries(Call& call) {
    JsonArray all;
    for (const auto& [arn, registry] : call.store().glue.registries)
        if (arn.starts_with(call.arn("glue", "")))
            all.push_back(with_attributes(registry_names(arn), registry, "Status"));
    return page(call, "Registries", all);
}

JsonObject describe_schema(const GlueSchema& schema) {
    JsonObject out = schema_names(schema.arn);
    base::merge(out, {{"RegistryArn", glue_registry_of(schema.arn)},
                      {"DataFormat", base::enum_name(schema.format)},
                      {"Compatibility", base::enum_name(schema.compatibility)},
                      {"NextSchemaVersion", schema.next_version},
                      {"SchemaStatus", "AVAILABLE"}});
    if (!schema.versions.empty())
        base::merge(
            out, {{"SchemaCheckpoint", schema.checkpoint}, {"LatestSchemaVersion", schema.latest_version()}});
    return out;
}

JsonObject create_schema(Call& call) {
    GlueStore& store = call.store().glue;
    const std::string registry = registry_arn(call), arn = schema_arn(call);
    if (registry == call.arn("glue", fmt::format("registry/{}", default_registry)) && !store.find(registry))
        add_registry(call, {.arn = registry, .created = call.now, .updated = call.now});
    registry_of(call);
    if (store.find(arn))
        throw_api_error("AlreadyExistsException", "Schema already exists. SchemaName: " + glue_name(arn));
    if (count_in_region(call, store.schemas) >= max_versions) throw_quota_exceeded("schemas");
    GlueSchema& schema = store.schemas[arn] = GlueSchema{new_resource(call, arn)};
    call.read("DataFormat", schema.format);
    call.read("Compatibility", schema.compatibility);
    JsonObject out = only(call.in, {"Description", "Tags"});
    if (call.in.contains("SchemaDefinition")) {
        const GlueVersion& version = register_definition(call, schema);
        base::merge(out, {{"SchemaVersionId", version.id}, {"SchemaVersionStatus", version.status()}});
    }
    base::merge(out, describe_schema(schema));
    return out;
}

JsonObject get_schema(Call& call) {
    const GlueSchema& schema = schema_of(call);
    return with_attributes(describe_schema(schema), schema, "SchemaStatus");
}

JsonObject update_schema(Call& call) {
    GlueSchema& schema = schema_of(call);
    if (call.in.size() == 1)
        throw_invalid_input(
            "At least one of Compatibility, Description or SchemaVersionNumber has to be provided.");
    if (call.in.contains("SchemaVersionNumber") || call.in.contains("Compatibility")) {
        const GlueVersion& checkpoint = *version_of(call).version;
        if (checkpoint.failed)
            throw_invalid_input("The checkpoint must be a version with the status AVAILABLE.");
        schema.checkpoint = checkpoint.number;
    }
    call.read("Compatibility", schema.compatibility);
    call.read("Description", schema.description);
    schema.updated = call.now;
    return schema_names(schema.arn);
}

JsonObject delete_schema(Call& call) {
    const std::string arn = schema_of(call).arn;
    call.store().glue.schemas.erase(arn);
    return {{"SchemaArn", arn}, {"SchemaName", glue_name(arn)}, {"Status", "DELETING"}};
}

JsonObject list_schemas(Call& call) {
    const std::string prefix = object_at(call.in, "RegistryId").empty()
                                   ? call.arn("glue", "")
                                   : glue_schema_prefix(registry_of(call).arn);
    // Only the schemas of the page are described, because there can be 10,000.
    JsonArray arns;
    for (const auto& entry : call.store().glue.schemas)
        if (entry.first.starts_with(prefix)) arns.emplace_back(entry.first);
    JsonObject out = page(call, "Schemas", arns);
    for (Json& item : make_array_at(out, "Schemas")) {
        const std::string arn(item.as_string());
        item = with_attributes(schema_names(arn), call.store().glue.schemas.at(arn), "SchemaStatus");
    }
    return out;
}

ResourceTags& stored_tags(const Call& call) {
    const std::string arn = call.text("ResourceArn");
    GlueResource* resource = call.store().glue.find(arn);
    if (resource && arn.starts_with(call.arn("glue", ""))) return resource->tags;
    throw_entity_not_found("Resource is not found. ResourceArn: " + arn);
}

JsonObject get_tags(Call& call) {
    return {{"Tags", to_json(stored_tags(call))}};
}

JsonObject add_tags(Call& call) {
    add_resource_tags(call, stored_tags(call), "TagsToAdd");
    return {};
}

JsonObject remove_tags(Call& call) {
    remove_resource_tags(call, stored_tags(call), "TagsToRemove");
    return {};
}

} // namespace
} // namespace glue

Service glue_service() {
    using enum Protocols;
    using enum Effect;
    constexpr Resource registry{Resource::Type::glue_registry, "RegistryId"},
        new_registry{Resource::Type::glue_registry, "RegistryName"},
        schema{Resource::Type::glue_schema, "SchemaId"},
        new_schema{Resource::Type::glue_schema, "SchemaName"}, tagged{Resource::Type::arn, "ResourceArn"};
    std::vector<Operation> operations{
        {"CreateRegistry", aws_json, writes, needs("glue:CreateRegistry", new_registry),
         glue::create_registry},
        {"GetRegistry", aws_json, reads, needs("glue:GetRegistry", registry), glue::get_registry},
        {"UpdateRegistry", aws_json, writes, needs("glue:UpdateRegistry", registry), glue::update_registry},
        {"DeleteRegistry", aws_json, writes, needs("glue:DeleteRegistry", registry), glue::delete_registry},
        {"ListRegistries", aws_json, reads, needs("glue:ListRegistries", any_resource),
         glue::list_registries},
        {"CreateSchema", aws_json, writes, needs("glue:CreateSchema", new_schema), glue::create_schema},
        {"GetSchema", aws_json, reads, needs("glue:GetSchema", schema), glue::get_schema},
        {"UpdateSchema", aws_json, writes, needs("glue:UpdateSchema", schema), glue::update_schema},
        {"DeleteSchema", aws_json, writes, needs("glue:DeleteSchema", schema), glue::delete_schema},
        {"ListSchemas", aws_json, reads, needs("glue:ListSchemas", registry), glue::list_schemas},
        {"GetTags", aws_json, reads, needs("glue:GetTags", tagged), glue::get_tags},
        {"TagResource", aws_json, writes, needs("glue:TagResource", tagged), glue::add_tags},
        {"UntagResource", aws_json, writes, needs("glue:UntagResource", tagged), glue::remove_tags}};
    std::ranges::move(glue_version_operations(), std::back_inserter(operations));
    return {"glue", "InvalidInputException", std::move(operations)};
}

} // namespace gateway
