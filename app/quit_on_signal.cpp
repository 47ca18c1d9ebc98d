#include "app/quit_on_signal.h"

#include "platform/descriptor.h"
#include "platform/shutdown.h"
#include "platform/signals.h"

#include <QCoreApplication>
#include <QSocketNotifier>
#include <csignal>

namespace app {
namespace {

int quit_event = -1; // It is never closed, because a signal can arrive during exit().

// A signal handler may call only async-signal-safe functions.
void on_quit_signal(int) {
    platform::begin_shutdown();
    platform::set_event(quit_event);
}

} // namespace

void quitOnSignal(QObject* parent) {
    quit_event = platform::open_event().release();
    if (quit_event < 0) return;

    auto* notifier = new QSocketNotifier(quit_event, QSocketNotifier::Read, parent);
    QObject::connect(notifier, &QSocketNotifier::activated, parent, [notifier] {
        notifier->setEnabled(false);
        // Avoid quit(), which lets the windows ask for confirmation.
        QCoreApplication::exit(0);
    });
    for (const int signal : platform::termination_signals())
        platform::handle_signal(signal, on_quit_signal, {.restarts_calls = true});
}

} // namespace app
