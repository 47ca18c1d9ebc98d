#pragma once
// Connects the window's MigrationPort to the engine's documents and copier. UI thread.

#include "ui/core/bridge/migration_port.h"

namespace app {

ui::MigrationPort engineMigration();

} // namespace app
