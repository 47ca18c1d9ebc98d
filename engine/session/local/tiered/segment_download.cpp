#include "session/local/tiered/segment_download.h"

#include "kafka/records/batch.h"
#include "kafka/remote_storage/segment_reader.h"
#include "kafka/storage/log_config.h"
#include "kafka/storage/segment.h"

namespace local {

namespace fs = std::filesystem;
using base::Offset;
using base::Result;

namespace {

/// Writes the same segment to several folders. The indexes are rebuilt, because it may be a part of the
/// original.
class RestoredSegmentWriter {
public:
    RestoredSegmentWriter(platform::Disk& disk, const std::vector<fs::path>& folders,
                          tiering::OffsetRange offsets)
        : disk_(disk), folders_(folders), offsets_(offsets) {}

    /// Ignores the batches after the range.
    Result<> append(base::Bytes batches) {
        const std::uint64_t at = size_;
        records::BatchWalker walk(batches);
        while (const auto batch = walk.next()) {
            const records::BatchHeader& header = batch->header;
            if (header.base_offset >= offsets_.end.value) break;

            // The log start offset can be inside the first batch.
            if (size_ == 0) offsets_.start = std::min(offsets_.start, Offset(header.base_offset));
            index_.add(static_cast<std::int32_t>(header.last_offset() - offsets_.start.value), size_,
                       batch->bytes.size(), header.max_timestamp, storage::LogConfig().index_interval_bytes);
            size_ += batch->bytes.size();
        }

        return write(".log", batches.first(size_ - at), at);
    }

    Result<> write_indexes(const storage::TransactionIndex& aborted) {
        if (auto written = write(".index", index_.encode_offsets(), 0); !written) return written;
        if (auto written = write(".timeindex", index_.encode_times(), 0); !written) return written;
        const auto transactions = aborted.encode(offsets_.start, offsets_.end);
        return transactions.empty() ? Result<>() : write(".txnindex", transactions, 0);
    }

private:
    Result<> write(std::string_view suffix, base::Bytes bytes, std::uint64_t at) {
        if (size_ == 0) return {}; // An earlier compaction has removed every batch of the range.

        for (const fs::path& folder : folders_) {
            const auto file =
                disk_.open(folder / storage::offset_file_name(offsets_.start, suffix),
                           at == 0 ? platform::OpenMode::truncate : platform::OpenMode::read_write);
            if (!file) return file.error();
            if (auto written = (*file)->pwritev({&bytes, 1}, at); !written) return written;
        }

        return {};
    }

    platform::Disk& disk_;
    const std::vector<fs::path>& folders_;
    tiering::OffsetRange offsets_;
    storage::SegmentIndex index_;
    std::uint64_t size_ = 0;
};

} // namespace

Result<> download_segment(const std::shared_ptr<remote_storage::ObjectStore>& store,
                          const tiering::SegmentRange& range, platform::Disk& disk,
                          const std::vector<fs::path>& folders, const std::stop_token& stop) {
    constexpr auto part = remote_storage::SegmentPart::transaction_index;
    const auto transactions = remote_storage::fetch_index(*store, *range.segment, part, stop);
    if (!transactions) return transactions.error();

    storage::TransactionIndex aborted;
    if (!aborted.load(*transactions)) {
        return remote_storage::corrupt_object(*store, remote_storage::object_key(*range.segment, part),
                                              "it is malformed");
    }

    remote_storage::SegmentReader reader(store);
    RestoredSegmentWriter writer(disk, folders, range.offsets);
    for (Offset next = range.offsets.start; next < range.offsets.end;) {
        const auto batches = reader.read(*range.segment, next, 8U << 20U, stop);
        if (!batches) return batches.error();
        if (batches->data.empty()) break;

        if (auto appended = writer.append(batches->data.bytes()); !appended) return appended;
        next = batches->next_offset;
    }

    return writer.write_indexes(aborted);
}

} // namespace local
