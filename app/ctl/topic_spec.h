#pragma once
// The topic notation shared by `topic create` and `run --topic`.

#include "api/commands/topic_commands.h"
#include "base/result.h"

namespace ctl {

/// Parses NAME[:PARTITIONS[:REPLICAS]]. Omitted counts use the cluster's defaults.
base::Result<api::NewTopic> parse_topic_spec(const std::string& text);

} // namespace ctl
