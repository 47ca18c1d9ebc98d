#pragma once
// Describes and alters configurations. Runs on the ClusterClient's thread and returns its
// errors. The client must outlive the call.

#include "api/commands/config_commands.h"
#include "kafka/client/cluster_client.h"

namespace admin {

/// For all_brokers, returns every key of any reachable broker, without its per-broker overrides. Kafka itself
/// returns only the keys that were set.
client::Awaitable<base::Result<api::ConfigResponse>> describe_config(client::ClusterClient& client,
                                                                     api::DescribeConfig command);
client::Awaitable<base::Result<api::TopicConfigsResponse>>
describe_many_configs(client::ClusterClient& client, api::DescribeTopicConfigs command);
client::Awaitable<base::Result<>> alter_config(client::ClusterClient& client, api::AlterConfig command);

/// Whether Apache Kafka has a topic, broker or group configuration with this key.
bool is_setting(std::string_view key);

} // namespace admin
