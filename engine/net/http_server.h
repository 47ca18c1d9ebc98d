// Answers GET over HTTP/1.1, one request on each connection. Few connections at a time, and none for long.
// Thread: its loop.
#pragma once

#include "net/address.h"
#include "net/loop.h"

#include <optional>

namespace net {

class HttpServer {
public:
    struct Page {
        int status = 200;
        std::string content_type, body;
    };
    /// Gets the path without its query. None: the connection is closed without an answer.
    using Pages = std::function<std::optional<Page>(std::string_view path)>;

    /// Error: a sentence that names the address.
    static base::Result<std::unique_ptr<HttpServer>> open(Loop& loop, const Endpoint& at, Pages pages);
    /// `pages` is not called any more.
    ~HttpServer();

private:
    struct State;
    struct Call;
    HttpServer() = default;
    std::shared_ptr<State> state_;
};

} // namespace net
