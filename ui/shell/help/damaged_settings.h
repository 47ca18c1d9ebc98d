#pragma once
// QSettings drops the lines that it cannot parse when it next saves, so a damaged file is copied first. UI
// thread.

#include <QString>

namespace ui {

class MainWindow;

/// Call it before any setting is written. Returns the path of the copy, or an empty string if there is none.
QString copyDamagedSettings();

/// Shows a banner unless `copy` is empty.
void reportDamagedSettings(MainWindow& window, const QString& copy);

} // namespace ui
