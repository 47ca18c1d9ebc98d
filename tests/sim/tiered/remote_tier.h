#pragma once
// The object store and `__remote_log_metadata` of a simulated cluster. The topic is one durable log that
// every broker can reach, even a deposed leader. Requests are slow or fail, and may take effect after they
// have failed or their sender has died.

#include "sim/tiered/tiering_checks.h"

namespace sim {

class RemoteTier {
public:
    struct Faults {
        int store_failure_percent = 0, write_failure_percent = 0;
        Duration max_store_delay = ms(4), max_write_delay = ms(3), max_read_delay = ms(10);
    };
    /// Runs on the sender, unless it has died.
    using Completed = std::function<void(tiering::StepResult)>;

    RemoteTier(Cluster& cluster, ClusterChecks& checks);

    /// Succeeds once the records are in metadata().
    void write(HostId sender, const tiering::WriteMetadata& step, Completed done);
    void upload(HostId sender, StoredSegment segment, Completed done);
    void remove(HostId sender, const tiering::RemoveSegments& step, Completed done);
    void list(HostId sender, const tiering::ListSegments& step, Completed done);
    /// Returns null if the request fails, or if the segment is missing or incomplete.
    const StoredSegment* download(const base::Uuid& id);

    const std::vector<tiering::MetadataRecord>& metadata() const { return metadata_; }
    TieringChecks& checks() { return checks_; }
    base::TimestampMs wall_ms() const { return std::min(world_.since_start(), stopped_at_) / ms(1); }
    /// Stops the wall clock, so that retention comes to rest before the final checks.
    void stop_clock() { stopped_at_ = world_.since_start(); }
    bool clock_stopped() const { return stopped_at_ != Duration::max(); }

    Faults faults;

private:
    void request_store(HostId sender, std::function<void(tiering::StepResult&)> effect, Completed done);
    void respond(HostId sender, int incarnation, const Completed& done, tiering::StepResult result);

    World& world_;
    StoredSegments store_;
    std::vector<tiering::MetadataRecord> metadata_;
    TieringChecks checks_;
    Duration stopped_at_ = Duration::max();
};

} // namespace sim
