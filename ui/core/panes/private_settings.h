#pragma once
// Protects the application's settings once they hold text that the user has typed. UI thread.

#include <QFile>
#include <QSettings>

namespace ui {

/// Such text may contain a password that cannot be recognized. QSettings keeps the permissions when it
/// replaces the file.
inline void hideFromOtherUsers(QSettings& settings) {
    QFile file(settings.fileName());
    if (!file.exists()) settings.sync();
    file.setPermissions(QFile::ReadOwner | QFile::WriteOwner);
}

} // namespace ui
