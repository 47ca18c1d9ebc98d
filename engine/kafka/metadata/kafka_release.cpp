// Release names and feature levels. The config keys are in keys/key_history.cpp.
#include "kafka/metadata/kafka_release.h"

#include "kafka/metadata/features.h"

#include <algorithm>

namespace metadata {
namespace {

constexpr std::int16_t oldest_release = 202, oldest_kraft_release = 307, newest_msk_release = 402;

/// Source: MetadataVersion.LATEST_PRODUCTION in each release.
std::int16_t metadata_level_of(std::int16_t release) {
    if (release >= 402) return 29; // 4.2-IV1
    if (release == 401) return 27; // 4.1-IV1
    if (release == 400) return 25; // 4.0-IV3
    if (release == 309) return 21; // 3.9-IV0
    if (release == 308) return 20; // 3.8-IV0
    return 19;                     // 3.7-IV4
}

} // namespace

std::optional<KafkaRelease> parse_kafka_release(std::string_view name) {
    const auto is_digit = [&](std::size_t at) { return name[at] >= '0' && name[at] <= '9'; };
    if (name.size() < 3 || !is_digit(0) || name[1] != '.' || !is_digit(2) ||
        (name.size() > 3 && name[3] != '.'))
        return std::nullopt;

    KafkaRelease release;
    release.number =
        std::max(oldest_release, static_cast<std::int16_t>(100 * (name[0] - '0') + name[2] - '0'));
    release.kraft = name.ends_with(".kraft") || release.number >= 400;
    release.tiered = name.ends_with(".tiered");

    // Kafka 3.0 followed 2.8.
    if (release.number == 209 || release.number > newest_msk_release ||
        (release.kraft && release.number < oldest_kraft_release))
        return std::nullopt;
    return release;
}

KafkaRelease release_of(const StaticConfig& config) {
    const auto found = config.find(kafka_version_key);
    return found == config.end() ? KafkaRelease()
                                 : parse_kafka_release(found->second).value_or(KafkaRelease());
}

KafkaRelease release_of(const ConfigLayers& layers) {
    return layers.static_broker ? release_of(*layers.static_broker) : KafkaRelease();
}

std::map<std::string, FeatureRange> supported_features(KafkaRelease release) {
    if (release.is_native()) return supported_features();
    if (!release.kraft) return {};

    const std::string metadata_name(metadata_version_feature);
    if (release.number < 400) return {{metadata_name, {1, metadata_level_of(release.number)}}};

    auto features = supported_features();
    features[metadata_name] = {oldest_metadata_version, metadata_level_of(release.number)};
    if (release.number == 400) features.erase(std::string(share_feature));
    if (release.number < 402) features.erase(std::string(streams_feature));
    return features;
}

std::int16_t finalized_level(const ClusterImage& image, KafkaRelease own, std::string_view feature) {
    if (own.is_native()) return image.feature_level(feature);

    KafkaRelease oldest = own;
    for (const auto& [id, broker] : image.brokers()) {
        if (const auto found = broker.features.find(std::string(kafka_version_key));
            found != broker.features.end())
            oldest.number = std::min(oldest.number, found->second.max);
    }

    const auto supported = supported_features(oldest);
    const auto range = supported.find(std::string(feature));
    return range == supported.end() ? std::int16_t{0}
                                    : std::min(image.feature_level(feature), range->second.max);
}

} // namespace metadata
