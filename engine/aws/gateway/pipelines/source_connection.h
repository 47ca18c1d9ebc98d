// Chooses the listener and the credentials with which a pipeline reads an MSK cluster. Thread: gateway.
// Private to engine/aws/gateway. Source: the Lambda Developer Guide, "Configuring cluster authentication
// methods".
#pragma once

#include "api/rows/listeners.h"
#include "aws/gateway/upstream/network_cache.h"
#include "features/pipelines/kafka_source.h"

namespace gateway {

class AwsGateway;

struct SourceLogin {
    std::string role_arn; ///< Empty for the root's permissions.
    /// The ARNs of secrets for SASL/SCRAM or mutual TLS. At most one is set.
    std::string scram_secret_arn, certificate_secret_arn;
};

/// Returns the listener for the secret if there is one, and otherwise IAM, TLS or plaintext, in this order.
api::ListenerKind source_listener(const api::ListenerPlan& plan, const SourceLogin& login);

/// Connects to source_listener(). The result is stable while the cluster's listeners and the secret are. An
/// error has the cause and the next step. Its category is `unavailable` while the cluster is not running, and
/// `permission_denied` if its security groups block `route`.
base::Result<pipelines::SourceConnection> msk_connection(AwsGateway& gateway, const std::string& cluster_arn,
                                                         const SourceLogin& login, const ServiceRoute& route);

/// Returns a connection without credentials. If the servers are brokers of the account, their security groups
/// must admit `placement`.
base::Result<pipelines::SourceConnection> self_managed_connection(AwsGateway& gateway,
                                                                  const std::vector<std::string>& servers,
                                                                  const net::Placement& placement);

/// Adds a secret's credentials to the connection. `type` is a type of Lambda's SourceAccessConfiguration,
/// such as "SASL_SCRAM_512_AUTH" or "SERVER_ROOT_CA_CERTIFICATE". The role must be allowed to read the
/// secret.
base::Result<> add_source_secret(AwsGateway& gateway, const std::string& role_arn, std::string_view type,
                                 const std::string& secret_arn, pipelines::SourceConnection& connection);

} // namespace gateway
