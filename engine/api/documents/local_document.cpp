// The functions of resource_diff.h that fit any cluster into the limits of a local one.

#include "api/documents/dump_gaps.h"
#include "api/documents/pipeline_specs.h"
#include "api/documents/placement.h"
#include "api/documents/resource_diff.h"
#include "api/rows/remote_store.h"
#include "api/rows/schema_registry_row.h"
#include "base/secrets/secrets.h"
#include "base/text.h"

#include <algorithm>
#include <fmt/ranges.h>
#include <set>

namespace api {
namespace {

constexpr std::size_t local_name_limit = 64;

/// The prefixes of the broker settings that shape what clients see. The others describe the machines.
constexpr std::string_view portable_broker_settings[] = {"auto.create.topics.enable",
                                                         "auto.leader.rebalance.enable",
                                                         "compression.",
                                                         "default.replication.factor",
                                                         "delete.topic.enable",
                                                         "group.max.",
                                                         "group.min.",
                                                         "log.cleaner.delete.",
                                                         "log.cleaner.max.",
                                                         "log.cleaner.min.",
                                                         "log.cleanup.policy",
                                                         "log.local.retention.",
                                                         "log.message.timestamp.",
                                                         "log.retention.",
                                                         "log.roll.",
                                                         "log.segment.bytes",
                                                         "message.max.bytes",
                                                         "min.insync.replicas",
                                                         "num.partitions",
                                                         "offsets.retention.minutes",
                                                         "replica.fetch.max.bytes",
                                                         "replica.lag.time.max.ms",
                                                         "transaction.max.timeout.ms",
                                                         "unclean.leader.election.enable"};

bool is_portable_setting(std::string_view key) {
    return std::ranges::any_of(portable_broker_settings,
                               [key](std::string_view prefix) { return key.starts_with(prefix); });
}

/// The prefixes of the topic configs that Kafka 4.0 removed, and of those of Confluent and Redpanda.
constexpr std::string_view foreign_topic_configs[] = {"message.format.version",
                                                      "message.downconversion.enable",
                                                      "message.timestamp.difference.max.ms",
                                                      "confluent.",
                                                      "redpanda.",
                                                      "retention.local.target.",
                                                      "initial.retention.local.target.",
                                                      "write.caching"};

bool is_foreign_config(std::string_view key) {
    return std::ranges::any_of(foreign_topic_configs,
                               [key](std::string_view prefix) { return key.starts_with(prefix); });
}

std::string local_name(std::string name, std::string_view fallback) {
    for (char& c : name) {
        if (!(c >= 'a' && c <= 'z') && !(c >= 'A' && c <= 'Z') && !(c >= '0' && c <= '9') && c != '_')
            c = '-';
    }
    return name.empty() ? std::string(fallback) : name.substr(0, local_name_limit);
}

std::vector<AzLayout> local_azs(const std::vector<AzLayout>& racks, std::vector<std::string>& notes) {
    std::vector<AzLayout> azs;
    std::size_t next = 0;

    for (const AzLayout& rack : racks) {
        if (rack.brokers.empty()) continue;

        const std::string name = local_name(rack.name, "a");
        auto az = std::ranges::find(azs, name, &AzLayout::name);
        if (az == azs.end() && azs.size() < max_local_azs) az = azs.insert(az, {name, {}});
        if (az == azs.end()) {
            az = azs.begin() + static_cast<std::ptrdiff_t>(next++ % max_local_azs);
            notes.push_back(
                fmt::format("A local cluster has at most {} AZs, so the brokers of rack {} are in {}.",
                            max_local_azs, rack.name, az->name));
        }

        for (const BrokerLayout& broker : rack.brokers) az->brokers.push_back({.id = broker.id});
    }

    if (azs.empty()) azs.push_back({"a", {{.id = 1}}});
    return azs;
}

/// Returns the local ID of each broker. One that is left out gets the ID of another in its AZ.
BrokerIdMap fit_brokers(ClusterLayout& layout, std::vector<std::string>& notes) {
    const std::size_t original_count = layout.broker_count();
    std::vector<std::pair<std::int32_t, const AzLayout*>> left_out;
    while (layout.broker_count() > max_local_brokers) {
        AzLayout& largest =
            *std::ranges::max_element(layout.azs, {}, [](const AzLayout& az) { return az.brokers.size(); });
        left_out.emplace_back(largest.brokers.back().id, &largest);
        largest.brokers.pop_back();
    }

    std::set<std::int32_t> kept;
    for (const AzLayout& az : layout.azs)
        for (const BrokerLayout& broker : az.brokers) kept.insert(broker.id);
    BrokerIdMap ids = local_broker_ids(kept);
    for (AzLayout& az : layout.azs)
        for (BrokerLayout& broker : az.brokers) broker.id = ids.at(broker.id);

    BrokerIdMap renumbered = ids;
    std::erase_if(renumbered, [](const auto& pair) { return pair.first == pair.second; });
    if (!renumbered.empty()) {
        notes.push_back(fmt::format("Local broker IDs are 1 to {}, so these brokers were renumbered "
                                    "(original = local): {}.",
                                    max_broker_id, broker_ids_text(renumbered)));
    }

    BrokerIdMap merged;
    std::map<const AzLayout*, std::size_t> turns;
    for (const auto& [id, az] : left_out) merged[id] = az->brokers[turns[az]++ % az->brokers.size()].id;
    if (!merged.empty()) {
        notes.push_back(fmt::format("A local cluster has at most {} brokers, not {}, so these share a broker "
                                    "(original = local): {}.",
                                    max_local_brokers, original_count, broker_ids_text(merged)));
    }

    ids.merge(merged);
    return ids;
}

void note_renamed_racks(const std::vector<AzLayout>& racks, std::vector<std::string>& notes) {
    for (const AzLayout& rack : racks) {
        const std::string name = local_name(rack.name, "a");
        if (rack.name.empty()) {
            notes.push_back(fmt::format("The brokers without a rack get the rack {}.", name));
        } else if (name != rack.name) {
            notes.push_back(
                fmt::format("Rack {} is named {}, because of the rules for AZs.", rack.name, name));
        }
    }
}

/// Whether the setting decides how many partitions and replicas a coordinator's topic has and needs.
bool is_coordinator_setting(std::string_view key) {
    const auto is_of = [key](const CoordinatorTopic& topic) { return key.starts_with(topic.setting_prefix); };
    return std::ranges::any_of(coordinator_topics, is_of) &&
           (key.ends_with(".num.partitions") || key.ends_with(".replication.factor") ||
            key.ends_with(".min.isr"));
}

constexpr const char* acl_default_key = "allow.everyone.if.no.acl.found";

/// An external cluster does not tell all of its access settings, so each unknown one gets the stricter value.
/// Removes those that it has used from `settings`.
void restrict_like_external(const ResourcesResponse& dump, std::map<std::string, std::string>& settings,
                            ClusterLayout& layout, std::vector<std::string>& notes) {
    const bool is_secured = settings.erase(secured_dump_key) > 0;
    if (is_secured) {
        layout.listeners = {.plaintext = false, .scram = true, .in_cluster_tls = true};
        notes.emplace_back("The original is secured, so clients need a SCRAM login. Create one with "
                           "'ripariumctl user create'.");
    }

    if (auto users = settings.extract("super.users"); users && !users.mapped().empty())
        layout.broker_config.insert(std::move(users));

    const bool has_acls = dump.resources.acls && !dump.resources.acls->empty();
    const auto reported = settings.extract(acl_default_key);
    const bool denies = reported ? base::lower_case(reported.mapped()) != "true" : is_secured || has_acls;
    if (denies) {
        layout.broker_config[acl_default_key] = "false";
        notes.emplace_back("Clients can do only what an ACL allows.");
    }

    // It gives the owner access that no ACL can deny.
    if (denies || has_acls) layout.listeners.in_cluster_tls = true;
}

struct FittedLayout {
    ClusterLayout layout;
    BrokerIdMap ids;
};

FittedLayout closest_layout(const ResourcesResponse& dump, const std::string& name, DumpUse use,
                            std::vector<std::string>& notes) {
    ClusterLayout layout = dump.layout.value_or(ClusterLayout());
    layout.name = local_name(name, dump.layout ? dump.layout->name : "cluster");

    // These belong to one machine.
    layout.address_range = 0;
    layout.listeners.reach = ListenerReach::machine;
    layout.broker_config.erase("custom.advertised.listeners");

    std::map<std::string, std::string> settings = dump.broker_config;
    if (!dump.layout) layout.azs = local_azs(dump.azs, notes);
    BrokerIdMap ids = fit_brokers(layout, notes);
    if (!dump.layout) restrict_like_external(dump, settings, layout, notes);
    follow_tiered_topics(layout, dump.resources);

    std::vector<std::string_view> omitted;
    const bool keeps_coordinators = use == DumpUse::clone && !dump.layout;
    for (const auto& setting : settings) {
        if (is_portable_setting(setting.first) ||
            (keeps_coordinators && is_coordinator_setting(setting.first)))
            layout.broker_config[setting.first] = setting.second;
        else if (setting.first == remote_storage_system_key && base::lower_case(setting.second) == "true")
            layout.tiered_storage = layout.tiered_storage.value_or(RemoteStoreConfig());
        else if (!dump.layout)
            omitted.push_back(setting.first);
    }
    if (!omitted.empty())
        notes.push_back(fmt::format("These broker settings were left out: {}.", fmt::join(omitted, ", ")));

    return {std::move(layout), std::move(ids)};
}

void adapt_topics(const ResourcesResponse& dump, LocalDocument& clone) {
    const auto brokers = static_cast<std::int16_t>(clone.document.layout->broker_count());
    std::set<std::string> dropped;
    bool is_throttled = false;
    for (TopicSpec& topic : *clone.document.resources.topics) {
        if (topic.replication_factor > brokers) {
            clone.notes.push_back(fmt::format("Topic {} has replication factor {} instead of {}.", topic.name,
                                              brokers, topic.replication_factor));
            topic.replication_factor = brokers;
        }

        // These list the replicas of a reassignment in the source cluster.
        is_throttled |= topic.config.erase("leader.replication.throttled.replicas") > 0;
        is_throttled |= topic.config.erase("follower.replication.throttled.replicas") > 0;
        if (const auto foreign = dump.foreign_configs.find(topic.name);
            foreign != dump.foreign_configs.end()) {
            for (const std::string& key : foreign->second)
                if (topic.config.erase(key) > 0) dropped.insert(key);
        }
    }

    if (is_throttled) clone.notes.emplace_back("The topics' replication throttles were left out.");
    if (!dropped.empty()) {
        clone.notes.push_back(
            fmt::format("These topic configs are not supported locally and were left out: {}.",
                        fmt::join(dropped, ", ")));
    }
}

/// The user of an HTTP URL can be a token too.
std::string mask_url_token(std::string url) {
    if (!url.starts_with("http://") && !url.starts_with("https://")) return url;

    const std::size_t start = url.find("//") + 2, end = url.find_first_of("/?@", start);
    if (end != url.npos && url[end] == '@') url.replace(start, end - start, base::secret_mask);
    return url;
}

/// A masked value fails to log in. Leaving it out could widen access, as it would for the URL of a JWKS.
void mask_broker_credentials(ClusterLayout& layout, std::vector<std::string>& notes) {
    std::vector<std::string> masked;
    for (auto& [key, value] : layout.broker_config) {
        std::string hidden = mask_url_token(value);
        if (!base::embedded_credentials(value).empty()) hidden = base::mask_secrets(hidden);
        if (std::exchange(value, hidden) != hidden) masked.push_back(key);
    }

    if (masked.empty()) return;
    notes.push_back(fmt::format("The credentials in these broker settings are masked. Enter them before you "
                                "start the file: {}.",
                                fmt::join(masked, ", ")));
}

ComparedBrokers compared_brokers(const std::vector<AzLayout>& azs,
                                 const std::map<std::string, std::string>& config, bool is_document) {
    ComparedBrokers brokers;
    brokers.is_document = is_document;
    for (const AzLayout& az : azs) {
        const std::string name = local_name(az.name, "a");
        brokers.count_by_az[name] += az.brokers.size();
        for (const BrokerLayout& broker : az.brokers) brokers.az_by_id[broker.id] = name;
    }

    for (const auto& setting : config) {
        if (is_portable_setting(setting.first) ||
            (setting.first == remote_storage_system_key && base::lower_case(setting.second) == "true"))
            brokers.config.insert(setting);
    }
    return brokers;
}

} // namespace

ComparedBrokers brokers_of(const ResourcesResponse& dump) {
    ComparedBrokers brokers =
        compared_brokers(dump.layout ? dump.layout->azs : dump.azs, dump.broker_config, false);
    brokers.placement = dump.placement;
    return brokers;
}

ComparedBrokers brokers_of(const ClusterLayout& layout) {
    ComparedBrokers brokers = compared_brokers(layout.azs, layout.broker_config, true);
    if (layout.tiered_storage) brokers.config[remote_storage_system_key] = "true";
    return brokers;
}

std::string drop_foreign_configs(ClusterResources& resources) {
    if (!resources.topics) return {};

    std::set<std::string> dropped;
    for (TopicSpec& topic : *resources.topics) {
        std::erase_if(topic.config, [&](const auto& setting) {
            if (!is_foreign_config(setting.first)) return false;
            dropped.insert(setting.first);
            return true;
        });
    }

    if (dropped.empty()) return {};
    // The message has no location, but is made safe to print.
    return located_message(
        {}, ResourceType::topic, {}, {},
        fmt::format("A local cluster ignores these topic configs: {}.", fmt::join(dropped, ", ")));
}

LocalDocument document_of(const ResourcesResponse& dump, const std::string& name) {
    LocalDocument result;
    result.document.layout = closest_layout(dump, name, DumpUse::document, result.notes).layout;
    mask_broker_credentials(*result.document.layout, result.notes);
    result.document.resources = dump.resources;
    if (!dump.layout && dump.resources.templates) {
        result.notes.push_back(
            "The file has the context's templates. Check them for real records before you share it.");
    }

    std::set<std::string> foreign;
    ClusterResources started = dump.resources;
    if (std::string ignored = drop_foreign_configs(started); !ignored.empty())
        result.notes.push_back(std::move(ignored));
    if (started.topics) {
        for (const TopicSpec& topic : *started.topics) {
            if (const auto found = dump.foreign_configs.find(topic.name);
                found != dump.foreign_configs.end()) {
                for (const std::string& key : found->second)
                    if (topic.config.contains(key)) foreign.insert(key);
            }
        }
    }
    if (!foreign.empty()) {
        result.notes.push_back(fmt::format("To start the file locally, remove these topic configs: {}.",
                                           fmt::join(foreign, ", ")));
    }

    return result;
}

LocalDocument clone_of(const ResourcesResponse& dump, const std::string& name) {
    LocalDocument clone;
    const FittedLayout fitted = closest_layout(dump, name, DumpUse::clone, clone.notes);
    if (!dump.layout) note_renamed_racks(dump.azs, clone.notes);

    ClusterLayout& layout = clone.document.layout.emplace(fitted.layout);
    ClusterResources& resources = clone.document.resources = dump.resources;
    if (resources.topics) {
        adapt_topics(dump, clone);
        keep_placement(dump, fitted.ids, clone);
    }

    if (layout.tiered_storage && !layout.tiered_storage->location.empty()) {
        layout.tiered_storage.emplace();
        clone.notes.push_back(
            "The clone keeps its remote segments in its data folder, not in the original's store.");
    }

    for (const ResourceList& list : resource_lists()) {
        if (list.clone_note.empty()) continue;
        if (list.size(resources) > 0) clone.notes.emplace_back(list.clone_note);
        list.reset(resources);
    }
    // Applying the schemas would give them new IDs, so the caller copies them if the clone has a registry.
    layout.features.set_enabled(schema_registry_setting, resources.schemas.has_value());
    resources.schemas.reset();

    // They are private, and a clone's masks do not apply to them.
    if (!dump.layout && resources.templates) {
        resources.templates.reset();
        clone.notes.push_back(
            "The context's templates were left out, because they may contain real records.");
    }

    if (has_pipelines(resources)) {
        clone.notes.push_back("The Lambda mappings and Firehose streams were left out, because they would "
                              "use the original's functions and buckets.");
    }
    for (const PipelineSection& section : pipeline_sections) (resources.*section.list).reset();
    return clone;
}

} // namespace api
