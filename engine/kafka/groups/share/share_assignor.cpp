// The simple assignor of share groups (KIP-932).
#include "kafka/groups/assignors.h"

#include <algorithm>

namespace groups {

namespace {

/// Assigns the partitions of topics that have the same subscribers.
class SimpleAssignor {
public:
    SimpleAssignor(std::vector<const Subscriber*> readers, const Partitions& partitions) {
        for (const auto& [topic, indexes] : partitions)
            for (const std::int32_t index : indexes) partitions_.push_back({topic, index, 0});

        const std::size_t count = readers.size(), parts = partitions_.size();
        // Partitions are shared as needed for every member to get at least one.
        if (parts > 0) members_per_partition_ = (count + parts - 1) / parts;
        const std::size_t shares = members_per_partition_ * parts;

        // The quotas differ by at most one and add up to `shares`. So while a partition has no member, some
        // member has quota left for it, whichever previous assignments were kept.
        const auto up_to = [&](std::size_t reader) { return (shares * reader + count - 1) / count; };
        for (std::size_t i = 0; i < count; ++i)
            members_.push_back({readers[i], up_to(i + 1) - up_to(i), std::vector<bool>(parts)});
    }

    void add_to(Assignment& assignment) {
        keep_previous_assignments();
        // Every partition gets one member before any gets another.
        for (std::size_t round = 1; round <= members_per_partition_; ++round) {
            for (std::size_t part = 0; part < partitions_.size(); ++part)
                if (partitions_[part].readers < round) assign_to_least_loaded(part);
        }

        for (const MemberQuota& reader : members_) {
            for (std::size_t part = 0; part < partitions_.size(); ++part) {
                if (reader.has[part])
                    assignment[reader.member->id][partitions_[part].topic].insert(partitions_[part].index);
            }
        }
    }

private:
    struct AssignablePartition {
        base::TopicId topic;
        std::int32_t index;
        std::size_t readers;
    };
    struct MemberQuota {
        const Subscriber* member;
        std::size_t remaining_quota;
        std::vector<bool> has; ///< Indexed like `partitions_`.
    };

    void give(MemberQuota& reader, std::size_t part) {
        reader.has[part] = true;
        --reader.remaining_quota;
        ++partitions_[part].readers;
    }

    void keep_previous_assignments() {
        for (MemberQuota& reader : members_) {
            for (std::size_t part = 0; part < partitions_.size() && reader.remaining_quota > 0; ++part) {
                const auto before = reader.member->before.find(partitions_[part].topic);
                if (before != reader.member->before.end() &&
                    before->second.contains(partitions_[part].index) &&
                    partitions_[part].readers < members_per_partition_)
                    give(reader, part);
            }
        }
    }

    void assign_to_least_loaded(std::size_t part) {
        MemberQuota* best = nullptr;
        for (MemberQuota& reader : members_) {
            if (reader.remaining_quota > 0 && !reader.has[part] &&
                (!best || reader.remaining_quota > best->remaining_quota))
                best = &reader;
        }
        if (best) give(*best, part);
    }

    std::vector<AssignablePartition> partitions_;
    std::vector<MemberQuota> members_;
    std::size_t members_per_partition_ = 0;
};

} // namespace

Assignment assign_simple(const std::vector<Subscriber>& members, const Partitions& partitions) {
    Assignment assignment;
    std::map<std::set<base::TopicId>, std::vector<const Subscriber*>> by_subscription;
    for (const Subscriber& member : members) {
        assignment[member.id];
        by_subscription[member.topics].push_back(&member);
    }

    const auto share = [&](const std::vector<const Subscriber*>& readers, const Partitions& parts) {
        if (!readers.empty()) SimpleAssignor(readers, parts).add_to(assignment);
    };

    const bool alike = by_subscription.size() == 1;
    Partitions together;
    for (const auto& [topic, indexes] : partitions) {
        if (alike && by_subscription.begin()->first.contains(topic)) together[topic] = indexes;
        if (alike) continue;

        // Subscriptions differ, so assign each topic separately.
        std::vector<const Subscriber*> readers;
        for (const Subscriber& member : members)
            if (member.topics.contains(topic)) readers.push_back(&member);
        share(readers, {{topic, indexes}});
    }

    if (alike) share(by_subscription.begin()->second, together);
    return assignment;
}

} // namespace groups
