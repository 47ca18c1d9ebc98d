// Identifies who is at the other end of a connection between two endpoints. platform/peers.h has the rules.
// Any thread.
#pragma once

#include "io/net/address.h"
#include "platform/peers.h"

namespace net {

using platform::Peer;
using platform::PeerKind;

inline Peer identify_peer_process(const Endpoint& local, const Endpoint& remote) {
    return platform::identify_peer_process({local.host, local.port}, {remote.host, remote.port});
}

inline PeerKind identify_peer(const Endpoint& local, const Endpoint& remote) {
    return identify_peer_process(local, remote).kind;
}

inline bool is_own_server(const Endpoint& local, const Endpoint& remote) {
    return platform::is_own_server({local.host, local.port}, {remote.host, remote.port});
}

/// The client's address for network rules and IAM policies. They must not depend on how it resolves
/// localhost.
inline std::string source_address(const Endpoint& remote) {
    return remote.host == "::1" ? "127.0.0.1" : remote.host;
}

} // namespace net
