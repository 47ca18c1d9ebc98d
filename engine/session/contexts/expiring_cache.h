#pragma once
// Caches one expiring secret, such as a token, and fetches it on a thread of its own. Any thread.

#include "base/clock.h"
#include "base/result.h"

#include <functional>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

namespace contexts {

template <class T>
class ExpiringCache {
public:
    /// Times are wall time, because the monotonic clock stops while a laptop is suspended.
    struct Entry {
        T value;
        base::TimestampMs refresh_at = 0, expires_at = 0;
    };
    /// May block, but must return promptly once the stop is requested.
    using Fetch = std::function<base::Result<Entry>(const std::stop_token&)>;
    /// Must not call or own the cache.
    using Callback = std::function<void(const base::Result<T>&)>;

    /// `clock` must outlive the cache. The destructor cancels a running fetch.
    ExpiringCache(const base::Clock& clock, Fetch fetch) : clock_(clock), fetch_(std::move(fetch)) {}

    /// Does not block. Concurrent calls share one fetch. If a refresh fails, the old value serves until it
    /// expires.
    void get(Callback callback) {
        const std::lock_guard lock(mutex_);
        const base::TimestampMs now = clock_.wall_ms();
        if (entry_ && now < entry_->refresh_at) return callback(entry_->value);
        if (now >= fetched_at_ && now < fetched_at_ + min_fetch_interval_ms) return callback(current());
        waiters_.push_back(std::move(callback));
        if (waiters_.size() > 1) return;
        // The previous thread has released the mutex for the last time, so joining it here is brief.
        thread_ = std::jthread([this](const std::stop_token& stop) { on_fetched(fetch_(stop)); });
    }

    /// Makes the next get() fetch again, unless the value is less than a second old.
    void invalidate() {
        const std::lock_guard lock(mutex_);
        if (entry_) entry_->refresh_at = 0;
    }

private:
    /// Protects the identity provider from a client that reconnects in a loop.
    static constexpr std::int64_t min_fetch_interval_ms = 1000;

    base::Result<T> current() const {
        if (error_ && !(entry_ && clock_.wall_ms() < entry_->expires_at)) return *error_;
        return entry_->value;
    }

    void on_fetched(base::Result<Entry> fetched) {
        const std::lock_guard lock(mutex_);
        fetched_at_ = clock_.wall_ms();
        error_.reset();
        if (fetched)
            entry_ = std::move(*fetched);
        else
            error_ = fetched.error();
        for (const Callback& waiter : std::exchange(waiters_, {})) waiter(current());
    }

    const base::Clock& clock_;
    const Fetch fetch_;
    std::mutex mutex_;
    std::optional<Entry> entry_;
    std::optional<base::Error> error_; // The error of the last fetch.
    base::TimestampMs fetched_at_ = -min_fetch_interval_ms;
    std::vector<Callback> waiters_; // Not empty while a fetch runs.
    std::jthread thread_;           // Last, so that it is joined first.
};

} // namespace contexts
