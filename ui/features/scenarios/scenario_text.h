// Translations of what ripariumctl prints about the built-in scenarios.
#pragma once

#include <QString>

namespace ui {

/// Translates a description, a step's name or a check's title or advice. Any other text is returned as it is.
QString scenarioText(const QString& english);

} // namespace ui
