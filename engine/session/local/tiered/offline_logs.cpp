#include "session/local/tiered/offline_logs.h"

#include "kafka/metadata/remote_log_metadata_topic.h"
#include "kafka/records/reader.h"
#include "kafka/storage/meta_properties.h"

#include <algorithm>
#include <fmt/format.h>

namespace local {

namespace fs = std::filesystem;
using base::Offset;
using base::Result;

namespace {

/// Invalid records are skipped, as brokers skip them. If a segment is lost that way, its offsets are a gap.
Result<> replay_remote_metadata(storage::Log& log, std::int32_t partition_count,
                                tiering::MetadataCache& cache) {
    for (Offset next = log.local_log_start_offset(), from(-1); from < next && next < log.log_end_offset();) {
        from = next;
        const auto fetched = log.read(from, 1U << 20U, log.log_end_offset(), true);
        if (!fetched) return fetched.error();

        for (const base::Buffer& buffer : fetched->data) {
            records::BatchWalker walk(buffer.bytes());
            while (const auto batch = walk.next()) {
                next = Offset(batch->header.next_offset());
                if (batch->header.control() || !records::crc_matches(batch->bytes)) continue;

                auto reader = records::BatchReader::open(buffer.slice(batch->position, batch->bytes.size()));
                for (records::RecordView record; reader && reader->next(record);) {
                    if (record.value)
                        (void)cache.apply(*record.value, log.partition().partition.value, partition_count);
                }
            }
        }
    }

    return {};
}

} // namespace

Result<OfflineLogs::Replicas> OfflineLogs::open(const metadata::TopicInfo& topic, std::size_t partition) {
    const storage::TopicPartition name{topic.name,
                                       base::PartitionIndex(static_cast<std::int32_t>(partition))};
    Replicas replicas;
    if (topic.name.find('/') != std::string::npos)
        return replicas; // The folder is untrusted (decision 0053).

    for (const base::BrokerId broker : topic.partitions[partition].replicas) {
        const fs::path node = data_dir_ / fmt::format("broker-{}", broker.value), folder = node / name.text();
        if (!disk_.exists(folder)) continue;
        const auto text = platform::read_file(disk_, folder / storage::partition_metadata_file);
        if (text && storage::decode_partition_metadata(base::as_text(*text)).value_or(topic.id) != topic.id)
            continue;

        storage::OpenOptions options;
        const auto recovery_point = checkpointed(node / storage::recovery_point_checkpoint, name);
        if (!recovery_point) return recovery_point.error();
        options.recovery_point = *recovery_point;

        const auto log_start_offset = checkpointed(node / storage::log_start_checkpoint, name);
        if (!log_start_offset) return log_start_offset.error();
        options.log_start_offset = *log_start_offset;
        options.clean = disk_.exists(node / ".kafka_cleanshutdown");

        auto log = storage::Log::open(disk_, clock_, folder, name, {}, options);
        if (!log) return log.error();
        replicas.push_back(std::move(*log));
    }

    return replicas;
}

Result<tiering::MetadataCache> OfflineLogs::read_remote_metadata(const metadata::ClusterImage& image) {
    tiering::MetadataCache cache;
    const metadata::TopicInfo* const topic = image.topic(metadata::remote_log_metadata_topic);
    for (std::size_t index = 0; topic && index < topic->partitions.size(); ++index) {
        const auto replicas = open(*topic, index);
        if (!replicas) return replicas.error();
        if (replicas->empty()) continue;

        storage::Log& newest = **std::ranges::max_element(*replicas, {}, [](const auto& log) {
            return std::pair(log->latest_epoch(), log->log_end_offset());
        });
        const auto count = static_cast<std::int32_t>(topic->partitions.size());
        if (const auto replayed = replay_remote_metadata(newest, count, cache); !replayed)
            return replayed.error();
    }

    return cache;
}

Result<> OfflineLogs::raise_checkpoint(const storage::Log& log, const char* name, Offset offset) {
    const fs::path file = log.folder().parent_path() / name;
    const auto current = checkpointed(file, log.partition());
    if (!current) return current.error();
    if (*current >= offset) return {};
    checkpoints_[file][log.partition()] = offset;
    return platform::replace_file(disk_, file, base::as_bytes(storage::encode_offsets(checkpoints_[file])),
                                  true);
}

Result<Offset> OfflineLogs::checkpointed(const fs::path& file, const storage::TopicPartition& partition) {
    if (!checkpoints_.contains(file)) {
        auto stored = storage::read_offsets(disk_, file);
        if (!stored) return stored.error();
        checkpoints_[file] = std::move(*stored);
    }
    const storage::PartitionOffsets& offsets = checkpoints_[file];
    return offsets.contains(partition) ? offsets.at(partition) : Offset(0);
}

} // namespace local
