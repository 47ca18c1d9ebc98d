#pragma once
// Measures for how long the window's event loop is blocked, and prints the result. UI thread.

#include <QElapsedTimer>
#include <QEventLoop>
#include <QTimer>
#include <algorithm>
#include <ctime>
#include <fmt/format.h>

namespace bench {

inline constexpr double goal_ms = 33;

/// Unlike the gap, the CPU time between two beats hardly depends on what else the machine runs.
inline double thread_cpu_ms() {
    timespec time{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return static_cast<double>(time.tv_sec) * 1e3 + static_cast<double>(time.tv_nsec) / 1e6;
}

/// Calls `act` at this interval for ten seconds. Returns whether the goal was met.
inline bool measure_gap(const char* name, const std::function<void(int step)>& act, int interval_ms = 50) {
    constexpr int beat_ms = 5;
    std::vector<double> gaps, cpu;
    double cpu_before = thread_cpu_ms();
    QElapsedTimer clock;

    QTimer beat, input;
    beat.setTimerType(Qt::PreciseTimer);
    beat.callOnTimeout(&beat, [&] {
        gaps.push_back(static_cast<double>(clock.nsecsElapsed()) / 1e6 - beat_ms);
        cpu_before += cpu.emplace_back(thread_cpu_ms() - cpu_before);
        clock.start();
    });

    input.callOnTimeout(&input, [&, step = 0]() mutable { act(step++); });

    QEventLoop loop;
    QTimer::singleShot(10'000, &loop, &QEventLoop::quit);
    clock.start();
    beat.start(beat_ms);
    input.start(interval_ms);
    loop.exec();

    std::ranges::sort(gaps);
    std::ranges::sort(cpu);
    const double p99 = gaps[gaps.size() * 99 / 100];
    fmt::print("{:<10} gap p99 {:5.1f} ms (goal {}), worst {:5.1f} ms; CPU p99 {:5.1f} ms\n", name, p99,
               goal_ms, gaps.back(), cpu[cpu.size() * 99 / 100]);
    return p99 < goal_ms;
}

} // namespace bench
