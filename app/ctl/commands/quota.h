#pragma once
// The change that `quota set` or `quota unset` makes. Pure; any thread.

#include "api/commands/quota_commands.h"
#include "app/ctl/table.h"
#include "base/result.h"

namespace ctl {

/// The error is a usage error. REQUIRES: `call` is one of these two commands.
base::Result<api::AlterQuota> parse_quota_change(const Invocation& call);

} // namespace ctl
