#include "session/router/job_queue.h"

#include "platform/thread.h"

#include <algorithm>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <set>
#include <thread>

namespace router {

/// The destructor stops the running tasks and drops the others.
class JobQueue::Threads {
public:
    explicit Threads(const JobQueue& queue) : queue_(queue) {}
    ~Threads() { stop_.request_stop(); }

    void post(Task task, std::string key) {
        const std::lock_guard lock(mutex_);
        waiting_.push_back({std::move(task), std::move(key)});
        if (threads_.size() < std::min(queue_.max_threads_, waiting_.size() + running_keys_.size()))
            threads_.emplace_back([this] { work(stop_.get_token()); });
        has_task_.notify_all();
    }

private:
    struct Entry {
        Task task;
        std::string key;
    };

    std::deque<Entry>::iterator next() {
        return std::ranges::find_if(
            waiting_, [this](const Entry& it) { return it.key.empty() || !running_keys_.contains(it.key); });
    }

    void work(const std::stop_token& stop) {
        platform::set_thread_name(queue_.thread_name_);

        std::unique_lock lock(mutex_);
        while (has_task_.wait(lock, stop, [this] { return next() != waiting_.end(); }) &&
               !stop.stop_requested()) {
            const auto entry = next();
            const Task task = std::move(entry->task);
            const auto key = running_keys_.insert(std::move(entry->key));
            waiting_.erase(entry);

            lock.unlock();
            queue_.loop_.post([stop, done = task(stop)] {
                if (!stop.stop_requested()) done(); // Otherwise the service may be gone.
            });

            lock.lock();
            running_keys_.erase(key);
        }
    }

    const JobQueue& queue_;
    std::stop_source stop_;
    std::mutex mutex_;
    std::condition_variable_any has_task_;
    std::deque<Entry> waiting_;
    std::multiset<std::string> running_keys_;
    std::vector<std::jthread> threads_;
};

JobQueue::JobQueue(net::Loop& loop, Responder& responder, const char* thread_name, std::size_t max_threads)
    : loop_(loop), responder_(responder), thread_name_(thread_name), max_threads_(max_threads) {}

JobQueue::~JobQueue() = default;

void JobQueue::post(Task task, std::string key) {
    if (!threads_) threads_ = std::make_unique<Threads>(*this);
    threads_->post(std::move(task), std::move(key));
}

void JobQueue::run(api::RequestId request_id, Job job, std::string key) {
    constexpr std::size_t max_unfinished = 10'000;
    if (unfinished_.size() >= max_unfinished) {
        return responder_.fail(request_id, base::ErrorCategory::timed_out,
                               "Too many requests are waiting for the server. Try again later.");
    }

    Task task = [this, request_id, work = std::move(job),
                 cancelled = unfinished_[request_id]](const std::stop_token& closed) mutable {
        const std::stop_callback on_closed(closed, [&] { cancelled.request_stop(); });
        return [this, request_id, body = work(cancelled.get_token())]() mutable {
            unfinished_.erase(request_id);
            responder_.respond(request_id, std::move(body));
        };
    };

    post(std::move(task), std::move(key));
}

void JobQueue::cancel(api::RequestId request_id) {
    if (const auto found = unfinished_.find(request_id); found != unfinished_.end())
        found->second.request_stop();
}

void JobQueue::fail_all(const std::string& message) {
    threads_.reset();
    for (const auto& request : std::exchange(unfinished_, {}))
        responder_.fail(request.first, base::ErrorCategory::aborted, message);
}

} // namespace router
