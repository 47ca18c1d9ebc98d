#pragma once
// Offers the report of the last crash. UI thread.

class QString;

namespace ui {

class MainWindow;

/// Shows a banner if the file at `path` exists, and the user has neither opened nor dismissed it.
void offerCrashReport(MainWindow& window, const QString& path);

} // namespace ui
