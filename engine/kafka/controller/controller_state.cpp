// A controller's state: loading the image from snapshot and log, writing snapshots, and self-registration.
#include "base/log.h"
#include "kafka/controller/controller.h"
#include "kafka/metadata/configs/configs.h"
#include "kafka/metadata/features.h"
#include "kafka/node/disk_pool.h"
#include "kafka/node/listeners.h"

#include <algorithm>
#include <charconv>

namespace controller {

using base::LeaderEpoch;
using base::Offset;
using base::Result;

std::int64_t Controller::setting(std::string_view key) const {
    const metadata::ClusterImage none;
    return metadata::broker_integer(key, metadata::config_layers(none, config_.id, config_.settings));
}

metadata::ControllerCore Controller::new_core() const {
    return {{config_.cluster_id.text(), config_.id, config_.settings}, base::Rng::from_system()};
}

// ---- the image

node::AccessControl& Controller::access() {
    access_.apply_acls(core_.image(), std::exchange(unreported_delta_.changed_acls, {}));
    return access_;
}

Result<> Controller::load() {
    const auto segment = config_.settings.find("metadata.log.segment.bytes"); // unset: Kafka's default
    std::int32_t segment_bytes = node::MetadataLog::default_segment_bytes;
    if (segment != config_.settings.end()) {
        std::from_chars(segment->second.data(), segment->second.data() + segment->second.size(),
                        segment_bytes);
    }

    if (const auto opened = log_.open(*log_dir_, segment_bytes); !opened) return opened;
    if (const auto opened = snapshots_.open(log_dir_->folder_of(node::metadata_partition())); !opened)
        return opened;

    if (const auto latest = snapshots_.latest()) {
        const auto content = snapshots_.read(*latest);
        if (!content) return content.error();
        if (const auto loaded = load_snapshot(*latest, *content); !loaded) return loaded;

        // The controller crashed after storing the leader's snapshot and before truncating the log.
        if (!log_.continues(latest->end, latest->epoch))
            if (const auto emptied = log_.reset_to(latest->end); !emptied) return emptied;
    }

    snapshot_time_ = services_.clock.wall_ms();
    bytes_at_snapshot_ = log_.size();

    // With a single voter, the whole log is committed.
    return config_.controllers.size() == 1 ? apply_upto(log_.end()) : Result<>();
}

Result<> Controller::load_snapshot(node::SnapshotId id, const base::Buffer& content) {
    core_ = new_core();
    access_.clear_acls();

    const auto replayed =
        node::replay_snapshot(content, id, [this](const auto& record, Offset offset, LeaderEpoch epoch) {
            return core_.apply(record, offset, epoch, unreported_delta_);
        });
    if (!replayed) return replayed;

    applied_offset_ = id.end;
    return {};
}

Result<> Controller::apply_upto(Offset upto) {
    const auto replayed =
        log_.replay(applied_offset_, upto, [this](const auto& record, Offset offset, LeaderEpoch epoch) {
            return core_.apply(record, offset, epoch, unreported_delta_);
        });
    if (replayed) applied_offset_ = std::max(applied_offset_, upto);
    return replayed;
}

Result<> Controller::rebuild() {
    core_ = new_core();
    access_.clear_acls();
    applied_offset_ = log_.start();

    if (const auto latest = snapshots_.latest()) {
        const auto content = snapshots_.read(*latest);
        if (!content) return content.error();
        if (const auto loaded = load_snapshot(*latest, *content); !loaded) return loaded;
    }
    return apply_upto(high_watermark_);
}

// ---- snapshots

void Controller::snapshot_if_due() {
    // A snapshot must contain only committed records.
    if (snapshotting_ || failure_ || applied_offset_ != high_watermark_ || core_.image().in_transaction())
        return;

    const auto written = static_cast<std::int64_t>(log_.size() - std::min(log_.size(), bytes_at_snapshot_));
    const std::int64_t age = services_.clock.wall_ms() - snapshot_time_;
    const std::int64_t max_age = setting("metadata.log.max.snapshot.interval.ms");

    const auto latest = snapshots_.latest();
    const bool has_new_records = !latest || latest->end < high_watermark_;
    const bool due = written >= setting("metadata.log.max.record.bytes.between.snapshots") ||
                     (max_age > 0 && age >= max_age);
    if (due && has_new_records && log_.end() > Offset(0))
        write_snapshot_of({high_watermark_, log_.epoch_of(high_watermark_ - 1)});
}

void Controller::write_snapshot_of(node::SnapshotId id) {
    snapshotting_ = true;
    snapshot_time_ = services_.clock.wall_ms();
    bytes_at_snapshot_ = log_.size();

    const auto records =
        std::make_shared<std::vector<metadata::RecordToWrite>>(core_.image().snapshot_records());
    services_.disk_pool.run([this, id, records, quorum = quorum_, folder = snapshots_.folder(),
                             now = snapshot_time_, disk = &services_.disk, loop = &services_.loop] {
        const auto content = node::encode_snapshot(*records, id, now);
        auto written = node::write_snapshot(*disk, folder, id, content);

        loop->post([this, id, quorum, written = std::move(written)] {
            if (quorum->alive()) on_snapshot_written(id, written);
        });
    });
}

void Controller::on_snapshot_written(node::SnapshotId id, const Result<>& written) {
    const base::log::NodeScope node(config_.name);
    snapshotting_ = false;
    if (!written) {
        return base::log::warn("broker", "could not write a snapshot of the metadata log: {}",
                               written.error().detail);
    }

    snapshots_.added(id);

    // Keep the previous snapshot and the log after it, so that a slightly lagging follower needs no snapshot.
    const Offset keep = snapshots_.previous().value_or(node::SnapshotId{log_.start(), id.epoch}).end;
    if (keep > log_.start()) {
        auto work = log_.delete_below(keep);
        if (!work) {
            base::log::warn("broker", "could not delete old segments of the metadata log: {}",
                            work.error().detail);
        } else if (*work) {
            services_.disk_pool.run(std::move(*work));
        }
        if (auto forgotten = snapshots_.forget_before(keep)) services_.disk_pool.run(std::move(forgotten));
    }

    bytes_at_snapshot_ = log_.size();
    quorum_->snapshot_taken(id, log_.start());
    base::log::debug("broker", "snapshot of the metadata log up to {}", id.end.value);
}

// ---- registration

wire::ControllerRegistrationRequest Controller::own_registration() const {
    wire::ControllerRegistrationRequest self;
    self.controller_id = config_.id.value;
    self.incarnation_id = incarnation_;
    node::register_listeners(config_, self.listeners);

    for (const auto& [name, range] : metadata::supported_features()) {
        auto& feature = self.features.emplace_back();
        feature.name = name;
        feature.min_supported_version = range.min;
        feature.max_supported_version = range.max;
    }
    return self;
}

void Controller::register_self() {
    const auto& known = core_.image().controllers();
    const auto self = known.find(config_.id);
    if (registering_ || (self != known.end() && self->second.incarnation_id == incarnation_)) return;

    if (active_) {
        commit(core_.register_controller(own_registration()).records, [](const Result<>&) {});
        return;
    }

    const base::BrokerId leader = quorum_->core().leader();
    // A new cluster has no features yet, and an inactive leader would reject this. The next commit retries.
    if (quorum_->core().role() != raft::Role::follower || core_.image().last_offset() < Offset(0)) return;

    registering_ = true;
    auto request = std::make_shared<wire::ControllerRegistrationRequest>(own_registration());
    auto response = std::make_shared<wire::ControllerRegistrationResponse>();

    quorum_->call_voter(leader, request, response, [this, response](const Result<>& called) {
        registering_ = false;
        const bool done = called && response->error_code == 0;
        if (!done && !active_) tick_timer_.set_after(std::chrono::seconds(1), [this] { register_self(); });
    });
}

} // namespace controller
