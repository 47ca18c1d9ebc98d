// Committed offsets: OffsetCommit, OffsetFetch, deletion and expiry.
#include "base/planted.h"
#include "base/utf8.h"
#include "kafka/groups/codes.h"
#include "kafka/groups/coordinator.h"

#include <algorithm>
#include <set>
#include <utility>

namespace groups {

using kafka::ErrorCode;

namespace {

/// Kafka measures offset metadata as Java does, in UTF-16 code units.
bool is_longer(std::string_view text, std::size_t limit) {
    if (text.size() <= limit) return false;
    std::size_t units = 0;
    while (!text.empty() && units <= limit) units += base::take_utf8(text) > 0xffff ? 2U : 1U;
    return units > limit;
}

constexpr std::int16_t commit_with_epoch = 9; ///< The first version with member epochs and their errors.

/// Classic members and transactional producers understand only the classic protocol's errors.
ErrorCode stale_epoch_error(bool classic) {
    return classic ? ErrorCode::illegal_generation : ErrorCode::stale_member_epoch;
}

/// A member of a consumer or streams group, whose requests are fenced by its epoch.
struct EpochMember {
    std::int32_t epoch = 0;
    bool classic = false;
};

std::optional<EpochMember> epoch_member(const Group& group, const std::string& id) {
    if (const ConsumerMember* member = group.consumers ? group.consumers->state.member(id) : nullptr)
        return EpochMember{member->epoch, member->classic.has_value()};
    if (const StreamsMember* member = group.streams ? group.streams->state.member(id) : nullptr)
        return EpochMember{member->epoch};
    return std::nullopt;
}

/// A member with an epoch may use an older one, except for a partition assigned after that epoch.
ErrorCode check_partition(const wire::OffsetCommitRequest& request, const Group* group, const OffsetKey& key,
                          const Topics& topics) {
    const auto topic = topics.find(key.topic);
    if (!topic || key.partition < 0 || key.partition >= topic->partitions)
        return ErrorCode::unknown_topic_or_partition;

    const std::string& id = request.member_id;
    const std::int32_t epoch = request.generation_id_or_member_epoch;
    const auto member = group ? epoch_member(*group, id) : std::nullopt;
    if (!member || member->epoch == epoch) return ErrorCode::none;

    const auto since =
        group->streams ? group->streams->state.assignment_epoch_of(id, key.topic, key.partition)
                       : group->consumers->state.member(id)->assignment_epoch_of(topic->id, key.partition);
    return since && *since <= epoch ? ErrorCode::none : stale_epoch_error(member->classic);
}

std::vector<records::KeyValue> offset_tombstones(const Group& group, const std::vector<OffsetKey>& gone) {
    std::vector<records::KeyValue> records;
    for (const OffsetKey& key : gone)
        records.push_back(offset_tombstone(group.id(), key.topic, key.partition));
    return records;
}

bool is_expired(const Group& group, const std::string& topic, const CommittedOffset& committed,
                base::TimestampMs now, std::int64_t retention_ms) {
    if (committed.expires_at >= 0) return committed.expires_at <= now;

    base::TimestampMs since = committed.committed_at;
    if (group.consumers || group.streams) {
        if (group.subscribed_to(topic)) return false;
    } else if (group.protocol_type() && group.state() == State::empty) {
        // Retention starts when the last member leaves, not at the last commit (KIP-211).
        if (group.state_since() >= 0) since = std::max(since, group.state_since());
    } else if (group.state() != State::empty) {
        if (group.state() != State::stable || !group.is_consumer_type() || group.subscribed_to(topic))
            return false;
    }

    return now - since >= retention_ms;
}

std::vector<OffsetKey> expired_offsets(const Group& group, base::TimestampMs now, std::int64_t retention_ms) {
    std::vector<OffsetKey> gone;
    for (const auto& [topic, partitions] : group.offsets) {
        for (const auto& [index, committed] : partitions)
            if (is_expired(group, topic, committed, now, retention_ms)) gone.push_back({topic, index});
    }
    return gone;
}

} // namespace

// ---- OffsetCommit

ErrorCode Coordinator::check_commit(const Now& now, const Caller& caller,
                                    const wire::OffsetCommitRequest& request, Group* group,
                                    bool transactional) {
    const std::int32_t generation = request.generation_id_or_member_epoch;
    if (!group) {
        if (group_id_in_use_(request.group_id) && !transactional) return ErrorCode::group_id_not_found;
        if (generation < 0 && !group_id_in_use_(request.group_id)) return ErrorCode::none;
        const bool newer = !transactional && caller.version >= commit_with_epoch;
        return newer ? ErrorCode::group_id_not_found : ErrorCode::illegal_generation;
    }

    if (group->removing) return ErrorCode::coordinator_not_available;
    if (RIPARIUM_PLANTED(former_members_commit)) return ErrorCode::none;

    // The commit is from an admin client or from a consumer with manual assignment.
    if (generation < 0 && group->is_empty()) return ErrorCode::none;
    const bool anonymous = generation < 0 && request.member_id.empty() && !request.group_instance_id;
    if (anonymous && transactional) return ErrorCode::none; // The producer sent no group metadata.
    if (group->is_upgrading()) return ErrorCode::rebalance_in_progress;

    if (group->consumers || group->streams) {
        const auto member = epoch_member(*group, request.member_id);
        if (!member) return ErrorCode::unknown_member_id;
        const bool classic = transactional || member->classic;
        if (!classic && caller.version < commit_with_epoch) return ErrorCode::unsupported_version;
        return generation > member->epoch ? stale_epoch_error(classic) : ErrorCode::none;
    }

    const ErrorCode code =
        anonymous ? ErrorCode::unknown_member_id : group->check(request.member_id, request.group_instance_id);
    if (code != ErrorCode::none) return code;
    if (generation != group->generation()) return ErrorCode::illegal_generation;
    if (group->state() == State::completing_rebalance && !transactional)
        return ErrorCode::rebalance_in_progress;

    extend_session(now, *group->member(request.member_id));
    return ErrorCode::none;
}

void Coordinator::commit(const Now& now, const Caller& caller, const wire::OffsetCommitRequest& request,
                         std::optional<Producer> transaction) {
    Group* group = find(request.group_id);
    const ErrorCode refused = check_commit(now, caller, request, group, transaction.has_value());

    wire::OffsetCommitResponse response;
    std::vector<records::KeyValue> records;
    std::vector<std::pair<OffsetKey, CommittedOffset>> accepted;

    for (const auto& topic : request.topics) {
        auto& topic_response = response.topics.emplace_back();
        topic_response.name = topic.name;

        for (const auto& requested : topic.partitions) {
            auto& row = topic_response.partitions.emplace_back();
            row.partition_index = requested.partition_index;

            CommittedOffset committed{requested.committed_offset,
                                      requested.committed_leader_epoch,
                                      requested.committed_metadata.value_or(""),
                                      now.wall,
                                      -1,
                                      next_order_++};
            if (request.retention_time_ms >= 0) committed.expires_at = now.wall + request.retention_time_ms;

            ErrorCode code =
                check_partition(request, group, {topic.name, requested.partition_index}, topics_);
            if (code == ErrorCode::stale_member_epoch) code = stale_epoch_error(transaction.has_value());
            if (code != ErrorCode::unknown_topic_or_partition && refused != ErrorCode::none) code = refused;
            if (code == ErrorCode::none && is_longer(committed.metadata, settings_.max_offset_metadata))
                code = ErrorCode::offset_metadata_too_large;
            row.error_code = to_wire(code);
            if (code != ErrorCode::none) continue;

            records.push_back(
                offset_record(request.group_id, topic.name, requested.partition_index, committed));
            accepted.emplace_back(OffsetKey{topic.name, requested.partition_index}, std::move(committed));
        }
    }

    if (records.empty()) return respond(caller.token, std::move(response));

    ++find_or_create(request.group_id).writing;
    std::optional<std::int64_t> producer;
    if (transaction) producer = transaction->id;

    const auto then = [this, id = request.group_id, accepted = std::move(accepted),
                       producer](const Now&, ErrorCode code) {
        Group& current = find_or_create(id);
        mark_changed(id);
        --current.writing;

        std::vector<OffsetKey> orphaned; // Their topic was deleted while they were being written.
        if (code == ErrorCode::none) {
            for (const auto& [key, committed] : accepted) {
                apply_offset(current, key, committed, producer);
                if (!topics_.has(key.topic, key.partition)) orphaned.push_back(key);
            }
        }
        if (!orphaned.empty()) append(offset_tombstones(current, orphaned), forget(id, orphaned));
        drop_if_unused(id);
    };

    append(now, std::move(records), then, {caller.token, std::move(response)});
    ready_.append.back().transaction = transaction;
    verify();
}

/// The offset whose record is later in the log wins, even if an earlier one's transaction commits after it.
/// Compaction keeps that same record, so it does not change the result of a replay.
void Coordinator::apply_offset(Group& group, const OffsetKey& key, const CommittedOffset& committed,
                               std::optional<std::int64_t> producer) {
    auto& offsets = producer ? group.pending_txn_offsets[*producer] : group.offsets;
    CommittedOffset& slot = offsets[key.topic][key.partition];
    if (slot.order <= committed.order) slot = committed;
}

void Coordinator::transaction_ended(std::int64_t producer, bool committed) {
    for (auto at = groups_.begin(); at != groups_.end();) {
        Group& group = *at->second;
        if (auto ended = group.pending_txn_offsets.extract(producer); !ended.empty()) {
            mark_changed(group.id());
            group.lost_offsets |= !committed;
            if (committed || RIPARIUM_PLANTED(aborted_offsets_count)) {
                for (const auto& [topic, partitions] : ended.mapped()) {
                    for (const auto& [index, offset] : partitions)
                        apply_offset(group, {topic, index}, offset, std::nullopt);
                }
            }
        }

        at = group.is_unused() ? groups_.erase(at) : std::next(at);
    }
}

// ---- OffsetFetch

std::vector<wire::OffsetFetchResponse::OffsetFetchResponseTopics>
Coordinator::offsets(const std::string& group_id, const RequestedOffsets& topics, bool stable) const {
    std::vector<wire::OffsetFetchResponse::OffsetFetchResponseTopics> responses;
    static const Group empty_group{""};
    const Group* found = find(group_id);
    const Group& group = found ? *found : empty_group;

    const auto add = [&](auto& topic_response, std::int32_t index) {
        const auto topic = group.offsets.find(topic_response.name);
        const bool open = stable && group.in_transaction(topic_response.name, index);
        const bool known = !open && topic != group.offsets.end() && topic->second.contains(index);
        const CommittedOffset committed = known ? topic->second.at(index) : CommittedOffset();

        auto& row = topic_response.partitions.emplace_back();
        row.partition_index = index;
        row.committed_offset = committed.offset;
        row.committed_leader_epoch = committed.leader_epoch;
        row.metadata = committed.metadata;
        if (open) row.error_code = to_wire(ErrorCode::unstable_offset_commit);
    };

    if (topics) {
        for (const auto& requested : *topics) {
            auto& topic_response = responses.emplace_back();
            topic_response.name = requested.name;
            for (const std::int32_t index : requested.partition_indexes) add(topic_response, index);
        }
        return responses;
    }

    for (const auto& [topic, partitions] : group.offsets) {
        auto& topic_response = responses.emplace_back();
        topic_response.name = topic;
        for (const auto& [index, committed] : partitions) add(topic_response, index);
    }
    return responses;
}

ErrorCode Coordinator::check_offset_fetch(const std::string& id, const std::optional<std::string>& member_id,
                                          std::int32_t epoch) const {
    const Group* group = find(id);
    if (!group || (!group->consumers && !group->streams) || (!member_id && epoch < 0)) return ErrorCode::none;
    const auto member = epoch_member(*group, member_id.value_or(""));
    if (!member) return ErrorCode::unknown_member_id;
    return member->epoch == epoch ? ErrorCode::none : ErrorCode::stale_member_epoch;
}

// ---- deletion and expiry

Coordinator::OnStored Coordinator::forget(const std::string& group_id, std::vector<OffsetKey> gone) {
    return [this, group_id, gone = std::move(gone)](const Now&, ErrorCode code) {
        Group* group = find(group_id);
        if (!group || code != ErrorCode::none) return;
        mark_changed(group_id);
        for (const OffsetKey& key : gone) group->forget_offset(key.topic, key.partition);
        group->lost_offsets = true;
    };
}

Coordinator::OnStored Coordinator::forget_group(const std::string& group_id) {
    find_or_create(group_id).removing = true;
    return [this, group_id](const Now&, ErrorCode code) {
        Group* group = find(group_id);
        if (!group) return;
        mark_changed(group_id);
        group->removing = false;
        if (code == ErrorCode::none) groups_.erase(group_id);
    };
}

void Coordinator::delete_offsets(const Now& now, Token token, const wire::OffsetDeleteRequest& request) {
    const Group* group = find(request.group_id);
    wire::OffsetDeleteResponse response;
    ErrorCode code = ErrorCode::none;
    if (!group || group->removing)
        code = ErrorCode::group_id_not_found;
    else if (!group->is_empty() && !group->is_consumer_type())
        code = ErrorCode::non_empty_group;
    response.error_code = to_wire(code);
    if (code != ErrorCode::none) return respond(token, std::move(response));

    std::vector<OffsetKey> gone;
    for (const auto& topic : request.topics) {
        auto& topic_response = response.topics.emplace_back();
        topic_response.name = topic.name;
        const auto committed = group->offsets.find(topic.name);

        for (const auto& requested : topic.partitions) {
            auto& row = topic_response.partitions.emplace_back();
            row.partition_index = requested.partition_index;
            if (!topics_.has(topic.name, requested.partition_index))
                row.error_code = to_wire(ErrorCode::unknown_topic_or_partition);
            else if (group->subscribed_to(topic.name))
                row.error_code = to_wire(ErrorCode::group_subscribed_to_topic);
            else if (group->in_transaction(topic.name, requested.partition_index) ||
                     (committed != group->offsets.end() &&
                      committed->second.contains(requested.partition_index)))
                gone.push_back({topic.name, requested.partition_index});
        }
    }

    if (gone.empty()) return respond(token, std::move(response));
    auto records = offset_tombstones(*group, gone);
    append(now, std::move(records), forget(request.group_id, std::move(gone)), {token, std::move(response)});
}

void Coordinator::delete_group(const Now& now, Token token, const std::string& group_id) {
    const Group* group = find(group_id);
    if (!group || group->removing) return respond(token, Deleted{ErrorCode::group_id_not_found});
    if (!group->is_empty()) return respond(token, Deleted{ErrorCode::non_empty_group});
    // The tombstones would miss an offset that is still being written. Clients retry on this error.
    if (group->writing > 0) return respond(token, Deleted{ErrorCode::coordinator_load_in_progress});

    std::vector<OffsetKey> all;
    const auto collect = [&](const Group::Offsets& offsets) {
        for (const auto& [topic, partitions] : offsets)
            for (const auto& [index, committed] : partitions) all.push_back({topic, index});
    };
    collect(group->offsets);
    for (const auto& [producer, offsets] : group->pending_txn_offsets) collect(offsets);

    auto records = offset_tombstones(*group, all);
    std::ranges::move(group->tombstones(), std::back_inserter(records));
    append(now, std::move(records), forget_group(group_id), {token, Deleted{}});
}

void Coordinator::topic_deleted(const Now&, const std::string& topic) {
    for (const auto& [id, group] : groups_) {
        if (group->removing) continue;

        std::set<std::int32_t> partitions;
        const auto collect = [&](const Group::Offsets& offsets) {
            if (const auto found = offsets.find(topic); found != offsets.end())
                for (const auto& [index, committed] : found->second) partitions.insert(index);
        };
        collect(group->offsets);
        for (const auto& [producer, pending] : group->pending_txn_offsets) collect(pending);
        if (partitions.empty()) continue;

        std::vector<OffsetKey> gone;
        for (const std::int32_t index : partitions) gone.push_back({topic, index});
        auto records = offset_tombstones(*group, gone);
        append(std::move(records), forget(id, std::move(gone)));
    }
}

void Coordinator::expire_offsets(const Now& now) {
    for (const auto& [id, group] : groups_) {
        if (group->removing || group->writing > 0 || !group->pending_txn_offsets.empty())
            continue; // Retry later.

        std::vector<OffsetKey> gone;
        if (settings_.restored_ms == 0 || now.wall - settings_.restored_ms >= settings_.offsets_retention_ms)
            gone = expired_offsets(*group, now.wall, settings_.offsets_retention_ms);
        std::size_t kept = 0;
        for (const auto& [topic, partitions] : group->offsets) kept += partitions.size();

        auto records = offset_tombstones(*group, gone);
        if (kept == gone.size() && group->is_empty() && group->pending_members.empty()) {
            std::ranges::move(group->tombstones(), std::back_inserter(records));
            append(std::move(records), forget_group(id));
        } else if (!gone.empty()) {
            append(std::move(records), forget(id, std::move(gone)));
        }
    }
}

} // namespace groups
