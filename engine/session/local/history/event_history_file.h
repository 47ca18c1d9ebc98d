#pragma once
// EventHistoryFile stores an EventHistory in a cluster's data folder, with mode 0600. Writes are queued by
// one thread and carried out by flush() on any other.

#include "session/local/history/event_history.h"

#include <atomic>
#include <filesystem>
#include <mutex>

namespace local {

class EventHistoryFile {
public:
    /// The file is rewritten before it exceeds this size, which is twice what an EventHistory holds.
    static constexpr std::size_t max_bytes = 6 * EventHistory::max_bytes;

    struct Loaded {
        EventHistory history;
        /// The files that could not be read whole. Set them aside before a write, which would replace them.
        std::vector<std::filesystem::path> damaged;
    };
    /// Blocks, and changes nothing. It includes the events of events.bin, which the next replace() removes.
    static Loaded load(const std::filesystem::path& data_dir);

    explicit EventHistoryFile(const std::filesystem::path& data_dir) : path_(data_dir / event_history_name) {}

    /// Queues an atomic replacement of the whole file. REQUIRES: called before the first append().
    void replace(const EventHistory& history);
    /// Queues `entries`, which were just added to `history`. Replaces the file instead if it is full.
    void append(const std::string& entries, const EventHistory& history);
    /// Writes what is queued, and blocks meanwhile. Appends are not synced, so a power cut may lose them.
    void flush();
    /// Whether the last write failed. Appends are then dropped until a replacement has succeeded.
    bool has_failed() const { return failed_; }

private:
    const std::filesystem::path path_;
    std::size_t size_ = 0; ///< The size of the file after the queued writes.
    std::atomic<bool> failed_ = false;
    std::mutex write_mutex_; ///< Keeps the writes in order.
    std::mutex queue_mutex_; ///< Guards the two members below. It is never held during I/O.
    std::string queued_;
    bool replace_pending_ = false;
};

} // namespace local
