#pragma once
// The network interface for a node's request handlers: incoming frames, each with an Exchange for its
// response. This layer handles bytes only, not Kafka messages. Thread: the listener's loop.

#include "base/bytes.h"
#include "base/caller.h"
#include "base/clock.h"
#include "io/net/refusal.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace net {

/// The time at which a request reached each processing stage.
struct RequestTiming {
    base::Instant received{}, started{};  ///< Last byte read; handler called.
    base::Instant handled{}, responded{}; ///< Handler returned (or responded, if sooner); response set.
    base::Instant released{}, sent{};     ///< Earlier responses all ready; last byte written.
    std::size_t request_bytes = 0, response_bytes = 0;
    bool aborted = false;               ///< The connection closed before the response was sent.
    std::int16_t kind = -1;             ///< Set by the handler; -1 disables on_done().
    std::shared_ptr<void> handler_data; ///< Opaque handler data.
};

/// What the peer of a suspended connection does. The node itself cannot know this; only monitoring uses it.
struct StalledPeer {
    bool has_request = false; ///< It has sent a request whose response has not been sent.
    bool closed = false;      ///< It has closed its end.
};

/// An accepted connection. The object can outlive its socket; open() is then false.
class Connection {
public:
    virtual ~Connection() = default;

    /// Unique within the process.
    std::uint64_t id() const { return id_; }
    const Endpoint& remote() const { return remote_; }
    const Endpoint& local() const { return local_; }
    /// The peer node's AZ, or 0 if the peer is not a cluster node.
    std::int32_t az() const { return az_; }
    /// The name of the listener that accepted it ("PLAINTEXT").
    const std::string& listener() const { return listener_; }

    bool open() const { return open_; }
    /// Logs `reason` (see io/net/close_log.h), discards undispatched frames and calls on_close() before
    /// returning.
    virtual void close(std::string_view reason) = 0;
    /// Stops dispatching frames for `duration` (KIP-219 throttling). Responses are still sent.
    virtual void mute_for(base::Duration duration) = 0;

    /// Empty unless the connection is muted, or the node is frozen or cut off from the peer.
    virtual std::optional<StalledPeer> stalled_peer() { return std::nullopt; }

    /// Total bytes transferred, including length prefixes.
    std::uint64_t bytes_in() const { return bytes_in_; }
    std::uint64_t bytes_out() const { return bytes_out_; }

    /// The peer's identity. The host is always set; the principal is set after TLS or SASL authentication.
    base::Caller caller;
    /// The peer's process ID, if the handler has looked it up; 0 if that failed. Only for monitoring.
    std::optional<std::int32_t> peer_process;
    /// Per-connection handler state, such as the client software and fetch sessions.
    std::shared_ptr<void> user;

protected:
    friend class Exchange;
    /// Completes request `sequence`. `none` means that it has no response (acks=0).
    virtual void send_response(std::uint64_t sequence, base::Buffers&& response, bool none) = 0;
    virtual RequestTiming* timing(std::uint64_t /*sequence*/) { return nullptr; }

    std::uint64_t id_ = 0;
    Endpoint remote_, local_;
    std::string listener_;
    std::int32_t az_ = 0;
    bool open_ = true;
    std::uint64_t bytes_in_ = 0, bytes_out_ = 0;
};

/// A move-only handle for responding to one request. Responses may be completed in any order; they are sent
/// in request order at the end of the loop's turn. An Exchange may safely outlive its connection. Destroying
/// an unfinished one closes the connection, because the client would otherwise wait forever.
class Exchange {
public:
    Exchange() = default;
    Exchange(std::shared_ptr<Connection> connection, std::uint64_t sequence)
        : connection_(std::move(connection)), sequence_(sequence) {}
    Exchange(Exchange&& other) noexcept = default;
    Exchange& operator=(Exchange&& other) noexcept;
    ~Exchange();

    /// Ends the exchange with `response`, which has no length prefix. Large buffers are not copied, so they
    /// must not change until they have been sent.
    void respond(base::Buffers response);
    /// The request has no response (acks=0). Ends the exchange.
    void no_response();
    /// Ends the exchange and the connection.
    void close_connection(std::string_view reason);

    /// False once it has ended.
    explicit operator bool() const { return connection_ != nullptr; }
    /// REQUIRES: not ended.
    Connection& connection() const { return *connection_; }
    std::shared_ptr<Connection> shared_connection() const { return connection_; }
    /// Returns null after the exchange or the connection has ended. Do not store the pointer.
    RequestTiming* timing() const { return connection_ ? connection_->timing(sequence_) : nullptr; }

private:
    std::shared_ptr<Connection> connection_;
    std::uint64_t sequence_ = 0;
};

/// The callbacks that a node implements for its listeners.
class FrameHandler {
public:
    virtual ~FrameHandler() = default;
    virtual void on_open(const std::shared_ptr<Connection>&) {}
    /// Whether a request may be in progress together with others of its connection. If not, it is dispatched
    /// after all earlier requests have their responses, and later requests wait for its response.
    virtual bool is_concurrent(const Connection&, base::Bytes /*frame*/) const { return true; }
    /// Receives a complete frame without its length prefix. `frame` is a writable slice of the receive
    /// buffer.
    virtual void on_frame(Exchange exchange, base::Buffer frame) = 0;
    /// Called when a request with RequestTiming::kind set has finished. Must not modify the connection.
    virtual void on_done(const Connection&, const RequestTiming&) {}
    /// No frames arrive after this call. Later responses to open exchanges are discarded.
    virtual void on_close(Connection&) {}
    /// A connection was rejected before its first request. Unauthenticated clients can trigger this at any
    /// rate.
    virtual void on_refused(const Refusal&) {}
};

} // namespace net
