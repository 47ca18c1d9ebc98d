// Grows a real cluster from 3 to 15 brokers and shrinks it back by mouse alone, while a producer with
// acks=all writes to it.

#include "analysis/replica_counts.h"
#include "api/commands/topic_commands.h"
#include "app/sessions.h"
#include "support/test_program.h"
#include "ui/cluster/planner/planned_changes.h"
#include "ui/core/style/theme.h"
#include "ui/shell/main_window.h"
#include "ui/shell/standard_panes.h"

#include <QApplication>
#include <QContextMenuEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QSettings>
#include <QSpinBox>
#include <QTemporaryDir>

using namespace Qt::StringLiterals;

class GrowAndShrinkTest : public QObject {
    Q_OBJECT

    static constexpr int plan_timeout_ms = 240'000;

    QTemporaryDir dir_;
    std::unique_ptr<ui::MainWindow> window_;

    ui::SessionBridge& bridge() { return window_->currentCluster()->bridge(); }

    /// Returns null unless a user could click the widget.
    QWidget* usable(const QString& name) {
        for (QWidget* widget : window_->findChildren<QWidget*>(name))
            if (widget->isVisible() && widget->isEnabled()) return widget;
        return nullptr;
    }

    bool click(const QString& name, Qt::KeyboardModifiers modifiers = {}) {
        if (!QTest::qWaitFor([&] { return usable(name) != nullptr; }, RIPARIUM_WAIT_MS)) return false;

        QTest::mouseClick(usable(name), Qt::LeftButton, modifiers);
        return true;
    }

    bool chooseInMenuOf(const QString& name, const QString& action) {
        QWidget* widget = usable(name);
        const QPoint corner(10, 10);
        QContextMenuEvent rightClick(QContextMenuEvent::Mouse, corner, widget->mapToGlobal(corner));
        QApplication::sendEvent(widget, &rightClick);
        return chooseInOpenMenu(action);
    }

    bool chooseInOpenMenu(const QString& action) {

        auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
        const QList<QAction*> items = menu ? menu->actions() : QList<QAction*>();
        const auto item = std::ranges::find(items, action, &QAction::objectName);
        if (item == items.end()) return false;

        // Qt 6.8 ignores a click in a menu unless the real pointer has moved.
        menu->setActiveAction(*item);
        QTest::keyClick(menu, Qt::Key_Return);
        return true;
    }

    /// Returns the title and the detail that the panel shows at the end.
    QString applyAndWait() {
        if (!click(u"applyChanges"_s) || !click(u"submit"_s)) return u"Apply is disabled"_s;

        const auto isAccepted = [this] { return ui::PlannedChanges::of(bridge()).isEmpty(); };
        if (!QTest::qWaitFor(isAccepted, RIPARIUM_WAIT_MS))
            return window_->findChild<QLabel*>(u"dialogError"_s)->text();

        std::ignore = QTest::qWaitFor([this] { return api::has_ended(bridge().cluster().plan->state); },
                                      plan_timeout_ms);
        return window_->findChild<QLabel*>(u"planState"_s)->text() +
               window_->findChild<QLabel*>(u"planDetail"_s)->text();
    }

    api::LoadGeneratorRow generator(const std::string& name) {
        for (const auto& [key, row] : bridge().applications())
            if (row.name == name) return row;
        return {};
    }

    std::vector<std::int64_t> replicasPerBroker() {
        std::vector<std::int64_t> replicas;
        for (const auto& [id, counts] : api::replica_counts_by_broker(bridge().rows()))
            replicas.push_back(counts.replicas.user);
        return replicas;
    }

private slots:
    void initTestCase() {
        QApplication::setOrganizationName(u"Riparium"_s);
        QApplication::setApplicationName(u"grow-and-shrink-test"_s);
        QSettings::setDefaultFormat(QSettings::IniFormat);
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, dir_.path());
        ui::style::Theme::instance().start(*qApp);

        ui::PaneRegistry registry;
        ui::addStandardPanes(registry);
        window_ = std::make_unique<ui::MainWindow>(app::engineSessions(), std::move(registry));
        window_->resize(1440, 900);
        window_->show();

        window_->newCluster();
        auto* folder = window_->findChild<QLineEdit*>(u"folder"_s);
        folder->setText(dir_.filePath(u"clusters"_s));
        emit folder->textEdited(folder->text());
        QVERIFY(click(u"preset.ha"_s));
        QVERIFY(click(u"createAndStart"_s));
        QTRY_VERIFY(window_->currentCluster()->isRunning());

        bridge().submit(api::CreateTopics{{api::NewTopic{.name = "orders", .partitions = 15}}});
        QTRY_COMPARE(replicasPerBroker(), std::vector<std::int64_t>(3, 15));
        bridge().submit(api::StartLoadGenerators{"writer", api::ProducerPlan{.topic = "orders", .acks = -1}});
        QTRY_COMPARE_GT(generator("writer").acknowledged, 100);
    }

    void cleanupTestCase() { window_.reset(); }

    void no_acknowledged_record_is_lost() {
        QVERIFY(click(u"canvasChange"_s));
        QVERIFY(chooseInOpenMenu(u"broker.addSeveral"_s));
        for (const QString& az : {u"a"_s, u"b"_s, u"c"_s}) {
            QWidget* count = usable(u"newBrokers."_s + az);
            const QPoint upArrow(count->width() - 8, count->height() / 4);
            for (int step = 0; step < 3; ++step) QTest::mouseClick(count, Qt::LeftButton, {}, upArrow);
        }
        QVERIFY(click(u"submit"_s));
        QVERIFY(click(u"thenBalance"_s));
        QCOMPARE(bridge().brokers().size(), 3U);

        QCOMPARE(applyAndWait(), u"Plan completed"_s);
        QTRY_COMPARE(replicasPerBroker(), std::vector<std::int64_t>(15, 3));
        const std::int64_t afterGrowing = generator("writer").acknowledged;
        QTRY_COMPARE_GT(generator("writer").acknowledged, afterGrowing + 100);

        for (int id = 4; id <= 15; ++id) QVERIFY(click(u"broker.%1"_s.arg(id), Qt::ControlModifier));
        QVERIFY(chooseInMenuOf(u"broker.15"_s, u"broker.remove.selected"_s));
        QCOMPARE(applyAndWait(), u"Plan completed"_s);
        QTRY_COMPARE(replicasPerBroker(), std::vector<std::int64_t>(3, 15));

        const std::int64_t sent = generator("writer").sent;
        QTRY_COMPARE_GT(generator("writer").acknowledged, sent);
        bridge().submit(api::ControlLoadGenerator{generator("writer").id, api::LoadGeneratorAction::stop});
        QTRY_COMPARE(generator("writer").state, api::LoadGeneratorState::stopped);
        QCOMPARE(generator("writer").failed, 0);

        // The consumer starts only now, so it reads what the last three brokers still have.
        bridge().submit(
            api::StartLoadGenerators{"reader", api::ConsumerPlan{.group = "audit", .topics = {"orders"}}});

        // After a leader change, librdkafka can repeat a batch under a new epoch (librdkafka#4953).
        QTRY_COMPARE_WITH_TIMEOUT(generator("reader").read - generator("reader").written_twice,
                                  generator("writer").acknowledged, 60'000);
        QCOMPARE(generator("reader").missing, 0);
    }

    void a_layout_that_is_saved_while_stopped_applies_at_the_next_start() {
        ui::ClusterContext& cluster = *window_->currentCluster();
        bridge().submit(api::StopCluster{});
        QTRY_COMPARE_WITH_TIMEOUT(cluster.state(), api::ClusterState::stopped, 60'000);

        cluster.run(u"cluster.editLayout"_s);
        QVERIFY(click(u"azs4"_s));
        QVERIFY(click(u"submit"_s));
        QTRY_VERIFY(!usable(u"editLayoutDialog"_s));

        cluster.start();
        QTRY_VERIFY_WITH_TIMEOUT(cluster.isRunning(), 60'000);
        QTRY_COMPARE(replicasPerBroker(), (std::vector<std::int64_t>{15, 15, 15, 0}));
        QCOMPARE(cluster.layout().azs.size(), 4U);
        QTRY_VERIFY(usable(u"acceptBalance"_s));
    }
};

RIPARIUM_TEST(GrowAndShrinkTest)
#include "grow_and_shrink_test.moc"
