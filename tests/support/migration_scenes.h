#pragma once
// The scenes of the document and migration dialogs, and of the MSK Replicator page. UI thread.

#include "support/scenes.h"

namespace support {

std::vector<Scene> migrationScenes();

} // namespace support
