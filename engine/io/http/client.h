// An HTTP client for http: and https: URLs, built on libcurl. Name lookups and TLS never run on the caller's
// loop. Errors are `network` or `timed_out`. Their messages name only the host and port,
// because the rest of a URL may be secret. An error status, such as 404, is a response and not an error.
#pragma once

#include "base/clock.h"
#include "io/http/message.h"
#include "io/net/loop.h"

#include <memory>
#include <stop_token>

namespace http {

/// For whom a request is made (.github/SECURITY.md).
enum class Authority {
    proxy, ///< Somebody else may have chosen the URL or the body, so no server takes it for the owner's.
    owner, ///< The user's own request, to a server that the user has configured.
    owner_to_helper, ///< Likewise, and nothing is sent unless the server is a local process of this user.
};

struct ClientRequest {
    std::string method = "GET";
    std::string url; ///< A user and password in it are sent as Basic authentication.
    Headers headers;
    std::string body;
    base::Duration timeout = std::chrono::seconds(30); ///< For the whole transfer.
    std::size_t max_response_bytes = 1 << 20;          ///< A larger body is an error.
    bool discard_body = false;                         ///< Ends the transfer after the response's header.
    /// A PEM file with the only trusted CAs. The default is SSL_CERT_FILE, SSL_CERT_DIR or the system's
    /// store.
    std::string ca_file;
    int max_redirects = 0;   ///< With 0, a redirect is returned. An https: URL is never redirected to http:.
    std::string proxy;       ///< A URL. Variables such as http_proxy are ignored.
    std::string unix_socket; ///< If set, the connection goes to this socket instead of to the URL's host.
    /// fetch() leaves the connection open for the calling thread's next request with this flag. That
    /// request is sent again if the connection closes without a response.
    bool keep_connection = false;
    std::string ca_pem{}; ///< The only trusted CAs, instead of `ca_file`.
    /// For mutual TLS: the client's certificate chain, its key, and the key's password if it is encrypted.
    std::string certificate_pem{}, key_pem{}, key_password{};
    Authority authority = Authority::proxy;
    /// The category of the error if no connection was made, so that the server has certainly seen nothing.
    base::ErrorCategory unreachable_category = base::ErrorCategory::network;
};

/// A request body that is sent while it is produced.
struct StreamedBody {
    BodyStream stream;                   ///< If empty, ClientRequest::body is sent.
    std::optional<std::uint64_t> length; ///< Without it, the body is sent with chunked encoding.
};

struct ClientResponse {
    int status = 0;
    Headers headers;
    std::string body;
};

/// Returns "host:port" for use in messages, or "the URL" if it is malformed.
std::string host_and_port(const std::string& url);

/// Blocks until the transfer ends or `stop` is requested. Any thread that may block.
base::Result<ClientResponse> fetch(const ClientRequest& request, const std::stop_token& stop = {});

/// Runs transfers concurrently and reuses their connections. The first send() starts its thread,
/// `http-client`. Thread: its loop, which must outlive it.
class Client {
public:
    using TransferId = std::uint64_t;
    using Callback = std::function<void(base::Result<ClientResponse>)>;

    explicit Client(net::Loop& loop);
    /// Cancels all transfers and joins the thread.
    ~Client();
    Client(const Client&) = delete;
    Client& operator=(const Client&) = delete;

    /// Calls `callback` once, in a later turn of the loop, unless the transfer is cancelled first.
    TransferId send(ClientRequest request, Callback callback);
    /// Closes the transfer's connection and drops its callback. Does nothing if it has ended.
    void cancel(TransferId id);

    /// Streams both bodies with bounded memory, as a proxy needs. Calls `callback` once, in a later turn,
    /// when the response's header has arrived. The Response has a stream and no framing headers; destroying
    /// the stream cancels the transfer. An error of `body` aborts the request and is passed to `callback`.
    /// A request other than GET or HEAD has its own connection, so it is sent at most once.
    void send_streamed(ClientRequest request, StreamedBody body,
                       std::function<void(base::Result<Response>)> callback);

private:
    class Worker;
    class Stream;
    Worker& worker();

    net::Loop& loop_;
    TransferId last_id_ = 0;
    std::shared_ptr<std::map<TransferId, Callback>> callbacks_;
    /// The streams whose response has not been passed on yet.
    std::map<TransferId, std::shared_ptr<Stream>> streams_;
    std::shared_ptr<Worker> worker_;
};

} // namespace http
