#pragma once
// Reports rejected connections, failed logins and authorization denials. The first occurrence is reported
// immediately, and repeats once a second with a count. Memory stays bounded however many an unauthenticated
// client causes. Thread: the node's loop.

#include "api/events/security_events.h"
#include "io/net/loop.h"
#include "io/net/refusal.h"
#include "kafka/node/node.h"
#include "kafka/node/observer.h"

#include <map>

namespace node {

class Refusals {
public:
    Refusals(net::Loop& loop, Observer& observer, const Config& config)
        : observer_(observer), config_(config), timer_(loop) {}

    /// Reports a denial, after filling in `times` and `broker`.
    void publish(api::AccessRefused refused);
    void publish(const net::Refusal& refusal);

private:
    struct Entry {
        api::AccessRefused what;
        std::int32_t unreported = 0;
    };
    void report_repeats();

    Observer& observer_;
    const Config& config_;
    net::Timer timer_;
    std::map<std::string, Entry> recent_; ///< Keyed by deduplication_key().
};

/// Converts a network-level rejection to a public API event.
api::AccessRefused to_event(const net::Refusal& refusal);

} // namespace node
