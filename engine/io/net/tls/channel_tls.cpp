// The TLS part of Channel. Ciphertext is received into a per-thread buffer and decrypted into slabs no faster
// than frames are dispatched. Responses are encrypted just before sending, with many TLS records per write.
#include "io/net/channel.h"

#include "platform/descriptor.h"
#include "platform/sockets.h"

#include <boost/asio/error.hpp>
#include <cerrno>

namespace net {
namespace {

constexpr std::size_t max_encrypted_bytes = 256 << 10; // Limit on buffered ciphertext.
constexpr std::size_t max_tls_parts = 16;
constexpr int max_reads_per_turn = 4; // Keeps the loop fair to other connections.

struct TlsScratchBuffers {
    Slab incoming = take_slab(default_slab_size);
    Slab outgoing = take_slab(default_slab_size);
};
const TlsScratchBuffers& tls_scratch_buffers() {
    thread_local const TlsScratchBuffers memory;
    return memory;
}

} // namespace

// ---- receiving

void Channel::read_encrypted() {
    reading_ = true;
    socket_->async_wait(boost::asio::socket_base::wait_read,
                        [self = shared_from_this()](const boost::system::error_code& error) {
                            self->reading_ = false;
                            if (self->open_ && !self->handshake_step_) self->receive_encrypted(error);
                        });
}

void Channel::receive_encrypted(const boost::system::error_code& error) {
    if (error) return on_read(error, 0);

    const Slab& to = tls_scratch_buffers().incoming;
    for (int i = 0; i < max_reads_per_turn; ++i) {
        const std::ptrdiff_t n = platform::receive_available(socket_->native_handle(), to.data, to.size);
        if (n < 0 && errno == EINTR) continue;
        if (n < 0 && (errno == EAGAIN || errno == EWOULDBLOCK)) break;
        if (n < 0) return on_read({errno, boost::system::system_category()}, 0);
        if (n == 0) return on_read(boost::asio::error::eof, 0);

        const auto bytes = static_cast<std::size_t>(n);
        count_received(bytes);

        tls_->feed({to.data, bytes});
        decrypt_input();
        if (!open_ || handshake_step_) return;

        tls_->copy_unread_input();
        if (bytes < to.size || blocked_ || eof_) break;
    }

    read();
}

/// Decrypts only while frames can be dispatched. The remaining input stays encrypted.
void Channel::decrypt_input() {
    if (dispatching_ || handshake_step_) return;

    while (open_) {
        dispatch_frames();
        if (!open_) return;
        if (!can_dispatch()) {
            blocked_ = true;
            break;
        }

        if (!handshake_done_ && !do_handshake()) break;
        const std::size_t n = tls_->read(received_.room());
        if (n == 0) break;
        received_.received(n);
    }

    if (!open_ || handshake_step_) return;
    if (tls_->problem() != TlsProblem::none) return refuse_tls();
    if (tls_->unsent() != 0) mark_dirty();

    if (!tls_->ended() || eof_) return;
    eof_ = true;
    finish_if_drained();
}

bool Channel::do_handshake() {
    if (peer_is_in_cluster) tls_->do_handshake(); // Cluster nodes bypass the handshake pool's queue.
    if (tls_->problem() != TlsProblem::none || tls_->ended()) return false;

    if (!tls_->established()) {
        if (!tls_->has_input()) return false;

        tls_->copy_unread_input();
        if (!owner_->handshakes) owner_->handshakes = handshake_pool();

        handshake_step_.emplace(*owner_->handshakes, owner_->loop, tls_, [this] {
            const auto self = shared_from_this();
            handshake_step_.reset();
            decrypt_input();
            read();
        });
        return false;
    }

    handshake_done_ = true;
    const TlsPeer& peer = tls_->peer();
    if (peer.principal != base::Principal()) caller.principal = peer.principal;
    caller.node = peer.node;

    admit_if_authenticated();
    return true;
}

void Channel::refuse_tls() {
    const std::string why = tls_->why();
    if (!admitted_) {
        owner_->report_refusal(
            {remote_, listener_, RefusalKind::tls, tls_->problem(), why, tls_->refused_subject()});
    }

    // Drain the input. Otherwise closing would send a TCP RST, and the peer would not see the TLS alert.
    const Slab& to = tls_scratch_buffers().incoming;
    for (int i = 0; i < max_reads_per_turn; ++i)
        if (platform::receive_available(socket_->native_handle(), to.data, to.size) <= 0) break;

    close(why);
}

// ---- sending

/// Encrypts queued output until there is enough for one write.
void Channel::encrypt_output() {
    while (out_bytes_ != 0 && tls_->unsent() < max_encrypted_bytes) {
        const std::ptrdiff_t taken = encrypt_next_segment();
        if (taken <= 0) return;
        drop_output(static_cast<std::size_t>(taken));
    }
}

/// Encrypts one large segment, several small ones as one TLS record, or part of a file. Returns the plaintext
/// bytes consumed, or 0 if the file has been truncated.
std::ptrdiff_t Channel::encrypt_next_segment() {
    const Segment& first = out_[out_head_];
    const Slab& stage = tls_scratch_buffers().outgoing;

    if (first.in_file()) {
        const std::ptrdiff_t n = platform::read_some_at(first.owner.file().descriptor, stage.data,
                                                        std::min(stage.size, first.size), first.position);
        if (n > 0) tls_->write({stage.data, static_cast<std::size_t>(n)});
        return n;
    }

    if (first.size >= max_tls_record_bytes || out_head_ + 1 == out_.size()) {
        const std::size_t whole = std::min(first.size, max_encrypted_bytes);
        tls_->write({first.data, whole});
        return static_cast<std::ptrdiff_t>(whole);
    }

    std::size_t staged = 0;
    for (std::size_t i = out_head_; i < out_.size() && !out_[i].in_file() && staged < max_tls_record_bytes;
         ++i) {
        const std::size_t n = std::min(out_[i].size, max_tls_record_bytes - staged);
        std::memcpy(stage.data + staged, out_[i].data, n);
        staged += n;
    }

    tls_->write({stage.data, staged});
    return static_cast<std::ptrdiff_t>(staged);
}

std::ptrdiff_t Channel::send_encrypted(std::size_t& attempted) {
    encrypt_output();

    platform::SendPart parts[max_tls_parts];
    const std::size_t count = tls_->gather(parts);
    if (count == 0) {
        errno = EIO;
        return -1;
    }

    for (std::size_t i = 0; i < count; ++i) attempted += parts[i].size;
    return platform::send_parts(socket_->native_handle(), {parts, count});
}

} // namespace net
