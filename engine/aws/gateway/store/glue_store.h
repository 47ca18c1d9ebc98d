// The stored state of AWS Glue Schema Registry. Plain values; any thread. Private to engine/aws/gateway.
// Source: decision 0083.
#pragma once

#include "base/clock.h"
#include "base/json/fields.h"
#include "serde/schema/definition.h"

namespace gateway {

enum class GlueCompatibility { none, disabled, backward, backward_all, forward, forward_all, full, full_all };
constexpr auto enum_names(GlueCompatibility) {
    return std::array{"NONE",    "DISABLED",    "BACKWARD", "BACKWARD_ALL",
                      "FORWARD", "FORWARD_ALL", "FULL",     "FULL_ALL"};
}

/// A version can have several pairs with the same key.
struct GlueMetadataPair {
    std::string key, value;
    base::TimestampMs created = 0;

    void fields(base::JsonFields& f);
    bool operator==(const GlueMetadataPair&) const = default;
};

struct GlueVersion {
    std::string id; ///< The SchemaVersionId, which records carry.
    std::int32_t number = 0;
    std::string definition; ///< Exactly as it was registered.
    std::string digest;     ///< The SHA-256 of the canonical text, in hex.
    bool failed = false;    ///< It failed the compatibility check.
    base::TimestampMs created = 0;
    std::vector<GlueMetadataPair> metadata; ///< Oldest first.

    std::string_view status() const { return failed ? "FAILURE" : "AVAILABLE"; }

    void fields(base::JsonFields& f);
    bool operator==(const GlueVersion&) const = default;
};

/// The attributes of a registry, which a schema has too.
struct GlueResource {
    std::string arn, description;
    base::TimestampMs created = 0, updated = 0;
    std::map<std::string, std::string> tags;

    void fields(base::JsonFields& f);
    bool operator==(const GlueResource&) const = default;
};

struct GlueSchema : GlueResource {
    serde::SchemaType format = serde::SchemaType::avro;
    GlueCompatibility compatibility = GlueCompatibility::backward;
    std::int32_t checkpoint = 1;       ///< Compatibility checks ignore the versions before it.
    std::int32_t next_version = 1;     ///< The number of a deleted version is not used again.
    std::vector<GlueVersion> versions; ///< In ascending order.

    /// The number of the highest AVAILABLE version, or 0.
    std::int32_t latest_version() const;

    void fields(base::JsonFields& f);
    bool operator==(const GlueSchema&) const = default;
};

struct GlueVersionRef {
    GlueSchema* schema = nullptr;
    GlueVersion* version = nullptr;
};

struct GlueStore {
    std::map<std::string, GlueResource> registries; ///< By ARN.
    std::map<std::string, GlueSchema> schemas;      ///< By ARN.

    /// Returns the registry or the schema with this ARN, or null.
    GlueResource* find(const std::string& arn);
    /// Searches the schemas whose ARN starts with `arn_prefix`. Returns nulls if there is no such version.
    GlueVersionRef find_version(std::string_view arn_prefix, std::string_view id);

    void fields(base::JsonFields& f);
    bool operator==(const GlueStore&) const = default;
};

/// Returns the name in the ARN of a registry or a schema.
std::string glue_name(const std::string& arn);
/// Returns how the ARNs of a registry's schemas start.
std::string glue_schema_prefix(const std::string& registry_arn);
/// Returns the ARN of a schema's registry.
std::string glue_registry_of(const std::string& schema_arn);

} // namespace gateway
