// The cost estimate for a cluster's measured traffic, as the Cost page and `ripariumctl aws cost` show it.
// Pure; any thread.
#pragma once

#include "api/commands/metric_commands.h"
#include "api/rows/row_store.h"
#include "aws/msk/cluster_info.h"
#include "aws/msk/cost.h"

namespace msk {

/// Changes to the cluster that the estimate assumes.
struct CostWhatIf {
    std::string instance_type;           ///< Empty for the current type.
    std::int64_t replication_factor = 0; ///< 0 for the current one.
    bool follower_fetching = false;
};

/// Returns the usage without traffic. `provisioned` is empty for a Serverless cluster. Fails on an unknown
/// instance type.
base::Result<Usage> usage_of(const std::optional<Provisioned>& provisioned, const api::RowStore& rows,
                             const CostWhatIf& what_if);

/// The metrics that cost_report() needs, for the `span_s` seconds up to the epoch second `until_s`.
std::vector<api::ReadSeries> traffic_queries(std::int64_t until_s, std::int32_t span_s);

/// Returns the response of riparium:GetCost. It has one member for each of compare_monthly_costs(), and
/// "tieredStorage" with the saving if a topic is tiered.
/// REQUIRES: one response, which may be empty, for each of traffic_queries().
base::JsonObject cost_report(Usage usage, const Rates& rates,
                             const std::vector<api::SeriesResponse>& responses, std::int64_t until_s);

/// Returns {"lines", "total"}. A missing rate or total is null.
base::JsonObject estimate_json(const std::vector<CostLine>& lines);

} // namespace msk
