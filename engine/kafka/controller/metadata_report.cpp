// Reports changes of topics, brokers and configurations to the observer.

#include "api/documents/ineffective_configs.h"
#include "base/log.h"
#include "base/secrets/secrets.h"
#include "kafka/controller/authorization_summary.h"
#include "kafka/controller/controller.h"
#include "kafka/metadata/configs/configs.h"
#include "kafka/metadata/controller/partition_change.h"
#include "kafka/metadata/kafka_release.h"
#include "kafka/metadata/scram_credentials.h"

#include <charconv>
#include <set>
#include <utility>

namespace controller {
namespace {

node::TopicReport describe(const metadata::ClusterImage& image, const metadata::TopicInfo& topic,
                           const metadata::StaticConfig& settings) {
    node::TopicReport report;
    report.name = topic.name;
    report.id = topic.id;
    for (const auto& partition : topic.partitions) {
        report.partitions.push_back(
            {partition.leader.value, partition.leader_epoch.value, metadata::to_wire_ids(partition.replicas),
             metadata::to_wire_ids(partition.isr), partition.partition_epoch,
             metadata::to_wire_ids(partition.adding), metadata::to_wire_ids(partition.removing),
             metadata::to_wire_ids(partition.elr)});
    }

    const auto config = metadata::effective_topic_config(
        metadata::config_layers(image, base::no_broker, settings, topic.name));
    report.cleanup_policy =
        config.cleanup_compact ? (config.cleanup_delete ? "compact,delete" : "compact") : "delete";
    report.retention_ms = config.retention_ms;
    report.retention_bytes = config.retention_bytes;
    report.segment_bytes = config.segment_bytes;
    report.segment_ms = config.segment_ms;

    report.remote_storage = config.remote_storage_enable;
    report.local_retention_ms = config.local_retention_ms;
    report.local_retention_bytes = config.local_retention_bytes;

    report.min_insync_replicas = config.min_insync_replicas;
    report.configs_overridden =
        static_cast<std::int32_t>(image.configs_of(metadata::ConfigResourceType::topic, topic.name).size());
    return report;
}

api::ReassignmentStep step_of(metadata::ImageDelta::Move move) {
    using Move = metadata::ImageDelta::Move;
    return move == Move::started     ? api::ReassignmentStep::started
           : move == Move::completed ? api::ReassignmentStep::completed
                                     : api::ReassignmentStep::cancelled;
}

/// Returns the value, with passwords masked, or nullopt if it was reset to its default.
std::optional<std::string> reported_value(const metadata::ClusterImage& image,
                                          const metadata::ConfigResource& resource, const std::string& key) {
    const auto& values = image.configs_of(resource.type, resource.name);
    const auto found = values.find(key);
    if (found == values.end()) return std::nullopt;

    // As in DescribeConfigs, the value of an unknown broker key counts as a password.
    const auto* definition = metadata::find_listener_config(key);
    const bool sensitive =
        definition ? definition->sensitive() : resource.type == metadata::ConfigResourceType::broker;
    return sensitive ? std::string(base::secret_mask) : base::mask_message(found->second);
}

/// Returns the broker id, or nullopt for the cluster-wide default.
std::optional<std::int32_t> broker_of(const metadata::ConfigResource& resource) {
    std::int32_t id = -1;
    const char* end = resource.name.data() + resource.name.size();
    const auto parsed = std::from_chars(resource.name.data(), end, id);
    if (parsed.ec != std::errc() || parsed.ptr != end) return std::nullopt;
    return id;
}

node::BrokerStatusReport describe(const metadata::BrokerRegistration& broker,
                                  const metadata::TickResult* why) {
    node::BrokerStatusReport report;
    report.id = broker.id;
    report.state = broker.fenced ? api::NodeState::fenced : api::NodeState::online;
    if (!broker.fenced || !why) return report;

    const bool expired = why->cause == metadata::TickResult::Cause::session_expired;
    report.reason = expired ? api::StateReason::session_expired : api::StateReason::connection_lost;
    if (expired) {
        report.session_ms = static_cast<std::int32_t>(
            std::chrono::duration_cast<std::chrono::milliseconds>(why->session).count());
    }
    return report;
}

void add_user(node::MetadataReport& report, const metadata::ClusterImage& image, const std::string& name) {
    security::ScramCredentials& credentials = report.users[name];
    credentials.clear();
    for (const auto mechanism : {security::ScramMechanism::sha512, security::ScramMechanism::sha256}) {
        if (const auto* record =
                metadata::scram_credential_of(image, name, static_cast<std::int8_t>(mechanism))) {
            credentials.push_back(
                {mechanism, {record->salt, record->iterations, {record->stored_key, record->server_key}}});
        }
    }
}

} // namespace

void Controller::report_metadata(bool all) {
    // `all` is set after a leadership change. The changes are then not new to the cluster, so no events are
    // sent.
    (void)access(); // Consumes the changed ACLs from `unreported_delta_`.
    const metadata::ImageDelta delta = std::exchange(unreported_delta_, {});
    const bool silent = all;
    const metadata::ClusterImage& image = core_.image();

    node::MetadataReport report;
    report.has_all_users = all;
    for (const std::string& user : delta.changed_scram_users) add_user(report, image, user);
    if (all)
        for (const auto& [key, record] : image.scram_credentials()) add_user(report, image, key.first);

    for (const auto& removed : delta.removed_topics) {
        report.gone.emplace_back(removed.name, removed.id);
        if (!silent) services_.observer.event(api::TopicDeleted{removed.name});
    }

    std::set<const metadata::TopicInfo*> changed;
    for (const auto& [id, partitions] : delta.changed_partitions)
        if (const auto* topic = image.topic(id)) changed.insert(topic);
    for (const auto& resource : delta.changed_configs) {
        all = all || resource.type == metadata::ConfigResourceType::broker;
        const auto* topic = image.topic(std::string_view(resource.name));
        if (resource.type == metadata::ConfigResourceType::topic && topic) changed.insert(topic);
    }
    if (all)
        for (const auto& [name, topic] : image.topics()) changed.insert(&topic);

    for (const auto* topic : changed) {
        report.topics.push_back(describe(image, *topic, config_.settings));
        if (silent || !delta.new_topics.contains(topic->id)) continue;
        services_.observer.event(
            api::TopicCreated{topic->name, static_cast<std::int32_t>(topic->partitions.size()),
                              static_cast<std::int32_t>(topic->partitions[0].replicas.size())});
    }

    const auto fenced = std::exchange(just_fenced_, {});
    for (const auto& [id, registered] : image.brokers()) {
        if (!all && !delta.changed_brokers.contains(id)) continue;
        const auto why = fenced.find(id);
        report.brokers.push_back(describe(registered, why == fenced.end() ? nullptr : &why->second));
    }

    if (all || delta.security_changed || !report.brokers.empty() || !delta.changed_configs.empty())
        report.authorization = summarize_authorization(image, config_.settings);
    if (report.authorization || !report.topics.empty() || !report.gone.empty() || !report.brokers.empty() ||
        !report.users.empty())
        services_.observer.metadata(report);

    if (silent) return;
    publish_reassignments(delta);
    publish_config_changes(delta);
    publish_lost_leaders(delta);
}

void Controller::publish_reassignments(const metadata::ImageDelta& delta) {
    const metadata::ClusterImage& image = core_.image();
    for (const auto& [id, moves] : delta.moves) {
        const metadata::TopicInfo* topic = image.topic(id);
        if (!topic) continue;

        for (const auto& [index, move] : moves) {
            const auto& partition = topic->partitions[static_cast<std::size_t>(index.value)];
            services_.observer.event(api::ReassignmentChanged{
                topic->name, index.value, step_of(move),
                metadata::to_wire_ids(metadata::without(partition.replicas, partition.removing))});
        }
    }
}

void Controller::publish_config_changes(const metadata::ImageDelta& delta) {
    using Type = metadata::ConfigResourceType;
    const metadata::ClusterImage& image = core_.image();
    for (const metadata::TopicId& id : delta.grown_topics) {
        if (const auto* topic = image.topic(id)) {
            services_.observer.event(
                api::PartitionsAdded{topic->name, static_cast<std::int32_t>(topic->partitions.size())});
        }
    }

    for (const auto& [resource, keys] : delta.changed_keys) {
        const auto* topic = image.topic(std::string_view(resource.name));
        const bool just_created = topic && delta.new_topics.contains(topic->id);
        if (resource.type == Type::topic && !topic) continue;

        for (const std::string& key : keys) {
            if (key == metadata::config_owner_key) continue;
            auto value = reported_value(image, resource, key);

            auto warning = api::no_effect_warning(key);
            if (!warning && resource.type == Type::broker && !metadata::find_listener_config(key) &&
                !metadata::find_config_before_kafka_4(Type::broker, key)) {
                warning =
                    fmt::format("{:?} has no effect, because Apache Kafka has no such broker config.", key);
            }
            if (warning && value) base::log::warn("config", "{}", *warning);

            if (resource.type == Type::topic && just_created && !warning) continue;
            if (resource.type == Type::topic) {
                services_.observer.event(api::TopicConfigChanged{resource.name, key, std::move(value)});
            } else if (resource.type == Type::broker) {
                services_.observer.event(
                    api::BrokerConfigChanged{broker_of(resource), key, std::move(value)});
            }
        }
    }
}

// Leaders report their own partitions, so only the controller can report one that has no leader.
void Controller::publish_lost_leaders(const metadata::ImageDelta& delta) {
    using Why = api::LeaderChangeReason;
    const metadata::ClusterImage& image = core_.image();
    for (const auto& [id, lost] : delta.lost_leaders) {
        const metadata::TopicInfo* topic = image.topic(id);
        if (!topic) continue;

        for (const auto& [index, led] : lost) {
            const auto& partition = topic->partitions[static_cast<std::size_t>(index.value)];
            if (partition.leader != base::no_broker) continue; // It has a leader again.

            const metadata::BrokerRegistration* broker = image.broker(led);
            const bool leaves = broker && broker->in_controlled_shutdown;
            services_.observer.event(api::LeaderChanged{topic->name, index.value, led.value, -1,
                                                        partition.leader_epoch.value,
                                                        leaves ? Why::broker_shutdown : Why::broker_fenced});
        }
    }
}

} // namespace controller
