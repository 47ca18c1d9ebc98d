#include "session/local/history/event_history_file.h"

#include "base/log.h"
#include "platform/posix_disk.h"
#include "platform/private_files.h"
#include "session/local/history/binary_history.h"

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

/// Adds the events of the file, if there is one. Returns false unless all of it could be read.
bool read_history_file(const std::filesystem::path& path, EventHistory& history) {
    std::error_code error;
    const std::filesystem::file_status status = symlink_status(path, error);
    if (!exists(status)) return true;
    // Opening a FIFO would block, and a symbolic link could name any file.
    if (!is_regular_file(status)) return false;

    platform::PosixDisk disk;
    const auto content = platform::read_file(disk, path, EventHistoryFile::max_bytes);
    if (!content) return false;

    const std::string_view text = base::as_text(*content);
    if (path.filename() == binary_history_name) return history.read(binary_history_to_lines(text)) == 0;
    // The first line is written atomically, so a file without it was truncated.
    return history.read(text) == 0 && text.find('\n') != std::string_view::npos;
}

} // namespace

EventHistoryFile::Loaded EventHistoryFile::load(const std::filesystem::path& data_dir) {
    Loaded loaded;
    if (data_dir.empty()) return loaded;

    EventHistory binary;
    for (const auto& [name, history] :
         {std::pair(event_history_name, &loaded.history), std::pair(binary_history_name, &binary)}) {
        if (!read_history_file(data_dir / name, *history)) loaded.damaged.push_back(data_dir / name);
    }

    const std::vector<api::Event> unconverted = binary.events();
    if (unconverted.empty()) return loaded;

    // After a crash during the conversion, both files have the same events.
    std::int64_t newest_ms = INT64_MIN;
    for (const api::Event& event : loaded.history.events()) newest_ms = std::max(newest_ms, event.time_ms);
    for (const api::Event& event : unconverted)
        if (event.time_ms > newest_ms) loaded.history.add(event);
    return loaded;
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
    if (std::error_code ignored; replaces && written)
        remove(path_.parent_path() / binary_history_name, ignored);

    if (!failed_.exchange(!written) && !written)
        base::log::warn("cluster", "The event history is not being saved: {}", written.error().detail);
}

} // namespace local
