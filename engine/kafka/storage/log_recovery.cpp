// Opens and recovers a log. After a clean shutdown the files are trusted. Otherwise every batch after the
// recovery point is verified and a torn tail is truncated. Missing indexes, epochs and producer state are
// rebuilt.
//
// The aim is a prefix of the log as it was written, because replication repairs only a missing tail.
//
// - Batches below the recovery point were synced, so at most their headers are read.
// - Later pages may have reached the disk in any order. So the first invalid batch ends the log, and all
//   later batches and segments are dropped even if they are valid.
// - Epochs and producer snapshots beyond the new end are dropped too. Such a snapshot would make the retry of
//   a lost batch look like a duplicate, which is acknowledged without being written.

#include "kafka/storage/log.h"

#include "kafka/storage/compaction/segment_swap.h"
#include "kafka/storage/tiered/log_tiering.h"

#include "base/log.h"

#include <algorithm>

namespace storage {
namespace {

/// A snapshot from Kafka has only each producer's last batch. This adds earlier ones
/// from near the end of the log.
Result<> enrich_producers(ProducerState& producers, Segment& active, const LogConfig& config,
                          base::TimestampMs now) {
    if (producers.empty() || active.size() == 0) return {};

    const auto index = active.index(config);
    if (!index) return index.error();
    auto file = active.file();
    if (!file) return file.error();

    constexpr std::size_t reach = 16; // Index entries. The limit keeps startup fast with many logs.
    const auto& entries = (*index)->offset_entries();
    const std::uint64_t from =
        entries.size() <= reach ? 0 : static_cast<std::uint64_t>((entries.end() - reach)->position);

    ProducerState seen;
    BatchScanner scanner(*file, from, active.size(), BatchScanner::Read::headers);
    for (;;) {
        const auto step = scanner.next();
        if (!step) return step.error();
        if (*step != BatchScanner::Step::batch) break;
        seen.record(scanner.header(), now);
    }

    producers.merge_earlier_batches(seen);
    return {};
}

/// A full disk must not prevent the start. Without its file, the index is rebuilt when it is needed.
Result<> store_or_drop_index(Segment& segment, Disk& disk) {
    const auto written = segment.write_index();
    segment.unload_index();
    if (written) return {};
    base::log::warn("storage", "{}", written.error().detail);
    return disk.remove(segment.path(".index"));
}

/// Retention leaves an empty transaction index on a full disk. Every start rebuilds it until it can be saved.
bool is_marked_for_rebuild(Disk& disk, const Segment& segment) {
    const auto index = read_file(disk, segment.path(".txnindex"));
    return index && index->empty();
}

} // namespace

Result<std::unique_ptr<Log>> Log::open(Disk& disk, const base::Clock& clock, fs::path folder,
                                       TopicPartition partition, LogConfig config, OpenOptions options) {
    std::unique_ptr<Log> log(new Log(disk, clock, std::move(folder), std::move(partition), config, options));
    if (auto loaded = log->load(options); !loaded) return loaded.error();
    return log;
}

Result<> Log::load(const OpenOptions& options) {
    folder_created_ = disk_.exists(folder_);
    if (folder_created_) {
        files_.used();
        if (auto loaded = load_folder(); !loaded) return loaded;
    }

    if (segments_.empty()) {
        segments_.push_back(
            std::make_unique<Segment>(disk_, folder_, log_start_offset_, 0, clock_.wall_ms()));
    }
    log_end_offset_ = active().base_offset();
    if (folder_created_) {
        const bool epochs_known = load_epochs();
        if (tiering_) tiering_->restore_epochs();
        if (auto recovered = recover(options.clean, epochs_known); !recovered) return recovered;
    }

    next_offset_ = log_end_offset_;
    if (log_start_offset_ > log_end_offset_) {
        base::log::warn("storage", "{} ends at {}, below its log start offset {}, and is reset",
                        partition_.text(), log_end_offset_.value, log_start_offset_.value);
        return truncate_fully_and_start_at(log_start_offset_);
    }

    if (!tiering_) log_start_offset_ = std::max(log_start_offset_, segments_.front()->base_offset());
    // The compacted records may have been replaced.
    if (cleaned_to_ > log_end_offset_) cleaned_to_ = Offset(0);
    if (epochs_.truncate_from_end(log_end_offset_)) epochs_unwritten_ = true;
    if (epochs_.truncate_from_start(log_start_offset_)) epochs_unwritten_ = true;

    recovery_point_ =
        options.clean && !recovery_.scanned ? log_end_offset_ : std::min(recovery_point_, log_end_offset_);
    if (recovery_point_ < log_end_offset_) {
        unflushed_bytes_ = active().size();
        names_unsynced_ = true; // Its directory entries may be unsynced too.
    }

    tail_ = current_tail();
    for (const auto& segment : segments_) segment->release_file();
    return {};
}

Result<> Log::load_folder() {
    auto entries = disk_.list_with_sizes(folder_, ".log");
    if (!entries) return entries.error();

    const auto swapped = [](const DirectoryEntry& entry) { return entry.name.ends_with(swap_suffix); };
    if (std::ranges::any_of(*entries, swapped)) {
        if (auto finished = finish_swaps(disk_, folder_, *entries); !finished) return finished;
        entries = disk_.list_with_sizes(folder_, ".log");
        if (!entries) return entries.error();
    }

    const auto tiered = [](const DirectoryEntry& entry) {
        return entry.name == tier_checkpoint_file || entry.name == tier_marker_file;
    };
    if (std::ranges::any_of(*entries, tiered)) {
        if (auto loaded = tiering().load(*entries); !loaded) return loaded;
    }

    for (const DirectoryEntry& entry : *entries) {
        const std::string_view name = entry.name;
        if (const auto base = parse_offset_file_name(name, ".log")) {
            segments_.push_back(
                std::make_unique<Segment>(disk_, folder_, *base, entry.size, entry.modified_ms));
        } else if (const auto offset = parse_offset_file_name(name, ".snapshot")) {
            snapshots_.push_back(*offset);
        } else if (const auto segment = parse_offset_file_name(name, ".txnindex")) {
            // It is listed after its segment, unless the deletion of that segment was interrupted.
            if (!segments_.empty() && segments_.back()->base_offset() == *segment)
                load_aborted(folder_ / entry.name, *segment);
            else if (auto removed = disk_.remove(folder_ / entry.name); !removed)
                return removed;
        } else if (name == gaps_file) {
            has_gaps_ = true;
        } else if (name.ends_with(".deleted") || name.ends_with(".tmp") || name.ends_with(".cleaned")) {
            if (auto removed = disk_.remove(folder_ / entry.name); !removed) return removed;
        }
    }

    return {};
}

void Log::load_aborted(const fs::path& file, Offset base) {
    const auto bytes = read_file(disk_, file);
    // A segment without aborts has no index, so an empty one has lost its entries.
    const bool good = bytes && !bytes->empty() && aborted_.load(*bytes);
    if (!good && !untrusted_from_) untrusted_from_ = base;
}

bool Log::load_epochs() {
    const auto bytes = read_file(disk_, folder_ / "leader-epoch-checkpoint");
    auto decoded = bytes ? EpochCache::decode(base::as_text(*bytes)) : std::nullopt;
    if (!decoded) return false;
    epochs_ = std::move(*decoded);
    return true;
}

bool Log::may_follow(Offset expected, Offset offset) const {
    return offset == expected || (offset > expected && (has_gaps_ || offset <= recovery_point_));
}

Result<> Log::recover(bool clean, bool epochs_known) {
    bool active_good = false;
    if (clean && epochs_known) {
        const auto resumed = resume_active();
        if (!resumed) return resumed.error();
        active_good = *resumed;
    }

    for (std::size_t i = 0; i < segments_.size(); ++i) {
        const bool last = i + 1 == segments_.size();
        const bool suspect = last ? !active_good : !clean && end_of(i) > recovery_point_;
        if (!suspect && epochs_known) continue;

        recovery_.scanned = recovery_.scanned || suspect;
        untrusted_from_ =
            std::min(untrusted_from_.value_or(segments_[i]->base_offset()), segments_[i]->base_offset());
        const auto whole = scan(*segments_[i], last);
        if (!whole) return whole.error();

        const Offset next = last ? log_end_offset_ : segments_[i + 1]->base_offset();
        const bool lost_tail =
            next > std::max(log_end_offset_, recovery_point_) && disk_.exists(folder_ / contiguous_file);
        if (*whole && !lost_tail && may_follow(log_end_offset_, next)) continue;

        if (auto dropped = drop_segments_from(i + 1); !dropped) return dropped;
        break;
    }

    if (recovery_.truncated_bytes > 0 || recovery_.dropped_segments > 0) {
        base::log::info("storage", "{}: recovery truncated {} bytes and {} segments after offset {}",
                        partition_.text(), recovery_.truncated_bytes, recovery_.dropped_segments,
                        log_end_offset_.value - 1);
    }

    if (auto rebuilt = rebuild_producers(clean && !recovery_.scanned); !rebuilt) return rebuilt;
    if (untrusted_from_) {
        for (std::size_t i = segment_holding(*untrusted_from_); i + 1 < segments_.size(); ++i) {
            if (auto saved = write_aborted(i); !saved && !is_marked_for_rebuild(disk_, *segments_[i]))
                return saved;
        }
    }
    untrusted_from_.reset();
    return {};
}

Result<bool> Log::resume_active() {
    Segment& segment = active();
    log_end_offset_ = segment.base_offset();
    if (segment.size() == 0) return true;
    if (!segment.load_index()) return false;

    auto file = segment.file();
    if (!file) return file.error();

    BatchScanner first(*file, 0, segment.size(), BatchScanner::Read::headers);
    const auto found = first.next();
    if (!found) return found.error();
    if (*found != BatchScanner::Step::batch ||
        !may_follow(segment.base_offset(), Offset(first.header().base_offset)))
        return false;
    segment.set_first_timestamp(first.header().max_timestamp);

    std::int64_t expected = -1; // The index does not store a batch's first offset.
    BatchScanner scanner(*file, segment.resume_index(), segment.size(), BatchScanner::Read::headers);
    for (;;) {
        const auto step = scanner.next();
        if (!step) return step.error();
        if (*step == BatchScanner::Step::end) break;
        if (*step == BatchScanner::Step::torn) return false;

        const records::BatchHeader& header = scanner.header();
        if (header.base_offset < segment.base_offset().value) return false;
        if (expected >= 0 && !may_follow(Offset(expected), Offset(header.base_offset))) return false;

        expected = header.next_offset();
        segment.index_batch(header, scanner.position(), config_, clock_.wall_ms());
        epochs_.assign(LeaderEpoch(header.partition_leader_epoch), Offset(header.base_offset));
    }

    log_end_offset_ = Offset(expected);
    return true;
}

/// Verifies one segment from its start and rebuilds its index and epochs. Bytes after the last valid batch
/// are truncated. Returns false if there were any.
Result<bool> Log::scan(Segment& segment, bool last) {
    auto file = segment.file();
    if (!file) return file.error();

    segment.forget_index();
    const std::uint64_t size = segment.size();
    const base::TimestampMs modified = clock_.wall_ms();
    Offset expected = segment.base_offset();
    LeaderEpoch epoch = epochs_.epoch_of(expected - 1);

    auto mode = expected < recovery_point_ ? BatchScanner::Read::headers : BatchScanner::Read::batches;
    std::optional<BatchScanner> scanner(std::in_place, *file, 0, size, mode);
    for (;;) {
        const auto step = scanner->next();
        if (!step) return step.error();
        if (*step != BatchScanner::Step::batch) break;

        const records::BatchHeader& header = scanner->header();
        if (mode == BatchScanner::Read::headers && Offset(header.next_offset()) > recovery_point_) {
            mode = BatchScanner::Read::batches;
            scanner.emplace(*file, scanner->position(), size, mode);
            continue;
        }

        if (!may_follow(expected, Offset(header.base_offset)) || header.partition_leader_epoch < epoch.value)
            break;
        if (header.last_offset() - segment.base_offset().value > INT32_MAX) break;
        if (mode == BatchScanner::Read::batches && !records::crc_matches(scanner->batch())) break;

        expected = Offset(header.next_offset());
        epoch = LeaderEpoch(header.partition_leader_epoch);
        if (epochs_.assign(epoch, Offset(header.base_offset))) epochs_unwritten_ = true;
        segment.index_batch(header, scanner->position(), config_, modified);
    }

    log_end_offset_ = expected;
    const std::uint64_t good = scanner->position();
    if (last && good == size && size < Segment::preallocate_from) {
        segment.mark_index_files_stale();
        return true;
    }

    // A complete segment keeps its .txnindex, because the next start may not scan it again.
    if (last || good != size) segment.remove_index_files();
    // Truncate even if all is valid, to release space that the crashed process preallocated.
    if (auto cut = segment.truncate(good); !cut) return cut.error();
    recovery_.truncated_bytes += size - good;

    if (!last && good == size) {
        if (auto stored = store_or_drop_index(segment, disk_); !stored) return stored.error();
    }
    return good == size;
}

Result<> Log::drop_segments_from(std::size_t first) {
    for (std::size_t i = segments_.size(); i > first; --i) {
        recovery_.truncated_bytes += segments_[i - 1]->size();
        ++recovery_.dropped_segments;
    }
    auto dropped = delete_segments(first, segments_.size() - first);
    if (!dropped) return dropped.error();
    if (*dropped) (*dropped)();
    return {};
}

/// Starts from the newest snapshot after a clean shutdown. After a crash it starts from the previous one,
/// because a snapshot may hold only a producer's last batch and the client may retry the last five.
Result<> Log::rebuild_producers(bool from_newest) {
    producers_.clear();
    while (!snapshots_.empty() && snapshots_.back() > log_end_offset_) {
        if (auto removed = disk_.remove(folder_ / offset_file_name(snapshots_.back(), ".snapshot")); !removed)
            return removed;
        snapshots_.pop_back();
    }

    std::size_t candidates = snapshots_.size();
    if (!from_newest && candidates > 0) --candidates;
    // The replay finds only the aborts after the snapshot, so the index files before it must be trusted.
    while (untrusted_from_ && candidates > 0 && snapshots_[candidates - 1] > *untrusted_from_) --candidates;

    for (; candidates > 0; --candidates) {
        const Offset at = snapshots_[candidates - 1];
        const auto bytes = read_file(disk_, folder_ / offset_file_name(at, ".snapshot"));
        auto decoded = bytes ? ProducerState::decode_snapshot(*bytes, clock_.wall_ms()) : std::nullopt;
        if (!decoded) continue;

        producers_ = std::move(*decoded);
        if (!from_newest || at != log_end_offset_) return replay_producers(at);
        return enrich_producers(producers_, active(), config_, clock_.wall_ms());
    }

    if (tiering_) tiering_->restore_producers();
    return replay_producers(segments_.front()->base_offset());
}

Result<> Log::replay_producers(Offset from) {
    aborted_.truncate_from_end(from);
    for (std::size_t i = segment_holding(from); i < segments_.size() && from < log_end_offset_; ++i) {
        if (segments_[i]->size() == 0) continue;

        auto file = segments_[i]->file();
        if (!file) return file.error();

        BatchScanner scanner(*file, 0, segments_[i]->size(), BatchScanner::Read::headers);
        for (;;) {
            const auto step = scanner.next();
            if (!step) return step.error();
            if (*step != BatchScanner::Step::batch) break;
            if (scanner.header().base_offset < from.value) continue;

            const auto marker = scanner.read_marker();
            if (!marker) return marker.error();
            index_if_aborted(producers_.record(scanner.header(), clock_.wall_ms(), *marker));
        }
    }

    return {};
}

} // namespace storage
