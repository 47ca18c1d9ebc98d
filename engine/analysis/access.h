#pragma once
// Works out who can reach a cluster and with what rights. The log, `status`, Problems and the Security page
// all show this result. Pure; any thread. Source: decision 0146.

#include "api/rows/rows.h"

namespace api {

struct Access {
    /// False for an external cluster: Kafka's APIs do not show its network or its other listeners' clients.
    bool is_known = false;
    std::vector<EntryPoint> entry_points{}; ///< Empty while the cluster is stopped.
    std::vector<AccessWarning> warnings{};
};

Access access_of(const ClusterRow& cluster);

} // namespace api
