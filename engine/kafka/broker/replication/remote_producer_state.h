#pragma once
// Rebuilds a partition's producer state at an offset from the remote tier. Usually a remote segment ends
// there, and its snapshot is the result. If replicas rolled at different offsets, or the snapshot is missing
// or corrupt, the batches after an earlier snapshot are replayed. A later snapshot is never used, because
// after an unclean election it may describe records that the leader does not have.

#include "kafka/remote_storage/object_store.h"
#include "kafka/storage/epoch_cache.h"
#include "kafka/tiering/remote_log.h"

namespace broker {

class RemoteProducerState {
public:
    /// Selects the segments for the state at `offset`. `epochs` begins at the log start offset.
    /// Thread: that of `log`, which is not used afterwards.
    RemoteProducerState(const tiering::RemoteLog& log, const storage::EpochCache& epochs,
                        base::Offset offset);

    /// Returns a producer snapshot, or an error of ObjectStore. It blocks, so do not call it on an event
    /// loop.
    base::Result<std::vector<base::Byte>> fetch(const std::shared_ptr<remote_storage::ObjectStore>& store,
                                                std::stop_token stop) const;

private:
    struct Piece {
        tiering::SegmentPtr segment;
        tiering::OffsetRange offsets;

        bool has_snapshot() const { return segment->end_offset + 1 == offsets.end; }
    };

    std::vector<Piece> pieces_;  ///< Adjacent, newest first.
    bool reaches_start_ = false; ///< Whether the last piece holds the oldest remote record.
};

} // namespace broker
