// UpdateFeatures (KIP-584, KIP-778, KIP-966). The checks run in Kafka's order.
#include "kafka/metadata/controller/controller.h"
#include "kafka/metadata/features.h"
#include "kafka/metadata/record_versions.h"

#include <algorithm>
#include <fmt/format.h>

namespace metadata {
namespace {

using kafka::ErrorCode;
using FeatureUpdate = wire::UpdateFeaturesRequest::FeatureUpdateKey;
using FeatureRanges = std::map<std::string, FeatureRange>;

enum class UpgradeType : std::int8_t { upgrade = 1, safe_downgrade = 2, unsafe_downgrade = 3 };

constexpr std::string_view min_isr_key = "min.insync.replicas";

/// Returns why `node` does not support the requested level, or nullopt if it does.
std::optional<std::string> unsupported(const std::string& node, const FeatureRanges& supported,
                                       const FeatureUpdate& update) {
    const auto found = supported.find(update.feature);
    const FeatureRange range = found == supported.end() ? FeatureRange() : found->second;
    if (update.max_version_level >= range.min && update.max_version_level <= range.max) return std::nullopt;
    if (range.max == 0) return node + " does not support this feature.";
    if (range.min == range.max) return fmt::format("{} only supports versions {}", node, range.min);
    return fmt::format("{} only supports versions {}-{}", node, range.min, range.max);
}

ConfigRecord minimum_of(std::string broker, std::optional<std::string> value) {
    ConfigRecord record;
    record.resource_type = static_cast<std::int8_t>(ConfigResourceType::broker);
    record.resource_name = std::move(broker);
    record.name = min_isr_key;
    record.value = std::move(value);
    return record;
}

std::optional<std::string> unsafe_elr_downgrade(const ClusterImage& image, const FeatureUpdate& update) {
    if (update.feature != elr_feature || update.max_version_level > 0 ||
        static_cast<UpgradeType>(update.upgrade_type) != UpgradeType::safe_downgrade)
        return std::nullopt;

    // Without ELR, a partition that awaits unclean recovery gets a leader whose log was not compared.
    for (const auto& [topic, index] : image.lookup()->leaderless().sorted()) {
        const PartitionInfo& p = topic->partitions[static_cast<std::size_t>(index.value)];
        if (p.isr.empty() && p.elr.empty() && p.replicas.size() > 1) {
            return fmt::format("{}-{} is offline and could lose records. Start its brokers first, or "
                               "request an unsafe downgrade.",
                               topic->name, index.value);
        }
    }
    return std::nullopt;
}

} // namespace

base::Result<> ControllerCore::check_feature(const FeatureUpdate& update) const {
    const auto refuse = [&](const std::string& why) {
        return base::Error(ErrorCode::invalid_update_version,
                           fmt::format("Invalid update version {} for feature {}. {}",
                                       update.max_version_level, update.feature, why));
    };

    const auto type = static_cast<UpgradeType>(update.upgrade_type);
    if (type != UpgradeType::upgrade && type != UpgradeType::safe_downgrade &&
        type != UpgradeType::unsafe_downgrade)
        return refuse("The controller does not support the given upgrade type.");
    if (update.max_version_level < 0) return refuse("A feature version cannot be less than 0.");

    const FeatureRanges own = supported_features();
    if (const auto why = unsupported(fmt::format("Local controller {}", settings_.id.value), own, update))
        return refuse(*why);
    for (const auto& [id, broker] : image_.brokers()) {
        if (const auto why = unsupported(fmt::format("Broker {}", id.value), broker.features, update))
            return refuse(*why);
    }
    for (const auto& [id, controller] : image_.controllers()) {
        if (const auto why = unsupported(fmt::format("Controller {}", id.value), controller.features, update))
            return refuse(*why);
    }

    const std::int16_t present = image_.feature_level(update.feature);
    if (update.max_version_level < present && type == UpgradeType::upgrade) {
        return refuse("Can't downgrade the version of this feature without setting the upgrade type to "
                      "either safe or unsafe downgrade.");
    }
    if (update.max_version_level > present && type != UpgradeType::upgrade)
        return refuse("Can't downgrade to a newer version.");

    if (!own.contains(update.feature)) return refuse(fmt::format("Feature {} not found.", update.feature));
    if (const auto why = unsafe_elr_downgrade(image_, update)) return refuse(*why);
    return {};
}

/// Converts offline partitions when ELR is enabled or disabled. The replicas that may lead again are kept in
/// the ELR when it is enabled, and in the ISR when it is disabled.
void ControllerCore::set_elr_enabled(bool on, Records& records) const {
    for (const auto& [topic, index] : image_.lookup()->leaderless().sorted()) {
        const PartitionInfo& p = topic->partitions[static_cast<std::size_t>(index.value)];
        if (p.isr.empty() == on) continue;

        PartitionChangeRecord change;
        change.topic_id = topic->id;
        change.partition_id = index.value;
        const Replicas& known = p.elr.empty() ? p.last_known_elr : p.elr;
        change.isr = on ? std::vector<std::int32_t>() : to_wire_ids(known.empty() ? p.replicas : known);
        change.eligible_leader_replicas = on ? to_wire_ids(p.isr) : std::vector<std::int32_t>();
        change.last_known_elr.emplace();

        // A partition that was waiting for unclean recovery may have an active replica in its new ISR.
        const auto leader = std::ranges::find_if(*change.isr, [&](auto id) { return active(BrokerId(id)); });
        if (leader != change.isr->end()) change.leader = *leader;
        records.push_back(versioned(std::move(change)));
    }

    if (!on) return records.push_back(versioned(ClearElrRecord{}));

    // ELR requires a single cluster-wide min.insync.replicas.
    const ConfigLayers at_start{.static_broker = &settings_.static_config};
    if (!image_.configs_of(ConfigResourceType::broker, "").contains(min_isr_key))
        records.push_back(versioned(minimum_of("", std::to_string(broker_integer(min_isr_key, at_start)))));
    for (const auto& [resource, configs] : image_.configs()) {
        if (resource.type == ConfigResourceType::broker && !resource.name.empty() &&
            configs.contains(min_isr_key))
            records.push_back(versioned(minimum_of(resource.name, std::nullopt)));
    }
}

Decision<wire::UpdateFeaturesResponse>
ControllerCore::update_features(const wire::UpdateFeaturesRequest& request) {
    Decision<wire::UpdateFeaturesResponse> decision;
    std::map<std::string_view, const FeatureUpdate*> updates; // The last update of a feature wins.
    for (const FeatureUpdate& update : request.feature_updates) updates[update.feature] = &update;

    for (const auto& [name, update] : updates) {
        const auto checked = check_feature(*update);
        if (checked) continue;

        decision.response.error_code = static_cast<std::int16_t>(checked.error().code);
        decision.response.error_message =
            "The update failed for all features since the following feature had an error: " +
            checked.error().detail;
        return decision;
    }

    for (const auto& [name, update] : updates) {
        auto& result = decision.response.results.emplace_back();
        result.feature = name;
        result.error_message = "NONE"; // Kafka sends this text on success.

        const std::int16_t level = update->max_version_level;
        if (request.validate_only || level == image_.feature_level(name)) continue;
        if (name == elr_feature) set_elr_enabled(level > 0, decision.records);

        FeatureLevelRecord record;
        record.name = name;
        record.feature_level = level;
        decision.records.push_back(versioned(std::move(record)));
    }

    return decision;
}

} // namespace metadata
