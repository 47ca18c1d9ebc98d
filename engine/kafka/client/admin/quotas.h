#pragma once
// Client quota administration. Threading, retries and errors are those of ClusterClient.

#include "kafka/client/cluster_client.h"

namespace client {

/// Maps "user", "client-id" or "ip" to a name. nullopt is the default entity.
using ClientQuotaEntity = std::map<std::string, std::optional<std::string>>;

struct Quota {
    ClientQuotaEntity owner;
    std::map<std::string, double> limits; ///< By quota key, such as "producer_byte_rate".

    Quota() = default;
};

/// Returns the quotas of all entities.
Awaitable<base::Result<std::vector<Quota>>> describe_quotas(const ClusterClient& cluster,
                                                            std::optional<std::int32_t> broker = {});
/// A value sets a limit; nullopt removes it.
Awaitable<base::Result<>> alter_quota(const ClusterClient& cluster, ClientQuotaEntity owner,
                                      std::map<std::string, std::optional<double>> changes);

} // namespace client
