#include "kafka/groups/assignors.h"

#include <algorithm>
#include <tuple>

namespace groups {

Assignment assign_range(std::vector<Subscriber> members, const TopicSizes& topics) {
    // Sort static members first, by instance id, so that they keep their position after a restart.
    std::ranges::sort(members, {}, [](const Subscriber& subscriber) {
        return std::tuple(!subscriber.instance_id, subscriber.instance_id.value_or(subscriber.id));
    });

    Assignment assignment;
    for (const Subscriber& member : members) assignment[member.id];

    for (const auto& [topic, partitions] : topics) {
        std::vector<const Subscriber*> readers;
        for (const Subscriber& member : members)
            if (member.topics.contains(topic)) readers.push_back(&member);
        if (readers.empty()) continue;

        const auto count = static_cast<std::int32_t>(readers.size());
        const std::int32_t each = partitions / count, left_over = partitions % count;
        std::int32_t next = 0;
        for (std::int32_t i = 0; i < count; ++i) {
            for (const std::int32_t end = next + each + (i < left_over ? 1 : 0); next < end; ++next)
                assignment[readers[static_cast<std::size_t>(i)]->id][topic].insert(next);
        }
    }

    return assignment;
}

namespace {

/// Assigns each partition to the least loaded subscriber, then moves partitions while the balance improves.
class UniformAssignor {
public:
    UniformAssignor(const std::vector<Subscriber>& members, const TopicSizes& topics) : topics_(topics) {
        for (const Subscriber& member : members) {
            members_.push_back({&member, {}, 0});
            for (const base::TopicId& topic : member.topics)
                subscribers_by_topic_[topic].push_back(members_.size() - 1);
        }
    }

    Assignment run() {
        for (const auto& [topic, partitions] : topics_) assign_topic_sticky(topic, partitions);
        while (balance_topics()) {
        }
        Assignment assignment;
        for (MemberLoad& reader : members_) assignment[reader.member->id] = std::move(reader.partitions);
        return assignment;
    }

private:
    struct MemberLoad {
        const Subscriber* member;
        Partitions partitions;
        std::size_t load;
    };

    void assign_partition(MemberLoad& reader, const base::TopicId& topic, std::int32_t partition) {
        reader.partitions[topic].insert(partition);
        ++reader.load;
    }

    void assign_topic_sticky(const base::TopicId& topic, std::int32_t partitions) {
        const auto& readers = subscribers_by_topic_[topic];
        if (readers.empty()) return;

        std::vector<bool> taken(static_cast<std::size_t>(partitions));
        for (const std::size_t i : readers) {
            const auto before = members_[i].member->before.find(topic);
            if (before == members_[i].member->before.end()) continue;
            for (const std::int32_t partition : before->second) {
                if (partition >= partitions || taken[static_cast<std::size_t>(partition)]) continue;
                taken[static_cast<std::size_t>(partition)] = true;
                assign_partition(members_[i], topic, partition);
            }
        }

        for (std::int32_t partition = 0; partition < partitions; ++partition) {
            if (!taken[static_cast<std::size_t>(partition)])
                assign_partition(least_loaded(readers), topic, partition);
        }
    }

    MemberLoad& least_loaded(const std::vector<std::size_t>& readers) {
        return members_[*std::ranges::min_element(readers, {},
                                                  [this](std::size_t i) { return members_[i].load; })];
    }

    /// Returns the most loaded member that has a partition of this topic.
    MemberLoad* most_loaded_with(const base::TopicId& topic) {
        MemberLoad* busiest = nullptr;
        for (const std::size_t i : subscribers_by_topic_[topic]) {
            if (members_[i].partitions.contains(topic) && (!busiest || members_[i].load > busiest->load))
                busiest = &members_[i];
        }
        return busiest;
    }

    /// Moves one partition. Every move improves the balance, so the caller's loop terminates.
    bool move_one_partition(const base::TopicId& topic) {
        MemberLoad* from = most_loaded_with(topic);
        if (!from) return false;

        MemberLoad& to = least_loaded(subscribers_by_topic_[topic]);
        // A difference of one would only swap the two loads. A larger one lowers the sum of the squared
        // loads.
        if (from->load < to.load + 2) return false;

        auto& partitions = from->partitions[topic];
        const std::int32_t moved = *partitions.rbegin();
        partitions.erase(moved);
        if (partitions.empty()) from->partitions.erase(topic);
        --from->load;

        assign_partition(to, topic, moved);
        return true;
    }

    bool balance_topics() {
        bool moved = false;
        for (const auto& [topic, partitions] : topics_)
            while (move_one_partition(topic)) moved = true;
        return moved;
    }

    const TopicSizes& topics_;
    std::vector<MemberLoad> members_;
    std::map<base::TopicId, std::vector<std::size_t>> subscribers_by_topic_;
};

} // namespace

Assignment assign_uniform(const std::vector<Subscriber>& members, const TopicSizes& topics) {
    return UniformAssignor(members, topics).run();
}

} // namespace groups
