#pragma once
// Finds the committed offsets that a truncation has invalidated. Thread: that of the client.
// Source: KIP-320 and decision 0148.

#include "api/commands/group_commands.h"
#include "kafka/client/cluster_client.h"

namespace admin {

/// Sets the states of all groups' commits together. Those whose leader does not answer stay unverified.
client::Awaitable<void> verify_commits(client::ClusterClient& cluster, std::vector<api::Group>& groups);

} // namespace admin
