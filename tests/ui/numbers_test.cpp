// Compares the figures in the window with what the clients of the reference cluster have measured. By default
// the cluster runs without the services that need a download. RIPARIUM_FULL_REFERENCE=1 includes them.

#include "analysis/progress.h"
#include "api/commands/fault_commands.h"
#include "support/reference_window.h"
#include "support/test_program.h"
#include "ui/applications/data_flow/flow_view.h"
#include "ui/core/bridge/clock.h"
#include "ui/core/style/format.h"
#include "ui/core/widgets/choice.h"
#include "ui/core/widgets/time_chart.h"

#include <QElapsedTimer>
#include <QRegularExpression>
#include <QSettings>
#include <QTableView>
#include <cmath>
#include <deque>

using namespace Qt::StringLiterals;

class NumbersTest : public QObject {
    Q_OBJECT

    static constexpr int long_wait_ms = 180'000;
    const QString orders_ = u"commerce.orders.order-placed.v2"_s,
                  payments_ = u"commerce.payments.payment-authorized.v1"_s,
                  slowGroup_ = u"warehouse-picking-scheduler"_s;
    const QStringList groups_{slowGroup_, u"invoice-generator"_s, u"fraud-scoring"_s};
    const bool isFull_ = qEnvironmentVariableIsSet("RIPARIUM_FULL_REFERENCE");
    std::optional<support::ReferenceWindow> reference_;
    QJsonObject counts_; ///< By client ID.

    qint64 count(const QString& client, const char* what) const {
        return counts_.value(client).toObject().value(QLatin1StringView(what)).toInteger();
    }
    QString topicOf(const QString& client) const {
        return counts_.value(client).toObject().value("topic"_L1).toString();
    }
    qint64 acknowledged(const QString& topic) const {
        qint64 sum = 0;
        for (const QString& client : counts_.keys())
            if (topicOf(client) == topic) sum += count(client, "acknowledged");
        return sum;
    }
    qint64 lagOf(const QString& group) const {
        return acknowledged(topicOf(group)) - count(group, "consumed");
    }

    /// The digits of a column of the visible table that has it, by the first cell of each row.
    QMultiMap<QString, qint64> column(const QString& header) {
        QMultiMap<QString, qint64> numbers;
        for (const QTableView* table : reference_->window().pageArea()->findChildren<QTableView*>()) {
            const QAbstractItemModel* model = table->model();
            for (int at = 0; table->isVisible() && at < model->columnCount(); ++at) {
                if (model->headerData(at, Qt::Horizontal) != header) continue;
                for (int row = 0; row < model->rowCount(); ++row) {
                    QString digits = model->index(row, at).data().toString();
                    digits.removeIf([](QChar it) { return !it.isDigit(); });
                    numbers.insert(model->index(row, 0).data().toString(),
                                   digits.isEmpty() ? -1 : digits.toLongLong());
                }
            }
        }

        return numbers;
    }
    qint64 cell(const QString& row, const QString& header) { return column(header).value(row, -1); }
    /// Cells without a number count as 0.
    qint64 total(const QString& header) {
        qint64 sum = 0;
        for (const qint64 value : column(header)) sum += std::max<qint64>(0, value);
        return sum;
    }

    /// The data flow graph's edge between a topic and the node of this name.
    ui::FlowEdge edge(const QString& name, const QString& topic) {
        const ui::FlowGraph& graph = reference_->window().findChild<ui::FlowView*>()->graph();
        for (const auto& [key, found] : graph.edges) {
            if (const QSet ends{graph.find(key.first)->name, graph.find(key.second)->name};
                ends == QSet{name, topic})
                return found;
        }
        return {};
    }

    /// The group's values in the visible chart of consumer lag from this second on, without gaps.
    std::vector<double> chartedLag(const QString& group, qint64 sinceSeconds) {
        std::vector<double> values;
        for (const ui::TimeChart* chart : reference_->window().findChildren<ui::TimeChart*>()) {
            if (!chart->isVisible() || chart->title() != "Consumer lag"_L1) continue;
            const ui::TimeChart::Content& content = chart->content();
            for (const ui::TimeChart::TimeSeries& series : content.timeseries) {
                for (qint64 time = content.from; const double value : series.values) {
                    if (series.name == group && time >= sinceSeconds && !std::isnan(value))
                        values.push_back(value);
                    time += content.step;
                }
            }
        }

        return values;
    }

    bool runsCtl(const QStringList& arguments) {
        const QString account =
            ui::qt(reference_->cluster().bridge().cluster().data_dir).section(u'/', 0, -3);
        QProcess ctl;
        ctl.setProcessChannelMode(QProcess::ForwardedErrorChannel);
        ctl.start(qEnvironmentVariable("RIPARIUM_BIN") + u"/ripariumctl"_s,
                  arguments + QStringList{u"--account"_s, account});
        return QTest::qWaitFor([&] { return ctl.state() == QProcess::NotRunning; }, long_wait_ms) &&
               ctl.exitCode() == 0;
    }

private slots:
    void initTestCase() {
        reference_.emplace(isFull_);
        QSettings().setValue("dashboards/span"_L1, 60); // One value for each second.
    }
    void cleanupTestCase() { reference_.reset(); }

    void data_flow_shows_the_rates_that_the_clients_count() {
        constexpr int window_ms = 15'000;
        reference_->commandClients("resume");
        reference_->cluster().go(u"groups"_s, {u"graph"_s});
        reference_->window().findChild<ui::Choice*>(u"flowWindow"_s)->choose(window_ms / 1000);

        QElapsedTimer clock;
        clock.start();
        std::deque<std::pair<qint64, QJsonObject>> past;

        // Both sides measure the same interval, so a slow machine only delays the moment at which they agree.
        const auto mismatches = [&] {
            counts_ = reference_->commandClients("counts");
            past.emplace_back(clock.elapsed(), counts_);
            while (past.size() > 1 && past[1].first <= clock.elapsed() - window_ms) past.pop_front();

            const auto ms = static_cast<double>(past.back().first - past.front().first);
            if (ms < window_ms) return u"The window has not passed yet."_s;

            QString text;
            for (const QString& client : counts_.keys()) {
                const auto what = groups_.contains(client) ? "consumed"_L1 : "acknowledged"_L1;
                const double before = past.front().second.value(client).toObject().value(what).toDouble();
                const double counted = (static_cast<double>(count(client, what.data())) - before) * 1000 / ms;
                const double shown = edge(client, topicOf(client)).recordsRate.value_or(0);
                if (std::abs(shown - counted) > 0.1 * counted)
                    text += u"%1 shows %2/s, but counted %3/s. "_s.arg(client).arg(shown).arg(counted);
            }

            return text;
        };

        // QTRY_COMPARE evaluates its argument once more after a match, which would measure another interval.
        QString last = mismatches();
        QTRY_COMPARE_WITH_TIMEOUT(last.isEmpty() ? last : last = mismatches(), QString(), long_wait_ms);
    }

    void a_failing_function_has_failed_records_and_no_progress() {
        const QString name = u"always-fails"_s;
        QVERIFY(runsCtl({u"aws"_s, u"function"_s, u"create"_s, name, u"--command"_s, u"exit 1"_s}));
        QVERIFY(runsCtl({u"aws"_s, u"mapping"_s, u"create"_s, name, orders_, u"--cluster"_s,
                         reference_->cluster().name(), u"--batch-size"_s, u"1"_s, u"--from-beginning"_s}));

        reference_->cluster().go(u"pipelines"_s);
        QTRY_COMPARE_WITH_TIMEOUT(cell(name, u"Failed"_s), 1, long_wait_ms);
        QCOMPARE(cell(name, u"Delivered"_s), 0);

        reference_->cluster().go(u"groups"_s, {u"graph"_s});
        QTRY_COMPARE_WITH_TIMEOUT(edge(name, orders_).recordsRate.value_or(-1), 0.0, long_wait_ms);
    }

    void topics_count_the_acknowledged_records() {
        counts_ = reference_->commandClients("pause");
        reference_->cluster().go(u"topics"_s);
        for (const QString& topic : {orders_, payments_, topicOf(u"legacy-ledger-exporter"_s)})
            QTRY_COMPARE(cell(topic, u"Offsets"_s), acknowledged(topic));
        QCOMPARE(cell(orders_, u"Partitions"_s), 6);
    }

    void every_page_shows_the_lag_that_the_clients_count() {
        counts_ = reference_->commandClients("pause");
        QCOMPARE_GT(lagOf(slowGroup_), 0);

        for (const QString& group : groups_) {
            reference_->cluster().go(u"groups"_s);
            QTRY_COMPARE(cell(group, u"Lag"_s), lagOf(group));

            reference_->cluster().go(u"group"_s, {group, u"partitions"_s});
            QTRY_COMPARE(total(u"Committed"_s), count(group, "consumed"));
            QTRY_COMPARE(total(u"End"_s), acknowledged(topicOf(group)));
            QTRY_COMPARE(total(u"Lag"_s), lagOf(group));

            reference_->cluster().go(u"groups"_s, {u"graph"_s});
            QTRY_COMPARE(edge(group, topicOf(group)).lag.value_or(-1), lagOf(group));

            reference_->cluster().go(u"dashboards"_s, {u"details"_s});
            const auto isCharted = [&] {
                const auto values = chartedLag(group, 0);
                return !values.empty() && std::llround(values.back()) == lagOf(group);
            };
            if (group == slowGroup_) QTRY_VERIFY(isCharted());
        }
    }

    void services_count_the_records_that_were_produced() {
        counts_ = reference_->commandClients("pause");
        reference_->cluster().go(u"pipelines"_s);
        QTRY_COMPARE_WITH_TIMEOUT(cell(u"notify-customer"_s, u"Delivered"_s), acknowledged(payments_),
                                  long_wait_ms);
        QTRY_COMPARE(cell(u"notify-customer"_s, u"Lag"_s), 0);

        if (!isFull_) return;
        reference_->cluster().go(u"connectors"_s);
        QTRY_COMPARE(cell(u"orders-to-data-warehouse"_s, u"Lag"_s), acknowledged(orders_));
        QTRY_COMPARE_WITH_TIMEOUT(cell(u"payments-to-audit-file"_s, u"Lag"_s), 0, long_wait_ms);
    }

    void lag_and_records_stay_the_same_during_a_rolling_restart() {
        counts_ = reference_->commandClients("pause");
        ui::SessionBridge& bridge = reference_->cluster().bridge();
        const auto figures = [&] {
            const auto group = bridge.groups().find({slowGroup_.toStdString()});
            const auto lag = group == bridge.groups().end()
                                 ? std::nullopt
                                 : api::lag_of(bridge.rows(), group->second.offsets).records();
            return u"lag %1 of %2"_s.arg(lag.value_or(-1))
                .arg(bridge.topics().at({orders_.toStdString()}).records);
        };
        const QString expected = u"lag %1 of %2"_s.arg(lagOf(slowGroup_)).arg(acknowledged(orders_));
        QTRY_COMPARE(figures(), expected);
        reference_->cluster().go(u"dashboards"_s, {u"details"_s});
        const qint64 start = ui::wallMs() / 1000 + 1;
        QTRY_VERIFY(!chartedLag(slowGroup_, start).empty());

        QObject watcher;
        QSet<QString> seen;
        const auto note = [&] { seen << figures(); };
        connect(&bridge, &ui::SessionBridge::partitionsChanged, &watcher, note);
        connect(&bridge, &ui::SessionBridge::groupsChanged, &watcher, note);
        std::optional<bool> succeeded;
        bridge.submit(api::StartMaintenance{}, &watcher,
                      [&](const api::ResponseBody& response) { succeeded = !response.is<api::Failed>(); });
        QVERIFY(QTest::qWaitFor([&] { return succeeded.has_value(); }, long_wait_ms));
        QVERIFY(*succeeded);
        QCOMPARE(QStringList(seen.values()).join(u", "_s), expected);
        const qint64 end = ui::wallMs() / 1000;
        QTRY_VERIFY(!chartedLag(slowGroup_, end).empty());
        for (const double value : chartedLag(slowGroup_, start))
            QCOMPARE(std::llround(value), lagOf(slowGroup_));
    }
};

RIPARIUM_TEST(NumbersTest)
#include "numbers_test.moc"
