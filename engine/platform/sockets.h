#pragma once
// Socket operations that Asio lacks, or that run without an event loop. Any thread. A failure is false, -1 or
// an empty value, with its cause in errno. Transfers return their number of bytes, and are not repeated after
// EINTR. Child processes inherit no socket that is opened here.

#include "platform/descriptor.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace platform {

/// It has no initialisers, so that an array of them costs nothing on the data path.
struct SendPart {
    const void* data;
    std::size_t size;
};

inline constexpr std::size_t max_send_parts = 128;

enum class LocalSocketType { stream, nonblocking_stream, nonblocking_datagram };

struct LocalPeer {
    int pid = 0;
    unsigned user = 0;
};

/// Sends up to max_send_parts with one call, without waiting or SIGPIPE. `more_follows` holds back a partial
/// packet.
std::ptrdiff_t send_parts(int socket, std::span<const SendPart> parts, bool more_follows = false);

/// Sends from the page cache without a copy. Returns 0 at the end of the file.
/// REQUIRES: the thread blocks or ignores SIGPIPE.
std::ptrdiff_t send_from_file(int socket, int file, std::uint64_t position, std::size_t size);

/// Waits if the socket is a blocking one. Raises no SIGPIPE.
std::ptrdiff_t send_text(int socket, std::string_view text);

/// These return 0 at the end of the input, and fail with EAGAIN instead of waiting.
std::ptrdiff_t receive_available(int socket, void* into, std::size_t size);
std::ptrdiff_t discard_available(int socket, std::size_t max_bytes);

/// It is true even while input from before the close is unread.
bool has_peer_closed(int socket);

/// The socket does not count as readable until it has received `bytes`.
bool set_low_water_mark(int socket, int bytes);

/// Ends both directions, and leaves the descriptor open.
void shut_down_socket(int socket);

/// These are for the callbacks of C libraries, which pass the system's own constants and addresses.
int open_native_socket(int family, int type, int protocol);
bool connect_native_socket(int socket, const void* address, int size);

/// Opens an IPv4 socket.
Descriptor open_udp_socket();

/// `host` is a value of parse_ipv4().
bool bind_ipv4(int socket, std::uint32_t host, std::uint16_t port);

/// Whether a TCP server could listen at this IPv4 address now.
bool can_listen(const std::string& host, std::uint16_t port);

/// Whether `path` is short enough for the address of a local (Unix domain) socket.
bool fits_local_address(const std::string& path);
Descriptor open_local_socket(LocalSocketType type);
bool bind_local(int socket, const std::string& path);
bool connect_local(int socket, const std::string& path);

/// Call it before binding a local socket. Its file is then never accessible to other users.
bool make_socket_private(int socket);

/// Returns who is at the other end of a local socket, according to the kernel.
std::optional<LocalPeer> local_peer(int socket);

/// Opens two stream sockets that are connected to each other. The caller closes them.
bool open_socket_pair(int (&ends)[2]);

} // namespace platform
