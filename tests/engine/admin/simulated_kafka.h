// A model of Apache Kafka for the executor of plans: six brokers with two volumes each, a topic that ACLs
// hide, and a second operator. It records the first step of the plan that does harm, without using the plan's
// rules.
#pragma once

#include "api/rows/row_store.h"
#include "base/rng.h"
#include "session/admin/plans/throttle_rules.h"

namespace plan_simulation {

using Ids = std::vector<std::int32_t>;

inline constexpr std::int64_t percent = 1'000'000; ///< One percent of a volume, in bytes.
inline constexpr std::int64_t foreign_rate = 777;
inline constexpr std::size_t needed_in_sync = 2;

struct SimulatedKafka {
    struct Broker {
        bool is_live = true;
        std::array<std::int64_t, 2> other_files{}; ///< By volume.
        std::optional<std::int64_t> rate;
    };

    struct Log {
        std::size_t volume = 0;
        std::int64_t bytes = 0;
    };

    struct Partition : api::PartitionRow {
        std::map<std::int32_t, Log> logs;
        bool is_foreign_move = false;
        bool was_unstoppable = false; ///< A rollback was unsafe, and the throttle was not the plan's.
    };

    explicit SimulatedKafka(std::uint64_t seed) : rng(seed) {
        for (std::int32_t id = 1; id <= 6; ++id)
            brokers[id].other_files = {0, id > 3 && rng.chance(1, 2) ? pick(85) * percent : 0};
        if (rng.chance(1, 3)) default_rate = 300'000;

        for (std::int32_t index = 0; index < 4; ++index)
            for (const char* topic : {"orders", "payments"}) add({topic, index});
        if (rng.chance(1, 3)) add({"hidden", 0});
    }

    std::int32_t pick(std::uint64_t below) { return static_cast<std::int32_t>(rng.below(below)); }

    void add(const api::PartitionKey& key) {
        Partition& partition = partitions[key];
        partition.key = key;
        partition.leader = 1;
        partition.replicas = partition.isr = {1, 2, 3};
        partition.min_insync_replicas = needed_in_sync;
        partition.size = (2 + pick(12)) * percent;

        for (const std::int32_t id : partition.replicas)
            partition.logs[id] = {partitions.size() % 2, partition.size};
        topics.try_emplace(key.topic);
    }

    std::int64_t used(std::int32_t broker, std::size_t volume) const {
        std::int64_t bytes = brokers.at(broker).other_files.at(volume);
        for (const auto& [key, partition] : partitions) {
            const auto log = partition.logs.find(broker);
            if (log != partition.logs.end() && log->second.volume == volume) bytes += log->second.bytes;
        }

        return bytes;
    }

    bool has_foreign_move() const {
        return std::ranges::any_of(partitions, [](const auto& it) { return it.second.is_foreign_move; });
    }

    void harm(bool has_happened, const char* what) {
        if (has_happened && first_harm.empty()) first_harm = what;
    }

    // ---- the controller

    void reassign(Partition& partition, const Ids& to) {
        partition.adding = admin::new_replicas_of({.from = partition.replicas, .to = to});
        partition.removing = admin::new_replicas_of({.from = to, .to = partition.replicas});
        partition.replicas = to;
        partition.replicas.insert(partition.replicas.end(), partition.removing.begin(),
                                  partition.removing.end());

        for (const std::int32_t id : partition.adding) partition.logs[id] = {rng.below(2), 0};
    }

    static void end_move(Partition& partition, const Ids& dropped) {
        for (const std::int32_t id : dropped) {
            std::erase(partition.replicas, id);
            std::erase(partition.isr, id);
            partition.logs.erase(id);
        }

        partition.adding = partition.removing = {};
        partition.is_foreign_move = partition.was_unstoppable = false;
    }

    // ---- the requests of the plan

    void start(const api::PartitionMove& move) {
        Partition& partition = partitions.at(move.key);
        harm(api::is_moving(partition), "replaced a move");
        reassign(partition, move.to);

        harm(!partition.adding.empty() && has_foreign_move(), "started beside a foreign move");
        for (const std::int32_t id : partition.adding) harm(!brokers[id].rate, "started without a throttle");
    }

    void cancel(const api::PartitionKey& key) {
        Partition& partition = partitions.at(key);
        const std::size_t in_sync = partition.isr.size();

        end_move(partition, partition.adding);
        harm(partition.isr.size() < std::min(in_sync, needed_in_sync), "fell below min ISR");
    }

    void alter_rate(std::int32_t id, const admin::ConfigEdits& edits) {
        std::optional<std::int64_t>& rate = brokers[id].rate;
        harm(rate == foreign_rate, "changed a foreign throttle");

        const std::optional<std::string>& text = edits.begin()->second;
        rate = text ? std::optional(std::stoll(*text)) : std::nullopt;
        harm(default_rate && rate > default_rate, "raised the default rate");
    }

    void alter_lists(const std::map<std::string, admin::ConfigEdits>& changes) {
        for (const auto& [topic, edits] : changes) {
            harm(topics[topic][admin::throttled_followers_key] == "*", "changed a foreign throttle");
            for (const auto& [key, value] : edits) topics[topic][key] = value.value_or("");
        }
    }

    // ---- time

    void replicate(Partition& partition) {
        const auto is_dead = [this](std::int32_t id) { return !brokers[id].is_live; };
        std::erase_if(partition.isr, is_dead);
        for (auto& [id, log] : partition.logs) {
            if (is_dead(id) || api::contains(partition.isr, id)) continue;

            const std::int64_t speed = brokers[id].rate == 1'000 ? 1'000 : pick(3) * percent;
            const std::int64_t copied = std::min(speed, partition.size - log.bytes);
            log.bytes += copied;
            harm(copied > 0 && used(id, log.volume) > 100 * percent && !partition.is_foreign_move &&
                     !partition.was_unstoppable,
                 "filled a disk");
            if (log.bytes == partition.size) partition.isr.push_back(id);
        }

        const auto is_old = [&](std::int32_t id) { return !api::contains(partition.adding, id); };
        if (api::is_moving(partition)) {
            const bool has_to_stay =
                std::cmp_less(std::ranges::count_if(partition.isr, is_old), needed_in_sync);
            partition.was_unstoppable |= has_to_stay && needs_verify;
            if (api::awaited_replicas(partition).empty()) end_move(partition, partition.removing);
        }

        if (!api::contains(partition.isr, partition.leader))
            partition.leader = partition.isr.empty() ? -1 : partition.isr.front();
    }

    /// As kafka-reassign-partitions.sh does, it overwrites any throttle. It adds a replica, which no plan
    /// here does.
    void start_foreign_move() {
        Partition& partition = std::next(partitions.begin(), pick(partitions.size()))->second;
        if (api::is_moving(partition) || api::contains(partition.replicas, 6) || used(6, 1) > 50 * percent)
            return;

        Ids to = partition.replicas;
        to.push_back(6);
        reassign(partition, to);
        partition.is_foreign_move = needs_verify = true;

        for (const std::int32_t id : to)
            if (brokers[id].is_live) brokers[id].rate = foreign_rate;

        topics[partition.key.topic] = {{admin::throttled_followers_key, "*"}};
    }

    /// Its --verify removes the rates of all brokers.
    void remove_foreign_throttle() {
        if (!std::exchange(needs_verify, false)) return;

        for (auto& [id, broker] : brokers) broker.rate.reset();
        for (auto& [name, overrides] : topics)
            if (overrides[admin::throttled_followers_key] == "*") overrides.clear();
    }

    void tick(bool has_faults) {
        for (auto& [id, broker] : brokers) {
            broker.is_live = !has_faults || (broker.is_live ? !rng.chance(1, 30) : rng.chance(1, 10));
            if (has_faults && id == filling_broker && used(id, 1) < 96 * percent)
                broker.other_files[1] += 2 * percent;
        }

        for (auto& [key, partition] : partitions) replicate(partition);

        if (has_faults && rng.chance(1, 20)) start_foreign_move();
        if (!has_foreign_move() && rng.chance(1, 5)) remove_foreign_throttle();
    }

    // ---- what the plan can read

    api::RowStore rows() const {
        api::RowStore rows;
        rows.cluster.state = api::ClusterState::running;
        rows.cluster.external.emplace();

        for (const auto& [id, broker] : brokers) {
            api::BrokerRow& row = rows.brokers[{id}];
            row = {.id = id,
                   .az = std::to_string(id % 3),
                   .state = broker.is_live ? api::NodeState::online : api::NodeState::offline};
            for (const std::size_t volume : {0U, 1U})
                row.log_dirs.push_back({std::to_string(volume), used(id, volume), 100 * percent});
        }

        for (const auto& [key, partition] : partitions) {
            if (key.topic == "hidden") {
                for (const std::int32_t id : partition.replicas) ++rows.brokers[{id}].hidden_replicas;
                rows.cluster.external->hidden_moves += api::is_moving(partition);
                continue;
            }

            api::PartitionRow& row = rows.partitions[key] = partition;
            for (const std::int32_t id : partition.adding) {
                row.copies.push_back(
                    {id, partition.logs.at(id).bytes, std::to_string(partition.logs.at(id).volume)});
            }
        }

        return rows;
    }

    admin::ThrottleConfigs configs() const {
        admin::ThrottleConfigs configs{.topics = topics};
        for (const auto& [id, broker] : brokers) {
            for (const char* key : admin::throttle_rate_keys)
                if (broker.is_live) configs.brokers[id][key] = {broker.rate, default_rate};
        }

        return configs;
    }

    base::Rng rng;
    std::map<std::int32_t, Broker> brokers;
    std::map<api::PartitionKey, Partition> partitions;
    std::map<std::string, admin::ConfigOverrides> topics;
    std::optional<std::int64_t> default_rate;

    std::int32_t filling_broker = 4 + pick(4); ///< Other files grow on it, if it exists.
    bool needs_verify = false;
    std::string first_harm;
};

} // namespace plan_simulation
