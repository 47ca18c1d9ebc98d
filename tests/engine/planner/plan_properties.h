#pragma once
// Random clusters, and a checker that states the planner's promises without using its code. Each check
// returns the first violation, or an empty string.

#include "seeded_clusters.h"

#include <set>

namespace seeded {

/// Has unequal AZs or no racks, mixed replication factors, and replicas that ignore the AZs.
inline Cluster random_cluster(base::Rng& rng) {
    const std::uint64_t az_count = rng.below(6);
    std::string azs(2 + rng.below(11), '-');
    for (char& az : azs)
        if (az_count > 0) az = static_cast<char>('a' + rng.below(az_count));
    Cluster cluster(azs);

    for (std::uint64_t topic = 1 + rng.below(12); topic > 0; --topic) {
        const std::uint64_t used = 1 + rng.below(azs.size());
        const std::uint64_t factor = std::min(used, 1 + rng.below(4));
        const double size = rng.chance(1, 5) ? 0 : std::pow(10, uniform(rng, 5, 9));
        const double rate = rng.chance(1, 2) ? 0 : std::pow(10, uniform(rng, 3, 6.5));

        for (std::uint64_t count = 1 + rng.below(rng.chance(1, 2) ? 3 : 24); count > 0; --count) {
            Ids replicas;
            while (replicas.size() < factor) {
                const auto id = static_cast<std::int32_t>(1 + rng.below(used));
                if (!has(replicas, id)) replicas.push_back(id);
            }

            const std::string name = topic == 3 ? "__consumer_offsets" : "t" + std::to_string(topic);
            auto& partition = cluster.add(name, replicas, std::llround(size * uniform(rng, 0.2, 1)));
            partition.bytes_in_rate = rate * uniform(rng, 0.2, 1);
            partition.min_insync_replicas = factor > 2 && topic % 4 == 0 ? 2 : 1;
        }
    }
    return cluster;
}

inline std::int32_t random_broker(const Cluster& cluster, base::Rng& rng) {
    return cluster.brokers[rng.below(cluster.brokers.size())].id;
}

/// Adds nearly full disks, lagging replicas and perhaps a dead broker.
inline void damage(Cluster& cluster, base::Rng& rng) {
    for (auto& broker : cluster.brokers) {
        if (rng.chance(1, 4)) {
            broker.log_dirs[0].size = broker.log_dirs[0].used + std::llround(uniform(rng, 1, 2e9));
        }
    }
    for (auto& partition : cluster.partitions)
        if (partition.isr.size() > 1 && rng.chance(1, 20)) partition.isr.pop_back();
    if (rng.chance(1, 2)) cluster.kill(random_broker(cluster, rng));
}

inline std::size_t live_az_count(const api::Placement& placement, const Ids& ids) {
    std::set<std::string> azs;
    for (const auto& broker : placement.brokers)
        if (broker.is_live && has(ids, broker.id)) azs.insert(broker.az);
    return azs.size();
}

inline std::string broken_hard_rule(const api::Placement& placement, const api::ClusterPlan& plan) {
    Ids undrained;
    for (const auto& broker : placement.brokers)
        if (!has(plan.drained_brokers, broker.id)) undrained.push_back(broker.id);

    std::map<std::int32_t, std::int64_t> copied;
    for (const api::PartitionMove& move : plan.moves) {
        const auto& old = *placement.find_partition(move.key);
        if (old.leader < 0) return "moves an offline partition";
        if (std::set(move.to.begin(), move.to.end()).size() != move.to.size()) return "repeats a broker";
        if (std::ssize(move.to) < *old.min_insync_replicas) return "goes below min ISR";

        const std::size_t usable_azs = live_az_count(placement, undrained);
        if (live_az_count(placement, move.to) <
            std::min({live_az_count(placement, old.replicas), move.to.size(), usable_azs}))
            return "uses fewer AZs";

        std::size_t in_sync = 0;
        for (const std::int32_t id : move.to) {
            if (has(old.isr, id) || !has(old.replicas, id)) ++in_sync;
            if (has(old.replicas, id)) continue;

            const auto& broker = *placement.find_broker(id);
            copied[id] += *old.size;
            if (!broker.is_live) return "uses a dead broker";
            if (10 * (broker.log_dirs[0].used + copied[id]) > 9 * broker.log_dirs[0].size)
                return "overfills a disk";
        }
        if (in_sync < std::min(old.isr.size(), move.to.size())) return "drops an in-sync replica first";
    }
    return {};
}

/// For a healthy cluster with enough disk space.
inline std::string missed_goal(const api::Placement& placement) {
    std::map<std::string, std::map<std::int32_t, int>> replicas;
    std::map<std::string, std::map<std::int32_t, int>> leaders;
    for (const auto& partition : placement.partitions) {
        ++leaders[partition.key.topic][partition.leader];
        for (const std::int32_t id : partition.replicas) ++replicas[partition.key.topic][id];
    }

    for (const auto& partition : placement.partitions) {
        auto& held = replicas[partition.key.topic];
        auto& led = leaders[partition.key.topic];
        std::map<std::string, int> by_az;
        for (const std::int32_t id : partition.replicas) ++by_az[placement.find_broker(id)->az];

        for (const std::int32_t id : partition.replicas) {
            if (led[partition.leader] > led[id] + 1) return "uneven leaders of " + partition.key.topic;

            const std::string& az = placement.find_broker(id)->az;
            for (const auto& other : placement.brokers) {
                if (has(partition.replicas, other.id)) continue;
                if (by_az[az] > by_az[other.az] + 1) return "bad spread of " + partition.key.topic;

                const bool may_move = az == other.az || by_az[az] > by_az[other.az];
                if (may_move && held[id] > held[other.id] + 1)
                    return "uneven replicas of " + partition.key.topic;
            }
        }
    }
    return {};
}

} // namespace seeded
