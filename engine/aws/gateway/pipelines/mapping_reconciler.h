// Runs one poller for each enabled event source mapping in the account store. Thread: gateway. Private to
// engine/aws/gateway. Source: decision 0079.
#pragma once

#include "aws/gateway/pipelines/starting_position.h"
#include "aws/gateway/pipelines/stored_losses.h"
#include "features/pipelines/function.h"
#include "features/pipelines/lambda/mapping_monitor.h"

#include <optional>

namespace pipelines {
class Poller;
}

namespace gateway {

class AwsGateway;
struct EventSourceMapping;
struct MappingSettings;

/// Returns how a mapping with this role connects to its brokers. An error has the cause and the next step.
base::Result<pipelines::SourceConnection>
mapping_connection(AwsGateway& gateway, const MappingSettings& settings, const std::string& role);

/// Throws an ApiError unless the role may find the cluster, read the secrets and write to the destination.
/// As on AWS, a missing `kafka-cluster:` action shows only when the mapping runs.
void check_mapping_role(AwsGateway& gateway, const MappingSettings& settings, const std::string& role);
StartingPositionQuery starting_position_of(const EventSourceMapping& mapping);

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

    /// Lambda's State of a stored mapping.
    std::string state(const std::string& uuid) const;
    /// Never null.
    std::shared_ptr<const pipelines::MappingMonitor> monitor(const std::string& uuid) const;

private:
    struct Running {
        std::shared_ptr<pipelines::MappingMonitor> monitor = std::make_shared<pipelines::MappingMonitor>();
        std::shared_ptr<pipelines::Poller> poller;
        LateStartLookup start_lookup;
        StoredLosses losses;
    };
    /// What the emulator has said about a function. A configuration stays when a later lookup fails.
    struct FunctionLookup {
        std::optional<pipelines::FunctionConfiguration> configuration;
        std::optional<pipelines::AwsError> error;
        base::Instant due{};
    };

    void reconcile_mapping(const std::string& uuid, EventSourceMapping* mapping, Running& running);
    /// Starts a lookup in the background if one is due.
    const FunctionLookup& look_up_function(const std::string& arn);
    std::string role_of(const EventSourceMapping& mapping) const;

    AwsGateway& gateway_;
    const base::TimestampMs started_;
    std::map<std::string, Running> running_; ///< By UUID. A deleted mapping stays until it has stopped.
    std::map<std::string, FunctionLookup> functions_; ///< By ARN.
};

} // namespace gateway
