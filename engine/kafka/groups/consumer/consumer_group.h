#pragma once
// The state of a consumer group (KIP-848): its members, target assignment and current assignments. It changes
// only by applying records, both live and during replay. The logic is in consumer_steps.h. A value; thread:
// its owner's.

#include "base/clock.h"
#include "kafka/groups/consumer/consumer_records.h"
#include "kafka/groups/topics.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace groups {

/// Partitions, each with the epoch in which it was assigned. Commits with an older epoch are stale.
using HeldPartitions = std::map<base::TopicId, std::map<std::int32_t, std::int32_t>>;

/// The member epoch of a static member that has left temporarily.
inline constexpr std::int32_t static_leave_epoch = -2;
inline constexpr std::int32_t leaving_epoch = -1;

/// The metadata of a member that still uses the classic protocol.
struct ClassicMetadata {
    std::int32_t session_timeout_ms = 0;
    /// The supported assignors, each with its subscription metadata.
    std::vector<std::pair<std::string, std::vector<base::Byte>>> protocols;
    bool operator==(const ClassicMetadata&) const = default;
};

struct ConsumerMember {
    /// The member states of KIP-848. The values are stored in the log.
    enum class State : std::int8_t { stable, unrevoked_partitions, unreleased_partitions };

    std::string id;
    std::optional<std::string> instance_id;
    std::optional<std::string> rack_id;
    std::string client_id;
    std::string client_host;
    std::int32_t rebalance_timeout_ms = -1;
    std::set<std::string> topics;
    std::string pattern; ///< The subscribed regex (topic_pattern.h), or empty.
    std::optional<std::string> assignor;
    std::optional<ClassicMetadata> classic;

    std::int32_t epoch = 0;
    std::int32_t previous_epoch = -1;
    State state = State::stable;
    HeldPartitions assigned;
    HeldPartitions revoking; ///< Partitions whose revocation the member has not confirmed yet.

    bool operator==(const ConsumerMember&) const = default;
    bool reconciled_to(std::int32_t target) const { return state == State::stable && epoch == target; }
    /// The epoch in which the partition was assigned, if the member still owns it.
    std::optional<std::int32_t> assignment_epoch_of(const base::TopicId& topic, std::int32_t partition) const;
};

class ConsumerGroup {
public:
    /// Applies a new or replayed record of this group.
    void apply(const ConsumerRecord& record);

    /// Increases with every change of members, subscriptions or topics.
    std::int32_t epoch() const { return epoch_; }
    std::int64_t metadata_hash() const { return metadata_hash_; }
    /// The group epoch that the target assignment was made for.
    std::int32_t assignment_epoch() const { return assignment_epoch_; }
    base::TimestampMs assigned_at() const { return assigned_at_; }
    /// The state name that Kafka's tools show.
    std::string_view state_name() const;

    using Members = std::map<std::string, ConsumerMember>;
    const Members& members() const { return members_; }
    const ConsumerMember* member(const std::string& id) const;
    const ConsumerMember* static_member(const std::string& instance) const;
    /// The member's target assignment.
    const Partitions& target(const std::string& member) const;
    bool has_target(const std::string& member) const { return targets_.contains(member); }
    /// Whether another member owns the partition or is still revoking it.
    bool owned_by_other_member(const std::string& member, const base::TopicId& topic,
                               std::int32_t partition) const;

    /// Patterns that members subscribe to, and the topics that match.
    const std::map<std::string, std::set<std::string>>& patterns() const { return patterns_; }
    SubscribedTopics topics_of(const ConsumerMember& member, const Topics& topics) const;
    SubscribedTopics subscribed_topics(const Topics& topics) const;
    bool subscribed_to(const std::string& topic) const;
    /// Whether every member uses the classic protocol.
    bool all_classic() const;
    /// The assignor that most members request, or nullopt if none requests one.
    std::optional<std::string> preferred_assignor() const;

    /// Whether the log has no record of this group.
    bool unwritten() const { return !written_; }
    /// The tombstones that delete the group.
    std::vector<ConsumerRecord> tombstones() const;
    void check_invariants() const;

private:
    void apply_value(const std::string&, const std::optional<wire::ConsumerGroupMetadataValue>& value);
    void apply_value(const std::string& member,
                     const std::optional<wire::ConsumerGroupMemberMetadataValue>& value);
    void apply_value(const std::string&,
                     const std::optional<wire::ConsumerGroupTargetAssignmentMetadataValue>& value);
    void apply_value(const std::string& member,
                     const std::optional<wire::ConsumerGroupTargetAssignmentMemberValue>& value);
    void apply_value(const std::string& member,
                     const std::optional<wire::ConsumerGroupCurrentMemberAssignmentValue>& value);
    void apply_value(const std::string& pattern,
                     const std::optional<wire::ConsumerGroupRegularExpressionValue>& value);

    std::int32_t epoch_ = 1; // The first change makes it 2, as in Kafka.
    std::int64_t metadata_hash_ = 0;
    std::int32_t assignment_epoch_ = 0;
    base::TimestampMs assigned_at_ = 0;
    Members members_;
    std::map<std::string, Partitions> targets_;
    std::map<std::string, std::set<std::string>> patterns_;
    bool written_ = false;
};

// ---- member records

ConsumerRecord metadata_record(const ConsumerMember& member);
ConsumerRecord assignment_record(const ConsumerMember& member);
ConsumerRecord target_record(const std::string& member, const Partitions& target);

} // namespace groups
