#include "kafka/broker/tiered/remote_thread_pool.h"

#include "base/log.h"
#include "kafka/node/disk_pool.h"
#include "platform/thread.h"

#include <algorithm>
#include <utility>

namespace broker {

RemoteThreadPool::RemoteThreadPool(node::Services services, std::string name, int niceness)
    : services_(services), name_(std::move(name)), niceness_(niceness), budget_timer_(services.loop),
      sampled_at_(services.clock.now()), accounted_at_(sampled_at_) {}

RemoteThreadPool::~RemoteThreadPool() {
    cancel_all();
    {
        const std::lock_guard lock(mutex_);
        exiting_ = true;
    }
    wake_.notify_all();
    for (std::thread& thread : threads_) thread.join();
}

void RemoteThreadPool::configure(std::size_t size, std::int64_t bytes_per_second) {
    constexpr std::size_t max_threads = 256;
    size_ = std::clamp<std::size_t>(size, 1, max_threads);
    budget_.change_rate(bytes_per_second);
    dispatch();
}

void RemoteThreadPool::run(Job job) {
    queued_.push_back(std::move(job));
    dispatch();
}

void RemoteThreadPool::cancel_all() {
    if (budget_timer_.armed()) budget_timer_.cancel();
    queued_.clear();
    for (auto& [id, job] : std::exchange(running_, {})) job.cancel.request_stop();
}

void RemoteThreadPool::dispatch() {
    const base::Instant now = services_.loop.turn_time();
    for (; !queued_.empty() && running_.size() < size_; queued_.pop_front()) {
        Job& job = queued_.front();
        if (job.cancel.stop_requested()) continue;
        if (const base::Instant at = budget_.available_at(now); at > now)
            return budget_timer_.set(at, [this] { dispatch(); });

        budget_.take(job.bytes, now);
        start(std::move(job));
    }
}

void RemoteThreadPool::start(Job job) {
    const std::uint64_t id = next_id_++;
    auto on_loop = [this, id, alive = std::weak_ptr(alive_)] {
        if (!alive.expired()) finish(id);
    };

    {
        const std::lock_guard lock(mutex_);
        // The hold keeps the broker from reporting that it has stopped while the job uses its disk or loop.
        handed_over_.emplace_back([hold = services_.disk_pool.hold(), work = std::exchange(job.work, nullptr),
                                   stop = job.cancel.get_token(), on_loop, &loop = services_.loop]() mutable {
            std::exchange(work, nullptr)(stop);
            loop.post(on_loop);
        });
    }

    account_busy_time();
    running_.emplace(id, std::move(job));

    if (threads_.size() >= running_.size()) return wake_.notify_one();
    threads_.emplace_back([this, journal = base::log::journal()] {
        base::log::set_journal(journal);
        serve();
    });
}

void RemoteThreadPool::finish(std::uint64_t id) {
    account_busy_time();
    const auto entry = running_.extract(id);
    if (entry.empty()) return;
    dispatch();
    if (!entry.mapped().cancel.stop_requested()) entry.mapped().done();
}

void RemoteThreadPool::serve() {
    platform::set_thread_name(name_.c_str());
    if (niceness_ > 0) {
        platform::set_niceness(niceness_);
        // A batch thread does not preempt a loop when it wakes up.
        platform::use_batch_scheduling();
    }

    for (;;) {
        std::unique_lock lock(mutex_);
        wake_.wait(lock, [this] { return exiting_ || !handed_over_.empty(); });
        if (handed_over_.empty()) return;

        const auto job = std::move(handed_over_.front());
        handed_over_.pop_front();
        lock.unlock();

        job();
    }
}

void RemoteThreadPool::account_busy_time() {
    const base::Instant now = services_.clock.now();
    busy_ += (now - std::exchange(accounted_at_, now)) * std::ssize(running_);
}

double RemoteThreadPool::take_idle_ratio() {
    account_busy_time();
    const std::chrono::duration<double> busy = std::exchange(busy_, {}),
                                        elapsed = accounted_at_ - std::exchange(sampled_at_, accounted_at_);
    return elapsed.count() > 0 ? std::max(0.0, 1 - busy / elapsed / static_cast<double>(size_)) : 1;
}

} // namespace broker
