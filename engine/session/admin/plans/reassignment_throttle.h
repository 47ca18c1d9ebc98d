// Reads the throttle configs, and sends what throttle_rules.h decides. Arguments must outlive an operation.
// Thread: the client's.
#pragma once

#include "kafka/client/cluster_client.h"
#include "session/admin/plans/throttle_rules.h"

namespace admin {

class ReassignmentThrottle {
public:
    ReassignmentThrottle() = default;
    /// Continues after a process that may have set a throttle, and had recorded `earlier`.
    explicit ReassignmentThrottle(ThrottledResources earlier)
        : own_(std::move(earlier)), follows_another_(true) {}

    /// Changes nothing. Fails if a permission is missing, or if `wanted` would replace another tool's
    /// throttle.
    client::Awaitable<base::Result<>> check(client::ClusterClient& client, const api::Placement& placement,
                                            const WantedThrottle& wanted);

    /// The first call also takes over what earlier plans have left.
    client::Awaitable<base::Result<>> read(client::ClusterClient& client, const api::Placement& placement,
                                           const WantedThrottle& wanted);
    std::string conflict(const WantedThrottle& wanted) const {
        return throttle_conflict(configs_, wanted, own_);
    }

    /// Removes the throttle if none is wanted. After an error, a part may have changed.
    /// REQUIRES: the last read() has covered `wanted`.
    client::Awaitable<base::Result<>> update(client::ClusterClient& client, const WantedThrottle& wanted,
                                             const ForeignMoves& foreign);

    const ThrottledResources& resources() const { return own_; }
    std::optional<std::int64_t> actual_rate() const { return actual_rate_; }

private:
    client::Awaitable<base::Result<>>
    read_topics(client::ClusterClient& client, const api::Placement& placement, const WantedThrottle& wanted);

    ThrottledResources own_;
    ThrottleConfigs configs_;
    std::map<std::int32_t, std::int64_t> sent_rates_;
    std::optional<std::int64_t> actual_rate_;
    bool follows_another_ = false;
    bool has_read_marks_ = false;
};

} // namespace admin
