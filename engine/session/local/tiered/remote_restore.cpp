#include "session/local/tiered/remote_restore.h"

#include "base/text.h"
#include "kafka/metadata/topic_names.h"
#include "kafka/storage/compaction/compaction_output.h"
#include "kafka/storage/tiered/tier_checkpoint.h"
#include "session/local/tiered/offline_logs.h"
#include "session/local/tiered/offline_store.h"
#include "session/local/tiered/segment_download.h"
#include "session/local/topology/metadata_scan.h"

#include <fmt/format.h>

namespace local {

namespace fs = std::filesystem;
using base::Offset;
using base::Result;

namespace {

/// A replica's tier checkpoint makes its log discard all files below the local start offset. The downloads
/// therefore go straight into place, and the removal of that checkpoint commits them.
class RemoteRestore {
public:
    RemoteRestore(platform::Disk& disk, const fs::path& data_dir)
        : disk_(disk), data_dir_(data_dir), logs_(disk, data_dir) {}

    Result<> plan(const metadata::ClusterImage& image, const std::vector<std::string>& topics);
    Result<> run(const RestoreOptions& options);

private:
    struct Download {
        tiering::SegmentRange range;
        std::vector<fs::path> folders;
    };
    struct Replica {
        std::unique_ptr<storage::Log> log;
        Offset start; ///< The first offset to restore.
    };
    struct PartitionPlan {
        const metadata::TopicInfo* topic = nullptr;
        std::size_t index = 0;
        std::vector<Replica> replicas{};
        std::map<std::tuple<Offset, Offset, base::Uuid>, Download> downloads{};
    };

    Result<> plan_replica(PartitionPlan& partition, std::unique_ptr<storage::Log> log,
                          const tiering::RemoteLog& remote);
    Result<> check_space();
    Result<> commit(const Replica& replica);

    platform::Disk& disk_;
    const fs::path data_dir_;
    OfflineLogs logs_;
    std::vector<PartitionPlan> partitions_;
    std::uint64_t bytes_ = 0; ///< An upper bound of the space that all replicas need.
    std::size_t download_count_ = 0;
};

Result<> RemoteRestore::plan(const metadata::ClusterImage& image, const std::vector<std::string>& topics) {
    const auto cache = logs_.read_remote_metadata(image);
    if (!cache) return cache.error();

    for (const std::string& name : topics) {
        const metadata::TopicInfo& topic = *image.topic(name);
        for (std::size_t index = 0; index < topic.partitions.size(); ++index) {
            auto replicas = logs_.open(topic, index);
            if (!replicas) return replicas.error();

            const tiering::RemoteLog& remote = cache->log({topic.id, static_cast<std::int32_t>(index), name});
            PartitionPlan partition{&topic, index};
            for (auto& log : *replicas)
                if (auto planned = plan_replica(partition, std::move(log), remote); !planned) return planned;

            download_count_ += partition.downloads.size();
            if (!partition.replicas.empty()) partitions_.push_back(std::move(partition));
        }
    }

    return check_space();
}

Result<> RemoteRestore::plan_replica(PartitionPlan& partition, std::unique_ptr<storage::Log> log,
                                     const tiering::RemoteLog& remote) {
    if (!disk_.exists(log->folder() / storage::tier_checkpoint_file) &&
        !disk_.exists(log->folder() / storage::tier_marker_file))
        return {};

    const Offset end = log->local_log_start_offset();
    // A replica that was offline has not learned what retention deleted meanwhile.
    const Offset start = std::clamp(remote.deleted_below(), log->log_start_offset(), end);

    tiering::Lineage lineage{{}, start, log->log_end_offset()};
    for (const auto& entry : log->epochs()) lineage.epochs.push_back({entry.epoch, entry.start});
    tiering::RemoteView view;
    view.refresh(remote, lineage);

    for (Offset next = start; next < end;) {
        const auto found = view.from(next);
        const Offset available = found == view.ranges().end() ? end : std::min(found->offsets.start, end);
        if (available > next) {
            return base::Error(base::ErrorCategory::io,
                               fmt::format("Offset {} of {} is in neither tier. Start the cluster until this "
                                           "replica is in sync, or delete the "
                                           "records before offset {}.",
                                           next.value, log->folder().string(), available.value));
        }

        const tiering::OffsetRange offsets{next, std::min(found->offsets.end, end)};
        Download& download = partition.downloads[{offsets.start, offsets.end, found->segment->id}];
        download.range = {found->segment, offsets};
        download.folders.push_back(log->folder());

        const auto size = static_cast<std::uint64_t>(found->segment->size);
        bytes_ += size + size / 100 + (16U << 10U); // The rest is for indexes and partly filled blocks.
        next = offsets.end;
    }

    partition.replicas.push_back({std::move(log), start});
    return {};
}

Result<> RemoteRestore::check_space() {
    const auto space = disk_.space(data_dir_);
    if (!space) return space.error();
    if (bytes_ <= space->free) return {};

    return base::Error(
        base::ErrorCategory::io,
        fmt::format(
            "They need {} MiB for all replicas in {}, and {} MiB are free. Free some space, move the data "
            "folder to a larger disk, or lower the topics' retention.",
            (bytes_ >> 20U) + 1, data_dir_.string(), space->free >> 20U));
}

Result<> RemoteRestore::run(const RestoreOptions& options) {
    if (partitions_.empty()) return {};
    const auto store = open_offline_store(data_dir_);
    if (!store) return store.error();

    std::size_t number = 0;
    for (const PartitionPlan& partition : partitions_) {
        for (const auto& [key, download] : partition.downloads) {
            if (options.on_progress) options.on_progress(++number, download_count_);
            const auto done = download_segment(*store, download.range, disk_, download.folders, options.stop);
            if (done) continue;

            (void)logs_.open(*partition.topic, partition.index); // Recovery removes the downloaded files.
            return done;
        }

        for (const Replica& replica : partition.replicas)
            if (auto committed = commit(replica); !committed) return committed;
    }
    return {};
}

/// Moves what only the tier checkpoint may know to the files that Apache Kafka reads.
Result<> RemoteRestore::commit(const Replica& replica) {
    const storage::Log& log = *replica.log;
    const fs::path& folder = log.folder();

    const fs::path checkpoint = folder / storage::tier_checkpoint_file;
    const auto bytes = disk_.exists(checkpoint) ? platform::read_file(disk_, checkpoint, INT32_MAX)
                                                : std::vector<base::Byte>();
    if (!bytes) return bytes.error();

    const auto tier = storage::TierCheckpoint::decode(*bytes);
    const bool is_current = tier && tier->local_start == log.local_log_start_offset();
    if (is_current) {
        const fs::path snapshot = folder / storage::offset_file_name(tier->local_start, ".snapshot");
        if (auto saved = platform::replace_file(disk_, snapshot, tier->producer_snapshot, true); !saved)
            return saved;
    }

    storage::EpochCache epochs;
    for (const auto& entry : log.epochs()) epochs.assign(entry.epoch, entry.start);
    auto done = platform::replace_file(disk_, folder / "leader-epoch-checkpoint",
                                       base::as_bytes(epochs.encode()), true);

    // The downloaded segments come from several leaders, so one may end in a gap.
    if (done) done = disk_.remove(folder / storage::contiguous_file);
    if (done) done = disk_.sync_all(folder);
    if (done) done = logs_.raise_checkpoint(log, storage::log_start_checkpoint, replica.start);
    if (done && is_current)
        done = logs_.raise_checkpoint(log, storage::recovery_point_checkpoint, tier->local_start);

    if (done) done = disk_.remove(folder / storage::tier_marker_file);
    if (done) done = disk_.remove(checkpoint);
    return done ? disk_.sync_folder(folder) : done;
}

std::vector<std::string> tiered_topics_in(const metadata::ClusterImage& image) {
    std::vector<std::string> names;
    for (const auto& [name, topic] : image.topics()) {
        // The folder is untrusted (decision 0053), and the export's README puts the name in a shell command.
        if (!metadata::validate_topic_name(name)) continue;

        const auto& configs = image.configs_of(metadata::ConfigResourceType::topic, name);
        const auto enabled = configs.find("remote.storage.enable");
        if (enabled != configs.end() && base::lower_case(base::trimmed(enabled->second)) == "true")
            names.push_back(name);
    }

    return names;
}

} // namespace

Result<std::vector<std::string>> restore_remote_segments(platform::Disk& disk, const fs::path& data_dir,
                                                         const RestoreOptions& options) {
    const metadata::ClusterImage image = newest_image(disk, data_dir);
    const std::vector<std::string> topics = tiered_topics_in(image);
    if (topics.empty()) return topics;

    RemoteRestore restore(disk, data_dir);
    auto done = restore.plan(image, topics);
    if (done) done = restore.run(options);
    if (done) return topics;

    return base::Error(done.error(),
                       "Cannot bring the remote segments back for Apache Kafka. " + done.error().detail);
}

} // namespace local
