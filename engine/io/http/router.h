// Finds the handler for a request's method and path. No I/O; one thread at a time.
#pragma once

#include "io/http/message.h"

namespace http {

/// Returns the URL-decoded parameters of a request's target. Of a repeated name, the first value counts.
std::map<std::string, std::string> query_parameters(std::string_view target);

/// Whether a handler gets the whole body in Request::body, or reads it from Request::stream.
enum class BodyMode { buffered, streamed };

class Router {
public:
    /// `path` is a template such as "/subjects/{subject}/versions". A {name} matches one non-empty segment.
    /// The first matching route wins. A GET route also serves HEAD.
    Router& add(std::string method, std::string_view path, Handler handler,
                BodyMode mode = BodyMode::buffered);
    /// Handles the requests that no route matches, instead of 404 and 405.
    Router& otherwise(Handler handler);

    struct Match {
        const Handler* handler = nullptr; ///< Valid while the router is unchanged. If null, send `error`.
        BodyMode mode = BodyMode::buffered;
        std::map<std::string, std::string> path_parameters;
        Response error; ///< 404, or 405 with an Allow header.
    };
    Match match(std::string_view method, std::string_view path) const;

private:
    struct Route {
        std::string method;
        std::vector<std::string> segments;
        Handler handler;
        BodyMode mode;
    };
    std::vector<Route> routes_;
    Handler fallback_handler_;
};

} // namespace http
