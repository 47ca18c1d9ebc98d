#pragma once
// One leader with a store and a metadata topic that respond at once. A record takes 10 bytes, and its
// timestamp equals its offset.

#include "kafka/tiering/deleted_topics_task.h"
#include "kafka/tiering/partition_task.h"
#include "kafka/tiering/segment_id.h"

#include <utility>

namespace tiering::fixture {

using base::LeaderEpoch;
using base::Offset;

inline const TopicIdPartition orders{*base::Uuid::parse("8fLz9PX29_gBAgMEBQYHiA"), 3, "orders"};

inline EpochEntry epoch_from(int epoch, std::int64_t start) {
    return {LeaderEpoch(epoch), Offset(start)};
}

inline SegmentUpdate update_of(const SegmentMetadata& segment, SegmentState state,
                               CustomMetadata custom = std::vector<base::Byte>()) {
    return {segment.partition, segment.id, 1, 0, std::move(custom), state};
}

struct TieredPartition {
    /// `bounds` are the base offsets of the local segments and the log end offset.
    explicit TieredPartition(const std::vector<std::int64_t>& bounds) {
        for (std::size_t i = 1; i < bounds.size(); ++i) {
            state.segments.push_back({{Offset(bounds[i - 1]), Offset(bounds[i])},
                                      (bounds[i] - bounds[i - 1]) * 10,
                                      bounds[i] - 1});
        }
        state.lineage = {{epoch_from(0, 0), epoch_from(5, bounds.back())}, Offset(0), Offset(bounds.back())};
        state.high_watermark = state.last_stable_offset = state.lineage.log_end;
    }

    /// Another leader uploads offsets of epoch 0, without writing metadata.
    SegmentMetadata uploaded(std::int64_t start, std::int64_t end, int leader_epoch = 0) {
        SegmentMetadata segment;
        segment.partition = orders;
        segment.id = make_segment_id(orders, {LeaderEpoch(leader_epoch), Offset(50)}, ++sequence);
        segment.start_offset = Offset(start);
        segment.end_offset = Offset(end - 1);
        segment.max_timestamp_ms = end - 1;
        segment.leader_epochs = {epoch_from(0, start)};
        segment.size = static_cast<std::int32_t>(end - start) * 10;
        return store[segment.id] = segment;
    }
    SegmentMetadata copied(std::int64_t start, std::int64_t end, int leader_epoch = 0) {
        const SegmentMetadata segment = uploaded(start, end, leader_epoch);
        cache.apply(segment).value();
        cache.apply(update_of(segment, SegmentState::copy_finished)).value();
        return segment;
    }

    StepResult perform(const Step& step) {
        StepResult result{store_up, {}, {}};

        if (const auto* write = std::get_if<WriteMetadata>(&step)) {
            if (before_write) std::exchange(before_write, nullptr)();
            for (const MetadataRecord& record : write->records) {
                const auto* update = std::get_if<SegmentUpdate>(&record);
                transcript += std::array{"started ", "finished ", "deleting ", "deleted "}.at(
                    update ? static_cast<std::size_t>(update->state) : 0);
                (void)cache.apply(encode(record), 0, 1);
            }

            result.ok = true;
        } else if (const auto* advance = std::get_if<AdvanceLogStart>(&step)) {
            transcript += "start=" + std::to_string(advance->offset.value) + ' ';
            state.lineage.log_start = advance->offset;
            if (followers_fetch) state.low_watermark = advance->offset;
            result.ok = true;
        } else if (const auto* copy = std::get_if<CopySegment>(&step)) {
            transcript += "upload=" + std::to_string(copy->segment->start_offset.value) + ' ';
            if (store_up) store[copy->segment->id] = *copy->segment;
        } else if (const auto* remove = std::get_if<RemoveSegments>(&step)) {
            for (const SegmentPtr& segment : remove->segments) {
                transcript += "remove=" + std::to_string(segment->start_offset.value) + ' ';
                if (store_up) store.erase(segment->id);
            }
        } else {
            for (const auto& [id, segment] : store) result.listed.push_back(segment);
        }

        return result;
    }

    /// Runs the task until it is idle, and returns its steps.
    std::string run(base::Duration later = {}) {
        now.instant += later;
        while (const auto step = task.next(state, cache, view, now)) task.done(perform(*step), now.instant);
        return std::exchange(transcript, {});
    }
    const RemoteLog& log() const { return cache.log(orders); }
    const RemoteView& refreshed() {
        view.refresh(log(), state.lineage);
        return view;
    }

    LeaderState state;
    MetadataCache cache;
    RemoteView view;
    PartitionTask task{orders, LeaderEpoch(5), {}, 0};
    std::map<base::Uuid, SegmentMetadata> store;
    Now now;
    bool store_up = true, followers_fetch = true;
    std::function<void()> before_write; ///< Runs once, for records that overtake the task's.
    std::string transcript;
    std::uint32_t sequence = 0;
};

} // namespace tiering::fixture
