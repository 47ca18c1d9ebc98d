#pragma once
// The runtime state that consumer groups and streams groups have in common: the committed state, the timers
// of the members, and at most one change that is being written. Thread: the coordinator's.

#include "kafka/groups/draft.h"
#include "kafka/groups/types.h"

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace groups {

template <class GroupState, class Record, class Request>
struct MemberSessions {
    struct PendingRequest {
        Caller caller;
        Request request;
    };

    GroupState state;

    std::map<std::string, base::Instant> session_deadlines; ///< Session expiry by member id.
    /// Rebalance timeouts by member id: the time by which a member must revoke a part of its assignment or,
    /// with the classic protocol, send JoinGroup or SyncGroup.
    std::map<std::string, base::Instant> rebalance_deadlines;
    std::set<std::string> overdue;          ///< Members to remove.
    std::map<std::string, Cause> timed_out; ///< Timeout causes not yet added to the trace.

    std::optional<Draft<GroupState, Record>> draft; ///< The change that is being written.
    std::vector<OutgoingResponse> responses;        ///< Responses that wait for the draft.
    base::Instant response_deadline = base::Instant::max();
    std::deque<PendingRequest> waiting; ///< Requests queued behind the draft.

    bool busy() const { return draft || !waiting.empty(); }
    /// Whether the group has no members and no pending change.
    bool is_empty() const { return state.members().empty() && !busy(); }
    /// Whether the log has no record of the group, and will get none.
    bool is_unused() const { return !busy() && state.unwritten(); }

    base::Instant next_deadline() const {
        base::Instant next = draft ? response_deadline : base::Instant::max();
        for (const auto* times : {&session_deadlines, &rebalance_deadlines})
            for (const auto& [id, until] : *times) next = std::min(next, until);
        return next;
    }

    /// Does nothing for a member that is unknown or already overdue.
    void extend_session(const std::string& member, base::Instant until) {
        if (const auto session = session_deadlines.find(member); session != session_deadlines.end())
            session->second = until;
    }

    /// Moves the members whose timers have expired to `overdue`.
    void expire_timers(base::Instant now) {
        for (auto* times : {&session_deadlines, &rebalance_deadlines}) {
            std::erase_if(*times, [&](const auto& entry) {
                if (entry.second > now) return false;
                overdue.insert(entry.first);
                timed_out[entry.first] =
                    times == &session_deadlines ? Cause::session_timeout : Cause::rebalance_timeout;
                return true;
            });
        }
    }

    /// Makes `updated` the committed state. A member with a new revocation gets a new rebalance timeout.
    void commit(GroupState updated) {
        for (const auto& [id, previous] : state.members()) {
            if (const auto* member = updated.member(id); member && member->revoking != previous.revoking)
                rebalance_deadlines.erase(id);
        }
        state = std::move(updated);
        const auto gone = [this](const auto& entry) { return !state.member(entry.first); };
        std::erase_if(session_deadlines, gone);
        std::erase_if(rebalance_deadlines, gone);
        std::erase_if(overdue, [this](const std::string& id) { return !state.member(id); });
    }
};

} // namespace groups
