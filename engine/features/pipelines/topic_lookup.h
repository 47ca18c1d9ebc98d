// Looks up topic IDs, leader epochs and starting offsets with our own Kafka client, because librdkafka 2.0
// has neither IDs nor epochs. One thread, which may block. Errors are those of client::ClusterClient. Source:
// decision 0148.
#pragma once

#include "features/pipelines/kafka_source.h"
#include "kafka/client/log_position.h"

#include <stop_token>

namespace pipelines {

struct TopicIds {
    std::string cluster_id;
    std::map<std::string, std::string> by_name; ///< Before Kafka 2.8, all topics have the same ID.

    bool operator==(const TopicIds&) const = default;
};

class TopicLookup {
public:
    /// Does not connect. Invalid connection settings make every lookup fail.
    TopicLookup(const SourceConnection& connection, const std::string& client_id,
                std::vector<std::string> topics);
    ~TopicLookup();

    /// Returns nullopt after `timeout`; the next call then continues the same request. Fails with
    /// UNKNOWN_TOPIC_OR_PARTITION if a topic does not exist.
    std::optional<base::Result<TopicIds>> ids(base::Duration timeout);
    /// Returns the end of each partition or, with `time`, its first record that is not older, if it has one.
    /// A topic that does not exist is left out. Gives up after a few seconds.
    base::Result<StartOffsets> start_offsets(std::optional<base::TimestampMs> time,
                                             const std::stop_token& stop);
    /// According to the last successful ids(); -1 if unknown. It may be stale.
    std::int32_t leader_epoch(const TopicPartition& partition) const;
    /// Returns the group's committed offsets with their leader epochs.
    base::Result<std::map<TopicPartition, client::LogPosition>> commits(const std::string& group,
                                                                        base::Duration timeout);

    /// Empty until the check has finished. It makes progress during every call that waits.
    using PendingCheck = std::shared_ptr<std::optional<base::Result<client::PositionCheck>>>;
    /// Asks the partition's leader once. REQUIRES: ids() has succeeded.
    PendingCheck start_check(const std::string& topic, const client::LogPosition& position);
    /// Waits until `is_done` returns true, or for `timeout`.
    void wait_until(const std::function<bool()>& is_done, base::Duration timeout);

private:
    struct State;
    std::unique_ptr<State> state_;
};

/// Makes librdkafka's connections check `connection.cluster_id`, if it is set.
base::Result<> add_cluster_id_check(SourceConnection& connection, const std::string& client_id);

SourceProblem lookup_problem(const base::Error& error);

} // namespace pipelines
