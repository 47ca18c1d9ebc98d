#pragma once
// A load generator's desired state, set by the control thread and read by the generator. Any thread.

#include "base/clock.h"

#include <atomic>
#include <condition_variable>
#include <mutex>

namespace workload {

enum class DesiredState { run, pause, stop, kill };

class RunControl {
public:
    /// Stop and kill are final, except that a stop can be escalated to a kill.
    void set_desired_state(DesiredState state) {
        const std::lock_guard lock(mutex_);
        if (desired_ >= DesiredState::stop && state <= desired_) return;
        desired_ = state;
        changed_.notify_all();
    }
    DesiredState desired_state() const {
        const std::lock_guard lock(mutex_);
        return desired_;
    }
    bool should_run() const { return desired_state() < DesiredState::stop; }
    bool killed() const { return desired_state() == DesiredState::kill; }

    /// A suspended generator finishes its work, closes its client, and opens a new one afterwards. Unlike a
    /// pause, this is not the user's choice, so the desired state stays.
    void set_suspended(bool suspended) {
        const std::lock_guard lock(mutex_);
        suspended_ = suspended;
        changed_.notify_all();
    }
    bool is_suspended() const {
        const std::lock_guard lock(mutex_);
        return suspended_;
    }

    /// A consumer's processing time per record.
    void set_delay_ms(std::int32_t delay_ms) {
        const std::lock_guard lock(mutex_);
        delay_ms_ = delay_ms;
        changed_.notify_all();
    }
    std::int32_t delay_ms() const { return delay_ms_; }

    /// Sleeps for `timeout`, or until the desired state, the suspension or the delay changes.
    void wait(base::Duration timeout) const {
        std::unique_lock lock(mutex_);
        changed_.wait_for(lock, timeout,
                          [this, desired = desired_, suspended = suspended_, delay = delay_ms()] {
                              return desired_ != desired || suspended_ != suspended || delay_ms_ != delay;
                          });
    }

private:
    mutable std::mutex mutex_;
    mutable std::condition_variable changed_;
    DesiredState desired_ = DesiredState::run;
    bool suspended_ = false;
    std::atomic<std::int32_t> delay_ms_ = 0;
};

} // namespace workload
