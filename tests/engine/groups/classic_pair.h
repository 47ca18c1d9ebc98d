#pragma once
// A stable classic group of two consumers, and the serialized subscriptions and assignments that they send.

#include "engine/groups/group_fixture.h"
#include "kafka/wire/codec.h"
#include "kafka/wire/messages/control_records.h"

namespace test_support {

using PartitionsByTopic = groups::Part::Partitions;

template <class Message>
std::string with_version(const Message& message, std::int16_t version) {
    std::string bytes{'\0', static_cast<char>(version)};
    for (const auto& part : wire::encode(message, version)) bytes += base::as_text(part.bytes());
    return bytes;
}

/// A serialized subscription with the member's topics and owned partitions.
inline std::string subscription_bytes(const std::vector<std::string>& topics,
                                      const PartitionsByTopic& owned = {}) {
    wire::ConsumerProtocolSubscription subscription;
    subscription.topics = topics;
    for (const auto& [topic, partitions] : owned) {
        auto& entry = subscription.owned_partitions.emplace_back();
        entry.topic = topic;
        entry.partitions = partitions;
    }

    return with_version(subscription, 1);
}

/// A serialized assignment of partitions of topic "t".
inline std::string assignment_bytes(const std::vector<std::int32_t>& partitions) {
    wire::ConsumerProtocolAssignment assignment;
    auto& topic = assignment.assigned_partitions.emplace_back();
    topic.topic = "t";
    topic.partitions = partitions;
    return with_version(assignment, 1);
}

/// Two static members in generation 2. The leader "a" owns partitions 0 and 1 of "t", and "b" owns 2 and 3.
struct ClassicPair : GroupFixture {
    explicit ClassicPair(groups::Settings settings = without_delay()) : GroupFixture(std::move(settings)) {
        a.member = joined(join(a)).value().member_id;
        const auto second = join(b);
        leader = joined(join(a)).value();
        follower = joined(second).value();
        b.member = follower.member_id;
        assign();
    }
    void assign(const std::string& of_follower = assignment_bytes({2, 3})) {
        sync(leader, {{a.member, assignment_bytes({0, 1})}, {b.member, of_follower}});
        sync(follower);
    }
    /// Starts the next generation, which then waits for assign().
    void rejoin_both() {
        const auto first = join(a);
        follower = joined(join(b)).value();
        leader = joined(first).value();
    }
    groups::Token restart(JoinParams member) {
        member.member.clear();
        return join(member);
    }

    JoinParams a{.instance = "a", .metadata = subscription_bytes({"t"})};
    JoinParams b{.instance = "b", .metadata = subscription_bytes({"t"})};
    wire::JoinGroupResponse leader, follower;
};

} // namespace test_support
