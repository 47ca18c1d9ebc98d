#pragma once
// A thread pool for blocking work: fdatasync, cold reads, unlink, and opening and recovering logs. There is
// one pool per cluster, with threads named disk-0, disk-1 and so on. Jobs return results with Loop::post.
// Each node uses its own share of the pool, which delays its jobs during a slow-disk fault, occupies at most
// half of the threads (but at least two), and drops its jobs when the node is killed. Source: decision 0029.

#include "base/clock.h"

#include <condition_variable>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

namespace node {

class DiskPool {
public:
    explicit DiskPool(std::size_t threads = 2);
    /// Creates a node's share of `parent`, which must outlive it. `delay`, if set, returns how long to hold
    /// back each job. It is polled from any thread while the job waits, and no thread is blocked meanwhile.
    DiskPool(DiskPool& parent, std::function<base::Duration()> delay);
    /// Runs the queued jobs and joins the threads. A share calls drop() instead; its running jobs must have
    /// ended.
    ~DiskPool();
    DiskPool(const DiskPool&) = delete;
    DiskPool& operator=(const DiskPool&) = delete;

    /// Queues a job, from any thread. Jobs start in FIFO order and must not throw.
    void run(std::function<void()> job);
    /// Queues a low-priority job. These run one at a time, only while no other job is queued, and ignore
    /// slow-disk faults. Deleting thousands of files thus cannot delay a sync of the metadata log.
    void run_idle(std::function<void()> job);
    /// Like run(), but the job starts no earlier than `at`, unless the pool shuts down first.
    void run_at(base::Instant at, std::function<void()> job);

    /// For a share only: discards its queued and future jobs. `dropped` is called once none of its jobs is
    /// running, either inside this call or on a pool thread.
    void drop(std::function<void()> dropped);
    /// For a share only: makes drop() wait for work on another thread, until the result is destroyed.
    std::shared_ptr<void> hold();

private:
    struct Share;

    void work();
    std::function<void()> idle_job();
    /// Runs the job once the share's current delay has elapsed, counted from `since`.
    static void run_delayed(DiskPool& parent, const std::shared_ptr<Share>& share, base::Instant since,
                            std::function<void()> job);
    /// Stores the job in the share and returns its ticket.
    std::optional<std::uint64_t> add_job(std::function<void()> job);
    std::function<void()> next(std::unique_lock<std::mutex>& lock);

    std::mutex mutex_;
    std::condition_variable wake_;
    std::deque<std::function<void()>> jobs_;
    std::deque<std::function<void()>> idle_;
    bool idle_job_running_ = false;
    std::multimap<base::Instant, std::function<void()>> scheduled_jobs_;
    bool stopping_ = false;
    std::vector<std::thread> threads_;

    DiskPool* parent_ = nullptr;
    std::shared_ptr<Share> share_;
};

} // namespace node
