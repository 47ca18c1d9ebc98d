#include "kafka/node/disk_pool.h"
#include "base/log.h"
#include "platform/shutdown.h"
#include "platform/thread.h"

#include <algorithm>
#include <string>
#include <utility>

namespace node {
namespace {

/// How often a delayed job checks whether the slow-disk fault was removed.
constexpr auto delay_poll_interval = std::chrono::milliseconds(100);

} // namespace

/// The jobs of one node. The pool's queue holds only their ids (tickets).
struct DiskPool::Share {
    std::function<base::Duration()> delay;
    std::size_t max_threads = 1; ///< The number of pool threads that it may occupy.
    std::mutex mutex;
    std::map<std::uint64_t, std::function<void()>> waiting;
    std::uint64_t next_job_id = 0;
    std::size_t busy = 0;
    std::deque<std::uint64_t> held; ///< Tickets that became due while `max_threads` were busy.
    int running = 0;
    bool dead = false;
    std::vector<std::function<void()>> dropped; ///< Callbacks of drop(); a stop and a kill may each add one.

    bool is_dead() {
        const std::lock_guard lock(mutex);
        return dead;
    }
    /// Runs the ticket's job and then any held ones, or holds it if the share is at its thread limit.
    void redeem(std::uint64_t job_id) {
        {
            const std::lock_guard lock(mutex);
            if (busy == max_threads) return held.push_back(job_id);
            ++busy;
        }

        for (;;) {
            run(job_id);

            const std::lock_guard lock(mutex);
            if (held.empty()) {
                --busy;
                return;
            }

            job_id = held.front();
            held.pop_front();
        }
    }
    void run(std::uint64_t job_id) {
        std::function<void()> job;
        {
            const std::lock_guard lock(mutex);
            const auto found = waiting.find(job_id);
            if (found == waiting.end()) return;

            job = std::move(found->second);
            waiting.erase(found);
            ++running;
        }

        job();
        job = nullptr; // Release the job's captures before notifying waiters.
        end_job();
    }
    void end_job() {
        std::vector<std::function<void()>> waited;
        {
            const std::lock_guard lock(mutex);
            if (--running == 0) waited = std::exchange(dropped, {});
        }
        for (const auto& notify : waited) notify();
    }
};

DiskPool::DiskPool(std::size_t threads) {
    for (std::size_t i = 0; i < threads; ++i) {
        threads_.emplace_back([this, journal = base::log::journal()] {
            base::log::set_journal(journal);
            work();
        });
        platform::set_thread_name(threads_.back().native_handle(), "disk-" + std::to_string(i));
    }
}

DiskPool::DiskPool(DiskPool& parent, std::function<base::Duration()> delay)
    : parent_(&parent), share_(std::make_shared<Share>()) {
    share_->delay = std::move(delay);
    share_->max_threads = std::max<std::size_t>(2, parent.threads_.size() / 2);
}

DiskPool::~DiskPool() {
    if (share_) {
        drop({});
        return;
    }

    {
        const std::lock_guard lock(mutex_);
        stopping_ = true;
    }
    wake_.notify_all();
    for (std::thread& thread : threads_) thread.join();
}

void DiskPool::run(std::function<void()> job) {
    if (!share_) {
        {
            const std::lock_guard lock(mutex_);
            jobs_.push_back(std::move(job));
        }
        return wake_.notify_one();
    }

    if (const auto number = add_job(std::move(job))) {
        run_delayed(*parent_, share_, std::chrono::steady_clock::now(),
                    [share = share_, number] { share->redeem(*number); });
    }
}

void DiskPool::run_delayed(DiskPool& parent, const std::shared_ptr<Share>& share, base::Instant since,
                           std::function<void()> job) {
    if (share->is_dead()) return;

    const base::Duration delay = share->delay ? share->delay() : base::Duration{};
    const base::Instant now = std::chrono::steady_clock::now();
    if (delay.count() <= 0 || since + delay <= now ||
        platform::has_shutdown_reached(platform::ShutdownStage::kill_clients))
        return parent.run(std::move(job));
    parent.run_at(std::min(since + delay, now + delay_poll_interval),
                  [&parent, share, since, job = std::move(job)] { run_delayed(parent, share, since, job); });
}

void DiskPool::run_idle(std::function<void()> job) {
    if (share_) {
        if (const auto number = add_job(std::move(job)))
            parent_->run_idle([share = share_, number] { share->run(*number); });
        return;
    }

    {
        const std::lock_guard lock(mutex_);
        idle_.push_back(std::move(job));
    }
    wake_.notify_one();
}

/// Returns nullopt if the share was dropped.
std::optional<std::uint64_t> DiskPool::add_job(std::function<void()> job) {
    const std::lock_guard lock(share_->mutex);
    if (share_->dead) return std::nullopt;
    const std::uint64_t number = share_->next_job_id++;
    share_->waiting.emplace(number, std::move(job));
    return number;
}

void DiskPool::run_at(base::Instant at, std::function<void()> job) {
    {
        const std::lock_guard lock(mutex_);
        scheduled_jobs_.emplace(at, std::move(job));
    }
    wake_.notify_one();
}

void DiskPool::drop(std::function<void()> dropped) {
    std::map<std::uint64_t, std::function<void()>> unrun;
    {
        const std::lock_guard lock(share_->mutex);
        share_->dead = true;
        unrun.swap(share_->waiting);
        if (share_->running > 0) {
            if (dropped) share_->dropped.push_back(std::move(dropped));
            return;
        }
    }

    unrun.clear();
    if (dropped) dropped();
}

std::shared_ptr<void> DiskPool::hold() {
    const std::lock_guard lock(share_->mutex);
    ++share_->running;
    return {nullptr, [share = share_](void*) { share->end_job(); }};
}

void DiskPool::work() {
    std::unique_lock lock(mutex_);
    while (auto job = next(lock)) {
        lock.unlock();
        job();
        job = nullptr;
        lock.lock();
    }
}

/// Takes the next idle job. No wake-up is needed afterwards, because its thread checks the queue again.
std::function<void()> DiskPool::idle_job() {
    idle_job_running_ = true;
    auto job = std::move(idle_.front());
    idle_.pop_front();

    return [this, job = std::move(job)]() mutable {
        job();
        job = nullptr;
        const std::lock_guard lock(mutex_);
        idle_job_running_ = false;
    };
}

/// Waits for the next job. Returns an empty function when the pool shuts down.
std::function<void()> DiskPool::next(std::unique_lock<std::mutex>& lock) {
    for (;;) {
        if (!scheduled_jobs_.empty() &&
            (stopping_ || scheduled_jobs_.begin()->first <= std::chrono::steady_clock::now())) {
            auto job = std::move(scheduled_jobs_.begin()->second);
            scheduled_jobs_.erase(scheduled_jobs_.begin());
            return job;
        }

        if (!jobs_.empty()) {
            auto job = std::move(jobs_.front());
            jobs_.pop_front();
            return job;
        }

        if (!idle_.empty() && !idle_job_running_) return idle_job();
        if (stopping_) return {};

        if (scheduled_jobs_.empty()) {
            wake_.wait(lock);
            continue;
        }
        const base::Instant next =
            scheduled_jobs_.begin()->first; // a copy: another thread may take that job meanwhile
        wake_.wait_until(lock, next);
    }
}

} // namespace node
