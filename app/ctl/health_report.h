#pragma once
// The part of `ripariumctl status` that the rows alone do not give: the applications, the best practices and
// the result of --check. Source: decision 0162.

#include "app/ctl/blocking_session.h"
#include "planner/health_check.h"

#include <boost/json/object.hpp>

namespace ctl {

struct HealthReport : api::HealthCheck {
    std::string cluster_options;        ///< Select the same cluster in a suggested command.
    std::vector<std::string> local_azs; ///< Empty for an external cluster.
};

struct HealthOptions {
    std::optional<std::int32_t> recommended_partitions; ///< Per broker. It overrides the cluster's.
    std::int64_t commit_wait_ms = api::commit_wait_ms;
};

/// Blocks for up to `commit_wait_ms` if a group seems stalled. REQUIRES: `cluster` has its rows.
HealthReport read_health(const Invocation& call, BlockingSession& cluster, const HealthOptions& options);

/// Watches the groups of `rows` for up to `commit_wait_ms`.
base::Result<std::vector<api::StalledGroup>> read_stalled_groups(BlockingSession& session, api::RowStore rows,
                                                                 std::span<const api::Client> clients,
                                                                 const HealthOptions& options);

/// The problems and the best practices, each with the commands that help.
std::string health_report_text(const HealthReport& report, const api::RowStore& rows);
void add_health_json(boost::json::object& status, const HealthReport& report, const api::RowStore& rows);

std::string problem_message(const api::Problem& problem, const api::RowStore& rows);

/// Selects the same cluster in a suggested command. It omits single client properties, which can hold a
/// password.
std::string cluster_options_of(const Invocation& call);

} // namespace ctl
