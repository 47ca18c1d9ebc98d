// Entry point of the desktop program. Connects the UI to the engine's documents and embedded clusters.

#include "app/account.h"
#include "app/contexts.h"
#include "app/crash_report.h"
#include "app/event_loop_gap.h"
#include "app/keyring.h"
#include "app/migration.h"
#include "app/quit_on_signal.h"
#include "app/sessions.h"
#include "app/shell.h"
#include "app/single_instance.h"
#include "aws/types/riparium.h"
#include "base/log.h"
#include "platform/bundle.h"
#include "platform/decoder_command.h"
#include "platform/shutdown.h"
#include "serde/decoder.h"
#include "session/local/topology/document.h"
#include "ui/core/models/log_source.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/settings/setting.h"
#include "ui/core/style/language.h"
#include "ui/core/style/theme.h"
#include "ui/shell/browser_mode.h"
#include "ui/shell/help/crash_notice.h"
#include "ui/shell/help/damaged_settings.h"
#include "ui/shell/main_window.h"

#include <QApplication>
#include <QCommandLineParser>
#include <QDir>
#include <QElapsedTimer>
#include <algorithm>
#include <array>
#include <clocale>
#include <string_view>

using namespace Qt::StringLiterals;

namespace {

struct Arguments {
    QString document;
    bool start = false;
    QString account, upstream;
};

Arguments parse(const QCoreApplication& app) {
    QCommandLineParser parser;
    parser.setApplicationDescription(QCoreApplication::translate(
        "main", "Run and inspect multi-AZ Kafka-compatible clusters in one process."));
    parser.addHelpOption();
    parser.addVersionOption();
    parser.addPositionalArgument(u"FILE.riparium"_s,
                                 QCoreApplication::translate("main", "The cluster to open."),
                                 u"[FILE.riparium]"_s);

    const QCommandLineOption start(
        u"start"_s, QCoreApplication::translate("main", "Start the cluster after opening it."));
    const QCommandLineOption folder(
        u"data-dir"_s,
        QCoreApplication::translate("main", "Open the cluster in this data folder. A cluster run by "
                                            "'ripariumctl serve' keeps running when the window closes."),
        u"DIR"_s);
    const QCommandLineOption account(
        u"account"_s,
        QCoreApplication::translate("main", "Use the AWS account in this folder, and enable its endpoint."),
        u"DIR"_s);
    const QCommandLineOption upstream(
        u"upstream"_s,
        QCoreApplication::translate(
            "main", "Forward S3, EC2, Lambda functions and other AWS services to this emulator."),
        u"URL"_s);

    parser.addOptions({start, folder, account, upstream});
    parser.process(app);

    // `ripariumctl run` and `ripariumctl cluster attach` set the variable for their command.
    const QString named =
        parser.isSet(folder) ? parser.value(folder) : qEnvironmentVariable("RIPARIUM_DATA_DIR");
    const QString data =
        QString::fromStdString(local::resolve_data_dir(QDir::cleanPath(named).toStdString()));
    return {parser.positionalArguments().value(0, data), parser.isSet(start), parser.value(account),
            parser.value(upstream)};
}

/// A process has one AWS account, and `ripariumctl run` ends its cluster when its command exits.
bool needsOwnProcess(const Arguments& arguments) {
    return !arguments.account.isEmpty() || !arguments.upstream.isEmpty() ||
           qEnvironmentVariableIsSet("RIPARIUM_DATA_DIR");
}

// --help and --version must work without a display.
bool isHelpOrVersion(int argc, char** argv) {
    static constexpr std::array asks{"-h", "--help", "--help-all", "-v", "--version"};
    return std::any_of(argv + 1, argv + argc, [](std::string_view argument) {
        return std::find(asks.begin(), asks.end(), argument) != asks.end();
    });
}

/// Qt gives the C library the user's locale, in which "I" may have no lower case and "1.5" may be no number.
/// The engine and its libraries process identifiers with it. The window formats with QLocale instead.
void useNeutralCLocale() {
    if (!std::setlocale(LC_CTYPE, "C.UTF-8")) std::setlocale(LC_CTYPE, "C");
    for (const int category : {LC_NUMERIC, LC_TIME}) std::setlocale(category, "C");
}

void configureBundledQt() {
    // The bundled GTK supplies only the theme. Its dialogs would need the host's image loaders.
    QApplication::setAttribute(Qt::AA_DontUseNativeDialogs);

    // Without OpenGL, Qt 6.4 draws no title bar on Wayland, so XWayland is better where it runs.
    if (qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM") && !qEnvironmentVariableIsEmpty("DISPLAY"))
        qputenv("QT_QPA_PLATFORM", "xcb;wayland");
}

void setApplicationIdentity() {
    QCoreApplication::setOrganizationName(u"Riparium"_s);
    QCoreApplication::setApplicationName(u"Riparium"_s);
    QCoreApplication::setApplicationVersion(QStringLiteral(RIPARIUM_VERSION));
}

void openInitialClusters(app::Shell& shell, const Arguments& arguments) {
    if (!arguments.account.isEmpty()) {
        shell.window().openClusters().account().call(
            aws::riparium::GetAccount(), &shell, {},
            [&shell](const QString& why) { ui::showMessageBox(&shell.window(), u"Amazon MSK"_s, why); });
    }

    shell.window().restoreSession();
    if (!arguments.document.isEmpty()) shell.window().openDocument(arguments.document, arguments.start);
}

} // namespace

int main(int argc, char** argv) {
    const platform::CrashReportOptions crashReport = app::crash_report_options("riparium");
    platform::install_crash_handlers(crashReport);
    serde::set_decoder_command_source(platform::open_saved_decoder_command);

    QElapsedTimer since;
    since.start();

    const bool verbose = qEnvironmentVariableIsSet("RIPARIUM_DEBUG");
    base::log::start(verbose ? base::log::Level::debug : base::log::Level::warn);

    if (isHelpOrVersion(argc, argv)) {
        const QCoreApplication app(argc, argv);
        setApplicationIdentity();
        parse(app);
        return 0;
    }

    if (platform::bundled_path("lib/qt6")) configureBundledQt();
    QApplication app(argc, argv);
    useNeutralCLocale();
    setApplicationIdentity();
    QGuiApplication::setDesktopFileName(u"org.riparium.Riparium"_s);
    ui::LogSource::instance().start(verbose ? base::log::Level::debug : base::log::Level::info);

    const Arguments arguments = parse(app);
    const QString damagedSettings = ui::copyDamagedSettings();
    auto instance = std::make_unique<app::SingleInstance>();
    if (!needsOwnProcess(arguments) && instance->forward({arguments.document, arguments.start})) {
        std::fputs("Riparium is already running, and shows a window.\n", stderr);
        return 0;
    }

    ui::style::startLanguage();
    ui::style::Theme::instance().start(app);
    ui::adaptToBrowser(&app);

    ui::SessionFactory sessions = app::engineSessions();
    sessions.migration = app::engineMigration();
    sessions.keyring = app::desktopKeyring();
    sessions.contexts = app::engineContexts();
    sessions.account = app::engineAccount(arguments.account, arguments.upstream);

    app::Shell shell(std::move(sessions));
    platform::start_shutdown_watchdog();
    app::quitOnSignal(&shell);

    base::log::debug("ui", "window shown {} ms after main", since.elapsed());
    if (verbose) new app::EventLoopGap(&shell);

    // Open clusters from the event loop, so that the window appears before any slow work.
    const auto finishStart = [&] {
        openInitialClusters(shell, arguments);
        ui::offerCrashReport(shell.window(), QString::fromStdString(crashReport.file));
        ui::reportDamagedSettings(shell.window(), damagedSettings);
        instance->serve(
            [&](const auto& request) { app::showLaunchRequest(shell.window().windows(), request); });
    };
    QMetaObject::invokeMethod(&shell, finishStart, Qt::QueuedConnection);

    const int code = QApplication::exec();
    instance.reset();
    platform::begin_shutdown();
    return code;
}
