#include "kafka/broker/tiered/reads/remote_operation.h"

#include "kafka/broker/replication/partition.h"

#include <algorithm>
#include <fmt/format.h>

namespace broker {

using base::Offset;

namespace {

constexpr std::size_t block_index_interval_bytes = 4096;

base::Error no_remote_segment(const Partition& partition, Offset offset) {
    return {kafka::ErrorCode::resource_not_found,
            fmt::format("No remote segment holds offset {} of {}", offset.value, partition.name().text())};
}

} // namespace

base::Result<const tiering::SegmentRange*> RemoteBatchLoad::plan(Partition& partition,
                                                                 const tiering::RemoteView& view) {
    // The log start offset has passed these records, which the next fetch reports.
    if (markers_from_ < partition.log_start()) return base::Error(kafka::ErrorCode::offset_not_available);

    if (batches.empty()) {
        if (const tiering::SegmentRange* range = view.find(next_offset)) return range;
        return no_remote_segment(partition, next_offset);
    }

    if (!needs_aborts_) return nullptr;

    // Local retention may have moved markers to the remote tier since the previous step.
    for (auto range = view.from(markers_from_); markers_from_ < partition.local_log_start(); ++range) {
        if (range == view.ranges().end() || range->offsets.start > markers_from_)
            return no_remote_segment(partition, markers_from_);
        if (!range->segment->txn_index_empty) return &*range;
        markers_from_ = range->offsets.end;
    }

    const auto local = partition.log()->aborted().overlapping(markers_from_, next_offset);
    aborted.insert(aborted.end(), local.begin(), local.end());
    return nullptr;
}

base::Result<std::size_t> RemoteBatchLoad::execute(remote_storage::SegmentReader& reader,
                                                   const tiering::SegmentRange& range,
                                                   const std::stop_token& stop) {
    if (needs_aborts_) {
        const auto complete = reader.collect_aborted(*range.segment, markers_from_, next_offset,
                                                     range.offsets.end, aborted, stop);
        if (!complete) return complete.error();

        needs_aborts_ = !*complete;
        markers_from_ = range.offsets.end;
        return std::size_t{0};
    }

    const auto read = reader.read(*range.segment, next_offset, max_bytes_, stop);
    if (!read) return read.error();

    const Offset upto = std::min(limit_, range.offsets.end);
    records::BatchWalker walker(read->data.bytes());
    std::size_t size = 0;
    auto at = walker.next();
    for (; at && at->header.next_offset() <= upto.value; at = walker.next()) {
        if (size >= (index_.empty() ? 0 : index_.back().position) + block_index_interval_bytes)
            index_.push_back({next_offset, size});
        size = walker.position();
        next_offset = Offset(at->header.next_offset());
        needs_aborts_ = needs_aborts_ || (read_committed_ && at->header.transactional());
    }

    if (size > 0) {
        batches =
            size == read->data.size() ? read->data : base::Buffer::copy_of(read->data.bytes().first(size));
    } else if (at && at->header.base_offset >= upto.value && upto < limit_) {
        next_offset = upto; // Compaction had removed the rest of this range.
    } else {
        return base::Error(kafka::ErrorCode::offset_not_available);
    }
    return size;
}

std::size_t RemoteBatchLoad::position_before(Offset offset) const {
    const auto after = std::ranges::upper_bound(index_, offset, {}, &IndexEntry::offset);
    return after == index_.begin() ? 0 : std::prev(after)->position;
}

base::Result<const tiering::SegmentRange*> RemoteOffsetSearch::plan(Partition& partition,
                                                                    const tiering::RemoteView& view) {
    from_ = std::max(from_, partition.log_start());
    if (kind_ == Kind::latest_tiered || kind_ == Kind::earliest_pending_upload) {
        const Offset highest = view.latest_tiered_offset();
        const Offset offset = kind_ == Kind::latest_tiered ? highest : std::max(highest + 1, from_);
        if (offset < limit_)
            found = storage::TimestampOffset{base::no_timestamp, offset, partition.log()->epoch_of(offset)};
        return nullptr;
    }

    if (found && found->offset >= from_) return nullptr;
    found.reset();

    for (auto range = view.from(from_); from_ < limit_; from_ = (range++)->offsets.end) {
        if (range == view.ranges().end() || range->offsets.start > from_)
            return no_remote_segment(partition, from_);
        if (range->max_timestamp_ms >= min_timestamp_) return &*range;
    }
    return nullptr;
}

base::Result<std::size_t> RemoteOffsetSearch::execute(remote_storage::SegmentReader& reader,
                                                      const tiering::SegmentRange& range,
                                                      const std::stop_token& stop) {
    const Offset upto = std::min(limit_, range.offsets.end);
    const auto record = reader.find_by_timestamp(*range.segment, min_timestamp_, from_, upto, stop);
    if (!record) return record.error();
    found = *record;
    if (!found) from_ = upto;
    return std::size_t{0};
}

} // namespace broker
