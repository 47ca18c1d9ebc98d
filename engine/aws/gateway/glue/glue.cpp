// AWS Glue Schema Registry: registries, schemas and their tags. glue_versions.cpp has the versions. All other
// Glue operations are forwarded to the AWS emulator.
#include "aws/gateway/glue/registration.h"
#include "aws/gateway/service.h"
#include "aws/gateway/services/resource_tags.h"
#include "aws/gateway/store/account_store.h"
#include "base/times.h"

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

/// Adds the members that the Get and List operations share. Glue's times are strings.
template <class Out>
Out with_attributes(Out out, const GlueResource& resource) {
    if (!resource.description.empty()) out.description = resource.description;
    out.created_time = base::iso_time(resource.created);
    out.updated_time = base::iso_time(resource.updated);
    return out;
}

template <class Out>
Out describe_registry(const GlueResource& registry) {
    const Out out{
        .registry_name = glue_name(registry.arn), .registry_arn = registry.arn, .status = "AVAILABLE"};
    return with_attributes(out, registry);
}

GlueResource new_resource(const Call& call, const auto& in, const std::string& arn) {
    GlueResource resource{arn, *in.description, call.now, call.now, {}};
    add_resource_tags(call, resource.tags, *in.tags);
    return resource;
}

void add_registry(const Call& call, const GlueResource& registry) {
    if (count_in_region(call, call.store().glue.registries) >= max_registries)
        throw_quota_exceeded("registries");
    call.store().glue.registries[registry.arn] = registry;
}

aws::glue::CreateRegistry::Response create_registry(Call& call, const aws::glue::CreateRegistry& in) {
    const std::string arn = registry_arn(call, {.registry_name = in.registry_name});
    if (call.store().glue.find(arn))
        throw_api_error("AlreadyExistsException", "Registry already exists. RegistryName: " + glue_name(arn));
    add_registry(call, new_resource(call, in, arn));
    return {
        .registry_arn = arn, .registry_name = glue_name(arn), .description = in.description, .tags = in.tags};
}

aws::glue::GetRegistry::Response get_registry(Call& call, const aws::glue::GetRegistry& in) {
    return describe_registry<aws::glue::GetRegistry::Response>(registry_of(call, in.registry_id));
}

aws::glue::UpdateRegistry::Response update_registry(Call& call, const aws::glue::UpdateRegistry& in) {
    GlueResource& registry = registry_of(call, in.registry_id);
    registry.description = in.description;
    registry.updated = call.now;
    return {.registry_name = glue_name(registry.arn), .registry_arn = registry.arn};
}

aws::glue::DeleteRegistry::Response delete_registry(Call& call, const aws::glue::DeleteRegistry& in) {
    const std::string arn = registry_of(call, in.registry_id).arn, prefix = glue_schema_prefix(arn);
    std::erase_if(call.store().glue.schemas, [&](const auto& it) { return it.first.starts_with(prefix); });
    call.store().glue.registries.erase(arn);
    return {.registry_name = glue_name(arn), .registry_arn = arn, .status = "DELETING"};
}

JsonObject list_registries(Call& call, const aws::glue::ListRegistries&) {
    std::vector<aws::glue::RegistryListItem> all;
    for (const auto& [arn, registry] : call.store().glue.registries) {
        if (arn.starts_with(call.arn("glue", "")))
            all.push_back(describe_registry<aws::glue::RegistryListItem>(registry));
    }
    return page(call, aws::glue::ListRegistries::Response{.registries = all});
}

template <class Out>
Out schema_summary(const std::string& arn) {
    return {.registry_name = glue_name(glue_registry_of(arn)),
            .schema_name = glue_name(arn),
            .schema_arn = arn,
            .schema_status = "AVAILABLE"};
}

template <class Out>
Out describe_schema(const GlueSchema& schema) {
    Out out = schema_summary<Out>(schema.arn);
    out.registry_arn = glue_registry_of(schema.arn);
    out.data_format = base::enum_name(schema.format);
    out.compatibility = base::enum_name(schema.compatibility);
    out.next_schema_version = schema.next_version;

    if (schema.versions.empty()) return out;
    out.schema_checkpoint = schema.checkpoint;
    out.latest_schema_version = schema.latest_version();
    return out;
}

aws::glue::CreateSchema::Response create_schema(Call& call, const aws::glue::CreateSchema& in) {
    GlueStore& store = call.store().glue;
    const std::string registry = registry_arn(call, *in.registry_id),
                      arn = glue_schema_prefix(registry) + in.schema_name;

    if (registry == call.arn("glue", fmt::format("registry/{}", default_registry)) && !store.find(registry))
        add_registry(call, {.arn = registry, .created = call.now, .updated = call.now});
    registry_of(call, *in.registry_id);
    if (store.find(arn))
        throw_api_error("AlreadyExistsException", "Schema already exists. SchemaName: " + glue_name(arn));
    if (count_in_region(call, store.schemas) >= max_versions) throw_quota_exceeded("schemas");

    GlueSchema& schema = store.schemas[arn] = GlueSchema{new_resource(call, in, arn)};
    call.read("DataFormat", schema.format);
    call.read("Compatibility", schema.compatibility);
    if (in.schema_definition.is_set()) register_definition(call, {.schema_arn = arn}, *in.schema_definition);

    auto out = describe_schema<aws::glue::CreateSchema::Response>(schema);
    out.description = in.description;
    out.tags = in.tags;

    if (schema.versions.empty()) return out;
    out.schema_version_id = schema.versions[0].id;
    out.schema_version_status = schema.versions[0].status();
    return out;
}

aws::glue::GetSchema::Response get_schema(Call& call, const aws::glue::GetSchema& in) {
    const GlueSchema& schema = schema_of(call, in.schema_id);
    return with_attributes(describe_schema<aws::glue::GetSchema::Response>(schema), schema);
}

aws::glue::UpdateSchema::Response update_schema(Call& call, const aws::glue::UpdateSchema& in) {
    GlueSchema& schema = schema_of(call, in.schema_id);
    const bool moves_checkpoint = in.schema_version_number.is_set() || in.compatibility.is_set();
    if (!moves_checkpoint && !in.description.is_set()) {
        throw_invalid_input(
            "At least one of Compatibility, Description or SchemaVersionNumber has to be provided.");
    }

    if (moves_checkpoint) {
        const GlueVersion& checkpoint =
            *version_of(call, {in.schema_id, {}, in.schema_version_number}).version;
        if (checkpoint.failed)
            throw_invalid_input("The checkpoint must be a version with the status AVAILABLE.");
        schema.checkpoint = checkpoint.number;
    }

    call.read("Compatibility", schema.compatibility);
    if (in.description.is_set()) schema.description = *in.description;
    schema.updated = call.now;

    return {.schema_arn = schema.arn,
            .schema_name = glue_name(schema.arn),
            .registry_name = glue_name(glue_registry_of(schema.arn))};
}

aws::glue::DeleteSchema::Response delete_schema(Call& call, const aws::glue::DeleteSchema& in) {
    const std::string arn = schema_of(call, in.schema_id).arn;
    call.store().glue.schemas.erase(arn);
    return {.schema_arn = arn, .schema_name = glue_name(arn), .status = "DELETING"};
}

JsonObject list_schemas(Call& call, const aws::glue::ListSchemas& in) {
    const std::string prefix = *in.registry_id == aws::glue::RegistryId()
                                   ? call.arn("glue", "")
                                   : glue_schema_prefix(registry_of(call, *in.registry_id).arn);

    // Only the schemas of the page are described, because there can be 10,000.
    JsonArray arns;
    for (const auto& entry : call.store().glue.schemas)
        if (entry.first.starts_with(prefix)) arns.emplace_back(entry.first);

    JsonObject out = page(call, "Schemas", arns);
    for (Json& item : make_array_at(out, "Schemas")) {
        const GlueSchema& schema = call.store().glue.schemas.at(std::string(item.as_string()));
        item = call.encode(with_attributes(schema_summary<aws::glue::SchemaListItem>(schema.arn), schema));
    }
    return out;
}

ResourceTags& stored_tags(const Call& call, const std::string& arn) {
    GlueResource* resource = call.store().glue.find(arn);
    if (resource && arn.starts_with(call.arn("glue", ""))) return resource->tags;
    throw_entity_not_found("Resource is not found. ResourceArn: " + arn);
}

aws::glue::GetTags::Response get_tags(Call& call, const aws::glue::GetTags& in) {
    return {.tags = stored_tags(call, in.resource_arn)};
}

void add_tags(Call& call, const aws::glue::TagResource& in) {
    add_resource_tags(call, stored_tags(call, in.resource_arn), in.tags_to_add);
}

void remove_tags(Call& call, const aws::glue::UntagResource& in) {
    remove_resource_tags(stored_tags(call, in.resource_arn), in.tags_to_remove);
}

} // namespace
} // namespace glue

Service glue_service() {
    using enum Effect;
    constexpr Resource registry{Resource::Type::glue_registry, "RegistryId"},
        new_registry{Resource::Type::glue_registry, "RegistryName"},
        schema{Resource::Type::glue_schema, "SchemaId"},
        new_schema{Resource::Type::glue_schema, "SchemaName"}, tagged{Resource::Type::arn, "ResourceArn"};

    std::vector<Operation> operations{
        {writes, needs("glue:CreateRegistry", new_registry), glue::create_registry},
        {reads, needs("glue:GetRegistry", registry), glue::get_registry},
        {writes, needs("glue:UpdateRegistry", registry), glue::update_registry},
        {writes, needs("glue:DeleteRegistry", registry), glue::delete_registry},
        {reads, needs("glue:ListRegistries", any_resource), glue::list_registries},
        {writes, needs("glue:CreateSchema", new_schema), glue::create_schema},
        {reads, needs("glue:GetSchema", schema), glue::get_schema},
        {writes, needs("glue:UpdateSchema", schema), glue::update_schema},
        {writes, needs("glue:DeleteSchema", schema), glue::delete_schema},
        {reads, needs("glue:ListSchemas", registry), glue::list_schemas},
        {reads, needs("glue:GetTags", tagged), glue::get_tags},
        {writes, needs("glue:TagResource", tagged), glue::add_tags},
        {writes, needs("glue:UntagResource", tagged), glue::remove_tags}};
    std::ranges::move(glue_version_operations(), std::back_inserter(operations));
    return {"glue", "InvalidInputException", std::move(operations)};
}

} // namespace gateway
