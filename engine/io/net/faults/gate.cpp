#include "io/net/faults/gate.h"

#include "base/assert.h"
#include "base/log.h"
#include "io/net/faults/gate_executor.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>

namespace net {

/// Bounds the time to notice that a slow disk has recovered.
constexpr auto write_delay_poll_interval = std::chrono::milliseconds(100);

/// Delayed writes, each with the time at which it was queued.
struct Gate::Delayed {
    explicit Delayed(Loop& loop) : timer(loop) {}
    std::deque<std::pair<base::Instant, std::function<void()>>> writes;
    Timer timer;
};

Gate::Gate(Loop& loop, std::string node) : loop_(loop), node_(std::move(node)) {}
Gate::~Gate() = default;

void Gate::close() {
    RIPARIUM_ASSERT(loop_.is_safe_to_access(), "a gate closes on its loop");
    if (state_ != State::open) return;
    state_ = State::closed;
    notify_watchers();
}

void Gate::open() {
    RIPARIUM_ASSERT(loop_.is_safe_to_access(), "a gate opens on its loop");
    if (state_ != State::closed) return;

    const auto self = shared_from_this();
    state_ = State::open;
    notify_watchers();

    // A task may close the gate again. The remaining tasks then stay queued.
    while (state_ == State::open && !queued_tasks_.empty()) {
        const auto fn = std::move(queued_tasks_.front());
        queued_tasks_.pop_front();
        fn();
    }

    if (state_ != State::open) return;
    for (Timer* const timer : std::exchange(held_, {})) timer->reschedule();
}

void Gate::kill() {
    RIPARIUM_ASSERT(loop_.is_safe_to_access(), "a gate dies on its loop");
    if (state_ == State::dead) return;

    const auto self = shared_from_this();
    state_ = State::dead;
    notify_watchers();
    delayed_.reset();

    // Destroying a coroutine can destroy other coroutines and the objects that they own.
    while (!queued_tasks_.empty()) {
        const auto fn = std::move(queued_tasks_.front());
        queued_tasks_.pop_front();
    }
}

void Gate::pass(std::function<void()> fn) {
    if (state_ == State::open) return fn();
    enqueue(std::move(fn));
}

void Gate::enqueue(std::function<void()> fn) {
    if (state_ == State::closed) queued_tasks_.push_back(std::move(fn));
}

void Gate::post(std::function<void()> fn) {
    boost::asio::post(loop_.context(), [self = shared_from_this(), fn = std::move(fn)]() mutable {
        const base::log::NodeScope node(self->node_);
        self->pass(std::move(fn));
    });
}

Gate::WatchId Gate::watch(std::function<void(State)> on_change) {
    watchers_.emplace(next_watch_, std::move(on_change));
    return next_watch_++;
}

void Gate::notify_watchers() {
    const State now = state_;
    const WatchId last = next_watch_;
    for (auto at = watchers_.begin(); at != watchers_.end() && at->first < last && state_ == now;) {
        const WatchId id = at->first;
        const auto on_change = at->second; // Copied, because the callback may call unwatch().
        on_change(now);
        at = watchers_.upper_bound(id);
    }
}

bool Gate::delay_write(std::function<void()>& task) {
    const base::Duration delay = write_delay_ ? write_delay_() : base::Duration{};
    const bool others_wait = delayed_ && !delayed_->writes.empty();
    if (delay.count() <= 0 && !others_wait) return false;
    if (!delayed_) delayed_ = std::make_unique<Delayed>(loop_);
    delayed_->writes.emplace_back(std::chrono::steady_clock::now(), std::move(task));
    if (!delayed_->timer.armed()) write_later(delay);
    return true;
}

void Gate::write_later(base::Duration delay) {
    const base::Instant due = delayed_->writes.front().first + delay;
    const base::Instant soon = std::chrono::steady_clock::now() + write_delay_poll_interval;
    delayed_->timer.set(std::min(due, soon), [this] { write_delayed(); });
}

void Gate::write_delayed() {
    if (state_ == State::closed) return queued_tasks_.push_back([this] { write_delayed(); });
    const base::Duration delay = write_delay_ ? write_delay_() : base::Duration{};
    const base::Instant now = std::chrono::steady_clock::now();
    while (!delayed_->writes.empty() && delayed_->writes.front().first + delay <= now) {
        loop_.at_turn_end(TurnEnd::write, skip_if_killed(std::move(delayed_->writes.front().second)));
        delayed_->writes.pop_front();
    }
    if (!delayed_->writes.empty()) write_later(delay);
}

std::function<void()> Gate::skip_if_killed(std::function<void()> task) {
    return [self = shared_from_this(), task = std::move(task)] {
        const base::log::NodeScope node(self->node_);
        if (self->state_ != State::dead) task();
    };
}

} // namespace net
