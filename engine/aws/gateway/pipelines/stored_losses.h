// Keeps the losses of a mapping or a Firehose stream in the account store. Thread: gateway. Private to
// engine/aws/gateway. Source: decision 0148.
#pragma once

#include "features/pipelines/loss_log.h"

#include <memory>

namespace gateway {

class AwsGateway;

class StoredLosses {
public:
    /// Saves new losses in `stored`, a member of the account store, and returns the log for the pipeline.
    /// Call it regularly, because the pipeline's commits wait for it.
    std::shared_ptr<pipelines::LossLog> reconcile(AwsGateway& gateway, pipelines::LossHistory& stored);
    void add_to(pipelines::PipelineStatus& status) const;

private:
    std::shared_ptr<pipelines::LossLog> log_;
};

} // namespace gateway
