// The Scenarios page and the labs, with the real engine and the real ripariumctl.

#include "api/commands/fault_commands.h"
#include "api/commands/topic_commands.h"
#include "api/commands/wire_commands.h"
#include "app/sessions.h"
#include "io/http/client.h"
#include "support/accessibility.h"
#include "support/test_program.h"
#include "ui/core/panes/dialog_frame.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/style/language.h"
#include "ui/core/style/theme.h"
#include "ui/learn/labs/lab_dock.h"
#include "ui/learn/scenarios/card_parts.h"
#include "ui/learn/scenarios/ctl_process.h"
#include "ui/shell/main_window.h"
#include "ui/shell/standard_panes.h"

#include <QApplication>
#include <QClipboard>
#include <QComboBox>
#include <QFileDialog>
#include <QLabel>
#include <QProcess>
#include <QPushButton>
#include <QSettings>
#include <QTemporaryDir>
#include <sys/wait.h>

using namespace Qt::StringLiterals;

namespace {

const QByteArray small_lab =
    "version: 1\nname: small\npreset: single\n"
    "lab:\n  title: Small lab\n  summary: Two topics.\n  minutes: 1\n"
    "  questions: [{question: Last, choices: [Right, Wrong], answer: 1, explanation: Quiz reason}]\n"
    "steps:\n"
    "  - {title: First, text: Intro, task: Create one, hint: A clue, page: topics,\n"
    "     predict: {question: Guess, choices: [Wrong, Right], answer: 2, explanation: The reason},\n"
    "     check: [{run: topic describe one}], solution: [{run: topic create one}],\n"
    "     measure: [{label: Sum, shell: expr 4000 + 242}]}\n"
    "  - {title: Second, text: Intro, task: Create two, hint: A clue, page: no-such-page,\n"
    "     check: [{run: topic describe two}], solution: [{run: topic create two}]}\n";

} // namespace

class ScenariosAndLabsTest : public QObject {
    Q_OBJECT

    QTemporaryDir dir_;
    std::unique_ptr<ui::MainWindow> window_;

    static bool eventually(const std::function<bool()>& holds) { return QTest::qWaitFor(holds, 60'000); }
    static ui::PaneRegistry panes() {
        ui::PaneRegistry registry;
        ui::addStandardPanes(registry);
        return registry;
    }
    static QString shell(const QString& command) {
        QProcess process;
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.start(u"sh"_s, {u"-c"_s, command});
        process.waitForFinished(180'000);
        return QString::fromUtf8(process.readAll());
    }
    QString write(const QString& name, const QByteArray& content) {
        return ui::saveFile(dir_.filePath(name), content).isEmpty() ? dir_.filePath(name) : QString();
    }
    bool shows(const char* wanted) {
        QString all;
        const bool found = eventually([&] {
            all.clear();
            for (const QWidget* it : window_->findChildren<QWidget*>()) {
                if (it->isVisible())
                    all += it->property("text").toString() + it->property("plainText").toString();
            }
            return all.contains(QString::fromUtf8(wanted));
        });

        if (!found) qWarning() << all;
        return found;
    }
    /// Waits for the button, and presses it by keyboard.
    bool press(const char* name) {
        QPushButton* button = nullptr;
        const bool found = eventually([&] {
            button = window_->findChild<QPushButton*>(QString::fromUtf8(name));
            return button && button->isVisible() && button->isEnabled();
        });
        if (found) QTest::keyClick(button, Qt::Key_Space);
        return found;
    }
    bool submit(api::Command command) {
        std::optional<bool> ok;
        QObject context;
        window_->currentCluster()->bridge().submit(
            std::move(command), &context,
            [&](const api::ResponseBody& it) { ok = !it.get_if<api::Failed>(); });
        return eventually([&] { return ok.has_value(); }) && *ok;
    }
    /// Starts a cluster with the topic orders, and chooses that and the scenario on the page.
    bool openScenario(const QString& name, const QByteArray& steps) {
        ui::ClusterContext* cluster =
            window_->openDocument(write(name + u".riparium"_s, "version: 1\nname: shop\npreset: ha\n"), true);
        const api::CreateTopics create{{api::NewTopic{"orders", 3, 3, {}}}};
        if (!cluster || !eventually([&] { return cluster->isRunning(); }) || !submit(create) ||
            !eventually([&] { return cluster->bridge().topics().contains({"orders"}); }))
            return false;

        cluster->go(u"scenarios"_s,
                    {write(name + u".yaml"_s,
                           "version: 1\nload: [{produce: orders}, {consume: orders}]\nsteps: " + steps)});
        window_->findChild<QComboBox*>(u"input-topic"_s)->setCurrentText(u"orders"_s);
        return true;
    }
    QString verdict() { return window_->findChild<QLabel*>(u"scenarioVerdict"_s)->text(); }
    bool hasReport() {
        const auto* open = window_->findChild<QPushButton*>(u"openReport"_s);
        return eventually([&] { return open->isVisible(); }) && QFile::exists(open->toolTip());
    }
    bool startLab(const QString& file) {
        window_->navigator().go({window_->navigator().current().cluster, u"labs"_s, {file}});
        return press("startLab") && press("approveFile") && shows("Guess") &&
               eventually([&] { return window_->navigator().current().page == "topics"_L1; });
    }
    static void verifyThatOnlyTheOwnerCalls(const QString& dataDir) {
        const auto succeeds = [](const std::string& url, http::Authority authority) {
            const auto response = http::fetch(
                {.method = "POST",
                 .url = url,
                 .headers = {{"x-riparium-service", "riparium"}, {"x-riparium-operation", "GetAccount"}},
                 .body = "{}",
                 .authority = authority});
            return response && response->status == 200;
        };

        const std::string url = shell(u"cat %1/aws/owner-url"_s.arg(dataDir)).toStdString();
        QVERIFY(succeeds(url, http::Authority::owner));
        QVERIFY(!succeeds(url, http::Authority::proxy));
        QVERIFY(!succeeds(url.substr(0, url.size() - 1) + '0', http::Authority::owner));
    }
    void rebuildWindow() {
        window_ = std::make_unique<ui::MainWindow>(*window_, panes());
        window_->show();
    }

private slots:
    void initTestCase() {
        qputenv("PATH", QApplication::applicationDirPath().toUtf8() + "/../bin:" + qgetenv("PATH"));
        for (const char* name : {"XDG_STATE_HOME", "XDG_CACHE_HOME", "TMPDIR"})
            qputenv(name, dir_.path().toUtf8());
        QApplication::setOrganizationName(u"Riparium"_s);
        QSettings::setDefaultFormat(QSettings::IniFormat);
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, dir_.path());
        ui::style::Theme::instance().start(*qApp);
    }
    void init() {
        QSettings().clear();
        ui::style::applyLanguage(QLocale(QLocale::English));
        window_ = std::make_unique<ui::MainWindow>(app::engineSessions(), panes());
        window_->show();
    }
    /// Each ripariumctl must end after its window. Its QProcess is deleted only then.
    void cleanup() {
        window_.reset();
        siginfo_t child{};
        QVERIFY(
            eventually([&] { return ::waitid(P_ALL, 0, &child, WEXITED | WNOHANG | WNOWAIT | __WALL) < 0; }));
    }

    void a_file_runs_only_after_approval_and_shows_its_failed_check() {
        QVERIFY(openScenario(u"failing"_s,
                             "[{shell: touch ran}]\nchecks: {commands: [{name: Totals, shell: exit 7}]}"));
        QVERIFY(press("runScenario"));
        QVERIFY(shows("touch ran"));
        QVERIFY(!QFile::exists(dir_.filePath(u"ran"_s)));

        QVERIFY(press("approveFile"));
        QVERIFY(shows("Failed: Totals"));
        QVERIFY(shows("code 7"));
        QVERIFY(hasReport());
        QVERIFY(QFile::exists(dir_.filePath(u"ran"_s)));
        QCOMPARE(verdict(), u"Failed"_s);
        QCOMPARE(support::inaccessibleControls(*window_), QStringList());

        write(u"failing.yaml"_s, "version: 1\nsteps: [{wait: soon}]");
        QVERIFY(press("runScenarioAgain"));
        QVERIFY(press("runScenario"));
        QVERIFY(shows("failing.yaml:2"));
    }

    void a_run_from_welcome_shows_its_temporary_cluster_and_forgets_it() {
        QVERIFY(press("welcomeScenarios"));
        window_->navigator().go(
            u"scenarios"_s,
            {write(u"own.yaml"_s, "version: 1\nname: own\npreset: single\nsteps: [{shell: sleep 100}]")});
        QVERIFY(press("runScenario"));
        QVERIFY(press("approveFile"));

        QVERIFY(eventually([&] { return window_->navigator().current().page == "home"_L1; }));
        const QString folder = window_->currentCluster()->dataDir();

        QVERIFY(press("stopScenario"));
        QVERIFY(press("closeScenario"));
        VERIFY_EMPTY(window_->openClusters().clusters());
        VERIFY_EMPTY(window_->openClusters().recent().all());
        QVERIFY(!QFile::exists(folder));
    }

    void a_run_survives_a_language_change_and_stop_heals_its_faults() {
        QVERIFY(openScenario(u"long"_s, "[{run: fault disk slow 1}, {wait: 10min}]"));
        QVERIFY(press("runScenario"));
        QVERIFY(press("approveFile"));
        QVERIFY(shows("Step 2 of 2"));

        rebuildWindow();
        QTRY_COMPARE(window_->currentCluster()->bridge().faults().size(), 1U);

        QVERIFY(press("stopScenario"));
        QVERIFY(hasReport());
        QCOMPARE(verdict(), u"Stopped"_s);
        QTRY_VERIFY(window_->currentCluster()->bridge().faults().empty());

        QVERIFY(press("runScenarioAgain"));
        window_->currentCluster()->run(u"scenario.save"_s);
        QVERIFY(shows("No fault was injected"));
    }

    void saved_faults_run_on_a_temporary_cluster() {
        QVERIFY(openScenario(u"manual"_s, "[]"));

        const auto& faults = window_->currentCluster()->bridge().faults();
        QVERIFY(submit(
            api::SetLink{api::outside, "a", {.latency_ms = 2, .loss = 0.001, .bandwidth = 9'000'000}}));
        QVERIFY(submit(
            api::AddRule{{.topic = "orders", .close = api::FaultRule::Close::after_handling, .amount = 3}}));
        QTRY_COMPARE(faults.size(), 3U);
        const api::FaultKey rule = faults.rbegin()->first;

        QVERIFY(submit(api::FreezeNode{{.id = 2}}));
        const auto& partitions = window_->currentCluster()->bridge().partitions();
        QVERIFY(eventually([&] { return partitions.begin()->second.isr.size() == 2; }));

        QVERIFY(submit(api::LiftFault{rule}));
        QTRY_VERIFY(!faults.contains(rule));

        window_->currentCluster()->run(u"scenario.save"_s);
        const QString file = dir_.filePath(u"saved.yaml"_s);
        emit window_->findChild<QFileDialog*>()->fileSelected(file);
        QVERIFY(shows("saved.yaml"));

        const QString output = shell(u"ripariumctl cluster validate %1 && ripariumctl scenario run %1 --yes "
                                     u"--allow-no-comparison --report %1.report"_s.arg(file));
        for (const auto part : {"drop_response"_L1, "node-frozen"_L1, "heal:"_L1})
            VERIFY_CONTAINS(shell(u"cat "_s + file), part);
        VERIFY_CONTAINS(output, "Result: passed"_L1);
    }

    void the_aws_pages_use_the_account_of_the_lab() {
        QVERIFY(
            startLab(write(u"iam.yaml"_s, QByteArray(small_lab).replace("lab:\n", "lab:\n  aws: true\n"))));
        ui::ClusterContext& cluster = *window_->currentCluster();

        std::optional<QString> outcome;
        const auto note = [&outcome](const QString& text) { outcome = text; };
        cluster.account().adopt(cluster.document(), cluster.dataDir(), &cluster, note, note);
        QVERIFY(eventually([&] { return outcome.has_value(); }));

        QVERIFY(press("labTerminal"));
        QCOMPARE(*outcome,
                 shell(QApplication::clipboard()->text() + u" && echo $MSK_CLUSTER_ARN"_s).trimmed());
        QVERIFY(!window_->openClusters().account().isOpen());
        verifyThatOnlyTheOwnerCalls(cluster.dataDir());

        window_->navigator().go({QString(), u"labs"_s, {}});
        cluster.run(u"cluster.new_msk"_s);
        QVERIFY(shows("temporary AWS account of small"));
        QVERIFY(!window_->openClusters().account().isOpen());
    }

    void a_missing_plugin_is_offered_before_its_lab_starts() {
        const QString file =
            write(u"plugin.yaml"_s,
                  QByteArray(small_lab).replace("lab:\n", "lab:\n  plugins: [debezium-postgres]\n"));
        window_->navigator().go({QString(), u"labs"_s, {file}});
        QVERIFY(press("startLab"));
        QVERIFY(press("approveFile"));

        QVERIFY(shows("Install debezium-postgres?"));
        VERIFY_CONTAINS(window_->findChild<QLabel*>(u"pluginLicence"_s)->text(), "Apache"_L1);
        VERIFY_EMPTY(ui::labProcessOf(*window_).entries());
    }

    void a_lab_is_left_resumed_and_finished() {
        const QString file = write(u"lab.yaml"_s, small_lab);
        QVERIFY(press("welcomeLabs"));
        QVERIFY(startLab(file));
        QCOMPARE(support::inaccessibleControls(*window_), QStringList());

        QVERIFY(press("labChoice"));
        QVERIFY(press("labHint"));
        QVERIFY(shows("A clue"));

        rebuildWindow();
        QVERIFY(shows("Your answer: Wrong"));

        QVERIFY(press("labTerminal"));
        shell(QApplication::clipboard()->text() + u" && ripariumctl topic create one"_s);
        QVERIFY(shows("4242"));
        QVERIFY(shows("You chose another answer"));
        QVERIFY(shows("The reason"));

        QVERIFY(press("labLeave"));
        VERIFY_EMPTY(window_->openClusters().clusters());
        QVERIFY(eventually([&] { return !ui::labProcessOf(*window_).isRunning(); }));

        window_->navigator().go({QString(), u"labs"_s, {file}});
        QVERIFY(shows("Steps done: 1 of 2"));
        QVERIFY(press("startLab"));
        QVERIFY(shows("Create two"));

        QVERIFY(press("labShow"));
        QVERIFY(shows("ripariumctl topic create two"));

        QVERIFY(press("labNext"));
        QVERIFY(press("labChoice"));
        QVERIFY(shows("You were right"));

        QVERIFY(press("labNext"));
        QVERIFY(shows("Correct answers: 1 of 1"));
        QVERIFY(shows("Finished, 1 of 1 correct"));
        VERIFY_EMPTY(window_->openClusters().clusters());
    }

    void leaving_a_lab_returns_to_the_cluster_that_was_shown() {
        const auto open = [&](const QString& name) {
            const QByteArray text = "version: 1\npreset: single\nname: " + name.toUtf8();
            return window_->openDocument(write(name + u".riparium"_s, text), false);
        };
        ui::ClusterContext* own = open(u"own"_s);
        QVERIFY(open(u"other"_s));
        own->go(u"home"_s);

        QVERIFY(startLab(write(u"visit.yaml"_s, small_lab)));
        QVERIFY(press("labLeave"));
        QCOMPARE(window_->currentCluster(), own);
    }

    void a_dialog_leaves_the_task_readable() {
        window_->setGeometry(0, 0, 1100, 700);
        QVERIFY(startLab(write(u"dialog.yaml"_s, small_lab)));

        ui::DialogFrame dialog(u"Create topic"_s, {}, window_.get());
        dialog.resize(1000, 300);
        dialog.show();

        QCOMPARE_LT(dialog.geometry().right(), ui::labDockOf(*window_)->mapToGlobal(QPoint()).x());
    }

    void a_lab_can_be_left_while_its_card_is_resized() {
        QVERIFY(startLab(write(u"resized.yaml"_s, small_lab)));

        const QPointer<QWidget> card = ui::labDockOf(*window_);
        QWindow* handle = window_->windowHandle();
        const QPoint separator = card->mapTo(window_.get(), QPoint(-1, 200));
        const int width = card->width();

        QTest::mousePress(handle, Qt::LeftButton, {}, separator);
        QTest::mouseMove(handle, separator + QPoint(5, 0));
        QVERIFY(eventually([&] { return card->width() != width; }));

        QVERIFY(press("labLeave"));
        QVERIFY(eventually([&] { return !card; }));

        QTest::mouseMove(handle, separator - QPoint(40, 0));
        QTest::mouseRelease(handle, Qt::LeftButton, {}, separator - QPoint(40, 0));
        QVERIFY(eventually([&] { return window_->centralWidget()->width() == window_->width(); }));
    }

    void a_lab_ends_with_the_window_and_is_not_remembered() {
        window_->restoreSession();
        QVERIFY(startLab(write(u"closed.yaml"_s, small_lab)));
        const QString folder = window_->currentCluster()->dataDir();
        VERIFY_EMPTY(window_->openClusters().recent().all());
        QVERIFY(window_->close());
        window_.reset();
        QCOMPARE(QSettings().value("session/open"_L1).toStringList(), QStringList());
        QVERIFY(eventually([&] { return !QFile::exists(folder); }));
    }

    void a_selected_command_is_copied_exactly() {
        const QString command = u"produce orders --key a\nls -l"_s;
        QTextEdit* view = ui::makeCardCode(command, window_.get());
        view->selectAll();
        view->copy();
        QCOMPARE(QApplication::clipboard()->text(), command);
    }

    void lab_markdown_has_no_html_images_or_links() {
        const QTextEdit* view =
            ui::makeCardMarkdown(u"**a** ![b](/etc/secret) [c](file:secret) <img src=x>"_s, window_.get());
        QCOMPARE(view->toPlainText().simplified(), u"a c <img src=x>"_s);
        VERIFY_NOT_CONTAINS(view->toHtml(), "secret"_L1);
    }
};

RIPARIUM_TEST(ScenariosAndLabsTest)
#include "scenarios_and_labs_test.moc"
