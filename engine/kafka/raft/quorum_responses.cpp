// Sends requests to other voters and handles their responses, failures and timeouts.
#include "kafka/raft/quorum.h"

#include <algorithm>

namespace raft {

using kafka::ErrorCode;

void Quorum::call(Instant now, BrokerId to, Request request, Duration timeout) {
    const CallId id = next_call_++;
    Outstanding outstanding;
    outstanding.to = to;
    outstanding.kind = request.index();
    outstanding.deadline = now + timeout;
    calls_.emplace(id, outstanding);
    peers_.at(to).call = id;
    out_.requests.push_back({id, to, std::move(request)});
}

void Quorum::response(Instant now, CallId call, const Response& response) {
    advance_clock(now);

    const auto found = calls_.find(call);
    if (found != calls_.end() && found->second.kind == response.index()) {
        const Outstanding outstanding = found->second;
        calls_.erase(found);
        peers_.at(outstanding.to).call.reset();
        on_response(now, outstanding, response);
    }

    poll(now);
}

void Quorum::on_response(Instant now, const Outstanding& outstanding, const Response& response) {
    const auto [epoch, leader] =
        std::visit([](const auto& one) { return std::pair(one.epoch, one.leader); }, response);
    // After a change of role or epoch, the response is obsolete.
    if (maybe_transition(now, epoch, leader)) return;

    Peer& peer = peers_.at(outstanding.to);
    peer.next_call = now + settings_.retry_backoff;

    if (const auto* vote = std::get_if<VoteResponse>(&response)) {
        peer.vote = vote->granted && vote->error == ErrorCode::none;
    } else if (const auto* begun = std::get_if<BeginQuorumEpochResponse>(&response)) {
        peer.informed = begun->error == ErrorCode::none;
        peer.next_call = now + settings_.fetch_timeout / 2;
    } else if (std::holds_alternative<EndQuorumEpochResponse>(response)) {
        peer.informed = true;
    } else {
        on_fetched(now, std::get<FetchResponse>(response));
    }
}

bool Quorum::maybe_transition(Instant now, LeaderEpoch epoch, BrokerId leader) {
    const bool leader_known = is_voter(leader) && leader != settings_.self;
    if (epoch > epoch_) {
        leader_known ? become_follower(now, epoch, leader) : become_unattached(now, epoch);
        return true;
    }

    const bool looking = role_ == Role::unattached || role_ == Role::prospective || role_ == Role::candidate;
    if (epoch < epoch_ || !leader_known || leader_ != base::no_broker || !looking) return false;
    become_follower(now, epoch, leader);
    return true;
}

void Quorum::failed(Instant now, CallId call, Failure why) {
    advance_clock(now);
    fail_call(now, call, why);
    poll(now);
}

void Quorum::fail_call(Instant now, CallId call, Failure why) {
    const auto found = calls_.find(call);
    if (found == calls_.end()) return;

    const BrokerId to = found->second.to;
    calls_.erase(found);
    Peer& peer = peers_.at(to);
    peer.call.reset();
    peer.next_call = now + (role_ == Role::leader ? settings_.fetch_timeout / 2 : settings_.retry_backoff);

    if (role_ != Role::follower) return;
    if (why == Failure::timed_out) {
        next_fetch_ = now;
        return;
    }

    // One reset may affect only the connection. A second failure means that the leader's process has died, so
    // do not wait for the fetch timeout. The pre-vote checks whether the other voters agree.
    next_fetch_ = now + (connection_failures_ == 0 ? settings_.retry_backoff / 4 : settings_.retry_backoff);
    if (++connection_failures_ != 2) return;

    leader_alive_ = false;
    add_event(Kind::leader_gone, leader_);
    fetch_deadline_ = std::min(fetch_deadline_, now + random(settings_.election_timeout / 4));
}

void Quorum::expire_calls(Instant now) {
    for (auto it = calls_.begin(); it != calls_.end();) {
        const auto [id, call] = *it++;
        if (now >= call.deadline) fail_call(now, id, Failure::timed_out);
    }
}

} // namespace raft
