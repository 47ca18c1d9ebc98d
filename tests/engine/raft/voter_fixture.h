#pragma once
// Voter 1 of three (by default), in epoch 5 and in any role. The test plays the other voters. The log has
// epoch 2 from offset 0 and epoch 4 from offset 4, and ends at 10. A leader has added its LeaderChange
// record, and a follower follows voter 2.

#include "kafka/raft/quorum.h"

#include <algorithm>

namespace test {

using namespace raft;
using namespace std::chrono_literals;
using kafka::ErrorCode;
using Event = QuorumEvent::Kind;

inline EndOffset end_at(int offset, int epoch) {
    return {Offset(offset), LeaderEpoch(epoch)};
}

struct VoterFixture {
    Instant now{100s};
    Quorum core;
    Ready ready;                 ///< The work that the last input caused.
    std::map<int, CallId> calls; ///< The last request to each voter.

    explicit VoterFixture(const Recovered& recovered, Settings settings = {})
        : core(with_voters(std::move(settings)), recovered, base::Rng(1), now) {
        take();
    }
    explicit VoterFixture(Role role, Settings settings = {})
        : VoterFixture(state_before(role), std::move(settings)) {
        if (core.role() != role) wake();
        for (int round = 0; round < 2 && core.role() != role; ++round)
            for (int from = 2; from <= (std::ssize(calls) + 1) / 2 + 1; ++from) vote_from(from, true);
    }
    static Settings with_voters(Settings settings) {
        settings.self = BrokerId(1);
        if (settings.voters.empty()) settings.voters = {BrokerId(1), BrokerId(2), BrokerId(3)};
        return settings;
    }
    static Recovered state_before(Role role) {
        QuorumState state{LeaderEpoch(role == Role::candidate || role == Role::leader ? 4 : 5)};
        if (role == Role::follower) state.leader = BrokerId(2);
        if (role == Role::resigned) state.leader = state.voted = BrokerId(1);
        return {state,
                {Offset(0), Offset(10), {{LeaderEpoch(2), Offset(0)}, {LeaderEpoch(4), Offset(4)}}, {}}};
    }

    const Ready& take() {
        ready =
            core.has_ready()
                ? core.take_ready()
                : Ready{.log_version = ready.log_version, .wake_at = ready.wake_at, .wake_by = ready.wake_by};
        for (const Call& call : ready.requests) calls[call.to.value] = call.id;
        core.check_invariants();
        return ready;
    }
    void tick_at(Instant time) {
        core.tick(now = time);
        take();
    }
    void wake() { tick_at(ready.wake_at > now ? ready.wake_at : now + 1ms); }
    /// Lets time pass, and ticks only when the voter has asked for it.
    void advance(Duration time) {
        const Instant until = now + time;
        while (ready.wake_at <= until && now < until) wake();
        now = until;
    }
    /// Returns how long the voter keeps its role without messages.
    Duration time_in_role() {
        const Instant since = now;
        for (const Role role = core.role(); core.role() == role && now < since + 10s;) wake();
        return now - since;
    }
    template <class Reply>
    Reply send(const Request& request) {
        core.request(now, 1, request);
        return std::get<Reply>(take().responses.at(0).response);
    }
    VoteResponse request_vote(int candidate, int epoch, EndOffset log, bool pre_vote = false, int voter = 1) {
        return send<VoteResponse>(
            VoteRequest{BrokerId(voter), BrokerId(candidate), LeaderEpoch(epoch), log, pre_vote});
    }
    FetchResponse fetch(int replica, EndOffset from, int epoch = 5) {
        return send<FetchResponse>(FetchRequest{BrokerId(replica), LeaderEpoch(epoch), from.end, from.epoch});
    }
    void respond(int from, const Response& response) {
        core.response(now, calls.at(from), response);
        take();
    }
    void vote_from(int from, bool granted) {
        respond(from, VoteResponse{.epoch = core.epoch(), .granted = granted});
    }
    void leader_responds(FetchResponse response) {
        response.leader = core.leader();
        response.epoch = core.epoch();
        respond(core.leader().value, response);
    }
    void fail(int to, Failure why = Failure::gone) {
        core.failed(now, calls.at(to), why);
        take();
    }
    void sync() {
        core.stored(now, core.log().end(), ready.log_version);
        take();
    }
    bool reported(Event kind) const { return std::ranges::count(ready.events, kind, &QuorumEvent::kind) > 0; }
};

} // namespace test
