#include "io/net/liveness_clock.h"

#include "platform/thread.h"

#include <algorithm>
#include <ctime>
#include <utility>

namespace net {

using base::Duration;
using base::Instant;

LivenessClock::LivenessClock(std::shared_ptr<const base::Clock> real) : real_(std::move(real)) {}

Instant LivenessClock::advance() const {
    const Instant real = real_->now();
    if (real > earliest_deadline_) {
        // The stall may have begun at any time since the last reading. Counting a little of that interval
        // keeps the clock moving under constant overload, so that real failures are still detected.
        const Duration counted = std::clamp(earliest_deadline_ - last_reading_, Duration::zero(), tolerance);
        stalled_ += real - last_reading_ - counted;
        probe_until_ = real + probe_period;
    }

    last_reading_ = real;
    return real;
}

Instant LivenessClock::now() const {
    const std::lock_guard lock(mutex_);
    const Instant real = advance();
    return real - stalled_;
}

Duration LivenessClock::stalled() const {
    const std::lock_guard lock(mutex_);
    advance();
    return stalled_;
}

Instant LivenessClock::real_time_of(Instant deadline) const {
    if (deadline == Instant::max()) return deadline;
    const std::lock_guard lock(mutex_);
    const Instant real = advance();
    const Instant at = deadline + stalled_;
    // A caller whose deadline is microseconds away must not spin while the clock is stopped.
    return real > earliest_deadline_ && at > real ? std::max(at, real + tolerance / 2) : at;
}

void LivenessClock::update_earliest_deadline() {
    earliest_deadline_ = Instant::max();
    for (const Participant* participant : participants_)
        earliest_deadline_ = std::min(earliest_deadline_, participant->check_in_deadline_);
}

LivenessClock::Participant::Participant(LivenessClock& clock, CpuTime cpu_time)
    : clock_(clock), cpu_time_(std::move(cpu_time)) {
    const std::lock_guard lock(clock_.mutex_);
    clock_.participants_.push_back(this);
}

LivenessClock::Participant::~Participant() {
    const std::lock_guard lock(clock_.mutex_);
    clock_.advance();
    std::erase(clock_.participants_, this);
    clock_.update_earliest_deadline();
}

LivenessClock::Participant::CpuTime LivenessClock::Participant::cpu_time_of_this_thread() {
    return platform::thread_cpu_clock();
}

Instant LivenessClock::Participant::check_in(Instant next_wake) {
    const std::lock_guard lock(clock_.mutex_);
    const Instant real = clock_.advance();

    // A longer gap between check-ins is time in which no participant ran.
    const Duration ran = std::min(real - std::exchange(clock_.last_check_in_, real), 2 * tolerance);

    if (real < clock_.probe_until_) next_wake = std::min(next_wake, real + tolerance);
    check_in_deadline_ = next_wake == Instant::max() ? next_wake : std::max(next_wake, real) + tolerance;
    cpu_when_overdue_.reset();

    for (Participant* other : clock_.participants_)
        if (other->check_in_deadline_ < real) other->record_overdue(ran);
    clock_.update_earliest_deadline();
    return next_wake;
}

void LivenessClock::Participant::record_overdue(Duration others_ran) {
    const Duration used = cpu_time_();
    const bool progressed = std::exchange(cpu_when_overdue_, used) != used;
    time_without_cpu_ = progressed ? Duration::zero() : time_without_cpu_ + others_ran;
    if (time_without_cpu_ >= blocked_after) check_in_deadline_ = Instant::max();
}

} // namespace net
