#include "kafka/metadata/configs/tiered_configs.h"

#include "kafka/metadata/kafka_release.h"
#include "kafka/metadata/remote_log_metadata_topic.h"
#include "kafka/metadata/topic_names.h"

#include <array>
#include <fmt/format.h>

namespace metadata {
namespace {

constexpr std::string_view tiering_disabled_marker = "riparium.remote.storage.disabled";
constexpr std::int64_t same_as_total_retention = -2;

base::Error invalid_tiering(std::string message) {
    return {kafka::ErrorCode::invalid_config, std::move(message)};
}

bool enables_tiering(const ClusterImage::Configs& overrides) {
    const auto found = overrides.find("remote.storage.enable");
    return found != overrides.end() && parse_boolean(found->second) == true;
}

bool has_tiered_storage(const ConfigLayers& layers) {
    return broker_boolean("remote.log.storage.system.enable", layers);
}

bool has_msk_tiering_rules(const ConfigLayers& layers) {
    return !release_of(layers).is_native() && has_tiered_storage(layers);
}

/// Unlike EffectiveTopicConfig, this includes a compaction that a tiered topic ignores.
bool has_cleanup_policy(const ConfigLayers& layers, std::string_view policy) {
    const auto value = configured_topic_value(*find_topic_config("cleanup.policy"), layers);
    return value.value_or("delete").find(policy) != std::string::npos;
}

struct RetentionLimits {
    std::string_view unit;
    std::int64_t local = 0, total = 0;
};

std::array<RetentionLimits, 2> retention_limits(const EffectiveTopicConfig& config) {
    return {{{"bytes", config.local_retention_bytes, config.retention_bytes},
             {"ms", config.local_retention_ms, config.retention_ms}}};
}

/// `prefix` is "log." for the keys of a broker.
base::Result<> check_local_retention(const EffectiveTopicConfig& config, std::string_view prefix) {
    for (const auto& [unit, local, total] : retention_limits(config)) {
        if (total < 0 || (local != -1 && local <= total)) continue;

        const std::string rule =
            local == -1 ? fmt::format("-1 as {}retention.{} value is set as {}.", prefix, unit, total)
                        : fmt::format("more than {}retention.{} property value: {}", prefix, unit, total);
        return invalid_tiering(
            fmt::format("Invalid value {} for configuration {}local.retention.{}: Value must not be {}",
                        local, prefix, unit, rule));
    }
    return {};
}

base::Result<> check_copy_disable(const EffectiveTopicConfig& config) {
    if (!config.remote_log_copy_disable) return {};

    for (const auto& [unit, local, total] : retention_limits(config)) {
        if (local != same_as_total_retention && local != total) {
            return invalid_tiering(fmt::format(
                "When `remote.log.copy.disable` is set to true, the `local.retention.{0}` and "
                "`retention.{0}` "
                "must be set to the identical value because there will be no more logs copied to the remote "
                "storage.",
                unit));
        }
    }
    return {};
}

base::Result<> check_msk_minimums(const EffectiveTopicConfig& config) {
    struct Minimum {
        std::string_view key;
        std::int64_t value, minimum;
        std::string_view readable;
    };

    for (const Minimum& limit : {Minimum{"segment.bytes", config.segment_bytes, 48 << 20, "48 MiB"},
                                 Minimum{"segment.ms", config.segment_ms, 600'000, "10 minutes"},
                                 Minimum{"retention.ms", config.retention_ms, 259'200'000, "3 days"}}) {
        if (limit.value >= 0 && limit.value < limit.minimum) {
            return invalid_tiering(
                fmt::format("Invalid value {} for configuration {}: Value must be at least {} "
                            "({}) for a topic with tiered storage on Amazon MSK",
                            limit.value, limit.key, limit.minimum, limit.readable));
        }
    }
    return {};
}

base::Result<> check_msk_topic_change(const ClusterImage::Configs& present, const ConfigLayers& wanted) {
    if (enables_tiering(*wanted.topic) && present.contains(tiering_disabled_marker)) {
        return invalid_tiering("Tiered storage was disabled for this topic, and Amazon MSK cannot enable it "
                               "again. Create a new topic.");
    }

    ConfigLayers before = wanted;
    before.topic = &present;
    // A tiered topic may override an inherited compaction, which would block every other change.
    if (enables_tiering(present) && has_cleanup_policy(before, "compact")) return {};

    for (const std::string_view policy : {"compact", "delete"}) {
        if (has_cleanup_policy(before, policy) != has_cleanup_policy(wanted, policy)) {
            return invalid_tiering("An Amazon MSK cluster with tiered storage does not support altering the "
                                   "cleanup.policy of a topic. Create a new topic.");
        }
    }
    return {};
}

base::Result<> check_disabling_tiering(const ConfigLayers& wanted) {
    if (effective_topic_config(wanted).remote_log_delete_on_disable) return {};

    const bool is_msk = !release_of(wanted).is_native();
    return invalid_tiering(
        fmt::format("It is invalid to disable remote storage without deleting remote data. {}If you want to "
                    "disable remote "
                    "storage and delete all remote data, please set `remote.storage.enable=false,{}`.",
                    is_msk ? ""
                           : "If you want to keep the remote data and turn to read only, please set "
                             "`remote.storage.enable=true,remote.log.copy.disable=true`. ",
                    is_msk ? "remote.log.msk.disable.policy=Delete" : "remote.log.delete.on.disable=true"));
}

} // namespace

base::Result<> validate_tiered_topic(const ConfigLayers& layers) {
    if (!enables_tiering(*layers.topic)) return {};
    if (!has_tiered_storage(layers)) {
        return invalid_tiering("Tiered Storage functionality is disabled in the broker. Topic cannot be "
                               "configured with remote log storage.");
    }
    if (has_cleanup_policy(layers, "compact")) {
        return invalid_tiering("Remote log storage only supports topics with cleanup.policy=delete or "
                               "cleanup.policy being an empty list.");
    }

    const EffectiveTopicConfig config = effective_topic_config(layers);
    if (auto ok = check_local_retention(config, ""); !ok) return ok;
    if (auto ok = check_copy_disable(config); !ok) return ok;
    if (broker_boolean(msk_tiered_limits_key, layers)) return check_msk_minimums(config);
    return {};
}

base::Result<> validate_tiering_change(std::string_view topic, const ClusterImage::Configs* present,
                                       const ConfigLayers& wanted) {
    const bool enabled = enables_tiering(*wanted.topic);
    if (enabled && (is_internal_topic(topic) || topic == remote_log_metadata_topic))
        return invalid_tiering(fmt::format("The internal topic {} cannot use remote log storage.", topic));
    if (auto ok = check_remote_log_metadata_configs(topic, *wanted.topic); !ok) return ok;

    if (!present) return {};
    if (!enabled && enables_tiering(*present))
        if (auto ok = check_disabling_tiering(wanted); !ok) return ok;
    if (has_msk_tiering_rules(wanted)) return check_msk_topic_change(*present, wanted);
    return {};
}

void mark_disabled_tiering(const ClusterImage::Configs& present, const ConfigLayers& broker,
                           ClusterImage::Configs& wanted) {
    if (!has_msk_tiering_rules(broker) || enables_tiering(wanted)) return;
    if (enables_tiering(present) || present.contains(tiering_disabled_marker))
        wanted.emplace(tiering_disabled_marker, "true");
}

base::Result<> validate_default_local_retention(const ConfigLayers& broker) {
    if (!has_tiered_storage(broker)) return {};
    return check_local_retention(effective_topic_config(broker), "log.");
}

} // namespace metadata
