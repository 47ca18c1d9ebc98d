#include "sim/admin.h"

#include "kafka/metadata/controller/partition_change.h"

#include <algorithm>

#include <fmt/format.h>

namespace sim {

void Admin::start(Instant until) {
    const Instant next = world_.now() + world_.between(ms(50), ms(1500));
    if (next >= until) return;
    world_.at(next, [this, until] {
        for (const auto& [host, controller] : cluster_.controllers)
            if (controller->active() && !world_.frozen(host)) act(*controller);
        start(until);
    });
}

void Admin::act(ControllerHost& controller) {
    const auto& topics = controller.core().image().topics();
    if (topics.empty()) return;
    if (world_.percent(30)) return elect_preferred(controller);
    const metadata::TopicInfo& topic =
        std::next(topics.begin(), world_.pick(static_cast<int>(topics.size())))->second;
    reassign(controller, topic, world_.pick(static_cast<int>(topic.partitions.size())));
}

void Admin::reassign(ControllerHost& controller, const metadata::TopicInfo& topic, std::int32_t partition) {
    wire::AlterPartitionReassignmentsRequest request;
    auto& request_topic = request.topics.emplace_back();
    request_topic.name = topic.name;
    auto& request_partition = request_topic.partitions.emplace_back();
    request_partition.partition_index = partition;

    // A request without replicas cancels the reassignment. Never cancel if fewer than min.insync.replicas
    // in-sync replicas would remain.
    const metadata::PartitionInfo& info = topic.partitions[static_cast<std::size_t>(partition)];
    const auto remaining =
        std::ranges::count_if(info.isr, [&](BrokerId id) { return !metadata::contains(info.adding, id); });

    if (world_.percent(80) || remaining < cluster_.min_isr) {
        std::vector<std::int32_t> candidates;
        for (const auto& [id, broker] : cluster_.brokers) candidates.push_back(id);

        auto& replicas = request_partition.replicas.emplace();
        while (replicas.size() < 3) {
            const auto chosen = candidates.begin() + world_.pick(static_cast<int>(candidates.size()));
            replicas.push_back(*chosen);
            candidates.erase(chosen);
        }
    }

    auto decision = controller.core().alter_reassignments(request);
    if (decision.records.empty()) return;

    world_.count(request_partition.replicas ? "reassignments" : "reassignments cancelled");
    world_.trace(fmt::format("{} reassigns {}-{}{}", controller.voter().host(), topic.name, partition,
                             request_partition.replicas ? "" : " back"));
    controller.commit(std::move(decision.records), [](bool) {});
}

void Admin::elect_preferred(ControllerHost& controller) {
    auto decision = controller.core().elect_leaders({});
    if (decision.records.empty()) return;
    world_.count("preferred elections");
    world_.trace(fmt::format("{} elects preferred leaders", controller.voter().host()));
    controller.commit(std::move(decision.records), [](bool) {});
}

} // namespace sim
