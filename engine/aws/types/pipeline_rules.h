#pragma once
// The rules for the requests of event source mappings and Firehose streams. Pure; any thread.

#include "aws/types/firehose.h"
#include "aws/types/lambda.h"

namespace aws {

/// Returns `name` itself if it already is an ARN.
std::string function_arn(const std::string& name, std::string_view region);
std::string bucket_arn(const std::string& name);
std::string bucket_name(const std::string& arn);

/// What a mapping does with a batch that fails.
struct MappingErrorHandling {
    std::int64_t max_retries = -1, max_record_age_s = -1; ///< -1 for no limit.
    bool bisect = false, partial_responses = false;
    std::string destination;

    /// Returns the smallest configuration if AWS accepts these options only in provisioned mode.
    std::optional<lambda::ProvisionedPollerConfig> required_pollers() const;
};

/// Makes the stream read a topic. Without a role, it has the root's permissions.
void set_msk_source(firehose::CreateDeliveryStream& request, const std::string& cluster_arn,
                    const std::string& topic, bool from_earliest, const Member<std::string>& role_arn = {});

/// The processors of a stream that the window and the command line offer.
struct StreamProcessing {
    std::string function_arn; ///< Empty for no transformation.
    bool newlines = false;

    static StreamProcessing of(const firehose::ProcessingConfiguration& configuration);
    /// Keeps the other processors and parameters of `current`, if it is enabled.
    firehose::ProcessingConfiguration
    configuration(const firehose::ProcessingConfiguration& current = {}) const;

    bool operator==(const StreamProcessing&) const = default;
};

} // namespace aws
