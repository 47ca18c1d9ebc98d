#include "kafka/metadata/configs/configs.h"

#include "base/assert.h"
#include "kafka/metadata/configs/tiered_configs.h"
#include "kafka/metadata/kafka_release.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace metadata {
namespace {

/// Converts a broker value to the unit of the topic key.
std::string scaled(std::string_view value, std::int64_t scale) {
    if (scale == 1) return std::string(value);
    const auto n = parse_integer(value);
    if (!n) return std::string(value);
    if (*n < 0) return std::to_string(*n); // Negative means unlimited in every unit.
    std::int64_t product = 0;
    if (__builtin_mul_overflow(*n, scale, &product)) product = INT64_MAX;
    return std::to_string(product);
}

template <class Map>
const std::string* find_config_value(const Map* map, std::string_view name) {
    if (map == nullptr) return nullptr;
    const auto found = map->find(name);
    return found == map->end() ? nullptr : &found->second;
}

constexpr std::array<BrokerSynonym, 2> roll{{{"log.roll.ms"}, {"log.roll.hours"}}};
constexpr std::array<BrokerSynonym, 2> jitter{{{"log.roll.jitter.ms"}, {"log.roll.jitter.hours"}}};
constexpr std::array<BrokerSynonym, 2> flush{
    {{"log.flush.interval.ms"}, {"log.flush.scheduler.interval.ms"}}};
constexpr std::array<BrokerSynonym, 3> retention{
    {{"log.retention.ms"}, {"log.retention.minutes"}, {"log.retention.hours"}}};

/// Returns `key` and its synonyms in other units, or an empty span if it has no synonyms.
std::span<const BrokerSynonym> synonyms_in_other_units(std::string_view key) {
    if (key == flush[0].name) return flush; // This synonym applies in one direction only.
    for (const std::span<const BrokerSynonym> family :
         {std::span<const BrokerSynonym>(roll), {jitter}, {retention}})
        if (std::ranges::count(family, key, &BrokerSynonym::name) > 0) return family;
    return {};
}

/// Collects the values of `names` from each source. The first one found wins.
class Resolver {
public:
    template <class Map>
    void layer(const Map* map, std::span<const BrokerSynonym> names, ConfigSource source) {
        for (const BrokerSynonym& name : names) {
            if (const std::string* value = find_config_value(map, name.name))
                add(name.name, *value, name.scale, source);
        }
    }
    void add(std::string_view name, std::string_view value, std::int64_t scale, ConfigSource source) {
        resolved_.synonyms.push_back({std::string(name), std::string(value), source});
        if (resolved_.synonyms.size() > 1) return;
        resolved_.value = scaled(value, scale);
        resolved_.source = source;
    }
    ResolvedConfig take() { return std::move(resolved_); }
    /// Like take(), but drops the synonyms that come before `name`: they are not values of that key.
    ResolvedConfig take_from(std::string_view name) {
        auto& all = resolved_.synonyms;
        all.erase(all.begin(), std::ranges::find(all, name, &ConfigSynonym::name));
        if (all.empty()) return {};
        resolved_.value = all.front().value;
        resolved_.source = all.front().source;
        return take();
    }

private:
    ResolvedConfig resolved_;
};

void add_broker_layers(Resolver& resolver, std::span<const BrokerSynonym> names, const ConfigLayers& layers) {
    resolver.layer(layers.dynamic_broker, names, ConfigSource::dynamic_broker);
    resolver.layer(layers.dynamic_default, names, ConfigSource::dynamic_default_broker);
    resolver.layer(layers.static_broker, names, ConfigSource::static_broker);
}

} // namespace

ConfigLayers config_layers(const ClusterImage& image, BrokerId own, const StaticConfig& static_broker,
                           std::string_view topic) {
    ConfigLayers layers;
    if (!topic.empty()) layers.topic = &image.configs_of(ConfigResourceType::topic, topic);
    layers.dynamic_broker = &image.configs_of(ConfigResourceType::broker, std::to_string(own.value));
    layers.dynamic_default = &image.configs_of(ConfigResourceType::broker, "");
    layers.static_broker = &static_broker;
    return layers;
}

ResolvedConfig resolve_topic_config(const ConfigDefinition& key, const ConfigLayers& layers) {
    Resolver resolver;
    if (const std::string* value = find_config_value(layers.topic, key.name))
        resolver.add(key.name, *value, 1, ConfigSource::topic);
    add_broker_layers(resolver, key.synonyms, layers);

    // The first broker synonym that has a default supplies it. Otherwise the key's own default applies.
    bool has_default = false;
    const KafkaRelease release = release_of(layers);
    for (const BrokerSynonym& synonym : key.synonyms) {
        const ConfigDefinition* broker_key = find_config(release, ConfigResourceType::broker, synonym.name);
        if (broker_key == nullptr || !broker_key->default_value) continue;
        resolver.add(synonym.name, *broker_key->default_value, synonym.scale, ConfigSource::default_value);
        has_default = true;
    }

    if (!has_default && key.default_value)
        resolver.add(key.name, *key.default_value, 1, ConfigSource::default_value);
    return resolver.take();
}

std::optional<std::string> configured_topic_value(const ConfigDefinition& key, const ConfigLayers& layers) {
    if (const std::string* value = find_config_value(layers.topic, key.name)) return *value;
    for (const auto* layer : {layers.dynamic_broker, layers.dynamic_default, layers.static_broker}) {
        if (layer == nullptr || layer->empty()) continue;
        for (const BrokerSynonym& synonym : key.synonyms) {
            if (const std::string* value = find_config_value(layer, synonym.name))
                return scaled(*value, synonym.scale);
        }
    }
    return std::nullopt;
}

ResolvedConfig resolve_broker_config(const ConfigDefinition& key, const ConfigLayers& layers) {
    Resolver resolver;
    const BrokerSynonym own[] = {{key.name}};
    const auto family = synonyms_in_other_units(key.name);
    const std::span<const BrokerSynonym> names =
        family.empty() ? std::span<const BrokerSynonym>(own) : family;

    add_broker_layers(resolver, names, layers);
    for (const BrokerSynonym& name : names) {
        const ConfigDefinition* definition = name.name == key.name ? &key : find_broker_config(name.name);
        if (definition->default_value)
            resolver.add(name.name, *definition->default_value, 1, ConfigSource::default_value);
    }

    return resolver.take_from(key.name);
}

std::int64_t broker_integer(std::string_view key, const ConfigLayers& layers) {
    const ConfigDefinition* definition = find_broker_config(key);
    RIPARIUM_ASSERT(definition != nullptr, "broker keys are looked up by their names");
    const auto resolved = resolve_broker_config(*definition, layers);
    const auto value = parse_integer(resolved.value.value_or(""));
    if (value) return *value;
    return parse_integer(definition->default_value.value_or("0")).value_or(0);
}

bool broker_boolean(std::string_view key, const ConfigLayers& layers) {
    const ConfigDefinition* definition = find_broker_config(key);
    RIPARIUM_ASSERT(definition != nullptr, "broker keys are looked up by their names");
    const auto resolved = resolve_broker_config(*definition, layers);
    const auto value = parse_boolean(resolved.value.value_or(""));
    if (value) return *value;
    return parse_boolean(definition->default_value.value_or("false")).value_or(false);
}

base::Result<> validate_topic_configs(const ClusterImage::Configs& overrides, const ConfigLayers& broker) {
    const auto invalid = [](std::string why) {
        return base::Error{kafka::ErrorCode::invalid_config, std::move(why)};
    };

    for (const auto& [name, value] : overrides) {
        const ConfigDefinition* key = find_config(release_of(broker), ConfigResourceType::topic, name);
        if (key == nullptr) return invalid(fmt::format("Unknown topic config name: {}", name));
        if (const auto ok = validate_value(*key, value); !ok) return ok;
    }

    ConfigLayers layers = broker;
    layers.topic = &overrides;
    const auto number = [&](std::string_view key) {
        return parse_integer(resolve_topic_config(*find_topic_config(key), layers).value.value_or(""))
            .value_or(0);
    };

    const std::int64_t min_lag = number("min.compaction.lag.ms"), max_lag = number("max.compaction.lag.ms");
    if (min_lag > max_lag) {
        return invalid(fmt::format(
            "conflict topic config setting min.compaction.lag.ms ({}) > max.compaction.lag.ms ({})", min_lag,
            max_lag));
    }

    return validate_tiered_topic(layers);
}

} // namespace metadata
