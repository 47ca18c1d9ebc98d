// The Dashboards and Logs pages of an external cluster, over a scripted session.
#include "metrics/external_metrics.h"
#include "support/scenes.h"
#include "support/test_program.h"
#include "support/window_fixture.h"
#include "ui/monitoring/dashboards/boards.h"
#include "ui/monitoring/dashboards/chart_grid.h"
#include "ui/monitoring/dashboards/dashboards_page.h"

#include <QAbstractButton>
#include <QAction>
#include <QApplication>

using namespace Qt::StringLiterals;

namespace {

/// The scripted session has no topics, so every series is empty.
struct ExternalMonitoringFixture : support::WindowFixture {
    explicit ExternalMonitoringFixture(const QString& page) {
        api::ClusterRow row = cluster.bridge().cluster();
        row.capabilities.local_cluster = false;
        auto& data = row.external.emplace().data;
        data[api::DataKind::prometheus].availability = api::Availability::unsupported;
        data[api::DataKind::groups] = {api::Availability::not_authorized, "GROUP_AUTHORIZATION_FAILED", 0, 0};
        session().feed().put(row);
        support::settle(*this);

        cluster.go(page);
        support::settle(*this);
    }
    QString emptyReasonOf(const QString& title) {
        for (const ui::TimeChart* chart :
             window().findChild<ui::DashboardsPage*>()->findChild<ui::ChartSet*>()->charts())
            if (chart->title() == title) return chart->content().emptyReason;
        return {};
    }

    ui::ClusterContext& cluster = openRunning();
};

} // namespace

class ExternalMonitoringTest : public QObject {
    Q_OBJECT
private slots:
    void an_empty_chart_says_why_its_metric_is_missing() {
        ExternalMonitoringFixture f(u"dashboards"_s);
        TRY_VERIFY_CONTAINS(f.emptyReasonOf(u"Consumer lag"_s), u"GROUP_AUTHORIZATION_FAILED"_s);
        QTRY_COMPARE(f.emptyReasonOf(u"Records in"_s), u"No data in this time range."_s);

        ui::saveDashboard({"mine", {{"Bytes out", {"BytesOutPerSec"}}}});
        f.cluster.go(u"dashboards"_s, {u"own:mine"_s});
        TRY_VERIFY_CONTAINS(f.emptyReasonOf(u"Bytes out"_s), u"Needs the brokers' Prometheus port"_s);
    }
    void without_prometheus_no_built_in_chart_needs_it() {
        ExternalMonitoringFixture f(u"dashboards"_s);
        QVERIFY(f.find<QLabel>("prometheusNote")->isVisible());

        for (const QString& board : {u"cluster"_s, u"details"_s}) {
            f.cluster.go(u"dashboards"_s, {board});
            const auto charts = f.window().findChild<ui::ChartGrid*>()->definitions();
            QCOMPARE_GE(charts.size(), 6U);
            for (const metrics::Chart& chart : charts)
                QVERIFY2(metrics::is_polled(chart.what.metric), chart.title.c_str());
        }
    }

    void log_delivery_is_disabled_with_the_reason() {
        ExternalMonitoringFixture f(u"logs"_s);
        f.find<QAbstractButton>("logMenu")->click();
        const QAction* delivery = QApplication::activePopupWidget()->actions().constLast();
        QVERIFY(!delivery->isEnabled());
        VERIFY_CONTAINS(delivery->toolTip(), u"on the cluster itself"_s);
    }
};

RIPARIUM_TEST(ExternalMonitoringTest)
#include "external_monitoring_test.moc"
