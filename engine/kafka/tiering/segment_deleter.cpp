#include "kafka/tiering/segment_deleter.h"

#include "base/planted.h"

namespace tiering {

void SegmentDeleter::start(std::vector<SegmentPtr> segments) {
    segments_ = std::move(segments);
    phase_ = Phase::mark;
}

std::optional<Step> SegmentDeleter::next(const MetadataCache& cache, std::int32_t broker_id,
                                         base::TimestampMs now_ms) {
    if (idle()) return std::nullopt;

    const RemoteLog& log = cache.log(segments_.front()->partition);
    WriteMetadata write;
    const auto add = [&](const SegmentMetadata& segment, SegmentState state) {
        write.records.emplace_back(
            SegmentUpdate{segment.partition, segment.id, broker_id, now_ms, segment.custom_metadata, state});
    };

    if (phase_ == Phase::mark) {
        for (const SegmentPtr& segment : segments_)
            if (segment->state != SegmentState::delete_started) add(*segment, SegmentState::delete_started);
        if (!write.records.empty()) return write;
        phase_ = Phase::remove;
    }

    if (phase_ == Phase::remove) {
        std::erase_if(segments_, [&](const SegmentPtr& segment) {
            if (RIPARIUM_PLANTED(deletion_not_read_back)) return false;
            const SegmentPtr current = log.segment(segment->id);
            return current ? current->state != SegmentState::delete_started : !cache.complete();
        });
        if (!idle()) return RemoveSegments{segments_};
    }

    for (const SegmentPtr& segment : segments_)
        if (log.segment(segment->id)) add(*segment, SegmentState::delete_finished);
    if (!write.records.empty()) return write;

    segments_.clear();
    return std::nullopt;
}

void SegmentDeleter::done(bool ok) {
    if (!ok || phase_ == Phase::finish) return segments_.clear();
    phase_ = phase_ == Phase::mark ? Phase::remove : Phase::finish;
}

} // namespace tiering
