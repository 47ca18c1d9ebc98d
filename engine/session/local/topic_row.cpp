#include "session/local/topic_row.h"

#include "api/commands/schema_commands.h"
#include "base/topics/service_topics.h"

#include <algorithm>

namespace local {

void update_topic_row(const node::TopicReport& report, api::TopicRow& row) {
    row.name = report.name;
    row.id = report.id;
    row.internal = report.name.starts_with("__") || base::is_service_topic(report.name);
    row.partitions = static_cast<std::int32_t>(report.partitions.size());

    row.replication_factor = 0;
    if (!report.partitions.empty()) {
        const auto& first = report.partitions.front();
        row.replication_factor = static_cast<std::int32_t>(first.replicas.size() - first.adding.size());
    }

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

void update_topic_totals(const std::vector<node::PartitionReport>& reports,
                         const std::vector<api::PartitionRow>& partitions, api::TopicRow& row) {
    row.size = row.remote_size = row.records = 0;
    row.bytes_in_rate = row.records_in_rate = 0;
    row.records_unknown = std::ranges::any_of(partitions, &api::PartitionRow::offsets_unknown);
    row.size_unknown = std::ranges::any_of(partitions, &api::PartitionRow::size_unknown);

    for (std::size_t i = 0; i < reports.size(); ++i) {
        const node::PartitionReport& report = reports[i];
        // Only leaders report sizes, so each follower counts as a full copy.
        row.size += report.size * std::ssize(partitions[i].replicas);
        if (report.remote) row.remote_size += report.remote->size;
        if (!report.topic.empty()) row.records += partitions[i].high_watermark - report.log_start_offset;

        row.bytes_in_rate += report.bytes_in_rate;
        row.records_in_rate += report.records_in_rate;
        if (report.last_record_ms)
            row.last_record_ms = std::max(row.last_record_ms.value_or(0), *report.last_record_ms);
    }
}

} // namespace local
