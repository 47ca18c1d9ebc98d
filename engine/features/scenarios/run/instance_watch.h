#pragma once
// Finds an instance that has stopped working while its process lives, as after the death of its consumer's
// thread. The application's other instances can take over its partitions, and hide that. It blocks briefly.
// Thread: the runner's.

#include "features/scenarios/run/recent_traffic.h"

namespace scenarios {

class RunContext;

class InstanceWatch {
public:
    /// Only the input so far must be processed. `run` must outlive it.
    explicit InstanceWatch(RunContext& run);

    /// Whether the instance has written an output or advanced an offset. Without either, its fetches count.
    bool has_advanced(int instance, double since) const;
    /// A running instance that has not advanced, and has either dropped out of its group or has unprocessed
    /// input. One that merely has no partition or no input is healthy.
    std::optional<int> find_stopped(double since);

private:
    /// Unset if the instance has been in a group, and is not a member of a stable one now.
    std::optional<std::set<std::int32_t>> input_partitions_of(int instance);
    bool has_backlog(const std::set<std::int32_t>& partitions);

    RunContext& run_;
    PartitionOffsets ends_;
    RecentTraffic traffic_;
};

/// With several instances, waits until each shows that it still works. Otherwise the run stops with a failed
/// wait. Call it before an instance is stopped for good.
void await_each_instance(RunContext& run);

} // namespace scenarios
