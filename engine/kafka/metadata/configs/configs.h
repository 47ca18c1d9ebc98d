#pragma once
// Resolves and validates configs. The precedence is: topic override, dynamic broker config, dynamic cluster
// default, static config, default (KIP-226). Pure functions; any thread.

#include "kafka/metadata/configs/config_definition.h"
#include "kafka/metadata/image.h"

#include <map>
#include <string>
#include <vector>

namespace metadata {

/// The config_source values of DescribeConfigs.
enum class ConfigSource : std::int8_t {
    unknown = 0,
    topic = 1,
    dynamic_broker = 2,
    dynamic_default_broker = 3,
    static_broker = 4,
    default_value = 5,
    client_metrics = 7,
    group = 8,
};

/// A broker's static config (server.properties).
using StaticConfig = std::map<std::string, std::string, std::less<>>;

/// The config sources in which a key is looked up. The maps must outlive this struct.
struct ConfigLayers {
    const ClusterImage::Configs* topic = nullptr; ///< Null for broker keys.
    const ClusterImage::Configs* dynamic_broker = nullptr;
    const ClusterImage::Configs* dynamic_default = nullptr;
    const StaticConfig* static_broker = nullptr;
};

/// Returns the config layers of broker `own`. `topic` may be empty for broker keys.
ConfigLayers config_layers(const ClusterImage& image, BrokerId own, const StaticConfig& static_broker,
                           std::string_view topic = {});

struct ConfigSynonym {
    std::string name;
    std::string value;
    ConfigSource source = ConfigSource::default_value;
};

/// A key's value and where it comes from.
struct ResolvedConfig {
    std::optional<std::string> value; ///< nullopt means a null value.
    ConfigSource source = ConfigSource::default_value;
    /// Every source that has a value, highest precedence first. Each value is in the unit of its own key.
    std::vector<ConfigSynonym> synonyms;
};
ResolvedConfig resolve_topic_config(const ConfigDefinition& key, const ConfigLayers& layers);
ResolvedConfig resolve_broker_config(const ConfigDefinition& key, const ConfigLayers& layers);

/// A faster form of resolve_topic_config(). Returns the explicitly set value in the topic key's unit, or
/// nullopt if the default applies.
std::optional<std::string> configured_topic_value(const ConfigDefinition& key, const ConfigLayers& layers);

/// Typed broker values. They fall back to the default if the value is unset or invalid. REQUIRES: the key
/// exists.
std::int64_t broker_integer(std::string_view key, const ConfigLayers& layers);
bool broker_boolean(std::string_view key, const ConfigLayers& layers);

/// Validates topic overrides on top of `broker`. Returns INVALID_CONFIG with Kafka's message for an unknown
/// key, an invalid value, conflicting keys or an unsupported feature (tiered storage).
base::Result<> validate_topic_configs(const ClusterImage::Configs& overrides,
                                      const ConfigLayers& broker = {});

/// The keys of topics, brokers, groups or client metrics subscriptions. Empty for other resource types.
std::span<const ConfigDefinition> config_definitions(ConfigResourceType type);
/// Returns null if the resource type has no such key.
const ConfigDefinition* find_config(ConfigResourceType type, std::string_view name);

/// Validates group configs (KIP-848) on top of `broker`. Error: INVALID_CONFIG with Kafka's message.
base::Result<> validate_group_configs(const ClusterImage::Configs& wanted, const ConfigLayers& broker);
/// Validates a client metrics subscription (KIP-714). Errors: INVALID_REQUEST, INVALID_CONFIG.
base::Result<> validate_client_metrics_configs(const ClusterImage::Configs& wanted);

/// Validates the full set of dynamic configs that will replace those in `before`, for one broker or for the
/// cluster default. Only changed values are checked. Unknown keys are accepted, because Kafka plug-ins may
/// define them. Error: INVALID_REQUEST with Kafka's message.
base::Result<> validate_dynamic_broker_configs(const ClusterImage::Configs& wanted,
                                               const ConfigLayers& before, bool per_broker);

/// Validates a broker's static config. Returns INVALID_CONFIG with Kafka's message for a value that Apache
/// Kafka would not start with, an unknown key, or a key that is derived from the cluster's layout.
base::Result<> validate_static_broker_configs(const StaticConfig& values);

enum class CompressionType : std::uint8_t { uncompressed, gzip, snappy, lz4, zstd, producer };

/// A topic's parsed configuration. The field names give the units.
struct EffectiveTopicConfig {
    bool cleanup_delete = true;
    bool cleanup_compact = false;
    std::int64_t retention_ms = 604'800'000; ///< -1 means unlimited.
    std::int64_t retention_bytes = -1;       ///< -1 means unlimited.
    std::int32_t segment_bytes = 1'073'741'824;
    std::int64_t segment_ms = 604'800'000;
    std::int64_t segment_jitter_ms = 0;
    std::int32_t segment_index_bytes = 10'485'760;
    std::int32_t index_interval_bytes = 4096;
    std::int64_t file_delete_delay_ms = 60'000;
    std::int64_t flush_messages = INT64_MAX;
    std::int64_t flush_ms = INT64_MAX;
    bool preallocate = false;
    std::int32_t max_message_bytes = 1'048'588;
    std::int32_t min_insync_replicas = 1;
    CompressionType compression_type = CompressionType::producer;
    std::int32_t gzip_level = -1;
    std::int32_t lz4_level = 9;
    std::int32_t zstd_level = 3;
    bool log_append_time = false; ///< message.timestamp.type
    std::int64_t timestamp_before_max_ms = INT64_MAX;
    std::int64_t timestamp_after_max_ms = 3'600'000;
    std::int64_t delete_retention_ms = 86'400'000;
    std::int64_t min_compaction_lag_ms = 0;
    std::int64_t max_compaction_lag_ms = INT64_MAX;
    double min_cleanable_dirty_ratio = 0.5;
    bool unclean_leader_election = true;
    bool remote_storage_enable = false;
    bool remote_log_copy_disable = false;
    bool remote_log_delete_on_disable = false;
    std::int64_t local_retention_ms = -2;    ///< -2 means retention_ms.
    std::int64_t local_retention_bytes = -2; ///< -2 means retention_bytes.

    bool operator==(const EffectiveTopicConfig&) const = default;
};

/// Computed when a topic's or a broker's configuration changes, not per request.
EffectiveTopicConfig effective_topic_config(const ConfigLayers& layers);

} // namespace metadata
