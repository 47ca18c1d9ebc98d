#include "kafka/storage/compaction/compaction_output.h"

#include "kafka/storage/segment.h"

#include "base/log.h"

namespace storage {
namespace {

constexpr std::size_t write_threshold_bytes = 1U << 20U;

records::BatchOptions options_from_header(const records::BatchHeader& header) {
    records::BatchOptions options;
    options.base_offset = header.base_offset;
    options.partition_leader_epoch = header.partition_leader_epoch;
    options.transactional = header.transactional();
    options.control = header.control();

    options.producer_id = header.producer_id;
    options.producer_epoch = header.producer_epoch;
    options.base_sequence = header.base_sequence;

    if (header.log_append_time()) options.log_append_time = header.max_timestamp;
    options.last_offset_delta = header.last_offset_delta;
    return options;
}

} // namespace

CleanedFile::CleanedFile(Disk& disk, fs::path folder, base::Offset base, const LogConfig& config)
    : disk_(disk), folder_(std::move(folder)), base_(base), interval_(config.index_interval_bytes) {}

fs::path CleanedFile::path(std::string_view suffix) const {
    return folder_ / (offset_file_name(base_, suffix) + cleaned_suffix);
}

Result<> CleanedFile::add(const records::BatchHeader& header, Bytes batch) {
    index_.add(static_cast<std::int32_t>(header.last_offset() - base_.value), size(), batch.size(),
               header.record_count > 0 ? header.max_timestamp : base::no_timestamp, interval_);
    pending_.insert(pending_.end(), batch.begin(), batch.end());
    return pending_.size() >= write_threshold_bytes ? write_pending() : Result<>();
}

Result<> CleanedFile::write_pending() {
    if (!file_) {
        auto opened = disk_.open(path(".log"), OpenMode::truncate);
        if (!opened) return opened.error();
        file_ = std::move(*opened);
    }

    const Bytes part(pending_);
    if (auto written = file_->pwritev({&part, 1}, size_); !written) return written;

    size_ += pending_.size();
    pending_.clear();
    return {};
}

Result<> CleanedFile::write_whole(std::string_view suffix, Bytes content) {
    auto file = disk_.open(path(suffix), OpenMode::truncate);
    if (!file) return file.error();
    if (auto written = (*file)->pwritev({&content, 1}, 0); !written) return written;
    return (*file)->fdatasync();
}

Result<> CleanedFile::finish() {
    if (auto written = write_pending(); !written) return written;
    if (auto synced = file_->fdatasync(); !synced) return synced;
    // Sync the indexes too, because a truncated index could look valid.
    if (auto written = write_whole(".index", index_.encode_offsets()); !written) return written;
    return write_whole(".timeindex", index_.encode_times());
}

void CleanedFile::discard() {
    file_.reset();
    for (const char* suffix : segment_files) {
        if (auto removed = disk_.remove(path(suffix)); !removed)
            base::log::warn("storage", "{}", removed.error().detail);
    }
}

base::Buffer filter_batch(const records::BatchHeader& header, base::Buffer payload,
                          const std::vector<bool>& retain, std::optional<base::TimestampMs> horizon) {
    records::BatchOptions options = options_from_header(header);
    options.codec = header.codec();
    if (!horizon && header.delete_horizon()) horizon = header.base_timestamp;
    options.delete_horizon = horizon;
    if (!horizon) options.base_timestamp = header.base_timestamp;

    records::BatchBuilder builder(options);
    records::BatchReader reader(header, std::move(payload));
    records::RecordView record;
    for (std::size_t i = 0; reader.next(record); ++i) {
        if (!retain[i]) continue;
        builder.add_at(static_cast<std::int32_t>(record.offset - header.base_offset),
                       record.produced_timestamp, record.key, record.value, record.headers);
    }
    return std::move(builder).build();
}

base::Buffer header_only_batch(const records::BatchHeader& header) {
    records::BatchOptions options = options_from_header(header);
    options.max_timestamp = header.max_timestamp;
    return records::BatchBuilder(options).build();
}

} // namespace storage
