// Identifies who is at the other end of a local TCP connection (.github/SECURITY.md). Any thread.
// io.riparium.access has the same rules for the Java helpers. Sources: sock_diag(7), proc(5).
#pragma once

#include "platform/addresses.h"

namespace platform {

/// The principal behind a connection. All but `stranger` run as the same user as this process.
enum class PeerKind {
    stranger, ///< Another user, machine or container, or a peer that cannot be identified.
    owner,    ///< A program that the user started, or Riparium acting for the user.
    proxy,    ///< Riparium acting for another client. See mark_as_proxy().
    connect_worker,
    sql_server,
    function, ///< The AWS emulator or a Lambda function.
};

struct Peer {
    PeerKind kind = PeerKind::stranger;
    int pid = 0;              ///< A process that has the socket open. Unspecified for a stranger.
    bool is_admitted = false; ///< See mark_as_admitted().
};

/// Identifies the client at `remote` of a connection that was accepted at `local`. A process is a helper if
/// it has the mark of platform/helper_mark.h, whichever Riparium process started it.
/// The first call for a connection of the same user searches /proc, which takes milliseconds. Other calls
/// make one kernel lookup. A client that has closed its socket is a stranger.
Peer identify_peer_process(const SocketAddress& local, const SocketAddress& remote);

/// Makes every process identify `socket` as PeerKind::proxy. Call it before connecting, and do not connect
/// if it returns false.
[[nodiscard]] bool mark_as_proxy(int socket);

/// Tells the listeners of every process that the AWS gateway has already applied the security groups to
/// `socket` (decision 0149). Call it before connecting, and after mark_as_proxy(). If it fails, the listener
/// treats the client like any local program.
void mark_as_admitted(int socket);

/// Whether the server at `remote`, to which this process has connected from `local`, runs as the same user.
/// The server need not have accepted the connection yet. It does not block.
bool is_own_server(const SocketAddress& local, const SocketAddress& remote);

/// The same for a connected socket. It is true where can_identify_peers() is false, so that clusters work
/// there.
bool reaches_own_server(int socket);

/// False in sandboxes without sock_diag. There, every client is a stranger and no server is this user's.
bool can_identify_peers();

} // namespace platform
