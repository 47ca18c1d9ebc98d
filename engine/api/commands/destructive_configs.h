#pragma once
// Which changes of a configuration need a confirmation. Pure functions; any thread.

#include "api/commands/config_commands.h"
#include "api/commands/schema_commands.h"

#include <string_view>

namespace api {

/// Whether no value of the key deletes records or makes clients fail. Few qualify: a short segment.ms starts
/// retention and compaction and can exhaust a broker's files, and older consumers cannot fetch zstd
/// (KIP-110).
constexpr bool is_safe_topic_config(std::string_view key) {
    return key == "index.interval.bytes" || key == "file.delete.delay.ms";
}

/// Whether the change lets retention delete the records in which a schema registry stores its schemas.
inline bool endangers_schemas(const AlterConfig& change) {
    if (change.owner.kind != ConfigResource::topic || change.owner.name != schemas_topic) return false;
    const auto policy = change.changes.find("cleanup.policy");
    return policy != change.changes.end() && policy->second != "compact";
}

} // namespace api
