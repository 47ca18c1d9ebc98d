#include "kafka/broker/replication/remote_producer_state.h"

#include "kafka/remote_storage/segment_reader.h"
#include "kafka/storage/producer_state.h"

#include <algorithm>

namespace broker {
namespace {

base::Result<> replay_remote_batches(remote_storage::SegmentReader& reader,
                                     const tiering::SegmentMetadata& segment, tiering::OffsetRange range,
                                     storage::ProducerState& state, const std::stop_token& stop) {
    constexpr std::size_t bytes_per_read = 4U << 20U;
    while (!range.empty()) {
        const auto read = reader.read(segment, range.start, bytes_per_read, stop);
        if (!read) return read.error();
        if (read->data.empty()) break;
        records::BatchWalker walker(read->data.bytes());
        for (auto at = walker.next(); at && at->header.next_offset() <= range.end.value; at = walker.next()) {
            const base::Buffer batch = read->data.slice(at->position, at->bytes.size());
            state.record(at->header, 0, at->header.control() ? records::marker_in(batch) : std::nullopt);
        }
        range.start = read->next_offset;
        state.last_stable_offset(std::min(range.start, range.end)); // Frees the ended transactions.
    }
    return {};
}

} // namespace

RemoteProducerState::RemoteProducerState(const tiering::RemoteLog& log, const storage::EpochCache& epochs,
                                         base::Offset offset) {
    while (epochs.epoch_of(offset - 1) != base::no_epoch) {
        const tiering::SegmentPtr segment = log.find(epochs.epoch_of(offset - 1), offset - 1);
        if (!segment || segment->end_offset + 1 == offset) {
            snapshot_segment_ = segment;
            break;
        }
        replayed_.push_back({segment, {segment->start_offset, offset}});
        offset = segment->start_offset;
    }
    std::ranges::reverse(replayed_);
}

base::Result<std::vector<base::Byte>>
RemoteProducerState::fetch(const std::shared_ptr<remote_storage::ObjectStore>& store,
                           std::stop_token stop) const {
    std::optional<storage::ProducerState> state(std::in_place);
    if (snapshot_segment_) {
        const auto part = remote_storage::SegmentPart::producer_snapshot;
        const auto snapshot = remote_storage::fetch_index(*store, *snapshot_segment_, part, stop);
        if (!snapshot) return snapshot.error();
        state = storage::ProducerState::decode_snapshot(*snapshot, 0);
        if (!state)
            return remote_storage::corrupt_object(*store,
                                                  remote_storage::object_key(*snapshot_segment_, part),
                                                  "it is not a producer snapshot");
    }
    remote_storage::SegmentReader reader(store);
    for (const auto& [segment, range] : replayed_)
        if (auto done = replay_remote_batches(reader, *segment, range, *state, stop); !done)
            return done.error();
    return state->encode_snapshot();
}

} // namespace broker
