#include "kafka/tiering/remote_view.h"

#include <algorithm>

namespace tiering {

using base::Offset;

std::int64_t SegmentRange::size() const {
    const auto all = static_cast<double>(segment->end_offset + 1 - segment->start_offset);
    return static_cast<std::int64_t>(static_cast<double>(offsets.end - offsets.start) / all * segment->size);
}

void RemoteView::refresh(const RemoteLog& log, const Lineage& lineage) {
    const EpochEntry last_epoch = lineage.epochs.empty() ? EpochEntry() : lineage.epochs.back();
    const bool end_matters = behind_ ? lineage.log_end != log_end_ : lineage.log_end < log_end_;
    if (!end_matters && log.version() == version_ && last_epoch == last_epoch_ &&
        lineage.log_start == log_start_ && lineage.known_start() == known_start_)
        return;

    const Offset latest = latest_tiered_offset();
    if (is_outdated(log, lineage)) *this = RemoteView();
    last_trimmed_ = latest < lineage.log_start ? latest : Offset(-1);

    version_ = log.version();
    last_epoch_ = last_epoch;
    log_start_ = lineage.log_start;
    known_start_ = lineage.known_start();
    log_end_ = lineage.log_end;

    trim();
    extend(log, lineage);
}

bool RemoteView::is_outdated(const RemoteLog& log, const Lineage& lineage) const {
    if (ranges_.empty()) return false;
    if (!gaps_.empty() || lineage.log_start < log_start_ || lineage.known_start() > lineage.log_start)
        return true;
    // If the last record is still in the lineage, so are all records before it.
    return lineage.valid_range(*ranges_.back().segment).end < end() ||
           log.may_have_removed(version_, lineage.log_start);
}

void RemoteView::trim() {
    while (!ranges_.empty() && ranges_.front().offsets.start < log_start_) {
        SegmentRange& first = ranges_.front();
        size_ -= first.size();
        first.offsets.start = log_start_;
        if (first.offsets.empty())
            ranges_.pop_front();
        else
            size_ += first.size();
    }
}

void RemoteView::extend(const RemoteLog& log, const Lineage& lineage) {
    behind_ = false;
    for (auto it = log.search_start(end()); it != log.finished().end(); ++it) {
        const SegmentPtr& segment = it->second;
        if (segment->end_offset < end()) continue;

        behind_ = behind_ || segment->end_offset >= lineage.log_end;
        if (it->first.first >= lineage.log_end) break;

        OffsetRange offsets = lineage.valid_range(*segment);
        offsets.start = std::max(offsets.start, end());
        if (offsets.empty()) continue;

        if (offsets.start > end()) gaps_.push_back({end(), offsets.start});
        if (!ranges_.empty() && ranges_.back().segment == segment) {
            size_ -= ranges_.back().size();
            ranges_.back().offsets.end = offsets.end;
        } else {
            ranges_.push_back({segment, offsets, segment->max_timestamp_ms});
        }
        size_ += ranges_.back().size();
    }
}

RemoteView::Ranges::const_iterator RemoteView::from(Offset offset) const {
    return std::partition_point(ranges_.begin(), ranges_.end(),
                                [&](const SegmentRange& range) { return range.offsets.end <= offset; });
}

const SegmentRange* RemoteView::find(Offset offset) const {
    const auto found = from(offset);
    return found != ranges_.end() && found->offsets.contains(offset) ? &*found : nullptr;
}

const SegmentRange* RemoteView::find_by_time(base::TimestampMs timestamp, Offset start) const {
    const auto reaches = [&](const SegmentRange& range) { return range.max_timestamp_ms >= timestamp; };
    const auto found = std::find_if(from(start), ranges_.end(), reaches);
    return found == ranges_.end() ? nullptr : &*found;
}

Offset RemoteView::highest_offset() const {
    return ranges_.empty() ? Offset(-1) : end() - 1;
}

Offset RemoteView::first_missing(Offset start) const {
    const auto next_gap = std::ranges::upper_bound(gaps_, start, {}, &OffsetRange::end);
    return std::max(start, next_gap == gaps_.end() ? end() : next_gap->start);
}

Offset RemoteView::deletable_below() const {
    return first_missing(log_start_);
}

std::optional<OffsetRange> RemoteView::gap(Offset local_log_start) const {
    OffsetRange missing = gaps_.empty() ? OffsetRange{end(), local_log_start} : gaps_.front();
    missing.end = std::min(missing.end, local_log_start);
    if (missing.empty()) return std::nullopt;
    return missing;
}

} // namespace tiering
