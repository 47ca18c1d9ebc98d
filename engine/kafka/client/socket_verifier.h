#pragma once
// SocketVerifier checks the cluster ID for the sockets of librdkafka, which has no such check. Any thread; no
// call waits for the network. Source: decision 0145; SO_RCVLOWAT in socket(7).
//
// A Kafka client sends nothing of consequence before it has read the response to ApiVersions. hold() raises
// the socket's low-water mark, so that poll() does not report that response. The verifier's thread then opens
// its own connection to the same address, and either releases the socket or shuts it down. While the broker
// does not respond, the socket stays held and the client's own timeouts apply.

#include "base/result.h"

#include <functional>
#include <memory>
#include <optional>

namespace client {

struct ConnectionOptions;

class SocketVerifier {
public:
    /// Returns the expected cluster ID and the client's credentials. While it returns null, sockets stay
    /// held. It runs on the verifier's thread.
    using OptionsSource = std::function<std::shared_ptr<const ConnectionOptions>()>;

    explicit SocketVerifier(OptionsSource options);
    ~SocketVerifier();

    /// Call it before the client first reads from `socket`, which need not be connected yet. `broker` is
    /// "host:port". If it returns false, the socket must not be used.
    [[nodiscard]] bool hold(int socket, std::string_view broker);
    /// Call it before closing a socket.
    void forget(int socket);
    /// The INCONSISTENT_CLUSTER_ID error of a socket that was shut down in the last few seconds.
    std::optional<base::Error> recent_refusal() const;

private:
    struct State;
    std::unique_ptr<State> state_;
};

} // namespace client
