#pragma once
// The words for problems and their remedies. Pure; any thread.

#include "analysis/problems.h"
#include "analysis/what_if.h"
#include "api/text.h"

namespace api {

/// The next step for a problem: a link in the window, and a command in `ripariumctl status`.
enum class Remedy {
    undo_fault, ///< Submits LiftFault for Problem::fault.
    partitions, ///< Opens the Partitions page with a filter.
    what_if,    ///< Opens the what-if dialog for Problem::node.
    timeline,
    dismiss, ///< Submits DismissLosses.
    restart, ///< Restarts the nodes that still use an old configuration.
    keys,    ///< Opens the Encryption at rest tab.
    access,  ///< Opens the Access tab.
    certificates,
    transactions,
    cancel_moves, ///< Rolls back the reassignments that are stuck because of Problem::stuck.
    plan_throttle,
    resume_plan,
    cancel_plan,
    dismiss_plan,
    remove_throttle,
    service,      ///< Opens the page of Problem::service.
    grow_storage, ///< Opens the dialog that grows the storage of Problem::node.
    storage,      ///< Opens the Storage tab of the only affected topic, or else the Storage page.
    client,       ///< Selects Problem::client on the Clients page.
    denied,       ///< Opens the Denied tab.
    group,        ///< Opens the group that lags, or the list if there are several.
    create_topic, ///< Opens the dialog that creates the topic that Problem::client misses.
};

/// `now_ms` is the reference for times such as "12 s ago".
Description describe_problem(const Problem& problem, const ClusterRow& cluster, std::int64_t now_ms);
/// Without Remedy::undo_fault, which applies whenever Problem::fault is set.
std::vector<Remedy> remedies_for(const Problem& problem, const ClusterRow& cluster);

/// The nodes that still need a restart: "Broker 2, Broker 3".
Text outdated_text(const ClusterRow& cluster);
/// "goes offline", "refuses writes".
Text outcome_text(Outcome outcome);

} // namespace api
