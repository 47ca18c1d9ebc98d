#pragma once
// Reports successful logins and authorizations to the observer. Identical ones are reported at most once a
// minute, and no more than 1,000 in total per minute. Thread: the node's loop.

#include "base/caller.h"
#include "io/net/loop.h"
#include "kafka/node/observer.h"

#include <unordered_set>

namespace node {

class Grants {
public:
    Grants(net::Loop& loop, Observer& observer, base::BrokerId self)
        : loop_(loop), observer_(observer), self_(self) {}

    /// Whether this grant is not yet reported. `action_key` is any number that identifies the action.
    /// Allocates only when it returns true.
    bool should_report(const base::Caller& caller, std::size_t action_key, std::string_view name);
    /// Reports the grant, after filling in the broker, host and principal.
    void publish(const base::Caller& caller, api::AccessGranted granted);
    void logged_in(const base::Caller& caller, std::string_view mechanism);

private:
    net::Loop& loop_;
    Observer& observer_;
    base::BrokerId self_;
    base::Instant window_start_{};
    std::unordered_set<std::size_t> reported_; ///< Hashes of the grants reported in this minute.
};

} // namespace node
