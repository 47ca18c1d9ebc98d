#include "support/reference_window.h"

#include "app/account.h"
#include "app/contexts.h"
#include "app/migration.h"
#include "app/sessions.h"
#include "aws/types/riparium.h"
#include "ui/core/style/theme.h"
#include "ui/shell/standard_panes.h"

#include <QApplication>
#include <QJsonDocument>
#include <QSettings>
#include <QTest>

namespace support {

using namespace Qt::StringLiterals;

ReferenceWindow::ReferenceWindow(bool withComponents) {
    for (const char* variable : {"XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_STATE_HOME"})
        qputenv(variable, home_.path().toLocal8Bit());
    qputenv("XDG_CACHE_HOME", RIPARIUM_SOURCE_DIR "/build/registries/components");
    qputenv("RIPARIUM_BIN", RIPARIUM_BIN_DIR);
    qputenv("RIPARIUM_SECRET_STORE", "file");

    QApplication::setOrganizationName(u"Riparium"_s);
    QApplication::setApplicationName(u"Riparium"_s);
    QSettings::setDefaultFormat(QSettings::IniFormat);
    QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, home_.path());
    ui::style::Theme::instance().start(*qApp);

    const QString account = home_.filePath(u"account"_s);
    ui::SessionFactory sessions = app::engineSessions();
    sessions.migration = app::engineMigration();
    sessions.contexts = app::engineContexts();
    sessions.account = app::engineAccount(account);

    ui::PaneRegistry registry;
    ui::addStandardPanes(registry);

    window_ = std::make_unique<ui::MainWindow>(std::move(sessions), std::move(registry));
    window_->resize(1440, 900);
    window_->show();

    window_->openClusters().account().call(
        aws::riparium::GetAccount(), window_.get(),
        [this, account, withComponents](const auto&) {
            script_.start(QStringLiteral(RIPARIUM_SOURCE_DIR "/tests/reference/cluster.py"),
                          withComponents ? QStringList{account} : QStringList{account, u"--no-components"_s});
        },
        [](const QString& why) { qFatal("Cannot open the account: %s", qPrintable(why)); });
    if (!QTest::qWaitFor([this] { return script_.state() == QProcess::Running; }, 60'000))
        throw std::runtime_error("Cannot start tests/reference/cluster.py");

    cluster_ = window_->openDocument(readAnswer().value("document"_L1).toString(), false);
    if (!cluster_) throw std::runtime_error("Cannot open the reference cluster");
}

ReferenceWindow::~ReferenceWindow() {
    script_.closeWriteChannel();
    script_.waitForFinished();
}

QJsonObject ReferenceWindow::commandClients(const QByteArray& command) {
    script_.write(command + '\n');
    return readAnswer();
}

QJsonObject ReferenceWindow::readAnswer() {
    const auto hasAnswered = [this] { return script_.canReadLine() || script_.state() != QProcess::Running; };
    if (!QTest::qWaitFor(hasAnswered, 1'200'000) || !script_.canReadLine())
        throw std::runtime_error("cluster.py has failed: " + script_.readAllStandardError().toStdString());
    return QJsonDocument::fromJson(script_.readLine()).object();
}

} // namespace support
