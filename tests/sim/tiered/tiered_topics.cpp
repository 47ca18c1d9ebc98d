#include "sim/tiered/tiered_topics.h"

#include <fmt/format.h>

namespace sim {

namespace {

constexpr std::string_view temporary_topic = "temporary";

template <class Entries>
void add_configs(Entries& entries, const metadata::ClusterImage::Configs& configs) {
    for (const auto& [name, value] : configs) {
        entries.emplace_back().name = name;
        entries.back().value = value;
    }
}

} // namespace

TieredTopics::TieredTopics(Cluster& cluster, ClusterChecks& checks)
    : cluster_(cluster), world_(cluster.world), remote_(cluster, checks) {
    cluster.remote = &remote_;
    if (world_.percent(40)) checks.allow_unclean_elections();
}

metadata::ClusterImage::Configs TieredTopics::random_configs(bool may_disable) {
    const auto flag = [](bool value) { return value ? "true" : "false"; };
    const auto limit = [&](int max) {
        return std::to_string(expires_ && world_.percent(40) ? 1 + world_.pick(max) : -1);
    };

    return {{"remote.storage.enable", flag(!may_disable || world_.percent(60))},
            {"remote.log.copy.disable", flag(may_disable && world_.percent(20))},
            {"remote.log.delete.on.disable", "true"},
            {"retention.ms", limit(6000)},
            {"retention.bytes", limit(10'000)},
            {"unclean.leader.election.enable", flag(remote_.checks().unclean())}};
}

wire::CreateTopicsRequest TieredTopics::creation_request(std::string_view name, int partitions) {
    wire::CreateTopicsRequest request;
    auto& topic = request.topics.emplace_back();
    topic.name = name;
    topic.num_partitions = partitions;
    topic.replication_factor = 3;
    add_configs(topic.configs, random_configs(false));
    return request;
}

void TieredTopics::inject_faults(Instant until) {
    if (world_.now() >= until) {
        remote_.faults = {};
        return;
    }

    if (world_.percent(8)) impair_remote_tier();
    if (isolates_ && world_.percent(5)) isolate_broker();

    for (const auto& [host, controller] : cluster_.controllers) {
        if (!controller->active() || world_.frozen(host)) continue;
        if (world_.percent(5))
            reconfigure(*controller);
        else if (deletes_topics_ && world_.percent(4))
            create_or_delete_topic(*controller);
    }

    for (const auto& [host, broker] : cluster_.brokers)
        if (broker->up() && !world_.frozen(host)) use_leaders(*broker);

    world_.after(ms(50), [this, until] { inject_faults(until); });
}

void TieredTopics::impair_remote_tier() {
    RemoteTier::Faults faults;
    if (world_.percent(30)) faults.store_failure_percent = world_.percent(50) ? 100 : 30;
    if (world_.percent(25)) faults.write_failure_percent = 30;
    if (world_.percent(30)) faults.max_store_delay = world_.between(ms(50), ms(1200));
    if (world_.percent(25)) faults.max_write_delay = world_.between(ms(50), ms(600));
    if (world_.percent(30)) faults.max_read_delay = world_.between(ms(100), ms(1500));
    remote_.faults = faults;
}

/// The broker keeps its access to the remote tier, as a deposed leader or as a replica with a short log.
void TieredTopics::isolate_broker() {
    const HostId isolated = 1 + world_.pick(static_cast<int>(cluster_.brokers.size()));
    const Duration length = world_.between(ms(700), ms(3000));
    world_.trace(fmt::format("{:>6} {} is isolated for {} ms", remote_.wall_ms(), isolated, length / ms(1)));

    const auto cut = [&](HostId other) {
        cluster_.network.cut(isolated, other);
        world_.after(length, [this, isolated, other] { cluster_.network.heal(isolated, other); });
    };
    for (const auto& [host, controller] : cluster_.controllers) cut(host);
    for (const auto& [host, broker] : cluster_.brokers) cut(host);
}

void TieredTopics::reconfigure(ControllerHost& controller) {
    wire::IncrementalAlterConfigsRequest request;
    auto& resource = request.resources.emplace_back();
    resource.resource_type = static_cast<std::int8_t>(metadata::ConfigResourceType::topic);
    resource.resource_name = cluster_.topics.begin()->first;

    const auto configs = random_configs(disables_);
    world_.trace(fmt::format("{:>6} remote.storage.enable={}", remote_.wall_ms(),
                             configs.at("remote.storage.enable")));
    add_configs(resource.configs, configs);

    controller.commit(controller.core().incremental_alter_configs(request).records, [](bool) {});
}

void TieredTopics::create_or_delete_topic(ControllerHost& controller) {
    metadata::ControllerCore& core = controller.core();
    const metadata::TopicInfo* topic = core.image().topic(temporary_topic);
    if (!topic) {
        return controller.commit(core.create_topics(creation_request(temporary_topic, 1)).records,
                                 [](bool) {});
    }

    remote_.checks().topic_deleted(topic->id);
    wire::DeleteTopicsRequest request;
    request.topic_names.emplace_back(temporary_topic);
    controller.commit(core.delete_topics(request, 5).records, [](bool) {});
}

/// Writes to the temporary topic, and sometimes deletes records.
void TieredTopics::use_leaders(BrokerHost& broker) {
    for (const auto& [key, log] : broker.disk()) {
        const replica::Leader* leader = broker.leader_of(key);
        if (!leader) continue;

        if (broker.image().topic(key.first)->name == temporary_topic)
            broker.append(key, Record(), world_.now() + ms(1000), [](kafka::ErrorCode) {});

        const auto committed = static_cast<int>(leader->high_watermark() - log.log_start());
        if (!expires_ || committed <= 0 || !world_.percent(1)) continue;
        world_.count("DeleteRecords");
        broker.tiered().delete_records(key, log.log_start() + 1 + world_.pick(committed));
    }
}

} // namespace sim
