#pragma once
// Writes a topic's seed exactly once, without keeping any state outside the topic. Thread: the client's. The
// arguments must outlive the operation. Source: decision 0071.

#include "api/commands/resource_commands.h"
#include "kafka/client/cluster_client.h"

namespace admin {

/// Returns the records of the seed that the existing topic still lacks: all if nothing was ever written to
/// it, the rest if it holds the beginning of the seed, and none if it holds anything else.
client::Awaitable<base::Result<std::vector<client::ProducerRecord>>>
missing_seed_records(client::ClusterClient& client, const api::TopicSpec& topic);

/// Writes the missing records.
client::Awaitable<base::Result<>> write_seed(client::ClusterClient& client, const api::TopicSpec& topic);

} // namespace admin
