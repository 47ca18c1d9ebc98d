#pragma once
// Which changes of a configuration need a confirmation. Pure functions; any thread.

#include "api/commands/config_commands.h"
#include "api/commands/schema_commands.h"

#include <string_view>

namespace api {

/// Whether the key only decides how a topic's records are laid out on disk. Every other key, also an unknown
/// one, is assumed to be able to delete records or to make clients fail.
constexpr bool is_safe_topic_config(std::string_view key) {
    return key == "segment.ms" || key == "segment.jitter.ms" || key == "index.interval.bytes" ||
           key == "file.delete.delay.ms" || key == "preallocate" || key == "compression.type";
}

/// Whether the change lets retention delete the records in which a schema registry stores its schemas.
inline bool endangers_schemas(const AlterConfig& change) {
    if (change.owner.kind != ConfigResource::topic || change.owner.name != schemas_topic) return false;
    const auto policy = change.changes.find("cleanup.policy");
    return policy != change.changes.end() && policy->second != "compact";
}

} // namespace api
