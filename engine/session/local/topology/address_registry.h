#pragma once
// A per-user file that records each cluster's address range, so that a stopped cluster keeps it. Entries of
// deleted data folders are ignored. A second file records when each range was last used (decision 0145). Any
// thread or process; access blocks on a file lock.

#include "base/clock.h"

#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <set>
#include <vector>

namespace local {

class AddressRegistry {
public:
    /// Returns $XDG_STATE_HOME/riparium/addresses.json (default ~/.local/state), or an empty path without a
    /// home folder.
    static std::filesystem::path default_path();

    /// With an empty path, nothing is read or stored.
    explicit AddressRegistry(std::filesystem::path file) : file_(std::move(file)) {}

    /// Calls `choose` with the ranges (see net::reservation_of) of all other clusters and records the range
    /// that it returns; 0 means none. `folder` is the data folder, or empty for a temporary cluster, whose
    /// range is not recorded.
    std::int32_t
    reserve_range(const std::filesystem::path& folder,
                  const std::function<std::int32_t(const std::set<std::int32_t>& others)>& choose) const;

    /// Records that a cluster has claimed `range`, or has released it. Both ignore a range below 1.
    void mark_in_use(std::int32_t range) const;
    void mark_released(std::int32_t range, base::TimestampMs now) const;
    /// Returns the ranges that were in use in the last hour, the latest first. Clients may still try to reach
    /// them. The range of a killed process counts as released when this function first finds it unclaimed.
    std::vector<std::int32_t> recently_used(base::TimestampMs now) const;

private:
    using ReleaseTimes = std::map<std::int32_t, base::TimestampMs>;
    void update_release_times(const std::function<void(ReleaseTimes&)>& change) const;

    using Entries = std::map<std::int32_t, std::filesystem::path>;
    Entries read() const;
    void write(const Entries& entries) const;

    std::filesystem::path file_;
};

} // namespace local
