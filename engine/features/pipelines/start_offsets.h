// Where a pipeline starts in partitions that have no committed offset. Plain values; any thread. Source:
// decision 0106.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace pipelines {

/// One offset per partition, keyed by the text of the topic's ID. A partition that is not listed was created
/// later, and is read from its beginning.
using StartOffsets = std::map<std::string, std::vector<std::int64_t>>;

} // namespace pipelines
