#pragma once
// Builds the monitor's snapshot of a cluster from its rows. That includes the partitions that leave requests
// unanswered, which no broker can report because it does not receive those requests. One thread.

#include "analysis/reach.h"
#include "metrics/metrics_aggregator.h"

namespace local {

class SnapshotBuilder {
public:
    /// `nodes` has the brokers, controllers, AZs and link faults.
    explicit SnapshotBuilder(api::RowStore nodes);

    /// `name` and `partitions` must outlive the builder.
    void add_topic(const std::string& name, const std::vector<api::PartitionRow>& partitions);
    /// Call it after the topics have been added.
    void add_group(const api::GroupRow& group);
    metrics::ClusterSnapshot take() { return std::move(snapshot_); }

private:
    void name_cause(metrics::TopicOutage& outage, const api::PartitionRow& row) const;

    api::RowStore nodes_;
    api::Reach reach_;
    std::map<std::string_view, const std::vector<api::PartitionRow>*> topics_;
    metrics::ClusterSnapshot snapshot_;
};

} // namespace local
