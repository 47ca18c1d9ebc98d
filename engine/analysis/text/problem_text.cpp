#include "analysis/text/problem_text.h"

#include "analysis/text/access_text.h"
#include "analysis/text/application_text.h"
#include "analysis/text/cluster_text.h"
#include "api/rows/layout.h"

namespace api {

namespace {

Text time_ago_text(const std::optional<std::int64_t>& since_ms, std::int64_t now_ms) {
    if (!since_ms) return {};

    const std::int64_t seconds = (now_ms - *since_ms) / 1000;
    if (seconds < 1) return Text("now");
    if (seconds < 60) return Text("%1 s ago", seconds);
    if (seconds < 3600) return Text("%1 min ago", seconds / 60);
    return seconds < 86'400 ? Text("%1 h ago", seconds / 3600) : Text("%1 d ago", seconds / 86'400);
}

Text causes_text(const std::vector<NodeDiagnosis>& causes, std::int64_t now_ms) {
    std::vector<Text> parts;
    for (const NodeDiagnosis& cause : causes) {
        if (parts.size() == 3) {
            parts.push_back(Text::verbatim("…"));
            break;
        }

        const bool dated = cause.condition != NodeCondition::behind && cause.since_ms;
        Text text = Text("broker %1 %2", cause.node.id, node_condition_label(cause.condition));
        if (dated) text = Text::join({text, time_ago_text(cause.since_ms, now_ms)});
        parts.push_back(text);
    }

    return Text::join(parts, ", ");
}

/// "orders-3", or "84 partitions".
Text partition_set_text(const PartitionSet& set) {
    return set.count == 1 ? partition_text(set.named.front()) : partition_count_text(set.count, set.internal);
}

Text node_title(const Problem& problem) {
    const Text node = node_text(*problem.node);
    switch (problem.condition) {
    case NodeCondition::killed:
        return Text("%1 was killed", node);
    case NodeCondition::stopped:
        return Text("%1 was stopped", node);
    case NodeCondition::frozen:
        return Text("%1 is frozen", node);
    case NodeCondition::power_lost:
        return Text("%1 lost power", node);
    case NodeCondition::volume_lost:
        return Text("%1 lost its volume", node);
    case NodeCondition::fenced:
        return Text("%1 is fenced", node);
    case NodeCondition::maintenance:
        return Text("%1 is down for maintenance", node);
    default:
        return Text("%1 is offline", node);
    }
}

Description describe_network_problem(const Problem& problem, std::int64_t now_ms) {
    Description out;
    const Text when = time_ago_text(problem.since_ms, now_ms);
    if (problem.kind == ProblemKind::az_cut) {
        out.title = Text("AZ %1 is cut off", problem.az);
        out.detail =
            when.empty() ? Text("unreachable from other AZs and from clients") : Text("injected %1", when);
        return out;
    }

    FaultRow fault;
    fault.kind = FaultKind::link;
    fault.az = problem.az;
    fault.to_az = problem.to_az;
    fault.link = problem.link;

    out.title = fault_message(fault);
    if (!when.empty()) out.detail = Text("injected %1", when);
    return out;
}

Description describe_node_problem(const Problem& problem, std::int64_t now_ms) {
    Description out;
    const Text when = time_ago_text(problem.since_ms, now_ms);
    const Text node = problem.node ? node_text(*problem.node) : Text();

    switch (problem.kind) {
    case ProblemKind::disk_full:
        out.title = Text("The disk of %1 is full", node);
        out.detail = Text("it rejects new records");
        break;

    case ProblemKind::log_dir_failed:
        out.title = Text("Log directory %1 of broker %2 is offline", problem.detail, problem.node->id);
        out.detail = Text("free or replace its disk, and restart the broker");
        break;

    case ProblemKind::disk_slow:
        out.title = Text("The disk of %1 is slow", node);
        break;

    default:
        out.title = node_title(problem);
        if (problem.condition != NodeCondition::fenced) break;
        out.detail =
            problem.fault ? Text("its disk is too slow") : reason_text(problem.reason, problem.session_ms);
        if (problem.node->kind == NodeKind::controller)
            out.detail = Text("its metadata log has failed; see the events for the cause");
        if (out.detail.empty())
            out.detail = Text("it cannot write, or its heartbeats do not reach the controller");
    }

    const Text origin = Text::join({problem.fault ? Text("injected") : Text(), when}, ", ");
    out.detail = Text::join({out.detail, origin}, " · ");
    return out;
}

Description describe_volume_problem(const Problem& problem, const ClusterRow& cluster) {
    Description out;
    const Text node = problem.node ? node_text(*problem.node) : Text();
    if (problem.kind == ProblemKind::volume_full) {
        out.title = Text("The volume of %1 is full", node);
        out.detail = Text("it refuses writes until its storage grows or retention frees space");
    } else {
        out.title = Text("The disk of %1 is nearly full or over capacity", node);
        out.detail =
            cluster.layout->enforce_volume_size || cluster.external
                ? Text("increase storage or reduce retention before the broker refuses writes")
                : Text(
                      "increase storage or reduce retention; unlike MSK, the broker keeps accepting records");
    }

    out.detail = Text::join({Text::verbatim(problem.detail), out.detail}, " · ");
    return out;
}

Description describe_remote_store_problem(const Problem& problem) {
    Description out;
    if (problem.kind == ProblemKind::remote_store_slow) {
        out.title = fault_message({.kind = FaultKind::remote_store_slow, .disk_delay_ms = problem.total});
        out.detail = Text("copies and reads of remote segments take longer");
    } else if (problem.kind == ProblemKind::remote_segment_damaged) {
        out.title =
            Text("A remote segment is missing or corrupt in %1", partition_set_text(problem.partitions));
        out.detail = Text("consumers are blocked there until you restore it or delete its records");
    } else {
        out.title = problem.fault
                        ? fault_message({.kind = FaultKind::remote_store_unavailable})
                        : Text("The remote store is failing for %1", partition_set_text(problem.partitions));
        out.detail =
            Text("writes continue and uncopied segments stay on the brokers, but remote reads can fail");
    }

    if (!problem.fault) out.detail = Text::join({out.detail, Text::verbatim(problem.detail)}, " · ");
    return out;
}

Description describe_quorum_problem(const Problem& problem) {
    Description out;
    if (problem.kind == ProblemKind::no_active_controller) {
        out.title = Text("No controller is active");
        out.detail =
            problem.alive * 2 > problem.total
                ? Text::plural(problem.total, "%1 of %2 controller is online and electing a leader",
                               "%1 of %2 controllers are online and electing a leader", problem.alive,
                               problem.total)
                : Text::plural(
                      problem.total,
                      "%1 of %2 controller is online. Leader elections and topic creation need a majority",
                      "%1 of %2 controllers are online. Leader elections and topic creation need a majority",
                      problem.alive, problem.total);
        return out;
    }

    out.title = Text("Losing one more controller would break the quorum");
    out.detail = Text::plural(problem.total, "%1 of %2 controller is online",
                              "%1 of %2 controllers are online", problem.alive, problem.total);
    return out;
}

Description describe_partition_problem(const Problem& problem, std::int64_t now_ms) {
    Description out;
    const PartitionSet& set = problem.partitions;
    const Text which = partition_set_text(set);
    const bool single = set.count == 1;
    const Text causes = causes_text(problem.causes, now_ms);

    std::vector<Text> detail;
    switch (problem.kind) {
    case ProblemKind::partitions_offline:
        out.title = single ? Text("%1 is offline", which) : Text("%1 are offline", which);
        detail.push_back(Text("cannot be written or read"));
        break;

    case ProblemKind::writes_refused:
        out.title = single ? Text("%1 refuses writes", which) : Text("%1 refuse writes", which);
        if (set.needed && set.in_sync && *set.in_sync >= *set.needed) {
            detail.push_back(Text("a disk or a volume is full"));
        } else if (set.needed && set.in_sync) {
            detail.push_back(Text("min.insync.replicas is %1, %2 in sync", *set.needed, *set.in_sync));
        } else {
            detail.push_back(Text("fewer replicas are in sync than min.insync.replicas"));
        }
        break;

    case ProblemKind::writes_wait:
        out.title = single ? Text("%1 has stalled writes", which) : Text("%1 have stalled writes", which);
        detail.push_back(Text("acks=all waits for every replica in the ISR, and one has stopped fetching"));
        break;

    case ProblemKind::min_isr_unknown:
        out.title = Text("%1 may refuse writes", which);
        detail.push_back(Text("min.insync.replicas has not been read"));
        break;

    case ProblemKind::under_replicated:
        if (set.in_sync && set.replicas) {
            out.title =
                single
                    ? Text::plural(*set.replicas, "%1 has %2 of %3 replica in sync",
                                   "%1 has %2 of %3 replicas in sync", which, *set.in_sync, *set.replicas)
                    : Text::plural(*set.replicas, "%1 have %2 of %3 replica in sync",
                                   "%1 have %2 of %3 replicas in sync", which, *set.in_sync, *set.replicas);
        } else {
            out.title = Text("%1 are under-replicated", which);
        }
        detail.push_back(set.needed ? Text("writes still accepted: min.insync.replicas is %1", *set.needed)
                                    : Text("writes still accepted"));
        break;

    default:
        out.title = Text("Losing one more broker would block writes");
        detail.push_back(single ? Text("%1 is at min ISR", which) : Text("%1 are at min ISR", which));
    }

    if (!causes.empty() && problem.kind != ProblemKind::at_min_isr) detail.insert(detail.begin(), causes);
    out.detail = Text::join(detail, " · ");
    return out;
}

Text record_count_text(std::int64_t n) {
    return Text::plural(n, "%1 record", "%1 records", Text::number(n));
}

Description describe_data_loss(const Problem& problem, std::int64_t now_ms) {
    Description out;
    constexpr std::size_t max_listed = 5;
    std::vector<Text> named;
    for (const PartitionLoss& loss : problem.losses) {
        if (named.size() == max_listed) break;
        named.push_back(Text("%1: %2", partition_text(loss.key), Text::number(loss.records)));
    }
    if (problem.partitions.count > std::ssize(named))
        named.push_back(Text("%1 more", partition_count_text(problem.partitions.count - std::ssize(named))));

    const Text records = record_count_text(problem.records);
    std::vector<Text> detail{Text("in %1", Text::join(named, ", "))};
    if (problem.kind == ProblemKind::records_lost) {
        out.title = problem.records == 1 ? Text("%1 was lost after acknowledgement", records)
                                         : Text("%1 were lost after acknowledgement", records);
        detail.push_back(Text("the new leader never had them, or lost them in a power failure"));
    } else {
        out.title = problem.records == 1 ? Text("%1 was truncated from a replica", records)
                                         : Text("%1 were truncated from replicas", records);
        detail.push_back(Text("the leader changed before they were replicated; they were not acknowledged to "
                              "acks=all producers"));
    }

    if (const Text when = time_ago_text(problem.since_ms, now_ms); !when.empty()) detail.push_back(when);
    out.detail = Text::join(detail, " · ");

    return out;
}

Description describe_certificate_problem(const Problem& problem) {
    Description out;
    const Text whose =
        problem.node ? Text("The certificate of broker %1", problem.node->id) : Text("The CA certificate");
    const Text when = Text::time(problem.since_ms.value_or(0));

    if (problem.kind == ProblemKind::certificate_misplaced) {
        out.title = Text("%1 was issued for another address", whose);
        out.detail = Text("clients that verify host names reject this broker");
    } else {
        out.title = problem.kind == ProblemKind::certificate_expired ? Text("%1 has expired", whose)
                                                                     : Text("%1 expires soon", whose);
        out.detail = Text("new TLS connections fail from %1", when);
    }

    return out;
}

Description describe_corrupt_log(const Problem& problem) {
    Description out;
    const Text which = partition_set_text(problem.partitions);
    out.title = problem.partitions.count == 1 ? Text("The log of %1 is corrupt", which)
                                              : Text("The logs of %1 are corrupt", which);
    out.detail =
        problem.kind == ProblemKind::log_unreadable
            ? Text("consumers are blocked at the corrupt batch until an intact replica becomes leader; see "
                   "the Log for the file name")
            : Text("its groups or transactions are unavailable until an intact replica becomes leader");

    return out;
}

Description describe_client_problem(const Problem& problem) {
    const ClientHealth& health = problem.client->health;
    const ClientHealthText text = client_health_text(health);
    const Text client = client_title(problem.client->name);
    const Text others = problem.total > 0 ? Text("More unhealthy clients: %1", problem.total) : Text();
    const Text detail = Text::join({text.remedy, others}, " · ");

    if (health.has_exited) return {Text("Client %1 has exited: %2", client, text.cause), detail};
    if (health.state == ClientState::failing)
        return {Text("Client %1 is failing: %2", client, text.cause), detail};
    return {Text("Client %1 is degraded: %2", client, text.cause), detail};
}

Description describe_group_problem(const Problem& problem) {
    const StalledGroup& first = problem.groups.front();
    const Description state = group_state_text(first.state);

    std::vector<std::string> names;
    if (problem.groups.size() == 1) {
        for (const PartitionKey& key : first.partitions) names.push_back(partition_text(key).english());
        if (first.state == StalledGroup::State::out_of_range) {
            return {Text("Group %1 is %2 in %3", short_name(first.id), state.title, first_names_text(names)),
                    state.detail};
        }
        return {Text("Group %1 is %2, with a lag of %3 in %4", short_name(first.id), state.title,
                     Text::number(first.lag), first_names_text(names)),
                state.detail};
    }

    for (const StalledGroup& group : problem.groups) names.push_back(group.id);
    return {Text("Groups %1 are %2", first_names_text(names, problem.total), state.title), state.detail};
}

Description describe_hidden_replicas(std::int64_t count) {
    if (count == 0) {
        return {Text("ACLs may hide topics"),
                Text("checking that needs the permission Describe on the cluster")};
    }

    return {Text::plural(count, "%n replica is not visible", "%n replicas are not visible"),
            Text("their health is unknown without the permission Describe on all topics")};
}

bool is_plan_cancelling(const ClusterRow& cluster) {
    return cluster.plan && cluster.plan->state == PlanState::cancelling;
}

Description describe_plan_problem(const Problem& problem, const ClusterRow& cluster) {
    const Text cause = Text::verbatim(problem.detail);
    switch (problem.kind) {
    case ProblemKind::plan_blocked:
        return {is_plan_cancelling(cluster) ? Text("The plan cannot be cancelled yet")
                                            : Text("The plan is waiting"),
                cause};

    case ProblemKind::plan_interrupted:
        return {Text("The plan was interrupted"),
                Text("No further move starts, and its throttle stays on the cluster")};

    case ProblemKind::plan_failed:
        if (cluster.plan && cluster.plan->state == PlanState::incomplete)
            return {Text("The last plan is incomplete"), cause};
        return {Text("The last plan failed"), cause};

    case ProblemKind::throttle_left:
        return {Text("A plan has left a replication throttle"),
                Text("it can slow down replicas that catch up")};

    default:
        return {Text("The reassignment of %1 is stuck", partition_set_text(problem.partitions)),
                Text("%1. %2", stuck_text(*problem.stuck), stuck_advice(*problem.stuck))};
    }
}

std::vector<Remedy> client_remedies(const ClientHealth& health) {
    if (health.misses_topic()) return {Remedy::create_topic, Remedy::client};
    if (health.denial) return {Remedy::client, Remedy::denied};
    if (!health.group.empty()) return {Remedy::client, Remedy::group};
    return {Remedy::client};
}

std::vector<Remedy> stuck_move_remedies(const StuckMove& stuck, const ClusterRow& cluster) {
    const bool is_slow =
        stuck.cause == StuckCause::throttle_too_low || stuck.cause == StuckCause::no_progress;

    std::vector<Remedy> remedies;
    if (is_slow && cluster.plan && !has_ended(cluster.plan->state)) remedies.push_back(Remedy::plan_throttle);
    if (stuck.can_cancel) remedies.push_back(Remedy::cancel_moves);
    return remedies;
}

} // namespace

Text outdated_text(const ClusterRow& cluster) {
    std::vector<Text> names;
    for (const NodeRef& node : cluster.outdated) names.push_back(node_text(node));
    return Text::join(names, ", ");
}

Text outcome_text(Outcome outcome) {
    switch (outcome) {
    case Outcome::offline:
        return Text("goes offline");
    case Outcome::writes_refused:
        return Text("refuses writes");
    case Outcome::stalled:
        return Text("writes stall");
    case Outcome::unknown:
        return Text("may refuse writes");
    case Outcome::leader_moves:
        return Text("safe, leader moves");
    case Outcome::loses_replica:
        return Text("safe, one replica fewer");
    case Outcome::untouched:
        return Text("unaffected");
    }
    return {};
}

Description describe_problem(const Problem& problem, const ClusterRow& cluster, std::int64_t now_ms) {
    using enum ProblemKind;
    const ServiceStatus service = cluster.features.status(problem.service);

    switch (problem.kind) {
    case client_unhealthy:
        return describe_client_problem(problem);
    case group_stalled:
    case group_out_of_range:
    case group_stopped:
    case group_unknown:
    case groups_abandoned:
        return describe_group_problem(problem);
    case az_cut:
    case link_impaired:
        return describe_network_problem(problem, now_ms);
    case broker_lost:
    case controller_lost:
    case disk_full:
    case log_dir_failed:
    case disk_slow:
        return describe_node_problem(problem, now_ms);
    case disk_nearly_full:
    case volume_full:
        return describe_volume_problem(problem, cluster);
    case remote_store_failing:
    case remote_store_slow:
    case remote_segment_damaged:
        return describe_remote_store_problem(problem);
    case no_active_controller:
    case quorum_at_minimum:
        return describe_quorum_problem(problem);
    case partitions_offline:
    case writes_refused:
    case writes_wait:
    case min_isr_unknown:
    case under_replicated:
    case at_min_isr:
        return describe_partition_problem(problem, now_ms);
    case records_lost:
    case records_truncated:
        return describe_data_loss(problem, now_ms);
    case log_unreadable:
    case coordinator_damaged:
        return describe_corrupt_log(problem);
    case certificate_expired:
    case certificate_misplaced:
    case certificate_expires:
        return describe_certificate_problem(problem);
    case reassignment_stuck:
    case plan_blocked:
    case plan_interrupted:
    case plan_failed:
    case throttle_left:
        return describe_plan_problem(problem, cluster);
    case replicas_hidden:
        return describe_hidden_replicas(problem.records);

    case hanging_transaction:
        return {
            Text("Hanging transaction in %1", partition_set_text(problem.partitions)),
            Text("no coordinator tracks it, and read_committed consumers are blocked until you abort it")};

    case restart_due:
        return {Text("A listener or configuration change is incomplete"),
                Text("restart pending: %1", outdated_text(cluster))};

    case service_unavailable:
        return {service.unavailable_title, Text::verbatim(service.problem)};
    case service_jobs_failing:
        return {service.failing_title, first_names_text(service.failing_jobs)};
    case file_unreadable:
        return {Text("A stored file cannot be read"), Text::verbatim(problem.detail)};
    case machine_overloaded:
        return {Text("The machine is overloaded"),
                Text("nodes waited for the CPU or the disk %1 % of the time, so requests and failure "
                     "detection are slower. Stop other programs or reduce the load.",
                     problem.total)};

    case access_warning:
        return access_warning_text(*problem.access);
    case key_disabled:
        return {Text("Key %1 is disabled", problem.total),
                Text("nodes with files encrypted by this key cannot restart")};
    }
    return {};
}

std::vector<Remedy> remedies_for(const Problem& problem, const ClusterRow& cluster) {
    using enum ProblemKind;
    if (problem.client) return client_remedies(problem.client->health);
    if (!problem.groups.empty()) return {Remedy::group};
    if (!problem.service.empty()) return {Remedy::service};
    if (problem.stuck) return stuck_move_remedies(*problem.stuck, cluster);

    switch (problem.kind) {
    case disk_nearly_full:
    case volume_full:
        if (cluster.external) return {};
        return {Remedy::grow_storage, Remedy::storage};
    case remote_store_failing:
    case remote_store_slow:
    case remote_segment_damaged:
        return {Remedy::storage};
    case at_min_isr:
        return {problem.node ? Remedy::what_if : Remedy::partitions};
    case records_lost:
    case records_truncated:
        return {Remedy::partitions, Remedy::dismiss};
    case certificate_expired:
    case certificate_misplaced:
    case certificate_expires:
        return {Remedy::certificates};
    case plan_blocked:
        if (is_plan_cancelling(cluster)) return {};
        return {Remedy::cancel_plan};
    case plan_interrupted:
        return {Remedy::resume_plan, Remedy::cancel_plan};
    case plan_failed:
        return {Remedy::dismiss_plan};
    case throttle_left:
        return {Remedy::remove_throttle};
    case hanging_transaction:
        return {Remedy::transactions};
    case restart_due:
        return {Remedy::restart};
    case access_warning:
        return {Remedy::access};
    case key_disabled:
        return {Remedy::keys};
    default:
        if (problem.partitions.count == 0) return {};
        return {Remedy::partitions};
    }
}

} // namespace api
