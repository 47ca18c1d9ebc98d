#include "platform/sockets.h"

#include "base/assert.h"
#include "platform/addresses.h"

#include <netinet/in.h>
#include <poll.h>
#include <sys/sendfile.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <sys/un.h>

namespace platform {
namespace {

sockaddr_un to_local_address(const std::string& path) {
    sockaddr_un address{};
    address.sun_family = AF_UNIX;
    path.copy(address.sun_path, sizeof address.sun_path - 1);
    return address;
}

} // namespace

std::ptrdiff_t send_parts(int socket, std::span<const SendPart> parts, bool more_follows) {
    RIPARIUM_ASSERT(parts.size() <= max_send_parts, "too many parts");
    iovec vectors[max_send_parts];
    for (std::size_t i = 0; i < parts.size(); ++i)
        vectors[i] = {const_cast<void*>(parts[i].data), parts[i].size};

    msghdr message{};
    message.msg_iov = vectors;
    message.msg_iovlen = parts.size();
    return ::sendmsg(socket, &message, MSG_NOSIGNAL | MSG_DONTWAIT | (more_follows ? MSG_MORE : 0));
}

std::ptrdiff_t send_from_file(int socket, int file, std::uint64_t position, std::size_t size) {
    auto offset = static_cast<off_t>(position);
    return ::sendfile(socket, file, &offset, size);
}

std::ptrdiff_t send_text(int socket, std::string_view text) {
    return ::send(socket, text.data(), text.size(), MSG_NOSIGNAL);
}

std::ptrdiff_t receive_available(int socket, void* into, std::size_t size) {
    return ::recv(socket, into, size, MSG_DONTWAIT);
}

std::ptrdiff_t discard_available(int socket, std::size_t max_bytes) {
    return ::recv(socket, nullptr, max_bytes, MSG_TRUNC | MSG_DONTWAIT);
}

bool has_peer_closed(int socket) {
    pollfd event{socket, POLLRDHUP, 0};
    return ::poll(&event, 1, 0) > 0;
}

bool set_low_water_mark(int socket, int bytes) {
    return ::setsockopt(socket, SOL_SOCKET, SO_RCVLOWAT, &bytes, sizeof bytes) == 0;
}

void shut_down_socket(int socket) {
    ::shutdown(socket, SHUT_RDWR);
}

int open_native_socket(int family, int type, int protocol) {
    return ::socket(family, type | SOCK_CLOEXEC, protocol);
}

bool connect_native_socket(int socket, const void* address, int size) {
    return ::connect(socket, static_cast<const sockaddr*>(address), static_cast<socklen_t>(size)) == 0;
}

Descriptor open_udp_socket() {
    return Descriptor(open_native_socket(AF_INET, SOCK_DGRAM, 0));
}

bool bind_ipv4(int socket, std::uint32_t host, std::uint16_t port) {
    const sockaddr_in address{AF_INET, htons(port), {htonl(host)}, {}};
    return ::bind(socket, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
}

bool can_listen(const std::string& host, std::uint16_t port) {
    const auto address = parse_ipv4(host);
    if (!address) return false;
    const Descriptor probe(open_native_socket(AF_INET, SOCK_STREAM, 0));
    if (!probe) return false;

    // Match the listener's options, so that a connection in TIME_WAIT does not count as "address in use".
    const int on = 1;
    ::setsockopt(probe.get(), SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    return bind_ipv4(probe.get(), *address, port) && ::listen(probe.get(), 1) == 0;
}

bool fits_local_address(const std::string& path) {
    return path.size() < sizeof(sockaddr_un::sun_path);
}

Descriptor open_local_socket(LocalSocketType type) {
    int flags = type == LocalSocketType::nonblocking_datagram ? SOCK_DGRAM : SOCK_STREAM;
    if (type != LocalSocketType::stream) flags |= SOCK_NONBLOCK;
    return Descriptor(open_native_socket(AF_UNIX, flags, 0));
}

bool bind_local(int socket, const std::string& path) {
    const sockaddr_un address = to_local_address(path);
    return ::bind(socket, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
}

bool connect_local(int socket, const std::string& path) {
    const sockaddr_un address = to_local_address(path);
    return connect_native_socket(socket, &address, sizeof address);
}

bool make_socket_private(int socket) {
    return ::fchmod(socket, S_IRUSR | S_IWUSR) == 0;
}

std::optional<LocalPeer> local_peer(int socket) {
    ucred peer{};
    socklen_t size = sizeof peer;
    if (::getsockopt(socket, SOL_SOCKET, SO_PEERCRED, &peer, &size) != 0) return std::nullopt;
    return LocalPeer{peer.pid, peer.uid};
}

bool open_socket_pair(int (&ends)[2]) {
    return ::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) == 0;
}

} // namespace platform
