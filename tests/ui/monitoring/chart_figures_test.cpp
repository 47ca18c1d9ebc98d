// The figures of the charts, computed from known samples in a real series store.
#include "services/monitoring/series_store.h"
#include "support/scenes.h"
#include "support/test_program.h"
#include "support/window_fixture.h"
#include "ui/monitoring/dashboards/boards.h"
#include "ui/monitoring/dashboards/chart_grid.h"
#include "ui/monitoring/dashboards/dashboards_page.h"

using namespace Qt::StringLiterals;

namespace {

struct StoredChartRig {
    /// Stores the points of each second from 0 to `seconds`.
    void record(int seconds, const std::function<std::vector<api::Point>(int)>& pointsAt) {
        for (int second = 0; second <= seconds; ++second) store.add(now = start + second, pointsAt(second));
    }

    /// Returns the large figure and the lines.
    std::pair<QString, ui::TimeChart::Content> show(const metrics::Chart& chart, int span = 300) {
        api::ReadSeries request{chart.what, now, span, ui::chartStep(span), chart.statistic};
        ui::applyBrokerView(request, ui::BrokerView::azs, rows);

        const api::SeriesResponse current = store.read(ui::currentValueRequest(request), now);
        return {ui::currentValueText(request, current, rows).simplified(),
                ui::chartContent(request, store.read(request, now), rows, &current)};
    }

    static constexpr std::int64_t start = 1'700'006'400; // At midnight.
    std::int64_t now = start;
    monitoring::Database database{std::filesystem::path()};
    monitoring::SeriesStore store{database, {}};
    api::RowStore rows;
};

std::vector<std::string> chartedMetrics(const std::vector<metrics::Chart>& charts) {
    std::vector<std::string> names;
    for (const metrics::Chart& chart : charts) names.push_back(chart.what.metric);
    return names;
}

} // namespace

class ChartFiguresTest : public QObject {
    Q_OBJECT
private slots:
    void a_line_ends_at_the_large_figure_and_keeps_its_peak() {
        StoredChartRig rig;
        rig.record(628, [](int second) -> std::vector<api::Point> {
            return {{{"UnderReplicatedPartitions", 1}, second == 622 || second == 626 ? 55.0 : 8.0}};
        });

        for (const int span : {300, 3600}) {
            const auto [figure, content] =
                rig.show({{}, {"UnderReplicatedPartitions", {}}, api::Statistic::maximum}, span);
            const std::vector<double>& values = content.timeseries.at(0).values;

            QCOMPARE(figure, u"8"_s);
            QCOMPARE(values.back(), 8);
            QCOMPARE(values.end()[-2], 55);
            QCOMPARE(content.currentTime.value(), rig.now);
        }
    }

    void a_latency_is_its_recent_peak_in_the_figure_and_in_the_line() {
        StoredChartRig rig;
        rig.record(103, [](int second) -> std::vector<api::Point> {
            return {{{"ProduceTotalTimeMsP99", 1}, second == 101 ? 5500.0 : 851.0}};
        });

        const auto [figure, content] = rig.show({{}, {"ProduceTotalTimeMsP99", {}}, api::Statistic::maximum});
        QCOMPARE(figure, u"5.5 s"_s);
        QCOMPARE(content.timeseries.at(0).values.back(), 5500);
    }

    void a_burst_in_a_step_that_has_just_begun_is_no_spike() {
        StoredChartRig rig;
        rig.record(100, [](int second) -> std::vector<api::Point> {
            return {{{"MessagesInPerSec", 1}, second % 5 == 0 ? 500.0 : 0.0}};
        });

        const auto [figure, content] = rig.show({{}, {"MessagesInPerSec"}});
        QCOMPARE(figure, u"100/s"_s);
        QCOMPARE(content.timeseries.at(0).values.back(), 100);
    }

    void the_dashboard_ends_its_lines_at_their_figures() {
        support::WindowFixture f;
        ui::ClusterContext& cluster = f.openRunning();
        f.session().add_topic("orders", 3, 900);
        support::settle(f);
        cluster.go(u"dashboards"_s);

        const ui::TimeChart* latency = f.window().findChild<ui::ChartGrid*>()->shownCharts().at(2);
        QTRY_VERIFY(!latency->content().timeseries.empty());
        QCOMPARE(latency->value(), latency->readout().rows.at(0).value);
    }

    void a_duration_has_real_units_on_its_axis() {
        const auto text = [](double seconds) { return ui::metricText(metrics::Unit::seconds, seconds); };
        QCOMPARE(text(2220).simplified(), u"37 min"_s);
        QCOMPARE(ui::metricText(metrics::Unit::milliseconds, 90'000).simplified(), u"1 min 30 s"_s);
        VERIFY_STARTS_WITH(text(1e300).simplified(), u"11574074 d");

        const std::pair<double, QString> cases[] = {{5.5, u"3 s, 6 s"_s},
                                                    {100, u"1 min, 2 min"_s},
                                                    {2500, u"30 min, 1 h"_s},
                                                    {200'000, u"2 d, 4 d"_s}};
        for (const auto& [highest, labels] : cases) {
            ui::TimeChart chart(u"Time"_s, {.text = text, .unitSeconds = 1});
            chart.setContent({.timeseries = {{u"All"_s, 0, {highest, highest}}}});
            QCOMPARE(QString(text(chart.axisTop() / 2) + u", "_s + text(chart.axisTop())).simplified(),
                     labels);
        }
    }

    void an_added_broker_does_not_make_a_chart_incomplete() {
        StoredChartRig rig;
        for (const int id : {1, 2, 3}) rig.rows.brokers[{id}] = {.id = id, .az = id == 2 ? "b" : "a"};
        rig.record(100, [](int second) {
            std::vector<api::Point> points{{{"BytesOutPerSec", 1}, 10}, {{"BytesOutPerSec", 2}, 10}};
            if (second > 60) points.push_back({{"BytesOutPerSec", 3}, 10});
            return points;
        });
        VERIFY_EMPTY(rig.show({{}, {"BytesOutPerSec"}}).second.caption);

        rig.store.add(++rig.now, {{{"BytesOutPerSec", 1}, 10}, {{"BytesOutPerSec", 2}, 10}});
        VERIFY_STARTS_WITH(rig.show({{}, {"BytesOutPerSec"}}).second.caption, u"Incomplete");
    }

    void the_lag_falls_with_the_backlog_while_partitions_get_their_first_commit() {
        StoredChartRig rig;
        rig.record(100, [](int second) -> std::vector<api::Point> {
            const int committedPartitions = 1 + second / 20;
            return {{{.metric = "GroupLag", .group = "billing"}, 6000.0 - second},
                    {{"SumOffsetLag", 0, "orders", "billing"}, 1000.0 * committedPartitions - second}};
        });

        for (const auto dashboard : {ui::standardDashboard, ui::polledDashboard}) {
            for (const QString& kind : {u"cluster"_s, u"details"_s, u"group"_s}) {
                const std::vector<metrics::Chart> charts = dashboard(kind, u"billing"_s).charts;
                const auto lag = std::ranges::find(charts, "Consumer lag", &metrics::Chart::title);
                QCOMPARE_NE(lag, charts.end());

                const auto [figure, content] = rig.show(*lag, 60);
                QCOMPARE(figure, ui::metricText(metrics::Unit::count, 5900).simplified());
                QVERIFY(std::ranges::is_sorted(content.timeseries.at(0).values, std::greater()));
            }
        }
    }

    void the_lag_of_all_groups_is_a_lower_bound_while_one_is_unknown() {
        StoredChartRig rig;
        rig.record(10, [](int) -> std::vector<api::Point> {
            return {{{.metric = "GroupLag", .group = "billing"}, 0}};
        });
        const metrics::Chart chart{{}, {"GroupLag", api::Dimension::group}};

        rig.rows.groups[{"billing"}] = {"billing", "Stable", 1, {{"orders", 0, 90}}};
        QCOMPARE(rig.show(chart).first, u"0"_s);

        rig.rows.groups[{"audit"}] = {"audit", "Stable", 1, {{"orders", 0, 90}}};
        QCOMPARE(rig.show(chart).first, u"≥ 0"_s);
    }

    void the_time_to_catch_up_is_that_of_one_whole_group() {
        for (const auto dashboard : {ui::standardDashboard, ui::polledDashboard}) {
            for (const QString& kind : {u"cluster"_s, u"details"_s, u"topic"_s, u"group"_s}) {
                for (const metrics::Chart& chart : dashboard(kind, u"billing"_s).charts) {
                    QVERIFY(!chart.what.metric.starts_with("Estimated"));
                    if (chart.what.metric != "GroupCatchUpTime") continue;

                    QCOMPARE(ui::hasCurrentValue(chart.what), kind == "group"_L1);
                    QCOMPARE(chart.what.by == api::Dimension::group, kind != "group"_L1);
                }
            }
        }
    }

    void a_share_group_has_its_own_dashboard() {
        support::WindowFixture f;
        ui::ClusterContext& cluster = f.openRunning();
        api::GroupRow group{"workers", "Stable", 1};
        group.type = "share";
        f.session().feed().put(group);
        support::settle(f);

        cluster.go(u"dashboards"_s, {u"group"_s, u"workers"_s});
        QCOMPARE(chartedMetrics(f.window().findChild<ui::ChartGrid*>()->definitions()).at(0),
                 "ShareRecordsInFlight");
    }

    void saved_layouts_and_dashboards_may_name_charts_that_are_no_longer_built_in() {
        const support::WindowFixture f;
        const std::vector<metrics::Chart> saved{{{}, {"EstimatedMaxTimeLag", {}}},
                                                {{}, {"KafkaDataLogsDiskUsed", {}}}};

        ui::saveBuiltInLayout(u"older"_s, saved);
        metrics::Dashboard board = ui::standardDashboard(u"cluster"_s, {});
        ui::restoreBuiltInLayout(u"older"_s, board);
        QCOMPARE(board.charts.size(), 6U);
        QCOMPARE(board.charts[0].what.metric, "KafkaDataLogsDiskUsed");

        const std::vector<metrics::Chart> ofGroup = ui::standardDashboard(u"group"_s, u"billing"_s).charts;
        ui::saveDashboard({"a", saved});
        ui::saveDashboard({"b", ofGroup});
        QCOMPARE(chartedMetrics(ui::customDashboards().at(0).charts), chartedMetrics(saved));
        QCOMPARE(chartedMetrics(ui::customDashboards().at(1).charts), chartedMetrics(ofGroup));
    }
};

RIPARIUM_TEST(ChartFiguresTest)
#include "chart_figures_test.moc"
