#include "kafka/node/grants.h"

#include <boost/container_hash/hash.hpp>

namespace node {

bool Grants::should_report(const base::Caller& caller, std::size_t action_key, std::string_view name) {
    constexpr std::size_t max_per_minute = 1000;
    if (caller.node) return false;

    if (loop_.turn_time() - window_start_ >= std::chrono::minutes(1)) {
        window_start_ = loop_.turn_time();
        reported_.clear();
    }

    boost::hash_combine(action_key, caller.principal.name);
    boost::hash_combine(action_key, caller.host);
    boost::hash_combine(action_key, name);
    return reported_.size() < max_per_minute && reported_.insert(action_key).second;
}

void Grants::publish(const base::Caller& caller, api::AccessGranted granted) {
    granted.broker = self_.value;
    granted.host = caller.host;
    granted.principal = caller.principal.text();
    observer_.granted(granted);
}

void Grants::logged_in(const base::Caller& caller, std::string_view mechanism) {
    if (!should_report(caller, 0, mechanism)) return;
    api::AccessGranted granted;
    granted.mechanism = mechanism;
    publish(caller, std::move(granted));
}

} // namespace node
