#pragma once
// Topic administration beyond the members of ClusterClient, whose threading, retries and errors apply.

#include "kafka/client/cluster_client.h"

namespace client {

/// Waits until every reachable broker has a new topic in its metadata, and serves the partitions that it
/// leads.
Awaitable<base::Result<>> await_topic(ClusterClient& cluster, std::string name);
Awaitable<base::Result<>> await_topics(ClusterClient& cluster, std::vector<std::string> names);

/// Returns the number of partitions if the principal may read the topic (KIP-430). Unlike a fetch, asking
/// leaves no denial in the broker's log. It makes one attempt.
Awaitable<std::optional<std::int32_t>> readable_partitions(const ClusterClient& cluster, std::string topic);

using ConfigsByTopic = std::map<std::string, base::Result<std::vector<TopicConfig>>>;
/// Like ClusterClient::describe_topic_config(), for many topics per request, and without documentation. Every
/// topic has an entry. Empty `keys` means all.
Awaitable<base::Result<ConfigsByTopic>> describe_topic_configs(const ClusterClient& cluster,
                                                               std::vector<std::string> names,
                                                               std::vector<std::string> keys);

} // namespace client
