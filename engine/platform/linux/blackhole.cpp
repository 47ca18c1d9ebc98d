#include "platform/blackhole.h"

#include <arpa/inet.h>
#include <cstdint>
#include <iterator>
#include <netinet/in.h>
#include <sys/socket.h>

#include <linux/filter.h>
#include <linux/sock_diag.h>

namespace platform {

namespace {

constexpr std::uint32_t range_mask = 0xffff0000;
/// The source range of clients that do not bind an address.
constexpr std::uint32_t default_source_range = 0x7f000000;
constexpr std::uint32_t source_in_ip_header = 12;

} // namespace

bool enable_blackhole(int socket, const std::string& host) {
    in_addr address{};
    if (inet_pton(AF_INET, host.c_str(), &address) != 1) return false;

    const std::uint32_t range = ntohl(address.s_addr) & range_mask;
    if (range >> 24 != 127 || range == default_source_range) return false;

    sock_filter program[] = {
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, static_cast<std::uint32_t>(SKF_NET_OFF) + source_in_ip_header),
        BPF_STMT(BPF_ALU | BPF_AND | BPF_K, range_mask),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, range, 0, 1),
        BPF_STMT(BPF_RET | BPF_K, 0xffffffff), // Accept.
        BPF_STMT(BPF_RET | BPF_K, 0),          // Drop.
    };
    const sock_fprog filter{static_cast<unsigned short>(std::size(program)), program};
    return setsockopt(socket, SOL_SOCKET, SO_ATTACH_FILTER, &filter, sizeof filter) == 0;
}

void disable_blackhole(int socket) {
    const int unused = 0;
    (void)setsockopt(socket, SOL_SOCKET, SO_DETACH_FILTER, &unused, sizeof unused);
}

std::uint32_t dropped_packets(int socket) {
    std::uint32_t counters[SK_MEMINFO_VARS] = {};
    socklen_t size = sizeof counters;
    (void)getsockopt(socket, SOL_SOCKET, SO_MEMINFO, counters, &size);
    return counters[SK_MEMINFO_DROPS];
}

} // namespace platform
