#include "aws/pipelines/firehose/spool.h"

#include "base/crc32c.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>

namespace pipelines {
namespace {

constexpr std::size_t spool_header_bytes = 16;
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

void append_spool_record(std::vector<base::Byte>& out, std::string_view data, base::TimestampMs arrival) {
    const std::size_t at = out.size();
    out.resize(at + spool_header_bytes + data.size());
    base::store_be(&out[at + 4], static_cast<std::uint32_t>(data.size()));
    base::store_be(&out[at + 8], arrival);
    std::memcpy(out.data() + at + spool_header_bytes, data.data(), data.size());
    base::store_be(&out[at], base::crc32c(base::Bytes(out).subspan(at + 4)));
}

} // namespace

Spool::Spool(storage::Disk& disk, std::filesystem::path folder, SpoolLimits limits)
    : disk_(disk), folder_(std::move(folder)), limits_(limits) {}

std::filesystem::path Spool::path_of(std::int64_t segment) const {
    return folder_ / fmt::format("{:020}", segment);
}

base::Result<> Spool::load() {
    if (!loaded_ && disk_.exists(folder_)) {
        const auto entries = disk_.list(folder_);
        if (!entries) return entries.error();
        for (const storage::DirectoryEntry& entry : *entries)
            if (const auto first = parse_spool_offset(entry.name);
                first && path_of(*first).filename() == entry.name)
                segments_[*first] = entry.size;
        if (const auto text = storage::read_file(disk_, folder_ / delivered_file, 32))
            delivered_ = parse_spool_offset(base::as_text(*text)).value_or(0);
        end_ = delivered_;
        if (!segments_.empty()) {
            const auto [first, size] = *segments_.rbegin();
            const auto last = read_segment(first, 0, size, first);
            if (!last) return last.error();
            delivered_ = std::max(delivered_, segments_.begin()->first);
            end_ = std::max(delivered_, first + std::ssize(*last));
            // The next segment may get the same name.
            if (last->empty() && disk_.remove(path_of(first))) segments_.erase(first);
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
    auto file = disk_.open(path_of(end_), storage::OpenMode::truncate);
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
    if (total > limits_.total_bytes)
        return base::Error(kafka::ErrorCode::kafka_storage_error,
                           fmt::format("The stream has reached its limit of {} MiB of undelivered records.",
                                       limits_.total_bytes >> 20U));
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

base::Result<std::vector<FirehoseRecord>> Spool::read_segment(std::int64_t segment, std::uint64_t position,
                                                              std::uint64_t size, std::int64_t first_offset) {
    const auto file = disk_.open(path_of(segment), storage::OpenMode::read);
    if (!file) return file.error();
    std::vector<base::Byte> bytes(std::min(size - position, max_segment_read));
    const auto count = (*file)->pread(bytes, position);
    if (!count) return count.error();
    std::vector<FirehoseRecord> records;
    for (base::Bytes rest(bytes.data(), *count); rest.size() >= spool_header_bytes;) {
        const std::size_t length = spool_header_bytes + base::load_be<std::uint32_t>(&rest[4]);
        if (length > rest.size() ||
            base::crc32c(rest.first(length).subspan(4)) != base::load_be<std::uint32_t>(rest.data()))
            break;
        constexpr base::TimestampMs year_9999 = 253'370'764'800'000;
        records.push_back({0, first_offset++,
                           std::clamp<base::TimestampMs>(base::load_be<std::int64_t>(&rest[8]), 0, year_9999),
                           std::string(base::as_text(rest.first(length).subspan(spool_header_bytes)))});
        rest = rest.subspan(length);
    }
    return records;
}

base::Result<std::vector<FirehoseRecord>> Spool::read() {
    const std::lock_guard lock(mutex_);
    if (const auto loaded = load(); !loaded) return loaded.error();
    for (auto it = segments_.lower_bound(cursor_.segment); it != segments_.end(); ++it) {
        if (it->first != cursor_.segment) cursor_ = {it->first, it->first, 0};
        if (cursor_.position == it->second) continue;
        auto records = read_segment(it->first, cursor_.position, it->second, cursor_.offset);
        if (!records) return records;
        cursor_.position = it->second;
        cursor_.offset += std::ssize(*records);
        // A failed append can leave records behind whose offsets the next segment has reused.
        const std::int64_t end = std::next(it) == segments_.end() ? end_ : std::next(it)->first;
        std::erase_if(*records, [&](const FirehoseRecord& record) {
            return record.offset < delivered_ || record.offset >= end;
        });
        if (!records->empty()) return records;
    }
    return std::vector<FirehoseRecord>();
}

void Spool::rewind() {
    const std::lock_guard lock(mutex_);
    cursor_ = {};
}

void Spool::commit(std::int64_t next_offset) {
    const std::lock_guard lock(mutex_);
    delivered_ = next_offset;
    // Segments go first, which makes room on a full disk. Offsets are not reused below a stale `delivered`.
    while (!segments_.empty()) {
        const auto first = segments_.begin(), second = std::next(first);
        if ((second == segments_.end() ? end_ : second->first) > delivered_) break;
        if (second == segments_.end()) active_.reset();
        if (!disk_.remove(path_of(first->first))) break;
        segments_.erase(first);
    }
    (void)storage::replace_file(disk_, folder_ / delivered_file, base::as_bytes(std::to_string(delivered_)),
                                false);
}

std::int64_t Spool::lag() const {
    const std::lock_guard lock(mutex_);
    return end_ - delivered_;
}

} // namespace pipelines
