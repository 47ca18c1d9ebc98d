#pragma once
// Handlers of the commands that read records. Each finishes its request on `connection`.
// Private to engine/session/admin. Thread: the service's loop.

#include "api/commands/profile_commands.h"
#include "session/admin/admin_connection_state.h"
#include "session/router/schema_fetcher.h"

namespace admin {

void scan_records(const router::SchemaFetcher& fetcher, const ConnectionPtr& connection,
                  api::RequestId request_id, const api::ScanRecords& command);
void profile_topic(const router::SchemaFetcher& fetcher, const ConnectionPtr& connection,
                   api::RequestId request_id, const api::ProfileTopic& command);
void pause_scan(const ConnectionPtr& connection, api::RequestId request_id, const api::PauseScan& command);
void acknowledge_page(const ConnectionPtr& connection, api::RequestId request_id,
                      const api::AcknowledgePage& command);

} // namespace admin
