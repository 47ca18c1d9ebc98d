// The HTTP requests and responses that handlers see. Plain values. Source: RFC 9110.
#pragma once

#include "base/result.h"
#include "io/net/address.h"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace http {

/// Received names are in lower case. A name can repeat.
using Headers = std::vector<std::pair<std::string, std::string>>;

/// Returns the first value, or an empty string. `name` must be in lower case.
std::string_view header_value(const Headers& headers, std::string_view name);

/// Whether a Host header is an IP address or a localhost name, with or without a port. Any other name can be
/// a web page's own domain that resolves to this machine (DNS rebinding).
bool is_local_host_header(std::string_view header);

/// Receives the next part of a body. An empty string ends the body, and an error aborts it.
using ChunkCallback = std::function<void(base::Result<std::string> chunk)>;
/// A streamed body. Its reader calls it for one chunk at a time, and it calls back once, now or later, on the
/// server's loop. Nothing is produced until the reader asks, which gives backpressure in both directions.
using BodyStream = std::function<void(ChunkCallback callback)>;

struct Request {
    std::string method, target; ///< The target includes the query, and is not URL-decoded.
    Headers headers;
    /// The route's {names}, URL-decoded; may not be UTF-8.
    std::map<std::string, std::string> path_parameters;
    std::string body;
    BodyStream stream;      ///< Replaces `body` on a route with BodyMode::streamed.
    bool too_large = false; ///< The body is omitted. See ServerOptions::handle_too_large.
    net::Endpoint remote, local;
    std::string client_principal; ///< The name from a verified client certificate, or empty.

    /// The target without its query.
    std::string_view path() const { return std::string_view(target).substr(0, target.find('?')); }
};

struct Response {
    int status = 200;
    std::string content_type, body;
    Headers headers; ///< The server adds Content-Length, Transfer-Encoding and Connection.
    /// Replaces `body` if set. It is destroyed when the body has ended or the client has disconnected.
    BodyStream stream;
    /// The exact size of `stream`, which is then sent without chunked encoding. For HEAD, the size of the
    /// omitted body.
    std::optional<std::uint64_t> content_length;
};

/// Sends the response, now or later, on the server's loop. nullopt closes the connection without one. A
/// second call, or a call after the connection was closed, does nothing.
using Responder = std::function<void(std::optional<Response> response)>;
using Handler = std::function<void(Request request, Responder respond)>;

} // namespace http
