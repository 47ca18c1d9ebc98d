#include "io/http/buffer_budget.h"

#include <mutex>
#include <utility>
#include <vector>

namespace http {
namespace {

struct BufferBudget {
    std::mutex mutex;
    std::size_t connection_bytes = 0, handler_bytes = 0;
    std::list<BufferReservation*> by_progress; ///< The reservations that have bytes, least recent first.
};

BufferBudget& buffer_budget() {
    static auto* const budget = new BufferBudget; // Never destroyed: a server may still run during exit().
    return *budget;
}

} // namespace

void BufferReservation::resize(std::size_t bytes) {
    if (bytes < min_budgeted_bytes) bytes = 0;
    BufferBudget& budget = buffer_budget();
    std::unique_lock lock(budget.mutex);
    if (evicted_ || bytes == bytes_) return;
    if (bytes_ == 0) position_ = budget.by_progress.insert(budget.by_progress.end(), this);
    if (bytes == 0) budget.by_progress.erase(position_);
    budget.connection_bytes = budget.connection_bytes - bytes_ + bytes;
    if (std::exchange(bytes_, bytes) > bytes) return;

    // This loop's victims are freed at once, because it may produce many responses before its next turn.
    std::vector<std::function<void()>> on_this_loop;
    budget.by_progress.splice(budget.by_progress.end(), budget.by_progress, position_);
    while (budget.connection_bytes + budget.handler_bytes > buffer_budget_bytes &&
           budget.by_progress.front() != this) {
        BufferReservation& victim = *budget.by_progress.front();
        budget.by_progress.pop_front();
        budget.connection_bytes -= std::exchange(victim.bytes_, 0);
        victim.evicted_ = true;
        &victim.loop_ == &loop_ ? on_this_loop.push_back(victim.evict_) : victim.loop_.post(victim.evict_);
    }
    lock.unlock();
    for (const auto& evict : on_this_loop) evict();
}

void BufferReservation::record_progress() {
    BufferBudget& budget = buffer_budget();
    const std::lock_guard lock(budget.mutex);
    if (bytes_ > 0) budget.by_progress.splice(budget.by_progress.end(), budget.by_progress, position_);
}

std::shared_ptr<void> reserve_for_handler(std::size_t bytes) {
    if (bytes < min_budgeted_bytes) bytes = 0;

    BufferBudget& budget = buffer_budget();
    {
        const std::lock_guard lock(budget.mutex);
        if (budget.handler_bytes + bytes > buffer_budget_bytes / 2) return nullptr;
        budget.handler_bytes += bytes;
    }

    return {&budget, [bytes](BufferBudget* owner) {
                const std::lock_guard lock(owner->mutex);
                owner->handler_bytes -= bytes;
            }};
}

} // namespace http
