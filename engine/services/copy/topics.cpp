// Creates and configures the target topics.

#include "kafka/client/admin/topics.h"
#include "kafka/client/admin/acls.h"
#include "kafka/client/admin/bulk.h"
#include "kafka/client/admin/config_read_back.h"
#include "kafka/wire/messages/admin/topics.h"
#include "kafka/wire/messages/metadata.h"
#include "services/copy/selection.h"
#include "services/copy/steps.h"
#include "services/copy/topic_configs.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace replication {
namespace {

using kafka::ErrorCode;

/// Brokers apply a config change shortly after the controller has acknowledged it.
constexpr auto config_propagation_time = std::chrono::seconds(1);

using ConfigsByTopic = std::map<std::string, TopicConfigs>;
using ChangesByTopic = std::map<std::string, client::ConfigChanges>;

Pending<ConfigsByTopic> start_describe_configs(CopyState& state, Cluster& cluster,
                                               const std::vector<std::string>& topics) {
    if (topics.empty()) return [] { return ConfigsByTopic(); };

    const auto response = state.loop().start(client::describe_topic_configs(cluster.client(), topics, {}));
    return [&state, role = cluster.role(), response] {
        auto described =
            value_or_throw(response(), fmt::format("read the configuration of the topics on the {}", role));

        ConfigsByTopic all;
        for (auto& [topic, configs] : described) {
            if (configs || configs.error().code != ErrorCode::topic_authorization_failed) {
                all[topic] = value_or_throw(
                    std::move(configs), fmt::format("read the configuration of {} on the {}", topic, role));
                continue;
            }

            all[topic] = {};
            state.warn(fmt::format(
                "The configuration of {} is not copied or checked, because the {} denies DescribeConfigs.",
                topic, role));
        }
        return all;
    };
}

client::Rejections alter_configs(CopyState& state, const ChangesByTopic& changes) {
    if (changes.empty()) return {};
    return value_or_throw(
        state.loop().wait(client::alter_topic_configs(state.target.client(), changes, false)),
        "configure the topics on the target");
}

bool is_config_refusal(ErrorCode code) {
    return code == ErrorCode::invalid_config || code == ErrorCode::policy_violation ||
           code == ErrorCode::invalid_request;
}

void warn_refused(CopyState& state, const std::string& topic, const std::string& name,
                  const std::string& value, const base::Error& error) {
    state.warn(
        fmt::format("The target does not accept {}={} for topic {}: {}", name, value, topic, error.detail));
}

/// Returns false, with a warning, if the target refuses the value.
bool try_set_config(CopyState& state, const std::string& topic, const std::string& name,
                    const std::string& value) {
    const client::ConfigChanges change{{name, value}};
    const auto altered = state.loop().wait(state.target.client().alter_topic_config(topic, change));
    if (altered) return true;
    if (kafka::retriable(altered.error().code))
        throw_error(altered.error(), fmt::format("configure {} on the target", topic));
    warn_refused(state, topic, name, value, altered.error());
    return false;
}

/// Leaves out what the target refuses: first the configs that its error names, then the replication factor,
/// and then all configs, which are afterwards set one by one.
void create_with_accepted_configs(CopyState& state, client::NewTopic topic) {
    std::map<std::string, std::string> postponed;
    const std::int16_t replication_factor = topic.replication_factor;

    for (;;) {
        const auto created = state.loop().wait(state.target.client().create_topic(topic));
        if (created) state.progress.created_topics.push_back(topic.name);
        if (created || created.error().code == ErrorCode::topic_already_exists) break;

        const base::Error& error = created.error();
        const bool refusal = is_config_refusal(error.code);
        auto named = topic.configs.end();
        for (auto it = topic.configs.begin(); it != topic.configs.end(); ++it) {
            if (error.detail.find(it->first) != std::string::npos &&
                (named == topic.configs.end() || it->first.size() > named->first.size()))
                named = it;
        }

        if (refusal && named != topic.configs.end()) {
            warn_refused(state, topic.name, named->first, named->second, error);
            topic.configs.erase(named);
        } else if (topic.replication_factor > 0 && (error.code == ErrorCode::policy_violation ||
                                                    error.code == ErrorCode::invalid_replication_factor)) {
            topic.replication_factor = -1;
        } else if (refusal && !topic.configs.empty()) {
            postponed = std::exchange(topic.configs, {});
            topic.replication_factor = replication_factor;
        } else {
            throw_error(error, fmt::format("create topic {} on the target", topic.name));
        }
    }

    if (topic.replication_factor != replication_factor) {
        state.warn(fmt::format(
            "Topic {} has the target's default replication factor, because the target refused {}.",
            topic.name, replication_factor));
    }
    for (const auto& [name, value] : postponed) try_set_config(state, topic.name, name, value);
}

client::NewTopic target_topic_for(CopyState& state, const std::string& name) {
    const client::Topic* original = state.source.find(name);
    if (!original || original->partitions.empty()) {
        throw_error(base::Error(ErrorCode::unknown_topic_or_partition),
                    fmt::format("find {} on the source", name));
    }

    std::size_t replicas =
        std::numeric_limits<std::int16_t>::max(); // A partition has more during a reassignment.
    for (const client::Partition& partition : original->partitions)
        replicas = std::min(replicas, partition.replicas.size());
    const std::size_t brokers = state.target.metadata().nodes.size();
    if (replicas > brokers) {
        state.warn(fmt::format(
            "Topic {} has replication factor {} instead of {}, because the target has no more brokers.", name,
            brokers, replicas));
    }

    client::NewTopic topic;
    topic.name = name;
    topic.partitions = static_cast<std::int32_t>(state.topics.at(name).partitions.size());
    // If the source lists no replicas, the target's default applies.
    if (replicas > 0) {
        topic.replication_factor =
            static_cast<std::int16_t>(std::max<std::size_t>(1, std::min(replicas, brokers)));
    }
    topic.configs = initial_configs(state.source_configs.at(name), replicas <= brokers);
    return topic;
}

void create_missing_topics(CopyState& state, CheckpointStore& store) {
    std::vector<client::NewTopic> topics;
    ChangesByTopic to_restore;
    for (const auto& [name, copy] : state.topics) {
        if (copy.exists || state.target.find(name)) continue;

        client::NewTopic& topic = topics.emplace_back(target_topic_for(state, name));
        if (config_value(state.source_configs.at(name), timestamp_type_config) == "LogAppendTime") {
            to_restore[name][timestamp_type_config] = "LogAppendTime";
            topic.configs[timestamp_type_config] = "CreateTime";
        } else if (store.exists()) {
            to_restore[name] = {}; // A deleted topic of this name may have left an entry.
        }
    }
    if (topics.empty()) return;

    if (!to_restore.empty()) store.save_overridden_configs(to_restore);
    const client::Rejections rejections =
        value_or_throw(state.loop().wait(client::create_topics(state.target.client(), topics, false)),
                       "create the topics on the target");

    for (const client::NewTopic& topic : topics)
        if (!rejections.contains(topic.name)) state.progress.created_topics.push_back(topic.name);
    for (const client::NewTopic& topic : topics)
        if (rejections.contains(topic.name)) create_with_accepted_configs(state, topic);

    std::erase_if(topics, [&](const client::NewTopic& topic) { return rejections.contains(topic.name); });
    auto read_back = client::find_dropped_configs(state.target.client(), client::configs_of(topics));
    for (const auto& [name, error] : state.loop().wait(std::move(read_back))) state.warn(error.detail);
}

void add_partitions(CopyState& state, const std::map<std::string, std::int32_t>& totals) {
    const client::Rejections rejections =
        value_or_throw(state.loop().wait(client::grow_topics(state.target.client(), totals, false)),
                       "add partitions on the target");
    for (const auto& [name, error] : rejections) {
        if (error.code != ErrorCode::invalid_partitions) // The metadata may have been stale.
            throw_error(error, fmt::format("add partitions to {} on the target", name));
    }
}

/// Returns whether a config was changed.
bool override_timestamp_configs(CopyState& state, CheckpointStore& store, const ConfigsByTopic& targets) {
    ChangesByTopic originals, changes;
    for (const auto& [name, target] : targets) {
        const auto saved = store.overridden_configs().find(name);
        for (const auto& [key, value] :
             timestamp_configs(target, state.topics.at(name).timestamps_rejected)) {
            if (saved != store.overridden_configs().end()) originals.insert(*saved);
            originals[name].try_emplace(key, config_override(target, key));
            changes[name][key] = value;
        }
    }

    store.save_overridden_configs(originals);
    for (const auto& [name, error] : alter_configs(state, changes)) {
        throw_error(error, fmt::format("set {} of {} on the target, which keeps the records' timestamps",
                                       changes[name].begin()->first, name));
    }

    for (const auto& [name, saved] : store.overridden_configs()) {
        if (!targets.contains(name)) continue;
        for (const auto& [key, original] : saved) {
            state.warn(
                fmt::format("Topic {} temporarily has {} on the target, so that the records keep their "
                            "timestamps. The setting is restored when the copy finishes or is stopped.",
                            name, key + (key == timestamp_type_config ? "=CreateTime" : " lifted")));
        }
    }
    return !changes.empty();
}

/// Overrides the target's defaults where they would delete or reject records, and updates `targets`. Returns
/// whether a config was changed.
bool set_required_configs(CopyState& state, ConfigsByTopic& targets) {
    ChangesByTopic changes;
    for (const auto& [name, target] : targets) {
        state.target.locate(name, 0);
        const std::size_t replicas = state.target.find(name)->partitions[0].replicas.size();

        for (const auto& [key, value] : required_configs(state.source_configs.at(name), target, replicas)) {
            // A local cluster limits it to the number of replicas, as Kafka 4 does.
            if (state.options.fills_clone && key == "min.insync.replicas") continue;
            if (!config_override(target, key)) {
                changes[name][key] = value;
                continue;
            }
            state.warn(
                fmt::format("Topic {} has {}={} on the target, but needs {} to accept and keep all records.",
                            name, key, config_value(target, key), value));
        }
    }

    bool changed = false;
    const client::Rejections rejections = alter_configs(state, changes);
    for (const auto& [name, configs] : changes) {
        for (const auto& [key, value] : configs) {
            if (rejections.contains(name) && !try_set_config(state, name, key, *value)) continue;

            TopicConfigs& target = targets.at(name);
            state.warn(fmt::format("Topic {} got {}={}, because the target's default is {}.", name, key,
                                   *value, config_value(target, key)));
            std::ranges::find(target, key, &client::TopicConfig::name)->value = value;
            changed = true;
        }
    }
    return changed;
}

void configure_topics(CopyState& state, CheckpointStore& store, ConfigsByTopic targets) {
    const bool has_overridden = override_timestamp_configs(state, store, targets);
    if (set_required_configs(state, targets) || has_overridden) state.loop().sleep(config_propagation_time);

    for (const auto& [name, target] : targets) {
        TopicCopy& topic = state.topics.at(name);
        const TopicConfigs source = std::move(state.source_configs.extract(name).mapped());

        if (const auto max_bytes = config_number(target, "max.message.bytes"); max_bytes && *max_bytes > 0)
            topic.max_batch_bytes = std::min(topic.max_batch_bytes, static_cast<std::size_t>(*max_bytes));
        topic.compacted = is_compacted(source) || is_compacted(target);
        topic.needs_keys = is_compacted(source) && is_compacted(target);
        topic.retention_gap = retention_gap(source, target);
        topic.configured = true;
    }
}

/// Only a denial counts, because create_with_accepted_configs() works around other refusals.
Pending<void> start_create_check(Cluster& target, const std::vector<std::string>& names) {
    wire::CreateTopicsRequest request;
    request.validate_only = true;
    request.timeout_ms = 4'000;
    for (const std::string& name : names) {
        if (target.find(name)) continue;
        auto& topic = request.topics.emplace_back();
        topic.name = name;
        topic.num_partitions = 1;
        topic.replication_factor = 1;
    }
    if (request.topics.empty()) return [] {};

    return [await_response =
                target.start_call<wire::CreateTopicsResponse>(client::any_broker, std::move(request))] {
        const auto response = await_response();
        for (const auto& topic : response.topics) {
            const auto code = static_cast<ErrorCode>(topic.error_code);
            if (code == ErrorCode::topic_authorization_failed ||
                code == ErrorCode::cluster_authorization_failed)
                throw_error(topic.error_code, fmt::format("create topic {} on the target", topic.name));
        }
    };
}

/// Uses the authorized operations (KIP-430), which are also reported for a topic that does not exist.
void check_may_write(CopyState& state, const wire::MetadataResponse& response) {
    for (const auto& topic : response.topics) {
        const std::string name = topic.name.value_or("");
        const bool is_hidden =
            static_cast<ErrorCode>(topic.error_code) == ErrorCode::topic_authorization_failed;
        const std::int32_t allowed = topic.topic_authorized_operations;
        if (!is_hidden && allowed <= 0) continue; // The broker does not report them.

        const auto require = [&](wire::AclOperation operation, std::string_view action) {
            if (is_hidden || (allowed & (1 << static_cast<int>(operation))) == 0) {
                throw_error(base::Error(ErrorCode::topic_authorization_failed),
                            fmt::format("{} {} on the target", action, name));
            }
        };
        require(wire::AclOperation::write, "write to");
        if (name == checkpoint_topic) require(wire::AclOperation::read, "read");

        const auto copy = state.topics.find(name);
        const std::size_t present = topic.partitions.size();
        if (copy != state.topics.end() && present > 0 && present < copy->second.partitions.size())
            require(wire::AclOperation::alter, "add partitions to");
    }
}

} // namespace

Pending<void> start_permission_check(CopyState& state) {
    std::vector<std::string> names{std::string(checkpoint_topic)};
    for (const auto& [name, topic] : state.topics) names.push_back(name);

    wire::MetadataRequest request;
    request.allow_auto_topic_creation = false;
    request.include_topic_authorized_operations = true;
    request.topics.emplace();
    for (const std::string& name : names) request.topics->emplace_back().name = name;

    const auto may_create = start_create_check(state.target, names);
    const auto operations =
        state.target.start_call<wire::MetadataResponse>(client::any_broker, std::move(request));
    return [&state, may_create, operations] {
        may_create();
        check_may_write(state, operations());
    };
}

void read_source_configs(CopyState& state) {
    std::vector<std::string> names;
    for (const auto& [name, topic] : state.topics) {
        if (!topic.configured && !state.source_configs.contains(name)) names.push_back(name);
    }
    state.source_configs.merge(start_describe_configs(state, state.source, names)());
}

void check_key_partitions(CopyState& state) {
    std::vector<std::string> wider;
    for (const auto& [name, topic] : state.topics) {
        const client::Topic* copy = state.target.find(name);
        if (copy && copy->partitions.size() > topic.partitions.size()) wider.push_back(name);
    }

    for (const auto& [name, target] : start_describe_configs(state, state.target, wider)()) {
        if (!is_compacted(target) && !is_compacted(state.source_configs.at(name))) continue;
        throw CopyError{
            fmt::format(
                "Cannot copy the compacted topic {}: it has {} partitions on the target and {} on the "
                "source, so new values and tombstones would not replace the copied records of their "
                "keys. Create it on the target with the source's partition count.",
                name, state.target.find(name)->partitions.size(), state.topics.at(name).partitions.size()),
            false};
    }
}

std::optional<std::string> hidden_topics_warning(CopyState& state) {
    const client::ConnectionOptions& connection = state.source.client().options().connection;
    const std::vector<std::string>& patterns = state.options.topic_patterns;
    const auto is_visible = [&](const std::string& name) { return state.source.find(name) != nullptr; };
    if (connection.tls || connection.login || connection.login_provider ||
        std::ranges::all_of(patterns, is_visible))
        return std::nullopt;

    const auto acls = state.loop().wait(client::describe_acls(state.source.client(), client::AclQuery()));

    const auto warning = [](std::string_view cause) {
        return fmt::format(
            "The source is read as User:ANONYMOUS, which may not describe {}. Topics that it cannot describe "
            "are not "
            "copied. Allow it Read and DescribeConfigs on them, or use a context that authenticates.",
            cause);
    };

    if (!acls && acls.error().code == ErrorCode::cluster_authorization_failed) return warning("the ACLs");
    if (!acls && !kafka::retriable(acls.error().code)) return std::nullopt; // It has no authorizer.

    // Metadata omits denied topics from a full listing, but reports the denial if they are named. The
    // checkpoint topic stands for the topics that only a wildcard ACL or the broker's default covers.
    std::map<std::string, std::string> causes{{std::string(checkpoint_topic), "topics by default"}};
    for (const client::Acl& acl : value_or_throw(acls, "read the ACLs of the source")) {
        if (acl.resource != wire::ResourceType::topic || acl.name == "*") continue;
        if (acl.pattern == wire::PatternType::prefixed)
            causes[acl.name + '_'] = fmt::format("topics with the prefix '{}'", acl.name);
        else if (is_selected(acl.name, patterns) && !is_visible(acl.name))
            causes[acl.name] = "topic " + acl.name;
    }

    wire::MetadataRequest request;
    request.allow_auto_topic_creation = false;
    request.topics.emplace();
    for (const auto& [name, cause] : causes) request.topics->emplace_back().name = name;
    const auto response =
        state.source.start_call<wire::MetadataResponse>(client::any_broker, std::move(request))();

    constexpr std::size_t max_listed = 5;
    std::vector<std::string> denied;
    for (const auto& topic : response.topics) {
        if (const auto cause = causes.find(topic.name.value_or(""));
            cause != causes.end() &&
            static_cast<ErrorCode>(topic.error_code) == ErrorCode::topic_authorization_failed)
            denied.push_back(cause->second);
    }
    if (denied.empty()) return std::nullopt;

    if (denied.size() > max_listed) {
        denied.resize(max_listed);
        denied.emplace_back("and others");
    }
    return warning(fmt::format("{}", fmt::join(denied, ", ")));
}

void create_topics(CopyState& state, CheckpointStore& store) {
    store.start_creating();
    create_missing_topics(state, store);

    bool changed = false;
    std::map<std::string, std::int32_t> totals;
    for (auto& [name, topic] : state.topics) {
        const client::Topic* copy = state.target.find(name);
        const std::size_t wanted = topic.partitions.size(), present = copy ? copy->partitions.size() : 0;

        topic.exists = true;
        changed = changed || present < wanted;

        if (present > wanted) {
            state.warn(fmt::format("Topic {} has {} partitions on the target and {} on the source, so new "
                                   "records of a key may go to another partition.",
                                   name, present, wanted));
        }
        if (present > 0 && present < wanted) totals[name] = static_cast<std::int32_t>(wanted);
    }

    if (!totals.empty()) add_partitions(state, totals);
    if (changed) state.target.refresh();
    store.open();
}

Pending<void> prepare_to_configure(CopyState& state, CheckpointStore& store) {
    std::vector<std::string> names;
    for (const auto& [name, topic] : state.topics)
        if (!topic.configured) names.push_back(name);

    const auto targets = start_describe_configs(state, state.target, names);
    return [&state, &store, targets] { configure_topics(state, store, targets()); };
}

void restore_configs(CopyState& state, CheckpointStore& store) {
    ChangesByTopic originals;
    for (const auto& saved : store.overridden_configs())
        if (state.topics.contains(saved.first)) originals.insert(saved);
    if (originals.empty()) return;

    const client::Rejections rejections = alter_configs(state, originals);
    ChangesByTopic restored;
    for (const auto& [name, configs] : originals)
        if (!rejections.contains(name)) restored[name] = {};
    store.save_overridden_configs(restored);

    for (const auto& [name, error] : rejections)
        throw_error(error, fmt::format("restore the timestamp configuration of {} on the target", name));
}

} // namespace replication
