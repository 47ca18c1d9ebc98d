#pragma once
// OfflineLogs opens the partition logs of a stopped cluster. Single-threaded; every call blocks.
// REQUIRES: the caller holds DataDir::lock().

#include "kafka/metadata/image.h"
#include "kafka/storage/checkpoint_file.h"
#include "kafka/storage/log.h"
#include "kafka/tiering/metadata_cache.h"

namespace local {

class OfflineLogs {
public:
    using Replicas = std::vector<std::unique_ptr<storage::Log>>;

    OfflineLogs(platform::Disk& disk, std::filesystem::path data_dir)
        : disk_(disk), data_dir_(std::move(data_dir)) {}

    /// Opens and recovers the assigned replicas that have a folder, as their brokers would.
    base::Result<Replicas> open(const metadata::TopicInfo& topic, std::size_t partition);
    /// Replays the most recent replica of each partition of `__remote_log_metadata`.
    base::Result<tiering::MetadataCache> read_remote_metadata(const metadata::ClusterImage& image);
    /// Durably raises the log's entry in its broker's checkpoint file `name` to at least `offset`.
    base::Result<> raise_checkpoint(const storage::Log& log, const char* name, base::Offset offset);

private:
    base::Result<base::Offset> checkpointed(const std::filesystem::path& file,
                                            const storage::TopicPartition& partition);

    platform::Disk& disk_;
    const std::filesystem::path data_dir_;
    base::SystemClock clock_;
    std::map<std::filesystem::path, storage::PartitionOffsets> checkpoints_;
};

} // namespace local
