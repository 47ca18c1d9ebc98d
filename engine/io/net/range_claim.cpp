#include "io/net/range_claim.h"

#include "platform/descriptor.h"
#include "platform/sockets.h"

#include <cerrno>
#include <utility>

namespace net {

RangeClaim::RangeClaim(std::int32_t range) {
    if (range <= 0) return;

    socket_ = platform::open_udp_socket().release();
    if (socket_ < 0) return;

    // The bound socket is only a lock and carries no traffic. 127.N.255.1 is outside every AZ's subnet.
    constexpr std::uint32_t loopback = 127, claims = 255, first = 1;
    constexpr std::uint16_t port = 9093;
    const std::uint32_t host =
        loopback << 24U | static_cast<std::uint32_t>(range) << 16U | claims << 8U | first;
    // If only 127.0.0.1 is available, bind fails with another error. No plan uses a range in that case.
    acquired_ = platform::bind_ipv4(socket_, host, port) || errno != EADDRINUSE;
}

RangeClaim::~RangeClaim() {
    if (socket_ >= 0) platform::close_descriptor(socket_);
}

RangeClaim::RangeClaim(RangeClaim&& other) noexcept
    : socket_(std::exchange(other.socket_, -1)), acquired_(std::exchange(other.acquired_, true)) {}

RangeClaim& RangeClaim::operator=(RangeClaim&& other) noexcept {
    std::swap(socket_, other.socket_);
    std::swap(acquired_, other.acquired_);
    return *this;
}

} // namespace net
