#pragma once
// The limits on one request of a client. All nodes share a process and often a thread, so one request may
// neither take much memory nor run for long. Requests between nodes are not limited. Constants; any thread.
// Source: decision 0051.

#include "wire/limits.h"

namespace node {

/// The size of any request but Produce, which only socket.request.max.bytes limits.
inline constexpr std::size_t max_request_bytes = wire::client_limits.max_expanded_bytes;

/// For a request with this API key.
wire::DecodeLimits request_limits(std::int16_t api_key);

} // namespace node
