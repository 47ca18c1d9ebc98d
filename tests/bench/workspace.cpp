// Measures the window with eight tabs, two of which stand side by side and tail 20,000 records a second each.
// Before that, it opens a topic of a million JSON records.
// Another process serves the cluster and runs the producers, so the memory is the window's own.
//   packaging/build riparium_workspace_bench
//   xvfb-run -a -s '-screen 0 1440x900x24' build/quick/bin/riparium_workspace_bench

#include "api/commands/load_generator_commands.h"
#include "api/commands/topic_commands.h"
#include "app/sessions.h"
#include "bench/event_loop_gap.h"
#include "support/resource_usage.h"
#include "ui/core/style/theme.h"
#include "ui/shell/main_window.h"
#include "ui/shell/standard_panes.h"
#include "ui/topics/records/records_tab.h"
#include "ui/topics/workspace/topic_pane.h"
#include "ui/topics/workspace/workspace_page.h"

#include <QApplication>
#include <QProcess>
#include <QSettings>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace {

constexpr int tab_count = 8;
constexpr int tail_rate = 20'000;
constexpr int switch_goal_ms = 50, first_figures_goal_ms = 200;
constexpr int memory_goal_mb = 300;

void wait_for(const char* what, const std::function<bool()>& condition) {
    if (!QTest::qWaitFor(condition, 60'000)) throw std::runtime_error(fmt::format("No {} in time", what));
}

QString topic_name(int tab) {
    return u"topic-%1"_s.arg(tab);
}

/// Returns the two tabs that tail, which are the last ones.
std::vector<ui::RecordsTab*> open_tabs(ui::MainWindow& window, ui::ClusterContext& cluster) {
    std::vector<ui::RecordsTab*> tails;
    ui::SessionBridge& bridge = cluster.bridge();
    for (int tab = 0; tab < tab_count; ++tab) {
        const std::string topic = topic_name(tab).toStdString();
        bridge.submit(api::CreateTopics{{api::NewTopic{.name = topic, .partitions = 1}}});
        wait_for("topic", [&] { return bridge.topics().contains({topic}); });

        const bool is_tailed = tab >= tab_count - 2;
        bridge.submit(api::StartLoadGenerators{
            topic, api::ProducerPlan{.topic = topic, .rate = is_tailed ? tail_rate : 250}});
        wait_for("records", [&] { return bridge.topics().at({topic}).records >= 500; });

        cluster.go(u"topic"_s, {topic_name(tab), tab == tab_count - 1 ? u"beside"_s : u"keep"_s});
        ui::RecordsTab& records = window.findChild<ui::WorkspacePage*>()->activePane()->records();
        if (is_tailed) tails.emplace_back(&records)->tail();
        wait_for("rows", [&] { return records.model().rowCount() > 0; });
    }
    return tails;
}

/// Also checks that the tails keep up, because a stalled tail would cause no gap.
bool measure_tailing(const std::vector<ui::RecordsTab*>& tails) {
    const auto newest_offsets = [&] {
        return tails[0]->model().record(0).offset + tails[1]->model().record(0).offset;
    };

    const std::int64_t before = newest_offsets();
    QElapsedTimer clock;
    clock.start();
    const bool met = bench::measure_gap("tailing", [](int) {});

    const std::int64_t rate = (newest_offsets() - before) * 1000 / clock.elapsed() / 2;
    fmt::print("each tail  {} records/s (goal {})\n", rate, tail_rate);
    return met && rate > tail_rate * 9 / 10;
}

bool measure_switching(ui::MainWindow& window, ui::ClusterContext& cluster) {
    std::vector<qint64> times;
    for (int step = 0; step < 10 * tab_count; ++step) {
        QElapsedTimer clock;
        clock.start();
        cluster.go(u"topic"_s, {topic_name(step % tab_count)});
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        QCoreApplication::sendPostedEvents(&window, QEvent::UpdateRequest);
        times.push_back(clock.elapsed());
        QTest::qWait(100);
    }

    std::ranges::sort(times);
    fmt::print("switching  median {} ms, worst {} ms (goal {})\n", times[times.size() / 2], times.back(),
               switch_goal_ms);
    return times.back() < switch_goal_ms;
}

/// The gap is measured while the fields of the topic are read again and again.
bool measure_fields(ui::MainWindow& window, ui::ClusterContext& cluster, const QString& data_dir) {
    cluster.bridge().submit(api::CreateTopics{{api::NewTopic{.name = "large", .partitions = 6}}});
    wait_for("topic", [&] { return cluster.bridge().topics().contains({"large"}); });
    const QString script =
        uR"(seq 1000000 | sed 's/.*\(..\)/{"id":&,"mail":"c\1@example.com","total":\1.5,)"_s +
        uR"("items":[{"sku":"R-\1"}]}/' | "$0"/ripariumctl produce large -d "$1")"_s;
    QProcess::execute(u"sh"_s, {u"-c"_s, script, QApplication::applicationDirPath(), data_dir});

    QElapsedTimer clock;
    clock.start();
    cluster.go(u"topic"_s, {u"large"_s});
    ui::RecordsTab& records = window.findChild<ui::WorkspacePage*>()->activePane()->records();
    wait_for("fields", [&] { return !records.viewSettings().columns().isEmpty(); });

    const qint64 first_ms = clock.elapsed();
    fmt::print("fields     first figures after {} ms (goal {})\n", first_ms, first_figures_goal_ms);
    return bench::measure_gap(
               "fields", [&](int) { records.read(); }, 1500) &&
           first_ms < first_figures_goal_ms;
}

bool measure_workspace(const QString& data_dir) {
    ui::SessionFactory sessions = app::engineSessions();
    wait_for("server", [&] { return sessions.isServed(data_dir); });

    ui::PaneRegistry registry;
    ui::addStandardPanes(registry);
    ui::MainWindow window(std::move(sessions), std::move(registry));
    window.resize(1440, 900);
    window.show();
    QApplication::setActiveWindow(&window);

    ui::ClusterContext* cluster = window.openDocument(data_dir, false);
    wait_for("cluster", [&] { return cluster && cluster->isRunning(); });
    bool met = measure_fields(window, *cluster, data_dir);
    met &= measure_tailing(open_tabs(window, *cluster));
    met &= measure_switching(window, *cluster);

    const std::int64_t peak_mb = test_support::PeakMemory::peak_kb() / 1024;
    fmt::print("memory     peak {} MB (goal {})\n", peak_mb, memory_goal_mb);
    return met && peak_mb < memory_goal_mb;
}

} // namespace

int main(int argc, char** argv) {
    const QTemporaryDir home;
    for (const char* variable : {"XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_STATE_HOME"})
        qputenv(variable, home.path().toLocal8Bit());

    QApplication application(argc, argv);
    QApplication::setOrganizationName(u"Riparium"_s);
    ui::style::Theme::instance().start(application);

    const QString data_dir = home.filePath(u"cluster"_s);
    QProcess server;
    server.start(QApplication::applicationDirPath() + u"/ripariumctl"_s,
                 {u"serve"_s, u"--preset"_s, u"single"_s, u"-d"_s, data_dir});

    bool met = false;
    try {
        met = measure_workspace(data_dir);
    } catch (const std::runtime_error& error) {
        fmt::print(stderr, "{}\n{}", error.what(), server.readAllStandardError().toStdString());
    }

    server.terminate();
    server.waitForFinished();
    return met ? 0 : 1;
}
