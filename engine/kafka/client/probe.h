#pragma once
// A blocking client for connection tests. It never retries, and it reports how far each connection got. It
// runs on the caller's thread, and only during a call.

#include "kafka/client/connection.h"
#include "kafka/client/connection_setup.h"

#include <functional>
#include <stop_token>

namespace client {

class Probe {
public:
    /// One connection. It is usable only while its Probe exists.
    struct Attempt {
        net::Endpoint endpoint;
        ConnectionSetup setup;
        std::optional<base::Error> error; ///< Empty if the connection is ready.
        bool abandoned = false;           ///< It was still being set up when another one succeeded.
        Connection* connection = nullptr;
    };
    enum class Until { first_success, all_ended };
    /// Receives the setup of a connection that is in progress, possibly many times.
    using ProgressCallback = std::function<void(const net::Endpoint&, const ConnectionSetup&)>;

    /// Every call returns by `deadline`, or as soon as `stop` is requested.
    Probe(std::stop_token stop, base::Instant deadline);
    ~Probe();
    Probe(const Probe&) = delete;
    Probe& operator=(const Probe&) = delete;

    /// Connects to and negotiates with all endpoints at once. Returns the attempts in the same order.
    std::vector<Attempt> connect(const std::vector<net::Endpoint>& endpoints, ConnectionOptions options,
                                 base::Duration timeout, Until until,
                                 const ProgressCallback& on_progress = {});
    /// A timeout closes the connection.
    base::Result<> call(Connection& connection, const wire::Message& request, wire::Message& response,
                        base::Duration timeout);
    /// See Connection::required_mechanisms().
    std::vector<std::string> required_mechanisms(Connection& connection, base::Duration timeout);

private:
    struct State;
    std::unique_ptr<State> state_;
};

} // namespace client
