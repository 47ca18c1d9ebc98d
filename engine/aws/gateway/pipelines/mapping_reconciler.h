// Runs one poller for each enabled event source mapping in the account store. Thread: gateway. Private to
// engine/aws/gateway.
#pragma once

#include "aws/pipelines/function.h"
#include "aws/pipelines/status.h"

namespace gateway {

class AwsGateway;

class MappingReconciler {
public:
    explicit MappingReconciler(AwsGateway& gateway);
    /// Stops the pollers and waits for them.
    ~MappingReconciler();

    /// Starts, restarts and stops pollers to match the store. Does not block.
    void reconcile();
    std::vector<pipelines::PipelineStatus> statuses() const;
    /// Returns how to invoke a function: its local target if it has one, and otherwise the emulator.
    pipelines::FunctionTarget function_target(const std::string& function_arn) const;
};

} // namespace gateway
