#include "session/admin/resources/resource_reader.h"

#include "api/acl_text.h"
#include "api/documents/dump_gaps.h"
#include "api/documents/resource_diff.h"
#include "api/rows/internal.h"
#include "kafka/client/admin/users.h"
#include "kafka/client/concurrently.h"
#include "kafka/metadata/configs/configs.h"
#include "session/admin/config_admin.h"
#include "session/admin/plans/throttle_rules.h"
#include "session/admin/resources/replica_placement.h"
#include "session/admin/security_admin.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace admin {

using client::Awaitable;

namespace {

/// Records why a list cannot be read. Returns any other error, such as a lost connection.
base::Result<> note_unavailable(ResourceSnapshot& snapshot, api::ResourceType type,
                                const base::Error& error) {
    if (kafka::retriable(error.code)) return error;
    snapshot.unavailable[type] = error;
    return {};
}

Awaitable<base::Result<>> read_topic_specs(client::ClusterClient& client, const api::ClusterResources* scope,
                                           std::optional<std::int32_t> broker, ResourceSnapshot& snapshot) {
    auto shapes = co_await client::list_topic_shapes(client, broker);
    if (!shapes) co_return shapes.error();

    for (auto& entry : *shapes) snapshot.brokers_with_replicas.merge(entry.second.brokers);
    std::erase_if(*shapes,
                  [](const auto& one) { return one.second.internal || api::is_internal_topic(one.first); });

    std::vector<std::string> names;
    if (scope) {
        for (const api::TopicSpec& topic : *scope->topics)
            if (shapes->contains(topic.name)) names.push_back(topic.name);
    } else {
        for (const auto& shape : *shapes) names.push_back(shape.first);
    }

    auto overrides = co_await client::describe_topic_overrides(client, names, broker);
    if (!overrides) co_return overrides.error();
    snapshot.unreadable_configs = std::move(overrides->rejections);

    auto& topics = snapshot.resources.topics.emplace();
    for (const auto& [name, shape] : *shapes) {
        api::TopicSpec& topic = topics.emplace_back();
        topic.name = name;
        topic.partitions = shape.partitions;
        topic.replication_factor = shape.replication_factor;
        topic.config = std::move(overrides->by_topic[name]);
        hide_own_throttle(topic.config);

        if (shape.has_offline_partition) snapshot.offline_topics.insert(name);
        snapshot.may_count_added_replicas |= shape.may_count_added_replicas;
    }

    co_return base::Result<>();
}

/// Users such as "a.b" and "a-b" must not share a password, so `uses` counts the users of each name.
std::string password_variable(const std::string& user, std::map<std::string, int>& uses) {
    std::string name;
    for (const char c : user) {
        const char upper = c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
        name += (upper >= 'A' && upper <= 'Z') || (upper >= '0' && upper <= '9') ? upper : '_';
    }
    const int use = ++uses[name];
    return fmt::format("KAFKA_PASSWORD{}_{}", use == 1 ? std::string() : std::to_string(use), name);
}

Awaitable<base::Result<>> read_user_specs(client::ClusterClient& client, std::optional<std::int32_t> broker,
                                          ResourceSnapshot& snapshot) {
    const auto users = co_await client::describe_users(client, broker);
    if (!users) co_return note_unavailable(snapshot, api::ResourceType::user, users.error());

    auto& specs = snapshot.resources.users.emplace();
    std::map<std::string, int> uses;
    for (const client::User& user : *users) {
        const std::string variable = password_variable(user.name, uses);
        for (const auto& credential : user.iterations) {
            api::UserSpec& spec = specs.emplace_back();
            spec.name = user.name;
            spec.mechanism = static_cast<api::ScramMechanism>(credential.first);
            spec.password_env = variable;
        }
    }

    co_return base::Result<>();
}

Awaitable<base::Result<>> read_acl_specs(client::ClusterClient& client, std::optional<std::int32_t> broker,
                                         ResourceSnapshot& snapshot) {
    const client::AclQuery all;
    const auto acls = co_await client::describe_acls(client, all, broker);
    if (!acls) co_return note_unavailable(snapshot, api::ResourceType::acl, acls.error());

    auto& specs = snapshot.resources.acls.emplace();
    for (const security::Acl& from : *acls) {
        const api::Acl acl = to_api_acl(from);
        if (api::kafka_name(acl.operation) == "UNKNOWN" || api::kafka_name(acl.resource.kind) == "UNKNOWN" ||
            api::kafka_name(acl.resource.pattern) == "UNKNOWN") {
            snapshot.warnings.push_back("An ACL of an unknown kind was left out: " +
                                        api::acl_description(acl));
        } else {
            specs.push_back(acl);
        }
    }

    std::ranges::sort(specs);
    specs.erase(std::unique(specs.begin(), specs.end()), specs.end());
    co_return base::Result<>();
}

Awaitable<base::Result<>> read_quota_specs(client::ClusterClient& client, std::optional<std::int32_t> broker,
                                           ResourceSnapshot& snapshot) {
    const auto quotas = co_await client::describe_quotas(client, broker);
    if (!quotas) co_return note_unavailable(snapshot, api::ResourceType::quota, quotas.error());

    const auto is_standard = [](const auto& part) {
        return part.first == "user" || part.first == "client-id" || part.first == "ip";
    };
    const auto looks_like_default = [](const auto& part) { return part.second == api::default_quota_entity; };

    auto& specs = snapshot.resources.quotas.emplace();
    for (const client::Quota& quota : *quotas) {
        if (!std::ranges::all_of(quota.owner, is_standard)) {
            snapshot.warnings.push_back("A quota of an unknown kind was left out: " +
                                        api::quota_description(quota.owner));
        } else if (std::ranges::any_of(quota.owner, looks_like_default)) {
            snapshot.warnings.push_back(
                "A quota was left out, because in a file its name means the default quota: " +
                api::quota_description(quota.owner));
        } else if (!quota.limits.empty()) {
            specs.push_back(api::Quota{quota.owner, quota.limits});
        }
    }

    std::ranges::sort(specs, {}, &api::Quota::owner);
    co_return base::Result<>();
}

std::vector<api::AzLayout> brokers_by_rack(const std::vector<client::Node>& nodes) {
    std::map<std::string, std::set<std::int32_t>> racks;
    for (const client::Node& node : nodes) racks[node.rack.value_or("")].insert(node.id);
    std::vector<api::AzLayout> azs;
    for (const auto& [rack, ids] : racks) {
        azs.emplace_back().name = rack;
        for (const std::int32_t id : ids) azs.back().brokers.emplace_back().id = id;
    }
    return azs;
}

/// Metadata lists only the `live` brokers, so those that are down are added from the other two sources.
void add_dumped_brokers(api::ResourcesResponse& dump, const std::vector<client::Node>& live,
                        const std::vector<client::Node>& registered,
                        const std::set<std::int32_t>& with_replicas) {
    std::vector<client::Node> nodes = live;
    std::set<std::int32_t> ids;
    for (const client::Node& node : live) ids.insert(node.id);

    for (const client::Node& node : registered) {
        if (!ids.insert(node.id).second) continue;
        nodes.push_back(node);
        if (!with_replicas.contains(node.id)) {
            dump.warnings.push_back(fmt::format(
                "Broker {} is offline and has no replicas. It is included, because it is still registered.",
                node.id));
        }
    }

    std::vector<std::int32_t> unknown;
    std::ranges::set_difference(with_replicas, ids, std::back_inserter(unknown));
    for (const std::int32_t id : unknown) {
        client::Node& node = nodes.emplace_back();
        node.id = id;
        node.rack = "unknown";
    }
    if (!unknown.empty()) {
        dump.gaps.push_back(
            {api::DumpGap::Part::brokers,
             fmt::format("These brokers are offline, and the cluster does not report their racks: {}.",
                         fmt::join(unknown, ", "))});
    }

    for (std::size_t i = live.size(); i < nodes.size(); ++i)
        dump.status.offline_brokers.push_back(nodes[i].id);
    dump.azs = brokers_by_rack(nodes);
}

/// REQUIRES: both have their topics.
bool exceeds_declared_factor(const api::ClusterResources& current, const api::ClusterResources& declared) {
    std::map<std::string_view, std::int16_t> factors;
    for (const api::TopicSpec& topic : *current.topics) factors[topic.name] = topic.replication_factor;

    return std::ranges::any_of(*declared.topics, [&](const api::TopicSpec& topic) {
        return topic.replication_factor > 0 && factors[topic.name] > topic.replication_factor;
    });
}

/// A reassignment to a dead broker stays pending, and Metadata lists its old and new replicas together.
Awaitable<void> exclude_added_replicas(const client::ClusterClient& client, ResourceSnapshot& snapshot) {
    const auto factors = co_await client::list_factors_before_reassignment(client);
    if (!factors) {
        snapshot.reassignments_error = factors.error();
        co_return;
    }

    for (api::TopicSpec& topic : *snapshot.resources.topics) {
        if (const auto before = factors->find(topic.name); before != factors->end())
            topic.replication_factor = std::min(topic.replication_factor, before->second);
    }
}

/// Adds one message for each kind of error, so that a denied topic does not hide a failed one.
void add_unread_configs(api::ResourcesResponse& dump, const client::Rejections& unreadable) {
    std::map<kafka::ErrorCode, std::vector<std::string>> topics_by_error;
    for (const auto& [topic, error] : unreadable) topics_by_error[error.code].push_back(topic);

    for (const auto& [code, topics] : topics_by_error) {
        const base::Error& error = unreadable.at(topics.front());
        api::add_unread_part(
            dump, api::DumpGap::Part::resources, error,
            fmt::format("The configs of {} of the topics cannot be read, such as those of {}: {}",
                        topics.size(), topics.front(), error.detail));
    }
}

/// Returns the settings that a local cluster accepts and would not have anyway.
std::map<std::string, std::string> notable_broker_config(const api::ConfigResponse& config) {
    // A local cluster has Amazon MSK's defaults for these, which differ from Apache Kafka's.
    constexpr std::string_view always[] = {"auto.create.topics.enable", "default.replication.factor",
                                           "min.insync.replicas", "unclean.leader.election.enable"};

    std::map<std::string, std::string> settings;
    for (const api::ConfigEntry& entry : config.entries) {
        const metadata::ConfigDefinition* key = metadata::find_broker_config(entry.name);
        if (!entry.value || entry.sensitive || !key || key->sensitive()) continue;
        if (entry.source == api::ConfigSource::default_value && std::ranges::count(always, entry.name) == 0)
            continue;
        if (metadata::validate_static_broker_configs({{entry.name, *entry.value}}))
            settings[entry.name] = *entry.value;
    }

    return settings;
}

void find_foreign_configs(api::ResourcesResponse& dump) {
    for (const api::TopicSpec& topic : *dump.resources.topics) {
        for (const auto& [key, value] : topic.config) {
            // A local cluster gets tiered storage if one of its topics needs it.
            if (key != "remote.storage.enable" && !metadata::validate_topic_configs({{key, value}}))
                dump.foreign_configs[topic.name].push_back(key);
        }
    }
}

} // namespace

Awaitable<base::Result<ResourceSnapshot>> read_resources(client::ClusterClient& client,
                                                         const api::ClusterResources* scope,
                                                         std::optional<std::int32_t> broker) {
    ResourceSnapshot snapshot;
    std::vector<Awaitable<base::Result<>>> reads;
    if (!scope || scope->topics) reads.push_back(read_topic_specs(client, scope, broker, snapshot));
    if (!scope || scope->users) reads.push_back(read_user_specs(client, broker, snapshot));
    if (!scope || scope->acls) reads.push_back(read_acl_specs(client, broker, snapshot));
    if (!scope || scope->quotas) reads.push_back(read_quota_specs(client, broker, snapshot));

    const auto done = co_await client::all_succeed(std::move(reads));
    if (!done) co_return done.error();

    if (snapshot.may_count_added_replicas && (!scope || exceeds_declared_factor(snapshot.resources, *scope)))
        co_await exclude_added_replicas(client, snapshot);
    co_return snapshot;
}

std::string unavailable_message(api::ResourceType type, const base::Error& error) {
    constexpr std::string_view lists[] = {"topics", "SCRAM users", "ACLs", "quotas"};
    return fmt::format("The cluster's {} cannot be read ({}): {}{}", lists[static_cast<std::size_t>(type)],
                       kafka::name(error.code), error.detail, error.detail.ends_with('.') ? "" : ".");
}

std::string uncertain_factors_message(const base::Error& error) {
    return "The replication factors are uncertain, because the controller does not list the reassignments: " +
           error.with_name();
}

Awaitable<base::Result<api::ResourcesResponse>> dump_resources(client::ClusterClient& client,
                                                               api::DumpResources) {
    api::ResourcesResponse dump;
    api::DescribeConfig of_brokers;
    of_brokers.owner.kind = api::ConfigResource::all_brokers;

    std::optional<base::Result<std::vector<client::Node>>> live, known;
    std::optional<base::Result<ResourceSnapshot>> resources;
    std::optional<base::Result<api::ConfigResponse>> settings;
    std::vector<Awaitable<void>> reads;
    reads.push_back(client::store_result_of(read_placement(client, dump), live));
    reads.push_back(client::store_result_of(client::list_registered_brokers(client), known));
    reads.push_back(client::store_result_of(read_resources(client, nullptr, std::nullopt), resources));
    reads.push_back(client::store_result_of(describe_config(client, of_brokers), settings));
    co_await client::run_concurrently(std::move(reads));

    const auto& brokers = *live;
    if (!brokers) co_return brokers.error();
    const auto& registered = *known;
    if (!registered) co_return registered.error();
    auto& snapshot = *resources;
    if (!snapshot) co_return snapshot.error();

    dump.resources = std::move(snapshot->resources);
    dump.warnings = std::move(snapshot->warnings);
    add_dumped_brokers(dump, *brokers, *registered, snapshot->brokers_with_replicas);
    for (const auto& [type, error] : snapshot->unavailable)
        api::add_unread_part(dump, api::DumpGap::Part::resources, error, unavailable_message(type, error));
    add_unread_configs(dump, snapshot->unreadable_configs);
    if (const auto& error = snapshot->reassignments_error)
        api::add_unread_part(dump, api::DumpGap::Part::resources, *error, uncertain_factors_message(*error));
    find_foreign_configs(dump);

    if (const auto& config = *settings) {
        dump.broker_config = notable_broker_config(*config);
        dump.brokers_are_controllers =
            std::ranges::any_of(config->entries, [](const api::ConfigEntry& entry) {
                return entry.name == "process.roles" && entry.value.value_or("").contains("controller");
            });
    } else {
        api::add_unread_part(dump, api::DumpGap::Part::resources, config.error(),
                             "The brokers' configuration cannot be read: " + config.error().detail);
    }

    const client::ConnectionOptions& connection = client.options().connection;
    if (connection.tls || connection.login || connection.login_provider)
        dump.broker_config[api::secured_dump_key] = "true";
    co_return dump;
}

} // namespace admin
