// AWS Glue Schema Registry: schema versions and their metadata.
#include "aws/gateway/glue/definition_diff.h"
#include "aws/gateway/glue/registration.h"
#include "aws/gateway/service.h"
#include "base/times.h"
#include "base/utf8.h"
#include "serde/schema/schema.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway {
namespace glue {
namespace {

constexpr std::size_t max_metadata_pairs = 10;
constexpr std::int32_t max_deleted_versions = 25;

template <class Out>
Out describe_version(const GlueSchema& schema, const GlueVersion& version, Out out) {
    out.schema_arn = schema.arn;
    out.schema_version_id = version.id;
    out.status = version.status();
    out.created_time = base::iso_time(version.created);
    return out;
}

GlueVersionRef selected_version(const Call& call, const auto& in) {
    return version_of(call, {in.schema_id, in.schema_version_id, in.schema_version_number});
}

aws::glue::RegisterSchemaVersion::Response register_version(Call& call,
                                                            const aws::glue::RegisterSchemaVersion& in) {
    const GlueVersion& version = register_definition(call, in.schema_id, in.schema_definition);
    return {.schema_version_id = version.id, .version_number = version.number, .status = version.status()};
}

aws::glue::GetSchemaVersion::Response get_version(Call& call, const aws::glue::GetSchemaVersion& in) {
    const auto [schema, version] = selected_version(call, in);
    const aws::glue::GetSchemaVersion::Response out{.schema_definition = version->definition,
                                                    .data_format = base::enum_name(schema->format),
                                                    .version_number = version->number};
    return describe_version(*schema, *version, out);
}

aws::glue::GetSchemaByDefinition::Response get_by_definition(Call& call,
                                                             const aws::glue::GetSchemaByDefinition& in) {
    const GlueSchema& schema = schema_of(call, in.schema_id);
    const GlueVersion* version = find_by_definition(schema, in.schema_definition);
    if (!version) throw_entity_not_found("Schema version is not found.");
    const aws::glue::GetSchemaByDefinition::Response out{.data_format = base::enum_name(schema.format)};
    return describe_version(schema, *version, out);
}

JsonObject list_versions(Call& call, const aws::glue::ListSchemaVersions& in) {
    const GlueSchema& schema = schema_of(call, in.schema_id);
    using Item = aws::glue::SchemaVersionListItem;
    std::vector<Item> all;
    for (const GlueVersion& version : schema.versions)
        all.push_back(describe_version(schema, version, Item{.version_number = version.number}));
    return page(call, aws::glue::ListSchemaVersions::Response{.schemas = all});
}

aws::glue::DeleteSchemaVersions::Response delete_versions(Call& call,
                                                          const aws::glue::DeleteSchemaVersions& in) {
    GlueSchema& schema = schema_of(call, in.schema_id);
    const std::string& range = in.versions; // The model allows "N" and "N-M", with up to six digits.
    const std::int32_t first = std::stoi(range), last = std::stoi(range.substr(range.find('-') + 1));

    if (last < first || last - first >= max_deleted_versions) {
        throw_invalid_input(
            fmt::format("Versions must be an ascending range of at most {} versions.", max_deleted_versions));
    }
    if (first == 1) throw_invalid_input("Cannot delete the first version of a schema. Use DeleteSchema.");
    if (first <= schema.checkpoint && schema.checkpoint <= last) {
        throw_invalid_input(
            fmt::format("Cannot delete checkpoint version {}. Move the checkpoint with UpdateSchema first.",
                        schema.checkpoint));
    }

    const aws::glue::ErrorDetails missing{"EntityNotFoundException", "Schema version is not found."};
    std::vector<aws::glue::SchemaVersionErrorItem> errors;
    for (std::int32_t number = first; number <= last; ++number) {
        if (std::erase_if(schema.versions, [&](const GlueVersion& it) { return it.number == number; }) == 0)
            errors.push_back({.version_number = number, .error_details = missing});
    }
    return {.schema_version_errors = errors};
}

aws::glue::GetSchemaVersionsDiff::Response diff_versions(Call& call,
                                                         const aws::glue::GetSchemaVersionsDiff& in) {
    const GlueVersion& first = *version_of(call, {in.schema_id, {}, in.first_schema_version_number}).version;
    const GlueVersion& second =
        *version_of(call, {in.schema_id, {}, in.second_schema_version_number}).version;
    return {.diff = definition_diff(first.definition, second.definition)};
}

aws::glue::CheckSchemaVersionValidity::Response
check_validity(Call& call, const aws::glue::CheckSchemaVersionValidity& in) {
    serde::SchemaSource source{.text = in.schema_definition};
    call.read("DataFormat", source.type);
    const auto parsed = serde::parse_schema(source);
    if (parsed) return {.valid = true};
    return {.valid = false, .error = base::as_utf8(serde::describe(parsed.error()).substr(0, 5000))};
}

/// A member that `filter` lacks matches any text.
bool metadata_matches(const aws::glue::MetadataKeyValuePair& filter, const GlueMetadataPair& pair) {
    return filter.metadata_key.value_or(pair.key) == pair.key &&
           filter.metadata_value.value_or(pair.value) == pair.value;
}

std::string describe_pair(const aws::glue::MetadataKeyValuePair& pair, const GlueVersion& version) {
    return fmt::format("schema version id: {}, metadata key: {}, metadata value: {}", version.id,
                       *pair.metadata_key, *pair.metadata_value);
}

template <class Request>
typename Request::Response metadata_response(const Request& in, const GlueSchema& schema,
                                             const GlueVersion& version) {
    return {.schema_arn = schema.arn,
            .schema_name = glue_name(schema.arn),
            .registry_name = glue_name(glue_registry_of(schema.arn)),
            .latest_version = version.number == schema.latest_version(),
            .version_number = version.number,
            .schema_version_id = version.id,
            .metadata_key = in.metadata_key_value.metadata_key,
            .metadata_value = in.metadata_key_value.metadata_value};
}

aws::glue::PutSchemaVersionMetadata::Response put_metadata(Call& call,
                                                           const aws::glue::PutSchemaVersionMetadata& in) {
    const auto [schema, version] = selected_version(call, in);

    if (std::ranges::any_of(version->metadata, std::bind_front(metadata_matches, in.metadata_key_value))) {
        throw_api_error("AlreadyExistsException",
                        "Resource already exist for " + describe_pair(in.metadata_key_value, *version));
    }
    if (version->metadata.size() >= max_metadata_pairs) {
        throw_api_error("ResourceNumberLimitExceededException",
                        "Your resource limits for Schema Version Metadata have been exceeded.");
    }

    version->metadata.push_back(
        {*in.metadata_key_value.metadata_key, *in.metadata_key_value.metadata_value, call.now});
    return metadata_response(in, *schema, *version);
}

aws::glue::RemoveSchemaVersionMetadata::Response
remove_metadata(Call& call, const aws::glue::RemoveSchemaVersionMetadata& in) {
    const auto [schema, version] = selected_version(call, in);
    if (std::erase_if(version->metadata, std::bind_front(metadata_matches, in.metadata_key_value)) == 0)
        throw_entity_not_found("Metadata is not found for " + describe_pair(in.metadata_key_value, *version));
    return metadata_response(in, *schema, *version);
}

/// The newest value of a key is its MetadataValue. A page counts keys.
JsonObject query_metadata(Call& call, const aws::glue::QuerySchemaVersionMetadata& in) {
    const GlueVersion& version = *selected_version(call, in).version;
    const auto& filters = *in.metadata_list;

    std::map<std::string, aws::glue::MetadataInfo> by_key;
    for (auto pair = version.metadata.rbegin(); pair != version.metadata.rend(); ++pair) {
        if (!filters.empty() &&
            std::ranges::none_of(filters, [&](const auto& it) { return metadata_matches(it, *pair); }))
            continue;
        const std::string created = base::iso_time(pair->created);
        if (!by_key.emplace(pair->key, aws::glue::MetadataInfo{pair->value, created}).second)
            by_key[pair->key].other_metadata_value_list.edit().push_back({pair->value, created});
    }

    JsonArray keys;
    for (const auto& entry : by_key) keys.emplace_back(entry.first);
    JsonObject out = page(call, "MetadataInfoMap", keys), infos;
    for (const std::string& key : texts_at(out, "MetadataInfoMap")) infos[key] = call.encode(by_key[key]);

    out["MetadataInfoMap"] = std::move(infos);
    out["SchemaVersionId"] = version.id;
    return out;
}

} // namespace
} // namespace glue

std::vector<Operation> glue_version_operations() {
    using enum Effect;
    constexpr Resource schema{Resource::Type::glue_schema, "SchemaId"};

    return {{writes, needs("glue:RegisterSchemaVersion", schema), glue::register_version},
            {reads, needs("glue:GetSchemaVersion", schema), glue::get_version},
            {reads, needs("glue:GetSchemaByDefinition", schema), glue::get_by_definition},
            {reads, needs("glue:ListSchemaVersions", schema), glue::list_versions},
            {writes, needs("glue:DeleteSchemaVersions", schema), glue::delete_versions},
            {reads, needs("glue:GetSchemaVersionsDiff", schema), glue::diff_versions},
            {reads, needs("glue:CheckSchemaVersionValidity", any_resource), glue::check_validity},
            {writes, needs("glue:PutSchemaVersionMetadata", schema), glue::put_metadata},
            {writes, needs("glue:RemoveSchemaVersionMetadata", schema), glue::remove_metadata},
            {reads, needs("glue:QuerySchemaVersionMetadata", schema), glue::query_metadata}};
}

} // namespace gateway
