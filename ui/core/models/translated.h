// Shows the engine's messages in the window's language.
#pragma once

#include "api/text.h"

#include <QString>

namespace ui {

QString translated(const api::Text& text);

} // namespace ui
