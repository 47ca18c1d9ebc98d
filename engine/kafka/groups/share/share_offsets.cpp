// Admin operations on an empty share group: altering offsets, deleting offsets and deleting the group. Each
// writes a record of its intent, calls the share coordinator, and then records the result.
#include "kafka/groups/codes.h"
#include "kafka/groups/share/share_groups.h"

#include <algorithm>
#include <fmt/format.h>

namespace groups {

using base::Error;
using kafka::ErrorCode;

namespace {

template <class Row>
void set_row_error(Row& row, ErrorCode code) {
    row.error_code = to_wire(code);
    row.error_message = kafka::message(code);
}

std::vector<ShareCall::Partition> all_of(const Topics::Topic& topic) {
    std::vector<ShareCall::Partition> partitions;
    for (std::int32_t index = 0; index < topic.partitions; ++index)
        partitions.push_back({topic.id, index, -1});
    return partitions;
}

/// Returns the topic's partitions for which the share coordinator may still have state.
std::vector<ShareCall::Partition> partitions_to_delete(const ShareProgress& progress,
                                                       const Topics::Topic& topic) {
    const auto initialized = progress.initialized.find(topic.id);
    const auto init_requested = progress.init_requested.find(topic.id);
    if (initialized == progress.initialized.end() && init_requested == progress.init_requested.end())
        return progress.deleting.contains(topic.id) ? all_of(topic) : std::vector<ShareCall::Partition>();

    std::set<std::int32_t> indexes;
    if (initialized != progress.initialized.end()) indexes = initialized->second;
    if (init_requested != progress.init_requested.end())
        indexes.insert(init_requested->second.begin(), init_requested->second.end());

    std::vector<ShareCall::Partition> partitions;
    for (const std::int32_t index : indexes) partitions.push_back({topic.id, index, -1});
    return partitions;
}

/// An initialization can wait for the partition's leader, and would then overwrite a later change. Clients
/// retry after this error.
Error still_initializing() {
    return {ErrorCode::coordinator_load_in_progress,
            "An earlier change of the group's offsets is in progress."};
}

} // namespace

base::Result<> ShareGroups::check_empty(const std::string& group, const ShareGroup& state) {
    if (state.unwritten())
        return Error(ErrorCode::group_id_not_found, fmt::format("Share group {} not found.", group));
    if (!state.members().empty()) return Error(ErrorCode::non_empty_group);
    return {};
}

// ---- AlterShareGroupOffsets

void ShareGroups::alter_offsets(const Now& now, Token token,
                                const wire::AlterShareGroupOffsetsRequest& request) {
    using Response = wire::AlterShareGroupOffsetsResponse;
    const Requester requester{token, Response()};
    if (group_id_in_use_(request.group_id)) {
        return respond(requester, share_error<Response>(
                                      {ErrorCode::group_id_not_found,
                                       fmt::format("Group {} is not a share group.", request.group_id)}));
    }

    const auto run = [this, requester, request](Sessions& sessions,
                                                ShareSteps& steps) -> std::optional<CoordinatorResponse> {
        if (!steps.group().members().empty()) return share_error<Response>(Error(ErrorCode::non_empty_group));

        Response response;
        ShareCall call{0, true, request.group_id, steps.group().epoch(), {}};
        Partitions wanted;

        for (const auto& requested : request.topics) {
            const auto topic = topics_.find(requested.topic_name);
            auto& reply = response.responses.emplace_back();
            reply.topic_name = requested.topic_name;
            if (topic) reply.topic_id = topic->id;

            for (const auto& partition : requested.partitions) {
                auto& row = reply.partitions.emplace_back();
                row.partition_index = partition.partition_index;
                if (!topics_.has(requested.topic_name, partition.partition_index)) {
                    set_row_error(row, ErrorCode::unknown_topic_or_partition);
                } else if (wanted[topic->id].insert(partition.partition_index).second) {
                    call.partitions.push_back({topic->id, partition.partition_index, partition.start_offset});
                }
            }
        }

        if (call.partitions.empty()) return response;
        for (const auto& entry : call.partitions) {
            if (sessions.initializing[entry.topic].contains(entry.index))
                return share_error<Response>(still_initializing());
        }

        steps.request_init(wanted);
        for (const auto& entry : call.partitions) sessions.initializing[entry.topic].insert(entry.index);

        const auto then = [this, response, call](const Now& at, const Codes& codes,
                                                 const Requester& waiting) {
            Response reply = response;
            Partitions good, bad;
            for (std::size_t i = 0; i < call.partitions.size(); ++i) {
                const auto& target = call.partitions[i];
                (codes[i] == ErrorCode::none ? good : bad)[target.topic].insert(target.index);
                if (codes[i] == ErrorCode::none) continue;
                for (auto& topic : reply.responses) {
                    for (auto& row : topic.partitions) {
                        if (topic.topic_id == target.topic && row.partition_index == target.index)
                            set_row_error(row, codes[i]);
                    }
                }
            }

            const auto finish = [call, good, bad, reply](Sessions& current, ShareSteps& next) {
                for (const auto& entry : call.partitions)
                    current.initializing[entry.topic].erase(entry.index);
                next.mark_initialized(good);
                next.initialization_failed(bad);
                return std::optional<CoordinatorResponse>(reply);
            };

            submit(at, call.group, {.requester = waiting, .run = finish, .outlives_request = true});
        };

        sessions.calls.push_back({call, then, requester});
        return std::nullopt;
    };

    submit(now, request.group_id, {requester, run});
}

// ---- DeleteShareGroupOffsets

void ShareGroups::delete_offsets(const Now& now, Token token,
                                 const wire::DeleteShareGroupOffsetsRequest& request) {
    using Response = wire::DeleteShareGroupOffsetsResponse;
    const Requester requester{token, Response()};

    const auto run = [this, requester, request](Sessions& sessions,
                                                ShareSteps& steps) -> std::optional<CoordinatorResponse> {
        if (const auto checked = check_empty(request.group_id, steps.group()); !checked)
            return share_error<Response>(checked.error());
        for (const auto& requested : request.topics) {
            if (const auto topic = topics_.find(requested.topic_name);
                topic && !sessions.initializing[topic->id].empty())
                return share_error<Response>(still_initializing());
        }

        Response response;
        ShareCall call{0, false, request.group_id, steps.group().epoch(), {}};
        for (const auto& requested : request.topics) {
            auto& row = response.responses.emplace_back();
            row.topic_name = requested.topic_name;

            const auto topic = topics_.find(requested.topic_name);
            if (!topic) {
                set_row_error(row, ErrorCode::unknown_topic_or_partition);
                continue;
            }

            const auto partitions = partitions_to_delete(steps.group().progress(), *topic);
            if (partitions.empty()) {
                set_row_error(row, ErrorCode::unknown_topic_or_partition);
                row.error_message = "There is no offset information to delete.";
                continue;
            }

            row.topic_id = topic->id;
            std::ranges::copy(partitions, std::back_inserter(call.partitions));
            steps.request_deletion(topic->id);
        }

        if (call.partitions.empty()) return response;

        const auto then = [this, response, call](const Now& at, const Codes& codes,
                                                 const Requester& waiting) {
            Response reply = response;
            for (std::size_t i = 0; i < codes.size(); ++i) {
                for (auto& row : reply.responses) {
                    if (codes[i] != ErrorCode::none && row.topic_id == call.partitions[i].topic)
                        set_row_error(row, codes[i]);
                }
            }
            submit(at, call.group, {waiting, [reply](Sessions&, ShareSteps& next) {
                                        for (const auto& row : reply.responses)
                                            if (row.error_code == 0) next.mark_deleted(row.topic_id);
                                        return std::optional<CoordinatorResponse>(reply);
                                    }});
        };

        sessions.calls.push_back({call, then, requester});
        return std::nullopt;
    };

    submit(now, request.group_id, {requester, run});
}

// ---- DeleteGroups

void ShareGroups::delete_group(const Now& now, Token token, const std::string& group) {
    const Requester requester{token, Deleted()};

    const auto run = [this, requester, group](Sessions& sessions,
                                              ShareSteps& steps) -> std::optional<CoordinatorResponse> {
        if (const auto checked = check_empty(group, steps.group()); !checked)
            return Deleted{checked.error().code};
        for (const auto& [topic, indexes] : sessions.initializing)
            if (!indexes.empty()) return Deleted{still_initializing().code};

        ShareCall call{0, false, group, steps.group().epoch(), {}};
        const ShareProgress progress = steps.group().progress();
        std::set<base::TopicId> topics = progress.deleting;
        for (const auto* known : {&progress.initialized, &progress.init_requested})
            for (const auto& [topic, indexes] : *known) topics.insert(topic);

        for (const base::TopicId& id : topics) {
            const auto topic = topics_.find(id);
            if (!topic) continue; // Its state was deleted with the topic.

            std::ranges::copy(partitions_to_delete(progress, *topic), std::back_inserter(call.partitions));
            steps.request_deletion(id);
        }

        if (call.partitions.empty()) {
            steps.write_tombstones();
            return Deleted{};
        }

        const auto then = [this, group](const Now& at, const Codes& codes, const Requester& waiting) {
            const auto failed = std::ranges::find_if(codes, [](ErrorCode c) { return c != ErrorCode::none; });
            if (failed != codes.end()) return respond(waiting, Deleted{*failed});
            write_tombstones(at, group, waiting);
        };

        sessions.calls.push_back({call, then, requester});
        return std::nullopt;
    };

    submit(now, group, {requester, run});
}

/// Writes the group's tombstones, unless a member has joined in the meantime.
void ShareGroups::write_tombstones(const Now& now, const std::string& group, const Requester& requester) {
    submit(now, group,
           {requester, [group](Sessions&, ShareSteps& steps) -> std::optional<CoordinatorResponse> {
                if (const auto checked = check_empty(group, steps.group()); !checked)
                    return Deleted{checked.error().code};
                steps.write_tombstones();
                return Deleted{};
            }});
}

} // namespace groups
