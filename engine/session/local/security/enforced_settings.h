#pragma once
// Refuses a layout whose broker configs promise a protection that the cluster would not have. Parsing does
// not check this, so that such a layout can be read and corrected. Pure; any thread.

#include "api/rows/layout.h"
#include "base/result.h"

namespace local {

/// Fails with `invalid_config`, and names each such key with the reason.
base::Result<> check_security_enforced(const api::ClusterLayout& layout);

} // namespace local
