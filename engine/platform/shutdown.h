#pragma once
// The deadline of a process that was told to end by Quit or a signal. Any thread. Source: decision 0107.

#include <chrono>
#include <functional>
#include <initializer_list>
#include <memory>
#include <string>

namespace platform {

/// The times in milliseconds after begin_shutdown() at which waiting ends.
enum class ShutdownStage {
    kill_clients = 5'000, ///< For programs that use the brokers, which still have to stop after them.
    kill_helpers = 8'500, ///< For all other programs.
    exit = 9'500,         ///< For the process itself.
};

/// Starts a thread that, at ShutdownStage::exit, prints the unfinished steps and exits with code 1. A signal
/// of `blocked_signals` that stays pending also begins the shutdown, because its reader may hang. Call it
/// from the main thread, after the last fork(). Later calls do nothing.
void start_shutdown_watchdog(std::initializer_list<int> blocked_signals = {});
/// Starts the countdown, once. Does nothing in a process without the watchdog. Async-signal-safe.
void begin_shutdown();
bool has_shutdown_reached(ShutdownStage stage);

/// The watchdog names `what`, such as "the AWS emulator", as long as a copy of the result exists.
[[nodiscard]] std::shared_ptr<const void> shutdown_step(std::string what);

/// Runs `work` on another thread, and waits for it at most `timeout`. It is for a cleanup that cannot be
/// cancelled, so `work` must own everything that it uses.
void run_or_abandon(std::chrono::milliseconds timeout, const std::function<void()>& work);

} // namespace platform
