#include "planner/goals.h"

#include "planner/plan_check.h"

#include <tuple>

namespace api::planning {
namespace {

/// Amazon MSK's best practices ask for action at this disk usage.
constexpr std::int64_t alarming_disk_percent = 85;

/// Evens out one topic after another. It moves the cheapest replicas, so the plan starts at the fewest bytes
/// that even counts allow. even_out_load() then exchanges them for larger ones only as far as necessary.
class TopicLeveler {
public:
    TopicLeveler(Model& model, FullBrokers& full_brokers)
        : model_(model), full_brokers_(full_brokers), usable_(model.usable_brokers()),
          racks_(std::max<std::size_t>(model.usable_rack_count(), 1)), states_(model.brokers.size()) {}

    bool level(Index topic) {
        collect(topic);

        bool has_moved = false;
        for (Index from = fullest_source(); from != no_index; from = fullest_source()) {
            const Index to = emptiest_target(from);
            if (to == no_index)
                states_[from].is_done = true;
            else if (move_cheapest(from, to))
                has_moved = true;
            else
                states_[from].refused_by[to] = true;
        }
        return has_moved;
    }

private:
    struct State {
        int count = 0;
        Partitions movable; ///< The cheapest is last.
        std::vector<bool> refused_by;
        bool is_done = false;
    };

    void collect(Index topic) {
        for (State& state : states_) state.movable.clear();

        can_change_az_ = false;
        for (Partition* partition : model_.topics[topic]) {
            if (!partition->is_movable) continue;
            can_change_az_ |= partition->replicas.size() % racks_ != 0;
            for (const Index broker : partition->replicas) states_[broker].movable.push_back(partition);
        }

        for (const Index broker : usable_) {
            State& state = states_[broker];
            state.count = model_.brokers[broker].topic_replicas[topic];
            state.is_done = state.count < 2;
            if (state.is_done) continue;

            state.refused_by.assign(states_.size(), false);
            std::ranges::sort(state.movable, std::greater(), [broker](const Partition* partition) {
                return std::tuple(partition->was_on(broker), partition->load[disk_bytes], partition);
            });
        }
    }

    bool has_less(Index one, Index other) const {
        if (states_[one].count != states_[other].count) return states_[one].count < states_[other].count;

        const Load& first = model_.brokers[one].load;
        const Load& second = model_.brokers[other].load;
        return std::pair(first[disk_bytes], first[user_replicas]) <
               std::pair(second[disk_bytes], second[user_replicas]);
    }

    Index fullest_source() const {
        Index fullest = no_index;
        for (const Index broker : usable_) {
            if (states_[broker].is_done) continue;
            if (fullest == no_index || has_less(fullest, broker)) fullest = broker;
        }
        return fullest;
    }

    Index emptiest_target(Index from) const {
        const State& source = states_[from];

        Index emptiest = no_index;
        for (const Index broker : usable_) {
            if (states_[broker].count + 2 > source.count || source.refused_by[broker]) continue;
            if (!can_change_az_ && model_.brokers[broker].az != model_.brokers[from].az) continue;
            if (emptiest == no_index || has_less(broker, emptiest)) emptiest = broker;
        }
        return emptiest;
    }

    bool move_cheapest(Index from, Index to) {
        Partitions& movable = states_[from].movable;
        for (auto entry = movable.rbegin(); entry != movable.rend(); ++entry) {
            Partition& partition = **entry;
            if (!model_.keeps_spread(partition, from, to)) continue;
            if (!model_.has_room(partition, to)) {
                full_brokers_.try_emplace(to, &partition);
                continue;
            }

            model_.move(partition, from, to);
            movable.erase(std::next(entry).base());
            states_[to].movable.push_back(&partition);
            --states_[from].count;
            ++states_[to].count;
            return true;
        }
        return false;
    }

    Model& model_;
    FullBrokers& full_brokers_;
    const Indexes usable_;
    const std::size_t racks_;
    std::vector<State> states_;  ///< By broker, for the current topic.
    bool can_change_az_ = false; ///< False if each partition needs equally many replicas in every AZ.
};

bool move_to_best_target(Model& model, Partition& partition, Index from) {
    const Index to = best_target(model, partition, from);
    if (to == no_index || !model.keeps_spread(partition, from, to)) return false;
    if (!model.has_room(partition, to)) return false;

    model.move(partition, from, to);
    return true;
}

bool improve_spread(Model& model, Partition& partition) {
    Indexes crowded;
    for (const Index replica : partition.replicas)
        if (model.replicas_in_az_of(partition, replica, replica) > 0) crowded.push_back(replica);

    std::ranges::sort(crowded, std::greater(), [&](Index replica) {
        const Broker& broker = model.brokers[replica];
        return std::tuple(model.replicas_in_az_of(partition, replica, replica), !partition.was_on(replica),
                          !model.can_lead(partition, replica), broker.topic_replicas[partition.topic],
                          broker.load[disk_bytes], replica);
    });

    for (const Index from : crowded) {
        const Index to = best_target(model, partition, from);
        if (to == no_index || !model.keeps_spread(partition, from, to)) continue;
        if (model.replicas_in_az_of(partition, to, from) == model.replicas_in_az_of(partition, from, from))
            continue;
        if (!model.has_room(partition, to)) continue;

        model.move(partition, from, to);
        return true;
    }
    return false;
}

} // namespace

Index best_target(const Model& model, const Partition& partition, Index from, Index favorite) {
    // The spread that must be kept comes first, then room, and only then a better spread.
    const int allowed_neighbors = from == no_index ? 0 : model.replicas_in_az_of(partition, from, from);
    const auto rank_of = [&](Index index) {
        const Broker& broker = model.brokers[index];
        const int neighbors = model.replicas_in_az_of(partition, index, from);
        const bool loses_az = from != no_index && model.loses_live_az(partition, from, index);
        return std::tuple(broker.az == Model::rackless, std::max(neighbors, allowed_neighbors), loses_az,
                          !model.fits(partition, index), !model.has_room(partition, index), neighbors,
                          !partition.was_on(index), index != favorite, broker.topic_replicas[partition.topic],
                          partition.load[disk_bytes] * broker.load[disk_bytes], broker.load[user_replicas]);
    };

    Index best = no_index;
    decltype(rank_of(0)) best_rank;
    for (Index index = 0; index < model.brokers.size(); ++index) {
        if (!model.brokers[index].is_usable() || partition.is_on(index)) continue;

        const auto rank = rank_of(index);
        if (best != no_index && rank >= best_rank) continue;
        best = index;
        best_rank = rank;
    }
    return best;
}

PlanRefusal lacks_brokers(const Model& model, const Partition& partition, std::size_t needed) {
    return {.reason = PlanRefusal::Reason::too_few_brokers,
            .partition = partition.source->key,
            .value = static_cast<std::int64_t>(needed),
            .limit = std::ssize(model.usable_brokers())};
}

std::optional<PlanRefusal> evacuate(Model& model, Partition& partition, const Indexes& brokers,
                                    Index favorite) {
    if (auto refusal = check_movable(*partition.source)) return refusal;

    for (const Index from : brokers) {
        if (!partition.is_on(from)) continue;

        const Index to = best_target(model, partition, from, favorite);
        if (to == no_index) return lacks_brokers(model, partition, partition.replicas.size());

        const Broker& target = model.brokers[to];
        const double size = partition.load[disk_bytes];
        if (!model.fits(partition, to)) {
            return disk_refusal(partition.source->key, target.source, target.copied_bytes + size, size,
                                max_planned_disk_percent);
        }

        model.move(partition, from, to);
    }

    return std::nullopt;
}

Index most_dispensable_replica(const Model& model, const Partition& partition) {
    return std::ranges::max(partition.replicas, {}, [&](Index replica) {
        const Broker& broker = model.brokers[replica];
        return std::tuple(!broker.source.is_live, !model.can_lead(partition, replica),
                          broker.az == Model::rackless, model.replicas_in_az_of(partition, replica, replica),
                          !partition.was_on(replica), replica != partition.replicas.front(),
                          broker.topic_replicas[partition.topic], broker.load[disk_bytes],
                          broker.load[user_replicas]);
    });
}

bool repair_spread(Model& model, Partition& partition) {
    bool has_moved = false;
    while (improve_spread(model, partition)) has_moved = true;
    return has_moved;
}

bool relieve_full_disks(Model& model) {
    bool has_moved = false;
    for (const Index index : model.usable_brokers()) {
        const Broker& broker = model.brokers[index];
        if (broker.is_within(alarming_disk_percent)) continue;

        Partitions largest_first = broker.partitions;
        std::ranges::sort(largest_first, std::greater(), [](const Partition* partition) {
            return std::pair(partition->load[disk_bytes], partition);
        });

        for (Partition* partition : largest_first) {
            if (broker.is_within(preferred_disk_percent) || partition->load[disk_bytes] == 0) break;
            if (partition->is_movable) has_moved |= move_to_best_target(model, *partition, index);
        }
    }
    return has_moved;
}

bool even_out_topics(Model& model, FullBrokers& full_brokers) {
    full_brokers.clear();
    TopicLeveler leveler(model, full_brokers);

    bool has_moved = false;
    for (Index topic = 0; topic < model.topics.size(); ++topic) {
        if (model.topics[topic].size() == 1) continue;
        while (leveler.level(topic)) has_moved = true;
    }
    return has_moved;
}

} // namespace api::planning
