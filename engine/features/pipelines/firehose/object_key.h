// The keys of the objects that Firehose writes. Pure; any thread. Source: the Firehose Developer Guide,
// "Understand custom prefixes for Amazon S3 objects" and "Configure Amazon S3 object name format".
#pragma once

#include "features/pipelines/firehose/settings.h"

namespace pipelines {

/// These two check a configured prefix, and return it with the expressions that Firehose appends. An error is
/// the message of an InvalidArgumentException.
base::Result<std::string> data_prefix(const std::string& prefix);
base::Result<std::string> error_prefix(const std::string& prefix, const std::string& error_output_prefix);

struct ObjectIdentity {
    std::string stream_name;
    std::int64_t version = 1;
    base::TimestampMs arrival = 0; ///< Of the object's oldest record.
    /// Must increase from object to object. It starts the key's UUID, so that keys sort in delivery order.
    base::TimestampMs sequence = 0;
    std::uint64_t seed = 0; ///< For the random parts.
};

/// Returns the evaluated prefix, then NAME-VERSION-yyyy-MM-dd-HH-mm-ss-UUID and the extension.
std::string object_key(const S3Output& output, const TimeZone& zone, const ObjectIdentity& object);

} // namespace pipelines
