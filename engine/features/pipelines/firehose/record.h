// A record on its way through a Firehose stream. Plain values; any thread.
#pragma once

#include "base/clock.h"

#include <string>

namespace pipelines {

struct FirehoseRecord {
    std::int32_t partition = 0; ///< Direct PUT has only partition 0.
    std::int64_t offset = 0;
    base::TimestampMs arrival = 0;
    std::string data;
};

struct ProcessedRecord {
    enum class Result { ok, dropped, failed };
    Result result = Result::ok;
    std::string data; ///< For a failed record, its line in the error output.
};

/// Why records are not delivered. All members are empty if nothing is wrong.
struct DeliveryProblem {
    std::string code; ///< AWS's, such as "S3.NoSuchBucket".
    std::string message, fix;

    explicit operator bool() const { return !code.empty(); }
    bool operator==(const DeliveryProblem&) const = default;
};

} // namespace pipelines
