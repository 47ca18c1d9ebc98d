#pragma once
// The settings of the HTTP and AWS services that a context names beside its brokers. A `prefix` is that of
// the service's keys, such as "schema.registry.". Any thread that may read files.

#include "api/contexts/context.h"
#include "services/aws_sdk/credential_cache.h"
#include "services/aws_sdk/service_call.h"

namespace contexts {

/// Pure.
std::string url_without_credentials(const std::string& url);

/// Returns a request with the URLs, the credentials, the certificates and the context's proxy.
base::Result<http::ClientRequest> http_prototype(const api::Context& context, const std::string& prefix);

struct AwsService {
    aws_sdk::ServiceEndpoint endpoint;
    aws_sdk::CredentialProvider credentials;
};
/// Reads the keys "region" and "endpoint" after the prefix, and the context's IAM keys.
base::Result<AwsService> aws_service(const api::Context& context, const std::string& service,
                                     const std::string& prefix);

} // namespace contexts
