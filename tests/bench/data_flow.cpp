// Measures the window's event-loop gap on the Data flow page with 200 nodes. The window and Graphviz are
// real, and the session is scripted. Every poll changes all rates and one edge, so the graph is also laid out
// again.
//   packaging/build riparium_flow_bench
//   xvfb-run -a -s '-screen 0 1440x900x24' build/release/bin/riparium_flow_bench

#include "support/flow_scenes.h"
#include "ui/features/dataflow/flow_view.h"

#include <QElapsedTimer>
#include <QEventLoop>
#include <QScrollBar>
#include <QTimer>
#include <algorithm>
#include <ctime>
#include <fmt/format.h>

namespace {

constexpr double goal_ms = 33;

/// Unlike the gap, the CPU time between two beats hardly depends on what else the machine runs.
double thread_cpu_ms() {
    timespec time{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return static_cast<double>(time.tv_sec) * 1e3 + static_cast<double>(time.tv_nsec) / 1e6;
}

/// Calls `act` 20 times a second for ten seconds. Returns whether the goal was met.
bool measure(const char* name, const std::function<void(int step)>& act) {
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
    input.start(50);
    loop.exec();

    std::ranges::sort(gaps);
    std::ranges::sort(cpu);
    const double p99 = gaps[gaps.size() * 99 / 100];
    fmt::print("{:<10} gap p99 {:5.1f} ms (goal {}), worst {:5.1f} ms; CPU p99 {:5.1f} ms\n", name, p99,
               goal_ms, gaps.back(), cpu[cpu.size() * 99 / 100]);
    return p99 < goal_ms;
}

} // namespace

int main(int argc, char** argv) {
    QApplication app(argc, argv);
    support::WindowFixture fixture;
    fixture.window().resize(1440, 900);
    support::showLargeFlow(fixture);
    auto& view = *fixture.window().findChild<ui::FlowView*>();
    QElapsedTimer clock;
    clock.start();
    const QString problem = ui::layOutFlow(view.graph()).problem;
    fmt::print("{} nodes and {} edges, laid out in {} ms. {}\n", view.graph().nodes.size(),
               view.graph().edges.size(), clock.elapsed(), problem.toStdString());

    QTimer second;
    second.callOnTimeout(&second, [&, next = std::size_t{0}]() mutable {
        auto& traffic = fixture.session().traffic;
        for (api::TopicTraffic& it : traffic) it.records_rate *= 1.02;
        traffic.back().topic = traffic[(next += 3) % traffic.size()].topic;
        fixture.session().tick();
    });
    second.start(1000);
    bool met = problem.isEmpty() && view.graph().nodes.size() >= 200;
    view.fit(false);
    met &= measure("watching", [](int) {});
    met &= measure("zooming", [&](int step) { view.zoomBy(step / 12 % 2 == 0 ? 0.5 : -0.5); });
    met &= measure("panning", [&](int step) { view.verticalScrollBar()->setValue(step % 30 * 40); });
    view.fit(false);
    met &= measure("selecting",
                   [&](int step) { view.select(std::next(view.graph().nodes.begin(), step % 200)->first); });
    return met ? 0 : 1;
}
