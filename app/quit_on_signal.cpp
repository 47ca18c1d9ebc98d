#include "app/quit_on_signal.h"

#include "platform/crash_handler.h"
#include "platform/shutdown.h"

#include <QCoreApplication>
#include <QSocketNotifier>
#include <csignal>
#include <fcntl.h>
#include <unistd.h>

namespace app {
namespace {

int pipe_ends[2] = {-1, -1};

// A signal handler may call only async-signal-safe functions, such as write(2).
void on_quit_signal(int) {
    platform::begin_shutdown();
    const char byte = 1;
    [[maybe_unused]] const ssize_t n = ::write(pipe_ends[1], &byte, 1);
}

} // namespace

void quitOnSignal(QObject* parent) {
    if (::pipe2(pipe_ends, O_CLOEXEC | O_NONBLOCK) != 0) return;
    auto* notifier = new QSocketNotifier(pipe_ends[0], QSocketNotifier::Read, parent);
    QObject::connect(notifier, &QSocketNotifier::activated, parent, [notifier] {
        notifier->setEnabled(false);
        // Avoid quit(), which lets the windows ask for confirmation.
        QCoreApplication::exit(0);
    });
    struct sigaction action{};
    action.sa_handler = on_quit_signal;
    sigemptyset(&action.sa_mask);
    action.sa_flags = SA_RESTART;
    ::sigaction(SIGTERM, &action, nullptr);
    ::sigaction(SIGINT, &action, nullptr);
    if (!platform::ignores_sighup()) ::sigaction(SIGHUP, &action, nullptr);
}

} // namespace app
