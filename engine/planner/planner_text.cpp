#include "planner/planner_text.h"

#include "analysis/text/cluster_text.h"
#include "planner/plan_check.h"

namespace api {

namespace {

Description finding_description(const PracticeFinding& finding) {
    const int topics = static_cast<int>(finding.topics.size());
    const std::int32_t broker = finding.broker;
    const Text found = Text::number(finding.found), limit = Text::number(finding.limit);
    const auto comparison = [&](const Text& most, const Text& least) {
        return Text("Broker %1 has %2, and another has %3. Internal topics are not counted.", broker, most,
                    least);
    };

    switch (finding.practice) {
    case Practice::replication_factor:
        return {Text::plural(topics, "The replication factor is %1 in %n topic",
                             "The replication factor is %1 in %n topics", found),
                finding.is_problem ? Text("Partitions go offline whenever a broker restarts.")
                                   : Text("Only one copy is left while a broker restarts.")};

    case Practice::min_isr:
        return {Text::plural(topics, "Min ISR is not below the replication factor in %n topic",
                             "Min ISR is not below the replication factor in %n topics"),
                Text("Writes with acks=all fail whenever a broker restarts.")};

    case Practice::az_spread:
        return {Text::plural(topics, "All replicas of a partition are in one AZ in %n topic",
                             "All replicas of a partition are in one AZ in %n topics"),
                Text("The partition goes offline with that AZ.")};

    case Practice::az_min_isr:
        return {Text::plural(topics, "Too many replicas of a partition share an AZ in %n topic",
                             "Too many replicas of a partition share an AZ in %n topics"),
                Text("Writes with acks=all fail without that AZ.")};

    case Practice::az_count:
        return {
            Text::plural(finding.found, "The brokers are in only %n AZ", "The brokers are in only %n AZs"),
            Text("Use three AZs. On Amazon MSK, that needs a new cluster.")};

    case Practice::partitions_per_broker:
        return {Text("Broker %1 has too many partitions for its size", broker),
                Text("It has %1, including followers, and MSK recommends at most %2. Spread them over more "
                     "brokers, or use larger ones.",
                     found, limit)};

    case Practice::replica_balance:
        return {Text("Replicas are skewed"), comparison(found, limit)};
    case Practice::leader_balance:
        return {Text("Preferred leaders are skewed"), comparison(found, limit)};
    case Practice::disk_balance:
        return {Text("Disk usage is skewed"),
                comparison(Text::bytes(finding.found), Text::bytes(finding.limit))};

    case Practice::encryption:
        return {Text("This production cluster accepts plaintext connections"),
                Text("Enable TLS, and use it for this connection.")};

    case Practice::disk_space:
        break;
    }
    return {};
}

/// Metadata omits a dead broker once its last visible replica has left.
Placement::Broker listed_or_absent_broker(const Placement& placement, std::int32_t id) {
    if (const Placement::Broker* listed = placement.find_broker(id)) return *listed;

    Placement::Broker absent{.id = id, .is_live = false};
    for (const Placement::Broker& other : placement.brokers)
        if (other.hidden_replicas != 0) absent.hidden_replicas.reset();
    return absent;
}

} // namespace

Description practice_text(const PracticeFinding& finding) {
    const Description text = finding_description(finding);
    return {text.title, Text::join({first_names_text(finding.topics), text.detail}, " · ")};
}

Text unchecked_practice_text(Practice practice) {
    switch (practice) {
    case Practice::min_isr:
        return Text("min ISR (not read for every topic)");
    case Practice::az_spread:
        return Text("spread over AZs (a rack is unknown)");
    case Practice::partitions_per_broker:
        return Text("partitions per broker (the broker size is unknown)");
    case Practice::disk_space:
        return Text("disk space (not reported)");
    case Practice::disk_balance:
        return Text("skew of disk usage (a size is unknown)");
    default:
        return Text("skew (a broker is down, or replicas are moving or hidden)");
    }
}

Text survival_text(const Survival& survival) {
    if (survival.verdict == Survival::Verdict::yes) return {};
    if (survival.verdict == Survival::Verdict::unknown)
        return Text("The cluster does not report enough to tell.");

    const Text lost = survival.broker ? Text("broker %1", *survival.broker) : Text("AZ %1", survival.az);
    if (survival.loses_quorum) return Text("Without %1, the controllers lose their quorum.", lost);

    const int failed = static_cast<int>(survival.failed_partitions);
    return Text::plural(failed, "Without %1, writes with acks=all fail in %n partition.",
                        "Without %1, writes with acks=all fail in %n partitions.", lost);
}

std::vector<Text> cost_warnings(const PlanCost& cost) {
    if (!cost.obstacle.empty()) return {Text("Riparium will not run this plan. %1", cost.obstacle)};
    if (cost.is_throttle_too_low)
        return {Text("Producers write faster than this throttle, so the copy would never finish.")};
    return {};
}

Text remaining_work_text(const Placement& placement, const ClusterPlan& plan) {
    std::vector<Text> sentences;

    std::vector<std::string> left_out;
    for (const PartitionKey& key : plan.left_out) left_out.push_back(partition_text(key).english());
    if (!left_out.empty()) sentences.push_back(Text("Left out: %1.", first_names_text(left_out)));

    if (plan.drains_some_topics) return Text::join(sentences);

    for (const std::int32_t id : plan.drained_brokers) {
        const Placement::Broker broker = listed_or_absent_broker(placement, id);

        std::vector<std::string> held;
        for (const Placement::Partition& partition : placement.partitions) {
            if (contains(partition.replicas, broker.id)) {
                held.push_back(partition_text(partition.key).english());
            }
        }

        if (!held.empty()) {
            sentences.push_back(
                Text("Broker %1 is not empty: it has %2.", broker.id, first_names_text(held)));
        }
        if (const auto hidden = check_all_visible(broker)) sentences.push_back(refusal_text(*hidden));
    }

    return Text::join(sentences);
}

Text plan_state_text(const PlanProgress& progress) {
    switch (progress.state) {
    case PlanState::running:
        break;

    case PlanState::paused:
        return Text("Plan paused");
    case PlanState::interrupted:
        return Text("Plan interrupted");
    case PlanState::cancelling:
        return Text("Cancelling the plan");
    case PlanState::cancelled:
        return Text("Plan cancelled");
    case PlanState::completed:
        return Text("Plan completed");
    case PlanState::incomplete:
        return Text("Plan incomplete");
    case PlanState::failed:
        return Text("Plan failed");
    }

    if (progress.is_blocked) return Text("Plan blocked");
    if (progress.phase == PlanPhase::adding_brokers) return Text("Adding brokers");
    if (progress.phase == PlanPhase::removing_brokers) return Text("Removing brokers");
    return progress.phase == PlanPhase::electing_leaders ? Text("Electing leaders") : Text("Moving replicas");
}

std::vector<Text> plan_progress_texts(const PlanProgress& progress) {
    std::vector<Text> parts;
    if (progress.moves > 0) {
        parts.push_back(Text::plural(progress.moves, "%1 of %2 move done", "%1 of %2 moves done",
                                     Text::number(progress.moves_done), Text::number(progress.moves)));
    }
    if (progress.moves_skipped > 0) parts.push_back(Text("%1 skipped", Text::number(progress.moves_skipped)));

    if (progress.bytes > 0) {
        parts.push_back(
            Text("%1 of %2 copied", Text::bytes(progress.bytes_copied), Text::bytes(*progress.bytes)));
    }
    if (progress.remaining_ms)
        parts.push_back(Text("about %1 left", rough_duration_text(*progress.remaining_ms)));

    return parts;
}

Text plan_limits_text(const PlanProgress& progress) {
    const std::int64_t rate = progress.actual_throttle.value_or(progress.limits.throttle);
    const Text throttle = rate > 0    ? Text("%1/s", Text::bytes(rate))
                          : rate == 0 ? Text("no throttle")
                                      : Text("a throttle that Kafka hides");

    return Text::plural(progress.limits.moves_per_broker, "Per broker: %1, %n move at a time",
                        "Per broker: %1, %n moves at a time", throttle);
}

Text rough_duration_text(std::int64_t ms) {
    const std::int64_t step = ms > 120'000 ? 60'000 : ms > 20'000 ? 5'000 : 1'000;
    const std::int64_t steps = std::max<std::int64_t>(1, (ms + step - 1) / step);
    return Text::duration(steps * step);
}

} // namespace api
