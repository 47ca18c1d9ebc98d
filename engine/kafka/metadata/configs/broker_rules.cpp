// Validates static and dynamic broker configs as Apache Kafka does: first each value, then the constraints
// between values. The error messages are Kafka's.
#include "kafka/metadata/configs/configs.h"
#include "kafka/metadata/configs/listener_addresses.h"
#include "kafka/metadata/configs/tiered_configs.h"
#include "kafka/metadata/kafka_release.h"

#include <algorithm>
#include <array>
#include <fmt/ranges.h>

namespace metadata {
namespace {

using ConfigViolation = std::optional<std::string>;

/// Reads the values that a broker would have with the proposed configs.
class ProposedConfigs {
public:
    explicit ProposedConfigs(const ConfigLayers& layers) : layers_(layers) {}
    std::int64_t operator[](std::string_view key) const { return broker_integer(key, layers_); }
    std::string text(std::string_view key) const {
        return resolve_broker_config(*find_broker_config(key), layers_).value.value_or("");
    }

private:
    const ConfigLayers& layers_;
};

ConfigViolation check_not_greater(const ProposedConfigs& wanted, std::string_view low,
                                  std::string_view high) {
    if (wanted[low] <= wanted[high]) return std::nullopt;
    return fmt::format("{} must be less than or equal to {}", low, high);
}

/// Checks that `group.x.what` is between `group.x.min.what` and `group.x.max.what`.
ConfigViolation check_group_bounds(const ProposedConfigs& wanted, std::string_view group,
                                   std::string_view what) {
    const std::string own = fmt::format("group.{}.{}", group, what);
    const std::string min_key = fmt::format("group.{}.min.{}", group, what);
    const std::string max_key = fmt::format("group.{}.max.{}", group, what);
    if (auto why = check_not_greater(wanted, min_key, own)) return why;
    return check_not_greater(wanted, own, max_key);
}

ConfigViolation check_group_constraints(const ProposedConfigs& wanted) {
    for (const std::string_view group : {"consumer", "share", "streams"}) {
        for (const std::string_view what :
             {"heartbeat.interval.ms", "session.timeout.ms", "assignment.interval.ms"})
            if (auto why = check_group_bounds(wanted, group, what)) return why;

        const std::string beat = fmt::format("group.{}.heartbeat.interval.ms", group);
        const std::string session = fmt::format("group.{}.session.timeout.ms", group);
        if (wanted[beat] >= wanted[session]) return fmt::format("{} must be less than {}", beat, session);
    }

    for (const std::string_view what :
         {"delivery.count.limit", "partition.max.record.locks", "record.lock.duration.ms"})
        if (auto why = check_group_bounds(wanted, "share", what)) return why;

    constexpr std::string_view protocols = "group.coordinator.rebalance.protocols";
    const std::string enabled = wanted.text(protocols);
    if (std::ranges::count(parse_list(enabled), "classic") == 0)
        return std::string("Disabling the 'classic' protocol is not supported.");

    if (auto why = check_not_greater(wanted, "group.share.max.size", "group.share.max.share.sessions"))
        return why;
    return check_not_greater(wanted, "group.streams.num.standby.replicas",
                             "group.streams.max.standby.replicas");
}

ConfigViolation check_connection_constraints(const ProposedConfigs& wanted) {
    const std::int64_t idle = wanted["connections.max.idle.ms"];
    if (idle >= 0 && wanted["connection.failed.authentication.delay.ms"] >= idle) {
        return std::string(
            "connection.failed.authentication.delay.ms must be less than connections.max.idle.ms");
    }

    const std::int64_t queued = wanted["queued.max.request.bytes"];
    if (queued > 0 && queued < wanted["socket.request.max.bytes"])
        return std::string("queued.max.request.bytes must be larger or equal to socket.request.max.bytes");

    if (wanted["max.connections.per.ip"] == 0 &&
        parse_list(wanted.text("max.connections.per.ip.overrides")).empty()) {
        return std::string(
            "max.connections.per.ip can be set to zero only if max.connections.per.ip.overrides "
            "property is set.");
    }
    return std::nullopt;
}

ConfigViolation check_log_constraints(const ProposedConfigs& wanted) {
    constexpr std::int64_t min_bytes_per_cleaner = 1 << 20;
    const std::int64_t cleaners = std::max<std::int64_t>(1, wanted["log.cleaner.threads"]);
    if (wanted["log.cleaner.dedupe.buffer.size"] / cleaners <= min_bytes_per_cleaner)
        return std::string("log.cleaner.dedupe.buffer.size must be at least 1MB per cleaner thread.");

    if (auto why = check_not_greater(wanted, "replica.fetch.wait.max.ms", "replica.socket.timeout.ms"))
        return why;
    if (auto why = check_not_greater(wanted, "replica.fetch.wait.max.ms", "replica.lag.time.max.ms"))
        return why;
    return check_not_greater(wanted, "log.cleaner.min.compaction.lag.ms",
                             "log.cleaner.max.compaction.lag.ms");
}

ConfigViolation check_all_constraints(const ConfigLayers& layers) {
    const ProposedConfigs wanted(layers);
    for (const auto rule : {check_group_constraints, check_connection_constraints, check_log_constraints})
        if (auto why = rule(wanted)) return why;
    return std::nullopt;
}

// ---- dynamic configs

/// Listener-prefixed keys that may also be set as a cluster-wide default.
constexpr std::array<std::string_view, 3> listener_limits{"max.connections", "max.connection.creation.rate",
                                                          "num.network.threads"};
/// A thread count may at most double or halve in one update.
constexpr std::array<std::string_view, 4> thread_pools{
    "background.threads", "num.io.threads", "num.recovery.threads.per.data.dir", "num.replica.fetchers"};

bool is_per_broker_key(std::string_view name) {
    if (const auto base = strip_listener_prefix(name)) return std::ranges::count(listener_limits, *base) == 0;
    const ConfigDefinition* key = find_broker_config(name);
    return key && (key->scope == DynamicScope::per_broker || key->scope == DynamicScope::per_listener);
}

/// Returns an error that lists the keys in `changed` for which `wrong` is true, or nullopt if there are none.
template <class Wrong>
ConfigViolation list_invalid_keys(const ClusterImage::Configs& changed, std::string_view message,
                                  Wrong wrong) {
    std::vector<std::string_view> names;
    for (const auto& [name, value] : changed)
        if (wrong(name)) names.push_back(name);
    if (names.empty()) return std::nullopt;
    return fmt::format("{}: [{}]", message, fmt::join(names, ", "));
}

ConfigViolation check_dynamic_keys(const ClusterImage::Configs& changed) {
    const auto scope_is = [](DynamicScope scope) {
        return [scope](std::string_view name) {
            const ConfigDefinition* key = find_broker_config(name);
            return key && key->scope == scope;
        };
    };

    if (auto why = list_invalid_keys(changed, "Cannot update these configs dynamically",
                                     scope_is(DynamicScope::read_only)))
        return why;
    if (auto why = list_invalid_keys(changed, "These configs are derived from the cluster's layout",
                                     [](std::string_view name) {
                                         const ConfigDefinition* key = find_listener_config(name);
                                         return key && key->layout_derived;
                                     }))
        return why;

    return list_invalid_keys(
        changed,
        "These security configs can be dynamically updated only per-listener using the listener prefix",
        scope_is(DynamicScope::per_listener));
}

ConfigViolation check_thread_counts(const ClusterImage::Configs& changed, const ConfigLayers& before,
                                    const ConfigLayers& after) {
    for (const std::string_view pool : thread_pools) {
        if (!changed.contains(pool)) continue;

        const std::int64_t old = broker_integer(pool, before), wanted = broker_integer(pool, after);
        const auto refused = [&](std::string_view rule) {
            return fmt::format(
                "Dynamic thread count update validation failed for {}={}, value should {} the current "
                "value {}",
                pool, wanted, rule, old);
        };

        if (wanted < old / 2) return refused("be at least half");
        if (wanted > old * 2) return refused("not be greater than double");
    }
    return std::nullopt;
}

/// Returns the entries of `wanted` that differ from `present`. Only these are validated, so that a stored
/// value that breaks a newer rule does not block other updates.
ClusterImage::Configs changes(const ClusterImage::Configs& wanted, const ClusterImage::Configs* present) {
    ClusterImage::Configs changed;
    for (const auto& [name, value] : wanted) {
        if (present) {
            const auto found = present->find(name);
            if (found != present->end() && found->second == value) continue;
        }
        changed.emplace(name, value);
    }

    return changed;
}

} // namespace

base::Result<> validate_dynamic_broker_configs(const ClusterImage::Configs& wanted,
                                               const ConfigLayers& before, bool per_broker) {
    const auto refused = [](std::string why) {
        return base::Error{kafka::ErrorCode::invalid_request, std::move(why)};
    };

    const auto changed = changes(wanted, per_broker ? before.dynamic_broker : before.dynamic_default);
    if (auto why = check_dynamic_keys(changed)) return refused(std::move(*why));

    for (const auto& [name, value] : changed) {
        const ConfigDefinition* key = find_listener_config(name); // Kafka accepts unknown (plug-in) keys.
        if (!key) continue;
        if (const auto ok = validate_value(*key, value); !ok) return refused(ok.error().detail);
    }

    constexpr std::string_view needs_broker_id =
        "Cannot update these configs at default cluster level, broker id must be specified";
    if (!per_broker) {
        if (auto why = list_invalid_keys(changed, needs_broker_id, is_per_broker_key))
            return refused(std::move(*why));
    }

    ConfigLayers after = before;
    (per_broker ? after.dynamic_broker : after.dynamic_default) = &wanted;
    if (auto why = check_all_constraints(after)) return refused(std::move(*why));
    if (const auto ok = validate_default_local_retention(after);
        !ok && validate_default_local_retention(before))
        return refused(ok.error().detail);
    if (auto why = check_thread_counts(changed, before, after)) return refused(std::move(*why));
    return {};
}

base::Result<> validate_static_broker_configs(const StaticConfig& values) {
    const auto invalid = [](std::string why) {
        return base::Error{kafka::ErrorCode::invalid_config, std::move(why)};
    };

    // Names are written to server.properties unescaped, and per-listener names are not checked below.
    constexpr std::string_view name_characters =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-";
    for (const auto& [name, value] : values) {
        if (name.find_first_not_of(name_characters) != std::string::npos) {
            return invalid(fmt::format(
                "Invalid broker config name {:?}: use only letters, digits, '.', '_' and '-'", name));
        }
        if (name == kafka_version_key) {
            if (parse_kafka_release(value)) continue;
            return invalid(fmt::format("Invalid value {} for configuration {}: give a version of Amazon MSK "
                                       "up to 4.2, such as 3.6.0 or 3.9.x.kraft",
                                       value, name));
        }

        const ConfigDefinition* key = find_config(release_of(values), ConfigResourceType::broker, name);
        if (!key && strip_listener_prefix(name)) continue; // For example a per-mechanism SASL key.
        if (!key) return invalid(fmt::format("Unknown broker config name: {}", name));

        if (key->layout_derived)
            return invalid(fmt::format("{} is derived from the cluster's layout and cannot be set", name));
        if (name == custom_listeners_key)
            if (const auto parsed = parse_custom_listeners(value); !parsed) return parsed.error();
        if (const auto ok = validate_value(*key, value); !ok) return ok;
    }

    ConfigLayers layers;
    layers.static_broker = &values;
    if (auto why = check_all_constraints(layers)) return invalid(std::move(*why));
    return validate_default_local_retention(layers);
}

} // namespace metadata
