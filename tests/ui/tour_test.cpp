// Performs the README's window tour on a real cluster, and checks what it claims. If RIPARIUM_TOUR_FRAMES
// names a folder, it goes slowly enough to watch, and saves the frames of the README's animation there.

#include "analysis/progress.h"
#include "app/sessions.h"
#include "support/test_program.h"
#include "ui/cluster/canvas/az_canvas.h"
#include "ui/cluster/replay/replay_axis.h"
#include "ui/core/bridge/health.h"
#include "ui/core/bridge/replay.h"
#include "ui/core/help/guide_window.h"
#include "ui/core/style/language.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/table_card.h"
#include "ui/shell/main_window.h"
#include "ui/shell/snapshots_dialog.h"
#include "ui/shell/standard_panes.h"
#include "ui/topics/records/fields/fields_panel.h"

#include <QApplication>
#include <QContextMenuEvent>
#include <QLineEdit>
#include <QListView>
#include <QMenu>
#include <QPainter>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace {

/// It is shorter than the minute for which librdkafka waits for an isolated leader by default.
constexpr int tour_timeout_ms = 45'000;
constexpr int tour_partitions = 6, broker_of_az_b = 2;

QStringList readTourSteps() {
    QFile readme(QStringLiteral(RIPARIUM_TEST_DATA "/../../README.md"));
    if (!readme.open(QIODevice::ReadOnly)) return {};

    const QString tour = QString::fromUtf8(readme.readAll()).section(u"In the window:\n\n"_s, 1);
    return tour.section(u"\n\n"_s, 0, 0).split(u'\n');
}

/// Saves four pictures a second of a window with its dialogs and menus, if `folder` is not empty.
class TourRecorder {
public:
    TourRecorder(QWidget& window, const QString& folder) : window_(window), folder_(folder) {
        timer_.callOnTimeout(&window, [this] { saveFrame(); });
        if (!folder.isEmpty()) timer_.start(250);
    }

    /// Gives the viewer time to read.
    void hold(int frames = 6) {
        const int end = frame_ + frames;
        if (timer_.isActive()) QTRY_COMPARE_GE_WITH_TIMEOUT(frame_, end, tour_timeout_ms);
    }

private:
    void saveFrame() {
        QImage frame = window_.grab().toImage();
        QPainter painter(&frame);

        for (QWidget* other : QApplication::topLevelWidgets()) {
            if (other == &window_ || !other->isVisible()) continue;

            QRect area(window_.mapFromGlobal(other->pos()), other->size());
            if (other->windowType() != Qt::Popup) area.moveCenter(frame.rect().center());
            painter.fillRect(area.adjusted(-1, -1, 1, 1), Qt::gray);
            painter.drawPixmap(area, other->grab());
        }
        frame.save(folder_ + QString::asprintf("/%03d.bmp", frame_++));
    }

    QWidget& window_;
    QString folder_;
    QTimer timer_;
    int frame_ = 0;
};

} // namespace

class TourTest : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() {
        for (const char* variable : {"HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_STATE_HOME"})
            qputenv(variable, home_.path().toLocal8Bit());
        QApplication::setOrganizationName(u"Riparium"_s);
        ui::style::Theme::instance().start(*qApp);
        ui::style::applyLanguage(QLocale(u"en_US"_s));

        ui::PaneRegistry panes;
        ui::addStandardPanes(panes);
        window_.emplace(app::engineSessions(), std::move(panes));
        window_->resize(1280, 800);
        window_->show();
        recorder_.emplace(*window_, qEnvironmentVariable("RIPARIUM_TOUR_FRAMES"));
    }

    void each_step_does_what_the_readme_says() {
        const std::pair<const char*, void (TourTest::*)()> steps[] = {
            {"1. Click **New cluster…**, choose **High availability** and click **Create and start**.",
             &TourTest::createCluster},
            {"2. Click **Load sample**. It creates the topic `orders` and starts a producer and a consumer.",
             &TourTest::loadSample},
            {"3. Choose **Cluster → Take snapshot**, and click **Close**.", &TourTest::takeSnapshot},
            {"4. Right-click AZ b and choose **Cut off**. Its broker is fenced, the leaders move, and writes "
             "continue.",
             &TourTest::cutOffAz},
            {"5. Press Ctrl+Shift+R to undo the fault, and watch the replicas catch up.",
             &TourTest::undoFault},
            {"6. Drag the time axis under the canvas to [replay the "
             "failover](resources/guide/faults.md#replay-a-failover).",
             &TourTest::replayFailover},
            {"7. Press Ctrl+K to find any page, action or topic, such as `orders`. Its fields are listed "
             "beside its records. F1 explains each page.",
             &TourTest::findAndGetHelp},
            {"8. Choose **Cluster → Snapshots…**, click **Restore…** and confirm. The cluster is back at "
             "step 3.",
             &TourTest::restoreSnapshot}};

        QStringList written = readTourSteps();
        QCOMPARE(written.size(), std::ssize(steps));

        for (const auto& [text, perform] : steps) {
            QCOMPARE(written.takeFirst(), QString::fromUtf8(text));
            (this->*perform)();
            if (QTest::currentTestFailed()) return;
            recorder_->hold();
        }
    }

private:
    void createCluster() {
        for (const QString& label : {u"New cluster…"_s, u"High availability"_s, u"Create and start"_s}) {
            recorder_->hold(4);
            click(label);
        }

        QTRY_VERIFY_WITH_TIMEOUT(window_->currentCluster(), tour_timeout_ms);
        expectHealthy();
        QCOMPARE(rows().azs.size(), 3U);
    }

    void loadSample() {
        click(u"Load sample"_s);
        QTRY_COMPARE_WITH_TIMEOUT(countPartitions(rows(), isInSync), tour_partitions, tour_timeout_ms);

        expectTraffic();
        expectHealthy();
        QTRY_COMPARE(routesTo(broker_of_az_b), 2);
    }

    void takeSnapshot() {
        openClusterMenu();
        chooseFromMenu(u"Take snapshot"_s);
        QTRY_VERIFY_WITH_TIMEOUT(findButton(u"Restore…"_s), tour_timeout_ms);
        recorder_->hold(4);
        click(u"Close"_s);
    }

    void cutOffAz() {
        QCOMPARE_GT(countPartitions(rows(), isLedInAzB), 0);
        auto* az = window_->findChild<QWidget*>(u"az.b"_s);
        QVERIFY(az);
        const QPoint title(30, 12);
        QCOMPARE(window_->childAt(az->mapTo(&*window_, title)), az);

        QContextMenuEvent rightClick(QContextMenuEvent::Mouse, title, az->mapToGlobal(title));
        QApplication::sendEvent(az, &rightClick);
        chooseFromMenu(u"Cut off"_s);

        QTRY_COMPARE_WITH_TIMEOUT(rows().brokers.at({broker_of_az_b}).state, api::NodeState::fenced,
                                  tour_timeout_ms);
        QTRY_COMPARE_WITH_TIMEOUT(countPartitions(rows(), isLedInAzB), 0, tour_timeout_ms);
        QTRY_COMPARE_WITH_TIMEOUT(countPartitions(rows(), isInSync), 0, tour_timeout_ms);
        expectTraffic();

        QTRY_COMPARE(routesTo(broker_of_az_b), 0);
        QTRY_COMPARE(routesTo(1), 2);
        const ui::BrokerCard* card = window_->findChild<ui::AzCanvas*>()->card(broker_of_az_b);
        const auto isBehind = [](const ui::CanvasReplica& it) { return it.log && it.log->behind > 0; };
        QTRY_COMPARE(std::ranges::count_if(card->broker().replicas, isBehind), tour_partitions);
    }

    void undoFault() {
        press(Qt::Key_R, Qt::ControlModifier | Qt::ShiftModifier);
        QTRY_COMPARE_WITH_TIMEOUT(countPartitions(rows(), isInSync), tour_partitions, tour_timeout_ms);
        expectHealthy();

        // The consumer has caught up, apart from the 5 s between its commits.
        const auto lag = [this] {
            return api::lag_of(rows(), rows().groups.at({"sample-billing"}).offsets)
                .records()
                .value_or(INT64_MAX);
        };
        QTRY_COMPARE_LT_WITH_TIMEOUT(lag(), 150, tour_timeout_ms);
    }

    void replayFailover() {
        auto* axis = window_->findChild<ui::ReplayAxis*>();
        QVERIFY(axis);
        const ui::Replay& replay = ui::Replay::of(window_->currentCluster()->bridge());

        QPoint pointer(axis->width() - 1, axis->height() / 2);
        const auto dragBackUntilInSync = [&](int partitions) {
            while (pointer.x() > 0 && countPartitions(replay.rows(), isInSync) != partitions) {
                pointer.rx() -= 1;
                QTest::mouseMove(axis, pointer);
                if (pointer.x() % 12 == 0) recorder_->hold(1);
            }
        };

        QTest::mousePress(axis, Qt::LeftButton, {}, pointer);
        dragBackUntilInSync(0);
        QCOMPARE(countPartitions(replay.rows(), isLedInAzB), 0);

        dragBackUntilInSync(tour_partitions);
        QTest::mouseRelease(axis, Qt::LeftButton, {}, pointer);
        QVERIFY(!replay.isLive());
        QCOMPARE_GT(countPartitions(replay.rows(), isLedInAzB), 0);
    }

    void findAndGetHelp() {
        findAndRun(u"Security"_s);
        QCOMPARE(window_->navigator().current().page, u"security"_s);

        findAndRun(u"Create topic"_s);
        QTRY_VERIFY(QApplication::activeModalWidget());
        QTest::keyClick(QApplication::activeModalWidget(), Qt::Key_Escape);

        findAndRun(u"orders"_s);
        QCOMPARE(window_->navigator().current().path.value(0), u"orders"_s);
        const auto* fields = window_->findChild<ui::FieldsPanel*>()->findChild<QListView*>();
        QTRY_COMPARE_GT_WITH_TIMEOUT(fields->model()->rowCount(), 4, tour_timeout_ms);
        QVERIFY(fields->isVisible());
        recorder_->hold(10);

        press(Qt::Key_F1);
        auto* guide = window_->findChild<ui::GuideWindow*>();
        QVERIFY(guide);
        VERIFY_ENDS_WITH(guide->current().file, u"records.md"_s);
        recorder_->hold(3);
        guide->close();
    }

    void restoreSnapshot() {
        const auto recordCount = [this] {
            const auto topic = rows().topics.find({"orders"});
            return topic == rows().topics.end() ? INT64_MAX : topic->second.records;
        };
        const std::int64_t before = recordCount();

        openClusterMenu();
        chooseFromMenu(u"Snapshots…"_s);
        for (const QString& label : {u"Restore…"_s, u"Restore"_s}) {
            recorder_->hold(4);
            click(label);
        }

        const auto* snapshots = window_->findChild<ui::SnapshotsDialog*>()->findChild<ui::TableCard*>();
        QTRY_COMPARE_WITH_TIMEOUT(snapshots->count(), 2, tour_timeout_ms);
        QTRY_COMPARE_LT_WITH_TIMEOUT(recordCount(), before, tour_timeout_ms);
        expectHealthy();
    }

    // ---- The reader's input

    /// Finds only a button that is in view without scrolling.
    QPushButton* findButton(const QString& label) const {
        for (QPushButton* button : window_->findChildren<QPushButton*>()) {
            if (button->text() == label && button->isEnabled() && !button->visibleRegion().isEmpty())
                return button;
        }
        return nullptr;
    }

    void click(const QString& label) {
        QTRY_VERIFY2_WITH_TIMEOUT(findButton(label), qPrintable(label), tour_timeout_ms);
        QPushButton* button = findButton(label);
        activate(button->window());
        QTest::mouseClick(button->window()->windowHandle(), Qt::LeftButton, {},
                          button->mapTo(button->window(), button->rect().center()));
    }

    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) {
        activate(&*window_);
        QTest::keyClick(&*window_, key, modifiers);
    }

    static void activate(QWidget* window) {
        QApplication::processEvents();
        window->activateWindow();
        QTRY_COMPARE_WITH_TIMEOUT(QApplication::activeWindow(), window, tour_timeout_ms);
    }

    void openClusterMenu() {
        activate(&*window_);
        window_->findChild<QMenu*>(u"menu.cluster"_s)->popup(window_->mapToGlobal(QPoint(170, 28)));
    }

    void chooseFromMenu(const QString& label) {
        auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
        QVERIFY(menu);
        for (QAction* action : menu->actions())
            if (action->text() == label) menu->setActiveAction(action);
        QVERIFY(menu->activeAction());

        recorder_->hold();
        QTest::keyClick(menu, Qt::Key_Return);
    }

    void findAndRun(const QString& text) {
        press(Qt::Key_K, Qt::ControlModifier);
        QVERIFY(QApplication::activePopupWidget());

        QWidget* field = QApplication::activePopupWidget()->focusWidget();
        QTest::keyClicks(field, text);
        recorder_->hold(4);
        QTest::keyClick(field, Qt::Key_Return);
    }

    // ---- The README's claims

    const api::RowStore& rows() const { return window_->currentCluster()->bridge().rows(); }
    static bool isInSync(const api::PartitionRow& row) { return row.isr.size() == 3; }
    static bool isLedInAzB(const api::PartitionRow& row) { return row.leader == broker_of_az_b; }

    static int countPartitions(const api::RowStore& store,
                               const std::function<bool(const api::PartitionRow&)>& matches) {
        const auto counts = [&](const auto& it) { return it.first.topic == "orders" && matches(it.second); };
        return static_cast<int>(std::ranges::count_if(store.partitions, counts));
    }

    std::ptrdiff_t routesTo(int broker) const {
        return std::ranges::count(window_->findChild<ui::AzCanvas*>()->routes().routes(), broker,
                                  &ui::RouteLayer::Route::broker);
    }

    void expectHealthy() {
        const ui::Health& health = ui::Health::of(window_->currentCluster()->bridge());
        QTRY_COMPARE_WITH_TIMEOUT(health.summary().verdict, api::Verdict::healthy, tour_timeout_ms);
    }

    /// Waits until the consumer has read new records from every partition.
    void expectTraffic() {
        constexpr int margin = 25; // More than the rows can be behind.
        const auto before = rows().partitions;

        const auto hasAdvanced = [&](const api::PartitionRow& row) {
            for (const auto& [key, generator] : rows().load_generators) {
                const auto read = std::ranges::find(generator.partitions, row.key.partition,
                                                    &api::AssignedPartition::partition);
                if (read != generator.partitions.end())
                    return read->position > before.at(row.key).log_end_offset + margin;
            }
            return false;
        };
        QTRY_COMPARE_WITH_TIMEOUT(countPartitions(rows(), hasAdvanced), tour_partitions, tour_timeout_ms);
    }

    QTemporaryDir home_;
    std::optional<ui::MainWindow> window_;
    std::optional<TourRecorder> recorder_;
};

RIPARIUM_TEST(TourTest)
#include "tour_test.moc"
