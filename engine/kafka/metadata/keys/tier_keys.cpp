// Broker keys, sorted by name. Tiered storage.
#include "kafka/metadata/keys/tables.h"

#include <array>

namespace metadata::keys {
namespace {

constexpr std::array tier_table{
    key("remote.fetch.max.wait.ms", T::int32, "500", at_least(1),
        "How long a fetch waits for tiered storage.", S::cluster_wide),
    key("remote.list.offsets.request.timeout.ms", T::int64, "30000", at_least(1),
        "How long a search for offsets in tiered storage may take.", S::cluster_wide),
    key("remote.log.index.file.cache.total.size.bytes", T::int64, "1073741824", at_least(1),
        "Disk space for caching indexes fetched from tiered storage.", S::cluster_wide),
    when_set(key("remote.log.index.file.cache.ttl.ms", T::int64, "900000", at_least(-1),
                 "How long an unused index from tiered storage is kept.", S::read_only)),
    key("remote.log.manager.copier.thread.pool.size", T::int32, "10", at_least(1),
        "Threads that copy segments to tiered storage.", S::cluster_wide),
    key("remote.log.manager.copy.max.bytes.per.second", T::int64, int64_max, at_least(1),
        "Rate limit for copies to tiered storage, in bytes per second.", S::cluster_wide),
    key("remote.log.manager.copy.quota.window.num", T::int32, "11", at_least(1),
        "Number of samples kept for the tiered storage copy quota.", S::read_only),
    key("remote.log.manager.copy.quota.window.size.seconds", T::int32, "1", at_least(1),
        "Duration of one sample of the tiered storage copy quota.", S::read_only),
    key("remote.log.manager.expiration.thread.pool.size", T::int32, "10", at_least(1),
        "Threads that delete old segments from tiered storage.", S::cluster_wide),
    key("remote.log.manager.fetch.max.bytes.per.second", T::int64, int64_max, at_least(1),
        "Rate limit for reads from tiered storage, in bytes per second.", S::cluster_wide),
    key("remote.log.manager.fetch.quota.window.num", T::int32, "11", at_least(1),
        "Number of samples kept for the tiered storage fetch quota.", S::read_only),
    key("remote.log.manager.fetch.quota.window.size.seconds", T::int32, "1", at_least(1),
        "Duration of one sample of the tiered storage fetch quota.", S::read_only),
    key("remote.log.manager.follower.thread.pool.size", T::int32, "2", at_least(1),
        "Threads that run tiered storage tasks for follower replicas.", S::cluster_wide),
    key("remote.log.manager.task.interval.ms", T::int64, "30000", at_least(1),
        "How often a partition looks for segments to copy to tiered storage.", S::read_only),
    when_set(key("remote.log.manager.task.retry.backoff.max.ms", T::int64, "30000", at_least(1),
                 "Maximum backoff before a failed tiered storage task is retried.", S::read_only)),
    when_set(key("remote.log.manager.task.retry.backoff.ms", T::int64, "500", at_least(1),
                 "Initial backoff before a failed tiered storage task is retried.", S::read_only)),
    when_set(key("remote.log.manager.task.retry.jitter", T::float64, "0.2", between(0, 0.5),
                 "Random jitter applied to the tiered storage retry backoff, as a fraction.", S::read_only)),
    key("remote.log.manager.thread.pool.size", T::int32, "2", at_least(1),
        "Threads that schedule tiered storage tasks.", S::read_only),
    key("remote.log.metadata.custom.metadata.max.bytes", T::int32, "128", at_least(0),
        "Maximum size of the custom metadata that a tiered storage plug-in may store per segment.",
        S::read_only),
    key("remote.log.metadata.manager.class.name", T::string,
        "org.apache.kafka.server.log.remote.metadata.storage.TopicBasedRemoteLogMetadataManager", not_empty,
        "The RemoteLogMetadataManager class, which tracks the segments in tiered storage.", S::read_only),
    key("remote.log.metadata.manager.class.path", T::string, no_default, {},
        "The class path of the RemoteLogMetadataManager.", S::read_only),
    key("remote.log.metadata.manager.impl.prefix", T::string, "rlmm.config.", not_empty,
        "The prefix of the properties passed to the RemoteLogMetadataManager.", S::read_only),
    key("remote.log.metadata.manager.listener.name", T::string, no_default, not_empty,
        "The listener that the RemoteLogMetadataManager uses to connect to the brokers.", S::read_only),
    key("remote.log.reader.max.pending.tasks", T::int32, "100", at_least(1),
        "How many reads from tiered storage may wait.", S::read_only),
    key("remote.log.reader.threads", T::int32, "10", at_least(1), "Threads that read from tiered storage.",
        S::cluster_wide),
    key("remote.log.storage.manager.class.name", T::string, no_default, not_empty,
        "The plug-in that stores and reads tiered segments.", S::read_only),
    key("remote.log.storage.manager.class.path", T::string, no_default, {},
        "The class path of the RemoteStorageManager.", S::read_only),
    key("remote.log.storage.manager.impl.prefix", T::string, "rsm.config.", not_empty,
        "The prefix of the properties passed to the RemoteStorageManager.", S::read_only),
    key("remote.log.storage.system.enable", T::boolean, "false", {}, "Whether tiered storage is enabled.",
        S::read_only),
    when_set(key("riparium.msk.tiered.limits.enable", T::boolean, "false", {},
                 "Enforce Amazon MSK's minimum segment size, roll time and retention for tiered topics.",
                 S::cluster_wide)),
};

} // namespace

std::span<const ConfigDefinition> tier_keys() {
    return tier_table;
}

} // namespace metadata::keys
