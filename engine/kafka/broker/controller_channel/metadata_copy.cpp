// Builds a broker's metadata image: from its own snapshot and log at startup, from fetched records, and from
// the leader's snapshot if the broker has fallen behind the leader's log start. Source: KIP-630.
#include "base/log.h"
#include "io/net/completion_token.h"
#include "kafka/broker/controller_channel/channel_timers.h"
#include "kafka/metadata/configs/configs.h"
#include "kafka/node/disk_pool.h"
#include "kafka/node/snapshot_download.h"
#include "kafka/records/batch.h"

#include <algorithm>

namespace broker {

using base::Error;
using base::LeaderEpoch;
using base::Offset;
using base::Result;

namespace {

/// Converts `delta`, which is relative to an empty image, into the difference between `before` and `now`.
void diff_images(const metadata::ClusterImage& before, const metadata::ClusterImage& now,
                 metadata::ImageDelta& delta) {
    for (const auto& [name, topic] : before.topics()) {
        delta.new_topics.erase(topic.id);
        const metadata::TopicInfo* still = now.topic(topic.id);
        if (!still) {
            delta.removed_topics.push_back(
                {name, topic.id, static_cast<std::int32_t>(topic.partitions.size())});
        }
    }

    for (const auto& [id, broker] : before.brokers())
        if (!now.broker(id)) delta.changed_brokers.insert(id);
    for (const auto& [resource, values] : before.configs()) delta.changed_configs.insert(resource);
    for (const auto& [id, acl] : before.acls().by_id()) delta.changed_acls.insert(id);
}

} // namespace

Result<> ControllerChannel::open() {
    if (const auto opened = log_.open(dir_); !opened) return opened;
    if (const auto opened = snapshots_.open(dir_.folder_of(node::metadata_partition())); !opened)
        return opened;

    const auto layers = metadata::config_layers(image_, config_.id, config_.settings);
    snapshot_bytes_ = metadata::broker_integer("metadata.log.max.record.bytes.between.snapshots", layers);
    snapshot_interval_ = metadata::broker_integer("metadata.log.max.snapshot.interval.ms", layers);
    record_snapshot();

    const auto latest = snapshots_.latest();
    if (!latest) return {};

    const auto content = snapshots_.read(*latest);
    if (!content) return content.error();
    if (const auto loaded = load_snapshot(*latest, *content, unpublished_delta_); !loaded) return loaded;

    // The broker crashed after storing the snapshot and before truncating the log.
    if (!log_.continues(latest->end, latest->epoch)) return log_.reset_to(latest->end);
    return {};
}

LeaderEpoch ControllerChannel::last_epoch() const {
    const auto latest = snapshots_.latest();
    if (log_.last_epoch() >= LeaderEpoch(0)) return log_.last_epoch();
    return latest ? latest->epoch : LeaderEpoch(0);
}

Result<> ControllerChannel::load_snapshot(node::SnapshotId id, const base::Buffer& content,
                                          metadata::ImageDelta& delta) {
    metadata::ClusterImage fresh;
    const auto replayed =
        node::replay_snapshot(content, id, [&](const auto& record, Offset offset, LeaderEpoch epoch) {
            return fresh.apply(record, offset, epoch, delta);
        });
    if (!replayed) return replayed;

    diff_images(image_, fresh, delta);
    image_ = std::move(fresh);
    applied_offset_ = id.end;
    return {};
}

ControllerChannel::Awaitable<Result<>> ControllerChannel::fetch_snapshot(ConnectionPtr connection,
                                                                         node::SnapshotId id) {
    // While disk writes failed, the image may have advanced beyond the local log.
    const bool known = id.end <= applied_offset_;
    if (known && id.end <= log_.end()) {
        co_return Error(kafka::ErrorCode::inconsistent_cluster_id,
                        "the controller's snapshot is not newer than the local metadata log");
    }

    node::SnapshotDownload what;
    what.cluster_id = config_.cluster_id.text();
    what.replica = config_.id;
    what.directory = dir_.directory_id();
    what.leader_epoch = leader_epoch_;
    what.snapshot = id;

    const std::function<void()> ignore = [] {};
    auto content = co_await node::download_snapshot(connection, what, ignore);
    if (!content) co_return content.error();

    const auto kept = co_await store_snapshot(id, *content);
    if (!kept || stopping_) co_return check_local_write(kept);

    const base::log::NodeScope node(config_.name);
    metadata::ImageDelta delta;
    if (!known)
        if (const auto loaded = load_snapshot(id, *content, delta); !loaded) co_return loaded;

    if (const auto emptied = log_.reset_to(id.end); !emptied) co_return check_local_write(emptied);
    snapshots_.added(id);
    record_snapshot();
    if (auto work = snapshots_.forget_before(id.end)) services_.disk_pool.run(std::move(work));

    unpublished_delta_ = {}; // The new image includes these changes.
    published_ = true;
    if (listener_) listener_->metadata_changed(delta);
    update_state();
    co_return Result<>();
}

/// Validates the snapshot and writes it, on the disk pool.
ControllerChannel::Awaitable<Result<>> ControllerChannel::store_snapshot(node::SnapshotId id,
                                                                         base::Buffer content) {
    struct Job {
        explicit Job(boost::asio::io_context& context)
            : done(context, boost::asio::steady_timer::time_point::max()) {}
        boost::asio::steady_timer done;
        std::optional<Result<>> result;
    };

    const auto job = std::make_shared<Job>(timers_->context);

    services_.disk_pool.run(
        [job, id, content, folder = snapshots_.folder(), disk = &services_.disk, loop = &services_.loop] {
            const auto ignore = [](const auto&, Offset, LeaderEpoch) { return Result<>(); };
            auto result = node::replay_snapshot(content, id, ignore);
            if (result) result = node::write_snapshot(*disk, folder, id, content.bytes());

            loop->post([job, result = std::move(result)] {
                job->result = result;
                job->done.cancel();
            });
        });

    while (!job->result) co_await job->done.async_wait(net::awaiting);
    co_return *job->result;
}

Result<> ControllerChannel::append_and_apply(const base::Buffers& batches, Offset high_watermark) {
    const base::log::NodeScope node(config_.name);
    if (base::total_size(batches) > 0) {
        if (const auto staged = log_.append_fetched(batches); !staged) return staged;
        if (const auto written = log_.write_staged(); !written) {
            // Apply the committed records anyway, so that leader changes still take effect.
            if (const auto kept = apply_committed(std::min(high_watermark, log_.end())); !kept) return kept;
            if (const auto others = apply_unwritten(batches, high_watermark); !others) return others;
            return written;
        }
    }

    return apply_committed(std::min(high_watermark, log_.end()));
}

/// Applies committed batches that could not be written. They are refetched until the write succeeds.
Result<> ControllerChannel::apply_unwritten(const base::Buffers& batches, Offset upto) {
    metadata::ImageDelta delta;
    const Offset before = applied_offset_;

    for (const base::Buffer& run : batches) {
        records::BatchWalker walk(run.bytes());
        while (const auto at = walk.next()) {
            const Offset end(at->header.next_offset());
            if (end <= applied_offset_ || end > upto) continue;

            const base::Buffer batch = run.slice(at->position, at->bytes.size());
            const auto apply = [&](const auto& record, Offset offset, LeaderEpoch epoch) {
                return image_.apply(record, offset, epoch, delta);
            };
            if (!at->header.control()) {
                if (const auto done = node::MetadataLog::replay_batch(batch, applied_offset_, apply); !done)
                    return done;
            }
            applied_offset_ = end;
        }
    }

    if (applied_offset_ > before) publish_delta(delta);
    return {};
}

Result<> ControllerChannel::apply_committed(Offset upto) {
    if (applied_offset_ >= upto && published_) return {};

    metadata::ImageDelta delta = std::exchange(unpublished_delta_, {});
    const auto replayed =
        log_.replay(applied_offset_, upto, [&](const auto& record, Offset offset, LeaderEpoch epoch) {
            return image_.apply(record, offset, epoch, delta);
        });
    if (!replayed) return replayed;

    applied_offset_ = std::max(applied_offset_, upto);
    publish_delta(delta);
    snapshot_if_due();
    return {};
}

void ControllerChannel::publish_delta(const metadata::ImageDelta& delta) {
    published_ = true;
    if (listener_) listener_->metadata_changed(delta);
    const metadata::BrokerRegistration* self = image_.broker(config_.id);
    const bool registered = self && self->epoch == broker_epoch_;
    update_state();
    // The broker has replayed its own registration, so the next heartbeat will unfence it.
    if (registered && self->fenced) timers_->control.cancel();
}

} // namespace broker
