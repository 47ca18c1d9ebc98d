#include "ui/shell/help/damaged_settings.h"

#include "platform/damaged_files.h"
#include "ui/core/widgets/banner.h"
#include "ui/shell/main_window.h"

#include <QBoxLayout>
#include <QCoreApplication>
#include <QFile>
#include <QSettings>

namespace ui {
namespace {

struct DamagedSettings {
    Q_DECLARE_TR_FUNCTIONS(ui::DamagedSettings)
};

} // namespace

QString copyDamagedSettings() {
    QSettings settings;
    const QStringList readableKeys = settings.allKeys(); // A section is parsed only when it is used.
    if (settings.status() != QSettings::FormatError) return {};

    QVariantMap readable;
    for (const QString& key : readableKeys) readable.insert(key, settings.value(key));

    const auto copy = platform::set_aside_damaged(QFile::encodeName(settings.fileName()).toStdString(),
                                                  "a line is invalid");
    if (!copy) return {};

    settings.sync();
    for (const auto& [key, value] : readable.asKeyValueRange()) settings.setValue(key, value);
    return QFile::decodeName(copy->c_str());
}

void reportDamagedSettings(MainWindow& window, const QString& copy) {
    if (copy.isEmpty()) return;

    auto* banner = new Banner(window.pageArea());
    banner->setObjectName("damagedSettings");
    static_cast<QBoxLayout*>(window.pageArea()->layout())->insertWidget(0, banner);
    banner->showMessage(
        Banner::Kind::warning,
        DamagedSettings::tr("Some settings could not be read. The damaged file is kept as %1.").arg(copy));
}

} // namespace ui
