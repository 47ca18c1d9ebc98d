#include "kafka/storage/log_dir.h"

#include "kafka/storage/meta_properties.h"

#include "base/log.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <mutex>

namespace storage {
namespace {

constexpr const char* lock_file = ".lock";
constexpr const char* meta_file = "meta.properties";
constexpr const char* clean_file = ".kafka_cleanshutdown";

Offset offset_in(const PartitionOffsets& offsets, const TopicPartition& partition) {
    const auto found = offsets.find(partition);
    return found == offsets.end() ? Offset(0) : found->second;
}

/// Parses the epoch from `{"version":0,"brokerEpoch":N}`. Returns -1 if it is missing.
std::int64_t parse_clean_shutdown_epoch(std::span<const Byte> content) {
    constexpr std::string_view key = "\"brokerEpoch\":";
    const std::string_view text = base::as_text(content);
    const auto at = text.find(key);
    std::int64_t epoch = -1;
    if (at != text.npos) std::from_chars(text.data() + at + key.size(), text.data() + text.size(), epoch);
    return epoch;
}

Error storage_error(std::string message) {
    return {kafka::ErrorCode::kafka_storage_error, std::move(message)};
}

} // namespace

LogDir::LogDir(Disk& disk, const base::Clock& clock, base::Rng& rng, fs::path folder)
    : disk_(disk), clock_(clock), rng_(rng), folder_(std::move(folder)) {}

Result<std::unique_ptr<LogDir>> LogDir::open(Disk& disk, const base::Clock& clock, base::Rng& rng,
                                             fs::path folder, const NodeIdentity& node) {
    std::unique_ptr<LogDir> dir(new LogDir(disk, clock, rng, std::move(folder)));
    if (!disk.exists(dir->folder_)) {
        if (auto made = disk.make_folder(dir->folder_); !made) return made.error();
        // Sync the parent, or a power cut could lose the new folder with all its content.
        if (auto synced = disk.sync_folder(dir->folder_.parent_path()); !synced) return synced.error();
    }

    auto lock = disk.lock(dir->folder_ / lock_file);
    if (!lock) return lock.error();
    dir->lock_ = std::move(*lock);

    if (auto checked = dir->check_identity(node); !checked) return checked.error();
    if (auto found = dir->find_partitions(); !found) return found.error();

    for (const auto& [offsets, file] : {std::pair(&dir->recovery_points_, recovery_point_checkpoint),
                                        {&dir->high_watermarks_, high_watermark_checkpoint},
                                        {&dir->log_starts_, log_start_checkpoint},
                                        {&dir->cleaned_, cleaner_checkpoint}}) {
        auto stored = read_offsets(disk, dir->folder_ / file);
        if (!stored) return stored.error();
        *offsets = std::move(*stored);
    }
    *dir->cleaner_text_ = encode_offsets(dir->cleaned_);

    if (auto forgotten = dir->consume_clean_shutdown_file(); !forgotten) return forgotten.error();
    for (const auto& [partition, offset] : dir->recovery_points_) {
        if (!std::ranges::binary_search(dir->found_, partition, {}, &FoundPartition::partition))
            dir->check_no_data_loss(partition, Offset(0));
    }
    return dir;
}

Result<> LogDir::check_identity(const NodeIdentity& node) {
    const fs::path path = folder_ / meta_file;
    if (disk_.exists(path)) {
        const auto bytes = read_file(disk_, path, 1U << 16U);
        if (!bytes) return bytes.error();

        const auto meta = MetaProperties::decode(base::as_text(*bytes));
        if (!meta) {
            return storage_error(
                fmt::format("{} cannot be parsed; restore it, or choose another folder", path.string()));
        }

        if (meta->cluster_id != node.cluster_id) {
            return storage_error(
                fmt::format("the folder {} belongs to cluster {}, not to {}; choose another folder",
                            folder_.string(), meta->cluster_id, node.cluster_id));
        }
        if (meta->node_id != node.node_id) {
            return storage_error(
                fmt::format("the folder {} belongs to node {}, not to node {}; choose another folder",
                            folder_.string(), meta->node_id.value, node.node_id.value));
        }

        directory_id_ = meta->directory_id;
        if (!directory_id_.is_zero()) return {};
    }

    directory_id_ = base::Uuid::random(rng_);
    const std::string text = MetaProperties{node.cluster_id, node.node_id, directory_id_}.encode();
    return replace_file(disk_, path, base::as_bytes(text), true);
}

Result<> LogDir::find_partitions() {
    const auto entries = disk_.list_with_sizes(folder_, ".log");
    if (!entries) return entries.error();

    for (const DirectoryEntry& entry : *entries) {
        if (!entry.directory) continue;
        if (entry.name.ends_with("-delete")) leftovers_.push_back(folder_ / entry.name);

        const auto partition = TopicPartition::parse(entry.name);
        if (!partition) continue;

        const auto id = topic_id_in(*partition);
        if (!id) return id.error();
        found_.push_back({*partition, *id});
    }

    std::sort(found_.begin(), found_.end(),
              [](const auto& a, const auto& b) { return a.partition < b.partition; });
    return {};
}

Result<> LogDir::consume_clean_shutdown_file() {
    was_clean_ = disk_.exists(folder_ / clean_file);
    if (!was_clean_) return {};
    if (const auto bytes = read_file(disk_, folder_ / clean_file, 4096))
        clean_epoch_ = parse_clean_shutdown_epoch(*bytes);
    // Sync before the first append, so that a power cut cannot bring the file back.
    if (auto removed = disk_.remove(folder_ / clean_file); !removed) return removed;
    return disk_.sync_folder(folder_);
}

/// Treats the shutdown as unclean if a log has lost records. Otherwise this broker could lead immediately,
/// and the followers would truncate the records that it lacks.
void LogDir::check_no_data_loss(const TopicPartition& partition, Offset end) {
    if (clean_epoch_ < 0 || end >= offset_in(recovery_points_, partition)) return;
    base::log::warn("storage",
                    "{} has lost records since the last shutdown, so that shutdown is treated as unclean",
                    folder_of(partition).string());
    clean_epoch_ = -1;
}

DiskWork LogDir::pending_deletions_job() {
    if (leftovers_.empty()) return {};
    return [folders = std::exchange(leftovers_, {}), disk = &disk_] {
        for (const fs::path& folder : folders) {
            if (auto removed = remove_tree(*disk, folder); !removed)
                base::log::warn("storage", "{}", removed.error().detail);
        }
    };
}

Result<std::optional<base::TopicId>> LogDir::topic_id_in(const TopicPartition& partition) const {
    const fs::path path = folder_of(partition) / partition_metadata_file;
    const auto bytes = read_file(disk_, path);
    if (!bytes && disk_.exists(path)) return bytes.error();
    return bytes ? decode_partition_metadata(base::as_text(*bytes)) : std::nullopt;
}

OpenOptions LogDir::with_checkpoints(const TopicPartition& partition, OpenOptions options) const {
    options.recovery_point = offset_in(recovery_points_, partition);
    options.log_start_offset = offset_in(log_starts_, partition);
    options.cleaned_to = offset_in(cleaned_, partition);
    options.clean = was_clean_;
    return options;
}

Result<std::unique_ptr<Log>> LogDir::open_log(const FoundPartition& found) {
    const OpenOptions options{
        .topic_id = found.topic_id.value_or(base::TopicId()), .cache = cache_, .open_files = open_files_};
    auto log = Log::open(disk_, clock_, folder_of(found.partition), found.partition, {},
                         with_checkpoints(found.partition, options));
    if (log) check_no_data_loss(found.partition, (*log)->log_end_offset());
    return log;
}

Result<std::unique_ptr<Log>> LogDir::open_log(const TopicPartition& partition, base::TopicId topic_id,
                                              const LogConfig& config) {
    finish_removal(partition);

    const fs::path folder = folder_of(partition);
    const bool there = disk_.exists(folder);
    bool ours = there;

    if (there && !topic_id.is_zero()) {
        const auto known = topic_id_in(partition);
        if (!known) return known.error();

        if (*known && **known != topic_id) {
            base::log::warn("storage", "{} belongs to another topic of that name and is marked as stray",
                            folder.string());
            if (auto moved = set_aside(partition); !moved) return moved.error();
            ours = false;
        } else if (!*known) {
            if (auto saved = claim(partition, topic_id); !saved) return saved.error();
        }
    }

    OpenOptions options{.topic_id = topic_id, .cache = cache_, .open_files = open_files_};
    if (ours) options = with_checkpoints(partition, options);
    return Log::open(disk_, clock_, folder, partition, config, options);
}

Result<> LogDir::claim(const TopicPartition& partition, base::TopicId topic_id) {
    const std::string text = encode_partition_metadata(topic_id);
    return replace_file(disk_, folder_of(partition) / partition_metadata_file, base::as_bytes(text), true);
}

fs::path LogDir::unique_folder_name(const TopicPartition& partition, std::string_view suffix) {
    constexpr std::size_t max_name_length = 255;
    const std::string id = fmt::format("{:016x}{:016x}", rng_.next(), rng_.next());
    const std::string rest = fmt::format("-{}.{}{}", partition.partition.value, id, suffix);
    return folder_ / (partition.topic.substr(0, max_name_length - rest.size()) + rest);
}

Result<> LogDir::set_aside(const TopicPartition& partition) {
    recovery_points_.erase(partition);
    high_watermarks_.erase(partition);
    log_starts_.erase(partition);
    cleaned_.erase(partition);
    return disk_.rename(folder_of(partition), unique_folder_name(partition, "-stray"));
}

/// The folder of a deleted partition. Any thread: the first caller renames it and the others wait.
class LogDir::PendingDeletion {
public:
    PendingDeletion(Disk& disk, fs::path from, fs::path to)
        : disk_(disk), from_(std::move(from)), to_(std::move(to)) {}

    void rename_folder() {
        std::call_once(once_, [this] {
            if (!disk_.exists(from_)) return; // nothing was ever appended
            const auto renamed = disk_.rename(from_, to_);
            moved_ = renamed.has_value();
            if (!moved_)
                base::log::warn("storage", "cannot remove a deleted partition: {}", renamed.error().detail);
        });
    }
    void free_space() {
        rename_folder();
        if (!moved_) return;
        if (auto removed = remove_tree(disk_, to_); !removed)
            base::log::warn("storage", "{}", removed.error().detail);
    }

private:
    Disk& disk_;
    const fs::path from_, to_;
    std::once_flag once_;
    bool moved_ = false;
};

LogDir::Removal LogDir::remove(const TopicPartition& partition) {
    recovery_points_.erase(partition);
    high_watermarks_.erase(partition);
    log_starts_.erase(partition);
    cleaned_.erase(partition);

    const auto folder = std::make_shared<PendingDeletion>(disk_, folder_of(partition),
                                                          unique_folder_name(partition, "-delete"));
    deletions_[partition] = folder;

    if (deletions_.size() >= prune_deletions_at_) {
        std::erase_if(deletions_, [](const auto& entry) { return entry.second.expired(); });
        prune_deletions_at_ = 64 + 2 * deletions_.size();
    }

    return {[folder] { folder->rename_folder(); }, [folder] { folder->free_space(); }};
}

void LogDir::finish_removal(const TopicPartition& partition) {
    const auto leaving = deletions_.extract(partition);
    if (leaving.empty()) return;
    if (const auto folder = leaving.mapped().lock()) folder->rename_folder();
}

Offset LogDir::checkpointed_high_watermark(const TopicPartition& partition) const {
    return offset_in(high_watermarks_, partition);
}

std::function<Result<>()> LogDir::checkpoint_job(std::span<const CheckpointRow> rows) const {
    PartitionOffsets recovery;
    PartitionOffsets watermarks;
    PartitionOffsets starts;
    PartitionOffsets cleaned;
    for (const CheckpointRow& row : rows) {
        recovery[row.partition] = row.recovery_point;
        watermarks[row.partition] = row.high_watermark;
        if (row.log_start_offset.value > 0) starts[row.partition] = row.log_start_offset;
        if (row.cleaned_to.value > 0) cleaned[row.partition] = row.cleaned_to;
    }

    // Write the log start offsets first. A recovery point without them could bring deleted records back.
    std::vector<std::pair<fs::path, std::string>> files{
        {folder_ / log_start_checkpoint, encode_offsets(starts)},
        {folder_ / recovery_point_checkpoint, encode_offsets(recovery)},
        {folder_ / high_watermark_checkpoint, encode_offsets(watermarks)},
    };

    return [files = std::move(files), cleaned = encode_offsets(cleaned), path = folder_ / cleaner_checkpoint,
            known = cleaner_text_, disk = &disk_]() -> Result<> {
        for (const auto& [file, text] : files) {
            if (auto saved = replace_file(*disk, file, base::as_bytes(text), true); !saved) return saved;
        }

        if (cleaned == *known) return {}; // It rarely changes.
        if (auto saved = replace_file(*disk, path, base::as_bytes(cleaned), true); !saved) return saved;
        *known = cleaned;
        return {};
    };
}

Result<> LogDir::close_logs(std::span<Log* const> logs) {
    std::vector<std::pair<Log*, FlushJob::Mark>> closed;
    for (Log* log : logs) {
        const auto mark = log->close_unsynced();
        if (!mark) return mark.error();
        if (mark->upto > log->recovery_point() || log->names_unsynced()) closed.emplace_back(log, *mark);
    }

    constexpr std::size_t max_individual_syncs =
        4; // Syncing the whole disk also waits for other programs' writes.
    if (closed.size() > max_individual_syncs) {
        if (auto synced = disk_.sync_all(folder_); !synced) return synced;
    }

    for (const auto& [log, mark] : closed) {
        const FlushJob job = log->flush_job();
        if (closed.size() <= max_individual_syncs && job.run) {
            if (auto synced = job.run(); !synced) return synced;
        }
        log->flushed(mark);
    }

    return {};
}

Result<> LogDir::close(std::span<const CheckpointRow> rows, std::int64_t broker_epoch) {
    if (offline_) return *offline_;

    // Finish the renames, or a deleted partition's folder would look like a stray at the next start.
    while (!deletions_.empty()) finish_removal(TopicPartition(deletions_.begin()->first));
    if (auto saved = checkpoint_job(rows)(); !saved) return saved;

    // A broker that has not registered since startup keeps the epoch of its previous shutdown.
    const std::string text =
        fmt::format("{{\"version\":0,\"brokerEpoch\":{}}}", broker_epoch < 0 ? clean_epoch_ : broker_epoch);
    auto saved = replace_file(disk_, folder_ / clean_file, base::as_bytes(text), true);
    lock_.reset();
    return saved;
}

void LogDir::take_offline(const Error& why) {
    if (offline_) return;
    offline_ = why;
    base::log::error("storage", "log directory {} is offline: {}", folder_.string(), why.detail);
}

} // namespace storage
