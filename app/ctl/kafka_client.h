#pragma once
// Connection settings for the Kafka protocol. `produce`, `consume` and `workload run` connect directly as
// Kafka clients, so their records do not pass through a session (decision 0063).

#include "app/ctl/output.h"

#include "app/ctl/cluster_selection.h"
#include "kafka/client/waiting_client.h"
#include "session/local/control/cluster_access.h"
#include "session/local/security/admin_connection.h"

namespace ctl {

struct BrokerAccess {
    std::vector<net::Endpoint> bootstrap; ///< The servers that ordinary clients of a local cluster use.
    /// The owner's connection to a local cluster that has inter-broker TLS.
    std::optional<local::AdminConnectionConfig> owner;
    std::optional<api::Context> context; ///< Set for an external cluster. It includes the secrets.
    std::string cluster_id;
    std::filesystem::path data_dir{}; ///< Set for a local cluster.
};

base::Result<client::ClusterOptions> client_options_of(const BrokerAccess& access);

/// These check that the selected cluster responds, and that its context allows `impacts`, which is empty for
/// reading. They throw a Failure.
BrokerAccess broker_access_of(const Invocation& call, const Impacts& impacts);
std::unique_ptr<client::WaitingClient> connect_client(const Invocation& call, const Impacts& impacts);
/// Those two also record the `impacts` as a change. Its outcome is unknown unless this is called.
void record_client_outcome(bool has_succeeded);
/// Records may have been written, so a failure is only a partial one.
void note_client_write();
/// For reading records from any cluster, not only the selected one.
std::unique_ptr<client::WaitingClient> connect_reader(const Invocation& call,
                                                      const ClusterSelection& cluster);

/// See contexts::record_property(). It comes from -X, the properties file or the context.
std::optional<std::string> client_property(const Invocation& call, std::string_view key);

} // namespace ctl
