#pragma once
// Derives the problems of a running cluster from its rows. Causes and effects are values, which the GUI turns
// into messages with links. A healthy cluster has none. Pure; any thread.

#include "analysis/node_diagnosis.h"
#include "analysis/partition_state.h"
#include "analysis/reassignments.h"
#include "analysis/stalled_groups.h"
#include "api/commands/wire_commands.h"

#include <span>

namespace api {

enum class Severity { info, warning, bad };

/// In display order for equal severity: causes before effects. The comments name the members of Problem that
/// are set.
enum class ProblemKind {
    az_cut,                 ///< `az`
    link_impaired,          ///< `az` -> `to_az`: `link`
    broker_lost,            ///< `node`, `condition`, `since_ms`
    controller_lost,        ///< `node`, `condition`, `since_ms`
    no_active_controller,   ///< Metadata cannot change; `alive` of `total` controllers run.
    quorum_at_minimum,      ///< `alive` of `total` controllers run; one more failure loses the quorum.
    log_dir_failed,         ///< `node`; `detail` is the path.
    disk_full,              ///< `node`
    disk_nearly_full,       ///< `node`; `detail` is the path on an external broker.
    disk_slow,              ///< `node`
    volume_full,            ///< `node` has reached its enforced storage size.
    remote_store_failing,   ///< `partitions`, `detail`
    remote_store_slow,      ///< An injected delay of `total` milliseconds.
    remote_segment_damaged, ///< A remote segment is missing or corrupt: `partitions`, `detail`
    partitions_offline,     ///< `partitions`, `causes`
    writes_refused,         ///< Under min ISR, or a disk is full: `partitions`, `causes`
    writes_wait,            ///< An ISR member is not fetching: `partitions`, `causes`
    client_unhealthy,       ///< `client`, `since_ms`; `total` further clients are not listed.
    group_stalled,          ///< `groups`, largest lag first, and `total` more.
    group_out_of_range,     ///< Likewise.
    group_stopped,          ///< Likewise.
    group_unknown,          ///< Likewise.
    groups_abandoned,       ///< Likewise.
    replicas_hidden,        ///< ACLs hide `records` replicas, or an unknown number if that is 0.
    min_isr_unknown,        ///< Replicas are missing, and writes may be refused: `partitions`, `causes`
    under_replicated,       ///< Writes are still accepted: `partitions`, `causes`
    at_min_isr,             ///< `partitions`; losing `node` would reject writes.
    records_lost,           ///< Committed records: `partitions`, `losses`, `records`
    records_truncated,      ///< Uncommitted records were truncated: `partitions`, `losses`, `records`
    coordinator_damaged,    ///< The coordinator cannot load `partitions`, because their log is corrupt.
    log_unreadable,         ///< Consumers are blocked by unreadable data in `partitions`.
    hanging_transaction,    ///< read_committed consumers are blocked in `partitions`.
    reassignment_stuck,     ///< `partitions`, `stuck`, and `node` if the cause names a broker.
    plan_blocked,           ///< The plan waits, although no reassignment is stuck: `detail`
    plan_interrupted,       ///< No process runs the unfinished plan.
    plan_failed,            ///< Also if it is incomplete: `detail`
    throttle_left,          ///< See has_leftover_throttle().
    restart_due,            ///< A rolling change was interrupted; `total` nodes have the old settings.
    access_warning,         ///< `access`, `detail`
    key_disabled,           ///< A node with a file encrypted by key `total` could not restart.
    certificate_expired,    ///< Expired at `since_ms`: the certificate imported for `node`, or else the CA.
    certificate_misplaced,  ///< The certificate imported for `node` lacks the node's address.
    certificate_expires,    ///< Like certificate_expired, but in the near future.
    service_unavailable,    ///< `service` cannot run: `detail`
    service_jobs_failing,   ///< `total` jobs of `service`; see ServiceStatus::failing_jobs.
    file_unreadable,        ///< `detail`
    machine_overloaded,     ///< Nodes were delayed for `total` percent of the last seconds.
};

/// Partitions that share a problem.
struct PartitionSet {
    static constexpr std::size_t max_named = 20;
    std::int64_t count = 0;
    std::int64_t internal = 0;       ///< How many of them belong to internal topics.
    std::vector<PartitionKey> named; ///< The first `max_named` partitions.
    /// Each is set only if it is the same for all the partitions.
    std::optional<std::int32_t> in_sync, replicas, needed;
};

/// The number of records that one partition has lost.
struct PartitionLoss {
    PartitionKey key;
    std::int64_t records = 0;
    bool operator==(const PartitionLoss&) const = default;
};

struct Problem {
    ProblemKind kind{};
    Severity severity = Severity::warning;
    std::optional<NodeRef> node;
    std::string az;
    std::string to_az;
    LinkState link;
    NodeCondition condition = NodeCondition::none;
    StateReason reason = StateReason::unknown; ///< Set for a fenced broker.
    std::int32_t session_ms = 0;               ///< Set for session_expired.
    std::optional<std::int64_t> since_ms;
    std::optional<FaultKey> fault; ///< Lifting this fault fixes the problem.
    PartitionSet partitions;
    std::vector<NodeDiagnosis> causes; ///< The brokers of the missing replicas, sorted by ID.
    std::int32_t alive = 0;
    std::int32_t total = 0;
    std::int64_t records = 0;          ///< The total over all `partitions`.
    std::vector<PartitionLoss> losses; ///< Largest first; at most PartitionSet::max_named.
    std::string detail;                ///< The engine's error message.
    std::string service;               ///< A ServiceStatus::id.
    std::optional<Client> client;
    std::vector<StalledGroup> groups;
    std::optional<AccessWarning> access;
    std::optional<StuckMove> stuck;
    bool planned = false; ///< A rolling restart explains it, so it is only a notice.
};

inline constexpr std::size_t max_client_problems = 10;
/// More stalled groups than this share one problem, which names this many.
inline constexpr std::size_t max_named_groups = 5;

/// A notice is listed, but is not counted and fails no check.
inline bool is_notice(const Problem& problem) {
    return problem.severity == Severity::info;
}

/// Whether it is about a client, a group, a connector or a query, and not about the cluster.
inline bool is_application_problem(const Problem& problem) {
    return problem.client || !problem.groups.empty() || problem.kind == ProblemKind::service_jobs_failing;
}

/// Returns the most severe first, the cluster's before the applications', and causes before effects. Empty
/// unless the cluster is running.
std::vector<Problem> problems_of(const RowStore& rows, std::span<const Client> clients = {},
                                 std::span<const StalledGroup> groups = {});

} // namespace api
