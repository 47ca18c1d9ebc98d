#include "features/scenarios/verdict/members.h"

#include "features/scenarios/verdict/client_library.h"

namespace scenarios::judging {

namespace {

using MemberStep = activity::Membership::Step;

/// A quota is no excuse, because consumers must survive the backlog that it causes.
bool is_forced(const Evidence& seen, Period period) {
    const auto changes_instance = [&](const InstanceEvent& it) {
        return it.time >= seen.history.steps.start && period.contains(it.time);
    };
    const auto intervenes = [&](const History::Intervention& it) {
        return it.kind != History::Intervention::Kind::quota && it.period.overlaps(period);
    };
    return period.end < seen.history.steps.start || first_of(seen.history.instances, changes_instance) ||
           first_of(seen.history.interventions, intervenes);
}

/// A member that joined before the scenario is known only from its commits.
const SeenAction* action_of_member(const Evidence& seen, const std::string& member, double until) {
    const auto has_id = [&](const auto& it) {
        return it->member == member && it.process() != 0 && it.time() <= until;
    };
    const SeenAction* commit = last_of(seen.commits, has_id);
    const SeenAction* other = last_of(seen.memberships, has_id);
    return !other || (commit && commit->time() > other->time()) ? commit : other;
}

/// KafkaJS, for one, sends no heartbeat while it waits for a throttled request.
bool is_long_throttled(const Evidence& seen, Period period) {
    return std::ranges::any_of(seen.history.requests, [&](const History::Request& it) {
        const Period throttle{it.handled_at, it.handled_at + it.throttle_ms / 1000.0};
        const double shared = std::min(throttle.end, period.end) - std::max(throttle.start, period.start);
        return shared > period.length() / 3;
    });
}

/// Some libraries leave their group when they are not polled (KIP-62). Java also sends a reason (KIP-800).
bool may_leave_for_poll_interval(const Membership& leave) {
    if (!leave->reason.empty()) return leave->reason.find("poll") != std::string::npos;
    return has_setting(library_of(leave.request->client), Setting::poll_interval);
}

/// Without a reason, the time since the last join must fit.
bool leaves_for_poll_interval(const Evidence& seen, const Membership& leave, double interval) {
    if (!may_leave_for_poll_interval(leave)) return false;
    if (!leave->reason.empty()) return true;

    // A client.id can hide the library. Those without a poll interval send at least this by default.
    constexpr double usual_rebalance_timeout = 30;
    if (library_of(leave.request->client) == Library::unknown && interval >= usual_rebalance_timeout)
        return false;

    const Membership* recent = seen.join_after(leave.process(), leave.time() - interval);
    return interval > 0 && interval < leave.time() && recent->time() > leave.time();
}

VanishedMember describe_vanished(const Evidence& seen, const SeenAction& action,
                                 const History::Rebalance& rebalance) {
    VanishedMember vanished{action, rebalance.event.group};
    const Fetch* fetch =
        last_of(seen.fetches, [&](const Fetch& it) { return it.process() == action.process(); });
    if (fetch && fetch->time() > action.time()) vanished.last_action = *fetch;

    std::set<std::int32_t> earlier_processes;
    for (const History::Request& it : seen.history.requests)
        if (it.received_at <= vanished.last_action.time()) earlier_processes.insert(it.client.process);
    const auto is_replacement = [&](const Membership& it) {
        return !earlier_processes.contains(it.process());
    };

    // A client can wait for minutes on a connection whose packets are dropped.
    const bool may_wait = !std::ranges::all_of(seen.history.faults, stops_broker);
    vanished.is_certain = !may_wait && !first_of(seen.memberships, is_replacement) &&
                          seen.history.end - vanished.last_action.time() > 2 * reaction_time;
    return vanished;
}

} // namespace

std::map<std::string, std::vector<double>> unforced_rebalances(const Evidence& seen) {
    std::map<std::string, std::vector<double>> times;
    for (const History::Rebalance& it : seen.history.rebalances) {
        if (seen.groups.contains(it.event.group) && !is_forced(seen, {start_of(it) - reaction_time, it.time}))
            times[it.event.group].push_back(it.time);
    }
    return times;
}

std::vector<Eviction> find_evictions(const Evidence& seen) {
    std::vector<Eviction> evictions;
    const auto add = [&](Cause cause, Period silence, const Membership& join) {
        const Period busy{silence.start - reaction_time, silence.end};
        if (is_forced(seen, busy) || seen.fault_in(busy)) return;

        // The cluster reports a session timeout when the rebalance ends, which can be after the join.
        const Period absence{silence.end, std::max(silence.end, join.time())};
        const bool is_throttled = cause == Cause::missed_heartbeats && is_long_throttled(seen, silence);
        evictions.push_back({{cause, silence.end, {}, !is_throttled}, absence, is_throttled});
    };

    for (const Membership& leave : seen.memberships) {
        const Membership* join =
            leave->step == MemberStep::leave ? seen.join_after(leave.process(), leave.time()) : nullptr;
        if (!join) continue;

        const double interval = join->body->rebalance_timeout_ms / 1000.0;
        if (leaves_for_poll_interval(seen, leave, interval))
            add(Cause::poll_interval_exceeded, {leave.time() - interval, leave.time()}, *join);
    }

    for (const History::Rebalance& rebalance : seen.history.rebalances) {
        for (const api::RebalanceParticipant& it : rebalance.event.members) {
            if (it.cause != api::GroupCause::session_timeout) continue;

            const Period silence{start_of(rebalance) - it.timeout_ms / 1000.0, rebalance.time};
            const SeenAction* action = action_of_member(seen, it.member, rebalance.time);
            if (!action) continue;

            const double last_seen = std::max(silence.start, action->time());
            if (const Membership* join = seen.join_after(action->process(), last_seen))
                add(Cause::missed_heartbeats, silence, *join);
        }
    }
    return evictions;
}

Diagnosis find_eviction_in(const Evidence& seen, Period period) {
    Diagnosis last;
    for (const Eviction& it : find_evictions(seen))
        if (!it.is_throttled && period.overlaps(it.absence) && it.time > last.time) last = it;
    return last;
}

Diagnosis find_fatal_eviction(const Evidence& seen, std::optional<int> instance, double time) {
    const Membership* leave = last_of(seen.memberships, [&](const Membership& it) {
        return it->step == MemberStep::leave && it.time() <= time &&
               (!instance || it.request->instance == instance);
    });
    if (!leave || !may_leave_for_poll_interval(*leave) || seen.join_after(leave->process(), leave->time()))
        return {};

    const Period busy{leave->time() - reaction_time, leave->time()};
    const InstanceEvent* end = seen.end_of(*leave);
    if ((end && end->time < time) || seen.fault_in(busy)) return {};
    if (!leave->body->reason.empty()) return {Cause::poll_interval_exceeded, leave->time()};

    // A consumer that is closed leaves too, but then its process does not go on working.
    constexpr double closing_time = 2;
    const Write* write =
        last_of(seen.writes, [&](const Write& it) { return it.process() == leave->process(); });
    const double last_work = write ? write->sent() : end ? end->time : 0;
    if (last_work < leave->time() + closing_time) return {};
    return likely(Cause::poll_interval_exceeded, leave->time());
}

std::optional<VanishedMember> find_vanished_member(const Evidence& seen) {
    constexpr double rejoin_time = 5;
    for (const History::Rebalance& rebalance : seen.history.rebalances) {
        for (const api::RebalanceParticipant& member : rebalance.event.members) {
            const SeenAction* action =
                member.stays ? nullptr : action_of_member(seen, member.member, rebalance.time);
            if (!action || seen.end_of(*action) || seen.join_after(action->process(), action->time()))
                continue;

            const Period silence{action->sent() - reaction_time, rebalance.time};
            const std::optional<int> instance = action->request->instance;
            if (seen.last_event(InstanceEvent::Kind::frozen, silence, instance) ||
                seen.last_event(InstanceEvent::Kind::thawed, silence, instance))
                continue;

            // The process of an unknown instance may be one that the scenario has ended.
            if (!instance && is_forced(seen, silence)) continue;

            const VanishedMember vanished = describe_vanished(seen, *action, rebalance);

            // A consumer may close itself when the input ends, but then it leaves its group.
            const bool has_expired = member.cause == api::GroupCause::session_timeout;
            const double end = has_expired ? seen.history.end : seen.history.steps.end;
            if (vanished.last_action.time() < end - rejoin_time) return vanished;
        }
    }
    return {};
}

const InstanceEvent* find_stop_without_leave(const Evidence& seen) {
    if (!seen.history.gaps.empty()) return nullptr;

    return first_of(seen.history.instances, [&](const InstanceEvent& stop) {
        if (stop.kind != InstanceEvent::Kind::terminated) return false;

        // During a fault, the coordinator may be out of reach.
        const InstanceEvent* end = first_of(seen.history.instances, [&](const InstanceEvent& it) {
            return it.instance == stop.instance && it.time > stop.time;
        });
        if (!end || seen.fault_in({stop.time - reaction_time, end->time})) return false;

        const Membership* join = last_of(seen.memberships, [&](const Membership& it) {
            return it->step == MemberStep::join && it.request->instance == stop.instance &&
                   it.sent() < stop.time;
        });
        if (!join || !join->succeeded() || seen.end_of(*join) != &stop) return false;
        if (!join->body->instance_id.empty() || library_of(join->request->client) == Library::kafka_streams)
            return false;

        return std::ranges::none_of(seen.memberships, [&](const Membership& it) {
            return it->step == MemberStep::leave && it.sent() > join->sent() &&
                   (it.process() == join->process() || it->member == join->body->member);
        });
    });
}

} // namespace scenarios::judging
