// Runs one delivery worker for each Firehose stream in the account store. Thread: gateway. Private to
// engine/aws/gateway.
#pragma once

#include "aws/gateway/pipelines/starting_position.h"
#include "aws/gateway/pipelines/stored_losses.h"
#include "features/pipelines/api/status.h"

#include <map>
#include <memory>

namespace pipelines {
class DeliveryWorker;
struct DeliveryConfig;
struct DeliverySettings;
} // namespace pipelines

namespace gateway {

class AwsGateway;
struct DeliveryStream;

StartingPositionQuery starting_position_of(const std::string& arn, const DeliveryStream& stream);

class FirehoseReconciler {
public:
    explicit FirehoseReconciler(AwsGateway& gateway);
    /// Stops the workers and waits for them.
    ~FirehoseReconciler();
    /// Lets the workers begin to stop before the destructor waits for them.
    void request_stop();

    /// Starts, reconfigures and stops workers to match the store. Does not wait for them.
    void reconcile();
    std::vector<pipelines::PipelineStatus> statuses() const;
    /// Returns why the stream does not deliver, or an empty string.
    std::string problem(const std::string& stream_arn) const;
    /// Adds records to a Direct PUT stream. On success they are on disk.
    base::Result<> put_records(const std::string& stream_arn, const std::vector<std::string>& records);

private:
    struct Running {
        std::unique_ptr<pipelines::DeliveryWorker> worker;
        std::int64_t version = 0;
        base::Result<std::shared_ptr<const pipelines::DeliverySettings>> settings; ///< Of `version`.
        LateStartLookup start_lookup;
        StoredLosses losses;
    };

    /// Evaluates the roles' policies, and looks up the cluster and the function.
    pipelines::DeliveryConfig current_config(const DeliveryStream& stream, const Running& running) const;
    /// Returns null if the stream has no worker.
    pipelines::DeliveryWorker* worker_of(const std::string& stream_arn) const;
    void remove_unused_spools() const;

    AwsGateway& gateway_;
    std::map<std::string, Running> running_; ///< By the stream's ID.
    std::vector<std::unique_ptr<pipelines::DeliveryWorker>> stopping_;
    bool may_have_unused_spools_ = true; ///< At first, because a crash can follow a deletion.
};

} // namespace gateway
