#pragma once
// Carries out the steps that one task of the tiering core asks for, one at a time. Destroying it cancels the
// step in flight. Thread: the node's loop.

#include "kafka/tiering/steps.h"

#include <functional>
#include <stop_token>

namespace remote_storage {
class ObjectStore;
}

namespace broker {

class BrokerContext;
class Partition;
class RemoteMetadataManager;
class RemoteThreadPool;
struct RemoteThreadPools;

/// What the tiered storage tasks of one broker share. It outlives them.
struct TieringContext {
    BrokerContext& broker;
    RemoteMetadataManager& metadata;
    RemoteThreadPools& pools;
    tiering::TaskOptions options;

    tiering::Now now() const;
};

class StepRunner {
public:
    /// It runs in a later turn than run().
    using Callback = std::function<void(const tiering::Step&, tiering::StepResult)>;

    /// `partition` is null for a task that neither copies nor moves a log start offset.
    StepRunner(const TieringContext& context, Partition* partition, Callback done)
        : context_(context), partition_(partition), done_(std::move(done)) {}
    ~StepRunner() { cancel_.request_stop(); }
    StepRunner(const StepRunner&) = delete;
    StepRunner& operator=(const StepRunner&) = delete;

    /// REQUIRES: !busy().
    void run(tiering::Step step);
    bool busy() const { return step_.has_value(); }
    /// The message of the last failed step. Only the first failure after clear_error() is logged.
    const std::string& error() const { return error_; }
    void clear_error();

private:
    using Outcome = base::Result<tiering::StepResult>;
    using StoreCall = std::function<Outcome(remote_storage::ObjectStore&, const std::stop_token&)>;

    void start(const tiering::WriteMetadata& step);
    void start(const tiering::CopySegment& step);
    void start(const tiering::AdvanceLogStart& step);
    void start(const tiering::RemoveSegments& step);
    void start(const tiering::ListSegments& step);
    void run_on(RemoteThreadPool& pool, StoreCall call, std::int64_t bytes = 0);
    void finish(Outcome outcome);
    void record(const tiering::Step& step, bool ok) const;
    std::string subject() const;

    const TieringContext& context_;
    Partition* partition_;
    Callback done_;
    std::optional<tiering::Step> step_;
    std::stop_source cancel_;
    std::string error_;
};

} // namespace broker
