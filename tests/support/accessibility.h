#pragma once
// Finds the controls that a screen reader cannot name, or that the keyboard cannot reach or leave. UI thread.

#include <QStringList>
#include <QWidget>

namespace support {

/// Returns one line for each defect among the visible controls of `window`.
QStringList inaccessibleControls(QWidget& window);

} // namespace support
