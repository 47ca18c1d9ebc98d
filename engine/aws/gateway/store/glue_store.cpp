#include "aws/gateway/store/glue_store.h"

namespace gateway {

void GlueMetadataPair::fields(base::JsonFields& f) {
    f("key", key);
    f("value", value);
    f("created", created);
}

void GlueVersion::fields(base::JsonFields& f) {
    f("id", id);
    f("number", number);
    f("definition", definition);
    f("digest", digest);
    f.if_set("failed", failed);
    f("created", created);
    f.if_set("metadata", metadata);
}

void GlueResource::fields(base::JsonFields& f) {
    f("arn", arn);
    f.if_set("description", description);
    f("created", created);
    f("updated", updated);
    f.if_set("tags", tags);
}

std::int32_t GlueSchema::latest_version() const {
    for (auto version = versions.rbegin(); version != versions.rend(); ++version)
        if (!version->failed) return version->number;
    return 0;
}

void GlueSchema::fields(base::JsonFields& f) {
    GlueResource::fields(f);
    f("format", format);
    f("compatibility", compatibility);
    f("checkpoint", checkpoint);
    f("nextVersion", next_version);
    f("versions", versions);
}

GlueResource* GlueStore::find(const std::string& arn) {
    if (registries.contains(arn)) return &registries.at(arn);
    return schemas.contains(arn) ? &schemas.at(arn) : nullptr;
}

GlueVersionRef GlueStore::find_version(std::string_view arn_prefix, std::string_view id) {
    for (auto& [arn, schema] : schemas) {
        for (GlueVersion& version : schema.versions)
            if (version.id == id && arn.starts_with(arn_prefix)) return {&schema, &version};
    }
    return {};
}

void GlueStore::fields(base::JsonFields& f) {
    f.if_set("glueRegistries", registries);
    f.if_set("glueSchemas", schemas);
}

std::string glue_name(const std::string& arn) {
    return arn.substr(arn.rfind('/') + 1);
}

std::string glue_schema_prefix(const std::string& registry_arn) {
    return registry_arn.substr(0, registry_arn.rfind(':')) + ":schema/" + glue_name(registry_arn) + '/';
}

std::string glue_registry_of(const std::string& schema_arn) {
    return schema_arn.substr(0, schema_arn.rfind(':')) + ":registry/" +
           glue_name(schema_arn.substr(0, schema_arn.rfind('/')));
}

} // namespace gateway
