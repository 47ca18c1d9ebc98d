#pragma once
// Threads for the blocking calls of a remote store. They start on demand. Jobs wait on the loop, so a frozen
// broker starts none. Thread: the node's loop.

#include "kafka/broker/replication/replication_throttle.h"
#include "kafka/node/node.h"
#include "platform/thread.h"

#include <condition_variable>
#include <deque>
#include <map>
#include <mutex>
#include <thread>

namespace broker {

class RemoteThreadPool {
public:
    struct Job {
        std::function<void(std::stop_token)>
            work;                   ///< Runs on a thread, and must own everything that it uses.
        std::function<void()> done; ///< Runs and is destroyed on the loop.
        std::stop_source cancel;    ///< Once it is triggered, `done` does not run.
        std::int64_t bytes = 0;     ///< Charged to the rate limit when the job starts.
    };

    /// `name` is the name of the threads. See platform::set_niceness().
    RemoteThreadPool(node::Services services, std::string name, int niceness);
    /// Joins the threads. It does not block once DiskPool::drop() has reported that the node's jobs have
    /// ended.
    ~RemoteThreadPool();

    /// Sets how many jobs may run at once, and how many of their bytes may start per second.
    void configure(std::size_t size, std::int64_t bytes_per_second = ByteBudget::unlimited);
    /// Jobs start in FIFO order.
    void run(Job job);
    /// Cancels all jobs without waiting for them.
    void cancel_all();

    std::size_t size() const { return size_; }
    std::size_t queued() const { return queued_.size(); }
    /// The share of the pool's capacity that was unused since the last call, from 0 to 1.
    double take_idle_ratio();

private:
    void dispatch();
    void start(Job job);
    void finish(std::uint64_t id);
    void account_busy_time();
    void serve();

    node::Services services_;
    const std::string name_;
    const int niceness_;
    std::size_t size_ = 1;
    ByteBudget budget_;
    net::Timer budget_timer_;
    std::deque<Job> queued_;
    std::map<std::uint64_t, Job> running_;
    std::uint64_t next_id_ = 0;
    base::Duration busy_{}; ///< The sum over all threads, from `sampled_at_` to `accounted_at_`.
    base::Instant sampled_at_, accounted_at_;
    std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
    std::vector<std::thread> threads_;

    std::mutex mutex_; ///< Guards the members below.
    std::condition_variable wake_;
    std::deque<std::function<void()>> handed_over_;
    bool exiting_ = false;
};

/// The pools of one broker. They outlive its RemoteLogManager, so that stopping never blocks the loop.
struct RemoteThreadPools {
    static constexpr int background_niceness = 10;

    explicit RemoteThreadPools(node::Services services)
        : copiers(services, "remote-copy", background_niceness),
          expiration(services, "remote-expire", background_niceness), readers(services, "remote-read", 0) {}

    RemoteThreadPool copiers, expiration, readers;
};

} // namespace broker
