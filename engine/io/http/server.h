// An HTTP/1.1 server with keep-alive, streamed bodies and optional TLS. It handles the requests of a
// connection in order, one at a time. Thread: its loop, which must outlive it. Source: RFC 9112.
#pragma once

#include "base/clock.h"
#include "io/http/router.h"
#include "io/net/loop.h"

#include <memory>

namespace net {
class TlsContext;
}

namespace http {

inline constexpr std::size_t default_max_body_bytes = 1 << 20;

struct ServerOptions {
    /// Includes the request line; at most 32 KiB. Exceeding it gives HTTP 431.
    std::size_t max_header_bytes = 16 << 10;
    std::size_t max_body_bytes = default_max_body_bytes; ///< A larger buffered body gives HTTP 413.
    std::uint64_t max_streamed_body_bytes = 1 << 30;
    /// Passes a request whose buffered body is too large to its handler, which can send its own error.
    bool handle_too_large = false;

    /// A further connection evicts the oldest one that is waiting for its client. If all are waiting for
    /// handlers, it is closed instead.
    std::size_t max_connections = 256;
    // A connection is closed when one of these timeouts expires. A response stream may pause for any time.
    base::Duration idle_timeout = std::chrono::minutes(1); ///< Until the first byte of a request.
    /// For the rest of a request, for reading a response, and for each chunk of a streamed body.
    base::Duration client_timeout = std::chrono::minutes(1);
    base::Duration handler_timeout =
        std::chrono::minutes(1); ///< Until the handler responds or reads a chunk.

    /// If set, it is called with the header of each request. False disconnects the client without a response.
    std::function<bool(const Request&)> admit;
    /// If set, it is called with the header of each request. True selects BodyMode::streamed on any route.
    std::function<bool(const Request&)> is_streamed;
    /// Responds with 403 if the Host header fails is_local_host_header().
    bool local_hosts_only = false;
    std::shared_ptr<const net::TlsContext> tls; ///< If set, the server speaks HTTPS.
};

class Server {
public:
    /// Port 0 picks a free port. The error message names the address.
    static base::Result<std::unique_ptr<Server>> open(net::Loop& loop, const net::Endpoint& at, Router router,
                                                      ServerOptions options = {});
    /// Closes all connections. No handler, stream or pending chunk callback is called afterwards.
    ~Server();
    Server(const Server&) = delete;
    Server& operator=(const Server&) = delete;

    std::uint16_t port() const;

private:
    struct Listener;
    class Connection;
    Server() = default;
    std::shared_ptr<Listener> listener_;
};

} // namespace http
