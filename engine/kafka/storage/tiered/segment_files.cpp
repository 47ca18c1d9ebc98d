#include "kafka/storage/tiered/segment_files.h"

#include "kafka/storage/producer_state.h"
#include "kafka/storage/segment.h"

#include <fmt/format.h>

namespace storage {

using base::Offset;

namespace {

Error generation_ended(const fs::path& folder) {
    return {kafka::ErrorCode::offset_out_of_range,
            fmt::format("{} was truncated or closed while a segment was being read", folder.string())};
}

Error damaged_segment(const fs::path& path, std::uint64_t position) {
    return {kafka::ErrorCode::kafka_storage_error,
            fmt::format("{} holds no valid record batch at byte {}", path.string(), position)};
}

} // namespace

fs::path SegmentFiles::path_of(Offset offset, std::string_view suffix) const {
    return source_.folder / offset_file_name(offset, suffix);
}

/// Returns the offset at which `state` is valid.
Offset SegmentFiles::load_nearest_snapshot(ProducerState& state) const {
    Offset best = source_.segments.front().base_offset;

    const auto consider = [&](Offset at, Bytes snapshot) {
        if (at < best || at > source_.end) return;
        auto decoded = ProducerState::decode_snapshot(snapshot, 0);
        if (!decoded) return;
        state = std::move(*decoded);
        best = at;
    };

    for (auto at = source_.snapshots.rbegin(); at != source_.snapshots.rend() && *at >= best; ++at) {
        if (*at > source_.end) continue;
        if (const auto bytes = read_file(*source_.disk, path_of(*at, ".snapshot"))) consider(*at, *bytes);
    }

    if (source_.checkpoint) consider(source_.checkpoint->local_start, source_.checkpoint->producer_snapshot);
    const std::scoped_lock lock(source_.generation->mutex);
    consider(source_.generation->rebuilt_at, source_.generation->rebuilt_snapshot);
    return best;
}

Result<> SegmentFiles::replay(const Extent& segment, Offset from, ProducerState& state) const {
    const fs::path path = path_of(segment.base_offset, ".log");
    const auto file = source_.disk->open(path, OpenMode::read);
    if (!file) return file.error();

    BatchScanner scanner(*file, 0, segment.size, BatchScanner::Read::headers);
    while (!source_.generation->ended) {
        const auto step = scanner.next();
        if (!step) return step.error();
        if (*step == BatchScanner::Step::end) return {};
        if (*step == BatchScanner::Step::torn) return damaged_segment(path, scanner.position());
        if (scanner.header().base_offset < from.value) continue;

        const auto marker = scanner.read_marker();
        if (!marker) return marker.error();
        state.record(scanner.header(), 0, *marker);
    }

    return generation_ended(source_.folder);
}

Result<std::vector<Byte>> SegmentFiles::producer_snapshot() const {
    ProducerState state;
    const Offset from = load_nearest_snapshot(state);

    const std::vector<Extent>& segments = source_.segments;
    for (std::size_t i = 0; i < segments.size(); ++i) {
        const Offset end = i + 1 < segments.size() ? segments[i + 1].base_offset : source_.end;
        if (end <= from) continue;
        if (auto replayed = replay(segments[i], from, state); !replayed) return replayed.error();
        state.last_stable_offset(end); // Frees the ended transactions.
    }

    std::vector<Byte> snapshot = state.encode_snapshot();

    LogGeneration& generation = *source_.generation;
    const std::scoped_lock lock(generation.mutex);
    if (generation.ended) return generation_ended(source_.folder);

    if (from < source_.end && generation.rebuilt_at < source_.end) {
        generation.rebuilt_at = source_.end;
        generation.rebuilt_snapshot = snapshot;
    }
    return snapshot;
}

Result<> SegmentFiles::add_indexes(const std::shared_ptr<File>& file, SegmentUpload& upload) const {
    Segment segment(*source_.disk, source_.folder, source_.segments.back().base_offset, upload.size, 0);
    segment.adopt_new_file(file); // Otherwise it would recreate a file that retention has just deleted.
    const auto index = segment.index({.index_interval_bytes = source_.index_interval_bytes});
    if (!index) return index.error();
    upload.offset_index = (*index)->encode_offsets();
    upload.time_index = (*index)->encode_times();
    return {};
}

Result<SegmentUpload> SegmentFiles::complete(SegmentUpload upload) const {
    if (source_.generation->ended) return generation_ended(source_.folder);

    const fs::path path = path_of(source_.segments.back().base_offset, ".log");
    const auto opened = source_.disk->open(path, OpenMode::read);
    if (!opened) return opened.error();

    upload.size = source_.segments.back().size;
    if (auto added = add_indexes(*opened, upload); !added) return added.error();

    auto snapshot = producer_snapshot();
    if (!snapshot) return snapshot.error();
    upload.producer_snapshot = std::move(*snapshot);

    upload.read = [file = *opened, path, generation = source_.generation](std::span<Byte> into,
                                                                          std::uint64_t at) -> Result<> {
        const auto got = file->pread(into, at);
        if (generation->ended) return generation_ended(path.parent_path());
        if (!got) return got.error();
        if (*got < into.size()) return damaged_segment(path, at + *got);
        return {};
    };

    return upload;
}

} // namespace storage
