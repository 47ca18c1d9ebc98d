#include "aws/gateway/store/lambda_store.h"

namespace gateway {

void FilterPattern::fields(base::JsonFields& f) {
    f("Pattern", pattern);
}

void SourceAccess::fields(base::JsonFields& f) {
    f("Type", type);
    f("URI", uri);
}

void SchemaValidationConfig::fields(base::JsonFields& f) {
    f("Attribute", attribute);
}

void SchemaRegistryConfig::fields(base::JsonFields& f) {
    f("SchemaRegistryURI", uri);
    f("EventRecordFormat", record_format);
    f.if_set("AccessConfigs", access);
    f("SchemaValidationConfigs", validations);
}

void MappingSettings::fields(base::JsonFields& f) {
    f.if_set("EventSourceArn", cluster_arn);
    f.if_set("SelfManagedEventSource.Endpoints.KAFKA_BOOTSTRAP_SERVERS", bootstrap_servers);
    f("Topics", topics);
    f("StartingPosition", starting_position);
    f("BatchSize", batch_size);
    f("MaximumBatchingWindowInSeconds", window_s);
    f("MaximumRetryAttempts", max_retries);
    f("MaximumRecordAgeInSeconds", max_record_age_s);

    f("BisectBatchOnFunctionError", bisect);
    f.if_set("FilterCriteria.Filters", filters);
    f("FunctionResponseTypes", response_types);
    f.if_set("SourceAccessConfigurations", source_access);
    f.if_set("DestinationConfig.OnFailure.Destination", destination);
    f.if_set("KMSKeyArn", kms_key);
    f.if_set("ProvisionedPollerConfig", provisioned_pollers);
    f.if_set("MetricsConfig", metrics);
    f.if_set("LoggingConfig", logging);
}

void EventSourceMapping::fields(base::JsonFields& f) {
    f("arn", arn);
    f("function", function_arn);
    f("group", group);
    f("role", role_arn);
    f("enabled", enabled);
    f("start", start_ms);
    f("startOffsets", start_offsets);
    f("losses", losses);
    f.if_set("pinnedClusterId", pinned_cluster_id);
    f("modified", modified);
    f("settings", settings);
    f.if_set("schemaRegistry", schema_registry);
    f.if_set("tags", tags);
}

void LocalFunction::fields(base::JsonFields& f) {
    f("command", command);
    f("url", url);
    f("timeoutSeconds", timeout_s);
    f("roleArn", role_arn);
}

void LambdaStore::fields(base::JsonFields& f) {
    f.if_set("eventSourceMappings", mappings);
    f.if_set("localFunctions", local_functions);
}

} // namespace gateway
