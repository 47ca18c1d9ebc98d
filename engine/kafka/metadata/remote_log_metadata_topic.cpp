#include "kafka/metadata/remote_log_metadata_topic.h"

#include <fmt/format.h>

namespace metadata {

base::Result<> check_remote_log_metadata_configs(std::string_view topic,
                                                 const ClusterImage::Configs& wanted) {
    if (topic != remote_log_metadata_topic) return {};

    for (const auto& [key, value] : remote_log_metadata_configs) {
        if (const auto found = wanted.find(key); found == wanted.end() || found->second != value) {
            return base::Error(
                kafka::ErrorCode::invalid_config,
                fmt::format(
                    "{} must have {}={}, because it is the only index of the records in tiered storage.",
                    topic, key, value));
        }
    }
    return {};
}

base::Result<> protect_remote_log_metadata(std::string_view topic, std::string_view action) {
    if (topic != remote_log_metadata_topic) return {};
    return base::Error(
        kafka::ErrorCode::invalid_topic_exception,
        fmt::format("Cannot {} {}, because it is the only index of the records in tiered storage.", action,
                    topic));
}

} // namespace metadata
