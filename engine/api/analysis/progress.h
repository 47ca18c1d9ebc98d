#pragma once
// The progress of consumer groups and load generators. Pure functions of the rows; any thread.

#include "api/rows/row_store.h"

namespace api {

/// The high watermark minus the committed offset, as in Kafka's tools; nullopt if the partition is unknown.
std::optional<std::int64_t> lag_of(const RowStore& rows, const GroupOffset& committed);
/// The sum over a group's offsets, or over those of one topic; nullopt if none of their partitions is known.
std::optional<std::int64_t> lag_of(const RowStore& rows, const std::vector<GroupOffset>& committed,
                                   std::string_view topic = {});

/// Returns a consumer's total lag in records, or nullopt if it has no assigned partitions.
std::optional<std::int64_t> lag_of(const RowStore& rows, const LoadGeneratorRow& generator);

/// Whether the load generator is running and has work to do, but made no progress in the last second.
bool is_stuck(const RowStore& rows, const LoadGeneratorRow& generator);

} // namespace api
