#pragma once
// Reads what a plan depends on from an external cluster. The session's rows do not suffice, because they can
// be minutes old, and a session need not poll. Thread: the client's. Source: decision 0157.

#include "kafka/client/admin/reassignments.h"
#include "session/admin/plans/plan_execution.h"

namespace admin {

/// Reads the replicas, ISR and reassignment of every partition, and the live brokers with their AZs.
client::Awaitable<base::Result<api::Placement>> read_assignments(client::ClusterClient& client);

class ClusterReader {
public:
    /// Assignments, leaders and ISRs are always fresh. Sizes and min ISRs are read for the partitions of
    /// `plan`: at the first call and once a minute, and the sizes of moving partitions every second. What the
    /// brokers do not tell stays unknown. `plan` must outlive the operation.
    client::Awaitable<base::Result<ClusterObservation>>
    read(client::ClusterClient& client, const api::ClusterPlan& plan, std::int64_t now_ms);

private:
    /// The partitions to ask each broker about.
    using SizeQueries = std::map<std::int32_t, std::set<client::ClusterClient::TopicPartition>>;

    client::Awaitable<base::Result<>> read_settings(client::ClusterClient& client,
                                                    const api::ClusterPlan& plan);
    client::Awaitable<void> read_sizes(client::ClusterClient& client, const SizeQueries& queries);
    void update_brokers(const api::Placement& assignments);
    ClusterObservation complete(api::Placement placement) const;

    std::map<std::int32_t, api::Placement::Broker> brokers_; ///< A dead one keeps its AZ.
    std::map<std::string, std::int32_t> min_isr_by_topic_;
    std::map<api::PartitionKey, std::map<std::int32_t, std::int64_t>> replica_sizes_;
    std::int64_t next_full_read_ms_ = 0;
    std::int64_t next_size_read_ms_ = 0;
};

} // namespace admin
