#pragma once
// Looks up records' timestamps, to compute a group's time lag. Thread: the ClusterClient's.

#include "kafka/client/cluster_client.h"

#include <set>

namespace client {

/// A partition and an offset in it.
using RecordPlace = std::pair<ClusterClient::TopicPartition, std::int64_t>;
using RecordTimestamps = std::map<RecordPlace, std::optional<std::int64_t>>;

/// Returns the timestamp of the first committed record at or after each place, or nullopt if there is none.
/// Omits a place that cannot be read. It does not retry, because callers poll.
Awaitable<RecordTimestamps> read_timestamps(const ClusterClient& cluster, std::set<RecordPlace> places);

} // namespace client
