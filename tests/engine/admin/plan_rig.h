// Runs the executor of plans against a placement that a test can change between two rounds.
#pragma once

#include "api/rows/layout.h"
#include "planner/plan_check.h"
#include "session/admin/plans/plan_execution.h"

namespace plan_execution_test {

using admin::PlanExecution;
using api::PlanState;
using Action = admin::PlanControl::Action;
using Ids = std::vector<std::int32_t>;
using Partition = api::Placement::Partition;

inline constexpr std::int64_t gigabyte = 1'000'000'000;

/// The preset ha6 with one topic on brokers 1, 2 and 3, and a controller that carries out each step.
struct Rig {
    explicit Rig(int partitions, std::optional<std::int64_t> size = gigabyte) {
        placement.is_local = true;
        *placement.layout = *api::preset("ha6");
        for (const char* az : {"a", "b", "c", "a", "b", "c"}) {
            placement.brokers.push_back(
                {.id = static_cast<std::int32_t>(placement.brokers.size()) + 1, .az = az});
        }

        for (int index = 0; index < partitions; ++index)
            plan.moves.push_back({.key = add_partition(size).key, .to = {4, 2, 3}});
    }

    Partition& add_partition(std::optional<std::int64_t> size) {
        Partition& added = placement.partitions.emplace_back();
        added.key = {"orders", static_cast<std::int32_t>(placement.partitions.size()) - 1};
        added.leader = 1;
        added.replicas = added.isr = {1, 2, 3};
        added.min_insync_replicas = 2;
        added.size = size;
        return added;
    }

    Partition& partition(std::int32_t index) {
        return placement.partitions.at(static_cast<std::size_t>(index));
    }
    api::Placement::Broker& broker(std::int32_t id) {
        return *std::ranges::find(placement.brokers, id, &api::Placement::Broker::id);
    }
    const api::PlanProgress& progress() const { return execution->progress(); }

    void start(std::int32_t moves_per_broker = 1) {
        execution.emplace(admin::new_plan_record(placement, *api::check_plan(placement, plan),
                                                 {.moves_per_broker = moves_per_broker}, 1));
    }

    void reassign(std::int32_t index, const Ids& to) {
        Partition& it = partition(index);
        it.adding = admin::new_replicas_of({.from = it.replicas, .to = to});
        it.removing = admin::new_replicas_of({.from = to, .to = it.replicas});
        it.replicas = to;
        it.replicas.insert(it.replicas.end(), it.removing.begin(), it.removing.end());
    }

    static void settle(Partition& it, Ids dropped) {
        std::erase_if(it.replicas, [&](std::int32_t id) { return api::contains(dropped, id); });
        it.isr = it.replicas;
        it.adding = it.removing = {};
        if (!api::contains(it.replicas, it.leader)) it.leader = it.replicas.back();
    }

    void finish_copies() {
        for (Partition& it : placement.partitions)
            if (it.is_moving()) settle(it, it.removing);
    }

    void add_broker(const api::NewBroker& added) {
        placement.brokers.push_back({.id = added.id, .az = added.az});
        api::add_to_layout(*placement.layout, added);
    }

    void remove_broker(std::int32_t id) {
        placement = api::placement_after(placement, {.removed_brokers = {id}});
    }

    /// Returns the next step, and does not carry it out.
    admin::PlanStep advance(std::int64_t elapsed_ms = 1'000) {
        return execution->advance({placement, copied}, now_ms += elapsed_ms);
    }

    admin::PlanStep round() {
        const admin::PlanStep step = advance();
        for (const auto& key : step.cancel) settle(partition(key.partition), partition(key.partition).adding);
        for (const auto& move : step.restore) reassign(move.key.partition, move.from);
        for (const auto& key : step.elect)
            partition(key.partition).leader = partition(key.partition).replicas.front();
        for (const auto& move : step.start) reassign(move.key.partition, move.to);
        for (const auto& added : step.add_brokers) add_broker(added);
        if (step.remove_broker) remove_broker(*step.remove_broker);

        if (!step.cancel.empty()) execution->on_cancelled({});
        if (!step.start.empty()) execution->on_started({});
        if (step.is_last) execution->finish();
        return step;
    }

    /// Returns the number of rounds.
    int run_to_end() {
        int rounds = 1;
        for (; rounds < 100 && !round().is_last; ++rounds) finish_copies();
        return rounds;
    }

    api::Placement placement;
    std::map<api::PartitionKey, double> copied;
    api::ClusterPlan plan;
    std::optional<PlanExecution> execution;
    std::int64_t now_ms = 0;
};

} // namespace plan_execution_test
