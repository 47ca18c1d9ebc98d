#include "session/local/waits.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace local {

void Waits::until(std::function<bool()> condition, base::Duration limit, std::function<void(bool)> done) {
    if (closed_) return done(false);
    has_waits_ = true; // Set before checking, so that a concurrent change is not missed.
    waits_.push_back({std::move(condition), control_.liveness_time() + limit, std::move(done)});
    check();
}

void Waits::notify() {
    if (!has_waits_.load() || notified_.exchange(true)) return;
    control_.post([this] {
        notified_ = false;
        check();
    });
}

void Waits::close() {
    closed_ = true;
    for (Wait& wait : std::exchange(waits_, {})) wait.done(false);
    arm_timer();
}

void Waits::check() {
    const base::Instant now = control_.liveness_time();

    std::vector<std::pair<std::function<void(bool)>, bool>> over;
    for (auto it = waits_.begin(); it != waits_.end();) {
        const bool holds = it->condition();
        if (!holds && now < it->deadline) {
            ++it;
            continue;
        }

        over.emplace_back(std::move(it->done), holds);
        it = waits_.erase(it);
    }

    arm_timer();
    for (const auto& [done, holds] : over) done(holds);
}

void Waits::arm_timer() {
    has_waits_ = !waits_.empty();
    if (waits_.empty()) return timer_.cancel();
    timer_.set(std::ranges::min_element(waits_, {}, &Wait::deadline)->deadline, [this] { check(); });
}

} // namespace local
