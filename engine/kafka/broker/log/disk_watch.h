#pragma once
// Tracks whether this broker can write. With a full, failed or hanging disk it cannot lead, and in the ISR it
// would block every acks=all write. It therefore requests fencing (want_fence in BrokerHeartbeat, KIP-631)
// and rejoins once there is free space. Thread: the node's loop; space probes run on the disk pool. Source:
// decision 0105.

#include "base/result.h"
#include "kafka/node/node.h"
#include "kafka/storage/log_dir.h"

#include <functional>

namespace broker {

class DiskWatch {
public:
    /// `changed` is called in a separate turn after can_write() has changed. A hanging disk does not trigger
    /// it, so also poll can_write(). `services` and `dir` must outlive this object.
    DiskWatch(node::Services& services, const storage::LogDir& dir, std::function<void()> changed);

    /// Records a failed or partial write and starts probing for free space.
    void on_write_failed(const base::Error& error);
    /// Records that the directory is offline until the broker restarts.
    void on_disk_failed();
    bool can_write() const;
    /// Whether the last write failed and no probe has found free space since.
    bool full() const { return full_; }

private:
    void schedule_probe();
    void probe();
    void on_probe_result(const base::Result<>& room);

    node::Services& services_;
    const storage::LogDir& dir_;
    std::function<void()> on_changed_;
    bool full_ = false;
    base::Duration probe_interval_{}; ///< The delay between probes.
    base::Instant recovered_at_{};
    net::Timer timer_;
    std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

} // namespace broker
