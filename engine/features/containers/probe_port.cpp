#include "features/containers/probe_port.h"

#include "base/log.h"
#include "platform/container_host.h"
#include "platform/interfaces.h"

namespace containers {

ProbePort::ProbePort(std::uint16_t port) : port_(port) {
    listen_on_new_addresses();
    if (stop_) thread_ = std::jthread([this] { run(); });
}

ProbePort::~ProbePort() {
    platform::set_event(stop_.get());
}

void ProbePort::listen_on_new_addresses() {
    for (const std::string& address : platform::own_addresses_of("")) {
        if (listeners_.contains(address)) continue;

        listeners_[address] = platform::open_tcp_listener(address, port_);
        if (!listeners_[address]) {
            base::log::warn("app", "Cannot open the controller's port {}:{} for health checks", address,
                            port_);
        }
    }
}

/// The kernel completes a probe's connection at once, so it is enough to empty the backlog now and then.
void ProbePort::run() {
    constexpr int interval_ms = 500, max_accepts = 1000;

    while (platform::wait_readable(stop_.get(), interval_ms) <= 0) {
        listen_on_new_addresses();

        for (const auto& [address, listener] : listeners_) {
            for (int i = 0; i < max_accepts; ++i)
                if (!platform::accept_waiting(listener.get())) break;
        }
    }
}

} // namespace containers
