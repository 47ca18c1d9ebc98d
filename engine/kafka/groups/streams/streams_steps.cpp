#include "kafka/groups/streams/streams_steps.h"

#include "base/crc32c.h"

#include <algorithm>
#include <fmt/format.h>

namespace groups {

using base::Error;
using kafka::ErrorCode;

namespace {

using StreamsResponse = wire::StreamsGroupHeartbeatResponse;
using ReportedTasks = std::optional<std::vector<wire::StreamsTaskIds>>;

constexpr std::int32_t streams_leave_epoch = -1, streams_static_leave_epoch = -2;

bool same_fields(const wire::Message& a, const wire::Message& b) {
    return wire::with_prefix(0, a, 0) == wire::with_prefix(0, b, 0);
}

/// Whether `tasks` has every task of `part` in the same role.
bool includes_tasks(const StreamsTasks& tasks, const StreamsTasks& part) {
    return std::ranges::all_of(
        part, [&](const auto& entry) { return has_task(tasks, entry.first, entry.second.role); });
}

std::optional<std::string> unsupported_feature(const StreamsHeartbeat& request) {
    if (request.instance_id) return "Static membership is not yet supported.";
    if (request.task_offsets) return "TaskOffsets are not supported yet.";
    if (request.task_end_offsets) return "TaskEndOffsets are not supported yet.";
    if (request.warmup_tasks && !request.warmup_tasks->empty()) return "WarmupTasks are not supported yet.";

    if (request.topology) {
        for (const auto& subtopology : request.topology->subtopologies) {
            if (!subtopology.source_topic_regex.empty())
                return "Regular expressions for source topics are not supported yet.";
        }
    }
    return std::nullopt;
}

std::optional<std::string> invalid_field(const StreamsHeartbeat& request) {
    if (request.member_id.empty()) return "MemberId can't be empty.";
    if (request.group_id.empty()) return "GroupId can't be empty.";
    if (request.rack_id == "") return "RackId can't be empty.";
    if (request.member_epoch == streams_static_leave_epoch) return "InstanceId can't be null.";
    if (request.member_epoch < streams_static_leave_epoch) {
        return fmt::format("MemberEpoch is {}, but must be greater than or equal to -2.",
                           request.member_epoch);
    }

    const bool joins = request.member_epoch == 0;
    if (joins && request.rebalance_timeout_ms == -1)
        return "RebalanceTimeoutMs must be provided in first request.";

    const std::pair<const char*, const ReportedTasks*> lists[] = {{"ActiveTasks", &request.active_tasks},
                                                                  {"StandbyTasks", &request.standby_tasks},
                                                                  {"WarmupTasks", &request.warmup_tasks}};
    for (const auto& [name, tasks] : lists) {
        if (joins && (!*tasks || !(*tasks)->empty()))
            return fmt::format("{} must be empty when (re-)joining.", name);
        if (tasks->has_value() != request.active_tasks.has_value())
            return "If one task-type is non-null, all must be non-null.";

        const auto is_long = [](const auto& ids) {
            return ids.subtopology_id.size() > max_subtopology_id_size;
        };
        if (*tasks && std::ranges::any_of(**tasks, is_long)) return "A subtopology id is too long.";
    }

    if (joins && !request.topology) return "Topology must be non-null when (re-)joining.";
    if (!joins && request.topology) return "Topology can only be provided when (re-)joining.";
    return std::nullopt;
}

base::Result<> check_tasks_exist(const StreamsTasks& owned, const ConfiguredTopology& configured) {
    if (configured.problem) return {};

    for (const auto& [task, held] : owned) {
        const auto count = configured.task_counts.find(task.subtopology);
        if (count == configured.task_counts.end()) {
            return Error(ErrorCode::invalid_request,
                         fmt::format("Subtopology {} does not exist in the topology.", task.subtopology));
        }
        if (task.partition < 0 || task.partition >= count->second) {
            return Error(ErrorCode::invalid_request,
                         fmt::format("Task {} for subtopology {} is invalid. Number of tasks for this "
                                     "subtopology: {}",
                                     task.partition, task.subtopology, count->second));
        }
    }
    return {};
}

std::vector<StreamsResponse::TopicPartition> to_topic_partitions(StreamsGroup::InputPartitions partitions) {
    std::vector<StreamsResponse::TopicPartition> rows;
    for (auto& [topic, indexes] : partitions) {
        rows.emplace_back().topic = topic;
        rows.back().partitions = std::move(indexes);
    }
    return rows;
}

} // namespace

base::Result<> check_heartbeat(const StreamsHeartbeat& request) {
    auto why = unsupported_feature(request);
    if (!why) why = invalid_field(request);
    if (why) return Error(ErrorCode::invalid_request, std::move(*why));
    return {};
}

void StreamsSteps::write(const StreamsRecord& record) {
    if (!draft) draft = StreamsDraft{id_, committed_, 0, {}};
    draft->write(record);
    runtime_.endpoints.reset();
}

base::Result<StreamsHeartbeatResult> StreamsSteps::heartbeat(const Caller& caller,
                                                             const StreamsHeartbeat& request) {
    const std::string& id = request.member_id;
    std::optional<StreamsTasks> owned;
    if (request.active_tasks) owned = from_task_ids(*request.active_tasks, *request.standby_tasks);
    if (const auto checked = check_member(request, owned); !checked) return checked.error();
    const bool leaves = request.member_epoch == streams_leave_epoch;
    if (!leaves) {
        if (const auto configured = configure(request); !configured) return configured.error();
        if (const auto exist = owned ? check_tasks_exist(*owned, runtime_.configured) : base::Result<>();
            !exist)
            return exist.error();
    }
    if (group().members().empty()) {
        runtime_.shutdown_requester.reset();
        runtime_.initial_delay_end = now_.instant + std::chrono::milliseconds(settings_.initial_delay_ms);
    }
    if (request.shutdown_application && !runtime_.shutdown_requester) runtime_.shutdown_requester = id;

    StreamsHeartbeatResult result;
    StreamsResponse& response = result.response;
    response.member_id = id;
    if (leaves) {
        remove(id);
        response.member_epoch = streams_leave_epoch;
        response.status.emplace();
        return result;
    }
    const bool member_changed = update_member(caller, request);
    if (!group().topology())
        write(Entry<wire::StreamsGroupTopologyValue>{{}, runtime_.configured_topology->record()});
    update_epoch(member_changed);
    std::optional<StreamsStatus> delay = assign_if_due();
    const auto next = reconcile(group(), *group().member(id), owned);
    const bool reassigned = next && next->assigned != group().member(id)->assigned;
    if (next) write(assignment_record(*next));

    const StreamsMember& member = *group().member(id);
    response.member_epoch = member.epoch;
    response.heartbeat_interval_ms = settings_.heartbeat_interval_ms;
    response.status = statuses(member, std::move(delay));
    // A member that reports other tasks may have missed the response that changed them.
    const bool differs =
        owned && (owned->size() != member.assigned.size() || !includes_tasks(member.assigned, *owned));
    if (request.member_epoch == 0 || reassigned || differs) {
        response.active_tasks = to_task_ids(member.assigned, TaskRole::active);
        response.standby_tasks = to_task_ids(member.assigned, TaskRole::standby);
        response.warmup_tasks.emplace();
    }
    response.endpoint_information_epoch = endpoints().endpoint_information_epoch;
    if (request.endpoint_information_epoch != response.endpoint_information_epoch)
        response.partitions_by_user_endpoint = endpoints().partitions_by_user_endpoint;
    result.topics_to_create = runtime_.configured.topics_to_create;
    return result;
}

base::Result<> StreamsSteps::check_member(const StreamsHeartbeat& request,
                                          const std::optional<StreamsTasks>& owned) const {
    const StreamsMember* member = group().member(request.member_id);
    const std::int32_t epoch = request.member_epoch;
    if (epoch == 0) {
        if (member || group().members().size() < settings_.max_size) return {};
        return Error(ErrorCode::group_max_size_reached,
                     fmt::format("The streams group has reached its maximum capacity of {} members.",
                                 settings_.max_size));
    }

    if (!member) {
        return Error(ErrorCode::unknown_member_id,
                     fmt::format("Member {:.255} is not a member of group {:.255}.", request.member_id, id_));
    }
    if (epoch == streams_leave_epoch || epoch == member->epoch) return {};

    // The response with the new epoch was lost. That is safe if the member owns nothing that it must not.
    if (epoch == member->previous_epoch && owned && includes_tasks(member->assigned, *owned)) return {};
    return Error(
        ErrorCode::fenced_member_epoch,
        fmt::format("The streams group member has a {} member epoch ({}) than the one known by the group "
                    "coordinator ({}). The member must abandon all its partitions and rejoin.",
                    epoch > member->epoch ? "greater" : "smaller", epoch, member->epoch));
}

/// Makes `runtime_.configured` current for the group's topology, or in a new group for the request's.
base::Result<> StreamsSteps::configure(const StreamsHeartbeat& request) {
    std::shared_ptr<const StreamsTopology> topology = group().topology();
    // A member with an older topology may join. It gets the status STALE_TOPOLOGY.
    if (request.topology && (!topology || request.topology->epoch >= topology->epoch())) {
        wire::StreamsGroupTopologyValue value;
        value.epoch = request.topology->epoch;
        value.subtopologies = request.topology->subtopologies;
        auto offered = std::make_shared<const StreamsTopology>(std::move(value));
        if (!topology) {
            topology = std::move(offered);
        } else if (!same_fields(topology->record(), offered->record())) {
            return Error(
                ErrorCode::invalid_request,
                "Topology updates are not supported yet. Delete the group, or use a new application.id.");
        }
    }

    if (!topology) return Error(ErrorCode::fenced_member_epoch, "The group has no topology. Join it again.");
    if (topology == runtime_.configured_topology && topics_.version() == runtime_.configured_topics)
        return {};

    auto configured = configure_topology(*topology, topics_);
    if (!configured) return configured.error();

    runtime_.configured = std::move(*configured);
    runtime_.configured_topology = std::move(topology);
    runtime_.configured_topics = topics_.version();
    runtime_.endpoints.reset();
    return {};
}

/// Returns whether the member is new or its metadata has changed.
bool StreamsSteps::update_member(const Caller& caller, const StreamsHeartbeat& request) {
    const StreamsMember* known = group().member(request.member_id);
    auto metadata = known ? known->metadata : wire::StreamsGroupMemberMetadataValue();
    metadata.client_id = caller.client_id;
    metadata.client_host = caller.client_host;

    if (request.rack_id) metadata.rack_id = request.rack_id;
    if (request.rebalance_timeout_ms != -1) metadata.rebalance_timeout_ms = request.rebalance_timeout_ms;
    if (request.topology) metadata.topology_epoch = request.topology->epoch;
    if (request.process_id) metadata.process_id = *request.process_id;
    if (request.user_endpoint) metadata.user_endpoint = request.user_endpoint;
    if (request.client_tags) metadata.client_tags = *request.client_tags;

    if (known && same_fields(known->metadata, metadata)) return false;
    write(Entry<wire::StreamsGroupMemberMetadataValue>{request.member_id, std::move(metadata)});
    return true;
}

/// Bumps the group epoch if any input of the assignment has changed.
void StreamsSteps::update_epoch(bool members_changed) {
    wire::StreamsGroupMetadataValue value;
    value.epoch = group().epoch();
    value.metadata_hash = runtime_.configured.metadata_hash;
    if (!runtime_.configured.problem) value.validated_topology_epoch = group().topology()->epoch();

    auto& standbys = value.last_assignment_configs.emplace().emplace_back();
    standbys.key = "num.standby.replicas";
    standbys.value = std::to_string(settings_.standby_replicas);

    if (!members_changed && group().metadata() && same_fields(*group().metadata(), value)) return;
    ++value.epoch;
    write(Entry<wire::StreamsGroupMetadataValue>{{}, std::move(value)});
}

void StreamsSteps::remove(const std::string& member) {
    write(Entry<wire::StreamsGroupCurrentMemberAssignmentValue>{member, std::nullopt});
    write(Entry<wire::StreamsGroupTargetAssignmentMemberValue>{member, std::nullopt});
    write(Entry<wire::StreamsGroupMemberMetadataValue>{member, std::nullopt});
    auto value = group().metadata().value_or(wire::StreamsGroupMetadataValue());
    value.epoch = group().epoch() + 1;
    write(Entry<wire::StreamsGroupMetadataValue>{{}, std::move(value)});
}

/// Returns a status if the assignment is delayed. A later heartbeat then computes it.
std::optional<StreamsStatus> StreamsSteps::assign_if_due() {
    const auto delayed = [](std::string_view cause) {
        return streams_status(StreamsStatusCode::assignment_delayed,
                              fmt::format("Assignment delayed due to the configured {}.", cause));
    };

    if (now_.instant < runtime_.initial_delay_end) return delayed("initial rebalance delay");
    if (group().assignment_epoch() >= group().epoch()) return std::nullopt;

    // The wall clock of the previous coordinator may have been ahead.
    const std::int64_t elapsed = now_.wall - group().assigned_at();
    if (elapsed >= 0 && elapsed < settings_.assignment_interval_ms) return delayed("assignment interval");

    std::vector<TaskRange> ranges; // Empty while the topics have a problem, so that all tasks are revoked.
    for (const auto& [subtopology, count] : runtime_.configured.task_counts) {
        const bool stateful = !group().topology()->find(subtopology)->state_changelog_topics.empty();
        ranges.push_back({subtopology, count, stateful ? settings_.standby_replicas : 0});
    }

    std::vector<std::string> ids;
    std::vector<StreamThread> threads;
    for (const auto& [id, member] : group().members()) {
        ids.push_back(id);
        threads.push_back(
            {member.metadata.process_id, group().target(id) ? *group().target(id) : StreamsTasks()});
    }

    const std::vector<StreamsTasks> targets = assign_sticky(threads, ranges);
    for (std::size_t i = 0; i < ids.size(); ++i) {
        if (!group().target(ids[i]) || targets[i] != threads[i].before)
            write(target_record(ids[i], targets[i]));
    }

    wire::StreamsGroupTargetAssignmentMetadataValue value;
    value.assignment_epoch = group().epoch();
    value.assignment_timestamp = now_.wall;
    write(Entry<wire::StreamsGroupTargetAssignmentMetadataValue>{{}, std::move(value)});
    return std::nullopt;
}

std::vector<StreamsStatus> StreamsSteps::statuses(const StreamsMember& member,
                                                  std::optional<StreamsStatus> delay) const {
    std::vector<StreamsStatus> all;
    if (const std::int32_t current = group().topology()->epoch(); member.metadata.topology_epoch < current) {
        all.push_back(streams_status(
            StreamsStatusCode::stale_topology,
            fmt::format("The member's topology epoch {} is behind the group's topology epoch {}.",
                        member.metadata.topology_epoch, current)));
    }
    if (delay) all.push_back(std::move(*delay));
    if (runtime_.configured.problem) all.push_back(*runtime_.configured.problem);

    if (runtime_.shutdown_requester) {
        all.push_back(streams_status(StreamsStatusCode::shutdown_application,
                                     fmt::format("Streams group member {:.255} encountered a fatal error and "
                                                 "requested a shutdown for the entire application.",
                                                 *runtime_.shutdown_requester)));
    }
    return all;
}

/// Members only send the epoch back. It is a checksum, so that it stays valid when the coordinator moves.
const StreamsResponse& StreamsSteps::endpoints() {
    if (runtime_.endpoints) return *runtime_.endpoints;

    std::map<std::pair<std::string, std::uint16_t>, StreamsTasks> served;
    for (const auto& [id, member] : group().members()) {
        if (const auto& endpoint = member.metadata.user_endpoint)
            served[{endpoint->host, endpoint->port}].insert(member.assigned.begin(), member.assigned.end());
    }

    StreamsResponse& information = runtime_.endpoints.emplace();
    auto& rows = information.partitions_by_user_endpoint.emplace();
    for (const auto& [endpoint, tasks] : served) {
        auto& row = rows.emplace_back();
        std::tie(row.user_endpoint.host, row.user_endpoint.port) = endpoint;
        row.active_partitions = to_topic_partitions(group().partitions_of(tasks, TaskRole::active, topics_));
        row.standby_partitions =
            to_topic_partitions(group().partitions_of(tasks, TaskRole::standby, topics_));
    }

    if (!rows.empty()) {
        information.endpoint_information_epoch =
            static_cast<std::int32_t>(base::crc32c(wire::with_prefix(0, information, 0)) >> 1);
    }
    return information;
}

} // namespace groups
