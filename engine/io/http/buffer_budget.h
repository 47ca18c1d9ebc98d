// One memory budget for the buffers of all HTTP servers of the process. Nothing ever waits for it, because a
// client that stopped reading would then stall the others. A handler that collects a streamed body must count
// it too. Source: decision 0062.
#pragma once

#include "io/net/loop.h"

#include <list>
#include <memory>

namespace http {

inline constexpr std::size_t buffer_budget_bytes = 256 << 20;
/// Smaller buffers are not counted, so small exchanges always work. max_connections limits their total.
inline constexpr std::size_t min_budgeted_bytes = 128 << 10;

/// The bytes that one connection buffers while it waits for its client. Thread: the connection's loop.
class BufferReservation {
public:
    /// `evict` must free the buffers. It runs on `loop`, possibly after this object was destroyed.
    BufferReservation(net::Loop& loop, std::function<void()> evict) : loop_(loop), evict_(std::move(evict)) {}
    ~BufferReservation() { resize(0); }
    BufferReservation(const BufferReservation&) = delete;
    BufferReservation& operator=(const BufferReservation&) = delete;

    /// Always succeeds. Growing beyond the budget evicts the others that have made no progress for longest.
    void resize(std::size_t bytes);
    /// Notes that the client has read something. Growing also counts as progress.
    void record_progress();

private:
    net::Loop& loop_;
    const std::function<void()> evict_;
    // The budget's mutex guards the rest.
    std::size_t bytes_ = 0;
    std::list<BufferReservation*>::iterator position_; ///< Valid while bytes_ is not 0.
    bool evicted_ = false;
};

/// Counts a request body until the result is destroyed. A handler cannot be evicted, so these bodies get at
/// most half of the budget. Returns null if that half is full. Any thread.
std::shared_ptr<void> reserve_for_handler(std::size_t bytes);

} // namespace http
