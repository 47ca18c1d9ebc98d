#pragma once
// Describes the error of a partition in a Fetch response, which carries no message. Any thread.

#include "base/result.h"

namespace client {

/// Explains the errors of unreadable segments. Other codes get their default message.
base::Error fetch_error(std::int16_t code, std::int32_t partition, std::int64_t offset);

/// INCONSISTENT_TOPIC_ID, for a reader whose positions belong to an earlier topic of the same name.
base::Error topic_recreated_error();

} // namespace client
