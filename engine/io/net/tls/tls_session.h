#pragma once
// TlsSession is the TLS state of one client or server connection, without the socket: the caller feeds it
// received ciphertext and sends the ciphertext that it produces. After an error (see problem()), reads and
// writes fail, but the unsent output still contains the alert for the peer. One thread at a time. Source: RFC
// 8446, RFC 5246.

#include "io/net/slab.h"
#include "io/net/tls/tls.h"
#include "platform/sockets.h"

#include <deque>
#include <span>
#include <string>

struct ssl_st; // OpenSSL's SSL

namespace net {

/// The maximum plaintext size of a TLS record.
inline constexpr std::size_t max_tls_record_bytes = 16 << 10;

class TlsSession {
public:
    /// For a client, `expected_host` is the host to verify the server's certificate against. For a server, it
    /// is the local address.
    explicit TlsSession(const std::shared_ptr<const TlsContext>& context,
                        const std::string& expected_host = {});
    ~TlsSession();
    TlsSession(const TlsSession&) = delete;
    TlsSession& operator=(const TlsSession&) = delete;

    /// Advances the handshake with the available input. Returns true once it is complete.
    bool do_handshake();
    bool established() const { return established_; }
    /// On a server, the client certificate's identity, or ANONYMOUS if there is none.
    const TlsPeer& peer() const { return peer_; }

    /// Supplies received ciphertext without copying. It must stay valid until it is consumed or
    /// copy_unread_input() is called. REQUIRES: the previous input was consumed.
    void feed(base::Bytes bytes) { input_ = bytes; }
    bool has_input() const { return !input_.empty(); }
    /// Copies the unconsumed input, so that the caller can reuse its buffer.
    void copy_unread_input();
    /// Decrypts into `room`. Returns 0 if more input is needed or the session has ended. REQUIRES:
    /// established.
    std::size_t read(std::span<base::Byte> room);

    /// REQUIRES: established.
    void write(base::Bytes bytes);
    /// Queues a close_notify alert.
    void finish();

    std::size_t unsent() const { return unsent_; }
    /// Points `parts` at the unsent ciphertext and returns the number of entries used.
    std::size_t gather(std::span<platform::SendPart> parts) const;
    void sent(std::size_t bytes);
    /// Removes and returns all unsent ciphertext.
    base::Buffers take_unsent();

    /// Whether the peer has sent close_notify.
    bool ended() const { return ended_; }
    TlsProblem problem() const { return problem_; }
    /// A message fragment that describes problem(), with OpenSSL's text where that helps.
    const std::string& why() const { return problem_text_; }
    /// The subject of a certificate that was refused.
    const std::string& refused_subject() const { return refused_subject_; }

private:
    struct BioCallbacks; // The OpenSSL BIO callbacks.
    struct OutputChunk {
        Slab slab;
        std::size_t begin = 0, end = 0;
    };

    void append(base::Bytes bytes);
    void identify_peer();
    void on_ssl_error(int result);
    TlsProblem classify_cert_rejection(int alert) const;
    void fail(TlsProblem problem, std::string_view detail = {});

    std::shared_ptr<const TlsContext> context_;
    ssl_st* ssl_;
    std::string expected_host_;
    bool established_ = false, ended_ = false;
    TlsPeer peer_;
    TlsProblem problem_ = TlsProblem::none;
    std::string problem_text_, refused_subject_;

    base::Bytes input_;
    Slab input_copy_; // Owns the input after copy_unread_input().
    std::deque<OutputChunk> out_;
    std::size_t unsent_ = 0, expected_output_bytes_ = 0;
};

} // namespace net
