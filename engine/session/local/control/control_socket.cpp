#include "session/local/control/control_socket.h"

#include "platform/descriptor.h"
#include "platform/files.h"
#include "platform/process.h"
#include "platform/sockets.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/local/stream_protocol.hpp>
#include <boost/asio/read_until.hpp>
#include <boost/json/parse.hpp>
#include <cstring>
#include <fmt/format.h>
#include <set>

namespace local {

namespace asio = boost::asio;
namespace fs = std::filesystem;
using asio::local::stream_protocol;
using base::Error;
using base::ErrorCategory;
using base::Result;

namespace {

constexpr std::size_t max_request_bytes = 1024;
constexpr std::size_t max_control_clients = 64;

/// A client sends passwords and IAM keys, so root does not trust another user's process either.
bool peer_is_this_user(int socket) {
    const auto peer = platform::local_peer(socket);
    return peer && peer->user == platform::user_id();
}

class Client;

} // namespace

SocketPath::SocketPath(const fs::path& folder) : text((folder / control_socket_name).string()) {
    if (platform::fits_local_address(text)) return;

    descriptor = platform::open_folder_reference(folder);
    text = platform::descriptor_path(descriptor.get()) + '/' + control_socket_name;
}

struct ControlSocket::State : std::enable_shared_from_this<State> {
    State(asio::io_context& context, fs::path socket_path, AttachCallback callback)
        : acceptor(context), path(std::move(socket_path)), attach(std::move(callback)) {}

    void accept();
    void close();

    stream_protocol::acceptor acceptor;
    fs::path path;
    AttachCallback attach;
    std::set<std::shared_ptr<Client>> clients;
};

namespace {

using StatePtr = std::shared_ptr<ControlSocket::State>;

/// A connection that has not sent its attach line yet.
class Client : public std::enable_shared_from_this<Client> {
public:
    Client(stream_protocol::socket socket, const StatePtr& state)
        : socket_(std::move(socket)), state_(state) {}

    void read() {
        asio::async_read_until(socket_, asio::dynamic_buffer(line_, max_request_bytes), '\n',
                               [self = shared_from_this()](boost::system::error_code error, std::size_t) {
                                   if (!error && self->socket_.is_open()) self->handle_line();
                                   self->close();
                               });
    }

    void close() {
        boost::system::error_code ignored;
        socket_.close(ignored);
        if (const auto state = state_.lock()) state->clients.erase(shared_from_this());
    }

private:
    void handle_line() {
        const auto state = state_.lock();
        if (!state) return;

        boost::system::error_code error;
        const boost::json::value request = boost::json::parse(line_, error);
        const boost::json::value* command = request.find_pointer("/command", error);
        const boost::json::value* rows = request.find_pointer("/args/rows", error);
        if (command && *command == "attach") return state->attach(socket_.release(), rows && *rows == true);
        constexpr std::string_view rejection =
            R"({"ok":false,"error":"INVALID_REQUEST","message":"The control socket accepts only 'attach'. )"
            R"(Use the ripariumctl of the Riparium version that runs the cluster."})"
            "\n";
        const platform::SendPart part{rejection.data(), rejection.size()};
        platform::send_parts(socket_.native_handle(), {&part, 1});
    }

    stream_protocol::socket socket_;
    std::weak_ptr<ControlSocket::State> state_;
    std::string line_;
};

} // namespace

void ControlSocket::State::accept() {
    acceptor.async_accept(
        [self = shared_from_this()](boost::system::error_code error, stream_protocol::socket socket) {
            if (!self->acceptor.is_open()) return;
            if (!error && self->clients.size() < max_control_clients) {
                platform::close_on_exec(socket.native_handle());
                const auto client = std::make_shared<Client>(std::move(socket), self);
                self->clients.insert(client);
                client->read();
            }

            self->accept();
        });
}

void ControlSocket::State::close() {
    boost::system::error_code ignored;
    acceptor.close(ignored);
    for (const auto& client : std::set(clients)) client->close();
    std::error_code gone;
    fs::remove(path, gone);
}

Result<std::unique_ptr<ControlSocket>> ControlSocket::open(net::Loop& loop, const fs::path& folder,
                                                           AttachCallback attach) {
    const fs::path path = folder / control_socket_name;
    const auto state = std::make_shared<State>(loop.context(), path, std::move(attach));
    const SocketPath address(folder);

    std::error_code gone;
    fs::remove(path, gone);

    boost::system::error_code error;
    state->acceptor.open(stream_protocol(), error);
    if (!error) platform::close_on_exec(state->acceptor.native_handle());
    // bind() gives the file the socket's mode, so other users never have a chance to connect.
    if (!error && !platform::make_socket_private(state->acceptor.native_handle()))
        error.assign(errno, boost::system::system_category());
    if (!error) state->acceptor.bind(stream_protocol::endpoint(address.text), error);
    if (!error) {
        std::error_code failure;
        fs::permissions(address.text, fs::perms::owner_read | fs::perms::owner_write, failure);
        error.assign(failure.value(), boost::system::system_category());
    }
    if (!error) state->acceptor.listen(stream_protocol::acceptor::max_listen_connections, error);
    if (error) {
        return Error(
            ErrorCategory::io,
            fmt::format("Cannot create {} ({}), so ripariumctl will not be able to reach this cluster.",
                        path.string(), error.message()));
    }

    state->accept();
    return std::unique_ptr<ControlSocket>(new ControlSocket(state));
}

ControlSocket::ControlSocket(std::shared_ptr<State> state) : state_(std::move(state)) {}

ControlSocket::~ControlSocket() {
    state_->close();
}

Result<int> connect_control_socket(const fs::path& folder) {
    if (std::error_code error; fs::is_symlink(folder / control_socket_name, error)) {
        return Error(ErrorCategory::unavailable,
                     fmt::format("{} is a symbolic link, and could lead to another program. Remove it.",
                                 (folder / control_socket_name).string()));
    }

    const SocketPath path(folder);
    platform::Descriptor socket = platform::open_local_socket(platform::LocalSocketType::stream);
    if (socket && platform::connect_local(socket.get(), path.text)) {
        if (peer_is_this_user(socket.get())) return socket.release();
        return Error(ErrorCategory::unavailable,
                     fmt::format("The control socket in {} belongs to a process of another user. Run this "
                                 "command as that user.",
                                 folder.string()));
    }

    const int reason = errno;

    const std::string name = folder.string();
    if (reason == ENOENT && !fs::exists(folder)) {
        return Error(ErrorCategory::unavailable,
                     fmt::format("There is no folder {}. 'ripariumctl cluster list' shows the names and "
                                 "folders of your clusters.",
                                 name));
    }
    if (reason == ENOENT || reason == ECONNREFUSED) {
        return Error(ErrorCategory::unavailable,
                     fmt::format("No cluster is running on {}. Start it with 'ripariumctl serve' or in the "
                                 "window.",
                                 name));
    }
    return Error(ErrorCategory::unavailable,
                 fmt::format("The cluster on {} cannot be reached: {}.", name, std::strerror(reason)));
}

} // namespace local
