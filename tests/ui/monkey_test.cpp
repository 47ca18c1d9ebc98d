// Checks that no input crashes the window. It triggers every action and button, and then sends random input
// while rows change and clusters close. Most useful with the asan preset. RIPARIUM_SEED repeats a run, and
// RIPARIUM_ACTS sets the number of actions.

#include "support/changing_cluster.h"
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

/// Set in the child process's environment to enable the planted bug.
constexpr auto planted_bug_env_var = "RIPARIUM_PLANTED";

quint64 chooseRandomSeed() {
    const QByteArray given = qgetenv("RIPARIUM_SEED");
    return given.isEmpty() ? std::random_device()() : given.toULongLong();
}

/// Reproduces an old bug: the change is signalled after the first of two cells is added.
void addHalfBuiltRowBug(QWidget* window) {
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

void registerPlantedBug(ui::PaneRegistry& registry) {
    if (!qEnvironmentVariableIsSet(planted_bug_env_var)) return;
    ui::ActionInfo action;
    action.id = u"planted"_s;
    action.title = u"Planted"_s;
    action.run = [](ui::ClusterContext*, QWidget* window) { addHalfBuiltRowBug(window); };
    registry.add(std::move(action));
}

} // namespace

class MonkeyTest : public QObject {
    Q_OBJECT

    QTemporaryDir dir_;
    quint64 seed_ = 0;
    support::UrlHandlerStub urlHandler_;

    /// Closes everything that a click opened.
    void settle(support::ChangingCluster& cluster, support::Monkey& monkey) {
        QCoreApplication::processEvents();
        monkey.closeAll(cluster.window());
    }
    void pressEach(support::ChangingCluster& cluster, support::Monkey& monkey,
                   const std::function<QWidget*()>& show) {
        for (int i = 0;; ++i) {
            QWidget* shown = show();
            if (!shown) return;
            const auto buttons = support::Monkey::buttons(*shown);
            if (i >= buttons.size()) return settle(cluster, monkey);

            // A tool button's menu blocks in a nested event loop until it is closed.
            QTimer away;
            connect(&away, &QTimer::timeout, &away, [&] { monkey.closeAll(cluster.window()); });
            away.start(150);
            monkey.press(buttons[i]);
            away.stop();

            settle(cluster, monkey);
        }
    }

private slots:
    void initTestCase() {
        seed_ = chooseRandomSeed();
        qInfo("RIPARIUM_SEED=%llu", seed_);
        // The folder with the action log is kept after a crash and removed on success.
        qInfo("what is done is written to %s", qPrintable(dir_.filePath(u"actions.log"_s)));
        qputenv("HOME", dir_.path().toUtf8());
        QGuiApplication::setQuitOnLastWindowClosed(false); // Another window is opened later.
        QVERIFY(QDir::setCurrent(dir_.path()));
    }
    void no_action_or_dialog_button_crashes() {
        support::Monkey monkey(seed_, dir_.path(), dir_.filePath(u"actions.log"_s));
        support::ChangingCluster cluster(monkey);
        cluster.ready();

        int dialogs = 0;
        for (const QString& id : cluster.actions()) {
            settle(cluster, monkey);
            bool opened = false;
            pressEach(cluster, monkey, [&]() -> QWidget* {
                cluster.ready();
                if (!cluster.run(id)) return nullptr;

                QCoreApplication::processEvents();
                QWidget* front = monkey.front();
                // The buttons of a file dialog can rename and delete files.
                if (qobject_cast<QFileDialog*>(front)) return nullptr;
                opened = opened || (front && front != &cluster.window());
                return front == &cluster.window() ? nullptr : front;
            });

            dialogs += opened ? 1 : 0;
        }

        QCOMPARE_GE(dialogs, 20);
    }
    void no_page_or_dock_button_crashes() {
        support::Monkey monkey(seed_, dir_.path(), dir_.filePath(u"actions.log"_s));
        support::ChangingCluster cluster(monkey);

        for (const ui::PaneArea area : {ui::PaneArea::page, ui::PaneArea::child_page}) {
            for (const ui::PaneInfo* pane : cluster.window().registry().panes(area)) {
                pressEach(cluster, monkey, [&]() -> QWidget* {
                    ui::ClusterContext& of = cluster.ready();
                    const QString topic = QString::fromStdString(of.bridge().topics().begin()->first.name);
                    of.go(pane->id, pane->id == "topic"_L1 ? QStringList{topic} : QStringList());
                    QCoreApplication::processEvents();
                    return &cluster.window();
                });
            }
        }
    }
    void random_input_on_a_changing_cluster() {
        support::Monkey monkey(seed_, dir_.path(), dir_.filePath(u"actions.log"_s));
        support::ChangingCluster cluster(monkey, registerPlantedBug);
        cluster.ready();

        const bool planted = qEnvironmentVariableIsSet(planted_bug_env_var);
        const int acts = qEnvironmentVariableIntValue("RIPARIUM_ACTS");
        int left = acts > 0 ? acts : 1'000;

        monkey.act([&] {
            if (monkey.chance(planted ? 80 : 30)) cluster.turn();
            if (monkey.chance(planted ? 25 : 3) && !QApplication::activePopupWidget()) {
                const QStringList all = cluster.actions();
                cluster.run(planted ? u"planted"_s : all[monkey.randomBelow(static_cast<int>(all.size()))]);
            }
            return --left > 0;
        });

        monkey.closeAll(cluster.window());
    }
    void the_monkey_finds_a_deliberately_injected_crash() {
        QProcess child;
        QProcessEnvironment with = QProcessEnvironment::systemEnvironment();
        with.insert(QString::fromLatin1(planted_bug_env_var), u"1"_s);
        with.insert(u"RIPARIUM_ACTS"_s, u"20000"_s);
        with.insert(u"RIPARIUM_SEED"_s, QString::number(seed_));
        with.insert(u"QTEST_DISABLE_STACK_DUMP"_s, u"1"_s); // A gdb stack dump is too slow.

        child.setProcessEnvironment(with);
        child.setProcessChannelMode(QProcess::MergedChannels);

        child.start(QCoreApplication::applicationFilePath(),
                    {u"monkey"_s, u"random_input_on_a_changing_cluster"_s});
        QVERIFY(child.waitForFinished(120'000));
        const QByteArray output = child.readAll();
        QVERIFY2(child.exitStatus() == QProcess::CrashExit || child.exitCode() != 0, output.right(2'000));
    }
};

RIPARIUM_TEST(MonkeyTest)
#include "monkey_test.moc"
