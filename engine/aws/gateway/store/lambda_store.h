// The stored state of Lambda: event source mappings for Kafka, and local functions. All else is in the AWS
// emulator. Plain values; any thread. Private to engine/aws/gateway.
#pragma once

#include "base/clock.h"
#include "base/json/fields.h"
#include "features/pipelines/loss_log.h"
#include "features/pipelines/start_offsets.h"

#include <map>

namespace gateway {

struct FilterPattern {
    std::string pattern;

    void fields(base::JsonFields& f);
    bool operator==(const FilterPattern&) const = default;
};

struct SourceAccess {
    std::string type, uri;

    void fields(base::JsonFields& f);
    bool operator==(const SourceAccess&) const = default;
};

struct SchemaValidationConfig {
    std::string attribute; ///< KEY or VALUE.

    void fields(base::JsonFields& f);
    bool operator==(const SchemaValidationConfig&) const = default;
};

struct SchemaRegistryConfig {
    std::string uri;           ///< Empty if the mapping has no registry.
    std::string record_format; ///< JSON or SOURCE.
    std::vector<SourceAccess> access;
    std::vector<SchemaValidationConfig> validations;

    bool is_glue() const { return uri.starts_with("arn:aws:glue:"); }

    void fields(base::JsonFields& f);
    bool operator==(const SchemaRegistryConfig&) const = default;
};

/// The members that Lambda's requests and responses share, with their names there.
struct MappingSettings {
    std::string cluster_arn;                    ///< Empty for self-managed Kafka.
    std::vector<std::string> bootstrap_servers; ///< Only for self-managed Kafka.
    std::vector<std::string> topics;
    std::string starting_position;
    std::int32_t batch_size = 100;
    std::optional<std::int32_t> window_s, max_retries, max_record_age_s;
    std::optional<bool> bisect;
    std::vector<FilterPattern> filters;
    std::vector<std::string> response_types;
    std::vector<SourceAccess> source_access;
    std::string destination;
    /// These are only reported back.
    std::string kms_key;
    base::JsonObject provisioned_pollers, metrics, logging;

    void fields(base::JsonFields& f);
    bool operator==(const MappingSettings&) const = default;
};

struct EventSourceMapping {
    std::string arn, function_arn, group;
    /// The function's role when the mapping was last changed. Empty for the root's permissions.
    std::string role_arn;
    bool enabled = true;
    /// The time of AT_TIMESTAMP, the time of creation for LATEST, or 0 for TRIM_HORIZON.
    base::TimestampMs start_ms = 0;
    std::optional<pipelines::StartOffsets> start_offsets; ///< Unset until the brokers have reported them.
    pipelines::LossHistory losses;
    std::string pinned_cluster_id; ///< The first cluster that a self-managed mapping reached, or empty.
    base::TimestampMs modified = 0;
    MappingSettings settings;
    SchemaRegistryConfig schema_registry;
    std::map<std::string, std::string> tags;

    void fields(base::JsonFields& f);
    bool operator==(const EventSourceMapping&) const = default;
};

/// A function that runs outside the emulator. Exactly one of `command` and `url` is set, and it is used only
/// if it is approved (account_folder.h).
struct LocalFunction {
    std::string command, url;
    std::int32_t timeout_s = 900;
    std::string role_arn; ///< If empty, each mapping keeps its role.

    void fields(base::JsonFields& f);
    bool operator==(const LocalFunction&) const = default;
};

struct LambdaStore {
    std::map<std::string, EventSourceMapping> mappings;   ///< By UUID.
    std::map<std::string, LocalFunction> local_functions; ///< By name. They exist in every region.

    void fields(base::JsonFields& f);
    bool operator==(const LambdaStore&) const = default;
};

} // namespace gateway
