#pragma once
// What a command that reaches the brokers declares beside its impact. AdminService accepts no command
// without them. Values only; any thread.

#include "base/error.h"
#include <optional>
#include <string>
#include <vector>

namespace api {

/// The ACL operations that a command needs on each type of resource, or null. Kafka's authorization errors do
/// not name them. Source: "Operations and Resources on Protocols" in Kafka's documentation.
struct Permissions {
    const char* topic = nullptr;
    const char* cluster = nullptr;
    const char* group = nullptr;
    const char* transactional_id = nullptr;

    /// Adds the needed permission to an authorization error. Other errors are unchanged.
    base::Error explain(const base::Error& error) const;
};

/// In order of priority.
enum class PollKind {
    metadata,
    focus, ///< The offsets and groups that SetPollingFocus has named.
    end_offsets,
    start_offsets,
    groups,
    log_dirs,
    stable_offsets,
    last_records,
    topic_configs,
    quorum,
    reassignments,
    eligible_leaders,
    broker_settings,
    acls,
    scram_users,
    quotas,
    transactions,
};

/// The polls of an external cluster that can show a command's effect.
struct Refresh {
    std::vector<PollKind> polls{};
    std::optional<std::string> topic_configs{}; ///< The topic whose configuration is outdated; empty for all.
    std::optional<std::string> group{};         ///< The group whose offsets are outdated.
};

} // namespace api
