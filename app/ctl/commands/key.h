#pragma once
// The `cluster decrypt` command, which `cluster export-kafka` also runs.

#include "app/ctl/command.h"

namespace ctl {

/// Asks for confirmation, decrypts the stopped cluster with --master-key, and returns the exit code.
int decrypt(const Invocation& call);

} // namespace ctl
