#pragma once
// Decides whether a dump describes its cluster, or only what answered during an outage. Pure; any thread.
// Source: decision 0147.

#include "api/commands/resource_commands.h"
#include "base/result.h"

namespace api {

/// Records that a part of the dump is missing because of `error`. What the cluster does not support or permit
/// is a warning, because a later attempt has the same result. Any other error is a gap.
void add_unread_part(ResourcesResponse& dump, DumpGap::Part part, const base::Error& error,
                     std::string message);

/// An entry of ResourcesResponse::broker_config that no broker reports. It is present if the dump was read
/// over TLS or with a login.
inline constexpr const char* secured_dump_key = "riparium.dump.secured";

enum class DumpUse { document, clone };

/// Fails with `unavailable` if the dump has a gap that matters for this use.
base::Result<> check_complete(const ResourcesResponse& dump, DumpUse use);

/// Turns the gaps into warnings.
void accept_gaps(ResourcesResponse& dump);

} // namespace api
