#include "planner/goals.h"

namespace api::planning {
namespace {

/// A broker is relieved while it leads this much more traffic than the mean, in bytes per second.
constexpr double traffic_target_share = 0.1;
constexpr double traffic_target_floor = 5e4;
/// Rates are short samples, so a smaller gain of the busiest broker may be noise.
constexpr double traffic_noise_share = 0.3;
constexpr double traffic_noise_floor = 1e6;
/// The search tries only this many of a broker's busiest partitions.
constexpr std::size_t max_hot_partitions = 32;

/// The number of preferred leaders for each topic and broker.
class TopicLeaders {
public:
    explicit TopicLeaders(const Model& model)
        : model_(model), counts_(model.topics.size() * model.brokers.size()) {
        for (const Partition& partition : model.partitions)
            if (!partition.replicas.empty()) ++counts_[cell(partition, partition.replicas.front())];
    }

    /// REQUIRES: the partition has a replica on `to`.
    bool can_pass(const Partition& partition, Index to) const {
        return partition.is_movable && model_.brokers[to].is_usable() && model_.can_lead(partition, to);
    }

    bool keeps_topic_even(const Partition& partition, Index to) const {
        return counts_[cell(partition, partition.replicas.front())] > counts_[cell(partition, to)];
    }

    void pass(Partition& partition, Index to) {
        --counts_[cell(partition, partition.replicas.front())];
        ++counts_[cell(partition, to)];
        Model::prefer_leader(partition, to);
    }

private:
    Index cell(const Partition& partition, Index broker) const {
        return partition.topic * model_.brokers.size() + broker;
    }

    const Model& model_;
    std::vector<int> counts_;
};

/// Evens out the leaders of a set of partitions. A broker may share no partition with one that leads too few,
/// so leadership passes along the shortest chain of brokers, which changes the counts only at its ends. For
/// one topic, the counts are optimal when no chain is left. Source: Harvey et al., "Semi-matchings for
/// bipartite graphs and load balancing".
class LeaderLeveler {
public:
    enum class Scope { one_topic, many_topics };

    explicit LeaderLeveler(Model& model)
        : topics_(model), usable_(model.usable_brokers()), led_(model.brokers.size()), cursors_(led_.size()) {
    }

    bool level(const Partitions& partitions, Scope scope) {
        if (partitions.size() < 2 || usable_.empty()) return false;

        scope_ = scope;
        for (Partitions& led : led_) led.clear();
        for (Partition* partition : partitions)
            if (!partition->replicas.empty()) led_[partition->replicas.front()].push_back(partition);

        // Filling brokers only up to the mean at first avoids passing leaders on a second time.
        const std::size_t mean = partitions.size() / usable_.size();
        bool has_changed = fill_up_to(mean);
        has_changed |= fill_up_to(mean + 1);
        while (fill_up_to(partitions.size())) has_changed = true;
        return has_changed;
    }

private:
    /// How the search reached a broker: by the partition led_[from][slot].
    struct Link {
        Index from = no_index;
        Index slot = 0;
    };

    bool fill_up_to(std::size_t limit) {
        const auto count_of = [this](Index broker) { return led_[broker].size(); };

        bool has_changed = false;
        for (Indexes sources = usable_; !sources.empty();) {
            const Index fullest = std::ranges::max(sources, {}, count_of);
            const std::size_t fewest = count_of(std::ranges::min(usable_, {}, count_of));
            if (fewest >= limit || fewest + 2 > count_of(fullest)) break;

            const Index end = find_chain(fullest, std::min(limit, count_of(fullest) - 1));
            if (end == no_index) {
                // No broker that the search reached has a chain either.
                std::erase_if(sources, [this](Index broker) { return links_[broker].from != no_index; });
                continue;
            }

            pass_along_chain(fullest, end);
            has_changed = true;
        }
        return has_changed;
    }

    /// Searches breadth first for a broker that leads fewer than `limit` partitions.
    Index find_chain(Index start, std::size_t limit) {
        links_.assign(led_.size(), {});
        links_[start].from = start;

        Indexes queue{start};
        for (Index next = 0; next < queue.size(); ++next) {
            const Index from = queue[next];
            for (Index tried = 0; tried < led_[from].size(); ++tried) {
                const Index slot = ++cursors_[from] % led_[from].size();
                const Partition& partition = *led_[from][slot];

                for (const Index to : partition.replicas) {
                    if (links_[to].from != no_index || !topics_.can_pass(partition, to)) continue;
                    if (scope_ == Scope::many_topics && !topics_.keeps_topic_even(partition, to)) continue;

                    links_[to] = {from, slot};
                    if (led_[to].size() < limit) return to;
                    queue.push_back(to);
                }
            }
        }
        return no_index;
    }

    void pass_along_chain(Index start, Index end) {
        for (Index to = end; to != start; to = links_[to].from) {
            Partitions& led = led_[links_[to].from];
            std::swap(led[links_[to].slot], led.back());

            topics_.pass(*led.back(), to);
            led_[to].push_back(led.back());
            led.pop_back();
        }
    }

    TopicLeaders topics_;
    const Indexes usable_;
    Scope scope_ = Scope::one_topic;
    std::vector<Partitions> led_; ///< By broker, as are the next two.
    Indexes cursors_;             ///< Each search continues where the last one ended.
    std::vector<Link> links_;
};

/// Lets two brokers exchange the leadership of a busy and a quiet partition. No count becomes less even.
class TrafficLeveler {
public:
    explicit TrafficLeveler(Model& model)
        : topics_(model), usable_(model.usable_brokers()), led_(model.brokers.size()), rates_(led_.size()) {
        for (Partition& partition : model.partitions) {
            if (partition.replicas.empty()) continue;

            rates_[partition.replicas.front()] += partition.load[write_rate];
            total_rate_ += partition.load[write_rate];
            if (!partition.source->is_internal) led_[partition.replicas.front()].push_back(&partition);
        }
    }

    double highest_rate() const { return std::ranges::max(rates_); }

    void level() {
        const double mean = total_rate_ / static_cast<double>(usable_.size());
        const double tolerance = std::max(traffic_target_share * mean, traffic_target_floor);

        for (bool has_changed = true; std::exchange(has_changed, false);) {
            for (const Index broker : usable_)
                if (rates_[broker] > mean + tolerance) has_changed |= relieve(broker, tolerance / 50);
        }
    }

private:
    struct Exchange {
        Partition* hot = nullptr;
        Partition* cold = nullptr; ///< Null if `to` leads fewer partitions, and gives none back.
        Index to = 0;
        double gain = 0;
    };

    bool relieve(Index from, double min_gain) {
        Partitions hottest = led_[from];
        std::erase_if(hottest, [](const Partition* partition) { return !partition->is_movable; });
        std::ranges::sort(hottest, std::greater(), [](const Partition* partition) {
            return std::pair(partition->load[write_rate], partition);
        });
        hottest.resize(std::min(hottest.size(), max_hot_partitions));

        Exchange best{.gain = min_gain};
        for (Partition* hot : hottest) {
            for (const Index to : hot->replicas)
                if (topics_.can_pass(*hot, to)) improve(best, *hot, to);
        }
        if (!best.hot) return false;

        pass(*best.hot, best.to);
        if (best.cold) pass(*best.cold, from);
        return true;
    }

    void improve(Exchange& best, Partition& hot, Index to) const {
        const Index from = hot.replicas.front();
        const double difference = rates_[from] - rates_[to];
        if (std::min(hot.load[write_rate], difference / 2) <= best.gain) return;

        const auto consider = [&](Partition* cold) {
            const double amount = hot.load[write_rate] - (cold ? cold->load[write_rate] : 0);
            const double gain = std::min(amount, difference - amount);
            if (gain > best.gain) best = {&hot, cold, to, gain};
        };

        const bool can_leave = topics_.keeps_topic_even(hot, to);
        if (can_leave && led_[from].size() > led_[to].size()) consider(nullptr);

        for (Partition* cold : led_[to]) {
            if (!cold->is_on(from) || !topics_.can_pass(*cold, from)) continue;
            if (cold->topic == hot.topic || (can_leave && topics_.keeps_topic_even(*cold, from)))
                consider(cold);
        }
    }

    void pass(Partition& partition, Index to) {
        const Index from = partition.replicas.front();
        rates_[from] -= partition.load[write_rate];
        rates_[to] += partition.load[write_rate];

        std::erase(led_[from], &partition);
        led_[to].push_back(&partition);
        topics_.pass(partition, to);
    }

    TopicLeaders topics_;
    const Indexes usable_;
    std::vector<Partitions> led_; ///< The partitions of user topics, by broker.
    std::vector<double> rates_;
    double total_rate_ = 0;
};

} // namespace

bool even_out_leaders(Model& model) {
    LeaderLeveler leveler(model);

    bool has_changed = false;
    for (const Partitions& topic : model.topics)
        has_changed |= leveler.level(topic, LeaderLeveler::Scope::one_topic);

    for (const bool is_internal : {false, true}) {
        Partitions partitions;
        for (Partition& partition : model.partitions)
            if (partition.source->is_internal == is_internal) partitions.push_back(&partition);
        has_changed |= leveler.level(partitions, LeaderLeveler::Scope::many_topics);
    }
    return has_changed;
}

bool even_out_leader_traffic(Model& model) {
    if (model.usable_brokers().empty()) return false;

    TrafficLeveler leveler(model);
    const double before = leveler.highest_rate();
    leveler.level();
    return before - leveler.highest_rate() > std::max(traffic_noise_share * before, traffic_noise_floor);
}

} // namespace api::planning
