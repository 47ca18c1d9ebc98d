// Where a pipeline starts in partitions that have no committed offset. Plain values; any thread. Source:
// decision 0148.
#pragma once

#include "base/json/fields.h"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace pipelines {

struct StartOffset {
    std::int64_t offset = -1;
    std::int32_t leader_epoch = -1; ///< As in client::LogPosition.

    void fields(base::JsonFields& f) {
        f("offset", offset);
        f("leaderEpoch", leader_epoch);
    }
    bool operator==(const StartOffset&) const = default;
};

/// One offset per partition, keyed by the text of the topic's ID. A partition that is not listed was created
/// later, and is read from its beginning.
using StartOffsets = std::map<std::string, std::vector<StartOffset>>;

} // namespace pipelines
