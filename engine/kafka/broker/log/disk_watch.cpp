#include "kafka/broker/log/disk_watch.h"

#include "base/log.h"
#include "kafka/node/disk_pool.h"
#include "platform/disk.h"

#include <algorithm>

namespace broker {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

/// A disk whose writes take this long counts as hanging.
constexpr base::Duration hanging_disk_latency = seconds(1);
constexpr base::Duration min_probe_interval = milliseconds(100);
constexpr base::Duration max_probe_interval = seconds(5);
/// If the disk fills again within this time, probe less often so that leadership does not flap.
constexpr base::Duration flapping_window = seconds(20);
/// With less free space than this, the next few batches would fill the disk again.
constexpr std::size_t min_free_bytes = 1 << 20;

} // namespace

DiskWatch::DiskWatch(node::Services& services, const storage::LogDir& dir, std::function<void()> changed)
    : services_(services), dir_(dir), on_changed_(std::move(changed)), timer_(services.loop) {}

bool DiskWatch::can_write() const {
    return !full_ && !dir_.offline() && services_.disk.injected_latency(dir_.folder()) < hanging_disk_latency;
}

void DiskWatch::on_write_failed(const base::Error& error) {
    if (full_ || dir_.offline()) return;

    full_ = true;
    base::log::warn(
        "storage",
        "write failed; giving up leadership and leaving the ISR until there is free disk space: {}",
        error.detail);

    const bool again = services_.clock.now() < recovered_at_ + flapping_window;
    probe_interval_ =
        again ? std::clamp(probe_interval_ * 2, min_probe_interval, max_probe_interval) : min_probe_interval;

    services_.loop.post([this, alive = std::weak_ptr(alive_)] {
        if (!alive.expired()) on_changed_();
    });
    schedule_probe();
}

void DiskWatch::on_disk_failed() {
    timer_.cancel();
    services_.loop.post([this, alive = std::weak_ptr(alive_)] {
        if (!alive.expired()) on_changed_();
    });
}

void DiskWatch::schedule_probe() {
    timer_.set_after(probe_interval_, [this] { probe(); });
}

void DiskWatch::probe() {
    services_.disk_pool.run([this, alive = std::weak_ptr(alive_), &loop = services_.loop,
                             &disk = services_.disk, folder = dir_.folder()] {
        auto room = platform::probe_free_space(disk, folder, min_free_bytes);
        loop.post([this, alive, room = std::move(room)] {
            if (!alive.expired()) on_probe_result(room);
        });
    });
}

void DiskWatch::on_probe_result(const base::Result<>& room) {
    if (dir_.offline()) return;
    if (!room) return schedule_probe();
    full_ = false;
    recovered_at_ = services_.clock.now();
    base::log::info("storage", "disk space is available again");
    on_changed_();
}

} // namespace broker
