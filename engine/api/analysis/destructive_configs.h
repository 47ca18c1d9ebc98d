#pragma once

#include "api/commands/config_commands.h"
#include "api/commands/schema_commands.h"

#include <string_view>

namespace api {

/// Whether setting or removing this topic or broker configuration can make the brokers delete existing
/// records. A production context confirms such a change like a deletion. A new retention is not compared
/// with the old one, which may be inherited and can differ between brokers. `new_value` is empty for a
/// removal.
constexpr bool can_delete_records(std::string_view config_key, std::string_view new_value = {}) {
    if (config_key == "remote.storage.enable")
        return new_value != "true";                                    // Deletes the remote tier (KIP-950).
    if (config_key.starts_with("log.")) config_key.remove_prefix(4);   // The brokers' defaults for topics.
    if (config_key.starts_with("local.")) config_key.remove_prefix(6); // Tiered storage (KIP-405).
    return config_key == "cleanup.policy" || config_key == "retention.ms" ||
           config_key == "retention.bytes" || config_key == "retention.minutes" ||
           config_key == "retention.hours";
}

/// Whether the change lets retention delete the records in which a schema registry stores its schemas.
inline bool endangers_schemas(const AlterConfig& change) {
    if (change.owner.kind != ConfigResource::topic || change.owner.name != schemas_topic) return false;
    const auto policy = change.changes.find("cleanup.policy");
    return policy != change.changes.end() && policy->second != "compact";
}

} // namespace api
