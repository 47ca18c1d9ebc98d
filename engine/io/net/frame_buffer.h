#pragma once
// FrameBuffer splits received bytes into length-prefixed frames, for clients and servers. Complete frames are
// zero-copy slices of pooled slabs. Memory grows with the bytes received, never with the announced length.
// Not thread-safe.

#include "io/net/slab.h"

#include <span>

namespace net {

class FrameBuffer {
public:
    /// Frames longer than `max_frame` bytes are refused.
    explicit FrameBuffer(std::int32_t max_frame) : max_frame_(max_frame) {}
    /// Changes the maximum frame size.
    void allow(std::int32_t max_frame) { max_frame_ = max_frame; }

    /// Returns non-empty space to receive into, valid until the next call.
    /// REQUIRES: not refused(), and the caller has taken the complete frames that it wants.
    std::span<base::Byte> room();
    /// Records that `bytes` bytes were received into the space returned by room().
    void received(std::size_t bytes);

    /// Whether the next frame's length is negative or above the maximum. The stream is then unusable.
    bool refused() const;
    /// Whether the next frame has been fully received.
    bool complete() const;
    /// The next frame without its length prefix. REQUIRES: complete().
    base::Bytes peek() const { return waiting().subspan(length_size, static_cast<std::size_t>(length())); }
    /// Removes the next frame and returns it without its length prefix. REQUIRES: complete().
    base::Buffer take();
    /// The received bytes that have not been taken.
    base::Bytes waiting() const { return {slab_.data + begin_, end_ - begin_}; }
    /// Releases the memory.
    void clear();

private:
    static constexpr std::size_t length_size = 4;

    std::size_t buffered_size() const { return end_ - begin_; }
    std::int32_t length() const { return base::load_be<std::int32_t>(slab_.data + begin_); }
    void make_room();
    std::size_t slab_size_for(std::size_t need) const;

    std::int32_t max_frame_;
    Slab slab_; // [begin_, end_) is received but not yet taken.
    std::size_t begin_ = 0, end_ = 0;
    std::size_t next_slab_size_ = min_slab_size; // Next slab size; adapts to received frames.
    std::size_t largest_frame_ = 0;              // Largest frame in this slab.
};

} // namespace net
