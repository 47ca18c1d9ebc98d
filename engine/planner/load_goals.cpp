// A local search. It takes the broker that is furthest from the mean and a partner on the other side, and
// moves a replica or exchanges two. Each step brings the two closer, and makes no topic less even.
//
// The price of a step is the bytes that it adds to the plan, divided by the imbalance that it removes.
// Redirecting a planned copy is free, a plain move costs 1, and exchanging two replicas that were not going
// to move costs more. All steps of one price are taken before any of the next.

#include "planner/goals.h"

#include <cmath>
#include <set>
#include <span>
#include <tuple>

namespace api::planning {
namespace {

/// An allowed distance from a mean: a share of it, but at least `floor`.
struct Tolerance {
    double share = 0;
    double floor = 0;

    double around(double mean) const { return std::max(share * mean, floor); }
};

/// By Resource. A deviation starts a plan at its trigger, and the plan reduces it to the target.
constexpr std::array<Tolerance, resource_count> load_triggers{{{0.10, 1e6}, {0.50, 2e6}, {0.20, 1}}};
constexpr std::array<Tolerance, resource_count> load_targets{{{0.08, 5e4}, {0.20, 5e5}, {0.10, 0.5}}};
constexpr Tolerance exact_count{0, 0};

constexpr std::array free_price{0.0};
constexpr std::array negligible_price{0.01};
constexpr std::array count_prices{0.0, 0.1, 0.3, 1.0};
constexpr std::array all_prices{0.0, 1.05, 1.25, 1.4, 1.7, 2.5, 4.0, 8.0, 20.0};

/// Prices count an average replica as at least this large, so that nearly empty ones are cheap to move.
constexpr double min_priced_bytes = 1e6;
/// A smaller share of the mean is not worth a search.
constexpr double min_gap_share = 0.002;
/// These bound the search at one price. The last two count the replicas that were examined in vain, for one
/// broker and for all brokers in a row.
constexpr int max_sweeps = 6;
constexpr std::size_t max_fruitless_for_broker = 8'000;
constexpr std::size_t max_fruitless_in_a_row = 60'000;
/// Closing less of a gap counts as in vain.
constexpr double min_fruitful_share = 0.05;

/// The usable brokers of an AZ or of the cluster.
struct Pool {
    Load load{};
    double brokers = 0;

    double mean(Index resource) const { return load[resource] / std::max(brokers, 1.0); }
    void add(const Load& more, double sign) {
        for (Index resource = 0; resource < resource_count; ++resource)
            load[resource] += sign * more[resource];
    }
};

struct Pools {
    explicit Pools(const Model& model) : azs(model.az_count()) {
        for (const Index index : model.usable_brokers()) {
            for (Pool* pool : {&cluster, &azs[model.brokers[index].az]}) {
                pool->add(model.brokers[index].load, 1);
                ++pool->brokers;
            }
        }
    }

    Pool cluster;
    std::vector<Pool> azs;
};

/// The imbalance between a broker that gives load and one that takes it.
struct Gap {
    double wanted = 0;     ///< The load that should move.
    double equalizing = 0; ///< The load that would make both equal.

    /// The imbalance that moving `amount` removes. It is not positive if the two end no closer.
    double gain(double amount) const { return std::min({amount, wanted, 2 * equalizing - amount}); }
};

/// A replica that the taking broker can give in exchange.
struct Offer {
    Index topic = 0; ///< no_index if it can be exchanged for a replica of any topic.
    int added_copies = 0;
    double load = 0;
    Partition* partition = nullptr;

    bool operator<(const Offer& other) const {
        if (topic != other.topic) return topic < other.topic;
        if (added_copies != other.added_copies) return added_copies < other.added_copies;
        return load != other.load ? load < other.load : std::less()(partition, other.partition);
    }
};

enum class Level { between_azs, within_azs };

class LoadLeveler {
public:
    LoadLeveler(Model& model, Copies copies, Level level, Resource resource, Tolerance tolerance)
        : model_(model), pools_(model), copies_(copies), level_(level), resource_(resource),
          tolerance_(tolerance) {}

    bool run(std::span<const double> prices) {
        const Load& total = pools_.cluster.load;
        if (total[resource_] <= 0) return false;

        const double priced_bytes = std::max(total[disk_bytes], min_priced_bytes * total[user_replicas]);
        const double bytes_per_unit = resource_ == disk_bytes ? 1 : priced_bytes / total[resource_];

        bool has_moved = false;
        for (const double price : prices) {
            max_price_ = price * bytes_per_unit;
            is_stuck_.assign(model_.brokers.size(), false);
            fruitless_in_a_row_ = 0;
            tries_every_broker_ = resource_ == disk_bytes && price == all_prices.back();

            for (int count = 0; count < max_sweeps && sweep(); ++count) has_moved = true;
        }
        return has_moved;
    }

private:
    struct Route {
        Index from = 0;
        Index to = 0;

        Route reversed() const { return {to, from}; }
    };

    struct Step {
        Partition* given = nullptr;
        Partition* returned = nullptr; ///< Null for a plain move.

        double amount(Index resource) const {
            return given->load[resource] - (returned ? returned->load[resource] : 0);
        }
    };

    double load_of(Index broker) const { return model_.brokers[broker].load[resource_]; }
    const Pool& az_of(Index broker) const { return pools_.azs[model_.brokers[broker].az]; }

    /// The load above the tolerance, or, if negative, below it. Between AZs, it is that of the whole AZ.
    double excess_of(Index broker) const {
        const auto beyond = [this](double load, double mean) {
            return load - std::clamp(load, mean - tolerance_.around(mean), mean + tolerance_.around(mean));
        };

        const Pool& az = az_of(broker);
        if (level_ == Level::within_azs) return beyond(load_of(broker), az.mean(resource_));
        return az.brokers * beyond(az.mean(resource_), pools_.cluster.mean(resource_));
    }

    std::optional<Gap> gap_of(Route route) const {
        const Pool& source = az_of(route.from);
        const Pool& target = az_of(route.to);
        if ((&source == &target) != (level_ == Level::within_azs)) return std::nullopt;

        double equalizing = (load_of(route.from) - load_of(route.to)) / 2;
        if (level_ == Level::between_azs) {
            const double difference = source.mean(resource_) - target.mean(resource_);
            equalizing = std::min(equalizing, difference / (1 / source.brokers + 1 / target.brokers));
        }

        const bool is_count = resource_ == user_replicas;
        const double smallest = is_count ? 0 : min_gap_share * source.mean(resource_);

        // A step that helps both brokers is worth twice as much, so it ends when one has had enough.
        const double surplus = excess_of(route.from);
        const double deficit = -excess_of(route.to);
        const double shared = std::min(surplus, deficit);
        const double wanted = std::min(equalizing, shared > smallest ? shared : std::max(surplus, deficit));

        // A huge partition can put all other brokers below the mean. They then only need to be near each
        // other.
        const bool are_on_same_side = surplus * deficit < 0;
        const double closeness = tolerance_.around(source.mean(resource_)) / (are_on_same_side ? 1 : 4);
        const double min_equalizing = is_count ? 0.51 : closeness;

        if (wanted <= smallest || equalizing < min_equalizing) return std::nullopt;
        return Gap{is_count ? std::ceil(wanted) : wanted, equalizing};
    }

    bool sweep() {
        Indexes worst_first = model_.usable_brokers();
        std::ranges::stable_sort(worst_first, std::greater(), [this](Index broker) {
            const double excess = excess_of(broker);
            return std::pair(std::abs(excess), excess * load_of(broker));
        });

        bool has_moved = false;
        for (const Index broker : worst_first) {
            if (fruitless_in_a_row_ > max_fruitless_in_a_row && !tries_every_broker_) break;
            if (excess_of(broker) == 0 || is_stuck_[broker]) continue;

            has_moved |= trade_with_partners(broker);
        }
        return has_moved;
    }

    bool trade_with_partners(Index broker) {
        const bool gives = excess_of(broker) > 0;
        Indexes partners = model_.usable_brokers();
        std::ranges::sort(partners, {}, [&](Index partner) {
            return std::pair(gives ? load_of(partner) : -load_of(partner), partner);
        });

        bool has_moved = false;
        bool is_fruitful = false;
        std::size_t fruitless = 0;
        for (const Index partner : partners) {
            if (excess_of(broker) == 0 || fruitless > max_fruitless_for_broker) break;

            const Route route = gives ? Route{broker, partner} : Route{partner, broker};
            const std::optional<Gap> gap = gap_of(route);
            if (!gap) continue;

            const double before = load_of(broker);
            close_gap(route);

            const double shifted = std::abs(load_of(broker) - before);
            has_moved |= shifted > 0;
            if (shifted >= min_fruitful_share * gap->wanted)
                is_fruitful = true;
            else
                fruitless += model_.brokers[route.from].partitions.size();
        }

        is_stuck_[broker] = !is_fruitful;
        fruitless_in_a_row_ = is_fruitful ? 0 : fruitless_in_a_row_ + fruitless;
        return has_moved;
    }

    bool is_candidate(const Partition& partition, Route route) const {
        if (!partition.is_movable) return false;
        if (copies_ == Copies::redirect_only && partition.was_on(route.from)) return false;
        return model_.keeps_spread(partition, route.from, route.to);
    }

    bool keeps_topic_even(const Partition& partition, Route route) const {
        return model_.brokers[route.from].topic_replicas[partition.topic] >
               model_.brokers[route.to].topic_replicas[partition.topic];
    }

    /// Returns the replicas that can take the route: the largest load first, and then the cheapest.
    Partitions candidates_for(Route route) const {
        std::vector<std::tuple<double, double, Partition*>> ranked;
        for (Partition* partition : model_.brokers[route.from].partitions) {
            if (resource_ == user_replicas && !keeps_topic_even(*partition, route)) continue;
            if (partition->load[resource_] <= 0 || !is_candidate(*partition, route)) continue;

            const double cost = cost_of(*partition, route);
            if (resource_ != write_rate && cost > max_price_ * partition->load[resource_]) continue;
            ranked.emplace_back(-partition->load[resource_], cost, partition);
        }
        std::sort(ranked.begin(), ranked.end());

        Partitions candidates;
        for (const auto& [load, cost, partition] : ranked) candidates.push_back(partition);
        return candidates;
    }

    std::vector<Offer> offers_for(Route route) const {
        std::vector<Offer> offers;
        if (resource_ == user_replicas) return offers; // An exchange changes no count.

        for (Partition* partition : model_.brokers[route.from].partitions) {
            if (!is_candidate(*partition, route)) continue;

            const int copies = partition->added_copies(route.from, route.to);
            const double load = partition->load[resource_];
            if (model_.topics[partition->topic].size() > 1)
                offers.push_back({partition->topic, copies, load, partition});
            if (keeps_topic_even(*partition, route)) offers.push_back({no_index, copies, load, partition});
        }
        std::sort(offers.begin(), offers.end());
        return offers;
    }

    void close_gap(Route route) {
        const Partitions candidates = candidates_for(route);
        if (candidates.empty()) return;

        std::vector<Offer> offers = offers_for(route.reversed());
        const bool helps_both = excess_of(route.from) > 0 && excess_of(route.to) < 0;
        std::optional<Gap> gap = gap_of(route);

        for (Partition* given : candidates) {
            const std::optional<Step> step = best_step(*given, offers, route, *gap);
            if (!step) continue;

            move(*given, route);
            if (step->returned) {
                move(*step->returned, route.reversed());
                std::erase_if(offers, [&](const Offer& offer) { return offer.partition == step->returned; });
            }

            gap = gap_of(route);
            if (!gap || (helps_both && excess_of(route.from) * excess_of(route.to) == 0)) break;
        }
    }

    /// Returns the cheapest allowed step that moves `given`, unless it is above the current price.
    std::optional<Step> best_step(Partition& given, const std::vector<Offer>& offers, Route route,
                                  Gap gap) const {
        std::optional<Step> best;
        std::pair<double, double> best_rank(max_price_, 0);

        const auto consider = [&](Partition* returned) {
            const Step step{&given, returned};
            const double gain = gap.gain(step.amount(resource_));
            if (gain <= given.load[resource_] / 100) return;

            const double cost = cost_of(given, route) + (returned ? cost_of(*returned, route.reversed()) : 0);
            const std::pair rank(cost / gain, -gain);
            if (rank >= best_rank || !is_allowed(step, route)) return;
            best = step;
            best_rank = rank;
        };

        // Of each kind of offer, only the two around the ideal load can be the best.
        const auto consider_offers = [&](Index topic) {
            const auto group = std::ranges::equal_range(offers, topic, {}, &Offer::topic);
            for (const int copies : {-1, 0, 1}) {
                const auto kind = std::ranges::equal_range(group, copies, {}, &Offer::added_copies);
                const auto above =
                    std::ranges::lower_bound(kind, given.load[resource_] - gap.wanted, {}, &Offer::load);
                if (above != kind.end()) consider(above->partition);
                if (above != kind.begin()) consider(std::prev(above)->partition);
            }
        };

        consider_offers(given.topic);
        if (!keeps_topic_even(given, route)) return best;

        // An exchange is preferred to a plain move that makes the total counts uneven.
        consider_offers(no_index);
        if (!best || keeps_balance(user_replicas, given.load[user_replicas], route)) consider(nullptr);
        return best;
    }

    /// The extra byte makes an empty replica cost something too.
    static double cost_of(const Partition& partition, Route route) {
        return partition.added_copies(route.from, route.to) * (partition.load[disk_bytes] + 1);
    }

    bool is_allowed(const Step& step, Route route) const {
        for (Index resource = 0; resource < resource_; ++resource)
            if (!keeps_balance(resource, step.amount(resource), route)) return false;

        if (!model_.has_room(*step.given, route.to)) return false;
        if (!step.returned) return true;

        const bool is_same_topic = step.returned->topic == step.given->topic;
        if (!is_same_topic && !keeps_topic_even(*step.returned, route.reversed())) return false;
        return model_.has_room(*step.returned, route.from);
    }

    /// Whether moving `amount` of the resource pushes no broker or AZ beyond its target.
    bool keeps_balance(Index resource, double amount, Route route) const {
        if (amount < 0) return keeps_balance(resource, -amount, route.reversed());
        if (amount == 0) return true;

        const Tolerance tolerance = load_targets[resource];
        const auto stays_within = [&](Index broker, double sign) {
            const Pool& az = az_of(broker);
            double az_mean = az.mean(resource);

            if (level_ == Level::between_azs) {
                const double cluster_mean = pools_.cluster.mean(resource);
                az_mean += sign * amount / az.brokers;
                if (sign * (az_mean - cluster_mean) > tolerance.around(cluster_mean)) return false;
            }

            const double load = model_.brokers[broker].load[resource] + sign * amount;
            return sign * (load - az_mean) <= tolerance.around(az_mean);
        };
        return stays_within(route.from, -1) && stays_within(route.to, 1);
    }

    void move(Partition& partition, Route route) {
        model_.move(partition, route.from, route.to);
        pools_.azs[model_.brokers[route.from].az].add(partition.load, -1);
        pools_.azs[model_.brokers[route.to].az].add(partition.load, 1);
    }

    Model& model_;
    Pools pools_;
    const Copies copies_;
    const Level level_;
    const Resource resource_;
    const Tolerance tolerance_;
    double max_price_ = 0; ///< In bytes for each unit of the resource.
    bool tries_every_broker_ = false;
    std::vector<bool> is_stuck_; ///< By broker: it has no step at this price.
    std::size_t fruitless_in_a_row_ = 0;
};

bool repack_uneven_azs(Model& model) {
    const Pools pools(model);
    std::set<Index> tried;

    bool has_moved = false;
    for (const Index index : model.usable_brokers()) {
        const Broker& broker = model.brokers[index];
        const double mean = pools.azs[broker.az].mean(disk_bytes);
        const double target = load_targets[disk_bytes].around(mean);
        const double trigger = load_triggers[disk_bytes].around(mean);
        if (std::abs(broker.load[disk_bytes] - mean) <= trigger || !tried.insert(broker.az).second) continue;

        has_moved |=
            std::ranges::any_of(std::array{target, (target + trigger) / 2, trigger}, [&](double tolerance) {
                return repack_az(model, broker.az, mean, tolerance);
            });
    }
    return has_moved;
}

} // namespace

bool even_out_load(Model& model, Copies copies) {
    const std::size_t racks = std::max<std::size_t>(model.usable_rack_count(), 1);
    const bool can_change_az = std::ranges::any_of(model.partitions, [racks](const Partition& partition) {
        return partition.is_movable && partition.replicas.size() % racks != 0;
    });

    bool has_moved = false;
    const auto level = [&](Resource resource, Tolerance tolerance, std::span<const double> prices) {
        if (copies == Copies::redirect_only) prices = free_price;
        if (can_change_az)
            has_moved |= LoadLeveler(model, copies, Level::between_azs, resource, tolerance).run(prices);
        has_moved |= LoadLeveler(model, copies, Level::within_azs, resource, tolerance).run(prices);
    };

    // Counts go first although they matter least: the small replicas that they move also help the bytes.
    level(user_replicas, load_targets[user_replicas], count_prices);
    level(disk_bytes, load_targets[disk_bytes], all_prices);
    if (copies == Copies::may_add) has_moved |= repack_uneven_azs(model);
    level(write_rate, load_targets[write_rate], all_prices);
    level(user_replicas, exact_count, negligible_price);
    return has_moved;
}

double load_target(Resource resource, double mean) {
    return load_targets[resource].around(mean);
}

bool Deviation::is_excessive() const {
    return amount >= load_triggers[resource].around(mean);
}

std::vector<Deviation> load_deviations(const Model& model) {
    const Pools pools(model);

    std::vector<Deviation> deviations;
    for (const Index index : model.usable_brokers()) {
        const Broker& broker = model.brokers[index];
        for (const Resource resource : {disk_bytes, write_rate, user_replicas}) {
            const double az_mean = pools.azs[broker.az].mean(resource);
            const double cluster_mean = pools.cluster.mean(resource);
            deviations.push_back({resource, std::abs(broker.load[resource] - az_mean), az_mean});
            deviations.push_back({resource, std::abs(az_mean - cluster_mean), cluster_mean});
        }
    }
    return deviations;
}

bool is_clear_improvement(const std::vector<Deviation>& before, const std::vector<Deviation>& after) {
    for (Index index = 0; index < before.size(); ++index) {
        const Deviation& old = before[index];
        if (!old.is_excessive()) continue;

        const double trigger = load_triggers[old.resource].around(old.mean);
        const double margin = trigger - load_targets[old.resource].around(old.mean);
        const double needed_gain = after[index].is_excessive() ? trigger : 0.75 * margin;
        if (old.amount - after[index].amount >= needed_gain) return true;
    }
    return false;
}

} // namespace api::planning
