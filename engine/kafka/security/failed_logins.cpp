#include "kafka/security/failed_logins.h"

#include <algorithm>

namespace security {

namespace {
/// Beyond this many entries, a host's further user names share one entry.
constexpr std::size_t max_tracked_users = 1000;
} // namespace

base::Duration FailedLogins::wait(const std::string& host, const std::string& user, base::Duration first,
                                  base::Instant now) {
    std::erase_if(failures_, [&](const auto& one) { return now - one.second.last > remembered; });

    const bool full = failures_.size() >= max_tracked_users && !failures_.contains({host, user});
    Failures& failures = failures_[{host, full ? std::string() : user}];
    failures.last = now;

    base::Duration wait = first;
    for (int i = 0; i < failures.count && wait < longest; ++i) wait *= 2;
    ++failures.count;
    return std::max(first, std::min(wait, longest));
}

} // namespace security
