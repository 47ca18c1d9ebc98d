#include "kafka/groups/share/share_group.h"

#include "base/assert.h"

#include <utility>

namespace groups {

namespace {

constexpr std::string_view unknown_topic = "<UNKNOWN>"; // Kafka uses the same placeholder.

template <class Row>
std::vector<Row> to_rows(const Partitions& partitions) {
    std::vector<Row> rows;
    for (const auto& [topic, indexes] : partitions) {
        Row& row = rows.emplace_back();
        row.topic_id = topic;
        row.partitions = {indexes.begin(), indexes.end()};
    }
    return rows;
}

template <class Row>
Partitions from_rows(const std::vector<Row>& rows) {
    Partitions partitions;
    for (const Row& row : rows) partitions[row.topic_id].insert(row.partitions.begin(), row.partitions.end());
    return partitions;
}

} // namespace

// ---- records

void ShareGroup::apply(const ShareRecord& record) {
    written_ = true;
    std::visit([this](const auto& entry) { apply_value(entry.name, entry.value); }, record);
}

void ShareGroup::apply_value(const std::string&, const std::optional<wire::ShareGroupMetadataValue>& value) {
    if (!value) {
        *this = {};
        return;
    }
    epoch_ = value->epoch;
    metadata_hash_ = value->metadata_hash;
}

void ShareGroup::apply_value(const std::string& id,
                             const std::optional<wire::ShareGroupMemberMetadataValue>& value) {
    if (!value) {
        members_.erase(id);
        return;
    }

    ShareMember& member = members_[id];
    member.id = id;
    member.rack_id = value->rack_id;
    member.client_id = value->client_id;
    member.client_host = value->client_host;
    member.topics = {value->subscribed_topic_names.begin(), value->subscribed_topic_names.end()};
}

void ShareGroup::apply_value(const std::string&,
                             const std::optional<wire::ShareGroupTargetAssignmentMetadataValue>& value) {
    assignment_epoch_ = value ? value->assignment_epoch : -1;
    assigned_at_ = value ? value->assignment_timestamp : 0;
}

void ShareGroup::apply_value(const std::string& id,
                             const std::optional<wire::ShareGroupTargetAssignmentMemberValue>& value) {
    if (value)
        targets_[id] = from_rows(value->topic_partitions);
    else
        targets_.erase(id);
}

void ShareGroup::apply_value(const std::string& id,
                             const std::optional<wire::ShareGroupCurrentMemberAssignmentValue>& value) {
    if (!value && !members_.contains(id)) return;

    ShareMember& member = members_[id]; // After compaction, the metadata record may come later.
    member.id = id;
    member.epoch = value ? value->member_epoch : 0;
    member.previous_epoch = value ? value->previous_member_epoch : -1;
    member.assigned = value ? from_rows(value->assigned_partitions) : Partitions();
}

void ShareGroup::apply_value(const std::string&,
                             const std::optional<wire::ShareGroupStatePartitionMetadataValue>& value) {
    progress_ = {};
    if (!value) return;
    progress_.init_requested = from_rows(value->initializing_topics);
    progress_.initialized = from_rows(value->initialized_topics);
    for (const auto& topic : value->deleting_topics) progress_.deleting.insert(topic.topic_id);
}

ShareRecord metadata_record(const ShareMember& member) {
    wire::ShareGroupMemberMetadataValue value;
    value.rack_id = member.rack_id;
    value.client_id = member.client_id;
    value.client_host = member.client_host;
    value.subscribed_topic_names = {member.topics.begin(), member.topics.end()};
    return Entry<wire::ShareGroupMemberMetadataValue>{member.id, std::move(value)};
}

ShareRecord assignment_record(const ShareMember& member) {
    using Value = wire::ShareGroupCurrentMemberAssignmentValue;
    Value value;
    value.member_epoch = member.epoch;
    value.previous_member_epoch = member.previous_epoch;
    value.assigned_partitions = to_rows<Value::TopicPartitions>(member.assigned);
    return Entry<Value>{member.id, std::move(value)};
}

ShareRecord share_target_record(const std::string& member, const Partitions& target) {
    using Value = wire::ShareGroupTargetAssignmentMemberValue;
    Value value;
    value.topic_partitions = to_rows<Value::TopicPartition>(target);
    return Entry<Value>{member, std::move(value)};
}

ShareRecord progress_record(const ShareProgress& progress, const Topics& topics) {
    using Value = wire::ShareGroupStatePartitionMetadataValue;
    Value value;

    const auto name = [&topics](auto& row) {
        const auto topic = topics.find(row.topic_id);
        row.topic_name = topic ? topic->name : unknown_topic;
    };

    value.initializing_topics = to_rows<Value::TopicPartitionsInfo>(progress.init_requested);
    value.initialized_topics = to_rows<Value::TopicPartitionsInfo>(progress.initialized);
    for (const base::TopicId& topic : progress.deleting)
        value.deleting_topics.emplace_back().topic_id = topic;

    for (auto& row : value.initializing_topics) name(row);
    for (auto& row : value.initialized_topics) name(row);
    for (auto& row : value.deleting_topics) name(row);

    return Entry<Value>{{}, std::move(value)};
}

/// Kafka's replay requires the tombstones in this order.
std::vector<ShareRecord> ShareGroup::tombstones() const {
    std::vector<ShareRecord> records;
    if (unwritten()) return records;

    for (const auto& [id, member] : members_)
        records.push_back(Entry<wire::ShareGroupCurrentMemberAssignmentValue>{id, std::nullopt});
    for (const auto& [member, target] : targets_)
        records.push_back(Entry<wire::ShareGroupTargetAssignmentMemberValue>{member, std::nullopt});
    records.push_back(Entry<wire::ShareGroupTargetAssignmentMetadataValue>{});

    for (const auto& [id, member] : members_)
        records.push_back(Entry<wire::ShareGroupMemberMetadataValue>{id, std::nullopt});
    records.push_back(Entry<wire::ShareGroupStatePartitionMetadataValue>{});
    records.push_back(Entry<wire::ShareGroupMetadataValue>{});
    return records;
}

// ---- queries

const ShareMember* ShareGroup::member(const std::string& id) const {
    const auto found = members_.find(id);
    return found == members_.end() ? nullptr : &found->second;
}

const Partitions& ShareGroup::target(const std::string& member) const {
    static const Partitions nothing;
    const auto found = targets_.find(member);
    return found == targets_.end() ? nothing : found->second;
}

SubscribedTopics ShareGroup::subscribed_topics(const Topics& topics) const {
    SubscribedTopics subscribed;
    for (const auto& [id, member] : members_) add_existing(subscribed, member.topics, topics);
    return subscribed;
}

void ShareGroup::check_invariants() const {
    for (const auto& [id, member] : members_) {
        RIPARIUM_ASSERT(id == member.id, "a member is found by its id");
        RIPARIUM_ASSERT(member.epoch <= epoch_, "no member is ahead of its group");
    }
    RIPARIUM_ASSERT(assignment_epoch_ <= epoch_, "the assignment epoch is not ahead of the group epoch");
}

} // namespace groups
