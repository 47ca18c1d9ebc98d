#pragma once
// Converts the reports about a topic to its row. Pure functions; any thread.

#include "kafka/node/observer.h"

namespace local {

/// Leaves the sizes and rates, which the brokers report, unchanged.
void update_topic_row(const node::TopicReport& report, api::TopicRow& row);
/// Sums the sizes and rates. Both lists are indexed by partition.
void update_topic_totals(const std::vector<node::PartitionReport>& reports,
                         const std::vector<api::PartitionRow>& partitions, api::TopicRow& row);

} // namespace local
