#include "ui/shell/browser_mode.h"

#include "ui/core/client_config/host_ports.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/style/theme.h"

#include <QApplication>
#include <QBackingStore>
#include <QClipboard>
#include <QDesktopServices>
#include <QFile>
#include <QFileSystemWatcher>
#include <QScreen>
#include <QUrl>
#include <QWidget>
#include <QWindow>

namespace ui {

using namespace Qt::StringLiterals;

/// It is outside the anonymous namespace, because QDesktopServices calls its slot by name.
class BrowserLinks : public QObject {
    Q_OBJECT
public:
    using QObject::QObject;

public slots:
    static void offer(const QUrl& url) {
        const QString place = url.toString(QUrl::PreferLocalFile);
        QGuiApplication::clipboard()->setText(place);
        showMessageBox(QApplication::activeWindow(), tr("Copied to the clipboard"),
                       url.isLocalFile() ? tr("%1 is in the container.").arg(place)
                                         : tr("Open %1 in another tab.").arg(place));
    }
};

namespace {

/// The start script creates the file `dark` in this folder while the browser is in dark mode.
QString browserFolder() {
    return qEnvironmentVariable("RIPARIUM_BROWSER_STATE");
}

/// After a change of the density, Qt 6.4 keeps the old pixels of a window until its logical size changes.
void rescaleWindows() {
    for (QWidget* window : QApplication::topLevelWidgets()) {
        if (!window->isVisible()) continue;

        if (!window->isMaximized()) window->windowHandle()->resize(window->size());
        window->backingStore()->resize(window->size());
        window->update();
    }
}

} // namespace

void adaptToBrowser(QObject* owner) {
    if (!isInBrowser()) return;

    const auto followBrowser = [] {
        style::Theme::instance().setSystemDark(QFile::exists(browserFolder() + u"/dark"_s));
    };
    auto* watcher = new QFileSystemWatcher({browserFolder()}, owner);
    QObject::connect(watcher, &QFileSystemWatcher::directoryChanged, owner, followBrowser);
    followBrowser();

    for (const QScreen* screen : QGuiApplication::screens()) {
        QObject::connect(screen, &QScreen::logicalDotsPerInchChanged, owner, rescaleWindows,
                         Qt::QueuedConnection);
        QObject::connect(screen, &QScreen::geometryChanged, owner, rescaleWindows, Qt::QueuedConnection);
    }

    auto* links = new BrowserLinks(owner);
    for (const QString& scheme : {u"http"_s, u"https"_s, u"file"_s}) {
        QDesktopServices::setUrlHandler(scheme, links, "offer");
        QObject::connect(qApp, &QCoreApplication::aboutToQuit, links,
                         [scheme] { QDesktopServices::unsetUrlHandler(scheme); });
    }
}

void fillBrowserPage(QWidget& window) {
    // The window manager of the image removes the frame of this window, and keeps it behind the others.
    if (isInBrowser()) window.setWindowRole(u"page"_s);
}

} // namespace ui

#include "browser_mode.moc"
