#pragma once
// A listening TCP socket of a node and every connection that it accepted. Runs on the node's loop.

#include "base/result.h"
#include "io/net/connection.h"
#include "io/net/loop.h"

namespace net {

class ConnectionCaps;
class Links;
class NetworkRules;
class TlsContext;

struct ListenerConfig {
    std::string name = "PLAINTEXT";
    Endpoint endpoint;                    ///< Port 0 picks a free port; see Listener::endpoint().
    std::int32_t max_frame = 104'857'600; ///< socket.request.max.bytes; a longer frame closes its connection
    std::size_t max_connections = 10'000; ///< Further connections are closed immediately.
    base::Duration max_idle = std::chrono::minutes(10); ///< connections.max.idle.ms; 0 disables it.
    /// Per-connection backpressure: reading stops while any of these limits is exceeded.
    std::size_t max_in_flight = 128;
    std::size_t max_in_flight_bytes = 1 << 20;
    std::size_t max_unsent_bytes = 8 << 20;
    /// A connection is closed if the peer reads nothing for this long while over `max_unsent_bytes`.
    base::Duration slow_reader_timeout = std::chrono::minutes(2);
    int send_buffer = 0, receive_buffer = 0; ///< In bytes; 0 uses the OS default.
    /// The link table for fault injection. While this listener's AZ is cut off, external clients can neither
    /// connect nor get responses; a degraded link delays their responses. Nodes apply link faults on their
    /// client side. May be null; otherwise it must outlive the listener.
    Links* links = nullptr;

    /// The security protocol. `tls` provides TLS; the handler performs SASL and sets the caller's principal.
    base::SecurityProtocol protocol = base::SecurityProtocol::plaintext;
    std::shared_ptr<const TlsContext> tls; ///< Null disables TLS.
    /// Limits before authentication: frame size (sasl.server.max.receive.size) and time (0 disables it).
    std::int32_t max_frame_before_login = 524'288;
    base::Duration login_timeout = std::chrono::seconds(30);
    /// Firewall rules for external clients; cluster nodes are exempt. Null allows all.
    std::shared_ptr<NetworkRules> rules;
    std::uint16_t firewall_port = 0;       ///< The port that network rules name; 0 for that of `endpoint`.
    std::uint16_t security_group_port = 0; ///< This listener's port on MSK, which inbound rules name.
    /// Riparium's own clients need this listener, so it completes the TCP handshake even if no rule has its
    /// port.
    bool serves_own_clients = false;
    std::shared_ptr<ConnectionCaps> caps; ///< Shared by all listeners of a broker.
};

struct ListenerCounters {
    std::uint64_t accepted = 0;
    std::uint64_t refused = 0; ///< Rejected on accept or before the first request.
    std::uint64_t bytes_in = 0, bytes_out = 0;
    std::size_t connections = 0; ///< Currently open.
};

/// `graceful` flushes completed responses first. `reset` sends a TCP RST, as after a machine crash.
enum class CloseKind { graceful, reset };

class Listener {
public:
    /// Binds, listens and starts accepting. `handler` must outlive the listener. Any thread. The error
    /// message names the address and a remedy.
    static base::Result<std::unique_ptr<Listener>> open(Loop& loop, ListenerConfig config,
                                                        FrameHandler& handler);
    /// Closes the listener. Call this and all methods below on the loop thread, or while the loop is stopped.
    ~Listener();
    Listener(const Listener&) = delete;
    Listener& operator=(const Listener&) = delete;

    /// The address it listens on, with the real port.
    const Endpoint& endpoint() const;
    /// Stops listening and closes every connection. Later responses to pending exchanges are discarded.
    /// Idempotent.
    void close(CloseKind kind = CloseKind::graceful);

    /// Simulates a frozen node: nothing is read, sent, closed or accepted until resume().
    void pause();
    void resume();

    ListenerCounters counters() const;

    struct State;

private:
    explicit Listener(std::shared_ptr<State> state);
    std::shared_ptr<State> state_;
};

} // namespace net
