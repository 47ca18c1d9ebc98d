#pragma once
// The rules for the configs of tiered storage. Sources: Apache Kafka's LogConfig and DynamicLogConfig
// (KIP-405, KIP-950), and "Tiered storage constraints and limitations" in the Amazon MSK Developer Guide.
// MSK's rules apply if the cluster presents one of MSK's Kafka versions. Pure functions; any thread.

#include "kafka/metadata/configs/configs.h"

namespace metadata {

/// MSK's counterpart of remote.log.delete.on.disable. Its values are Delete and None.
inline constexpr std::string_view msk_disable_policy_key = "remote.log.msk.disable.policy";
/// The broker config that turns on MSK's minimum segment size, roll time and retention.
inline constexpr std::string_view msk_tiered_limits_key = "riparium.msk.tiered.limits.enable";

/// Validates a topic whose overrides are in `layers`. Error: INVALID_CONFIG.
base::Result<> validate_tiered_topic(const ConfigLayers& layers);

/// Validates the step from the overrides `present` to those in `wanted`. `present` is null for a new topic.
/// Error: INVALID_CONFIG.
base::Result<> validate_tiering_change(std::string_view topic, const ClusterImage::Configs* present,
                                       const ConfigLayers& wanted);

/// Under MSK's rules, adds a marker to `wanted` if tiering is or has been turned off for the topic. Clients
/// cannot see or remove the marker, and it prevents turning tiering on again.
void mark_disabled_tiering(const ClusterImage::Configs& present, const ConfigLayers& broker,
                           ClusterImage::Configs& wanted);

/// With tiered storage, checks that a broker's log.local.retention.* does not exceed its log.retention.*.
/// Error: INVALID_CONFIG.
base::Result<> validate_default_local_retention(const ConfigLayers& broker);

} // namespace metadata
