#pragma once
// Copies topics with their configuration and records, group offsets and ACLs between two Kafka clusters.
// Each record is written exactly once, also if the copy is interrupted and run again.

#include "api/contexts/copy.h"
#include "kafka/client/cluster_client.h"
#include "services/replication/masking/masks.h"

#include <functional>
#include <stop_token>

namespace replication {

/// Blocks until the copy has finished, failed or been stopped, and returns the final progress. `on_progress`
/// is called on the calling thread a few times per second. Any thread that may block.
/// `check_target`, if set, is called there once per second. Its error stops the copy, which then fails with
/// it. `masking` is required if `options` replaces fields.
api::CopyProgress copy(client::ClusterOptions source, client::ClusterOptions target,
                       const api::CopyOptions& options, const std::stop_token& stop,
                       const std::function<void(const api::CopyProgress&)>& on_progress,
                       const std::function<base::Result<>()>& check_target = {}, MaskSettings masking = {});

} // namespace replication
