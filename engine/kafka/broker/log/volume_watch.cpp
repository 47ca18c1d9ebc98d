#include "kafka/broker/log/volume_watch.h"

#include "base/log.h"
#include "kafka/broker/replication/partition.h"
#include "kafka/metadata/remote_log_metadata_topic.h"

#include <fmt/format.h>
#include <utility>

namespace broker {
namespace {

constexpr base::Duration volume_poll_interval = std::chrono::milliseconds(500);

} // namespace

VolumeWatch::VolumeWatch(const node::Config& config, net::Loop& loop, Callbacks callbacks)
    : config_(config), callbacks_(std::move(callbacks)), timer_(loop) {
    config_.volumes->set_used(config_.id, 0); // Replaces the usage from before a restart.
}

void VolumeWatch::measure(const Partition& partition) {
    const std::int64_t size = partition.size(), before = std::exchange(sizes_[&partition], size);
    if (size == before) return;
    used_ += size - before;
    update();
}

void VolumeWatch::forget(const Partition& partition) {
    if (const auto entry = sizes_.extract(&partition)) used_ -= entry.mapped();
    update();
}

void VolumeWatch::update() {
    const bool reached = config_.volumes->set_used(config_.id, used_);

    // The size and its enforcement are changed on another thread.
    if (reached && !timer_.armed()) {
        timer_.set_after(volume_poll_interval, [this] {
            if (full_) callbacks_.free_space();
            update();
        });
    }

    if (full_ == (reached && enforced())) return;
    full_ = !full_;
    if (full_)
        base::log::warn("storage", "the volume is full with {} bytes; producers are refused", used_);
    else
        base::log::info("storage", "the volume accepts records again");

    callbacks_.changed();
}

base::Result<> check_volumes(const node::Volumes& volumes, const Partition& partition) {
    const auto full = volumes.first_full(partition.leader()->isr());
    // Tiering must record a copy before it can delete the local segment.
    if (!full || partition.name().topic == metadata::remote_log_metadata_topic) return {};

    return base::Error(
        kafka::ErrorCode::kafka_storage_error,
        fmt::format(
            "The volume of broker {0} is full. Increase its storage (UpdateBrokerStorage, or 'ripariumctl "
            "broker resize {0} --storage-gib N'), shorten the retention, or delete records.",
            full->value));
}

} // namespace broker
