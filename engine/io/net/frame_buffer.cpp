#include "io/net/frame_buffer.h"

#include "base/assert.h"

#include <algorithm>

namespace net {
namespace {

constexpr std::size_t max_adaptive_slab = 16 << 20;
constexpr std::size_t large_frame_slab = 2 << 20; // Allocated once 64 KB of a frame have arrived.

} // namespace

bool FrameBuffer::refused() const {
    return buffered_size() >= length_size && (length() < 0 || length() > max_frame_);
}

bool FrameBuffer::complete() const {
    return buffered_size() >= length_size && !refused() &&
           buffered_size() - length_size >= static_cast<std::size_t>(length());
}

base::Buffer FrameBuffer::take() {
    RIPARIUM_ASSERT(complete(), "only a whole frame can be taken");
    const auto size = static_cast<std::size_t>(length());
    base::Buffer frame = slab_.slice(begin_ + length_size, size);
    begin_ += length_size + size;
    largest_frame_ = std::max(largest_frame_, length_size + size);
    if (largest_frame_ > next_slab_size_)
        next_slab_size_ = std::min(max_adaptive_slab, std::max(default_slab_size, largest_frame_));
    return frame;
}

void FrameBuffer::received(std::size_t bytes) {
    end_ += bytes;
    if (end_ == slab_.size) next_slab_size_ = std::max(next_slab_size_, default_slab_size);
}

void FrameBuffer::clear() {
    slab_ = {};
    begin_ = end_ = 0;
}

/// A large frame is read only up to its end, so that the next frame starts in a new slab.
std::span<base::Byte> FrameBuffer::room() {
    make_room();

    std::size_t until = slab_.size;
    if (buffered_size() >= length_size) {
        const std::size_t need = length_size + static_cast<std::size_t>(length());
        if (need > default_slab_size) until = std::min(until, begin_ + need);
    } else if (buffered_size() == 0 && next_slab_size_ > default_slab_size) {
        until = std::min(until, begin_ + next_slab_size_);
    }

    if (until <= end_) until = slab_.size;
    return {slab_.data + end_, until - end_};
}

/// Makes space after `end_`, moving a partial frame to a larger slab if necessary.
void FrameBuffer::make_room() {
    if (buffered_size() == 0 && slab_ && slab_.unique()) begin_ = end_ = 0;

    std::size_t need = length_size;
    if (buffered_size() >= length_size) need += static_cast<std::size_t>(length());
    const std::size_t free = slab_.size - end_;
    const bool fits = slab_ && begin_ + need <= slab_.size;
    if (fits && free > 0 && (buffered_size() >= length_size || free >= slab_.size / 8)) return;
    if (slab_ && begin_ == 0 && free > 0 && buffered_size() > 0) return; // Fill this slab first.

    if (buffered_size() == 0 && largest_frame_ < next_slab_size_ / 2 && next_slab_size_ > default_slab_size)
        next_slab_size_ = std::max(default_slab_size, next_slab_size_ / 2);

    const std::size_t kept = buffered_size();
    Slab next = take_slab(slab_size_for(need));
    if (kept > 0) std::memcpy(next.data, slab_.data + begin_, kept);

    slab_ = std::move(next);
    begin_ = 0;
    end_ = kept;
    largest_frame_ = 0;
}

/// The announced length is untrusted. A frame gets its full size only if equally large frames came before, or
/// if 64 KB of it have arrived and it is at most 2 MB. Beyond that, the buffer at most quadruples per step.
std::size_t FrameBuffer::slab_size_for(std::size_t need) const {
    if (need <= next_slab_size_) return next_slab_size_;
    const std::size_t believed = buffered_size() >= default_slab_size
                                     ? std::max(large_frame_slab, 4 * buffered_size())
                                     : default_slab_size;
    return std::min(need, std::max(believed, next_slab_size_));
}

} // namespace net
