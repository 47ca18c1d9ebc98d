#include "session/local/topic_row.h"

#include "api/analysis/internal.h"
#include "api/commands/schema_commands.h"

namespace local {

void update_topic_row(const node::TopicReport& report, api::TopicRow& row) {
    row.name = report.name;
    row.id = report.id;
    row.internal = api::is_internal_topic(report.name);
    row.partitions = static_cast<std::int32_t>(report.partitions.size());
    row.replication_factor =
        report.partitions.empty() ? 0 : static_cast<std::int32_t>(report.partitions[0].replicas.size());
    row.cleanup_policy = report.cleanup_policy;
    row.retention_ms = report.retention_ms;
    row.retention_bytes = report.retention_bytes;
    row.segment_bytes = report.segment_bytes;
    row.segment_ms = report.segment_ms;
    row.configs_overridden = report.configs_overridden;
    row.remote_storage = report.remote_storage;
    row.local_retention_ms = report.local_retention_ms;
    row.local_retention_bytes = report.local_retention_bytes;
}

} // namespace local
