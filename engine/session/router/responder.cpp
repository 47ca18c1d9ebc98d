#include "session/router/responder.h"

#include "base/secrets/secrets.h"

namespace router {

api::RequestId Responder::request_with_callback(Callback callback) {
    const api::RequestId request_id = next_request_id();
    callbacks_[request_id] = std::move(callback);
    return request_id;
}

void Responder::respond(api::RequestId request_id, api::ResponseBody body) {
    if (const auto callback = callbacks_.extract(request_id)) return callback.mapped()(std::move(body));
    if (auto* failed = body.get_if<api::Failed>()) failed->detail = base::mask_message(failed->detail);
    sink_(request_id, std::move(body));
}

void Responder::respond(api::RequestId request_id, const base::Result<>& result) {
    if (result) return respond(request_id, api::Done{});
    fail(request_id, result.error());
}

void Responder::fail(api::RequestId request_id, base::Error error) {
    respond(request_id, api::ResponseBody(api::Failed(std::move(error))));
}

void Responder::fail(api::RequestId request_id, base::ErrorCategory category, std::string message) {
    fail(request_id, {category, std::move(message)});
}

} // namespace router
