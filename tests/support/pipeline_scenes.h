#pragma once
// The scenes of the Pipelines, S3 and Components pages, and the account scripts behind them. UI thread.

#include "support/scenes.h"

namespace support {

std::vector<Scene> pipelineScenes();

/// Describes a failing mapping to "billing", a stream "archive", and a mapping of another cluster.
void scriptPipelines(AccountScript& script);
/// Overrides members of the emulator's entry in ListComponents. It is available if it stays installed.
void scriptEmulator(AccountScript& script, const char* membersJson);

} // namespace support
