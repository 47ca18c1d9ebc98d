#pragma once
// Connects the window's ContextPort to the context store, the connection test and external sessions.

#include "ui/core/bridge/context_port.h"

namespace app {

ui::ContextPort engineContexts();

} // namespace app
