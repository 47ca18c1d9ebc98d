// The config keys of Kafka releases before 4.3. Sources: the KIPs that are named below, and the upgrade notes
// of Apache Kafka 4.0.
#include "kafka/metadata/configs/tiered_configs.h"
#include "kafka/metadata/kafka_release.h"
#include "kafka/metadata/keys/tables.h"

#include <algorithm>

namespace metadata::keys {
namespace {

struct AddedKey {
    std::string_view name; ///< A topic, broker or group key, or a prefix if it ends with a dot.
    std::int16_t since;
    bool in_msk_tiered = false;
};

/// The first match applies. Keys that configure Riparium's own KRaft nodes are valid in every release.
constexpr AddedKey added_keys[] = {
    {"add.partitions.to.txn.", 400},                    // KIP-890
    {"compression.gzip.level", 308},                    // KIP-390
    {"compression.lz4.level", 308},                     // KIP-390
    {"compression.zstd.level", 308},                    // KIP-390
    {"cordoned.log.dirs", 403},                         // KIP-1066
    {"group.consumer.", 307},                           // KIP-848
    {"group.coordinator.", 307},                        // KIP-848
    {"group.share.", 400},                              // KIP-932
    {"group.streams.", 401},                            // KIP-1071
    {"local.retention.", 300, true},                    // KIP-405
    {"log.cleaner.max.compaction.lag.ms", 203},         // KIP-354
    {"log.local.retention.", 306, true},                // KIP-405
    {"log.message.timestamp.after.max.ms", 306},        // KIP-937
    {"log.message.timestamp.before.max.ms", 306},       // KIP-937
    {"max.compaction.lag.ms", 203},                     // KIP-354
    {"max.connection.creation.rate", 207},              // KIP-612
    {"max.connections", 203},                           // KIP-402
    {"max.request.partition.size.limit", 308},          // KIP-966
    {"message.timestamp.after.max.ms", 306},            // KIP-937
    {"message.timestamp.before.max.ms", 306},           // KIP-937
    {"producer.id.expiration.", 304},                   // KIP-854
    {"remote.log.copy.disable", 309},                   // KIP-950
    {"remote.log.delete.on.disable", 309},              // KIP-950
    {"remote.", 300, true},                             // KIP-405
    {"replica.selector.class", 204},                    // KIP-392
    {"sasl.oauthbearer.", 301},                         // KIP-768
    {"share.", 400},                                    // KIP-932
    {"streams.", 401},                                  // KIP-1071
    {"telemetry.max.bytes", 307},                       // KIP-714
    {"transaction.partition.verification.enable", 306}, // KIP-890
    {"transaction.two.phase.commit.enable", 401},       // KIP-939
};

constexpr std::array old_down_conversion{BrokerSynonym{"log.message.downconversion.enable"}};
constexpr std::array old_format_version{BrokerSynonym{"log.message.format.version"}};
constexpr std::array old_timestamp_after{BrokerSynonym{"log.message.timestamp.after.max.ms"}};
constexpr std::array old_timestamp_difference{BrokerSynonym{"log.message.timestamp.difference.max.ms"}};

constexpr std::array topic_keys_before_4{
    key("message.downconversion.enable", T::boolean, "true", {},
        "Convert records for consumers older than Kafka 0.11. Riparium does not serve those.",
        S::cluster_wide, old_down_conversion),
    key("message.format.version", T::string, "3.0-IV1", {},
        "The record format on disk. Riparium always writes version 2.", S::cluster_wide, old_format_version),
    key("message.timestamp.after.max.ms", T::int64, int64_max, at_least(0),
        "How far ahead of the broker's clock a record's timestamp may be.", S::cluster_wide,
        old_timestamp_after),
    key("message.timestamp.difference.max.ms", T::int64, int64_max, at_least(0),
        "How far a record's timestamp may be from the broker's clock, in either direction.", S::cluster_wide,
        old_timestamp_difference),
};

constexpr std::array<Words, 2> disable_policy_words{"Delete", "None"};
constexpr ConfigDefinition msk_disable_policy = when_set(
    key(msk_disable_policy_key, T::string, "None", one_of(disable_policy_words),
        "With Delete, remote.storage.enable=false deletes the topic's tiered data and cannot be undone.",
        S::cluster_wide));

/// Each of these topic keys has a broker key that differs only in its name.
std::vector<ConfigDefinition> broker_keys_before_4() {
    std::vector<ConfigDefinition> all(topic_keys_before_4.begin(), topic_keys_before_4.end());
    for (ConfigDefinition& definition : all) {
        definition.name = definition.synonyms.front().name;
        definition.synonyms = {};
    }
    return all;
}

std::span<const ConfigDefinition> keys_before_4(ConfigResourceType type) {
    static const std::vector<ConfigDefinition> broker_keys = broker_keys_before_4();
    if (type == ConfigResourceType::topic) return topic_keys_before_4;
    if (type == ConfigResourceType::broker) return broker_keys;
    return {};
}

bool was_added_later(KafkaRelease release, ConfigResourceType type, std::string_view name) {
    if (!has_config_resource(release, type)) return true;
    if (type == ConfigResourceType::client_metrics || type == ConfigResourceType::broker_logger) return false;
    for (const AddedKey& added : added_keys) {
        if (added.name.ends_with('.') ? name.starts_with(added.name) : name == added.name)
            return release.number < added.since && !(release.tiered && added.in_msk_tiered);
    }
    return false;
}

} // namespace
} // namespace metadata::keys

namespace metadata {

bool has_config_resource(KafkaRelease release, ConfigResourceType type) {
    if (type == ConfigResourceType::group) return release.number >= 400;  // KIP-848
    if (type == ConfigResourceType::client_metrics) return release.kraft; // KIP-714
    return true;
}

const ConfigDefinition* find_config_before_kafka_4(ConfigResourceType type, std::string_view name) {
    const auto all = keys::keys_before_4(type);
    const auto found = std::ranges::find(all, name, &ConfigDefinition::name);
    return found == all.end() ? nullptr : &*found;
}

const ConfigDefinition* find_config(KafkaRelease release, ConfigResourceType type, std::string_view name) {
    if (type == ConfigResourceType::broker) name = strip_listener_prefix(name).value_or(name);
    if (release.is_native()) return find_config(type, name);
    if (keys::was_added_later(release, type, name)) return nullptr;
    if (type == ConfigResourceType::topic && name == msk_disable_policy_key) return &keys::msk_disable_policy;
    const ConfigDefinition* older = release.number < 400 ? find_config_before_kafka_4(type, name) : nullptr;
    return older ? older : find_config(type, name);
}

std::vector<const ConfigDefinition*> config_definitions(KafkaRelease release, ConfigResourceType type) {
    std::vector<const ConfigDefinition*> all;
    for (const auto table :
         {config_definitions(type), keys::keys_before_4(type), std::span(&keys::msk_disable_policy, 1)}) {
        for (const ConfigDefinition& key : table)
            if (find_config(release, type, key.name) == &key) all.push_back(&key);
    }
    std::ranges::sort(all, {}, &ConfigDefinition::name);
    return all;
}

} // namespace metadata
