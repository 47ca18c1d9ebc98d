#pragma once
// Finds the process of a client that has a library's default client ID, and sets Connection::peer_process.
// The search of /proc runs on another thread. Only the new connection waits for it, so that its first request
// is already counted for the right client. Thread: the node's loop. Source: decision 0162.

#include "io/net/connection.h"
#include "kafka/broker/background_work.h"

#include <vector>

namespace broker {

class ProcessLookups {
public:
    using Serve = std::function<void(net::Exchange, base::Buffer)>;

    ProcessLookups(net::Loop& loop, Serve serve);

    /// Returns true if it has taken the request. It then passes it to `serve` later, in the order of arrival.
    bool hold(net::Exchange& exchange, base::Buffer& frame);

private:
    struct Lookup {
        base::Instant deadline;
        std::vector<std::pair<net::Exchange, base::Buffer>> requests;
    };

    void start(const net::Connection& connection);
    void release(std::uint64_t connection_id, std::int32_t process);
    void set_timer();

    Serve serve_;
    std::map<std::uint64_t, Lookup> lookups_; ///< By connection.
    BackgroundWork background_;
    net::Timer timer_;
};

} // namespace broker
