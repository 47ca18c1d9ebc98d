#pragma once
// Stands in for the controller's port. Health checks probe it with `nc -z`. It serves no Kafka request,
// because only the cluster's own nodes may talk to a controller. It has its own thread. Source: decision
// 0179.

#include "platform/descriptor.h"

#include <map>
#include <thread>

namespace containers {

class ProbePort {
public:
    /// Listens on each address of the container, also on later ones. Logs a warning if the port is taken.
    explicit ProbePort(std::uint16_t port);
    ~ProbePort();

private:
    void listen_on_new_addresses();
    void run();

    const std::uint16_t port_;
    const platform::Descriptor stop_ = platform::open_event();
    std::map<std::string, platform::Descriptor> listeners_; ///< By address.
    std::jthread thread_;
};

} // namespace containers
