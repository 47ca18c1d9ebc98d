#pragma once
// One node's Apache Kafka log directory. It locks out other processes, verifies the node's identity, opens
// and removes partition logs, and writes the checkpoints that speed up the next start. Thread: the node's
// loop, except that the jobs it returns run on the disk pool.

#include "kafka/storage/checkpoint_file.h"
#include "kafka/storage/log.h"

#include "base/rng.h"

#include <functional>
#include <map>
#include <span>

namespace storage {

struct NodeIdentity {
    std::string cluster_id; ///< 22-character uuid text
    base::BrokerId node_id;
};

/// A partition folder found at startup.
struct FoundPartition {
    TopicPartition partition;
    std::optional<base::TopicId> topic_id; ///< empty when partition.metadata is missing or unreadable
};

/// One log's entries in the checkpoint files.
struct CheckpointRow {
    TopicPartition partition;
    Offset recovery_point;
    Offset high_watermark;
    Offset log_start_offset;
    Offset cleaned_to{0}; ///< The cleaner offset.
};

class LogDir {
public:
    /// Locks and opens the folder, creating it if needed. It fails without changing anything if the folder is
    /// in use, belongs to another cluster or node, or is read-only or full. The message states the remedy.
    static Result<std::unique_ptr<LogDir>> open(Disk& disk, const base::Clock& clock, base::Rng& rng,
                                                fs::path folder, const NodeIdentity& node);
    LogDir(const LogDir&) = delete;
    LogDir& operator=(const LogDir&) = delete;

    const fs::path& folder() const { return folder_; }
    /// The directory.id, as used in PartitionRecord.directories.
    base::Uuid directory_id() const { return directory_id_; }
    /// Whether the last shutdown was clean.
    bool was_clean() const { return was_clean_; }
    /// The broker epoch saved by the clean shutdown (KIP-966). It is -1 after an unclean shutdown, or if a
    /// log has lost records since.
    std::int64_t clean_epoch() const { return clean_epoch_; }
    /// The partitions found at startup, sorted. Call set_aside() for those that the metadata does not list.
    const std::vector<FoundPartition>& found() const { return found_; }
    /// Returns work that finishes earlier deletions. Run it once on the disk pool. It may be empty.
    DiskWork pending_deletions_job();

    fs::path folder_of(const TopicPartition& partition) const { return folder_ / partition.text(); }
    /// Opens the partition's log, or starts one. A folder of that name that belongs to another topic id is
    /// set aside.
    Result<std::unique_ptr<Log>> open_log(const TopicPartition& partition, base::TopicId topic_id,
                                          const LogConfig& config);
    /// Opens an entry of found(). Call it before changing the directory.
    Result<std::unique_ptr<Log>> open_log(const FoundPartition& found);
    /// Durably writes the topic id of a folder that has no partition.metadata.
    Result<> claim(const TopicPartition& partition, base::TopicId topic_id);
    /// Renames a stray folder to `TOPIC-N.<id>-stray`. Its data is kept but not served.
    Result<> set_aside(const TopicPartition& partition);
    /// The steps that delete a partition. Run them in order on the disk pool.
    struct Removal {
        DiskWork
            rename_folder; ///< renames the folder to `TOPIC-N.<id>-delete`: the next start finishes the rest
        DiskWork free_space;
    };
    /// Close or destroy the partition's Log first. A new log of the same name may be opened at any time;
    /// open_log() renames the old folder if that has not happened yet.
    Removal remove(const TopicPartition& partition);

    /// The value read at startup, or 0 if unknown. The caller must clamp it to the log end offset.
    Offset checkpointed_high_watermark(const TopicPartition& partition) const;
    /// Returns a disk pool job that writes the checkpoints. Run one at a time. `rows` lists all open logs.
    std::function<Result<>()> checkpoint_job(std::span<const CheckpointRow> rows) const;
    /// Returns a disk pool job that syncs the whole directory.
    std::function<Result<>()> sync_job() const {
        return [folder = folder_, disk = &disk_] { return disk->sync_all(folder); };
    }
    /// Closes many logs with one sync of the disk instead of several per log. After an error the stop is
    /// unclean.
    Result<> close_logs(std::span<Log* const> logs);
    /// Completes a clean shutdown: writes the checkpoints, then `.kafka_cleanshutdown`. Call it only after
    /// every Log was closed successfully.
    Result<> close(std::span<const CheckpointRow> rows, std::int64_t broker_epoch = -1);

    /// Free and total bytes of the file system.
    Result<Space> space() const { return disk_.space(folder_); }
    /// Takes the directory offline after a failed fdatasync. The broker must then reject new requests for it.
    void take_offline(const Error& why);
    const std::optional<Error>& offline() const { return offline_; }

    const std::shared_ptr<TailCache>& cache() const { return cache_; }
    const OpenFiles& open_files() const { return *open_files_; }

private:
    LogDir(Disk& disk, const base::Clock& clock, base::Rng& rng, fs::path folder);

    Result<> check_identity(const NodeIdentity& node);
    OpenOptions with_checkpoints(const TopicPartition& partition, OpenOptions options) const;
    Result<> find_partitions();
    Result<> consume_clean_shutdown_file();
    void check_no_data_loss(const TopicPartition& partition, Offset end);
    Result<std::optional<base::TopicId>> topic_id_in(const TopicPartition& partition) const;
    fs::path unique_folder_name(const TopicPartition& partition, std::string_view suffix);
    /// Renames a deleted partition's folder now if that is still pending.
    void finish_removal(const TopicPartition& partition);

    class PendingDeletion;
    Disk& disk_;
    const base::Clock& clock_;
    base::Rng& rng_;
    fs::path folder_;
    std::unique_ptr<Lock> lock_;
    base::Uuid directory_id_;
    bool was_clean_ = false;
    std::int64_t clean_epoch_ = -1;
    std::vector<FoundPartition> found_;
    std::vector<fs::path> leftovers_;
    PartitionOffsets recovery_points_;
    PartitionOffsets high_watermarks_;
    PartitionOffsets log_starts_;
    PartitionOffsets cleaned_;
    std::shared_ptr<std::string> cleaner_text_ =
        std::make_shared<std::string>(); ///< The cleaner checkpoint's content. Used by the jobs.
    std::map<TopicPartition, std::weak_ptr<PendingDeletion>> deletions_; ///< An expired entry is finished.
    std::size_t prune_deletions_at_ = 64;
    std::optional<Error> offline_;
    std::shared_ptr<TailCache> cache_ = std::make_shared<TailCache>();
    std::shared_ptr<OpenFiles> open_files_ = std::make_shared<OpenFiles>(disk_);
};

} // namespace storage
