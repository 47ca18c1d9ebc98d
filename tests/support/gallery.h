#pragma once
// Renders every scene in two sizes, both themes, each language and two fonts. Also writes contact sheets with
// four variants of a scene. UI thread.

#include <QImage>
#include <QString>
#include <QStringList>
#include <QWidget>

namespace support {

/// Two different fonts: one that is always installed, then the preferred font or a wide substitute.
QStringList fontFamilies();

/// Renders the window with the open dialog centered over it.
QImage pictureOf(QWidget& window);
/// Renders the scenes whose names start with a prefix in `wanted` (all if empty) into `folder`. Prints the
/// unreadable texts to standard output and returns their number.
int paintGallery(const QString& folder, const QStringList& wanted);

} // namespace support
