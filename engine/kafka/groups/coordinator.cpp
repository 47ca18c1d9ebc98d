#include "kafka/groups/coordinator.h"

#include "base/assert.h"
#include "base/planted.h"
#include "kafka/groups/codes.h"

#include <utility>

namespace groups {

using base::Instant;
using kafka::ErrorCode;

// ---- groups

Group* Coordinator::find(const std::string& id) {
    const auto found = groups_.find(id);
    return found == groups_.end() ? nullptr : found->second.get();
}

const Group* Coordinator::find(const std::string& id) const {
    const auto found = groups_.find(id);
    return found == groups_.end() ? nullptr : found->second.get();
}

Group& Coordinator::find_or_create(const std::string& id) {
    auto& slot = groups_[id];
    if (!slot) slot = std::make_unique<Group>(id);
    return *slot;
}

void Coordinator::drop_if_unused(const std::string& id) {
    if (const Group* group = find(id); group && group->is_unused()) groups_.erase(id);
}

// ---- the log

base::Result<> Coordinator::replay(base::Bytes key, std::optional<base::Bytes> value,
                                   std::optional<std::int64_t> producer) {
    auto parsed = parse_record(key, value);
    if (!parsed) return parsed.error();

    if (auto* offset = std::get_if<OffsetRecord>(&*parsed)) {
        Group& group = find_or_create(offset->key.group);
        if (offset->committed) {
            offset->committed->order = next_order_++;
            apply_offset(group, {offset->key.topic, offset->key.partition}, *offset->committed, producer);
        } else {
            group.forget_offset(offset->key.topic, offset->key.partition);
        }
        drop_if_unused(offset->key.group);
    } else if (const auto* of_consumers = std::get_if<ConsumerGroupRecord>(&*parsed)) {
        replay_consumers(*of_consumers);
    } else if (const auto* of_streams = std::get_if<StreamsGroupRecord>(&*parsed)) {
        replay_streams(*of_streams);
    } else if (const auto* record = std::get_if<GroupRecord>(&*parsed)) {
        Group& group = find_or_create(record->group);
        if (record->value) {
            group.consumers.reset();
            group.streams.reset();
            group.restore(*record->value);
        } else if (!group.consumers && !group.streams) {
            // The group's offsets have their own tombstones.
            auto fresh = std::make_unique<Group>(record->group);
            fresh->offsets = std::move(group.offsets);
            fresh->pending_txn_offsets = std::move(group.pending_txn_offsets);
            groups_[record->group] = std::move(fresh);
            drop_if_unused(record->group);
        }
    }

    return {};
}

void Coordinator::loaded(const Now& now) {
    next_offset_check_ = now.instant + settings_.retention_check;
    wake_by(next_offset_check_);

    for (auto& [id, group] : groups_) {
        mark_changed(id);
        for (auto& [member_id, member] : group->members()) extend_session(now, member);

        std::size_t members =
            group->consumers ? group->consumers->state.members().size() : group->members().size();
        if (group->streams) {
            members = group->streams->state.members().size();
            group->streams->watch(streams_context(now, *group));
            wake_by(group->streams->next_deadline());
        }
        if (members > 0) ready_.taken_over.push_back({id, static_cast<std::int32_t>(members)});

        if (group->members().size() > settings_.max_size) prepare(now, *group);
        if (!group->consumers) continue;
        group->consumers->watch(now, settings_);
        wake_by(group->consumers->next_deadline());
    }

    verify();
}

void Coordinator::append(std::vector<records::KeyValue> records, OnStored then) {
    const std::uint64_t id = next_append_++;
    ready_.append.push_back({id, std::move(records)});
    writing_.emplace(id, PendingWrite{std::move(then), std::nullopt, Instant::max()});
}

void Coordinator::append(const Now& now, std::vector<records::KeyValue> records, OnStored then,
                         OutgoingResponse answer) {
    append(std::move(records), std::move(then));
    if (RIPARIUM_PLANTED(commits_answered_early)) return ready_.responses.push_back(std::move(answer));
    PendingWrite& writing = writing_.rbegin()->second;
    writing.answer = std::move(answer);
    writing.deadline = now.instant + settings_.commit_timeout;
    wake_by(writing.deadline);
}

void Coordinator::stored(const Now& now, std::uint64_t id, ErrorCode code) {
    const auto node = writing_.extract(id);
    if (node.empty()) return;
    const PendingWrite& writing = node.mapped();
    if (writing.then) writing.then(now, code);
    if (writing.answer) respond(writing.answer->token, with_result(writing.answer->response, code));
    verify();
}

/// Times out pending responses. Their records may still be committed and take effect later.
void Coordinator::expire_pending_writes(const Now& now) {
    for (auto& [id, writing] : writing_) {
        if (writing.answer && writing.deadline <= now.instant) {
            respond(writing.answer->token,
                    with_result(std::move(writing.answer->response), ErrorCode::request_timed_out));
            writing.answer.reset();
        }
        if (writing.answer) wake_by(writing.deadline);
    }
}

// ---- time

void Coordinator::tick(const Now& now) {
    wake_at_ = Instant::max();
    expire_pending_writes(now);

    for (auto at = groups_.begin(); at != groups_.end();) {
        tick_group(now, *at->second);
        at = at->second->is_unused() ? groups_.erase(at) : std::next(at);
    }

    if (next_offset_check_ <= now.instant) {
        expire_offsets(now);
        next_offset_check_ = now.instant + settings_.retention_check;
    }
    wake_by(next_offset_check_);
    verify();
}

void Coordinator::resign() {
    for (auto& [id, writing] : writing_) {
        if (writing.on_resign) writing.on_resign();
        if (writing.answer) {
            respond(writing.answer->token,
                    with_result(std::move(writing.answer->response), ErrorCode::not_leader_or_follower));
        }
    }
    writing_.clear();

    for (auto& [id, group] : groups_) {
        if (group->consumers) refuse_all(*group->consumers, ErrorCode::not_coordinator);
        if (group->streams) group->streams->refuse_all(ready_, ErrorCode::not_coordinator);
        for (auto& [member_id, member] : group->members()) {
            if (member.join) {
                wire::JoinGroupResponse response;
                response.error_code = to_wire(ErrorCode::not_coordinator);
                response.member_id = member_id;
                respond_to_join(member, std::move(response));
            }
            if (member.sync)
                refuse_sync(*std::exchange(member.sync, std::nullopt), ErrorCode::not_coordinator);
        }
    }

    groups_.clear();
    wake_at_ = Instant::max();
}

void Coordinator::verify() const {
#ifdef RIPARIUM_INVARIANTS
    check_invariants();
#endif
}

void Coordinator::check_invariants() const {
    for (const auto& [id, group] : groups_) {
        group->check_invariants();
        for (const auto& [member_id, member] : group->members()) {
            RIPARIUM_ASSERT(!member.sync || group->state() == State::completing_rebalance,
                            "a SyncGroup is pending only in CompletingRebalance");
        }
    }
}

} // namespace groups
