#pragma once
// Sends admin requests, with retries. Private to engine/kafka/client. One thread.

#include "kafka/client/routing.h"

#include <string_view>

namespace client {

/// The timeout sent in admin requests.
inline constexpr std::int32_t admin_timeout_ms = 30'000;

/// Operations of IncrementalAlterConfigs (KIP-339).
inline constexpr std::int8_t set_operation = 0, delete_operation = 1;

/// Makes one attempt. A request that only the controller serves is sent to it, unless the brokers forward it.
/// `was_sent` is false if the request has certainly not reached a broker.
Awaitable<base::Result<>> send_admin_request(std::shared_ptr<ClusterClient::State> state,
                                             std::optional<std::int32_t> node, const wire::Message& request,
                                             wire::Message& response, bool& was_sent);

/// Sends `request` until it succeeds or fails permanently. `error_of` extracts the error from a response.
/// `topic_timeout` is how long to wait for an unknown topic. `node` is preferred while it is reachable.
template <class Response, class Request, class ErrorOf>
Awaitable<base::Result<Response>>
call_with_retries(std::shared_ptr<ClusterClient::State> state, Request request, ErrorOf error_of,
                  base::Duration topic_timeout, std::optional<std::int32_t> node = {}) {
    Retry retry(state->context, state->options, topic_timeout);
    bool sent_before = false;

    for (;;) {
        bool was_sent = false;
        Response response;
        base::Error error;

        const auto done = co_await send_admin_request(state, node, request, response, was_sent);
        if (done) {
            // An attempt whose response was lost may have succeeded, so `error_of` needs to know whether this
            // is a retry.
            error = error_of(response, sent_before);
            if (error.code == kafka::ErrorCode::none) co_return std::move(response);
        } else {
            error = done.error();
        }

        sent_before |= was_sent;
        if (state->closed || !retry.allows(error)) co_return error;
        co_await retry.pause();
    }
}

inline base::Error no_error() {
    return {kafka::ErrorCode::none, {}};
}

template <class Results>
base::Error first_error(const Results& results, std::string_view what) {
    if (results.size() != 1) return missing_in_response(what);
    if (results[0].error_code == 0) return no_error();
    return broker_error(results[0].error_code, results[0].error_message);
}

} // namespace client
