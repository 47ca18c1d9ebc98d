// Looks up topic IDs and starting offsets with our own Kafka client, because librdkafka 2.0 knows topics only
// by name. One thread, which may block. Errors are those of client::ClusterClient. Source: decision 0106.
#pragma once

#include "features/pipelines/kafka_source.h"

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

private:
    struct State;
    std::unique_ptr<State> state_;
};

SourceProblem lookup_problem(const base::Error& error);

} // namespace pipelines
