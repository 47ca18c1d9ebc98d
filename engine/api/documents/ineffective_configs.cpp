#include "api/documents/ineffective_configs.h"

#include <algorithm>
#include <fmt/format.h>

namespace api {
namespace {

struct IneffectiveConfigs {
    std::string_view reason;
    std::string_view key_patterns; ///< Separated by spaces. A * at the start or the end matches any text.
};

/// The first match applies. tests/rules/config_keys.py checks this list against the keys that brokers read.
constexpr IneffectiveConfigs ineffective_configs[] = {
    {"Its brokers have their own threads, queues and buffers.",
     "background.threads num.io.threads num.network.threads num.replica.fetchers "
     "num.recovery.threads.per.data.dir queued.max.* socket.listen.backlog.size "
     "*socket.receive.buffer.bytes socket.send.buffer.bytes *.coordinator.threads "
     "group.coordinator.background.threads *.append.linger.ms *.cached.buffer.max.bytes "
     "*.load.buffer.size *.purgatory.purge.interval.requests log.cleaner.threads log.cleaner.io.* "
     "remote.log.index.file.cache.* remote.log.manager.thread.pool.size "
     "remote.log.manager.follower.thread.pool.size"},
    {"Consumers that set client.rack always fetch from the closest replica.", "replica.selector.class"},
    {"The standard authorizer is always on. Use ACLs and allow.everyone.if.no.acl.found.",
     "authorizer.class.name early.start.listeners"},
    {"Its brokers load no Java plug-ins.",
     "*.class *.class.name *.class.path *.impl.prefix config.providers security.providers "
     "metric.reporters kafka.metrics.* metrics.* metrics match remote.log.metadata.*"},
    {"Configure TLS with the cluster's listeners and 'ripariumctl certificate'.",
     "ssl.allow.* ssl.cipher.suites ssl.client.auth ssl.enabled.protocols ssl.endpoint.* ssl.key* "
     "ssl.protocol ssl.provider ssl.secure.* ssl.trust*"},
    {"Its brokers use neither JAAS nor Kerberos, and do not log in with SASL. Create users with 'ripariumctl "
     "user'.",
     "sasl.jaas.config sasl.kerberos.* sasl.login.* sasl.mechanism.* sasl.oauthbearer.assertion.* "
     "sasl.oauthbearer.client.* sasl.oauthbearer.scope* sasl.oauthbearer.token.endpoint.url"},
    {"Limit connections with max.connections.per.ip or with network rules.",
     "max.connection.creation.rate max.connections.per.ip.overrides"},
    {"Set it for all groups, in the broker config with the prefix 'group.'.",
     "consumer.assignment.interval.ms share.assignment.interval.ms"},
    {"Classic, consumer, share and streams groups are always on.", "group.coordinator.rebalance.protocols"},
    {"A broker has one log directory.",
     "*alter.log.dirs.io.max.bytes.per.second alter.log.dirs.* num.replica.alter.log.dirs.threads "
     "log.dir.failure.timeout.ms"},
    {"Records are always stored and served in message format v2.",
     "*message.format.version *message.downconversion.enable"},
    {"This feature cannot be switched.",
     "controlled.shutdown.enable transaction.two.phase.commit.enable unstable.* "
     "*.topic.compression.codec controller.performance.*"},
    {"This limit is not configurable.",
     "fetch.max.bytes replica.fetch.min.bytes max.incremental.fetch.session.cache.slots "
     "max.request.partition.size.limit sasl.server.max.receive.size controller.quorum.fetch.max.bytes "
     "controller.quorum.fetch.snapshot.max.bytes internal.metadata.* metadata.max.* quota.window.* "
     "replication.quota.window.* remote.log.manager.copy.quota.* remote.log.manager.fetch.quota.*"},
    {"This timing is not configurable.",
     "*.delete.delay.ms *.checkpoint.interval.ms log.initial.task.delay.ms metadata.log.segment.ms "
     "request.timeout.ms *.socket.timeout.ms socket.connection.setup.* "
     "initial.broker.registration.timeout.ms server.max.startup.time.ms "
     "controller.quorum.election.backoff.max.ms controller.quorum.retry.backoff.ms "
     "replica.fetch.backoff.ms unclean.leader.election.interval.ms add.partitions.to.txn.* "
     "*.transaction.cleanup.interval.ms group.consumer.regex.refresh.interval.ms "
     "group.share.initialize.retry.interval.ms share.coordinator.cold.partition.snapshot.interval.ms "
     "delegation.token.expiry.check.interval.ms sasl.oauthbearer.jwks.endpoint.refresh.ms "
     "sasl.oauthbearer.jwks.endpoint.retry.* remote.log.manager.task.retry.jitter"},
};

/// Kafka applies these to a running broker.
constexpr std::string_view configs_read_at_start =
    "*max.connections max.connections.per.ip group.consumer.assignment.interval.ms "
    "group.share.assignment.interval.ms";

bool matches_config_pattern(std::string_view key, std::string_view key_patterns) {
    while (!key_patterns.empty()) {
        const std::string_view pattern = key_patterns.substr(0, key_patterns.find(' '));
        if (key == pattern || (pattern.starts_with('*') && key.ends_with(pattern.substr(1))) ||
            (pattern.ends_with('*') && key.starts_with(pattern.substr(0, pattern.size() - 1))))
            return true;
        key_patterns.remove_prefix(std::min(pattern.size() + 1, key_patterns.size()));
    }
    return false;
}

} // namespace

std::optional<std::string> no_effect_warning(std::string_view key, ConfigUse use) {
    const auto warning = [&](std::string_view reason) {
        return fmt::format("{} has no effect in Riparium. {}", key, reason);
    };

    if (use == ConfigUse::dynamic && matches_config_pattern(key, configs_read_at_start)) {
        return fmt::format("{} has no effect in Riparium as a dynamic config. Set it in the cluster file's "
                           "broker_config, or with 'serve --config'.",
                           key);
    }

    if (key.starts_with("listener.name.") && !key.ends_with(".max.connections"))
        return warning("Only max.connections can be set per listener.");
    for (const auto& [reason, key_patterns] : ineffective_configs)
        if (matches_config_pattern(key, key_patterns)) return warning(reason);
    return std::nullopt;
}

} // namespace api
