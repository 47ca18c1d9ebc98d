#pragma once
// The control socket of a cluster: `control.sock` in its data folder, accessible only to its owner. A client
// sends one line, {"command":"attach","args":{"rows":true}}, and the connection then carries a session
// (engine/session/ipc). A path too long for a socket address is opened through a descriptor of the folder.
// Thread: the loop it was opened on.

#include "base/result.h"
#include "io/net/loop.h"
#include "platform/descriptor.h"

#include <filesystem>

namespace local {

inline constexpr const char* control_socket_name = "control.sock";

/// The address of the socket in `folder`. It goes through a descriptor of the folder if the path is too long.
struct SocketPath {
    explicit SocketPath(const std::filesystem::path& folder);

    std::string text;
    platform::Descriptor descriptor;
};

class ControlSocket {
public:
    /// Takes ownership of a socket whose client has sent the attach line.
    using AttachCallback = std::function<void(int socket, bool with_rows)>;

    /// Replaces a stale socket left by a killed process. REQUIRES: the caller holds the folder's lock.
    static base::Result<std::unique_ptr<ControlSocket>>
    open(net::Loop& loop, const std::filesystem::path& folder, AttachCallback attach);
    /// Closes the connections that have not attached, and removes the socket file.
    ~ControlSocket();
    ControlSocket(const ControlSocket&) = delete;
    ControlSocket& operator=(const ControlSocket&) = delete;

    struct State;

private:
    explicit ControlSocket(std::shared_ptr<State> state);
    std::shared_ptr<State> state_;
};

/// Connects to the control socket in `folder` and returns a blocking file descriptor.
base::Result<int> connect_control_socket(const std::filesystem::path& folder);

} // namespace local
