#pragma once
// Channel implements an accepted connection: the socket, the receive buffer, the response ordering and the
// output queue. Private to engine/io/net. Loop thread only.

#include "io/net/close_log.h"
#include "io/net/faults/links.h"
#include "io/net/frame_buffer.h"
#include "io/net/listener.h"
#include "io/net/tls/handshakes.h"

#include <boost/asio/ip/tcp.hpp>
#include <deque>
#include <optional>
#include <vector>

namespace net {

/// The close reason for a client that exceeded the login timeout.
inline constexpr std::string_view login_timeout_reason = "it did not authenticate in time";

class Channel final : public Connection, public TurnTask, public std::enable_shared_from_this<Channel> {
public:
    Channel(Listener::State& owner, boost::asio::ip::tcp::socket socket, Endpoint remote, Endpoint local,
            Az az);

    void start();
    void close(std::string_view reason) override;
    void close_with(CloseKind kind, std::string_view reason);
    void mute_for(base::Duration duration) override;
    std::optional<StalledPeer> stalled_peer() override;
    void turn_end() override;

    /// Resumes I/O after the gate opens or the link to an external client is restored.
    void resume_io();
    /// Whether all I/O is suspended because the node is frozen or this client is partitioned from it.
    bool suspended() const;
    void on_links_changed();
    /// Returns the reason why the periodic sweep should close this connection, or an empty string.
    std::string_view timeout_reason(base::Instant now) const;
    bool counted = false;            ///< Counts towards the ConnectionCaps.
    bool peer_is_in_cluster = false; ///< The peer is a socket of this cluster; see Links::origin_of().

private:
    enum class SlotState : std::uint8_t { waiting, ready, none };
    struct Slot {
        base::Buffers response;
        RequestTiming timing;
        SlotState state = SlotState::waiting;
    };
    struct Segment {
        base::Buffer owner; // Owns the memory or the file.
        const base::Byte* data = nullptr;
        std::size_t size = 0;
        std::uint64_t position = 0; // Offset in the file.
        bool in_file() const { return owner.is_in_file(); }
    };

    void send_response(std::uint64_t sequence, base::Buffers&& response, bool none) override;
    RequestTiming* timing(std::uint64_t sequence) override {
        return open_ ? &slot(sequence).timing : nullptr;
    }

    bool can_dispatch() const;
    void read();
    void on_read(const boost::system::error_code& error, std::size_t bytes);
    void dispatch_frames();
    void reject_invalid_frame();
    void resume_later();
    void count_received(std::size_t bytes);
    /// Lifts the login timeout and the pre-login frame size limit once TLS and SASL are complete.
    void admit_if_authenticated();

    Slot& slot(std::uint64_t sequence) { return slots_[sequence & (slots_.size() - 1)]; }
    std::uint64_t new_slot(std::size_t request_bytes);
    void release_responses(base::Instant now);
    /// Calls FrameHandler::on_done() for responses that have been sent.
    void report_sent_responses();
    void abort_pending_requests();
    void queue(const base::Buffers& response);
    // Delayed responses to external clients over a faulty link (faults/channel_links.cpp).
    bool delayed() const;
    void queue_delayed(base::Buffers response, std::size_t request_bytes);
    void queue_due_responses();
    void reschedule_delayed();
    base::Instant response_arrival_time(std::size_t request_bytes, std::size_t response_bytes,
                                        base::Instant now) const;
    void queue_copy(base::Bytes bytes);
    void mark_dirty();
    void flush();
    bool send_once();
    void flush_before_close();
    std::ptrdiff_t send_memory(std::size_t& attempted);
    std::ptrdiff_t send_file(std::size_t& attempted);
    void on_bytes_sent(std::size_t bytes);
    void wait_writable();
    void drop_output(std::size_t bytes);
    void finish_if_drained();
    bool has_output() const { return out_bytes_ != 0 || (tls_ && !handshake_step_ && tls_->unsent() != 0); }
    // TLS (tls/channel_tls.cpp).
    void read_encrypted();
    void receive_encrypted(const boost::system::error_code& error);
    void decrypt_input();
    bool do_handshake();
    void refuse_tls();
    void encrypt_output();
    std::ptrdiff_t encrypt_next_segment();
    std::ptrdiff_t send_encrypted(std::size_t& attempted);

    Listener::State* owner_; // Valid while `open_`.
    std::optional<boost::asio::ip::tcp::socket> socket_;
    std::shared_ptr<TlsSession> tls_;             // Null for plaintext.
    std::optional<HandshakeStep> handshake_step_; // While set, a handshake thread owns `tls_`.
    bool handshake_done_ = false;

    FrameBuffer received_;
    bool reading_ = false, blocked_ = false, resuming_ = false, eof_ = false, dispatching_ = false;

    std::vector<Slot> slots_; // Ring buffer of the requests [first_sequence_, next_sequence_).
    std::uint64_t first_sequence_ = 0, next_sequence_ = 0;
    std::size_t in_flight_bytes_ = 0;
    std::size_t held_bytes_ = 0;     // Responses that wait for the response to an earlier request.
    bool last_is_concurrent_ = true; // FrameHandler::is_concurrent() of the last dispatched request.
    bool next_waits_ = false;        // The next frame is complete, and must not overlap earlier requests.

    std::vector<Segment> out_;
    std::size_t out_head_ = 0, out_bytes_ = 0;
    Slab coalesce_buffer_; // Small responses are coalesced here.
    std::size_t coalesced_bytes_ = 0;
    bool needs_flush_ = false, waiting_writable_ = false;
    /// Responses being sent, each with its end offset in the output stream.
    std::vector<std::pair<std::uint64_t, RequestTiming>> sending_;
    std::uint64_t released_bytes_ = 0, sent_bytes_ = 0;
    base::Instant last_read_at_{};

    struct DelayedResponse {
        base::Instant due;
        base::Buffers response;
        std::size_t request_bytes, bytes;
    };
    std::deque<DelayedResponse> delayed_responses_;
    std::size_t delayed_bytes_ = 0;
    std::unique_ptr<Timer> delay_timer_;

    base::Instant last_active_at_{}, last_write_progress_at_{}, opened_at_{};
    bool admitted_ = false;
    std::unique_ptr<Timer> unmute_timer_;
    base::Instant muted_until_{};
    std::optional<boost::system::error_code> ended_while_paused_;
    std::size_t received_while_paused_ = 0; // Bytes.
};

/// The state that a listener shares with its channels.
struct Listener::State : std::enable_shared_from_this<Listener::State> {
    State(Loop& l, ListenerConfig c, FrameHandler& h);

    void accept();
    void on_accepted(const boost::system::error_code& error, boost::asio::ip::tcp::socket socket);
    /// Keeps the socket unread, and passes it to on_accepted() again once NetworkRules::defers() is false.
    void defer(boost::asio::ip::tcp::socket socket);
    void poll_deferred();
    /// Applies network rules and connection limits. Reports a rejection to the handler.
    bool admit_connection(const Endpoint& remote, bool peer_is_in_cluster);
    /// Takes the socket if the security groups block its client, which then gets no response.
    bool block_by_security_groups(boost::asio::ip::tcp::socket& socket, const Endpoint& local,
                                  const Endpoint& remote);
    void release_blocked();
    /// Reports the connection attempts that the blackhole drops, for as long as the port is closed.
    void report_dropped_attempts(std::uint32_t dropped_before);
    /// Counts the rejection, logs it at debug level and notifies the handler.
    void report_refusal(const Refusal& refusal);
    void back_off();
    void schedule_sweep();
    void sweep();
    void close(CloseKind kind);
    void remove(const Channel& channel);
    void watch_links();
    void on_links_changed();
    /// Updates `cut_off` and the blackhole from the link table and the security groups.
    void update_link_state();

    Loop& loop;
    ListenerConfig config;
    FrameHandler& handler;
    boost::asio::ip::tcp::acceptor acceptor;
    std::vector<std::shared_ptr<Channel>> channels;
    ListenerCounters counters;
    CloseLog close_log;
    Timer retry, sweeper, drop_check, deferral;
    std::vector<boost::asio::ip::tcp::socket> deferred;
    std::vector<std::weak_ptr<boost::asio::ip::tcp::socket>> blocked; ///< By the security groups.
    base::Duration retry_delay{};
    bool paused = false, closed = false, accepting = false;
    Az az = outside;
    bool cut_off = false;     ///< External clients cannot reach this listener.
    bool port_closed = false; ///< No inbound rule of the security groups has this port.
    std::unique_ptr<Links::Watch> link_watch;
    std::shared_ptr<HandshakePool> handshakes; ///< Acquired for the first external TLS client.
};

} // namespace net
