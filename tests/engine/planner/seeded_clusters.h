#pragma once
// Builds placements for the planner's tests and benchmark, and measures plans without the planner's code.

#include "api/rows/layout.h"
#include "base/rng.h"
#include "planner/planner.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace seeded {

using Ids = std::vector<std::int32_t>;
inline constexpr std::int64_t mb = 1'000'000;

inline bool has(const Ids& ids, std::int32_t id) {
    return std::ranges::count(ids, id) > 0;
}

struct Cluster : api::Placement {
    /// Has one broker for each letter, which is its AZ; "-" is none. IDs start at 1.
    explicit Cluster(std::string_view azs, std::int64_t disk_size = 1'000'000'000 * mb) {
        is_local = azs.find('-') == std::string_view::npos;
        layout->name = "test";

        for (const char letter : azs) {
            const auto id = static_cast<std::int32_t>(brokers.size() + 1);
            brokers.push_back({id, std::string(letter == '-' ? 0 : 1, letter), true, {{.size = disk_size}}});
            api::add_to_layout(*layout, {id, brokers.back().az});
        }
    }

    Broker& broker(std::int32_t id) { return brokers.at(static_cast<std::size_t>(id - 1)); }

    /// Adds the topic's next partition, which is healthy.
    Partition& add(const std::string& topic, const Ids& replicas, std::int64_t size = 0) {
        const auto same = std::ranges::equal_range(partitions, topic, {},
                                                   [](const Partition& other) { return other.key.topic; });
        for (const std::int32_t id : replicas) broker(id).log_dirs[0].used += size;

        Partition partition;
        partition.key = {topic, static_cast<std::int32_t>(same.size())};
        partition.is_internal = topic.starts_with("__");
        partition.leader = replicas.front();
        partition.replicas = partition.isr = replicas;
        partition.min_insync_replicas = 1;
        partition.size = size;
        return *partitions.insert(same.end(), partition);
    }

    void add_many(const std::string& topic, int count, const Ids& replicas, std::int64_t size = 0) {
        for (int index = 0; index < count; ++index) add(topic, replicas, size);
    }

    void kill(std::int32_t id) {
        broker(id).is_live = false;
        for (Partition& partition : partitions) {
            std::erase(partition.isr, id);
            if (partition.leader == id) partition.leader = partition.isr.empty() ? -1 : partition.isr.front();
        }
    }
};

inline auto plan(const api::Placement& placement, const std::vector<api::PlacementChange>& changes) {
    return api::plan_changes(placement, changes);
}

inline double uniform(base::Rng& rng, double low, double high) {
    return low + (high - low) * static_cast<double>(rng.below(1'000'000)) / 1e6;
}

enum class Skew {
    new_brokers,  ///< Round-robin placement, after which a third of the brokers were added.
    random,       ///< Random placement that favors low IDs.
    heavy_broker, ///< Round-robin placement, but the partitions of a third of the brokers are larger.
};

struct Shape {
    Skew skew = Skew::new_brokers;
    int brokers = 30;
    int partitions = 1500; ///< Each has three replicas.
    int largest_topic = 60;
    int azs = 3; ///< 1, or at least 3.
};

/// The sizes of topics span a factor of 100, and those of a topic's partitions a factor of 4.
inline Cluster skewed_cluster(const Shape& shape, std::uint64_t seed) {
    base::Rng rng(seed);
    std::string azs;
    for (int index = 0; index < shape.brokers; ++index) azs += static_cast<char>('a' + index % shape.azs);
    Cluster cluster(azs);

    const int used = shape.skew == Skew::new_brokers ? shape.brokers * 2 / 3 : shape.brokers;
    const auto place = [&](int next) {
        Ids replicas;
        for (; replicas.size() < 3; ++next) {
            if (shape.skew == Skew::random) next = static_cast<int>(used * std::pow(uniform(rng, 0, 1), 1.5));

            const int id = next % used + 1;
            const auto collides = [&](int other) {
                return shape.azs == 1 ? other == id : (other - id) % shape.azs == 0;
            };
            if (std::ranges::none_of(replicas, collides)) replicas.push_back(id);
        }
        return replicas;
    };

    for (int topic = 100'000; std::ssize(cluster.partitions) < shape.partitions; ++topic) {
        const double typical_size = 50e6 * std::pow(100, uniform(rng, 0, 1));
        const auto start = static_cast<int>(uniform(rng, 0, used));
        const auto count = 1 + static_cast<int>(uniform(rng, 0, shape.largest_topic));

        for (int index = 0; index < count; ++index) {
            const Ids replicas = place(start + index);
            const bool is_heavy = shape.skew == Skew::heavy_broker && replicas.front() <= used / 3;
            const double size = typical_size * std::pow(2, uniform(rng, -1, 1)) * (is_heavy ? 3 : 1);
            cluster.add("t" + std::to_string(topic), replicas, std::llround(size)).bytes_in_rate = size / 1e4;
        }
    }
    return cluster;
}

inline double copied_bytes(const api::Placement& placement, const api::ClusterPlan& plan) {
    std::int64_t bytes = 0;
    for (const api::PartitionMove& move : plan.moves) {
        const auto& partition = *placement.find_partition(move.key);
        for (const std::int32_t id : move.to) bytes += has(partition.replicas, id) ? 0 : *partition.size;
    }
    return static_cast<double>(bytes);
}

/// The replicas in one AZ.
struct AzContent {
    using SizesByBroker = std::map<std::int32_t, std::vector<double>>;

    std::map<std::int32_t, double> bytes;
    std::map<std::string, SizesByBroker> topics;
    double mean = 0;
};

inline std::map<std::string, AzContent> content_by_az(const api::Placement& placement) {
    std::map<std::string, AzContent> azs;
    for (const auto& broker : placement.brokers) azs[broker.az].bytes[broker.id] = 0;

    for (const auto& partition : placement.partitions) {
        const auto size = static_cast<double>(*partition.size);
        for (const std::int32_t id : partition.replicas) {
            AzContent& az = azs[placement.find_broker(id)->az];
            az.bytes[id] += size;
            az.topics[partition.key.topic][id].push_back(size);
            az.mean += size / static_cast<double>(az.bytes.size());
        }
    }
    return azs;
}

/// The largest distance of a broker's bytes from its AZ's mean, as a share of that mean.
inline double worst_deviation(const api::Placement& placement) {
    double worst = 0;
    for (const auto& [name, az] : content_by_az(placement))
        for (const auto& [id, bytes] : az.bytes) worst = std::max(worst, std::abs(bytes / az.mean - 1));
    return worst;
}

/// The fewest bytes that make a topic's counts differ by at most 1. Adds what each broker must give to
/// `forced`.
inline double bytes_for_even_counts(AzContent::SizesByBroker topic, std::size_t brokers,
                                    std::map<std::int32_t, double>& forced) {
    std::size_t replicas = 0;
    for (const auto& [id, sizes] : topic) replicas += sizes.size();
    const std::size_t quota = replicas / brokers;

    // A broker keeps its largest replicas, and only replicas % brokers of them keep one above the quota.
    double bytes = 0;
    std::vector<double> extras;
    for (auto& [id, sizes] : topic) {
        std::ranges::sort(sizes, std::greater());
        if (sizes.size() > quota) extras.push_back(sizes[quota]);
        for (std::size_t index = quota + 1; index < sizes.size(); ++index) {
            bytes += sizes[index];
            forced[id] += sizes[index];
        }
    }

    std::ranges::sort(extras, std::greater());
    for (std::size_t index = replicas % brokers; index < extras.size(); ++index) bytes += extras[index];
    return bytes;
}

/// A Lagrangian relaxation: each replica goes where it is cheapest, and the limits on a broker's bytes and
/// on a topic's counts become prices. Any prices give a lower bound; each round adjusts them for a higher
/// one.
class PricedBound {
public:
    PricedBound(const AzContent& az, double tolerance)
        : az_(az), tolerance_(tolerance), byte_prices_(az.bytes.size()) {}

    double next_round(double step) {
        loads_.assign(byte_prices_.size(), 0);
        double bound = 0;
        for (const auto& [name, topic] : az_.topics) bound += place(topic, count_prices_[name], step);

        for (std::size_t broker = 0; broker < loads_.size(); ++broker) {
            double& price = byte_prices_[broker];
            const double limit = az_.mean * (price > 0 ? 1 + tolerance_ : 1 - tolerance_);
            bound -= price * limit;
            price += step * std::clamp((loads_[broker] - limit) / az_.mean, -1.0, 1.0);
        }
        return bound;
    }

private:
    double place(const AzContent::SizesByBroker& topic, std::vector<double>& prices, double step) {
        prices.resize(loads_.size());
        std::vector<double> counts(loads_.size());
        double bound = 0;
        double bytes = 0;

        for (const auto& [id, sizes] : topic) {
            const auto home = static_cast<std::size_t>(std::distance(az_.bytes.begin(), az_.bytes.find(id)));
            for (const double size : sizes) {
                std::pair best(size * byte_prices_[home] + prices[home], home);
                for (std::size_t broker = 0; broker < prices.size(); ++broker) {
                    const double cost = size + size * byte_prices_[broker] + prices[broker];
                    if (cost < best.first) best = {cost, broker};
                }

                bound += best.first;
                bytes += size;
                loads_[best.second] += size;
                ++counts[best.second];
            }
        }

        const double replicas = std::reduce(counts.begin(), counts.end());
        const double quota = std::floor(replicas / static_cast<double>(counts.size()));
        for (std::size_t broker = 0; broker < prices.size(); ++broker) {
            const double limit = prices[broker] > 0 ? quota + 1 : quota;
            bound -= prices[broker] * limit;
            prices[broker] += step * bytes / replicas * std::min((counts[broker] - limit) / (quota + 1), 1.0);
        }
        return bound;
    }

    const AzContent& az_;
    const double tolerance_;
    std::vector<double> byte_prices_;
    std::map<std::string, std::vector<double>> count_prices_;
    std::vector<double> loads_;
};

/// No plan copies less if it keeps each replica in its AZ, evens out each topic, and brings every broker
/// within 10 % of its AZ's mean. The bound splits partitions freely, so the best real plan can need
/// more.
inline double lower_bound_bytes(const api::Placement& placement, Skew skew) {
    constexpr double tolerance = 0.1;
    // The slower bound is higher where replicas must be exchanged: if they are few, or their counts are even.
    const int rounds = skew == Skew::heavy_broker || placement.partitions.size() < 500 ? 120 : 0;

    double bound = 0;
    for (const auto& [name, az] : content_by_az(placement)) {
        std::map<std::int32_t, double> forced;
        double for_counts = 0;
        for (const auto& [topic, sizes] : az.topics)
            for_counts += bytes_for_even_counts(sizes, az.bytes.size(), forced);

        double given = 0;
        double taken = 0;
        for (const auto& [id, bytes] : az.bytes) {
            given += std::max(forced[id], bytes - (1 + tolerance) * az.mean);
            taken += std::max(0.0, (1 - tolerance) * az.mean - bytes + forced[id]);
        }

        double best = std::max({for_counts, given, taken});
        PricedBound priced(az, tolerance);
        for (int round = 0; round < rounds; ++round)
            best = std::max(best, priced.next_round(0.3 * std::pow(0.97, round)));
        bound += best;
    }
    return bound;
}

/// Changes each size by up to 2 % and each rate by up to 25 %, as on a live cluster a moment later.
inline api::Placement drifted(api::Placement placement, std::uint64_t seed) {
    base::Rng rng(seed);
    for (auto& partition : placement.partitions) {
        partition.size = std::llround(static_cast<double>(*partition.size) * uniform(rng, 1, 1.02));
        partition.bytes_in_rate *= uniform(rng, 0.75, 1.25);
    }
    return placement;
}

} // namespace seeded
