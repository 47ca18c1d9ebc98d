#pragma once
// The reads of the remote tier that requests need. An operation alternates between plan() on the node's loop
// and execute() on a reader thread; RemoteReadScheduler drives it. Use its results only once it is done.
// Source: KIP-405.

#include "kafka/remote_storage/segment_reader.h"
#include "kafka/tiering/remote_view.h"

namespace broker {

class Partition;

class RemoteOperation {
public:
    virtual ~RemoteOperation() = default;

    /// Returns the range that execute() reads next, or null if the operation is complete. Fails with
    /// RESOURCE_NOT_FOUND if it needs offsets that are in neither tier.
    virtual base::Result<const tiering::SegmentRange*> plan(Partition& partition,
                                                            const tiering::RemoteView& view) = 0;
    /// Returns the size of the batches that it has loaded. After an error, it may be planned again.
    virtual base::Result<std::size_t> execute(remote_storage::SegmentReader& reader,
                                              const tiering::SegmentRange& range,
                                              const std::stop_token& stop) = 0;
};

/// Loads at least one batch from one segment, with the aborted transactions among the batches.
class RemoteBatchLoad final : public RemoteOperation {
public:
    /// `limit` is the high watermark or, with `read_committed`, the last stable offset.
    RemoteBatchLoad(base::Offset from, base::Offset limit, std::size_t max_bytes, bool read_committed)
        : next_offset(from), markers_from_(from), limit_(limit), max_bytes_(max_bytes),
          read_committed_(read_committed) {}

    base::Result<const tiering::SegmentRange*> plan(Partition& partition,
                                                    const tiering::RemoteView& view) override;
    base::Result<std::size_t> execute(remote_storage::SegmentReader& reader,
                                      const tiering::SegmentRange& range,
                                      const std::stop_token& stop) override;

    /// Returns the position of a batch that starts at most 4 KiB before the one that holds `offset`.
    std::size_t position_before(base::Offset offset) const;

    base::Buffer batches;
    base::Offset next_offset;
    std::vector<storage::AbortedTransaction> aborted; ///< In the order of their markers.

private:
    struct IndexEntry {
        base::Offset offset;
        std::size_t position = 0;
    };

    std::vector<IndexEntry> index_; ///< A sparse index of `batches`.
    base::Offset markers_from_;     ///< The abort markers before this offset have been collected.
    const base::Offset limit_;
    const std::size_t max_bytes_;
    const bool read_committed_;
    bool needs_aborts_ = false;
};

/// Answers a ListOffsets query for the offsets below a limit.
class RemoteOffsetSearch final : public RemoteOperation {
public:
    enum class Kind { by_timestamp, latest_tiered, earliest_pending_upload };

    /// Kind::by_timestamp ignores records that are older than `min_timestamp` (Unix milliseconds).
    RemoteOffsetSearch(Kind kind, base::TimestampMs min_timestamp, base::Offset limit)
        : kind_(kind), min_timestamp_(min_timestamp), limit_(limit) {}

    base::Result<const tiering::SegmentRange*> plan(Partition& partition,
                                                    const tiering::RemoteView& view) override;
    base::Result<std::size_t> execute(remote_storage::SegmentReader& reader,
                                      const tiering::SegmentRange& range,
                                      const std::stop_token& stop) override;

    std::optional<storage::TimestampOffset> found;

private:
    const Kind kind_;
    const base::TimestampMs min_timestamp_;
    const base::Offset limit_;
    base::Offset from_; ///< No earlier record matches.
};

} // namespace broker
