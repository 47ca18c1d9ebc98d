#include "session/schemas/schema_service.h"

#include <condition_variable>
#include <deque>
#include <mutex>
#include <pthread.h>
#include <thread>

namespace schemas {

/// Runs tasks in order. The destructor stops the current one and drops the others.
class SchemaService::Worker {
public:
    using Task = std::function<void(Stop)>;

    void post(Task task) {
        const std::lock_guard lock(mutex_);
        tasks_.push_back(std::move(task));
        has_task_.notify_one();
    }

private:
    Task next(Stop stop) {
        std::unique_lock lock(mutex_);
        has_task_.wait(lock, stop, [this] { return !tasks_.empty(); });
        if (stop.stop_requested()) return {};
        Task task = std::move(tasks_.front());
        tasks_.pop_front();
        return task;
    }

    std::mutex mutex_;
    std::condition_variable_any has_task_;
    std::deque<Task> tasks_;
    std::jthread thread_{[this](Stop stop) {
        pthread_setname_np(pthread_self(), "schemas");
        while (const Task task = next(stop)) task(stop);
    }};
};

base::Error no_registry() {
    return {
        kafka::ErrorCode::unsupported_version,
        "The cluster has no running schema registry. For a local cluster, enable it on the Schemas page or "
        "start it with --schema-registry. For an external cluster, set --schema-registry-url or "
        "--glue-registry in its context."};
}

SchemaService::SchemaService(net::Loop& loop, router::Responder& responder)
    : loop_(loop), responder_(responder) {}

SchemaService::~SchemaService() = default;

template <class C, class R>
void SchemaService::add(router::CommandRouter& router,
                        base::Result<R> (RegistryClient::*call)(const C&, Stop)) {
    router.add<C>({}, [this, call](api::RequestId request_id, const C& command) {
        run(request_id, [call, command](RegistryClient& client, Stop stop) {
            return response_of((client.*call)(command, stop));
        });
    });
}

void SchemaService::register_commands(router::CommandRouter& router) {
    add(router, &RegistryClient::list_subjects);
    add(router, &RegistryClient::describe_subject);
    add(router, &RegistryClient::list_referrers);
    add(router, &RegistryClient::get_schema);
    add(router, &RegistryClient::register_schema);
    add(router, &RegistryClient::check_schema);
    add(router, &RegistryClient::delete_schema);
    add(router, &RegistryClient::describe_settings);
    add(router, &RegistryClient::set_compatibility);
    add(router, &RegistryClient::set_mode);
}

void SchemaService::connect(std::shared_ptr<RegistryClient> client) {
    disconnect();
    client_ = std::move(client);
}

void SchemaService::disconnect(base::Error reason) {
    worker_.reset();
    client_.reset();
    disconnected_ = std::move(reason);
    for (const auto& request : std::exchange(unfinished_, {}))
        responder_.fail(request.first, kafka::ErrorCode::operation_not_attempted,
                        "The connection to the schema registry was closed.");
}

void SchemaService::run(api::RequestId request_id, Job job) {
    if (!client_) return responder_.fail(request_id, disconnected_.code, disconnected_.detail);
    run_without_client(request_id, std::bind_front(std::move(job), std::ref(*client_)));
}

void SchemaService::run_without_client(api::RequestId request_id,
                                       std::function<api::ResponseBody(Stop)> job) {
    constexpr std::size_t max_unfinished = 10'000;
    if (unfinished_.size() >= max_unfinished)
        return responder_.fail(request_id, kafka::ErrorCode::request_timed_out,
                               "Too many requests are waiting for the schema registry. Try again later.");
    if (!worker_) worker_ = std::make_unique<Worker>();
    worker_->post(
        [this, request_id, work = std::move(job), cancelled = unfinished_[request_id]](Stop closed) mutable {
            const std::stop_callback on_closed(closed, [&] { cancelled.request_stop(); });
            loop_.post([this, request_id, closed, body = work(cancelled.get_token())]() mutable {
                if (closed.stop_requested()) return; // The service may be gone.
                unfinished_.erase(request_id);
                responder_.respond(request_id, std::move(body));
            });
        });
}

void SchemaService::cancel(api::RequestId request_id) {
    if (const auto found = unfinished_.find(request_id); found != unfinished_.end())
        found->second.request_stop();
}

} // namespace schemas
