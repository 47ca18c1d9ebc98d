#include "platform/blackhole.h"

#include <netinet/in.h>
#include <sys/socket.h>

#include <linux/sock_diag.h>

namespace platform {

namespace {

constexpr int highest_ttl = 255;

} // namespace

void set_blackhole(int socket, bool drops) {
    const int min_ttl = drops ? highest_ttl : 0;
    (void)setsockopt(socket, IPPROTO_IP, IP_MINTTL, &min_ttl, sizeof min_ttl);
}

void bypass_blackholes(int socket) {
    (void)setsockopt(socket, IPPROTO_IP, IP_TTL, &highest_ttl, sizeof highest_ttl);
}

std::uint32_t dropped_packets(int socket) {
    std::uint32_t counters[SK_MEMINFO_VARS] = {};
    socklen_t size = sizeof counters;
    (void)getsockopt(socket, SOL_SOCKET, SO_MEMINFO, counters, &size);
    return counters[SK_MEMINFO_DROPS];
}

} // namespace platform
