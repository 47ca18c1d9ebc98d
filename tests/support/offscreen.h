#pragma once
// Configures a larger offscreen display. Qt's default of 800 x 800 would limit the size of dialogs.

#include <QSize>
#include <QTemporaryFile>

namespace support {

/// Call this before QApplication is constructed.
inline void useOffscreen(const QSize& size) {
    static QTemporaryFile file;
    if (!file.open()) return;

    file.write(
        QStringLiteral(R"({"screens":[{"name":"test","x":0,"y":0,"width":%1,"height":%2,"logicalDpi":96,)"
                       R"("logicalBaseDpi":96,"dpr":1}]})")
            .arg(size.width())
            .arg(size.height())
            .toUtf8());
    file.flush();
    qputenv("QT_QPA_PLATFORM", "offscreen:configfile=" + file.fileName().toUtf8());
}

} // namespace support
