#pragma once
// Decides which layout to start by comparing the document, the previous layout, the broker folders and the
// metadata log. Brokers that hold replicas are kept, the user's edits to the document are applied, and every
// inconsistency is reported. Pure functions.

#include "api/rows/findings.h"
#include "api/rows/layout.h"

#include <map>
#include <optional>
#include <set>

namespace local {

/// What the metadata log records for one broker.
struct BrokerAssignment {
    std::string az; ///< The registered rack; empty if unknown.
    std::int64_t replicas = 0;
};
using Assignments = std::map<std::int32_t, BrokerAssignment>; ///< by broker

struct ReconcileInputs {
    api::ClusterLayout document;                         ///< The current document, or else the preset.
    std::optional<api::ClusterLayout> previous_document; ///< The document at the previous run.
    std::optional<api::ClusterLayout> previous_layout;   ///< The previous layout; unset if never started.
    std::set<std::int32_t> folders;                      ///< The brokers that have a folder.
    Assignments assigned;
    std::set<std::string> added_keys; ///< See LayoutEdit.
};

struct ReconcileResult {
    api::ClusterLayout layout; ///< The layout to start.
    std::vector<api::Finding> findings;
};
/// Fails like apply_edit().
base::Result<ReconcileResult> reconcile(const ReconcileInputs& inputs);

/// Formats a finding for the log and the command line. The GUI has its own translated messages.
std::string finding_message(const api::Finding& finding);

} // namespace local
