// Dashboards, alarms, logs, clients, request capture and log segments, over a scripted session.
#include "api/commands/cleanup_commands.h"
#include "api/commands/record_commands.h"
#include "api/commands/topic_commands.h"
#include "api/rows/layout.h"
#include "support/scenes.h"
#include "support/test_program.h"
#include "support/window_fixture.h"
#include "ui/cluster/brokers/disk_outlook.h"
#include "ui/cluster/partitions/log_segments_page.h"
#include "ui/context.h"
#include "ui/core/bridge/clock.h"
#include "ui/core/bridge/health.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/bridge/replay.h"
#include "ui/core/editors/hex_view.h"
#include "ui/core/models/log_source.h"
#include "ui/core/panes/dialog_frame.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/widgets/banner.h"
#include "ui/core/widgets/table_card.h"
#include "ui/monitoring/dashboards/alarm_dialog.h"
#include "ui/monitoring/dashboards/boards.h"
#include "ui/monitoring/dashboards/chart_grid.h"
#include "ui/monitoring/dashboards/chart_legend.h"
#include "ui/monitoring/dashboards/dashboards_page.h"
#include "ui/monitoring/events/timeline_page.h"
#include "ui/monitoring/logs/logs_page.h"
#include "ui/shell/background.h"

#include <QAccessible>
#include <QCheckBox>
#include <QClipboard>
#include <QDialog>
#include <QLineEdit>
#include <QSignalSpy>
#include <QSpinBox>
#include <QTreeWidget>

using namespace Qt::StringLiterals;

namespace {

struct MonitoringFixture : support::WindowFixture {
    explicit MonitoringFixture(const QString& page) {
        session().add_topic("orders", 3, 900);
        support::settle(*this);
        cluster.go(page);
        support::settle(*this);
    }
    void press(const char* button) {
        find<QAbstractButton>(button)->click();
        support::settle(*this);
    }
    ui::TableCard& select(const char* list, int row) {
        find<ui::TableCard>(list)->table().selectRow(row);
        support::settle(*this);
        return *find<ui::TableCard>(list);
    }
    template <class Command>
    Command last() {
        Command found;
        for (const api::Command& one : session().watched)
            if (const auto* it = one.get_if<Command>()) found = *it;
        return found;
    }
    ui::DashboardsPage& boards() { return *window().findChild<ui::DashboardsPage*>(); }
    std::vector<ui::TimeChart*> charts() { return boards().findChild<ui::ChartGrid*>()->shownCharts(); }

    ui::ClusterContext& cluster = openRunning();
};

/// Clicks an item of the open menu or of its submenus.
void chooseInMonitoringMenu(const QString& title) {
    QWidget* menu = QApplication::activePopupWidget();
    QVERIFY(menu);
    menu->close();
    for (QAction* action : menu->findChildren<QAction*>())
        if (action->text().section(u'\t', 0, 0) == title) return action->trigger();
    QFAIL(qPrintable(title));
}

/// Presses the button at `from` and moves the pointer, without releasing it.
void beginChartDrag(QWidget* widget, QPoint from, QPoint by) {
    QTest::mousePress(widget, Qt::LeftButton, {}, from);
    QMouseEvent move(QEvent::MouseMove, from + by, widget->mapToGlobal(from + by), Qt::NoButton,
                     Qt::LeftButton, {});
    QApplication::sendEvent(widget, &move);
}

} // namespace

class MonitoringPagesTest : public QObject {
    Q_OBJECT
private slots:
    void charts_share_their_crosshair_and_one_legend_that_isolates_a_series() {
        MonitoringFixture f(u"dashboards"_s);
        const auto charts = f.charts();
        QCOMPARE(charts.size(), 6U);
        QTRY_VERIFY(!charts[5]->content().timeseries.empty());

        QTest::keyClick(charts[0], Qt::Key_Left);
        QCOMPARE(charts[5]->crosshair().value_or(0), charts[0]->content().from + 295);

        for (const ui::TimeChart* chart : charts)
            QCOMPARE(chart->content().hasLegend, chart->title() == "Consumer lag"_L1);
        for (const QString& alone : {u"AZ b"_s, QString()}) {
            rig::button(*f.boards().findChild<ui::ChartLegend*>(), u"AZ b"_s)->click();
            QCOMPARE(charts[0]->isolated(), alone);
            QCOMPARE(charts[1]->isolated(), alone);
            VERIFY_EMPTY(charts[2]->isolated());
        }

        QCOMPARE(ui::dashboardToCsv({charts[0]}).count('\n'), 1 + 3 * 61 - 4);
        VERIFY_CONTAINS(ui::dashboardToSvg(charts), "AZ b");
        QVERIFY(!QImage::fromData(ui::dashboardToPng({charts[0]})).isNull());
    }

    void plots_are_tall_and_the_cursor_lists_every_value_highest_first() {
        MonitoringFixture f(u"dashboards"_s);
        f.window().resize(1100, 700);
        for (const ui::TimeChart* chart : f.charts()) {
            QTRY_VERIFY(!chart->content().timeseries.empty());
            QCOMPARE_GE(chart->plot().height(), 120);
        }

        QTest::keyClick(f.charts()[0], Qt::Key_Left);
        const ui::CursorReadout readout = f.charts()[1]->readout();
        QCOMPARE(readout.time, f.charts()[0]->readout().time);
        QCOMPARE(readout.rows.size(), 3U);
        QCOMPARE(readout.rows.front().name, u"AZ c"_s);
    }

    void the_six_charts_fit_beside_a_lab_and_in_a_low_window() {
        MonitoringFixture f(u"topics"_s);
        for (const QSize size : {QSize(520, 581), QSize(860, 420)}) {
            ui::DashboardsPage page(f.cluster);
            page.resize(size);
            page.show();

            const auto* grid = page.findChild<ui::ChartGrid*>();
            QTRY_COMPARE_LE(grid->widget()->height(), grid->height());
        }
    }

    void a_fault_is_shaded_named_once_and_leads_to_the_replay() {
        MonitoringFixture f(u"topics"_s);
        f.clock.advance(std::chrono::seconds(10));
        f.session().set_epoch(ui::wallMs());
        f.cluster.bridge().submit(api::CutAz{"b"});
        support::settle(f);
        f.clock.advance(std::chrono::seconds(10));
        f.session().set_epoch(ui::wallMs());
        f.cluster.bridge().submit(api::HealAz{"b"});
        support::settle(f);

        f.cluster.go(u"dashboards"_s);
        for (const ui::TimeChart* chart : f.charts()) QTRY_COMPARE(chart->content().faults.size(), 1U);
        VERIFY_STARTS_WITH(f.find<QLabel>("chartFault")->text(), u"AZ b was cut off for");

        f.press("replayFault");
        QCOMPARE(f.window().navigator().current().page, u"home"_s);
        QCOMPARE(ui::Replay::of(f.cluster.bridge()).rows().faults.size(), 1U);
    }

    void only_a_short_spike_over_a_visible_line_is_marked_as_a_peak() {
        ui::TimeChart chart(u"Latency"_s, {[](double value) { return QString::number(value); }});
        const auto peakOf = [&chart](double usual, std::size_t highSteps) {
            std::vector<double> values(highSteps, 4800);
            values.resize(61, usual);
            chart.setContent({.timeseries = {{u"All"_s, 0, values}}});
            return chart.peak().value_or(0);
        };

        QCOMPARE(peakOf(4, 20), 0);
        QCOMPARE(peakOf(0, 2), 0);
        QCOMPARE(peakOf(4, 2), 4800);
        VERIFY_CONTAINS(chart.accessibleDescription(), u"Peak 4800");
    }

    void the_current_value_covers_all_series_and_is_unknown_without_samples() {
        const double gap = std::nan("");
        const auto textOf = [](const char* metric, const api::SeriesResponse& response) {
            return ui::currentValueText({{metric}}, response, {}).simplified();
        };
        api::SeriesResponse response{.timeseries = {{{}, {10, 20}}, {{}, {0, 30}}, {{}, {20, gap}}}};

        QCOMPARE(textOf("BytesInPerSec", response), u"40 B/s"_s);
        QCOMPARE(textOf("KafkaDataLogsDiskUsed", response), u"30 %"_s);
        QCOMPARE(textOf("LeaderCount", response), u"50"_s);

        response.more = 1;
        QCOMPARE(textOf("LeaderCount", response), u"≥ 50"_s);
        QCOMPARE(textOf("LeaderCount", {.timeseries = {{{}, {gap, gap}}}}), u"—"_s);
    }

    void a_screen_reader_gets_the_current_value_or_those_at_the_crosshair() {
        ui::TimeChart chart(u"Lag"_s, {[](double value) { return QString::number(value); }});
        chart.setContent({.from = 100, .timeseries = {{u"orders"_s, 0, {5, 6, 7}}}});
        chart.setValue(u"7"_s);

        const QAccessibleInterface* accessible = QAccessible::queryAccessibleInterface(&chart);
        QCOMPARE(accessible->role(), QAccessible::Chart);
        QCOMPARE(accessible->text(QAccessible::Value), u"7"_s);

        chart.setCrosshair(101);
        VERIFY_ENDS_WITH(accessible->text(QAccessible::Value), u"orders 6");
    }

    void small_charts_fill_the_space_beside_a_tall_one() {
        const std::vector<QRect> expected{{0, 0, 8, 20}, {8, 0, 4, 10}, {8, 10, 4, 10}, {0, 20, 12, 8}};
        QCOMPARE(ui::packCharts({{8, 20}, {4, 10}, {4, 10}, {12, 8}}), expected);
    }

    void a_chart_is_moved_resized_and_maximised_and_its_layout_is_kept_data() {
        QTest::addColumn<QString>("input");
        for (const QString& input : {u"mouse"_s, u"keyboard"_s, u"menu"_s})
            QTest::newRow(qPrintable(input)) << input;
    }
    void a_chart_is_moved_resized_and_maximised_and_its_layout_is_kept() {
        QFETCH(const QString, input);
        MonitoringFixture f(u"dashboards"_s);
        ui::TimeChart* chart = f.charts()[0];
        const QRect before = chart->geometry();

        if (input == "mouse"_L1) {
            beginChartDrag(chart, {40, 12}, {before.width(), 30});
            QTest::mouseRelease(chart, Qt::LeftButton);
            auto* grip = chart->findChild<QWidget*>(u"grip"_s);
            beginChartDrag(grip, {8, 8}, {0, before.height() / 5});
            QTest::mouseRelease(grip, Qt::LeftButton);
            QTest::mouseClick(chart->findChild<QWidget*>(u"maximise"_s), Qt::LeftButton);
        } else if (input == "keyboard"_L1) {
            QTest::keyClick(chart, Qt::Key_Right, Qt::ControlModifier);
            QTest::keyClick(chart, Qt::Key_Down, Qt::ControlModifier | Qt::ShiftModifier);
            QTest::keyClick(chart, Qt::Key_Return);
        } else {
            for (const QString& item : {u"To the right"_s, u"Taller"_s, u"Maximise"_s}) {
                emit chart->customContextMenuRequested({});
                chooseInMonitoringMenu(item);
            }
        }

        QCOMPARE(f.charts().size(), 1U);
        QCOMPARE_GE(chart->width(), 2 * before.width());
        QTest::keyClick(chart, Qt::Key_Escape);
        QCOMPARE(f.charts().at(1), chart);

        const ui::DashboardsPage reopened(f.cluster);
        const metrics::Chart saved = reopened.findChild<ui::ChartGrid*>()->definitions().at(1);
        QCOMPARE(saved.title, "Bytes in");
        QCOMPARE(saved.size.height, 12);
        QCOMPARE(ui::customDashboards().size(), 0U);

        f.boards().findChild<QAbstractButton*>(u"boardMenu"_s)->click();
        chooseInMonitoringMenu(u"Reset layout"_s);
        QCOMPARE(f.charts()[0]->title(), u"Bytes in"_s);
        QCOMPARE(f.boards().findChild<ui::ChartGrid*>()->definitions().at(0).size.height, 10);
    }

    void escape_cancels_a_drag() {
        MonitoringFixture f(u"dashboards"_s);
        ui::TimeChart* chart = f.charts()[0];
        beginChartDrag(chart, {40, 12}, {chart->width(), 30});
        QCOMPARE(f.charts()[1], chart);

        QTest::keyClick(chart, Qt::Key_Escape);
        QTest::mouseRelease(chart, Qt::LeftButton);
        QCOMPARE(chart->pos(), QPoint());
    }

    void a_drag_ends_if_the_release_was_lost() {
        MonitoringFixture f(u"dashboards"_s);
        ui::TimeChart* chart = f.charts()[0];
        beginChartDrag(chart, {40, 12}, {chart->width(), 30});

        const QPoint at(40, 12);
        QMouseEvent hover(QEvent::MouseMove, at, chart->mapToGlobal(at), Qt::NoButton, Qt::NoButton, {});
        QApplication::sendEvent(chart, &hover);
        QTest::mouseRelease(chart, Qt::LeftButton);
        QCOMPARE(chart->pos(), QPoint());
    }

    void the_latest_values_return_when_the_cursor_has_scrolled_out() {
        ui::TimeChart chart(u"Lag"_s, {[](double value) { return QString::number(value); }});
        chart.setCrosshair(100);
        chart.setContent({.from = 101, .timeseries = {{u"orders"_s, 0, {5, 6, 7}}}});
        QCOMPARE(chart.accessibleDescription(), u"orders 7"_s);
    }

    void a_damaged_layout_leaves_the_default_one() {
        metrics::Dashboard expected = ui::standardDashboard(u"cluster"_s, {});
        ui::resetChartSizes(expected);

        const MonitoringFixture f(u"dashboards"_s);
        for (const metrics::Chart& damaged :
             {metrics::Chart{{}, {"NoSuchMetric"}}, metrics::Chart{{}, {"CpuIdle"}, {}, {0, -1}}}) {
            ui::saveBuiltInLayout(u"damaged"_s, {damaged});
            metrics::Dashboard board = expected;
            ui::restoreBuiltInLayout(u"damaged"_s, board);
            QCOMPARE(metrics::print_dashboard(board), metrics::print_dashboard(expected));
        }
    }

    void a_dashboard_file_has_the_sizes_and_an_impossible_one_is_refused() {
        metrics::Dashboard board{"mine", {{"In", {"BytesInPerSec"}, {}, {12, 14}}}};
        QCOMPARE(metrics::parse_dashboard(metrics::print_dashboard(board))->charts.at(0).size.height, 14);

        board.charts[0].size.width = 13;
        VERIFY_CONTAINS(metrics::parse_dashboard(metrics::print_dashboard(board)).error().detail,
                        "charts[0].width");
    }

    void many_brokers_are_charted_by_az_or_as_the_worst_few() {
        api::RowStore rows;
        for (int id = 0; id < 30; ++id) rows.brokers[{id}] = {.id = id, .az = id % 2 == 0 ? "a" : "b"};

        api::ReadSeries byAz{{"LeaderCount"}};
        ui::applyBrokerView(byAz, ui::BrokerView::azs, rows);
        QCOMPARE(byAz.az_of_broker.size(), 30U);
        const api::SeriesResponse ofAz{.timeseries = {{{}, {1}, "a"}}};
        QCOMPARE(ui::chartContent(byAz, ofAz, rows).caption, u"Includes internal topics"_s);
        QCOMPARE(ui::chartContent(byAz, ofAz, rows).notes, QStringList{u"Sum of each AZ"_s});

        rows.cluster.external.emplace();
        rows.brokers[{7}] = {.id = 7, .az = api::unknown_az, .state = api::NodeState::offline};
        QVERIFY(ui::canChartAzs(rows));

        rows.brokers[{7}] = {.id = 7, .az = api::default_az, .state = api::NodeState::online};
        api::ReadSeries withoutRacks{{"CpuIdle"}};
        ui::applyBrokerView(withoutRacks, ui::BrokerView::azs, rows);
        QCOMPARE(withoutRacks.limit, 5);
        const api::SeriesResponse ofBroker{.timeseries = {{{"CpuIdle", 3}, {1}}}, .more = 29};
        QCOMPARE(ui::chartContent(withoutRacks, ofBroker, rows).caption, u"Lowest 1 of 30"_s);
    }

    void the_cloudwatch_view_uses_minutes_and_the_monitoring_level() {
        MonitoringFixture f(u"dashboards"_s);
        f.boards().open({u"details"_s});
        for (const QString& item : {u"CloudWatch view"_s, u"Pause"_s}) {
            f.press("boardMenu");
            chooseInMonitoringMenu(item);
        }
        support::settle(f);

        QTRY_COMPARE(f.last<api::ReadSeries>().step_s, 60);
        QCOMPARE_GT(f.last<api::ReadSeries>().until_s, 0);
        VERIFY_CONTAINS(f.charts()[2]->content().emptyReason, u"PER_TOPIC_PER_BROKER");
    }

    void an_edited_dashboard_is_saved_and_a_malformed_file_is_rejected() {
        MonitoringFixture f(u"dashboards"_s);
        f.press("addChart");
        QTest::keyClick(support::dialogOver(f.window()), Qt::Key_Return);
        QCOMPARE(ui::customDashboards().at(0).charts.size(), 7U);

        QFile file(f.dir().filePath(u"board.json"_s));
        QVERIFY(file.open(QIODevice::WriteOnly | QIODevice::Unbuffered));
        file.write(R"({"name":"b","charts":[{"metric":7}]})");

        f.boards().importBoard(file.fileName());
        VERIFY_CONTAINS(f.boards().findChildren<ui::Banner*>().last()->message(), u"charts[0].metric");
        QCOMPARE(f.charts().size(), 7U);
    }

    void the_disk_forecast_follows_the_produce_rate_and_retention() {
        MonitoringFixture f(u"brokers"_s);

        const auto warns = [&](const QString& text) {
            return ui::DiskOutlook::of(f.cluster.bridge()).warning().contains(text);
        };

        api::ClusterRow cluster = f.cluster.bridge().cluster();
        cluster.layout->broker_config["log.retention.check.interval.ms"] = "1000";
        f.session().feed().put(cluster);

        api::TopicRow topic = f.cluster.bridge().topics().at({"orders"});
        const auto produceAt = [&](double rate) {
            for (auto [key, partition] : f.cluster.bridge().partitions()) {
                partition.bytes_in_rate = rate;
                f.session().feed().put(partition);
            }
            f.session().feed().put(topic);
            support::settle(f);
            f.clock.advance(std::chrono::seconds(1));
        };

        produceAt(1e8); // Only a flood is forecast without a wait.
        QVERIFY(warns(u"full in"_s));

        topic.retention_bytes = 1000;
        produceAt(1e8);
        QVERIFY(!warns(u"full in"_s));

        topic.retention_bytes = -1;
        produceAt(1e8);
        QVERIFY(warns(u"full in"_s));

        produceAt(0); // A pause between two batches is not the end of the load.
        QVERIFY(warns(u"full in"_s));
    }

    void an_alarm_shows_the_latest_sample_as_its_current_value() {
        MonitoringFixture f(u"alarms"_s);
        // The scripted alarm on disk use has an average of 85 on broker 2 and a latest sample of 170 on
        // broker 3.
        const QString table = QString::fromUtf8(f.find<ui::TableCard>("alarms")->table().csv());
        QVERIFY2(table.simplified().contains(u"170 % · Broker 3"_s), qPrintable(table));
    }

    void a_failing_producer_is_explained_within_two_clicks_of_the_overview_and_recovers() {
        MonitoringFixture f(u"home"_s);
        const auto* health = f.find<ui::Headline>("clusterHealth");
        VERIFY_NOT_CONTAINS(health->sentence(), u"shop");

        f.session().add_topic("restricted", 1, 0);
        TRY_VERIFY_CONTAINS(
            health->sentence(),
            u"Client shop is failing: shop may not write to topic restricted: no ACL allows it");
        QCOMPARE(health->findChild<QLabel*>(u"headlineSentence"_s)->textFormat(), Qt::PlainText);
        QCOMPARE(ui::Health::of(f.cluster.bridge()).summary().applications, api::ApplicationState::failing);

        f.press("canvasNextStep");
        VERIFY_STARTS_WITH(f.find<QLabel>("applicationCause")->text(), u"Cause: shop may not write");

        f.press("showDenied");
        QVERIFY(f.find<QWidget>("denied-requests")->isVisible());

        f.cluster.bridge().submit(api::DeleteTopics{{"restricted"}});
        f.cluster.go(u"home"_s);
        QTRY_VERIFY(!health->sentence().contains(u"shop"));
    }

    void log_segments_clears_the_previous_partition_at_once() {
        MonitoringFixture f(u"xray"_s);
        const QAbstractItemModel* batches = f.find<ui::TableCard>("batches")->table().model();
        QCOMPARE_GT(batches->rowCount(), 0);
        f.window().findChild<ui::LogSegmentsPage*>()->findChild<QSpinBox*>()->setValue(1);
        QCOMPARE(batches->rowCount(), 0);
        QTRY_COMPARE_GT(batches->rowCount(), 0);
    }

    void a_failed_log_search_does_not_show_the_lines_of_the_previous_one() {
        rig::Context context;
        ui::LogsPage page(&*context.cluster);
        page.show();
        const QAbstractItemModel* lines = page.findChild<ui::TableCard*>()->table().model();
        const auto lastTicket = [&] { return context.session->submitted.back().first; };

        context.answer(lastTicket(), api::LogsResponse{{{1, {.text = "started"}}}, 1});
        QCOMPARE(lines->rowCount(), 1);

        page.findChild<QLineEdit*>()->setText(u"fenced"_s);
        context.answer(lastTicket(),
                       api::Failed{kafka::ErrorCode::kafka_storage_error, "The store is locked."});
        QCOMPARE(lines->rowCount(), 0);
    }

    void the_logs_page_has_the_log_of_the_program_with_and_without_a_cluster() {
        const auto log = [](base::log::Level level, const char* text) {
            ui::LogSource::instance().put({1'700'000'000'000, level, "net", "", text});
        };
        log(base::log::Level::info, "first line");
        support::WindowFixture f;
        QVERIFY(QTest::qWaitForWindowActive(&f.window()));
        QTest::keyClick(&f.window(), Qt::Key_L, Qt::ControlModifier | Qt::ShiftModifier);
        ui::DataTable& table = f.find<ui::TableCard>("logs")->table();
        QTRY_COMPARE(table.model()->rowCount(), 1);
        VERIFY_STARTS_WITH(table.model()->index(0, 0).data().toString(), u"2023-11-"_s);
        log(base::log::Level::warn, "second line");
        QTRY_COMPARE(table.model()->rowCount(), 2);
        table.selectAll();
        table.copy();
        VERIFY_ENDS_WITH(QGuiApplication::clipboard()->text().section(u'\n', 0, 0), u"\tfirst line"_s);
        VERIFY_ENDS_WITH(QGuiApplication::clipboard()->text().section(u'\n', 1), u"\tsecond line"_s);
        f.find<QAbstractButton>("logMenu")->click();
        chooseInMonitoringMenu(u"Clear"_s);
        QCOMPARE(table.model()->rowCount(), 0);

        f.openRunning().run(u"log.show"_s);
        QCOMPARE(f.window().navigator().current().page, u"logs"_s);
        const auto pages = f.window().findChildren<ui::LogsPage*>();
        const ui::LogsPage* page = *std::ranges::find_if(pages, &QWidget::isVisible);
        page->findChild<QLineEdit*>()->setText(u"SECOND"_s);
        const QByteArray shown = page->findChild<ui::TableCard*>()->table().csv();
        VERIFY_CONTAINS(shown, "second line");
        VERIFY_NOT_CONTAINS(shown, "first line");
    }

    void the_log_of_the_program_is_bounded_and_can_be_read_in_steps() {
        ui::LogSource source;
        for (int i = 1; i <= 12'000; ++i)
            source.put({i, base::log::Level::info, "net", "", std::to_string(i)});

        const api::LogsResponse all = source.read({.limit = 20'000});
        QCOMPARE(all.events.size(), ui::LogSource::backlog);

        source.put({1, base::log::Level::warn, "raft", "", "last"});
        QCOMPARE(source.read({.after = all.last}).events.size(), 1U);
        QCOMPARE(source.read({.level = base::log::Level::warn}).events.size(), 1U);
        QCOMPARE(source.read({.category = "raft"}).events.size(), 1U);
    }

    void a_firing_alarm_is_listed_first_notifies_and_is_restored_by_undo() {
        MonitoringFixture f(u"alarms"_s);
        const QSignalSpy notifications(&f.window().background(), &ui::Background::notificationNotShown);

        f.session().feed().event(
            api::AlarmChanged{"lag", api::AlarmState::alarm, {"SumOffsetLag", 0, "", "billing"}, 12, true},
            ui::wallMs());
        QCOMPARE(f.select("alarms", 0).key().name(), u"under-min-isr"_s);
        QCOMPARE(notifications.value(0).value(1).toString(), u"Alarm lag: SumOffsetLag (billing) is 12"_s);

        f.press("removeAlarm");
        QCOMPARE(f.find<ui::TableCard>("alarms")->table().csv().count('\n'), 9);

        f.find<ui::TableCard>("alarms")
            ->parent()
            ->parent()
            ->findChild<ui::Banner*>()
            ->findChild<QPushButton*>()
            ->click();
        QCOMPARE(f.last<api::SetAlarm>().alarm.name, "under-min-isr");
    }

    void the_alarm_dialog_submits_unedited_actions_byte_for_byte() {
        MonitoringFixture f(u"alarms"_s);
        const api::Alarm alarm{.name = "foreign",
                               .what = {"SumOffsetLag", api::Dimension::group},
                               .command = "true\nfalse ",
                               .webhook = "http://localhost:1/hook "};

        QDialog* dialog = ui::editAlarm(f.cluster, alarm, &f.window());
        QPushButton* save = rig::button(*dialog, u"Save"_s);
        QVERIFY(save);
        save->click();
        support::settle(f);

        QCOMPARE(f.last<api::SetAlarm>().alarm.command, alarm.command);
        QCOMPARE(f.last<api::SetAlarm>().alarm.webhook, alarm.webhook);
    }

    void a_client_links_to_its_requests_and_a_byte_selects_its_field() {
        MonitoringFixture f(u"groups"_s);
        f.cluster.go(u"groups"_s, {u"client"_s, u"orders-producer"_s});
        f.press("inspectClient");
        QCOMPARE(f.last<api::StartCapture>().scope.client, "orders-producer");

        VERIFY_CONTAINS(f.select("wire", 4).table().csv(), "NOT_ENOUGH_REPLICAS");

        auto* hex = f.window().findChild<ui::HexView*>();
        QVERIFY(hex->find(base::as_bytes("A-90412")));
        emit hex->byteClicked(hex->selection().first);
        QCOMPARE(hex->parent()->findChild<QTreeWidget*>()->currentItem()->text(0), u"records"_s);
        VERIFY_ENDS_WITH(hex->selectedText(), u"18.73}");

        f.press("addRule");
        QTest::keyClick(support::dialogOver(f.window()), Qt::Key_Return);
        QCOMPARE(f.session().commands().back().get<api::AddRule>().rule.topic, "orders");

        f.press("tap");
        QCOMPARE(f.last<api::StartCapture>().for_ms, 0);
    }

    void a_trace_closes_the_inspector_to_show_all_columns() {
        MonitoringFixture f(u"wire"_s);
        f.press("tap");
        const ui::TableCard& list = f.select("wire", 0);
        f.press("followRecords");

        VERIFY_CONTAINS(list.findChild<ui::DataTable*>()->csv(), "leader responds to the producer");
        QVERIFY(!f.find<QWidget>("followRecords")->isVisible());
    }

    void dialogs_drop_responses_write_bad_records_and_clean_topics() {
        MonitoringFixture f(u"topics"_s);

        const auto submit = [&](const QString& action, const QString& choice) {
            f.cluster.run(action);
            auto* dialog = qobject_cast<ui::DialogFrame*>(support::dialogOver(f.window()));
            QVERIFY(dialog);

            for (QComboBox* box : dialog->findChildren<QComboBox*>()) box->setCurrentText(choice);
            dialog->submit();
            QTRY_VERIFY(!QApplication::activeModalWidget());
        };

        submit(u"rule.add"_s, u"Drop the response"_s);
        const api::FaultRule rule = f.session().commands().back().get<api::AddRule>().rule;
        QCOMPARE(rule.close, api::FaultRule::Close::after_handling);
        QCOMPARE(rule.error, kafka::ErrorCode::none);

        submit(u"topic.bad_record"_s, u"Corrupt"_s);
        QCOMPARE(f.session().commands().back().get<api::ProduceRecords>().records.at(0).value,
                 std::vector<base::Byte>(3, 0xFF));

        submit(u"topic.clean"_s, {});
        QCOMPARE(f.session().commands().back().get<api::CleanTopics>().topics.at(0), "orders");
    }

    void a_log_line_links_to_its_point_in_time() {
        MonitoringFixture f(u"logs"_s);
        f.select("logs", 3);
        f.press("showInTimeline");
        QTRY_VERIFY(
            f.window().findChild<ui::TimelinePage*>()->findChild<ui::DataTable*>()->currentIndex().isValid());
    }

    void log_segments_shows_compaction_results_and_reads_the_chosen_segment() {
        MonitoringFixture f(u"xray"_s);
        const QByteArray batches = f.find<ui::TableCard>("batches")->table().csv();
        VERIFY_CONTAINS(batches, "88 compacted away");
        VERIFY_CONTAINS(batches, "COMMIT marker");
        f.select("segments", 1);
        QCOMPARE(f.last<api::ReadLogFiles>().segment, 1400);
        QTest::keyClicks(f.find<QLineEdit>("offset"), u"1399\r"_s);
        QTRY_COMPARE(f.last<api::ReadLogFiles>().segment, 0);
    }

    void a_cluster_of_another_process_is_not_stopped_with_the_window() {
        MonitoringFixture f(u"home"_s);
        api::ClusterRow row = f.cluster.bridge().cluster();
        row.capabilities.served = true;
        f.session().feed().put(row);
        support::settle(f);
        QVERIFY(f.window().close());
        QCOMPARE(f.session().count<api::StopCluster>(), 0);
    }
};

RIPARIUM_TEST(MonitoringPagesTest)
#include "monitoring_pages_test.moc"
