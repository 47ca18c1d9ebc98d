// Handles incoming Vote, BeginQuorumEpoch and EndQuorumEpoch requests.
#include "kafka/raft/quorum.h"

#include "base/planted.h"

#include <algorithm>

namespace raft {

using kafka::ErrorCode;

void Quorum::request(Instant now, Token token, const Request& request) {
    advance_clock(now);
    if (const auto* wanted = std::get_if<FetchRequest>(&request))
        fetch(now, token, *wanted);
    else if (const auto* vote = std::get_if<VoteRequest>(&request))
        out_.responses.push_back({token, handle_request(now, *vote)});
    else if (const auto* begin = std::get_if<BeginQuorumEpochRequest>(&request))
        out_.responses.push_back({token, handle_request(now, *begin)});
    else
        out_.responses.push_back({token, handle_request(now, std::get<EndQuorumEpochRequest>(request))});
    poll(now);
}

void Quorum::forget(Token token) {
    std::erase_if(waiting_, [token](const WaitingFetch& fetch) { return fetch.token == token; });
    std::erase_if(out_.responses, [token](const OutgoingResponse& one) { return one.token == token; });
}

ErrorCode Quorum::check_vote(const VoteRequest& request) const {
    if (request.epoch < epoch_) return ErrorCode::fenced_leader_epoch;
    if (request.voter != base::no_broker && request.voter != settings_.self)
        return ErrorCode::invalid_voter_key;
    if (!is_voter(request.candidate) || request.candidate == settings_.self)
        return ErrorCode::inconsistent_voter_set;

    const bool future =
        request.pre_vote ? request.log.epoch > request.epoch : request.log.epoch >= request.epoch;
    if (request.log.end < Offset(0) || request.log.epoch < LeaderEpoch(0) || future)
        return ErrorCode::invalid_request;
    return ErrorCode::none;
}

bool Quorum::would_grant(const VoteRequest& request) const {
    const EndOffset ours = log_.last();
    const bool up_to_date = RIPARIUM_PLANTED(vote_without_log_check) || request.log.epoch > ours.epoch ||
                            (request.log.epoch == ours.epoch && request.log.end >= ours.end);

    if (request.pre_vote) {
        // A voter with a live leader rejects pre-votes, so an isolated voter cannot disrupt it (KIP-996).
        if (role_ == Role::leader || (role_ == Role::follower && leader_alive_)) return false;
        return up_to_date;
    }

    if (role_ == Role::follower || role_ == Role::leader || role_ == Role::resigned) return false;
    if (voted_ != base::no_broker && !RIPARIUM_PLANTED(vote_twice)) return voted_ == request.candidate;
    return leader_ == base::no_broker && up_to_date;
}

Response Quorum::handle_request(Instant now, const VoteRequest& request) {
    const ErrorCode error = check_vote(request);
    if (error != ErrorCode::none) return VoteResponse{error, leader_, epoch_, false};

    if (request.epoch > epoch_) become_unattached(now, request.epoch);
    const bool granted = would_grant(request);
    if (granted && !request.pre_vote && voted_ != request.candidate) {
        if (role_ != Role::unattached) become_unattached(now, epoch_);
        voted_ = request.candidate;
        election_deadline_ = now + settings_.election_timeout + random(settings_.election_timeout);
        add_event(Kind::voted, request.candidate);
    }

    if (!granted && request.pre_vote && now < unanimous_until_) {
        // This voter's log is more complete and the others cannot win without it, so it starts an election.
        if (role_ == Role::resigned) become_unattached(now, epoch_);
        if (role_ == Role::unattached) election_deadline_ = now;
        if (role_ == Role::follower) fetch_deadline_ = now;
    }

    return VoteResponse{ErrorCode::none, leader_, epoch_, granted};
}

Response Quorum::handle_request(Instant now, const BeginQuorumEpochRequest& request) {
    ErrorCode error = ErrorCode::none;
    if (request.epoch < epoch_)
        error = ErrorCode::fenced_leader_epoch;
    else if (request.voter != base::no_broker && request.voter != settings_.self)
        error = ErrorCode::invalid_voter_key;
    else if (!is_voter(request.leader))
        error = ErrorCode::inconsistent_voter_set;
    else if (request.leader == settings_.self ||
             (request.epoch == epoch_ && leader_ != base::no_broker && leader_ != request.leader))
        error = ErrorCode::invalid_request;

    if (error == ErrorCode::none) maybe_transition(now, request.epoch, request.leader);
    return BeginQuorumEpochResponse{error, leader_, epoch_};
}

Response Quorum::handle_request(Instant now, const EndQuorumEpochRequest& request) {
    ErrorCode error = ErrorCode::none;
    if (request.epoch < epoch_)
        error = ErrorCode::fenced_leader_epoch;
    else if (!is_voter(request.leader) || request.leader == settings_.self)
        error = ErrorCode::inconsistent_voter_set;
    if (error != ErrorCode::none) return EndQuorumEpochResponse{error, leader_, epoch_};

    maybe_transition(now, request.epoch, request.leader);
    if (role_ == Role::follower && leader_ == request.leader) {
        const auto place = std::ranges::find(request.successors, settings_.self);
        const auto before = place - request.successors.begin();
        Duration wait = settings_.election_timeout + random(settings_.election_timeout);
        if (place != request.successors.end())
            wait = settings_.election_timeout / 2 * std::min<Duration::rep>(before, 4);

        fetch_deadline_ = std::min(fetch_deadline_, now + wait);
        leader_alive_ = false; // The leader resigned, so grant its successor's pre-vote.
    }

    return EndQuorumEpochResponse{ErrorCode::none, leader_, epoch_};
}

} // namespace raft
