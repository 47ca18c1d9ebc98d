#include "aws/types/pipeline_rules.h"

#include "kafka/iam/policy.h"

#include <algorithm>
#include <fmt/format.h>

namespace aws {
namespace {

constexpr std::string_view lambda_processor = "Lambda", lambda_arn_parameter = "LambdaArn",
                           newline_processor = "AppendDelimiterToRecord";

} // namespace

std::string function_arn(const std::string& name, std::string_view region) {
    if (name.starts_with("arn:")) return name;
    return fmt::format("arn:aws:lambda:{}:{}:function:{}", region, ::iam::account_id, name);
}

std::string bucket_arn(const std::string& name) {
    return "arn:aws:s3:::" + name;
}

std::string bucket_name(const std::string& arn) {
    return arn.substr(arn.rfind(':') + 1);
}

std::optional<lambda::ProvisionedPollerConfig> MappingErrorHandling::required_pollers() const {
    if (max_retries >= 0 || max_record_age_s >= 0 || bisect || partial_responses ||
        destination.starts_with("kafka://"))
        return lambda::ProvisionedPollerConfig{.minimum_pollers = 1};
    return std::nullopt;
}

void set_msk_source(firehose::CreateDeliveryStream& request, const std::string& cluster_arn,
                    const std::string& topic, bool from_earliest, const Member<std::string>& role_arn) {
    request.delivery_stream_type = "MSKAsSource";
    auto& source = request.msk_source_configuration.edit();
    source = {.msk_cluster_arn = cluster_arn, .topic_name = topic};
    source.authentication_configuration.edit() = {.role_arn = role_arn, .connectivity = "PRIVATE"};
    if (from_earliest) source.read_from_timestamp = 0;
}

StreamProcessing StreamProcessing::of(const firehose::ProcessingConfiguration& configuration) {
    StreamProcessing found;
    if (!*configuration.enabled) return found;

    for (const firehose::Processor& processor : *configuration.processors) {
        if (*processor.type == newline_processor) found.newlines = true;
        for (const firehose::ProcessorParameter& parameter : *processor.parameters) {
            if (*processor.type == lambda_processor && *parameter.parameter_name == lambda_arn_parameter)
                found.function_arn = *parameter.parameter_value;
        }
    }
    return found;
}

firehose::ProcessingConfiguration
StreamProcessing::configuration(const firehose::ProcessingConfiguration& current) const {
    std::vector<firehose::Processor> processors;
    if (*current.enabled) processors = *current.processors;

    // Both processors are added if they are missing, and then removed if they are not wanted.
    const StreamProcessing before = of(current);
    if (before.function_arn.empty()) {
        processors.insert(processors.begin(), {.type = lambda_processor})
            ->parameters.edit()
            .push_back({.parameter_name = lambda_arn_parameter});
    }
    if (!before.newlines) processors.push_back({.type = newline_processor});

    std::erase_if(processors, [this](const firehose::Processor& it) {
        return (*it.type == lambda_processor && function_arn.empty()) ||
               (*it.type == newline_processor && !newlines);
    });

    for (firehose::Processor& processor : processors) {
        if (*processor.type == lambda_processor) {
            for (firehose::ProcessorParameter& parameter : processor.parameters.edit()) {
                if (*parameter.parameter_name == lambda_arn_parameter)
                    parameter.parameter_value = function_arn;
            }
        }
    }
    return {.enabled = !processors.empty(), .processors = processors};
}

} // namespace aws
