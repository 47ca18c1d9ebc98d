// Authenticates and authorizes the requests that the gateway does not implement, and streams them to the
// upstream and back. Thread: gateway. Private to engine/aws/gateway. Source: decision 0076.
#pragma once

#include "io/http/client.h"

namespace gateway {

class AwsGateway;

class Forwarder {
public:
    /// `serve_natively` gets the requests that turn out to be the gateway's own, with their whole body.
    Forwarder(AwsGateway& gateway, http::Handler serve_natively);

    /// Whether a request with this header must go to serve(), with a streamed body: it may be forwarded, or
    /// its service accepts larger bodies than the server buffers.
    static bool takes(const http::Request& request);
    void serve(http::Request request, http::Responder respond);

private:
    class Exchange;
    AwsGateway& gateway_;
    const http::Handler serve_natively_;
    http::Client client_;
};

} // namespace gateway
