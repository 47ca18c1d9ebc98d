#include "app/shell.h"

#include "ui/core/style/language.h"
#include "ui/shell/background.h"
#include "ui/shell/browser_mode.h"
#include "ui/shell/standard_panes.h"

#include <QDBusConnection>
#include <QDBusMessage>

namespace app {

using namespace Qt::StringLiterals;

namespace {

ui::PaneRegistry standardPanes() {
    ui::PaneRegistry registry;
    ui::addStandardPanes(registry);
    return registry;
}

/// Source: freedesktop.org's Desktop Notifications.
void notifyDesktop(const QString& title, const QString& body) {
    // Without a session bus, connecting would auto-launch one.
    if (qEnvironmentVariableIsEmpty("DBUS_SESSION_BUS_ADDRESS")) return;
    const QString service = u"org.freedesktop.Notifications"_s;
    QDBusMessage call =
        QDBusMessage::createMethodCall(service, u"/org/freedesktop/Notifications"_s, service, u"Notify"_s);
    QDBusConnection::sessionBus().send(call << u"Riparium"_s << 0U << u"riparium"_s << title
                                            << body.toHtmlEscaped() << QStringList() << QVariantMap() << -1);
}

} // namespace

Shell::Shell(ui::SessionFactory sessions) {
    show(std::make_unique<ui::MainWindow>(std::move(sessions), standardPanes()));
}

void Shell::show(std::unique_ptr<ui::MainWindow> window) {
    ui::fillBrowserPage(*window);
    window->windows()
        .showOpenWindows(); // Show them first, because closing the last window quits the program.

    window_ = std::move(window);

    connect(&window_->background(), &ui::Background::notificationNotShown, this, notifyDesktop);

    const auto translate = [this] {
        ui::style::startLanguage();
        show(std::make_unique<ui::MainWindow>(*window_, standardPanes()));
    };
    connect(window_.get(), &ui::MainWindow::languageChangeRequested, this, translate, Qt::QueuedConnection);
}

} // namespace app
