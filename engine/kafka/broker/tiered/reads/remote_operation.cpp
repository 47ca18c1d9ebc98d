#include "kafka/broker/tiered/reads/remote_operation.h"

#include "kafka/broker/replication/partition.h"

#include <algorithm>
#include <fmt/format.h>

namespace broker {

using base::Offset;

namespace {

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
        size = walker.position();
        next_offset = Offset(at->header.next_offset());
        needs_aborts_ = needs_aborts_ || (read_committed_ && at->header.transactional());
    }
    if (size > 0)
        batches =
            size == read->data.size() ? read->data : base::Buffer::copy_of(read->data.bytes().first(size));
    else if (at && at->header.base_offset >= upto.value && upto < limit_)
        next_offset = upto; // Compaction had removed the rest of this range.
    else
        return base::Error(kafka::ErrorCode::offset_not_available);
    return size;
}

bool RemoteOffsetSearch::improves(base::TimestampMs timestamp, Offset offset) const {
    if (!found) return timestamp >= min_timestamp_;
    return timestamp > found->timestamp || (timestamp == found->timestamp && offset < found->offset);
}

base::Result<const tiering::SegmentRange*> RemoteOffsetSearch::plan(Partition& partition,
                                                                    const tiering::RemoteView& view) {
    log_start_ = partition.log_start();
    if (kind_ == Kind::latest_tiered || kind_ == Kind::earliest_pending_upload) {
        const Offset highest = view.highest_offset();
        const Offset offset = kind_ == Kind::latest_tiered ? highest : std::max(highest + 1, log_start_);
        if (offset < limit_)
            found = storage::TimestampOffset{base::no_timestamp, offset, partition.log()->epoch_of(offset)};
        return nullptr;
    }
    if (found && found->offset < log_start_) {
        found.reset();
        searched_.clear();
    }
    if (found && kind_ == Kind::by_timestamp) return nullptr;
    const tiering::SegmentRange* best = nullptr;
    auto range = view.from(log_start_);
    for (Offset at = log_start_; at < limit_; at = (range++)->offsets.end) {
        if (range == view.ranges().end() || range->offsets.start > at)
            return no_remote_segment(partition, at);
        if (!improves(range->max_timestamp_ms, at) || searched_.contains(range->offsets.end)) continue;
        if (kind_ == Kind::by_timestamp) return &*range;
        if (!best || range->max_timestamp_ms > best->max_timestamp_ms) best = &*range;
    }
    return best;
}

base::Result<std::size_t> RemoteOffsetSearch::execute(remote_storage::SegmentReader& reader,
                                                      const tiering::SegmentRange& range,
                                                      const std::stop_token& stop) {
    const Offset from = std::max(log_start_, range.offsets.start), upto = std::min(limit_, range.offsets.end);
    const auto record = kind_ == Kind::by_timestamp
                            ? reader.find_by_timestamp(*range.segment, min_timestamp_, from, upto, stop)
                            : reader.max_timestamp(*range.segment, from, upto, stop);
    if (!record) return record.error();
    searched_.insert(range.offsets.end);
    if (*record && improves((*record)->timestamp, (*record)->offset)) found = *record;
    return std::size_t{0};
}

} // namespace broker
