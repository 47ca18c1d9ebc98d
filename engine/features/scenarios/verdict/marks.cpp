#include "features/scenarios/verdict/marks.h"

#include "features/scenarios/verdict/inputs.h"
#include "kafka/capture/rules.h"

#include <cmath>

namespace scenarios::judging {

namespace {

Text intervention_label(History::Intervention::Kind kind) {
    using enum History::Intervention::Kind;
    switch (kind) {
    case held_requests:
        return Text("Requests are held");
    case forced_rebalance:
        return Text("A rebalance is forced");
    case quota:
        return Text("A quota applies");
    case expired_credentials:
        return Text("Credentials expire");
    case added_partitions:
        return Text("Partitions are added");
    case deleted_records:
        return Text("Records are deleted");
    }
    return {};
}

Text kill_text(int number, std::optional<CrashStep::Moment> moment) {
    using enum CrashStep::Moment;
    if (moment == after_commit) return Text("Instance %1 is killed after a commit", number);
    if (moment == before_commit) return Text("Instance %1 is killed before a commit", number);
    if (moment == in_transaction) return Text("Instance %1 is killed in a transaction", number);
    if (moment == before_write) return Text("Instance %1 is killed before a write", number);
    return Text("Instance %1 is killed", number);
}

Text link_end_text(const std::string& az) {
    return az.empty() ? Text("the clients") : Text::verbatim("AZ " + az);
}

Text fault_label(const api::FaultRow& fault) {
    const api::NodeRef ref = fault.node.value_or(api::NodeRef());
    const Text node =
        ref.kind == api::NodeKind::broker ? Text("Broker %1", ref.id) : Text("Controller %1", ref.id);

    using enum api::FaultKind;
    switch (fault.kind) {
    case node_killed:
        return Text("%1 has crashed", node);
    case node_stopped:
        return Text("%1 is down", node);
    case node_frozen:
        return Text("%1 is frozen", node);
    case power_lost:
        return Text("%1 has lost power", node);
    case volume_lost:
        return Text("%1 has lost its volume", node);
    case disk_slow:
        return Text("%1 has a slow disk", node);
    case disk_full:
        return Text("%1 has a full disk", node);
    case az_cut:
        return Text("AZ %1 is cut off", fault.az);
    case link:
        if (fault.link.cut)
            return Text("The link from %1 to %2 is cut", link_end_text(fault.az), link_end_text(fault.to_az));
        return Text("The link from %1 to %2 is degraded", link_end_text(fault.az),
                    link_end_text(fault.to_az));
    case remote_store_slow:
        return Text("The remote store is slow");
    case remote_store_unavailable:
        return Text("The remote store is unavailable");
    case rule:
        return Text::verbatim(capture::describe_rule(fault.rule));
    }
    return {};
}

Text instance_event_text(const InstanceEvent& event) {
    const int number = event.instance + 1;

    using enum InstanceEvent::Kind;
    switch (event.kind) {
    case started:
        return Text("Instance %1 starts", number);
    case killed:
        return kill_text(number, event.moment);
    case terminated:
        return Text("Instance %1 gets SIGTERM", number);
    case stopped:
        return Text("Instance %1 has stopped", number);
    case frozen:
        return Text("Instance %1 is frozen", number);
    case thawed:
        return Text("Instance %1 wakes up", number);
    case exited:
        return Text("Instance %1 ends by itself", number);
    }
    return {};
}

/// Whether the opposite direction of a cut link is cut for the same period.
bool is_cut_both_ways(const Evidence& seen, const History::Fault& cut) {
    constexpr double tolerance_seconds = 0.5;
    const auto is_cut = [](const api::FaultRow& it) {
        return it.kind == api::FaultKind::link && it.link.cut;
    };
    if (!is_cut(cut.fault)) return false;

    return std::ranges::any_of(seen.history.faults, [&](const History::Fault& it) {
        return is_cut(it.fault) && it.fault.az == cut.fault.to_az && it.fault.to_az == cut.fault.az &&
               std::abs(it.start - cut.start) < tolerance_seconds &&
               std::abs(seen.period_of(it).end - seen.period_of(cut).end) < tolerance_seconds;
    });
}

std::vector<ChartMark> cluster_fault_marks(const Evidence& seen) {
    std::vector<ChartMark> marks;
    for (const History::Fault& it : seen.history.faults) {
        Text label = fault_label(it.fault);
        if (is_cut_both_ways(seen, it)) {
            if (it.fault.az > it.fault.to_az) continue;
            label = Text("The link between %1 and %2 is cut", link_end_text(it.fault.az),
                         link_end_text(it.fault.to_az));
        }
        marks.push_back({ChartMark::Kind::fault, label, it.start, it.end});
    }
    return marks;
}

/// An instance that still runs must take over, so a pause begins only when the scenario stops the last one.
std::vector<Period> forced_pauses(const History& history) {
    std::vector<Period> pauses;
    for (const History::Intervention& it : history.interventions)
        if (it.kind == History::Intervention::Kind::held_requests) pauses.push_back(it.period);

    std::set<int> running;
    for (int instance = 0; instance < history.application.instances; ++instance) running.insert(instance);

    using enum InstanceEvent::Kind;
    std::optional<double> all_down_since;
    for (const InstanceEvent& event : history.instances) {
        if (event.kind == started || event.kind == thawed) {
            if (all_down_since) pauses.push_back({*all_down_since, event.time});
            all_down_since.reset();
            running.insert(event.instance);
        } else if (event.kind != terminated) {
            const bool was_last = running.erase(event.instance) > 0 && running.empty();
            if (was_last && event.kind != exited) all_down_since = event.time;
        }
    }

    if (all_down_since) pauses.push_back({*all_down_since, history.end});
    std::ranges::sort(pauses, {}, &Period::start);
    return pauses;
}

/// The length of a period outside the pauses, which are sorted by their start and can overlap.
double seconds_outside(Period period, const std::vector<Period>& pauses) {
    double seconds = period.length();
    double reached = period.start;
    for (const Period& pause : pauses) {
        const Period excused{std::max(reached, pause.start), std::min(period.end, pause.end)};
        if (excused.length() <= 0) continue;

        seconds -= excused.length();
        reached = excused.end;
    }
    return seconds;
}

} // namespace

std::optional<Stall> longest_stall(const Evidence& seen) {
    const Period steps = seen.history.steps;
    if (seen.work.empty() || !seen.history.gaps.empty() || steps.length() <= 0) return {};

    std::vector<double> times{steps.start};
    std::ranges::copy_if(seen.work, std::back_inserter(times), [&](double it) { return steps.contains(it); });
    times.push_back(steps.end);

    const std::vector<Period> pauses = forced_pauses(seen.history);
    Stall longest;
    for (std::size_t i = 1; i < times.size(); ++i) {
        const Period idle{times[i - 1], times[i]};
        const double seconds = seconds_outside(idle, pauses);
        if (seconds > longest.seconds) longest = {idle, seconds};
    }
    return longest;
}

std::vector<ChartMark> chart_marks(const Evidence& seen, const std::vector<CheckResult>& checks) {
    using enum ChartMark::Kind;
    const History& history = seen.history;
    std::vector<ChartMark> marks = cluster_fault_marks(seen);

    for (const History::Intervention& it : history.interventions)
        marks.push_back({fault, intervention_label(it.kind), it.period.start, it.period.end});
    for (const History::BadRecord& it : history.bad_records) {
        const char* kind = enum_names(it.kind).at(static_cast<std::size_t>(it.kind));
        marks.push_back({fault, Text("Bad record: %1", kind), it.time, it.time});
    }
    for (const InstanceEvent& it : history.instances) {
        if (it.time >= history.steps.start) {
            marks.push_back({fault, instance_event_text(it), it.time, it.time});
        }
    }

    for (const History::Rebalance& it : history.rebalances) {
        if (seen.groups.contains(it.event.group)) {
            marks.push_back({rebalance, Text("Group %1 rebalances", it.event.group),
                             std::max(0.0, start_of(it)), it.time});
        }
    }
    if (const auto idle = longest_stall(seen); idle && idle->seconds > 1)
        marks.push_back({stall, Text("Longest stall"), idle->period.start, idle->period.end});

    const bool has_lost_inputs = !classify_inputs(seen).lost.empty();
    for (const CheckResult& it : checks) {
        const bool is_loss = it.name == "no_loss" || (it.name == "delivery" && has_lost_inputs);
        if (is_loss && it.state == State::failed && it.time)
            marks.push_back({loss, Text("Records are lost"), *it.time, it.time});
    }

    std::ranges::stable_sort(marks, {}, &ChartMark::start);
    return marks;
}

} // namespace scenarios::judging
