#pragma once
// Gives the window access to master keys in the desktop keyring. UI thread.

#include "ui/core/bridge/desktop_keyring.h"

namespace app {

ui::DesktopKeyring desktopKeyring();

} // namespace app
