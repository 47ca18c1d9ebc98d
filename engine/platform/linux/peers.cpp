#include "platform/peers.h"

#include "platform/helper_mark.h"

#include <algorithm>
#include <arpa/inet.h>
#include <filesystem>
#include <fstream>
#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <map>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

namespace platform {
namespace {

template <class Body>
struct NetlinkMessage {
    nlmsghdr header;
    Body body;
};

/// Builds the lookup of the peer's socket, whose source is our remote end.
std::optional<inet_diag_req_v2> peer_socket_query(const SocketAddress& local, const SocketAddress& remote) {
    inet_diag_req_v2 query{};
    query.sdiag_family = remote.host.find(':') == std::string::npos ? AF_INET : AF_INET6;
    query.sdiag_protocol = IPPROTO_TCP;
    query.idiag_states = ~0U;
    query.id.idiag_sport = htons(remote.port);
    query.id.idiag_dport = htons(local.port);
    query.id.idiag_cookie[0] = query.id.idiag_cookie[1] = INET_DIAG_NOCOOKIE;

    if (::inet_pton(query.sdiag_family, remote.host.c_str(), query.id.idiag_src) != 1 ||
        ::inet_pton(query.sdiag_family, local.host.c_str(), query.id.idiag_dst) != 1)
        return std::nullopt;
    return query;
}

/// Returns the socket at `remote` that is connected to `local`, or that listens if the port of `local` is 0.
std::optional<inet_diag_msg> look_up_socket(const SocketAddress& local, const SocketAddress& remote) {
    const auto query = peer_socket_query(local, remote);
    if (!query) return std::nullopt;

    const int kernel = ::socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
    if (kernel < 0) return std::nullopt;

    NetlinkMessage<inet_diag_req_v2> request{{}, *query};
    request.header.nlmsg_len = sizeof request;
    request.header.nlmsg_type = SOCK_DIAG_BY_FAMILY;
    request.header.nlmsg_flags = NLM_F_REQUEST;

    // The kernel queues its response during send(). Attributes after the fixed part are truncated.
    NetlinkMessage<inet_diag_msg> response{};
    const bool complete =
        ::send(kernel, &request, sizeof request, 0) > 0 &&
        ::recv(kernel, &response, sizeof response, MSG_DONTWAIT) == ssize_t{sizeof response};
    ::close(kernel);

    if (!complete || response.header.nlmsg_type != SOCK_DIAG_BY_FAMILY) return std::nullopt;
    // If the connection is gone, the kernel falls back to a listening socket, which has no destination port.
    if (response.body.id.idiag_dport != query->id.idiag_dport) return std::nullopt;
    return response.body;
}

/// A socket that is closed or not yet accepted has no inode, and can be reported as root's.
bool is_open_by_this_user(const std::optional<inet_diag_msg>& socket) {
    return socket && socket->idiag_inode != 0 && socket->idiag_uid == ::geteuid();
}

std::string proc_path(int pid, const std::string& name) {
    return "/proc/" + std::to_string(pid) + '/' + name;
}

/// Returns the process IDs or descriptors in a folder of /proc. The highest, usually the newest, is first.
std::vector<int> numbered_entries(const std::string& folder) {
    std::vector<int> numbers;
    std::error_code error;
    for (std::filesystem::directory_iterator entry(folder, error), end; !error && entry != end;
         entry.increment(error)) {
        if (const std::string name = entry->path().filename(); name[0] >= '0' && name[0] <= '9')
            numbers.push_back(std::atoi(name.c_str()));
    }
    std::ranges::reverse(numbers);
    return numbers;
}

/// Returns an empty string after a failure.
std::string proc_link_target(const std::string& link) {
    char target[64];
    const ssize_t size = ::readlink(link.c_str(), target, sizeof target);
    return {target, static_cast<std::size_t>(std::max<ssize_t>(size, 0))};
}

/// A process that has exited has no limits.
PeerKind kind_of_process(int pid) {
    constexpr std::string_view prefix = "Max file locks";
    std::ifstream limits(proc_path(pid, "limits"));

    for (std::string line; std::getline(limits, line);) {
        if (!line.starts_with(prefix)) continue;
        switch (static_cast<HelperKind>(std::atoi(line.c_str() + prefix.size()))) {
        case HelperKind::connect_worker:
            return PeerKind::connect_worker;
        case HelperKind::sql_server:
            return PeerKind::sql_server;
        case HelperKind::function:
            return PeerKind::function;
        }
        return PeerKind::owner;
    }

    return PeerKind::stranger;
}

/// Returns nothing if the process does not have the socket open.
std::optional<Peer> peer_with_socket(int pid, std::uint32_t inode) {
    const std::string target = "socket:[" + std::to_string(inode) + ']', folder = proc_path(pid, "fd/");
    for (const int descriptor : numbered_entries(folder)) {
        const std::string link = folder + std::to_string(descriptor);
        if (proc_link_target(link) != target) continue;

        const PeerKind kind = kind_of_process(pid);
        // Another process may have taken the ID in the meantime.
        struct stat socket{};
        if (::stat(link.c_str(), &socket) != 0 || socket.st_ino != inode) return std::nullopt;

        const bool is_proxy = (socket.st_mode & ACCESSPERMS) == 0;
        const bool is_admitted = kind == PeerKind::owner && (socket.st_mode & S_ISVTX) != 0;
        return Peer{is_proxy ? PeerKind::proxy : kind, pid, is_admitted};
    }

    return std::nullopt;
}

} // namespace

Peer identify_peer_process(const SocketAddress& local, const SocketAddress& remote) {
    const auto socket = look_up_socket(local, remote);
    if (!is_open_by_this_user(socket)) return {};

    // The kernel never reuses a socket's cookie.
    constexpr std::size_t max_cached_sockets = 4096;
    thread_local std::map<std::pair<std::uint32_t, std::uint32_t>, Peer> by_cookie;
    thread_local int previous_client = 0;
    const std::pair cookie(socket->id.idiag_cookie[0], socket->id.idiag_cookie[1]);
    if (const auto cached = by_cookie.find(cookie); cached != by_cookie.end()) return cached->second;
    if (by_cookie.size() >= max_cached_sockets) by_cookie.clear();

    std::vector<int> processes = numbered_entries("/proc");
    processes.insert(processes.begin(), previous_client);
    for (const int pid : processes) {
        if (const auto peer = peer_with_socket(pid, socket->idiag_inode)) {
            previous_client = pid;
            if (peer->kind != PeerKind::stranger) by_cookie[cookie] = *peer; // A failure may be temporary.
            return *peer;
        }
    }
    return {};
}

bool mark_as_proxy(int socket) {
    // The mode of a TCP socket has no other effect, and /proc shows it.
    return ::fchmod(socket, 0) == 0 || !can_identify_peers();
}

void mark_as_admitted(int socket) {
    struct stat status{};
    if (::fstat(socket, &status) == 0) ::fchmod(socket, (status.st_mode & ACCESSPERMS) | S_ISVTX);
}

bool is_own_server(const SocketAddress& local, const SocketAddress& remote) {
    // Closing a listener resets the connections in its queue. So a connection that is still queued at the
    // second lookup belongs to the listener that the first lookup found.
    const auto listener = look_up_socket({local.host, 0}, remote);
    const auto socket = look_up_socket(local, remote);
    const bool is_queued = socket && socket->idiag_inode == 0 &&
                           (socket->idiag_state == TCP_ESTABLISHED || socket->idiag_state == TCP_SYN_RECV);
    return is_open_by_this_user(is_queued ? listener : socket);
}

bool reaches_own_server(int socket) {
    const auto local = socket_address(socket, SocketEnd::local),
               remote = socket_address(socket, SocketEnd::remote);
    return !can_identify_peers() || (local && remote && is_own_server(*local, *remote));
}

bool can_identify_peers() {
    static const bool supported = [] {
        const int probe = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        sockaddr_in address{AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
        socklen_t size = sizeof address;
        auto* const generic = reinterpret_cast<sockaddr*>(&address);

        const bool listens = ::bind(probe, generic, size) == 0 && ::listen(probe, 1) == 0 &&
                             ::getsockname(probe, generic, &size) == 0;
        const bool found =
            is_open_by_this_user(look_up_socket({"127.0.0.1", 0}, {"127.0.0.1", ntohs(address.sin_port)}));
        ::close(probe);
        return found || !listens; // A lack of ports must not turn the checks off.
    }();

    return supported;
}

} // namespace platform
