// Sends random input to the window over a real cluster under load and faults, for SOAK_SECONDS (default: one
// hour). The process must not crash and its memory must stay bounded. SOAK_SEED repeats the same input.

#include "app/sessions.h"
#include "platform/crash_handler.h"
#include "soak/load.h"
#include "soak/memory.h"
#include "soak/supervisor.h"
#include "support/monkey.h"

#include <QApplication>
#include <QDir>
#include <QElapsedTimer>
#include <QSettings>
#include <QTemporaryDir>
#include <random>
#include <string_view>

using namespace Qt::StringLiterals;

namespace {

/// Without a pause, input would starve the engine on a small machine.
constexpr int pause_ms = 25;

qint64 fromEnvironment(const char* name, qint64 otherwise) {
    bool number = false;
    const qint64 value = qgetenv(name).toLongLong(&number);
    return number ? value : otherwise;
}

int soakFor(qint64 seconds, quint64 seed, const QString& folder) {
    support::Monkey monkey(seed, folder, folder + u"/actions.log"_s);
    monkey.setPause(pause_ms);
    soak::Supervisor supervisor(monkey, folder);
    soak::Memory memory(seconds * 1000 / 4);

    QElapsedTimer clock;
    clock.start();
    qint64 reportedMs = 0, written = 0, idleMinutes = 0;
    quint64 actions = 0;

    monkey.act([&] {
        ++actions;
        supervisor.poll();
        memory.poll(clock.elapsed());

        if (clock.elapsed() - reportedMs >= 60'000) {
            reportedMs = clock.elapsed();
            if (std::exchange(written, supervisor.acknowledged()) == supervisor.acknowledged()) ++idleMinutes;
            std::printf("%lld s, %llu actions, %lld MiB (%lld resident), %s\n", reportedMs / 1000, actions,
                        memory.now() >> 20, memory.resident() >> 20, qPrintable(supervisor.summary()));
            std::fflush(stdout);
        }

        return clock.elapsed() < seconds * 1000;
    });

    supervisor.end();
    std::printf("%llu actions, %s\n%s\n", actions, qPrintable(supervisor.summary()),
                qPrintable(memory.report()));
    std::printf("%lld minutes without an acknowledged record (limit: a quarter of the run)\n", idleMinutes);
    return memory.isBounded() && supervisor.acknowledged() > 0 && idleMinutes * 60 <= seconds / 4 ? 0 : 1;
}

} // namespace

int main(int argc, char** argv) {
    if (argc > 2 && std::string_view(argv[1]) == "--load") return soak::load(argv[2]);

    platform::install_crash_handlers({"soak"});
    const qint64 seconds = fromEnvironment("SOAK_SECONDS", 3600);
    const auto seed = static_cast<quint64>(fromEnvironment("SOAK_SEED", std::random_device()()));

    QTemporaryDir folder;
    std::printf("SOAK_SEED=%llu, %lld s; actions are logged to %s\n", seed, seconds,
                qPrintable(folder.filePath(u"actions.log"_s)));
    std::fflush(stdout);

    // Keeps saved contexts, the account and paths that are typed into fields inside the temporary folder.
    qputenv("HOME", folder.path().toUtf8());
    for (const char* name : {"XDG_CACHE_HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_STATE_HOME"})
        qunsetenv(name);
    qputenv("RIPARIUM_SECRET_STORE", "file");
    if (!QDir::setCurrent(folder.path())) return 1;

    QSettings::setDefaultFormat(QSettings::IniFormat);
    QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, folder.path());

    const QApplication app(argc, argv);
    QApplication::setOrganizationName(u"Riparium"_s);
    QApplication::setApplicationName(u"soak"_s);
    QGuiApplication::setQuitOnLastWindowClosed(false);

    const support::UrlHandlerStub desktop;
    const int status = soakFor(seconds, seed, folder.path());
    folder.setAutoRemove(status == 0); // The log of actions explains a failure.
    return status;
}
