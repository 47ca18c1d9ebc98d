#pragma once
// JobQueue runs a service's blocking work on threads that it starts on demand, and returns the results to the
// service's loop. A job must return promptly once its stop is requested. Thread: that loop, or any while it
// is stopped.

#include "io/net/loop.h"
#include "session/router/responder.h"

#include <stop_token>

namespace router {

class JobQueue {
public:
    using Job = std::function<api::ResponseBody(const std::stop_token&)>;
    /// Returns the function to run on the loop afterwards.
    using Task = std::function<std::function<void()>(const std::stop_token&)>;

    JobQueue(net::Loop& loop, Responder& responder, const char* thread_name, std::size_t max_threads = 1);
    /// Cancels all work without responding.
    ~JobQueue();

    /// Responds to the request with the result of `job`. Jobs with the same `key`, unless it is empty, run
    /// one at a time and in order.
    void run(api::RequestId request_id, Job job, std::string key = {});
    /// Runs work that belongs to no request.
    void post(Task task, std::string key = {});
    bool has_requests() const { return !unfinished_.empty(); }

    /// Requests a stop of the request's job, if it has one. The job still responds.
    void cancel(api::RequestId request_id);
    /// Cancels all work, joins the threads and fails the requests with `aborted`.
    void fail_all(const std::string& message);

private:
    class Threads;

    net::Loop& loop_;
    Responder& responder_;
    const char* const thread_name_;
    const std::size_t max_threads_;
    std::map<api::RequestId, std::stop_source> unfinished_;
    std::unique_ptr<Threads> threads_;
};

template <class T>
api::ResponseBody response_of(base::Result<T> result) {
    if (!result) return api::Failed{result.error()};
    if constexpr (std::is_void_v<T>)
        return api::Done{};
    else
        return std::move(*result);
}

} // namespace router
