#include "kafka/shares/share_sessions.h"

#include <limits>

namespace shares {

using kafka::ErrorCode;

std::vector<ShareSessions::Item*> ShareSessions::Session::rotated_items() {
    std::vector<Item*> turn;
    if (items.empty()) return turn;
    turn.reserve(items.size());
    const auto skipped = static_cast<std::size_t>(epoch) % items.size();
    const auto first = std::next(items.begin(), static_cast<std::ptrdiff_t>(skipped));
    for (auto at = first; at != items.end(); ++at) turn.push_back(&at->second);
    for (auto at = items.begin(); at != first; ++at) turn.push_back(&at->second);
    return turn;
}

ShareSessions::Session* ShareSessions::find(const Member& member) {
    const auto found = sessions_.find(member);
    return found == sessions_.end() ? nullptr : &found->second;
}

ErrorCode ShareSessions::continue_session(const Member& member, std::int32_t epoch, Session*& session) {
    session = find(member);
    if (!session) return ErrorCode::share_session_not_found;
    if (epoch == final_epoch) return ErrorCode::none;
    if (epoch != session->epoch) return ErrorCode::invalid_share_session_epoch;
    session->epoch = epoch == std::numeric_limits<std::int32_t>::max() ? 1 : epoch + 1;
    return ErrorCode::none;
}

ErrorCode ShareSessions::fetch(const Member& member, std::int32_t epoch, std::uint64_t connection,
                               const PartitionChanges& changes) {
    Session* session = nullptr;
    if (epoch == first_epoch) {
        if (changes.acknowledges) return ErrorCode::invalid_request;
        sessions_.erase(member);
        if (sessions_.size() >= max_sessions_) return ErrorCode::share_session_limit_reached;

        session = &sessions_[member];
        session->epoch = 1;
        session->connection = connection;
    } else if (const ErrorCode code = continue_session(member, epoch, session); code != ErrorCode::none) {
        return code;
    }

    if (epoch == final_epoch) return ErrorCode::none;
    for (const TopicPartition& key : changes.added) session->items.try_emplace(key, Item{key, true});
    for (const TopicPartition& key : changes.forgotten) session->items.erase(key);
    return ErrorCode::none;
}

ErrorCode ShareSessions::acknowledge(const Member& member, std::int32_t epoch) {
    if (epoch == first_epoch) return ErrorCode::invalid_share_session_epoch;
    Session* session = nullptr;
    return continue_session(member, epoch, session);
}

bool ShareSessions::has_group(const std::string& group) const {
    const auto first = sessions_.lower_bound({group, {}});
    return first != sessions_.end() && first->first.group == group;
}

std::vector<Member> ShareSessions::opened_on(std::uint64_t connection) const {
    std::vector<Member> members;
    for (const auto& [member, session] : sessions_)
        if (session.connection == connection) members.push_back(member);
    return members;
}

} // namespace shares
