// Runs one delivery worker for each Firehose stream in the account store. Thread: gateway. Private to
// engine/aws/gateway.
#pragma once

#include "aws/pipelines/status.h"

namespace gateway {

class AwsGateway;

class FirehoseReconciler {
public:
    explicit FirehoseReconciler(AwsGateway& gateway);
    /// Stops the workers and waits for them.
    ~FirehoseReconciler();

    /// Starts, restarts and stops workers to match the store. Does not block.
    void reconcile();
    std::vector<pipelines::PipelineStatus> statuses() const;
    /// Adds records to a Direct PUT stream. On success they are on disk.
    base::Result<> put_records(const std::string& stream_arn, const std::vector<std::string>& records);
};

} // namespace gateway
