// Delivers one Firehose stream to S3, on its own thread, `firehose`. It reads a topic or a spool, and commits
// only what has been stored. It retries until a problem is fixed. Only the destructor waits for the thread.
#pragma once

#include "features/pipelines/api/status.h"
#include "features/pipelines/firehose/record.h"
#include "features/pipelines/firehose/settings.h"
#include "features/pipelines/function.h"
#include "features/pipelines/kafka_source.h"

#include <array>
#include <filesystem>

namespace pipelines {

/// What does not change during the life of a stream.
struct StreamIdentity {
    std::string name, arn, region;
    std::string cluster_arn, topic, group; ///< Empty for Direct PUT.
    std::filesystem::path spool_folder;
};

struct DeliveryConfig {
    std::int64_t version = 1;                         ///< Changes with `settings`.
    std::shared_ptr<const DeliverySettings> settings; ///< Null if the stored ones are invalid.
    SourceConnection connection;
    std::optional<StartOffsets> start; ///< The topic is not read until they are known.
    FunctionTarget function;
    /// What the stream may not or cannot do now. It waits at that step.
    DeliveryProblem cannot_read, cannot_invoke;
    std::array<DeliveryProblem, std::size(all_outputs)> cannot_write;
    std::shared_ptr<LossLog> losses; ///< Of the topic. They are not part of status().
};

DeliveryProblem firehose_source_problem(const SourceProblem& problem, const std::string& topic);

class DeliveryWorker {
public:
    DeliveryWorker(StreamIdentity stream, AwsClient aws, DeliveryConfig config);
    /// Stops without flushing: the buffered records are still in the topic or the spool.
    ~DeliveryWorker();

    /// Takes effect at the next step, and keeps the buffered records.
    void configure(DeliveryConfig config);
    /// Adds records to a Direct PUT stream. On success they are on disk.
    base::Result<> put_records(const std::vector<std::string>& records);
    /// Has the counters, the problem, the batches and the log.
    PipelineStatus status() const;

    void request_stop();
    /// Whether the destructor would return at once.
    bool has_stopped() const;

private:
    class Impl;
    std::unique_ptr<Impl> impl_;
};

} // namespace pipelines
