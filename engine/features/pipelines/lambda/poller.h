// The poller of one event source mapping. It reads a topic as a member of a consumer group, invokes the
// function with one batch at a time, and commits only the records that were delivered, filtered out or sent
// to the on-failure destination. It has its own thread, `lambda-poller`; its methods may be called from any
// other.
#pragma once

#include "features/pipelines/function.h"
#include "features/pipelines/lambda/mapping_monitor.h"
#include "features/pipelines/lambda/retry_plan.h"
#include "features/pipelines/lambda/schema_validator.h"

#include <atomic>
#include <thread>

namespace pipelines {

struct PollerConfig {
    std::string uuid;
    std::string cluster_arn; ///< Empty for self-managed Kafka.
    SourceConnection connection;
    std::string group;
    std::vector<std::string> topics;
    StartOffsets start;
    FunctionTarget function;
    std::size_t batch_size = 100;
    base::Duration window{};
    std::vector<std::string> filters;
    SchemaValidation schemas;
    RetryPolicy retry;
    bool reports_item_failures = false;
    std::string destination; ///< The ARN of a queue, an SNS topic or a bucket, "kafka://TOPIC", or empty.
    std::string destination_denial; ///< Why the function's role may not write there, or empty.
    std::shared_ptr<LossLog> losses;

    bool operator==(const PollerConfig&) const = default;
};

class Poller {
public:
    /// After request_stop(), `on_stopped` runs on the poller's thread once has_stopped() is true. A poller
    /// that cannot run stops by itself, and reports a problem.
    Poller(PollerConfig config, AwsClient aws, SchemaLookup lookup, std::shared_ptr<MappingMonitor> monitor,
           std::function<void()> on_stopped);

    const PollerConfig& config() const { return config_; }
    /// Cancels a running invocation and leaves the group. Does not block, unlike the destructor.
    void request_stop() { thread_.request_stop(); }
    bool is_stopping() const { return thread_.get_stop_token().stop_requested(); }
    bool has_stopped() const { return stopped_; }

private:
    const PollerConfig config_;
    std::atomic<bool> stopped_ = false;
    std::jthread thread_; // Declared last, so that it is joined first.
};

} // namespace pipelines
