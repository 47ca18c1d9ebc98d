// The typed configuration of a topic.
#include "base/assert.h"
#include "kafka/metadata/configs/configs.h"
#include "kafka/metadata/configs/tiered_configs.h"
#include "kafka/metadata/kafka_release.h"

#include <algorithm>

namespace metadata {
namespace {

/// Overwrites defaults with the values that are set. This runs for every partition, and most topics set few.
class TopicConfigReader {
public:
    explicit TopicConfigReader(const ConfigLayers& layers) : layers_(layers), release_(release_of(layers)) {}

    /// Returns nullopt if the key is unset or its value is invalid. Broker configs may hold invalid values.
    std::optional<std::string> text(std::string_view name) const {
        const ConfigDefinition* key = find_config(release_, ConfigResourceType::topic, name);
        RIPARIUM_ASSERT(key || !release_.is_native(), "topic keys are looked up by their names");
        if (!key) return std::nullopt;
        auto value = configured_topic_value(*key, layers_);
        if (!value || !validate_value(*key, *value)) return std::nullopt;
        return std::string(parse_string(*value));
    }
    template <class T>
    void number(std::string_view name, T& out) const {
        if (const auto value = text(name)) out = static_cast<T>(parse_integer(*value).value_or(out));
    }
    /// Accepts a stored "compact,". It is invalid now, but falling back to the default would delete data.
    void policy(EffectiveTopicConfig& out) const {
        const auto value = configured_topic_value(*find_topic_config("cleanup.policy"), layers_);
        if (!value) return;
        const auto words = parse_list(*value);
        const bool deletes = std::ranges::count(words, "delete") > 0,
                   compacts = std::ranges::count(words, "compact") > 0;
        if (!words.empty() && !deletes && !compacts) return;
        out.cleanup_delete = deletes;
        out.cleanup_compact = compacts;
    }
    void flag(std::string_view name, bool& out) const {
        if (const auto value = text(name)) out = parse_boolean(*value).value_or(out);
    }
    /// Before Kafka 4.0, both limits are unlimited by default, and then the older key applies (KIP-937).
    void timestamp_limits(EffectiveTopicConfig& out) const {
        const bool is_before_4 = release_.number < 400;
        if (is_before_4) out.timestamp_after_max_ms = INT64_MAX;
        number("message.timestamp.before.max.ms", out.timestamp_before_max_ms);
        number("message.timestamp.after.max.ms", out.timestamp_after_max_ms);
        for (std::int64_t* limit : {&out.timestamp_before_max_ms, &out.timestamp_after_max_ms})
            if (is_before_4 && *limit == INT64_MAX) number("message.timestamp.difference.max.ms", *limit);
    }
    void tiered_storage(EffectiveTopicConfig& out) const {
        flag("remote.storage.enable", out.remote_storage_enable);
        flag("remote.log.copy.disable", out.remote_log_copy_disable);
        flag("remote.log.delete.on.disable", out.remote_log_delete_on_disable);
        if (!release_.is_native() && text(msk_disable_policy_key) == "Delete")
            out.remote_log_delete_on_disable = true;

        number("local.retention.ms", out.local_retention_ms);
        number("local.retention.bytes", out.local_retention_bytes);

        // The brokers' default policy can change after the topic has been validated.
        if (out.remote_storage_enable) out.cleanup_compact = false;
    }

private:
    const ConfigLayers& layers_;
    const KafkaRelease release_;
};

CompressionType compression_of(std::string_view name) {
    if (name == "uncompressed") return CompressionType::uncompressed;
    if (name == "gzip") return CompressionType::gzip;
    if (name == "snappy") return CompressionType::snappy;
    if (name == "lz4") return CompressionType::lz4;
    if (name == "zstd") return CompressionType::zstd;
    return CompressionType::producer;
}

} // namespace

EffectiveTopicConfig effective_topic_config(const ConfigLayers& layers) {
    const TopicConfigReader read(layers);
    EffectiveTopicConfig c;

    read.policy(c);
    read.number("retention.ms", c.retention_ms);
    read.number("retention.bytes", c.retention_bytes);

    read.number("segment.bytes", c.segment_bytes);
    read.number("segment.ms", c.segment_ms);
    read.number("segment.jitter.ms", c.segment_jitter_ms);
    read.number("segment.index.bytes", c.segment_index_bytes);
    read.number("index.interval.bytes", c.index_interval_bytes);

    read.number("file.delete.delay.ms", c.file_delete_delay_ms);
    read.number("flush.messages", c.flush_messages);
    read.number("flush.ms", c.flush_ms);
    read.flag("preallocate", c.preallocate);

    read.number("max.message.bytes", c.max_message_bytes);
    read.number("min.insync.replicas", c.min_insync_replicas);

    if (const auto type = read.text("compression.type")) c.compression_type = compression_of(*type);
    read.number("compression.gzip.level", c.gzip_level);
    read.number("compression.lz4.level", c.lz4_level);
    read.number("compression.zstd.level", c.zstd_level);

    if (const auto type = read.text("message.timestamp.type")) c.log_append_time = *type == "LogAppendTime";
    read.timestamp_limits(c);

    read.number("delete.retention.ms", c.delete_retention_ms);
    read.number("min.compaction.lag.ms", c.min_compaction_lag_ms);
    read.number("max.compaction.lag.ms", c.max_compaction_lag_ms);
    if (const auto ratio = read.text("min.cleanable.dirty.ratio"))
        c.min_cleanable_dirty_ratio = parse_double(*ratio).value_or(c.min_cleanable_dirty_ratio);

    read.flag("unclean.leader.election.enable", c.unclean_leader_election);
    read.tiered_storage(c);
    return c;
}

} // namespace metadata
