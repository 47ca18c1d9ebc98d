// Chooses the listener and the credentials with which a pipeline reads an MSK cluster. Thread: gateway.
// Private to engine/aws/gateway. Source: the Lambda Developer Guide, "Configuring cluster authentication
// methods".
#pragma once

#include "features/pipelines/kafka_source.h"

namespace gateway {

class AwsGateway;

struct SourceLogin {
    std::string role_arn; ///< Empty for the root's permissions.
    /// The ARNs of secrets for SASL/SCRAM or mutual TLS. At most one is set.
    std::string scram_secret_arn, certificate_secret_arn;
};

/// Uses the secret if there is one, and otherwise IAM, TLS or plaintext, in this order. The result is stable
/// while the cluster's listeners and the secret are. An error has the cause and the next step; its code is
/// `unavailable` while the cluster is not running.
base::Result<pipelines::SourceConnection> msk_connection(AwsGateway& gateway, const std::string& cluster_arn,
                                                         const SourceLogin& login);

/// Adds a secret's credentials to the connection. `type` is a type of Lambda's SourceAccessConfiguration,
/// such as "SASL_SCRAM_512_AUTH" or "SERVER_ROOT_CA_CERTIFICATE". The role must be allowed to read the
/// secret.
base::Result<> add_source_secret(AwsGateway& gateway, const std::string& role_arn, std::string_view type,
                                 const std::string& secret_arn, pipelines::SourceConnection& connection);

} // namespace gateway
