#include "kafka/storage/compaction/segment_swap.h"

#include "kafka/storage/batch_scanner.h"
#include "kafka/storage/segment.h"

#include <algorithm>
#include <set>

namespace storage {
namespace {

using base::Offset;

/// The offset after the last batch of a file.
Result<Offset> end_of_batches(Disk& disk, const fs::path& path, Offset base) {
    auto file = disk.open(path, OpenMode::read);
    if (!file) return file.error();
    const auto size = (*file)->size();
    if (!size) return size.error();

    BatchScanner scanner(std::move(*file), 0, *size, BatchScanner::Read::headers);
    for (Offset end = base;; end = Offset(scanner.header().next_offset())) {
        const auto step = scanner.next();
        if (!step) return step.error();
        if (*step != BatchScanner::Step::batch) return end;
    }
}

fs::path file_of(const fs::path& folder, Offset base, std::string_view suffix, std::string_view more = {}) {
    return folder / (offset_file_name(base, suffix) + std::string(more));
}

Result<> rename_all(Disk& disk, const fs::path& folder, Offset base, std::string_view from,
                    std::string_view to) {
    for (const char* suffix : segment_files) {
        const fs::path path = file_of(folder, base, suffix, from);
        if (!disk.exists(path)) continue;
        if (auto renamed = disk.rename(path, file_of(folder, base, suffix, to)); !renamed) return renamed;
    }
    return {};
}

/// Renames the files of the segments that start in [base, end) to `.deleted`. The .log files go last: while
/// one remains, the other files in that range are old, and afterwards any such file is new.
Result<std::vector<fs::path>> mark_replaced(Disk& disk, const fs::path& folder, Offset base, Offset end) {
    const auto entries = disk.list(folder);
    if (!entries) return entries.error();

    const auto old = [&](const DirectoryEntry& entry, std::string_view suffix) {
        const auto offset = parse_offset_file_name(entry.name, suffix);
        return offset && *offset >= base && *offset < end;
    };

    std::vector<fs::path> marked;
    if (std::ranges::none_of(*entries, [&](const auto& entry) { return old(entry, ".log"); })) return marked;

    for (const char* suffix : segment_files) {
        for (const DirectoryEntry& entry : *entries) {
            if (!old(entry, suffix)) continue;
            const fs::path to = folder / (entry.name + ".deleted");
            if (auto renamed = disk.rename(folder / entry.name, to); !renamed) return renamed.error();
            marked.push_back(to);
        }
    }

    return marked;
}

} // namespace

/// The rename of the new .log file to `.swap` is the commit point. Before it, the old segments are untouched
/// and recovery discards the new files. After it, recovery repeats the remaining renames, which is safe
/// because the new files were synced before the swap began.
Result<std::vector<fs::path>> swap_segment(Disk& disk, const fs::path& folder, Offset base, Offset end) {
    if (auto renamed = rename_all(disk, folder, base, cleaned_suffix, swap_suffix); !renamed)
        return renamed.error();
    auto replaced = mark_replaced(disk, folder, base, end);
    if (!replaced) return replaced;
    if (auto named = rename_all(disk, folder, base, swap_suffix, {}); !named) return named.error();
    return replaced;
}

Result<> finish_swaps(Disk& disk, const fs::path& folder, std::span<const DirectoryEntry> found) {
    Offset unfinished(INT64_MAX);
    std::set<Offset> swaps;
    for (const DirectoryEntry& entry : found) {
        for (const std::string suffix : segment_files) {
            if (const auto base = parse_offset_file_name(entry.name, suffix + cleaned_suffix))
                unfinished = std::min(unfinished, *base);
            if (const auto base = parse_offset_file_name(entry.name, suffix + swap_suffix))
                swaps.insert(*base);
        }
    }

    for (const Offset base : swaps) {
        const fs::path batches = file_of(folder, base, ".log", swap_suffix);
        if (base >= unfinished) {
            // Not all its files were renamed to .swap, so the old segments are intact.
            for (const char* suffix : segment_files) {
                if (auto removed = disk.remove(file_of(folder, base, suffix, swap_suffix)); !removed)
                    return removed;
            }
            continue;
        }

        if (disk.exists(batches)) {
            const auto end = end_of_batches(disk, batches, base);
            if (!end) return end.error();
            if (const auto replaced = mark_replaced(disk, folder, base, *end); !replaced)
                return replaced.error();
        }

        if (auto named = rename_all(disk, folder, base, swap_suffix, {}); !named) return named;
    }

    return {};
}

} // namespace storage
