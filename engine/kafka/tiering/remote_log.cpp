#include "kafka/tiering/remote_log.h"

#include "base/planted.h"
#include "kafka/tiering/segment_id.h"

#include <algorithm>

namespace tiering {

using base::Offset;

namespace {

constexpr std::size_t max_remembered_removals = 256;
constexpr std::size_t tree_node_bytes = 80;

RemoteLog::Segments::key_type sort_key(const SegmentMetadata& segment) {
    return {segment.leader_epochs.front().start, segment.id};
}

std::size_t memory_of(const SegmentMetadata& segment) {
    return sizeof segment + 2 * tree_node_bytes + max_custom_metadata_bytes + segment.partition.topic.size() +
           segment.leader_epochs.size() * sizeof(EpochEntry);
}

/// A segment's state only moves forward, so a repeated or delayed record cannot revive a segment whose
/// objects are being removed. If one leader finishes a copy while another aborts it, the first record in the
/// metadata log wins on every broker, and the second is rejected.
bool is_valid_transition(const SegmentMetadata& segment, const SegmentUpdate& update) {
    switch (update.state) {
    case SegmentState::copy_started:
        return false;
    case SegmentState::copy_finished:
        return segment.state == SegmentState::copy_started ||
               (RIPARIUM_PLANTED(aborted_copy_finishes) && segment.state == SegmentState::delete_started);
    case SegmentState::delete_started:
        return segment.state < SegmentState::delete_started &&
               (update.custom_metadata == segment.custom_metadata ||
                RIPARIUM_PLANTED(abort_deletes_finished));
    case SegmentState::delete_finished:
        return segment.state == SegmentState::delete_started;
    }
    return false;
}

} // namespace

bool RemoteLog::add(SegmentMetadata segment) {
    if (segment.state != SegmentState::copy_started || by_id_.contains(segment.id) || discarded(segment.id))
        return false;
    const base::LeaderEpoch epoch = origin_of(segment).leader_epoch;
    if (epoch != base::no_epoch && epoch < latest_leader_epoch_) return false;
    latest_leader_epoch_ = std::max(latest_leader_epoch_, epoch);
    link(std::move(segment));
    return true;
}

bool RemoteLog::update(const SegmentUpdate& update) {
    const SegmentPtr known = segment(update.id);
    if (!known || !is_valid_transition(*known, update)) return false;

    unlink(*known);
    if (update.state == SegmentState::delete_started &&
        (known->state == SegmentState::copy_started || known->start_offset >= deleted_below_)) {
        discarded_.insert(update.id);
        memory_ += tree_node_bytes;
    }
    if (update.state == SegmentState::delete_finished) return true;

    SegmentMetadata updated = *known;
    updated.state = update.state;
    updated.broker_id = update.broker_id;
    updated.event_timestamp_ms = update.event_timestamp_ms;
    updated.custom_metadata = update.custom_metadata;

    link(std::move(updated));
    return true;
}

RemoteLog::Segments& RemoteLog::segments_in(SegmentState state) {
    if (state == SegmentState::copy_started) return copying_;
    return state == SegmentState::copy_finished ? finished_ : deleting_;
}

void RemoteLog::link(SegmentMetadata segment) {
    const auto added = std::make_shared<const SegmentMetadata>(std::move(segment));
    by_id_.emplace(added->id, added);
    segments_in(added->state).emplace(sort_key(*added), added);
    memory_ += memory_of(*added);
    if (added->state != SegmentState::copy_finished) return;

    ++version_;
    size_ += added->size;
    const Offset first = added->leader_epochs.front().start;
    max_span_ = std::max(max_span_, added->end_offset - first);

    // The leader's log start offset was inside this segment.
    if (first > added->start_offset) deleted_below_ = std::max(deleted_below_, first);
}

void RemoteLog::unlink(const SegmentMetadata& segment) {
    if (segment.state == SegmentState::copy_finished) {
        if (finished_.begin()->second->id == segment.id)
            deleted_below_ = std::max(deleted_below_, segment.end_offset + 1);
        size_ -= segment.size;

        removals_.push_back({++version_, segment.end_offset});
        if (removals_.size() > max_remembered_removals) {
            removals_[1].end_offset = std::max(removals_[0].end_offset, removals_[1].end_offset);
            removals_.erase(removals_.begin());
        } else {
            memory_ += sizeof(Removal);
        }
    }

    memory_ -= memory_of(segment);
    segments_in(segment.state).erase(sort_key(segment));
    by_id_.erase(segment.id);
}

SegmentPtr RemoteLog::segment(const base::Uuid& id) const {
    const auto found = by_id_.find(id);
    return found == by_id_.end() ? nullptr : found->second;
}

RemoteLog::Segments::const_iterator RemoteLog::search_start(Offset offset) const {
    return finished_.lower_bound({std::max(offset, Offset(0)) - max_span_, base::Uuid()});
}

SegmentPtr RemoteLog::find(base::LeaderEpoch epoch, Offset offset) const {
    SegmentPtr latest;
    for (auto it = search_start(offset); it != finished_.end() && it->first.first <= offset; ++it) {
        const SegmentPtr& candidate = it->second;
        if (candidate->end_offset < offset || epoch_at(candidate->leader_epochs, offset) != epoch) continue;
        if (!latest || origin_of(*candidate).leader_epoch > origin_of(*latest).leader_epoch)
            latest = candidate;
    }
    return latest;
}

bool RemoteLog::may_have_removed(std::uint64_t version, Offset offset) const {
    for (auto it = removals_.rbegin(); it != removals_.rend() && it->version > version; ++it)
        if (it->end_offset >= offset) return true;
    return false;
}

} // namespace tiering
