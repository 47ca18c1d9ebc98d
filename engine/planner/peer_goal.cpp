// The other goals treat every AZ alike, so they give the same partitions to one broker of each. This is a
// randomised local search with a fixed seed. It exchanges two replicas within an AZ if that lowers the sum,
// over all pairs of brokers, of the squared number of partitions that they share.
#include "planner/goals.h"

#include <algorithm>
#include <cmath>
#include <random>
#include <utility>

namespace api::planning {
namespace {

/// The share of the plan's bytes that exchanges may add.
constexpr double peer_budget_share = 0.08;
/// For each pass, the bytes that one exchange may add, as a share of the larger replica.
constexpr std::array peer_prices{0.0, 0.0, 0.1, 0.3, 1.0};

class PeerSpreader {
public:
    PeerSpreader(Model& model, Copies copies) : model_(model), copies_(copies), az_means_(model.az_count()) {
        std::vector<double> az_sizes(model.az_count());
        for (const Index index : model.usable_brokers()) ++az_sizes[model.brokers[index].az];

        for (const Index index : model.usable_brokers()) {
            const Broker& broker = model.brokers[index];
            for (const Resource resource : {disk_bytes, write_rate})
                az_means_[broker.az][resource] += broker.load[resource] / az_sizes[broker.az];
        }
    }

    void spread(const Partitions& partitions) {
        shared_.assign(model_.brokers.size() * model_.brokers.size(), 0);

        std::vector<std::vector<Replica>> by_az(model_.az_count());
        for (Partition* partition : partitions) {
            count_pairs(*partition, 1);
            if (!partition->is_movable) continue;

            for (const Index broker : partition->replicas) {
                const bool is_copy = !partition->was_on(broker);
                if (is_copy) budget_ += peer_budget_share * partition->load[disk_bytes];
                if (model_.brokers[broker].is_usable() && (is_copy || copies_ == Copies::may_add))
                    by_az[model_.brokers[broker].az].push_back({partition, broker});
            }
        }

        for (const double price : peer_prices) {
            for (std::vector<Replica>& replicas : by_az) {
                for (Replica& replica : replicas) {
                    try_exchange(replica, replicas[random_() % replicas.size()], price);
                }
            }
        }
    }

private:
    struct Replica {
        Partition* partition = nullptr;
        Index broker = 0;
    };

    int& shared(Index one, Index other) { return shared_[one * model_.brokers.size() + other]; }

    void count_pairs(const Partition& partition, int sign) {
        for (const Index one : partition.replicas)
            for (const Index other : partition.replicas) shared(one, other) += sign;
    }

    /// Sums what `broker` shares with the peers of `replica` that `other` does not have too, less `own` for
    /// each.
    int overlap(Index broker, const Replica& replica, const Replica& other, int own) {
        int sum = 0;
        for (const Index peer : replica.partition->replicas)
            if (peer != replica.broker && !other.partition->is_on(peer)) sum += shared(broker, peer) - own;

        return sum;
    }

    void try_exchange(Replica& one, Replica& other, double price) {
        const int copies = one.partition->added_copies(one.broker, other.broker);
        const int other_copies = other.partition->added_copies(other.broker, one.broker);
        if (copies + other_copies > 0 || one.partition->is_on(other.broker) ||
            other.partition->is_on(one.broker))
            return;

        const double size = one.partition->load[disk_bytes], other_size = other.partition->load[disk_bytes];
        const double cost = copies * size + other_copies * other_size;
        if (cost > std::min(budget_, price * std::max(size, other_size))) return;

        // Bytes are spent only on a clear excess, and not on the noise of a random placement.
        constexpr int noise = 3;
        const int before = overlap(one.broker, one, other, 1) + overlap(other.broker, other, one, 1);
        const int after = overlap(other.broker, one, other, 0) + overlap(one.broker, other, one, 0);
        if (before <= (cost > 0 ? 2 * after + noise : after)) return;
        if (!can_replace(one, other) || !can_replace(other, one)) return;

        budget_ -= cost;
        const Index first_broker = one.broker;
        move(one, other.broker);
        move(other, first_broker);
    }

    /// Whether the broker of `leaving` keeps what the other goals have reached.
    bool can_replace(const Replica& leaving, const Replica& coming) const {
        const Broker& broker = model_.brokers[leaving.broker];
        const Index topic = leaving.partition->topic;
        const bool has_surplus =
            broker.topic_replicas[topic] > model_.brokers[coming.broker].topic_replicas[topic];
        if (topic != coming.partition->topic && !has_surplus) return false;

        for (const Resource resource : {disk_bytes, write_rate}) {
            const double mean = az_means_[broker.az][resource];
            const double before = broker.load[resource] - mean;
            const double after =
                before + coming.partition->load[resource] - leaving.partition->load[resource];
            if (std::abs(after) > std::max(std::abs(before), load_target(resource, mean))) return false;
        }

        return model_.has_room(*coming.partition, leaving.broker);
    }

    void move(Replica& replica, Index to) {
        count_pairs(*replica.partition, -1);
        model_.move(*replica.partition, std::exchange(replica.broker, to), to);
        count_pairs(*replica.partition, 1);
    }

    Model& model_;
    const Copies copies_;
    std::vector<Load> az_means_;
    std::vector<int> shared_; ///< For each pair of brokers, among the current partitions.
    double budget_ = 0;       ///< In bytes.
    std::minstd_rand random_;
};

} // namespace

void spread_peers(Model& model, Copies copies) {
    PeerSpreader spreader(model, copies);

    // A large topic is spread by itself, because it may carry all the traffic.
    Partitions of_small_topics;
    for (const Partitions& topic : model.topics) {
        if (topic.size() > model.brokers.size() || topic.front()->source->is_internal)
            spreader.spread(topic);
        else
            of_small_topics.insert(of_small_topics.end(), topic.begin(), topic.end());
    }

    spreader.spread(of_small_topics);
}

} // namespace api::planning
