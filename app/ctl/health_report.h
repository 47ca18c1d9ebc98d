#pragma once
// The part of `ripariumctl status` that the rows alone do not give: the applications, the best practices and
// the result of --check. Source: decision 0162.

#include "analysis/problems.h"
#include "app/ctl/blocking_session.h"
#include "planner/best_practices.h"

#include <boost/json/object.hpp>
#include <set>

namespace ctl {

struct HealthReport {
    std::vector<api::Problem> applications; ///< The problems of clients and groups.
    std::string applications_error;         ///< Why some may be missing.
    api::PracticeReport practices;
    std::set<std::string> failures;     ///< The names of what fails --check.
    std::string cluster_options;        ///< Select the same cluster in a suggested command.
    std::vector<std::string> local_azs; ///< Empty for an external cluster.
};

struct HealthOptions {
    std::optional<std::int32_t> recommended_partitions; ///< Per broker. It overrides the cluster's.
    std::int64_t commit_wait_ms = api::commit_wait_ms;
};

/// Blocks for api::CommitCheck::wait_ms() if a group seems stalled. REQUIRES: `cluster` has its rows.
HealthReport read_health(const Invocation& call, BlockingSession& cluster, const HealthOptions& options);

/// Adds the report to the result of status_text().
std::string with_health_report(std::string status, const HealthReport& report);
void add_health_json(boost::json::object& status, const HealthReport& report);

/// Returns "a, b, c and 7 more".
std::string first_names_text(const std::vector<std::string>& names);

} // namespace ctl
