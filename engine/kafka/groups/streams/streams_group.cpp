#include "kafka/groups/streams/streams_group.h"

#include "base/assert.h"

#include <algorithm>
#include <set>

namespace groups {

namespace {

using TaskAssignment = wire::StreamsGroupCurrentMemberAssignmentValue;
using StoredTasks = std::vector<TaskAssignment::TaskIds>;
using DescribedStreams = wire::StreamsGroupDescribeResponse;

/// Records without assignment epochs count as assigned in `member_epoch`.
StreamsTasks read_held_tasks(const StoredTasks& active, const StoredTasks& standby,
                             std::int32_t member_epoch) {
    StreamsTasks tasks = from_task_ids(active, standby);
    for (const auto& ids : active) {
        const bool has_epochs =
            ids.assignment_epochs && ids.assignment_epochs->size() == ids.partitions.size();
        for (std::size_t i = 0; i < ids.partitions.size(); ++i) {
            tasks[{ids.subtopology_id, ids.partitions[i]}].since =
                has_epochs ? (*ids.assignment_epochs)[i] : member_epoch;
        }
    }

    return tasks;
}

void write_held_tasks(const StreamsTasks& tasks, StoredTasks& active, StoredTasks& standby) {
    active = to_task_ids<TaskAssignment::TaskIds>(tasks, TaskRole::active);
    standby = to_task_ids<TaskAssignment::TaskIds>(tasks, TaskRole::standby);
    for (auto& ids : active) {
        auto& epochs = ids.assignment_epochs.emplace();
        for (const std::int32_t partition : ids.partitions)
            epochs.push_back(tasks.at({ids.subtopology_id, partition}).since);
    }
}

template <class Assignment>
Assignment tasks_by_role(const StreamsTasks& tasks) {
    Assignment assignment;
    assignment.active_tasks = to_task_ids(tasks, TaskRole::active);
    assignment.standby_tasks = to_task_ids(tasks, TaskRole::standby);
    return assignment;
}

/// With `is_ready`, the internal topics show their partition counts.
DescribedStreams::Subtopology describe_subtopology(const wire::StreamsSubtopology& from, bool is_ready,
                                                   const Topics& topics) {
    DescribedStreams::Subtopology row;
    row.subtopology_id = from.subtopology_id;
    row.source_topics = from.source_topics;
    row.repartition_sink_topics = from.repartition_sink_topics;
    row.state_changelog_topics = from.state_changelog_topics;
    row.repartition_source_topics = from.repartition_source_topics;

    std::ranges::sort(row.source_topics);
    std::ranges::sort(row.repartition_sink_topics);
    for (auto* internal : {&row.state_changelog_topics, &row.repartition_source_topics}) {
        std::ranges::sort(*internal, {}, &wire::StreamsTopicInfo::name);
        for (wire::StreamsTopicInfo& info : *internal) {
            if (const auto topic = topics.find(info.name); topic && is_ready)
                info.partitions = topic->partitions;
        }
    }
    return row;
}

bool has_valid_topics(const StreamsGroup& group) {
    return group.topology() && group.metadata() &&
           group.metadata()->validated_topology_epoch == group.topology()->epoch();
}

} // namespace

// ---- records

void StreamsGroup::apply(const StreamsRecord& record) {
    written_ = written_ || !is_tombstone(record);
    std::visit([this](const auto& entry) { apply_value(entry.name, entry.value); }, record);
}

void StreamsGroup::apply_value(const std::string&, Maybe<wire::StreamsGroupMetadataValue> value) {
    if (value)
        metadata_ = value;
    else
        *this = {};
}

void StreamsGroup::apply_value(const std::string&, Maybe<wire::StreamsGroupTopologyValue> value) {
    topology_ = value ? std::make_shared<const StreamsTopology>(*value) : nullptr;
}

void StreamsGroup::apply_value(const std::string& id, Maybe<wire::StreamsGroupMemberMetadataValue> value) {
    if (!value) return void(members_.erase(id));
    members_[id].id = id;
    members_[id].metadata = *value;
}

void StreamsGroup::apply_value(const std::string&,
                               Maybe<wire::StreamsGroupTargetAssignmentMetadataValue> value) {
    assignment_epoch_ = value ? value->assignment_epoch : 1;
    assigned_at_ = value ? value->assignment_timestamp : 0;
}

void StreamsGroup::apply_value(const std::string& id,
                               Maybe<wire::StreamsGroupTargetAssignmentMemberValue> value) {
    if (value)
        targets_[id] = from_task_ids(value->active_tasks, value->standby_tasks);
    else
        targets_.erase(id);
}

void StreamsGroup::apply_value(const std::string& id, Maybe<TaskAssignment> value) {
    if (!value && !members_.contains(id)) return;

    const TaskAssignment stored = value.value_or(TaskAssignment());
    StreamsMember& member = members_[id];
    member.id = id;
    member.epoch = stored.member_epoch;
    member.previous_epoch = stored.previous_member_epoch;
    // An unknown state from a newer Kafka version makes the member wait for reconciliation.
    member.state = stored.state >= 1 && stored.state <= 3 ? static_cast<StreamsMember::State>(stored.state)
                                                          : StreamsMember::State::unreleased_tasks;

    member.assigned = read_held_tasks(stored.active_tasks, stored.standby_tasks, member.epoch);
    member.revoking = read_held_tasks(stored.active_tasks_pending_revocation,
                                      stored.standby_tasks_pending_revocation, member.epoch);
}

StreamsRecord assignment_record(const StreamsMember& member) {
    TaskAssignment value;
    value.member_epoch = member.epoch;
    value.previous_member_epoch = member.previous_epoch;
    value.state = static_cast<std::int8_t>(member.state);
    write_held_tasks(member.assigned, value.active_tasks, value.standby_tasks);
    write_held_tasks(member.revoking, value.active_tasks_pending_revocation,
                     value.standby_tasks_pending_revocation);
    return Entry<TaskAssignment>{member.id, std::move(value)};
}

StreamsRecord target_record(const std::string& member, const StreamsTasks& target) {
    using Value = wire::StreamsGroupTargetAssignmentMemberValue;
    return Entry<Value>{member, tasks_by_role<Value>(target)};
}

std::vector<StreamsRecord> StreamsGroup::tombstones() const {
    RIPARIUM_ASSERT(members_.empty(), "only an empty group is deleted");
    if (unwritten()) return {};
    // Apache Kafka's replay requires this order.
    return {Entry<wire::StreamsGroupTargetAssignmentMetadataValue>{},
            Entry<wire::StreamsGroupMetadataValue>{}, Entry<wire::StreamsGroupTopologyValue>{}};
}

// ---- queries

std::string_view StreamsGroup::state_name() const {
    if (members_.empty()) return "Empty";
    if (!has_valid_topics(*this)) return "NotReady";
    if (epoch() > assignment_epoch_) return "Assigning";
    const bool settled = std::ranges::all_of(
        members_, [this](const auto& entry) { return entry.second.reconciled_to(assignment_epoch_); });
    return settled ? "Stable" : "Reconciling";
}

const StreamsMember* StreamsGroup::member(const std::string& id) const {
    const auto found = members_.find(id);
    return found == members_.end() ? nullptr : &found->second;
}

const StreamsTasks* StreamsGroup::target(const std::string& member) const {
    const auto found = targets_.find(member);
    return found == targets_.end() ? nullptr : &found->second;
}

StreamsGroup::InputPartitions StreamsGroup::partitions_of(const StreamsTasks& tasks, TaskRole role,
                                                          const Topics& topics) const {
    InputPartitions partitions;
    for (const auto& ids : to_task_ids(tasks, role)) {
        const auto* subtopology = topology_ ? topology_->find(ids.subtopology_id) : nullptr;
        if (!subtopology) continue;

        for (const std::string& name : input_topics(*subtopology)) {
            const auto topic = topics.find(name);
            // A merged input can have fewer partitions than its subtopology has tasks.
            const auto end = std::ranges::lower_bound(ids.partitions, topic ? topic->partitions : 0);
            if (end != ids.partitions.begin()) partitions.try_emplace(name, ids.partitions.begin(), end);
        }
    }

    return partitions;
}

std::optional<std::int32_t> StreamsGroup::assignment_epoch_of(const std::string& id, const std::string& topic,
                                                              std::int32_t partition) const {
    const auto* reader = topology_ ? topology_->reader_of(topic) : nullptr;
    const StreamsMember* owner = member(id);
    if (!reader || !owner) return std::nullopt;
    const StreamsTask task{reader->subtopology_id, partition};
    for (const StreamsTasks* tasks : {&owner->assigned, &owner->revoking})
        if (has_task(*tasks, task, TaskRole::active)) return tasks->at(task).since;
    return std::nullopt;
}

DescribedStreams::DescribedGroup StreamsGroup::describe(const Topics& topics) const {
    DescribedStreams::DescribedGroup row;
    row.group_state = state_name();
    row.group_epoch = epoch();
    row.assignment_epoch = assignment_epoch_;

    if (topology_) {
        row.topology = DescribedStreams::Topology();
        row.topology->epoch = topology_->epoch();
        auto& described = row.topology->subtopologies.emplace();
        for (const auto& subtopology : topology_->subtopologies())
            described.push_back(describe_subtopology(subtopology, has_valid_topics(*this), topics));
    }

    for (const auto& [id, member] : members_) {
        auto& described = row.members.emplace_back();
        described.member_id = id;
        described.member_epoch = member.epoch;
        described.instance_id = member.metadata.instance_id;
        described.rack_id = member.metadata.rack_id;
        described.client_id = member.metadata.client_id;
        described.client_host = member.metadata.client_host;
        described.topology_epoch = member.metadata.topology_epoch;
        described.process_id = member.metadata.process_id;
        described.user_endpoint = member.metadata.user_endpoint;
        described.client_tags = member.metadata.client_tags;
        described.assignment = tasks_by_role<DescribedStreams::Assignment>(member.assigned);
        if (target(id))
            described.target_assignment = tasks_by_role<DescribedStreams::Assignment>(*target(id));
    }

    return row;
}

void StreamsGroup::check_invariants() const {
    std::set<StreamsTask> owned, wanted;
    const auto add_active = [](std::set<StreamsTask>& seen, const StreamsTasks& tasks) {
        for (const auto& [task, held] : tasks) {
            RIPARIUM_ASSERT(held.role != TaskRole::active || seen.insert(task).second,
                            "an active task has one owner");
        }
    };

    for (const auto& [id, member] : members_) {
        RIPARIUM_ASSERT(member.epoch <= epoch(), "no member is ahead of its group");
        add_active(owned, member.assigned);
        add_active(owned, member.revoking);
    }

    for (const auto& [id, tasks] : targets_) {
        RIPARIUM_ASSERT(members_.contains(id), "only members have target assignments");
        add_active(wanted, tasks);
    }

    RIPARIUM_ASSERT(assignment_epoch_ <= epoch(), "the assignment epoch is not ahead of the group epoch");
}

} // namespace groups
