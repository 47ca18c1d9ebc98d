#pragma once
// A listener that the command line opens beyond loopback. No file can ask for one. Values only; any thread.
// Source: decision 0134.

#include "api/rows/listeners.h"
#include "kafka/metadata/configs/listener_addresses.h"

namespace local {

struct PublishedListener {
    api::ListenerKind kind =
        api::ListenerKind::plaintext; ///< It is open while the cluster has this listener.
    metadata::ListenerAddress bound, advertised;
    std::vector<std::string> addresses{}; ///< The numeric addresses that the host of `bound` stands for.
    bool advertises_own_address = false;  ///< `advertised` is this container, or a port of localhost.
};

} // namespace local
