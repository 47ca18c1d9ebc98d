#include "ui/shell/help/crash_notice.h"

#include "ui/core/widgets/banner.h"
#include "ui/shell/main_window.h"

#include <QBoxLayout>
#include <QCoreApplication>
#include <QDesktopServices>
#include <QFileInfo>
#include <QSettings>
#include <QUrl>

namespace ui {
namespace {

constexpr const char* seen_crash_setting = "seenCrashReportMs";

struct CrashNotice {
    Q_DECLARE_TR_FUNCTIONS(ui::CrashNotice)
};

} // namespace

void offerCrashReport(MainWindow& window, const QString& path) {
    const QFileInfo report(path);
    const qint64 writtenMs = report.lastModified().toMSecsSinceEpoch();
    if (report.size() == 0 || QSettings().value(seen_crash_setting).toLongLong() == writtenMs) return;

    auto* banner = new Banner(window.pageArea());
    banner->setObjectName("crashNotice");
    static_cast<QBoxLayout*>(window.pageArea()->layout())->insertWidget(0, banner);

    const auto markSeen = [writtenMs] { QSettings().setValue(seen_crash_setting, writtenMs); };
    const auto open = [markSeen, path] {
        markSeen();
        QDesktopServices::openUrl(QUrl::fromLocalFile(path));
    };
    QObject::connect(banner, &Banner::dismissed, banner, markSeen);

    const QString message = CrashNotice::tr("Riparium crashed. You can attach %1 to a bug report. It has no "
                                            "records or secrets, and was not sent anywhere.");
    banner->showMessage(Banner::Kind::warning, message.arg(path), CrashNotice::tr("Open report"), open);
}

} // namespace ui
