#pragma once
// Converts rows and events to the JSON of `ripariumctl status` and `events`. Enums become strings and unknown
// values are omitted. Pure functions.

#include "analysis/problems.h"
#include "api/events/events.h"

#include <boost/json/object.hpp>

namespace local {

/// tests/data/cli_json.txt lists the keys. The ages of an external cluster's data are as of `now_ms`.
boost::json::object status_json(const api::RowStore& rows, bool lists_partitions, std::int64_t now_ms);
/// The members "plan", which is null without one, and "reassignments", which is null if they are unknown.
boost::json::object reassignments_json(const api::RowStore& rows);
boost::json::value problem_json(const api::Problem& problem);
boost::json::object partition_json(const api::PartitionRow& row, const api::Reach& reach);
/// {"time_ms":...,"event":"leader_changed","topic":"orders",...}
boost::json::object event_json(const api::Event& event);

/// Returns a folder or a URL. Empty if tiered storage is off.
std::string remote_store_location(const api::ClusterRow& row);
/// Returns names such as "orders-0".
std::vector<std::string> partition_names(const api::PartitionSet& partitions);

} // namespace local
