// The window never goes down, whatever is pressed: every action, every button of every dialog and page, and
// then hands without a mind, while rows appear and vanish and clusters are closed under the dialogs that show
// them. Worth most with the sanitizers (preset asan). RIPARIUM_SEED draws the same again, RIPARIUM_ACTS says
// how much.

#include "support/restless_cluster.h"
#include "support/test_program.h"

#include <QAbstractButton>
#include <QDialog>
#include <QFileDialog>
#include <QProcess>
#include <QPushButton>
#include <QTableWidget>
#include <QTimer>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace {

/// In the environment of this program's own child: the fault is put into the window.
constexpr auto planting = "RIPARIUM_PLANTED";

quint64 drawSeed() {
    const QByteArray given = qgetenv("RIPARIUM_SEED");
    return given.isEmpty() ? std::random_device()() : given.toULongLong();
}

/// As a pair of cells was once added: the change is told when the first is there and the second is not.
void plantHalfBuilt(QWidget* window) {
    auto* dialog = new QDialog(window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    auto* table = new QTableWidget(0, 2, dialog);
    auto* add = new QPushButton(u"+"_s, dialog);
    auto* column = new QVBoxLayout(dialog);
    column->addWidget(add);
    column->addWidget(table);
    QObject::connect(add, &QPushButton::clicked, table, [table] {
        table->insertRow(0);
        table->setItem(0, 0, new QTableWidgetItem(u"key"_s));
        table->setItem(0, 1, new QTableWidgetItem(u"value"_s));
    });
    QObject::connect(table, &QTableWidget::itemChanged, table, [table] {
        if (table->item(0, 1)->text().isEmpty()) table->setToolTip(u"no value"_s);
    });
    dialog->open();
}

void plant(ui::PaneRegistry& registry) {
    if (!qEnvironmentVariableIsSet(planting)) return;
    ui::ActionInfo action;
    action.id = u"planted"_s;
    action.title = u"Planted"_s;
    action.run = [](ui::ClusterContext*, QWidget* window) { plantHalfBuilt(window); };
    registry.add(std::move(action));
}

} // namespace

class NeverDownTest : public QObject {
    Q_OBJECT

    QTemporaryDir dir_;
    quint64 seed_ = 0;
    support::NoDesktop desktop_;

    /// Everything that one press opened is put away again.
    void settle(support::RestlessCluster& cluster, support::Hands& hands) {
        QCoreApplication::processEvents();
        hands.closeAll(cluster.window());
    }
    void pressEach(support::RestlessCluster& cluster, support::Hands& hands,
                   const std::function<QWidget*()>& show) {
        for (int i = 0;; ++i) {
            QWidget* shown = show();
            if (!shown) return;
            const auto buttons = support::Hands::buttons(*shown);
            if (i >= buttons.size()) return settle(cluster, hands);
            // The menu of a tool button waits in a loop of its own, which ends with it.
            QTimer away;
            connect(&away, &QTimer::timeout, &away, [&] { hands.closeAll(cluster.window()); });
            away.start(150);
            hands.press(buttons[i]);
            away.stop();
            settle(cluster, hands);
        }
    }

private slots:
    void initTestCase() {
        seed_ = drawSeed();
        qInfo("RIPARIUM_SEED=%llu", seed_);
        // A crash leaves the folder with the diary; a good end takes it away.
        qInfo("what is done is written to %s", qPrintable(dir_.filePath(u"diary"_s)));
        qputenv("HOME", dir_.path().toUtf8());
        QGuiApplication::setQuitOnLastWindowClosed(false); // another is opened
        QVERIFY(QDir::setCurrent(dir_.path()));
    }
    void every_action_and_every_button_of_what_it_opens() {
        support::Hands hands(seed_, dir_.path(), dir_.filePath(u"diary"_s));
        support::RestlessCluster cluster(hands);
        cluster.ready();
        int dialogs = 0;
        for (const QString& id : cluster.actions()) {
            settle(cluster, hands);
            bool opened = false;
            pressEach(cluster, hands, [&]() -> QWidget* {
                cluster.ready();
                if (!cluster.run(id)) return nullptr;
                QCoreApplication::processEvents();
                QWidget* front = hands.front();
                // The buttons of a file dialog rename and delete.
                if (qobject_cast<QFileDialog*>(front)) return nullptr;
                opened = opened || (front && front != &cluster.window());
                return front == &cluster.window() ? nullptr : front;
            });
            dialogs += opened ? 1 : 0;
        }
        QVERIFY2(dialogs >= 20, qPrintable(QString::number(dialogs)));
    }
    void every_button_of_every_page_and_dock() {
        support::Hands hands(seed_, dir_.path(), dir_.filePath(u"diary"_s));
        support::RestlessCluster cluster(hands);
        for (const ui::PaneArea area : {ui::PaneArea::page, ui::PaneArea::child_page})
            for (const ui::PaneInfo* pane : cluster.window().registry().panes(area))
                pressEach(cluster, hands, [&]() -> QWidget* {
                    ui::ClusterContext& of = cluster.ready();
                    const QString topic = QString::fromStdString(of.bridge().topics().begin()->first.name);
                    of.go(pane->id, pane->id == "topic"_L1 ? QStringList{topic} : QStringList());
                    QCoreApplication::processEvents();
                    return &cluster.window();
                });
    }
    void hands_without_a_mind_over_a_cluster_that_changes() {
        support::Hands hands(seed_, dir_.path(), dir_.filePath(u"diary"_s));
        support::RestlessCluster cluster(hands, plant);
        cluster.ready();
        const bool planted = qEnvironmentVariableIsSet(planting);
        const int acts = qEnvironmentVariableIntValue("RIPARIUM_ACTS");
        int left = acts > 0 ? acts : 1'000;
        hands.act([&] {
            if (hands.chance(planted ? 80 : 30)) cluster.turn();
            if (hands.chance(planted ? 25 : 3) && !QApplication::activePopupWidget()) {
                const QStringList all = cluster.actions();
                cluster.run(planted ? u"planted"_s : all[hands.upTo(static_cast<int>(all.size()))]);
            }
            return --left > 0;
        });
        hands.closeAll(cluster.window());
    }
    void a_planted_crash_is_found() {
        QProcess child;
        QProcessEnvironment with = QProcessEnvironment::systemEnvironment();
        with.insert(QString::fromLatin1(planting), u"1"_s);
        with.insert(u"RIPARIUM_ACTS"_s, u"20000"_s);
        with.insert(u"RIPARIUM_SEED"_s, QString::number(seed_));
        with.insert(u"QTEST_DISABLE_STACK_DUMP"_s, u"1"_s); // gdb needs most of the time limit for it.
        child.setProcessEnvironment(with);
        child.setProcessChannelMode(QProcess::MergedChannels);
        child.start(QCoreApplication::applicationFilePath(),
                    {u"never_down"_s, u"hands_without_a_mind_over_a_cluster_that_changes"_s});
        QVERIFY(child.waitForFinished(120'000));
        const QByteArray said = child.readAll();
        QVERIFY2(child.exitStatus() == QProcess::CrashExit || child.exitCode() != 0, said.right(2'000));
    }
};

RIPARIUM_TEST(NeverDownTest)
#include "never_down_test.moc"
