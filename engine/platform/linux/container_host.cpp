#include "platform/container_host.h"

#include "platform/addresses.h"
#include "platform/sockets.h"

#include <arpa/inet.h>
#include <cerrno>
#include <fstream>
#include <netinet/in.h>
#include <sys/socket.h>

namespace platform {
namespace {

bool enable_socket_option(const Descriptor& socket, int option) {
    const int on = 1;
    return ::setsockopt(socket.get(), SOL_SOCKET, option, &on, sizeof on) == 0;
}

} // namespace

std::string mount_table() {
    std::ifstream file("/proc/self/mountinfo");
    std::string table;
    std::getline(file, table, '\0');
    return table;
}

Descriptor open_tcp_listener(const std::string& address, std::uint16_t port) {
    const auto host = parse_ipv4(address);
    Descriptor socket(open_native_socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0));
    const bool is_open = host && enable_socket_option(socket, SO_REUSEADDR) &&
                         bind_ipv4(socket.get(), *host, port) && ::listen(socket.get(), SOMAXCONN) == 0;
    return is_open ? std::move(socket) : Descriptor();
}

Descriptor accept_waiting(int listener) {
    return Descriptor(::accept4(listener, nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK));
}

} // namespace platform
