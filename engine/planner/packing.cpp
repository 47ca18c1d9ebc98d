// With few replicas, even bytes can need three of them to change places at once, which the local search of
// load_goals.cpp never tries. This is a branch-and-bound search over the largest replicas of one AZ.

#include "planner/goals.h"

namespace api::planning {
namespace {

constexpr std::size_t max_packed_replicas = 24;
constexpr int max_packing_steps = 50'000;

class Packer {
public:
    Packer(Model& model, Index az, double mean, double tolerance)
        : model_(model), lowest_(mean - tolerance), highest_(mean + tolerance),
          settled_(model.brokers.size()) {
        for (const Index broker : model.usable_brokers()) {
            if (model.brokers[broker].az != az) continue;

            brokers_.push_back(broker);
            settled_[broker] = model.brokers[broker].load[disk_bytes];
            for (Partition* partition : model.brokers[broker].partitions)
                if (partition->is_movable) items_.push_back({partition, broker});
        }

        std::ranges::sort(
            items_, {}, [](const Item& item) { return std::tuple(-item.size(), item.partition, item.from); });
        items_.resize(std::min(items_.size(), max_packed_replicas));

        for (const Item& item : items_) {
            if (!topics_.contains(item.partition->topic)) add_topic(item.partition->topic);
            settle(item, item.from, -1);
        }
    }

    bool run() {
        if (std::ranges::max(settled_) > highest_) return false;

        search(0, 0);
        for (const Item& item : best_) model_.move(*item.partition, item.from, item.to);
        return !best_.empty();
    }

private:
    struct Item {
        Partition* partition = nullptr;
        Index from = 0;
        Index to = 0;

        double size() const { return partition->load[disk_bytes]; }
    };

    /// Each broker must end with `quota` replicas of the topic, or with one more.
    struct Topic {
        std::vector<int> settled; ///< By broker.
        int unsettled = 0;
        int quota = 0;
    };

    void add_topic(Index index) {
        Topic& topic = topics_[index];
        for (const Broker& broker : model_.brokers) topic.settled.push_back(broker.topic_replicas[index]);
        for (const Index broker : brokers_) topic.quota += topic.settled[broker];
        topic.quota /= static_cast<int>(brokers_.size());
    }

    void settle(const Item& item, Index broker, int sign) {
        settled_[broker] += sign * item.size();
        unsettled_ -= sign * item.size();

        Topic& topic = topics_[item.partition->topic];
        topic.settled[broker] += sign;
        topic.unsettled -= sign;
    }

    bool can_fill_all_brokers(const Topic& topic) const {
        double missing_bytes = 0;
        int missing_replicas = 0;
        for (const Index broker : brokers_) {
            missing_bytes += std::max(lowest_ - settled_[broker], 0.0);
            missing_replicas += std::max(topic.quota - topic.settled[broker], 0);
        }
        return missing_bytes <= unsettled_ && missing_replicas <= topic.unsettled;
    }

    /// Places the items from `next` on, and leaves the model as it was.
    void search(Index next, double copied) {
        if (copied >= best_copied_ || steps_ > max_packing_steps) return;
        if (next == items_.size()) {
            best_ = items_;
            best_copied_ = copied;
            return;
        }

        const Item& item = items_[next];
        try_broker(next, item.from, copied);
        for (const Index to : brokers_) {
            if (!item.partition->is_on(to) && model_.has_room(*item.partition, to))
                try_broker(next, to, copied);
        }
    }

    void try_broker(Index next, Index to, double copied) {
        ++steps_;
        Item& item = items_[next];
        Partition& partition = *item.partition;
        const Topic& topic = topics_[partition.topic];
        if (settled_[to] + item.size() > highest_ || topic.settled[to] > topic.quota) return;

        item.to = to;
        settle(item, to, 1);
        if (can_fill_all_brokers(topic)) {
            model_.move(partition, item.from, to);
            search(next + 1, partition.was_on(to) ? copied : copied + item.size() + 1);
            model_.move(partition, to, item.from);
        }
        settle(item, to, -1);
    }

    Model& model_;
    const double lowest_;
    const double highest_;
    Indexes brokers_;
    std::vector<Item> items_;     ///< The largest first.
    std::vector<double> settled_; ///< By broker: its bytes, without the items that are not placed yet.
    double unsettled_ = 0;
    std::map<Index, Topic> topics_;

    std::vector<Item> best_;
    double best_copied_ = std::numeric_limits<double>::infinity();
    int steps_ = 0;
};

} // namespace

bool repack_az(Model& model, Index az, double mean, double tolerance) {
    return Packer(model, az, mean, tolerance).run();
}

} // namespace api::planning
