#pragma once
// Caches the newest batches of a node's logs in their receive buffers, so that reads at the end of a log need
// no system call. Each node has one cache, with one Lane per log. The node's oldest batch is evicted first.
// Thread: the node's loop.

#include "base/bytes.h"
#include "base/types.h"

#include <cstddef>
#include <deque>
#include <memory>

namespace storage {

class TailCache {
    struct Slot {
        base::Offset base;
        base::Offset next;
        base::Buffer batch;
    };
    struct LaneData {
        std::deque<Slot> entries;
        std::size_t bytes = 0;
        std::size_t forgotten = 0; ///< Removed entries that still have an element in `order_`.
    };

public:
    /// `capacity` bytes for all lanes, `lane_capacity` for one.
    explicit TailCache(std::size_t capacity = 16U << 20U, std::size_t lane_capacity = 4U << 20U)
        : capacity_(capacity), lane_capacity_(lane_capacity) {}

    /// The cached tail of one log: contiguous batches up to its log end offset.
    class Lane {
    public:
        explicit Lane(std::shared_ptr<TailCache> cache)
            : cache_(std::move(cache)), data_(std::make_shared<LaneData>()) {}
        ~Lane() { clear(); }
        Lane(const Lane&) = delete;
        Lane& operator=(const Lane&) = delete;

        /// Caches a batch that was just written. REQUIRES: its bytes are no longer modified.
        void add(base::Offset base, base::Offset next, const base::Buffer& batch);
        void clear();

        /// Appends whole batches, starting with the one that contains `from`, up to `limit` and `room` bytes.
        /// With `force_first`, the first batch may exceed `room`. Returns the offset after the last batch, or
        /// `from` if that offset is not cached or nothing fits.
        base::Offset read(base::Offset from, base::Offset limit, std::size_t room, bool force_first,
                          base::Buffers& out) const;
        /// Whether the cache can serve a read at this offset.
        bool holds(base::Offset offset) const;

    private:
        friend class TailCache;
        std::shared_ptr<TailCache> cache_;
        std::shared_ptr<LaneData> data_;
    };

    std::size_t bytes() const { return bytes_; }

private:
    void pop_front(LaneData& lane);
    void evict();
    /// Drops the stale elements of `order_` once they are the majority.
    void compact();

    std::size_t capacity_;
    std::size_t lane_capacity_;
    std::size_t bytes_ = 0;
    std::size_t slots_ = 0;
    std::deque<std::shared_ptr<LaneData>> order_; ///< Eviction order: the lane of each slot, oldest first.
};

} // namespace storage
