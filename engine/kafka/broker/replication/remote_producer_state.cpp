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

base::Result<storage::ProducerState> fetch_producer_snapshot(remote_storage::ObjectStore& store,
                                                             const tiering::SegmentMetadata& segment,
                                                             const std::stop_token& stop) {
    const auto part = remote_storage::SegmentPart::producer_snapshot;
    const auto snapshot = remote_storage::fetch_index(store, segment, part, stop);
    if (!snapshot) return snapshot.error();
    if (auto state = storage::ProducerState::decode_snapshot(*snapshot, 0)) return std::move(*state);
    return remote_storage::corrupt_object(store, remote_storage::object_key(segment, part),
                                          "it is not a producer snapshot");
}

} // namespace

RemoteProducerState::RemoteProducerState(const tiering::RemoteLog& log, const storage::EpochCache& epochs,
                                         base::Offset offset) {
    constexpr int max_snapshots = 8; // Limits the work on the loop, and the replay.

    for (int snapshots = 0;;) {
        const tiering::SegmentPtr segment = log.find(epochs.epoch_of(offset - 1), offset - 1);
        reaches_start_ = !segment;
        if (!segment || snapshots == max_snapshots) return;

        pieces_.push_back({segment, {segment->start_offset, offset}});
        if (pieces_.back().has_snapshot()) ++snapshots;
        offset = segment->start_offset;
    }
}

base::Result<std::vector<base::Byte>>
RemoteProducerState::fetch(const std::shared_ptr<remote_storage::ObjectStore>& store,
                           std::stop_token stop) const {
    storage::ProducerState state;
    auto piece = pieces_.begin();
    for (; piece != pieces_.end(); ++piece) {
        if (!piece->has_snapshot()) continue;

        auto snapshot = fetch_producer_snapshot(*store, *piece->segment, stop);
        if (snapshot) {
            state = std::move(*snapshot);
            break;
        }

        const bool has_fallback = reaches_start_ || piece + 1 != pieces_.end();
        if (!has_fallback || !remote_storage::is_damage(snapshot.error())) return snapshot.error();
    }

    remote_storage::SegmentReader reader(store);
    while (piece != pieces_.begin()) {
        --piece;
        if (auto done = replay_remote_batches(reader, *piece->segment, piece->offsets, state, stop); !done)
            return done.error();
    }

    return state.encode_snapshot();
}

} // namespace broker
