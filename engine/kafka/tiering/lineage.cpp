#include "kafka/tiering/lineage.h"

#include "base/planted.h"

#include <algorithm>

namespace tiering {

using base::Offset;

namespace {

auto entry_after(std::span<const EpochEntry> epochs, Offset offset) {
    return std::ranges::upper_bound(epochs, offset, {}, &EpochEntry::start);
}

/// The end of the epoch of `offset`, but at most `limit`.
Offset epoch_end(std::span<const EpochEntry> epochs, Offset offset, Offset limit) {
    const auto next = entry_after(epochs, offset);
    return next == epochs.end() ? limit : std::min(next->start, limit);
}

} // namespace

base::LeaderEpoch epoch_at(std::span<const EpochEntry> epochs, Offset offset) {
    const auto next = entry_after(epochs, offset);
    return next == epochs.begin() ? base::no_epoch : std::prev(next)->epoch;
}

Offset Lineage::known_start() const {
    return epochs.empty() ? log_end : std::max(log_start, epochs.front().start);
}

OffsetRange Lineage::valid_range(const SegmentMetadata& segment) const {
    const Offset start = std::max(known_start(), segment.leader_epochs.front().start);
    const Offset limit = std::min(log_end, segment.end_offset + 1);
    if (RIPARIUM_PLANTED(lineage_ignored)) return {start, limit};
    Offset end = start;
    while (end < limit && epoch_at(epochs, end) == epoch_at(segment.leader_epochs, end))
        end = std::min(epoch_end(epochs, end, limit), epoch_end(segment.leader_epochs, end, limit));
    return {start, end};
}

std::vector<EpochEntry> Lineage::epochs_in(OffsetRange range) const {
    std::vector<EpochEntry> entries;
    for (Offset at = std::max(range.start, known_start()); at < range.end;
         at = epoch_end(epochs, at, range.end))
        entries.push_back({epoch_at(epochs, at), at});
    return entries;
}

} // namespace tiering
