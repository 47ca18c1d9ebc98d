// The stored state of Amazon Data Firehose. Plain values; any thread. Private to engine/aws/gateway.
#pragma once

#include "aws/types/firehose.h"
#include "features/pipelines/loss_log.h"
#include "features/pipelines/start_offsets.h"

#include <map>

namespace gateway {

/// The settings have the form of DescribeDeliveryStream, so that it returns what was configured.
struct DeliveryStream {
    std::string name;
    std::string
        id; ///< Names the consumer group and the spool, which a later stream of this name must not reuse.
    base::TimestampMs created = 0, updated = 0;
    std::int64_t version = 1;
    aws::Member<aws::firehose::MSKSourceDescription> msk_source;         ///< Unset for Direct PUT.
    aws::Member<aws::firehose::DirectPutSourceConfiguration> direct_put; ///< It has no effect.
    base::JsonObject destination; ///< An ExtendedS3DestinationDescription.
    aws::Member<aws::firehose::DeliveryStreamEncryptionConfiguration> encryption; ///< Unset while disabled.
    /// Unset for Direct PUT, and until the brokers have reported them.
    std::optional<pipelines::StartOffsets> start_offsets;
    pipelines::LossHistory losses;
    /// For each role that the members above name, the result of check_service_role().
    std::map<std::string, std::string> roles;
    std::map<std::string, std::string> tags;

    void fields(base::JsonFields& f);
    bool operator==(const DeliveryStream&) const = default;
};

struct FirehoseStore {
    std::map<std::string, DeliveryStream> streams; ///< By ARN.

    /// Fails if an ID could not be the name of a folder, or is used twice.
    base::Result<> check() const;

    void fields(base::JsonFields& f);
    bool operator==(const FirehoseStore&) const = default;
};

} // namespace gateway
