#pragma once
// What a process in a container needs of its surroundings: mounts and a simple TCP listener. Any
// thread. No call waits for the network.

#include "platform/descriptor.h"

namespace platform {

/// Returns this process's mounts in the format of proc_pid_mountinfo(5).
std::string mount_table();

/// Listens at a numeric IPv4 address.
Descriptor open_tcp_listener(const std::string& address, std::uint16_t port);

/// Accepts a connection if one is waiting. The socket does not block.
Descriptor accept_waiting(int listener);

} // namespace platform
