// Writes a broker's own metadata snapshots, as Kafka's brokers do, to bound the size of its metadata log and
// the replay time at startup. Source: KIP-630.
#include "base/log.h"
#include "kafka/broker/controller_channel/channel_timers.h"
#include "kafka/metadata/configs/configs.h"
#include "kafka/node/disk_pool.h"

#include <algorithm>

namespace broker {

using base::Offset;
using base::Result;

void ControllerChannel::record_snapshot() {
    bytes_at_snapshot_ = log_.size();
    snapshot_time_ = services_.clock.wall_ms();
}

bool ControllerChannel::snapshot_due() const {
    // A snapshot must not contain part of a metadata transaction.
    if (snapshotting_ || image_.in_transaction() || applied_offset_ <= Offset(0) ||
        applied_offset_ > log_.end())
        return false;

    const auto latest = snapshots_.latest();
    if (latest && latest->end >= applied_offset_) return false;

    const auto written = static_cast<std::int64_t>(log_.size() - std::min(log_.size(), bytes_at_snapshot_));
    if (written >= snapshot_bytes_) return true;
    return snapshot_interval_ > 0 && services_.clock.wall_ms() - snapshot_time_ >= snapshot_interval_;
}

void ControllerChannel::snapshot_if_due() {
    if (!snapshot_due()) return;

    snapshotting_ = true;
    record_snapshot();

    const node::SnapshotId id{applied_offset_, log_.epoch_of(applied_offset_ - 1)};
    const auto records = std::make_shared<std::vector<metadata::RecordToWrite>>(image_.snapshot_records());

    services_.disk_pool.run([self = weak_from_this(), id, records, folder = snapshots_.folder(),
                             now = snapshot_time_, disk = &services_.disk, loop = &services_.loop] {
        const auto content = node::encode_snapshot(*records, id, now);
        auto written = node::write_snapshot(*disk, folder, id, content);
        loop->post([self, id, written = std::move(written)] {
            const auto channel = self.lock();
            if (channel && !channel->stopping_) channel->on_snapshot_written(id, written);
        });
    });
}

void ControllerChannel::on_snapshot_written(node::SnapshotId id, const Result<>& written) {
    const base::log::NodeScope node(config_.name);
    snapshotting_ = false;
    if (!written) {
        return base::log::warn("broker", "could not write a snapshot of the metadata log: {}",
                               written.error().detail);
    }

    const auto latest = snapshots_.latest();
    if (latest && latest->end >= id.end) return; // A snapshot from the controller arrived in the meantime.

    snapshots_.added(id);
    auto work = log_.delete_below(id.end);
    if (!work) {
        base::log::warn("broker", "could not delete old segments of the metadata log: {}",
                        work.error().detail);
    } else if (*work) {
        services_.disk_pool.run(std::move(*work));
    }
    if (auto forgotten = snapshots_.forget_before(id.end)) services_.disk_pool.run(std::move(forgotten));

    record_snapshot();
    base::log::debug("broker", "snapshot of the metadata log up to {}", id.end.value);
}

} // namespace broker
