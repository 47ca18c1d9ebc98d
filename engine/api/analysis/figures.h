#pragma once
// Figures that several pages show, derived from the rows in one place. Pure; any thread.

#include "api/rows/row_store.h"

namespace api {

/// Whether the topic may have fewer records than TopicRow::records, which counts offsets. Compaction and
/// transaction markers leave gaps.
inline bool is_record_count_upper_bound(const RowStore& rows, const TopicRow& topic) {
    return topic.records > 1 && (topic.cleanup_policy.find("compact") != std::string::npos ||
                                 rows.topics.contains({"__transaction_state"}));
}

/// The used share of the broker's storage, which can exceed 1. It is 0 if the size is unknown.
inline double disk_usage(const BrokerRow& broker) {
    return broker.disk_size > 0
               ? static_cast<double>(broker.disk_used) / static_cast<double>(broker.disk_size)
               : 0;
}

} // namespace api
