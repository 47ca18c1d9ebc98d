// What a Firehose stream does with its records, read from AWS's description of its destination. Plain values;
// any thread. Source: the Firehose API reference, "ExtendedS3DestinationDescription".
#pragma once

#include "base/json/members.h"
#include "features/pipelines/firehose/time_zone.h"

namespace pipelines {

enum class Compression { none, gzip, zip, snappy, hadoop_snappy };

/// The objects that one flush can write: the records, those that failed, and the source record backup.
enum class Output { data, errors, backup };
inline constexpr Output all_outputs[] = {Output::data, Output::errors, Output::backup};

struct S3Output {
    std::string role_arn, bucket;
    std::string prefix; ///< With its expressions, including those that Firehose appends.
    Compression compression = Compression::none;
    std::string extension;
};

struct TransformationSettings {
    std::string function_arn, role_arn;
    int retries = 3;
    std::size_t buffer_bytes = 1 << 20;
    base::Duration buffer_interval{};
};

struct DeliverySettings {
    S3Output data, errors;
    std::optional<S3Output> backup;
    TimeZone time_zone;
    std::size_t buffer_bytes = 5 << 20;
    base::Duration buffer_interval{};
    std::string delimiter; ///< Appended to each record.
    std::optional<TransformationSettings> transformation;

    /// Returns null for a backup that is disabled.
    const S3Output* output(Output which) const;
};

/// Reads the time zone's file. An error is the message of an InvalidArgumentException.
base::Result<DeliverySettings> read_delivery_settings(const base::JsonObject& destination);

} // namespace pipelines
