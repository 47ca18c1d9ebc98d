// Connects an event source mapping to its schema registry: the account's Glue, or a Confluent-compatible one.
// Thread: gateway. Private to engine/aws/gateway. Source: decision 0079.
#pragma once

#include "aws/gateway/store/lambda_store.h"
#include "features/pipelines/lambda/schema_validator.h"

namespace gateway {

class AwsGateway;

/// Checks the form of a SchemaRegistryConfig, from a request or from account.json.
base::Result<> check_registry_config(const SchemaRegistryConfig& config);

/// Checks the role's permissions and reads the secrets. An error has the cause and the next step.
base::Result<pipelines::SchemaValidation>
schema_validation(AwsGateway& gateway, const SchemaRegistryConfig& config, const std::string& role);

/// The result is for a poller's thread, which must end before the gateway does.
pipelines::SchemaLookup schema_lookup(AwsGateway& gateway, const pipelines::SchemaValidation& validation);

} // namespace gateway
