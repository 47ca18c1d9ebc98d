// AWS Glue Schema Registry: schema versions and their metadata.
#include "aws/gateway/glue/definition_diff.h"
#include "aws/gateway/glue/registration.h"
#include "aws/gateway/service.h"
#include "base/utf8.h"
#include "kafka/iam/times.h"
#include "serde/schema/schema.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway {
namespace glue {
namespace {

constexpr std::size_t max_metadata_pairs = 10;
constexpr std::int32_t max_deleted_versions = 25;

JsonObject describe_version(const GlueSchema& schema, const GlueVersion& version) {
    return {{"SchemaArn", schema.arn},
            {"SchemaVersionId", version.id},
            {"VersionNumber", version.number},
            {"Status", version.status()},
            {"CreatedTime", iam::iso_time(version.created)}};
}

JsonObject register_version(Call& call) {
    const GlueVersion& version = register_definition(call, schema_of(call));
    return {{"SchemaVersionId", version.id}, {"VersionNumber", version.number}, {"Status", version.status()}};
}

JsonObject get_version(Call& call) {
    const auto [schema, version] = version_of(call);
    JsonObject out = describe_version(*schema, *version);
    out["DataFormat"] = base::enum_name(schema->format);
    out["SchemaDefinition"] = version->definition;
    return out;
}

JsonObject get_by_definition(Call& call) {
    const GlueSchema& schema = schema_of(call);
    const GlueVersion* version = find_by_definition(schema, call.text("SchemaDefinition"));
    if (!version) throw_entity_not_found("Schema version is not found.");
    JsonObject out = describe_version(schema, *version);
    out["DataFormat"] = base::enum_name(schema.format);
    out.erase("VersionNumber");
    return out;
}

JsonObject list_versions(Call& call) {
    const GlueSchema& schema = schema_of(call);
    JsonArray all;
    for (const GlueVersion& version : schema.versions) all.push_back(describe_version(schema, version));
    return page(call, "Schemas", all);
}

JsonObject delete_versions(Call& call) {
    GlueSchema& schema = schema_of(call);
    const std::string range = call.text("Versions"); // The model allows "N" and "N-M", with up to six digits.
    const std::int32_t first = std::stoi(range), last = std::stoi(range.substr(range.find('-') + 1));
    if (last < first || last - first >= max_deleted_versions)
        throw_invalid_input(
            fmt::format("Versions must be an ascending range of at most {} versions.", max_deleted_versions));
    if (first == 1) throw_invalid_input("Cannot delete the first version of a schema. Use DeleteSchema.");
    if (first <= schema.checkpoint && schema.checkpoint <= last)
        throw_invalid_input(
            fmt::format("Cannot delete checkpoint version {}. Move the checkpoint with UpdateSchema first.",
                        schema.checkpoint));
    const JsonObject missing{{"ErrorCode", "EntityNotFoundException"},
                             {"ErrorMessage", "Schema version is not found."}};
    JsonArray errors;
    for (std::int32_t number = first; number <= last; ++number)
        if (std::erase_if(schema.versions, [&](const GlueVersion& it) { return it.number == number; }) == 0)
            errors.push_back(JsonObject{{"VersionNumber", number}, {"ErrorDetails", missing}});
    return {{"SchemaVersionErrors", errors}};
}

JsonObject diff_versions(Call& call) {
    const GlueVersion& first = *version_of(call, "FirstSchemaVersionNumber").version;
    const GlueVersion& second = *version_of(call, "SecondSchemaVersionNumber").version;
    return {{"Diff", definition_diff(first.definition, second.definition)}};
}

JsonObject check_validity(Call& call) {
    serde::SchemaSource source{.text = call.text("SchemaDefinition")};
    call.read("DataFormat", source.type);
    const auto parsed = serde::parse_schema(source);
    JsonObject out{{"Valid", parsed.has_value()}};
    if (!parsed) out["Error"] = base::as_utf8(serde::describe(parsed.error()).substr(0, 5000));
    return out;
}

/// A member that `filter` lacks matches any text.
bool metadata_matches(const Json& filter, const GlueMetadataPair& pair) {
    return text_at(filter.as_object(), "MetadataKey", pair.key) == pair.key &&
           text_at(filter.as_object(), "MetadataValue", pair.value) == pair.value;
}

std::string describe_pair(const Call& call, const GlueVersion& version) {
    return fmt::format("schema version id: {}, metadata key: {}, metadata value: {}", version.id,
                       call.text("MetadataKeyValue.MetadataKey"),
                       call.text("MetadataKeyValue.MetadataValue"));
}

JsonObject metadata_response(const Call& call, const GlueSchema& schema, const GlueVersion& version) {
    JsonObject out{{"SchemaArn", schema.arn},
                   {"SchemaName", glue_name(schema.arn)},
                   {"RegistryName", glue_name(glue_registry_of(schema.arn))},
                   {"LatestVersion", version.number == schema.latest_version()},
                   {"VersionNumber", version.number},
                   {"SchemaVersionId", version.id}};
    base::merge(out, object_at(call.in, "MetadataKeyValue"));
    return out;
}

JsonObject put_metadata(Call& call) {
    const auto [schema, version] = version_of(call);
    if (std::ranges::any_of(version->metadata,
                            std::bind_front(metadata_matches, call.in.at("MetadataKeyValue"))))
        throw_api_error("AlreadyExistsException",
                        "Resource already exist for " + describe_pair(call, *version));
    if (version->metadata.size() >= max_metadata_pairs)
        throw_api_error("ResourceNumberLimitExceededException",
                        "Your resource limits for Schema Version Metadata have been exceeded.");
    version->metadata.push_back(
        {call.text("MetadataKeyValue.MetadataKey"), call.text("MetadataKeyValue.MetadataValue"), call.now});
    return metadata_response(call, *schema, *version);
}

JsonObject remove_metadata(Call& call) {
    const auto [schema, version] = version_of(call);
    if (std::erase_if(version->metadata, std::bind_front(metadata_matches, call.in.at("MetadataKeyValue"))) ==
        0)
        throw_entity_not_found("Metadata is not found for " + describe_pair(call, *version));
    return metadata_response(call, *schema, *version);
}

/// The newest value of a key is its MetadataValue. A page counts keys.
JsonObject query_metadata(Call& call) {
    const GlueVersion& version = *version_of(call).version;
    const JsonArray& filters = array_at(call.in, "MetadataList");
    std::map<std::string, JsonObject> by_key;
    for (auto pair = version.metadata.rbegin(); pair != version.metadata.rend(); ++pair) {
        if (!filters.empty() &&
            std::ranges::none_of(filters, [&](const Json& it) { return metadata_matches(it, *pair); }))
            continue;
        const JsonObject value{{"MetadataValue", pair->value}, {"CreatedTime", iam::iso_time(pair->created)}};
        if (!by_key.emplace(pair->key, value).second)
            make_array_at(by_key[pair->key], "OtherMetadataValueList").push_back(value);
    }
    JsonArray keys;
    for (const auto& entry : by_key) keys.emplace_back(entry.first);
    JsonObject out = page(call, "MetadataInfoMap", keys), infos;
    for (const std::string& key : texts_at(out, "MetadataInfoMap")) infos[key] = by_key[key];
    out["MetadataInfoMap"] = std::move(infos);
    out["SchemaVersionId"] = version.id;
    return out;
}

} // namespace
} // namespace glue

std::vector<Operation> glue_version_operations() {
    using enum Protocols;
    using enum Effect;
    constexpr Resource schema{Resource::Type::glue_schema, "SchemaId"};
    return {{"RegisterSchemaVersion", aws_json, writes, needs("glue:RegisterSchemaVersion", schema),
             glue::register_version},
            {"GetSchemaVersion", aws_json, reads, needs("glue:GetSchemaVersion", schema), glue::get_version},
            {"GetSchemaByDefinition", aws_json, reads, needs("glue:GetSchemaByDefinition", schema),
             glue::get_by_definition},
            {"ListSchemaVersions", aws_json, reads, needs("glue:ListSchemaVersions", schema),
             glue::list_versions},
            {"DeleteSchemaVersions", aws_json, writes, needs("glue:DeleteSchemaVersions", schema),
             glue::delete_versions},
            {"GetSchemaVersionsDiff", aws_json, reads, needs("glue:GetSchemaVersionsDiff", schema),
             glue::diff_versions},
            {"CheckSchemaVersionValidity", aws_json, reads,
             needs("glue:CheckSchemaVersionValidity", any_resource), glue::check_validity},
            {"PutSchemaVersionMetadata", aws_json, writes, needs("glue:PutSchemaVersionMetadata", schema),
             glue::put_metadata},
            {"RemoveSchemaVersionMetadata", aws_json, writes,
             needs("glue:RemoveSchemaVersionMetadata", schema), glue::remove_metadata},
            {"QuerySchemaVersionMetadata", aws_json, reads, needs("glue:QuerySchemaVersionMetadata", schema),
             glue::query_metadata}};
}

} // namespace gateway
