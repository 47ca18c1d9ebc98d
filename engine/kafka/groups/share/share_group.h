#pragma once
// The state of a share group (KIP-932): its members, their assignments, and the partitions that are
// initialized in the share coordinator. It changes only by applying records, both live and during replay. The
// logic is in share_steps.h. A value; thread: its owner's.

#include "base/clock.h"
#include "kafka/groups/entries.h"
#include "kafka/groups/topics.h"

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace groups {

using ShareRecord = std::variant<
    Entry<wire::ShareGroupMetadataValue>, Entry<wire::ShareGroupMemberMetadataValue>,
    Entry<wire::ShareGroupTargetAssignmentMetadataValue>, Entry<wire::ShareGroupTargetAssignmentMemberValue>,
    Entry<wire::ShareGroupCurrentMemberAssignmentValue>, Entry<wire::ShareGroupStatePartitionMetadataValue>>;
using ShareGroupRecord = GroupScoped<ShareRecord>;

struct ShareMember {
    std::string id;
    std::optional<std::string> rack_id;
    std::string client_id;
    std::string client_host;
    std::set<std::string> topics;
    std::int32_t epoch = 0;
    std::int32_t previous_epoch = -1;
    Partitions assigned;

    bool operator==(const ShareMember&) const = default;
};

/// The status of the group's partitions in the share coordinator. Only initialized ones are assigned.
struct ShareProgress {
    Partitions init_requested; ///< Initialization was requested.
    Partitions initialized;
    std::set<base::TopicId> deleting; ///< Deletion was requested.

    bool operator==(const ShareProgress&) const = default;
    bool empty() const { return init_requested.empty() && initialized.empty() && deleting.empty(); }
};

class ShareGroup {
public:
    /// Applies a new or replayed record of this group.
    void apply(const ShareRecord& record);

    /// Increases with every change of members, subscriptions or topics.
    std::int32_t epoch() const { return epoch_; }
    std::int64_t metadata_hash() const { return metadata_hash_; }
    /// The group epoch that the target assignment was made for.
    std::int32_t assignment_epoch() const { return assignment_epoch_; }
    base::TimestampMs assigned_at() const { return assigned_at_; }
    /// The state name that Kafka's tools show.
    std::string_view state_name() const { return members_.empty() ? "Empty" : "Stable"; }

    using Members = std::map<std::string, ShareMember>;
    const Members& members() const { return members_; }
    const ShareMember* member(const std::string& id) const;
    /// The member's target assignment.
    const Partitions& target(const std::string& member) const;
    bool has_target(const std::string& member) const { return targets_.contains(member); }
    SubscribedTopics subscribed_topics(const Topics& topics) const;
    const ShareProgress& progress() const { return progress_; }

    /// Whether the log has no record of this group.
    bool unwritten() const { return !written_; }
    /// The tombstones that delete the group.
    std::vector<ShareRecord> tombstones() const;
    void check_invariants() const;

private:
    void apply_value(const std::string&, const std::optional<wire::ShareGroupMetadataValue>& value);
    void apply_value(const std::string& member,
                     const std::optional<wire::ShareGroupMemberMetadataValue>& value);
    void apply_value(const std::string&,
                     const std::optional<wire::ShareGroupTargetAssignmentMetadataValue>& value);
    void apply_value(const std::string& member,
                     const std::optional<wire::ShareGroupTargetAssignmentMemberValue>& value);
    void apply_value(const std::string& member,
                     const std::optional<wire::ShareGroupCurrentMemberAssignmentValue>& value);
    void apply_value(const std::string&,
                     const std::optional<wire::ShareGroupStatePartitionMetadataValue>& value);

    std::int32_t epoch_ = 1; ///< The first change makes it 2, as in Kafka.
    std::int64_t metadata_hash_ = 0;
    std::int32_t assignment_epoch_ = 0;
    base::TimestampMs assigned_at_ = 0;
    Members members_;
    std::map<std::string, Partitions> targets_;
    ShareProgress progress_;
    bool written_ = false;
};

ShareRecord metadata_record(const ShareMember& member);
ShareRecord assignment_record(const ShareMember& member);
ShareRecord share_target_record(const std::string& member, const Partitions& target);
/// Deleted topics are named "<UNKNOWN>".
ShareRecord progress_record(const ShareProgress& progress, const Topics& topics);

} // namespace groups
