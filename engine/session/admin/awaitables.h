#pragma once
// Waiting and scanning as steps of a coroutine. Thread: the client's.

#include "kafka/client/scan/scan.h"

namespace admin {

client::Awaitable<void> pause_for(base::Duration duration);

/// Returns all records of a scan. Fails with REQUEST_TIMED_OUT after the client's operation timeout.
client::Awaitable<base::Result<std::vector<client::ScanRecord>>>
collect_records(client::ClusterClient& client, client::ScanQuery query);

} // namespace admin
