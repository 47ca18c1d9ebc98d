#pragma once
// The settings of `__remote_log_metadata`, and the rules that keep clients from damaging it (decision 0102).
// Any thread. Source: Apache Kafka's TopicBasedRemoteLogMetadataManager.

#include "base/topics/service_topics.h"
#include "kafka/metadata/image.h"

#include <array>

namespace metadata {

using base::remote_log_metadata_topic;

/// The configs that the topic must override, so that no broker default can remove or reject its records.
inline constexpr std::array<std::pair<std::string_view, std::string_view>, 6> remote_log_metadata_configs{{
    {"cleanup.policy", "delete"},
    {"max.message.bytes", "1048588"},
    {"remote.storage.enable", "false"},
    {"retention.bytes", "-1"},
    {"retention.ms", "-1"},
    {"unclean.leader.election.enable", "false"},
}};

/// Returns INVALID_CONFIG if `topic` is the metadata topic and lacks one of these overrides.
base::Result<> check_remote_log_metadata_configs(std::string_view topic, const ClusterImage::Configs& wanted);
/// Returns INVALID_TOPIC_EXCEPTION if `topic` is the metadata topic. `action` is a verb, such as "delete".
base::Result<> protect_remote_log_metadata(std::string_view topic, std::string_view action);

} // namespace metadata
