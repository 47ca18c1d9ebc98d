#include "analysis/problems.h"

#include "analysis/access.h"
#include "analysis/figures.h"
#include "analysis/log_dirs.h"
#include "analysis/text/access_text.h"
#include "api/rows/internal.h"

#include <algorithm>
#include <fmt/format.h>
#include <functional>
#include <set>
#include <tuple>

namespace api {
namespace {

/// MSK's best practices ask for action at this value of KafkaDataLogsDiskUsed.
constexpr double nearly_full_ratio = 0.85;
/// Below this, it is only a notice.
constexpr double urgently_full_ratio = 0.9;

/// Collects the partitions that are in one state.
class PartitionCollector {
public:
    explicit PartitionCollector(const Reach& reach) : reach_(reach) {}

    void add(const PartitionRow& row) {
        if (partitions_.named.size() < PartitionSet::max_named) partitions_.named.push_back(row.key);

        const auto in_sync = static_cast<std::int32_t>(row.isr.size());
        const auto replicas = static_cast<std::int32_t>(row.replicas.size());
        keep_if_equal(partitions_.in_sync, in_sync);
        keep_if_equal(partitions_.replicas, replicas);
        keep_if_equal(partitions_.needed, effective_min_isr(row));

        ++partitions_.count;
        partitions_.internal += is_internal_topic(row.key.topic);

        for (const std::int32_t id : row.replicas)
            if (!contains(row.adding, id) && is_missing(row, id)) missing_brokers_.insert(id);
    }
    /// Counts the brokers that hold the remaining in-sync replicas.
    void count_isr_brokers(const PartitionRow& row) {
        for (const std::int32_t id : row.isr) ++isr_count_by_broker_[id];
    }

    Problem problem(const RowStore& rows, ProblemKind kind, Severity severity) const {
        Problem result;
        result.kind = kind;
        result.severity = severity;
        result.partitions = partitions_;

        for (const std::int32_t id : missing_brokers_) {
            NodeDiagnosis cause = diagnose_node(rows, {NodeKind::broker, id});
            if (cause.condition == NodeCondition::none) {
                cause.condition =
                    disconnected_brokers_.contains(id) ? NodeCondition::apart : NodeCondition::behind;
                cause.since_ms.reset(); // That timestamp is when the broker came online.
            }
            result.causes.push_back(cause);
        }

        return result;
    }
    std::optional<NodeRef> broker_in_most_isrs() const {
        const auto busiest =
            std::max_element(isr_count_by_broker_.begin(), isr_count_by_broker_.end(),
                             [](const auto& a, const auto& b) { return a.second < b.second; });
        if (busiest == isr_count_by_broker_.end()) return std::nullopt;
        return NodeRef{NodeKind::broker, busiest->first};
    }

private:
    /// Whether the replica is outside the ISR, or inside it but unable to replicate.
    bool is_missing(const PartitionRow& row, std::int32_t id) {
        if (!reach_.online(id)) return true;
        if (id == row.leader) return !reach_.writes(id);
        const bool follows = row.leader < 0 || reach_.follows(id, row.leader);
        if (!follows) disconnected_brokers_.insert(id);
        return !follows || !contains(row.isr, id);
    }
    void keep_if_equal(std::optional<std::int32_t>& kept, std::optional<std::int32_t> value) const {
        if (partitions_.count == 0)
            kept = value;
        else if (kept != value)
            kept.reset();
    }

    const Reach& reach_;
    PartitionSet partitions_;
    std::set<std::int32_t> missing_brokers_;
    std::set<std::int32_t> disconnected_brokers_; ///< Missing because they cannot reach their leader.
    std::map<std::int32_t, std::int64_t> isr_count_by_broker_;
};

void add_network_problems(const RowStore& rows, std::vector<Problem>& problems) {
    std::set<std::string> cut;
    for (const auto& [name, az] : rows.azs) {
        const FaultRow* fault = find_az_isolation_fault(rows, name);
        if (!az.cut && !fault) continue;
        cut.insert(name);

        Problem result{.kind = ProblemKind::az_cut, .severity = Severity::bad, .az = name};
        if (fault) {
            result.fault = fault->key;
            result.since_ms = fault->since_ms;
        }
        problems.push_back(std::move(result));
    }

    for (const auto& [key, fault] : rows.faults) {
        if (fault.kind != FaultKind::link || cut.contains(fault.az) || cut.contains(fault.to_az)) continue;
        problems.push_back({.kind = ProblemKind::link_impaired,
                            .severity = fault.link.cut ? Severity::bad : Severity::info,
                            .az = fault.az,
                            .to_az = fault.to_az,
                            .link = fault.link,
                            .since_ms = fault.since_ms,
                            .fault = key});
    }
}

void add_node(const RowStore& rows, const NodeRef& node, ProblemKind kind, std::vector<Problem>& problems) {
    const NodeDiagnosis it = diagnose_node(rows, node);
    // An isolated AZ and a full disk are reported as separate problems.
    if (it.condition == NodeCondition::none || it.condition == NodeCondition::cut_off ||
        it.condition == NodeCondition::disk_full)
        return;

    problems.push_back({.kind = kind,
                        .severity = Severity::bad,
                        .node = node,
                        .condition = it.condition,
                        .reason = it.reason,
                        .session_ms = it.session_ms,
                        .since_ms = it.since_ms,
                        .fault = it.fault});
}

void add_disk_problems(const RowStore& rows, const NodeRef& node, DiskState state, const LogDirRow& log_dir,
                       std::vector<Problem>& problems) {
    const auto report = [&](ProblemKind kind, Severity severity, std::optional<FaultKind> cause) {
        Problem result{.kind = kind, .severity = severity, .node = node, .detail = log_dir.path};
        for (const auto& [key, fault] : rows.faults) {
            if (fault.node != node || fault.kind != cause) continue;
            result.fault = key;
            result.since_ms = fault.since_ms;
        }
        problems.push_back(std::move(result));
    };

    if (state == DiskState::full) return report(ProblemKind::disk_full, Severity::bad, FaultKind::disk_full);
    if (state == DiskState::slow) report(ProblemKind::disk_slow, Severity::info, FaultKind::disk_slow);

    const double used = volume_usage(log_dir);
    const Severity severity = used >= urgently_full_ratio ? Severity::warning : Severity::info;
    if (used >= nearly_full_ratio) report(ProblemKind::disk_nearly_full, severity, std::nullopt);
}

void add_nodes(const RowStore& rows, std::vector<Problem>& problems) {
    for (const auto& [key, row] : rows.brokers) {
        const NodeRef node{NodeKind::broker, key.id};
        add_node(rows, node, ProblemKind::broker_lost, problems);
        if (row.volume_full)
            problems.push_back({.kind = ProblemKind::volume_full, .severity = Severity::bad, .node = node});

        const LogDirRow fullest = std::ranges::max(log_dirs_of(row), {}, volume_usage);
        add_disk_problems(rows, node, row.disk, row.volume_full ? LogDirRow() : fullest, problems);
        for (const LogDirRow& log_dir : row.log_dirs) {
            if (log_dir.error.empty()) continue;
            problems.push_back({.kind = ProblemKind::log_dir_failed,
                                .severity = Severity::bad,
                                .node = node,
                                .detail = log_dir.path});
        }
    }

    for (const auto& [key, row] : rows.controllers) {
        const NodeRef node{NodeKind::controller, key.id};
        add_node(rows, node, ProblemKind::controller_lost, problems);
        add_disk_problems(rows, node, row.disk, {}, problems);
    }
}

void add_quorum_problems(const RowStore& rows, std::vector<Problem>& problems) {
    const Quorum quorum = quorum_of(rows);
    if (quorum.total == 0) return;

    const auto report = [&](ProblemKind kind, Severity severity) {
        problems.push_back(
            {.kind = kind, .severity = severity, .alive = quorum.alive, .total = quorum.total});
    };

    // A leader still considers itself active for a moment after it has lost the quorum.
    if (!quorum.active || !quorum.elects())
        report(ProblemKind::no_active_controller, Severity::bad);
    else if (quorum.total > 1 && quorum.alive == quorum.majority())
        report(ProblemKind::quorum_at_minimum, Severity::warning);
}

void add_partitions(const RowStore& rows, std::vector<Problem>& problems) {
    const Reach reach(rows);
    std::map<PartitionState, PartitionCollector> gathered;
    const auto in = [&](PartitionState state) -> PartitionCollector& {
        return gathered.try_emplace(state, reach).first->second;
    };

    for (const auto& [key, row] : rows.partitions) {
        const PartitionState state = state_of(row, reach);
        if (state == PartitionState::healthy) continue;
        in(state).add(row);

        if (state != PartitionState::at_min_isr) continue;
        in(state).count_isr_brokers(row);
        in(PartitionState::under_replicated).add(row);
    }

    const auto report = [&](PartitionState state, ProblemKind kind, Severity severity) {
        const auto at = gathered.find(state);
        if (at != gathered.end()) problems.push_back(at->second.problem(rows, kind, severity));
        return at == gathered.end() ? nullptr : &at->second;
    };

    report(PartitionState::offline, ProblemKind::partitions_offline, Severity::bad);
    report(PartitionState::under_min_isr, ProblemKind::writes_refused, Severity::bad);
    report(PartitionState::writes_wait, ProblemKind::writes_wait, Severity::bad);
    report(PartitionState::min_isr_unknown, ProblemKind::min_isr_unknown, Severity::warning);
    report(PartitionState::under_replicated, ProblemKind::under_replicated, Severity::warning);
    if (const PartitionCollector* edge =
            report(PartitionState::at_min_isr, ProblemKind::at_min_isr, Severity::warning))
        problems.back().node = edge->broker_in_most_isrs();
}

void add_losses(const RowStore& rows, ProblemKind kind, Severity severity, std::int64_t RecordLoss::* records,
                std::vector<Problem>& problems) {
    Problem result{.kind = kind, .severity = severity};
    for (const auto& [key, row] : rows.partitions) {
        const std::int64_t lost = row.lost.*records;
        if (lost == 0) continue;

        ++result.partitions.count;
        result.records += lost;
        result.since_ms = std::max(result.since_ms.value_or(0), row.lost.at_ms);
        result.losses.push_back({key, lost});
    }

    if (result.losses.empty()) return;

    std::ranges::stable_sort(result.losses, std::greater(), &PartitionLoss::records);
    if (result.losses.size() > PartitionSet::max_named) result.losses.resize(PartitionSet::max_named);
    for (const PartitionLoss& loss : result.losses) result.partitions.named.push_back(loss.key);

    problems.push_back(std::move(result));
}

/// Adds one problem that lists all partitions for which `is_affected_partition` is true.
template <class PartitionPredicate>
void add_matching_partitions(const RowStore& rows, ProblemKind kind, PartitionPredicate is_affected_partition,
                             std::vector<Problem>& problems) {
    Problem result{.kind = kind, .severity = Severity::bad};
    for (const auto& [key, row] : rows.partitions) {
        if (!std::invoke(is_affected_partition, row)) continue;
        if (++result.partitions.count <= static_cast<std::int64_t>(PartitionSet::max_named))
            result.partitions.named.push_back(key);
    }
    if (result.partitions.count > 0) problems.push_back(std::move(result));
}

/// Lists the partitions that report `error`, with the first one's message.
Problem remote_error_problem(const RowStore& rows, ProblemKind kind, Severity severity,
                             std::string RemoteLogState::* error) {
    Problem result{.kind = kind, .severity = severity};
    for (const auto& [key, row] : rows.partitions) {
        if (!row.remote || ((*row.remote).*error).empty()) continue;
        if (result.partitions.count++ == 0) result.detail = (*row.remote).*error;
        if (result.partitions.named.size() < PartitionSet::max_named) result.partitions.named.push_back(key);
    }
    return result;
}

void add_remote_store_problems(const RowStore& rows, std::vector<Problem>& problems) {
    Problem failing = remote_error_problem(rows, ProblemKind::remote_store_failing, Severity::warning,
                                           &RemoteLogState::store_error);
    for (const auto& [key, fault] : rows.faults) {
        if (fault.kind == FaultKind::remote_store_slow) {
            problems.push_back({.kind = ProblemKind::remote_store_slow,
                                .severity = Severity::info,
                                .since_ms = fault.since_ms,
                                .fault = key,
                                .total = fault.disk_delay_ms});
        }

        if (fault.kind != FaultKind::remote_store_unavailable) continue;
        failing.fault = key;
        failing.since_ms = fault.since_ms;
    }
    if (failing.fault || failing.partitions.count > 0) problems.push_back(std::move(failing));

    Problem damaged = remote_error_problem(rows, ProblemKind::remote_segment_damaged, Severity::bad,
                                           &RemoteLogState::segment_error);
    if (damaged.partitions.count > 0) problems.push_back(std::move(damaged));
}

void add_reassignment_problems(const RowStore& rows, std::vector<Problem>& problems) {
    std::map<StuckMove, PartitionSet> by_cause;
    for (const OngoingMove& move : ongoing_moves(rows)) {
        if (!move.stuck) continue;

        PartitionSet& partitions = by_cause[*move.stuck];
        ++partitions.count;
        partitions.internal += is_internal_topic(move.key.topic);
        if (partitions.named.size() < PartitionSet::max_named) partitions.named.push_back(move.key);
    }

    for (const auto& [stuck, partitions] : by_cause) {
        Problem problem{.kind = ProblemKind::reassignment_stuck,
                        .partitions = partitions,
                        .detail = stuck_text(stuck).english(),
                        .stuck = stuck};
        if (stuck.broker >= 0) problem.node = NodeRef{NodeKind::broker, stuck.broker};
        if (rows.brokers.contains({stuck.broker})) problem.fault = diagnose_node(rows, *problem.node).fault;
        problems.push_back(std::move(problem));
    }

    if (has_leftover_throttle(rows))
        problems.push_back({.kind = ProblemKind::throttle_left, .severity = Severity::info});

    const std::optional<PlanProgress>& plan = rows.cluster.plan;
    if (!plan) return;
    if (plan->is_blocked && by_cause.empty())
        problems.push_back({.kind = ProblemKind::plan_blocked, .detail = plan->detail});
    if (plan->state == PlanState::interrupted) problems.push_back({.kind = ProblemKind::plan_interrupted});
    if (is_unsuccessful(plan->state) && !plan->is_dismissed)
        problems.push_back({.kind = ProblemKind::plan_failed, .detail = plan->detail});
}

void add_certificates(const SecurityRow& security, std::vector<Problem>& problems) {
    for (const CertificateIssue& issue : security.certificate_issues) {
        Problem result{.kind = ProblemKind::certificate_expires, .severity = Severity::info};
        if (issue.kind == CertificateIssue::Kind::expired)
            result = {.kind = ProblemKind::certificate_expired, .severity = Severity::bad};
        if (issue.kind == CertificateIssue::Kind::wrong_address)
            result = {.kind = ProblemKind::certificate_misplaced};

        if (issue.broker) result.node = NodeRef{NodeKind::broker, *issue.broker};
        result.since_ms = issue.until_ms;
        problems.push_back(std::move(result));
    }
}

void add_restart_and_key_problems(const ClusterRow& cluster, std::vector<Problem>& problems) {
    if (!cluster.outdated.empty() && !cluster.maintenance) {
        problems.push_back(
            {.kind = ProblemKind::restart_due, .total = static_cast<std::int32_t>(cluster.outdated.size())});
    }

    if (!cluster.security.at_rest) return;
    for (const KeyRow& key : cluster.security.at_rest->keys) {
        if (key.use == KeyUse::disabled) {
            problems.push_back({.kind = ProblemKind::key_disabled,
                                .severity = Severity::info,
                                .total = static_cast<std::int32_t>(key.id)});
        }
    }
}

void add_access_problems(const ClusterRow& cluster, std::vector<Problem>& problems) {
    for (const AccessWarning& warning : access_of(cluster).warnings) {
        problems.push_back({.kind = ProblemKind::access_warning,
                            .detail = access_warning_text(warning).english(),
                            .access = warning});
    }
}

void add_unreadable_files(const ClusterRow& cluster, std::vector<Problem>& problems) {
    for (const std::string& message : cluster.unreadable_files)
        problems.push_back({.kind = ProblemKind::file_unreadable, .detail = message});
    if (!cluster.watch.newer_store.empty())
        problems.push_back({.kind = ProblemKind::file_unreadable, .detail = cluster.watch.newer_store});
}

void add_service_problems(const ServiceStatus& service, std::vector<Problem>& problems) {
    if (service.state == ServiceState::failed || service.state == ServiceState::not_installed) {
        problems.push_back(
            {.kind = ProblemKind::service_unavailable, .detail = service.problem, .service = service.id});
    }
    if (!service.failing_jobs.empty()) {
        problems.push_back({.kind = ProblemKind::service_jobs_failing,
                            .total = static_cast<std::int32_t>(service.failing_jobs.size()),
                            .service = service.id});
    }
}

/// Whether the node is down, or still catching up, only because a rolling restart has restarted it.
bool is_being_restarted(const RowStore& rows, const NodeRef& node) {
    if (!rows.cluster.maintenance || rows.cluster.maintenance->broker != node.id) return false;
    const NodeDiagnosis it = diagnose_node(rows, node);
    const bool rejoins = it.condition == NodeCondition::fenced && it.reason != StateReason::session_expired;
    return !it.fault &&
           (it.condition == NodeCondition::none || it.condition == NodeCondition::maintenance || rejoins);
}

/// Partitions that are offline or refuse writes are never planned: clients fail, whatever the reason.
bool is_planned(const RowStore& rows, const Problem& problem) {
    const auto restarts = [&](const NodeDiagnosis& it) {
        return it.condition != NodeCondition::apart && is_being_restarted(rows, it.node);
    };

    switch (problem.kind) {
    case ProblemKind::broker_lost:
    case ProblemKind::controller_lost:
        return is_being_restarted(rows, *problem.node);
    case ProblemKind::reassignment_stuck:
        return problem.stuck->cause == StuckCause::target_offline && is_being_restarted(rows, *problem.node);
    case ProblemKind::under_replicated:
    case ProblemKind::at_min_isr:
        return !problem.causes.empty() && std::ranges::all_of(problem.causes, restarts);
    case ProblemKind::no_active_controller:
    case ProblemKind::quorum_at_minimum: {
        const auto restarted = [&](const auto& it) {
            return is_being_restarted(rows, {NodeKind::controller, it.first.id});
        };
        const auto works = [&](const auto& it) {
            return restarted(it) ||
                   diagnose_node(rows, {NodeKind::controller, it.first.id}).condition == NodeCondition::none;
        };

        return std::ranges::any_of(rows.controllers, restarted) &&
               std::ranges::all_of(rows.controllers, works);
    }
    default:
        return false;
    }
}

Severity client_severity(const ClientHealth& health) {
    return health.state == ClientState::failing && !health.has_exited ? Severity::bad : Severity::warning;
}

/// Leaves out what differs between two runs of an application, such as times and brokers.
std::string failure_key(const ClientHealth& health) {
    std::string key =
        fmt::format("{} {} {}", static_cast<int>(health.cause), static_cast<int>(health.error), health.topic);
    if (const auto& denial = health.denial) {
        key += fmt::format(" {} {} {} {}", static_cast<int>(denial->cause), denial->principal, denial->api,
                           denial->resource ? denial->resource->name : "");
    }
    return key;
}

/// Lists the worst clients, and among equals those that have been unhealthy for longest.
void add_client_problems(std::span<const Client> clients, std::span<const StalledGroup> groups,
                         std::vector<Problem>& problems) {
    std::vector<const Client*> candidates;
    for (const Client& client : clients)
        if (client.health.state > ClientState::healthy) candidates.push_back(&client);
    std::ranges::stable_sort(candidates, std::greater(), [](const Client* it) {
        return std::tuple(!it->health.has_exited, it->health.state, !it->name.id.empty(),
                          -it->health.since_ms);
    });

    // The lag of a group is one problem, and so is an application that fails alike at every start. Its ID
    // alone does not tell, because many applications keep their library's default.
    std::set<std::string_view> listed_groups;
    std::set<std::pair<std::string_view, std::string>> listed_failures;
    for (const StalledGroup& group : groups) listed_groups.insert(group.id);

    std::vector<const Client*> unhealthy;
    for (const Client* client : candidates) {
        const ClientHealth& health = client->health;
        const bool is_new =
            health.group.empty()
                ? listed_failures.emplace(client->name.id, failure_key(health)).second || !health.has_exited
                : listed_groups.insert(health.group).second;
        if (is_new) unhealthy.push_back(client);
    }

    const std::size_t listed = std::min(unhealthy.size(), max_client_problems);
    for (const Client* client : std::span(unhealthy).first(listed)) {
        problems.push_back({.kind = ProblemKind::client_unhealthy,
                            .severity = client_severity(client->health),
                            .since_ms = client->health.since_ms,
                            .client = *client});
    }
    if (listed > 0) problems.back().total = static_cast<std::int32_t>(unhealthy.size() - listed);
}

Problem group_problem(ProblemKind kind, std::vector<StalledGroup> groups) {
    const std::size_t named = std::min(groups.size(), max_named_groups);
    Problem problem{.kind = kind,
                    .severity = kind == ProblemKind::groups_abandoned ? Severity::info : Severity::warning,
                    .total = static_cast<std::int32_t>(groups.size() - named)};

    std::ranges::stable_sort(groups, std::greater(), &StalledGroup::lag);
    groups.resize(named);
    problem.groups = std::move(groups);
    return problem;
}

void add_group_problems(std::span<const StalledGroup> groups, std::vector<Problem>& problems) {
    using enum StalledGroup::State;
    static const std::map<StalledGroup::State, ProblemKind> kinds{
        {stalled, ProblemKind::group_stalled},
        {out_of_range, ProblemKind::group_out_of_range},
        {stopped, ProblemKind::group_stopped},
        {unknown, ProblemKind::group_unknown},
        {abandoned, ProblemKind::groups_abandoned}};

    std::map<StalledGroup::State, std::vector<StalledGroup>> by_state;
    for (const StalledGroup& group : groups) by_state[group.state].push_back(group);

    for (const auto& [state, alike] : by_state) {
        if (state == abandoned || state == unknown || alike.size() > max_named_groups) {
            problems.push_back(group_problem(kinds.at(state), alike));
            continue;
        }
        for (const StalledGroup& group : alike) problems.push_back(group_problem(kinds.at(state), {group}));
    }
}

} // namespace

std::vector<Problem> problems_of(const RowStore& rows, std::span<const Client> clients,
                                 std::span<const StalledGroup> groups) {
    std::vector<Problem> problems;
    if (rows.cluster.state != ClusterState::running) return problems;

    add_client_problems(clients, groups, problems);
    add_group_problems(groups, problems);
    add_network_problems(rows, problems);
    add_nodes(rows, problems);
    add_quorum_problems(rows, problems);
    add_partitions(rows, problems);
    if (const auto hidden = hidden_replicas(rows); hidden != 0)
        problems.push_back({.kind = ProblemKind::replicas_hidden, .records = hidden.value_or(0)});

    add_remote_store_problems(rows, problems);
    add_losses(rows, ProblemKind::records_lost, Severity::warning, &RecordLoss::committed, problems);
    add_losses(rows, ProblemKind::records_truncated, Severity::info, &RecordLoss::uncommitted, problems);
    add_matching_partitions(rows, ProblemKind::coordinator_damaged, &PartitionRow::damaged, problems);
    add_matching_partitions(rows, ProblemKind::log_unreadable, &PartitionRow::unreadable, problems);

    const auto hangs = [&](const PartitionRow& row) {
        return row.last_stable_offset != row.high_watermark &&
               std::ranges::count(rows.cluster.hanging, std::pair(row.key.topic, row.key.partition)) > 0;
    };
    add_matching_partitions(rows, ProblemKind::hanging_transaction, hangs, problems);

    add_reassignment_problems(rows, problems);
    add_restart_and_key_problems(rows.cluster, problems);
    for (const ServiceStatus& service : rows.cluster.features.statuses())
        add_service_problems(service, problems);
    // Only a notice: the cluster is slow, but its health is not affected.
    if (const std::int32_t percent = rows.cluster.overload_percent; percent > 0) {
        problems.push_back(
            {.kind = ProblemKind::machine_overloaded, .severity = Severity::info, .total = percent});
    }
    add_certificates(rows.cluster.security, problems);
    add_access_problems(rows.cluster, problems);
    add_unreadable_files(rows.cluster, problems);

    for (Problem& problem : problems) {
        problem.planned = is_planned(rows, problem);
        if (problem.planned) problem.severity = Severity::info;
    }

    std::ranges::stable_sort(problems, {}, [](const Problem& it) {
        // A broker that is fenced without an injected fault is an effect of the controllers' state.
        const bool follows = it.condition == NodeCondition::fenced && !it.fault;
        return std::tuple(-static_cast<int>(it.severity), is_application_problem(it),
                          follows ? ProblemKind::quorum_at_minimum : it.kind);
    });
    return problems;
}

} // namespace api
