#include "session/local/history/event_history_file.h"

#include "base/log.h"
#include "platform/posix_disk.h"
#include "platform/private_files.h"

#include <utility>

namespace local {

namespace {

base::Result<> append_to_history_file(const std::filesystem::path& path, std::string_view bytes) {
    platform::PosixDisk disk;
    const auto file = disk.open(path, platform::OpenMode::read_write);
    if (!file) return file.error();
    const auto size = (*file)->size();
    if (!size) return size.error();
    const base::Bytes part = base::as_bytes(bytes);
    return (*file)->pwritev({&part, 1}, *size);
}

} // namespace

EventHistory EventHistoryFile::load(const std::filesystem::path& data_dir, std::int64_t now_ms) {
    const std::filesystem::path path = data_dir / event_history_name;
    // Opening a FIFO would block, and a symbolic link could name any file.
    std::error_code error;
    if (data_dir.empty() || !is_regular_file(std::filesystem::symlink_status(path, error))) return {};
    platform::PosixDisk disk;
    const auto content = platform::read_file(disk, path, max_bytes);
    return content ? EventHistory::parse(base::as_text(*content), now_ms) : EventHistory();
}

void EventHistoryFile::replace(const EventHistory& history) {
    std::string bytes = history.serialize();
    size_ = bytes.size();
    const std::lock_guard lock(queue_mutex_);
    queued_ = std::move(bytes);
    replace_pending_ = true;
}

void EventHistoryFile::append(const std::string& entries, const EventHistory& history) {
    size_ += entries.size();
    if (size_ > max_bytes) return replace(history);
    const std::lock_guard lock(queue_mutex_);
    queued_ += entries;
}

void EventHistoryFile::flush() {
    const std::lock_guard writing(write_mutex_);
    std::unique_lock lock(queue_mutex_);
    const std::string bytes = std::exchange(queued_, {});
    const bool replaces = std::exchange(replace_pending_, false);
    lock.unlock();

    // A failed append may have left a partial entry, and nothing after that could be read.
    if (bytes.empty() || (failed_ && !replaces)) return;
    const auto written =
        replaces ? platform::write_private_file(path_, bytes) : append_to_history_file(path_, bytes);
    if (!failed_.exchange(!written) && !written)
        base::log::warn("cluster", "The event history is not being saved: {}", written.error().detail);
}

} // namespace local
