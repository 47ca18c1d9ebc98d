#include "features/pipelines/firehose/spool.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>

namespace pipelines {
namespace {

/// Bounds the memory for a file that Riparium did not write.
constexpr std::uint64_t max_segment_read = 64U << 20U;
constexpr const char* delivered_file = "delivered";

std::optional<std::int64_t> parse_spool_offset(std::string_view text) {
    constexpr std::int64_t max_offset = std::int64_t{1} << 60;
    std::int64_t offset = -1;
    const char* const end = text.data() + text.size();
    if (std::from_chars(text.data(), end, offset).ptr != end || offset < 0 || offset > max_offset)
        return std::nullopt;
    return offset;
}

/// The offset is written twice, because a damaged digit would skip records.
std::string delivered_text(std::int64_t offset) {
    return fmt::format("{0} {0}.", offset);
}

/// Returns 0 for a damaged file, which only causes duplicates.
std::int64_t parse_delivered(std::string_view text) {
    const std::string_view first = text.substr(0, text.find(' '));
    const std::int64_t offset = parse_spool_offset(first).value_or(0);
    return text == delivered_text(offset) ? offset : 0;
}

} // namespace

Spool::Spool(platform::Disk& disk, std::filesystem::path folder, SpoolLimits limits)
    : disk_(disk), folder_(std::move(folder)), limits_(limits) {}

std::filesystem::path Spool::path_of(std::int64_t segment) const {
    return folder_ / fmt::format("{:020}", segment);
}

base::Result<> Spool::load() {
    if (!loaded_ && disk_.exists(folder_)) {
        const auto entries = disk_.list(folder_);
        if (!entries) return entries.error();
        for (const platform::DirectoryEntry& entry : *entries) {
            if (const auto first = parse_spool_offset(entry.name);
                first && path_of(*first).filename() == entry.name)
                segments_[*first] = entry.size;
        }
        if (const auto text = platform::read_file(disk_, folder_ / delivered_file, 64))
            delivered_ = parse_delivered(base::as_text(*text));
        end_ = delivered_;

        if (!segments_.empty()) {
            const auto [first, size] = *segments_.rbegin();
            const auto last = read_segment({first, first, 0}, size, std::nullopt);
            if (!last) return last.error();

            delivered_ = std::max(delivered_, segments_.begin()->first);
            end_ = std::max(delivered_, last->end_offset);
            // The next segment may get the same name.
            if (last->end_offset == first && disk_.remove(path_of(first))) segments_.erase(first);
        }
    }

    loaded_ = true;
    return {};
}

base::Result<> Spool::start_segment() {
    active_.reset();
    if (!disk_.exists(folder_)) {
        if (const auto made = disk_.make_folder(folder_); !made) return made;
        if (const auto synced = disk_.sync_folder(folder_.parent_path()); !synced) return synced;
    }
    auto file = disk_.open(path_of(end_), platform::OpenMode::truncate);
    if (!file) return file.error();
    if (const auto synced = disk_.sync_folder(folder_); !synced) return synced;

    active_ = std::move(*file);
    segments_[end_] = 0;
    return {};
}

base::Result<> Spool::append(const std::vector<std::string>& records, base::TimestampMs now) {
    std::vector<base::Byte> bytes;
    for (const std::string& record : records) append_spool_record(bytes, record, now);

    const std::lock_guard lock(mutex_);
    if (const auto loaded = load(); !loaded) return loaded;

    std::uint64_t total = bytes.size();
    for (const auto& segment : segments_) total += segment.second;
    if (total > limits_.total_bytes) {
        return base::Error(base::ErrorCategory::io,
                           fmt::format("The stream has reached its limit of {} MiB of undelivered records.",
                                       limits_.total_bytes >> 20U));
    }

    if (!active_ || segments_.rbegin()->second >= limits_.segment_bytes)
        if (const auto started = start_segment(); !started) return started;

    std::uint64_t& size = segments_.rbegin()->second;
    const base::Bytes parts[] = {bytes};
    auto written = active_->pwritev(parts, size);
    if (written) written = active_->fdatasync();
    if (!written) {
        (void)active_->truncate(size);
        active_.reset();
        return written;
    }

    size += bytes.size();
    end_ += std::ssize(records);
    return {};
}

base::Result<SpoolRecords> Spool::read_segment(const Cursor& from, std::uint64_t size,
                                               std::optional<std::int64_t> end_offset) {
    const auto file = disk_.open(path_of(from.segment), platform::OpenMode::read);
    if (!file) return file.error();
    std::vector<base::Byte> bytes(std::min(size - from.position, max_segment_read));
    const auto count = (*file)->pread(bytes, from.position);
    if (!count) return count.error();
    return parse_spool_records(base::Bytes(bytes.data(), *count), from.offset, end_offset);
}

void Spool::advance_cursor(std::int64_t offset) {
    const std::int64_t first_lost = std::max(cursor_.offset, delivered_);
    if (first_lost < offset && gaps_.emplace(first_lost, offset).second)
        losses_[path_of(cursor_.segment)] += offset - first_lost;
    cursor_.offset = offset;
}

base::Result<std::vector<FirehoseRecord>> Spool::read() {
    const std::lock_guard lock(mutex_);
    if (const auto loaded = load(); !loaded) return loaded.error();

    std::vector<FirehoseRecord> records;
    for (auto it = segments_.lower_bound(cursor_.segment); it != segments_.end() && records.empty(); ++it) {
        if (it->first != cursor_.segment) cursor_ = {it->first, it->first, 0};
        const std::int64_t end = std::next(it) == segments_.end() ? end_ : std::next(it)->first;
        if (cursor_.offset >= end) continue;

        auto found = read_segment(cursor_, it->second, end);
        if (!found) return found.error();
        for (FirehoseRecord& record : found->records) {
            advance_cursor(record.offset);
            ++cursor_.offset;
            if (record.offset >= delivered_) records.push_back(std::move(record));
        }
        advance_cursor(end);
        cursor_.position = it->second;
    }

    if (gaps_.contains(delivered_)) release_before(delivered_);
    return records;
}

Spool::Losses Spool::take_losses() {
    const std::lock_guard lock(mutex_);
    return std::exchange(losses_, {});
}

void Spool::rewind() {
    const std::lock_guard lock(mutex_);
    cursor_ = {};
}

void Spool::commit(std::int64_t next_offset) {
    const std::lock_guard lock(mutex_);
    release_before(next_offset);
}

void Spool::release_before(std::int64_t next_offset) {
    delivered_ = next_offset;
    for (; !gaps_.empty() && gaps_.begin()->first <= delivered_; gaps_.erase(gaps_.begin()))
        delivered_ = std::max(delivered_, gaps_.begin()->second);

    // Segments go first, which makes room on a full disk. Offsets are not reused below a stale `delivered`.
    while (!segments_.empty()) {
        const auto first = segments_.begin(), second = std::next(first);
        if ((second == segments_.end() ? end_ : second->first) > delivered_) break;
        if (second == segments_.end()) active_.reset();
        if (!disk_.remove(path_of(first->first))) break;
        segments_.erase(first);
    }
    (void)platform::replace_file(disk_, folder_ / delivered_file, base::as_bytes(delivered_text(delivered_)),
                                 false);
}

std::int64_t Spool::lag() const {
    const std::lock_guard lock(mutex_);
    return end_ - delivered_;
}

} // namespace pipelines
