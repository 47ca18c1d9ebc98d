#pragma once
// What `group describe` says about the pace of groups. A local cluster has measured it already. On an
// external one, the command watches the groups that are behind until they have committed twice.

#include "api/commands/progress_commands.h"
#include "app/ctl/commands/group_offsets.h"

#include <boost/json/object.hpp>

namespace ctl {

/// A group with the start and end offsets of its partitions, as far as they could be read.
struct GroupReading {
    api::Group group;
    Offsets starts, ends;
};

struct GroupOutlook {
    api::GroupProgress progress;
    std::optional<std::int64_t> next_record_age_ms{}; ///< Of the oldest record that is next in a partition.
};

/// Returns one for each reading. It blocks for up to 12 seconds, and 6 more if a group may have stalled.
std::vector<GroupOutlook> read_outlooks(const Invocation& call, BlockingSession& cluster,
                                        std::vector<GroupReading> readings);

std::string outlook_text(const GroupOutlook& outlook);
void add_outlook_json(boost::json::object& group, const GroupOutlook& outlook);

} // namespace ctl
