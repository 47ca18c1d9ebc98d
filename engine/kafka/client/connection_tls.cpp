// The TLS part of a client connection. Link faults delay the frames, but not the handshake.
#include "io/net/completion_token.h"
#include "kafka/client/connection_state.h"

#include <boost/asio/write.hpp>

namespace client {

namespace asio = boost::asio;

base::Error Connection::State::tls_error() {
    setup.tls = tls->problem();
    setup.rejected_subject = tls->refused_subject();
    return setup_error(SetupProblem::tls, tls->why());
}

Awaitable<base::Result<>> Connection::State::do_handshake() {
    const auto self = shared_from_this();
    tls = std::make_unique<net::TlsSession>(options.tls, endpoint.host);
    scratch = base::Buffer::uninitialised(net::default_slab_size);
    const std::span<base::Byte> room = scratch.writable();

    for (;;) {
        const bool done = tls->do_handshake();
        const base::Buffers flight = tls->take_unsent();
        std::vector<asio::const_buffer> parts;
        for (const base::Buffer& part : flight) parts.emplace_back(part.data(), part.size());
        auto [write_error, sent] = co_await asio::async_write(socket, parts, net::awaiting);
        on_written(sent);

        if (tls->problem() != net::TlsProblem::none) co_return tls_error();
        if (write_error) co_return setup_error(SetupProblem::closed, write_error.message());
        if (done) break;

        auto [read_error, received_bytes] =
            co_await socket.async_read_some(asio::buffer(room.data(), room.size()), net::awaiting);
        if (read_error) {
            co_return setup_error(SetupProblem::closed,
                                  "the other side ended the TLS handshake; is this a TLS listener?");
        }
        bytes_in += received_bytes;
        tls->feed(room.first(received_bytes));
    }

    decrypt_input(); // Processes data received after the handshake.
    if (!open) co_return base::Error(kafka::ErrorCode::network_exception, close_reason);
    co_return base::Result<>();
}

/// Encrypts a frame, coalescing small parts into one TLS record.
void Connection::State::encrypt_frame(const base::Buffers& frame) {
    std::vector<base::Byte> record;

    const auto write_record = [&] {
        tls->write(record);
        record.clear();
    };

    for (const base::Buffer& part : frame) {
        if (record.size() + part.size() > net::max_tls_record_bytes) write_record();
        if (part.size() > net::max_tls_record_bytes)
            tls->write(part.bytes());
        else
            record.insert(record.end(), part.bytes().begin(), part.bytes().end());
    }
    write_record();

    for (base::Buffer& part : tls->take_unsent()) unsent.push_back(std::move(part));
}

void Connection::State::decrypt_input() {
    while (open) {
        const std::size_t n = tls->read(received.room());
        if (n == 0) break;
        received.received(n);
        dispatch_responses();
    }

    if (!open) return;
    if (tls->problem() != net::TlsProblem::none) return fail(tls_error());
    if (tls->ended()) return fail(setup_error(SetupProblem::closed, "the other side closed the connection"));

    encrypt_frame({}); // Flushes TLS protocol messages.
    write();
}

} // namespace client
