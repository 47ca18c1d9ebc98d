#pragma once
// Responder allocates request IDs and delivers responses. Thread: the session's control thread, except
// next_request_id().

#include "api/commands/command.h"
#include "base/result.h"

#include <atomic>
#include <functional>
#include <map>

namespace router {

class Responder {
public:
    using Sink = std::function<void(api::RequestId, api::ResponseBody)>;
    using Callback = std::function<void(api::ResponseBody)>;

    /// `sink` receives every response that has no callback.
    explicit Responder(Sink sink) : sink_(std::move(sink)) {}

    /// Any thread. Never returns 0.
    api::RequestId next_request_id() { return next_request_id_++; }
    /// Allocates an ID for a command that has exactly one response, which goes to `callback`.
    api::RequestId request_with_callback(Callback callback);

    void respond(api::RequestId request_id, api::ResponseBody body);
    /// Responds with Done, or with the error as Failed.
    void respond(api::RequestId request_id, const base::Result<>& result);
    void respond(api::RequestId request_id, const api::Failed& failed) { fail(request_id, failed); }
    void fail(api::RequestId request_id, base::Error error);
    void fail(api::RequestId request_id, base::ErrorCategory category, std::string message);

private:
    Sink sink_;
    std::atomic<api::RequestId> next_request_id_{1};
    std::map<api::RequestId, Callback> callbacks_;
};

} // namespace router
