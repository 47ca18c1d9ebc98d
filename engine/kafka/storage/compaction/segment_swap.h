#pragma once
// Replaces segments with a compacted one in a crash-safe way. The new files are renamed from `.cleaned` to
// `.swap`, the old ones to `.deleted`, and then the new ones to their final names. Kafka uses the same steps,
// so it can finish an interrupted swap too. Any thread, but one at a time per folder. Source: Apache Kafka's
// UnifiedLog.replaceSegments and LogLoader.

#include "kafka/storage/disk/disk_types.h"

#include "base/types.h"

#include <span>
#include <vector>

namespace storage {

/// The suffixes of a file that is still being written, and of a complete one that awaits its rename.
inline constexpr const char* cleaned_suffix = ".cleaned";
inline constexpr const char* swap_suffix = ".swap";
/// The files of a segment, in rename order. The .log file must be last.
inline constexpr const char* segment_files[] = {".txnindex", ".timeindex", ".index", ".log"};

/// Replaces all segments that start in [base, end) with the `.cleaned` segment `base`. Returns the files to
/// delete. After an error, only finish_swaps() can repair the folder.
Result<std::vector<fs::path>> swap_segment(Disk& disk, const fs::path& folder, base::Offset base,
                                           base::Offset end);

/// At startup, completes interrupted swaps and discards incomplete ones. `found` is the folder's listing.
Result<> finish_swaps(Disk& disk, const fs::path& folder, std::span<const DirectoryEntry> found);

} // namespace storage
