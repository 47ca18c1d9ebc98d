// The window and its pages on an external cluster, and the default port of a local one.

#include "analysis/what_if.h"
#include "api/commands/fault_commands.h"
#include "api/commands/group_commands.h"
#include "api/commands/plan_commands.h"
#include "api/commands/topic_commands.h"
#include "support/scenes.h"
#include "support/test_program.h"
#include "ui/cluster/brokers/node_rows.h"
#include "ui/cluster/canvas/az_canvas.h"
#include "ui/core/configuration/config_editor.h"
#include "ui/core/panes/confirm_deletion.h"
#include "ui/core/style/format.h"
#include "ui/core/widgets/banner.h"
#include "ui/security/access/access_matrix_view.h"
#include "ui/security/user_dialog.h"
#include "ui/shell/menus.h"
#include "ui/shell/sidebar/cluster_switcher.h"
#include "ui/shell/sidebar/sidebar.h"
#include "ui/topics/list/topics_model.h"

#include <QAction>
#include <QDialog>
#include <QDialogButtonBox>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>
#include <QTableView>
#include <QTest>

using namespace Qt::StringLiterals;

namespace {

struct ExternalFixture : support::WindowFixture {
    explicit ExternalFixture(bool writableProduction = false) {
        api::Context context = support::sample_context("payments");
        context.production = writableProduction;
        context.read_only = !writableProduction;
        cluster = &openExternal(context);

        remote().combined_controllers = true;
        remote().connect();
        remote().cluster.add_topic("orders", 3, 0);
        remote().cluster.add_sample_quotas();
        remote().cluster.secure();
        remote().cluster.tick();
        support::settle(*this);
    }
    support::ScriptedExternalSession& remote() { return contexts.session(); }
    void go(const QString& page, const QStringList& path = {}) {
        cluster->go(page, path);
        support::settle(*this);
    }
    void publish() {
        remote().publish();
        support::settle(*this);
    }
    QPushButton* button(const QString& text) {
        for (QPushButton* it : window().findChildren<QPushButton*>())
            if (it->isVisible() && it->text() == text) return it;
        return nullptr;
    }
    QTableView* table() {
        for (QTableView* it : window().pageArea()->findChildren<QTableView*>())
            if (it->isVisible()) return it;
        return nullptr;
    }
    /// Confirms the open deletion dialog. Returns false if that was possible before the name was typed.
    bool confirmByTyping(const QString& name) {
        QWidget* dialog = support::dialogOver(window());
        auto* field = dialog ? dialog->findChild<QLineEdit*>() : nullptr;
        if (!field) return false;

        const auto* box = dialog->findChild<QDialogButtonBox*>();
        const auto buttons = box->buttons();
        QAbstractButton* confirm = *std::ranges::find(
            buttons, QDialogButtonBox::AcceptRole, [&](QAbstractButton* it) { return box->buttonRole(it); });

        field->setText(name + u'x');
        if (confirm->isEnabled()) return false;

        field->setText(name);
        confirm->click();
        support::settle(*this);
        return true;
    }
    ui::ClusterContext* cluster = nullptr;
};

} // namespace

class ExternalClusterTest : public QObject {
    Q_OBJECT
private slots:
    void contextsOfTheCommandLineAppearAndDisappear() {
        support::WindowFixture f;
        f.contexts.saved["staging"] = support::sample_context("staging");
        QTRY_VERIFY_WITH_TIMEOUT(f.find<QPushButton>("openContext.staging"), 20'000);
        f.find<QPushButton>("openContext.staging")->click();
        QVERIFY(f.window().currentCluster()->isExternal());
        f.contexts.saved.clear();
        f.window().openClusters().contexts().reload();
        VERIFY_EMPTY(f.window().openClusters().clusters());
    }

    void aDamagedContextIsReportedWhenItsClusterCloses() {
        ExternalFixture f;
        f.contexts.saved.clear();
        f.contexts.damaged = {u"Cannot read payments.json"_s};
        f.window().openClusters().contexts().reload();

        VERIFY_EMPTY(f.window().openClusters().clusters());
        VERIFY_CONTAINS(f.find<ui::Banner>("notice")->message(), u"Its cluster was closed"_s);
        VERIFY_CONTAINS(f.find<QLabel>("contextsFailure")->text(), u"Cannot read payments.json"_s);
    }

    void itIsRestoredAndClosesWithoutStartOrStop() {
        ExternalFixture f;
        f.window().restoreSession();
        f.go(u"topics"_s);
        QVERIFY(f.window().close());

        f.relaunch();
        f.window().restoreSession();
        QCOMPARE(f.window().navigator().current(), (ui::Location{u"context:payments"_s, u"topics"_s, {}}));
        QCOMPARE(f.remote().cluster.count<api::StartCluster>(), 0);

        f.window().closeCluster(*f.window().currentCluster());
        VERIFY_EMPTY(f.window().openClusters().clusters());
    }

    void aRemovedContextIsNotRestoredAndCausesNoError() {
        ExternalFixture f;
        f.window().restoreSession();
        f.go(u"topics"_s);
        QVERIFY(f.window().close());

        f.contexts.saved.clear();
        f.contexts.damaged = {u"Cannot read another.json"_s};
        f.relaunch();
        const QSignalSpy failures(&f.window().openClusters(), &ui::OpenClusters::operationFailed);
        f.window().restoreSession();
        VERIFY_EMPTY(f.window().openClusters().clusters());
        QCOMPARE(failures.count(), 0);
    }

    void aFailedConnectionShowsItsReasonAndRetries() {
        support::WindowFixture f;
        f.openExternal();
        VERIFY_STARTS_WITH(f.find<QLabel>("connectionAlert")->text(), u"Connecting");

        f.contexts.session().cluster.fail_start("TCP: connection refused.");
        f.contexts.session().connect();
        support::settle(f);
        VERIFY_ENDS_WITH(f.find<QLabel>("connectionAlert")->text(), u"TCP: connection refused.");

        f.find<QPushButton>("retryConnection")->click();
        QTest::keyClick(&f.window(), Qt::Key_F5);
        QCOMPARE(f.contexts.session().cluster.count<api::RefreshCluster>(), 2);
    }

    void aReadOnlyClusterIsReadButNotChanged() {
        ExternalFixture f;
        f.go(u"configuration"_s);
        QVERIFY(f.table());
        f.go(u"security"_s);
        QVERIFY(f.window().findChild<ui::AccessMatrixView*>()->isVisible());
        VERIFY_CONTAINS(f.find<QPushButton>("addUser")->toolTip(), u"read-only");
        f.go(u"quotas"_s);
        QVERIFY(f.table());
        QVERIFY(!f.find<QPushButton>("addQuota")->isEnabled());
        QVERIFY(!f.window().menus().action(u"topic.create"_s)->isEnabled());

        f.button(u"Read-only"_s)->click();
        support::settle(f);
        QVERIFY(f.find<QPushButton>("addQuota")->isEnabled());
        QVERIFY(!f.contexts.saved.at("payments").read_only);
        VERIFY_CONTAINS(f.contexts.saved.at("payments").properties, "sasl.jaas.config");
        QCOMPARE(f.contexts.sessions_opened, 1);
    }

    void theReadOnlySwitchKeepsAnEditThatTheWindowHasNotSeen() {
        ExternalFixture f;
        api::Context expected = f.contexts.saved.at("payments");
        expected.socks_proxy = "localhost:1080";
        f.contexts.saved["payments"] = expected;
        f.button(u"Read-only"_s)->click();
        expected.read_only = false;
        QCOMPARE(f.contexts.saved.at("payments"), expected);
    }

    void theReadOnlySwitchRespectsAProductionMarkOrARemovalThatTheWindowHasNotSeen() {
        ExternalFixture f;
        f.contexts.saved.at("payments").production = true;

        f.button(u"Read-only"_s)->click();
        QVERIFY(f.contexts.saved.at("payments").read_only);
        auto* confirmation = f.find<QDialog>("allowChanges");
        QVERIFY(confirmation);

        f.contexts.saved.clear();
        for (QPushButton* button : confirmation->findChildren<QPushButton*>())
            if (button->text() == "Allow changes"_L1) button->click();
        QVERIFY(!confirmation->isVisible());
        VERIFY_EMPTY(f.contexts.saved);
    }

    void faultsAndLocalActionsAreNeverOffered() {
        ExternalFixture f(true);

        for (const ui::ActionInfo& action : f.window().registry().actions()) {
            if (action.menu == u"faults" && action.id != u"cluster.what_if")
                QVERIFY2(!f.window().menus().action(action.id)->isVisible(), qPrintable(action.id));
        }
        for (const ui::ActionInfo& action : f.window().registry().actionsFor(*f.cluster)) {
            QVERIFY2(action.id.startsWith(u"plan.") || action.id.startsWith(u"broker.drain") ||
                         action.id.startsWith(u"broker.configuration"),
                     qPrintable(action.id));
        }

        f.cluster->run(u"cluster.stop"_s);
        f.cluster->run(u"cluster.delete"_s);
        QVERIFY(!support::dialogOver(f.window()));
    }

    void everyDeletionInProductionNeedsTheTypedName() {
        ExternalFixture f(true);
        const support::ScriptedSession& sent = f.remote().cluster;
        QVERIFY(f.find<QLabel>("productionLabel")->isVisible());
        f.go(u"group"_s, {u"nightly-report"_s});
        f.find<QAction>("deleteGroup")->trigger();
        QVERIFY(f.confirmByTyping(u"nightly-report"_s));
        QCOMPARE(sent.count<api::DeleteGroups>(), 1);

        f.go(u"security"_s);
        auto* matrix = f.window().findChild<ui::AccessMatrixView*>();
        matrix->setCurrentIndex(matrix->model()->index(0, 0));
        f.find<QPushButton>("principalMenu")->click();
        auto* userMenu = f.find<QPushButton>("principalMenu")->findChild<QMenu*>();
        userMenu->close();
        userMenu->actions().last()->trigger();
        QVERIFY(f.confirmByTyping(u"analytics"_s));
        QCOMPARE(sent.count<api::RemoveUser>(), 1);

        f.go(u"acls"_s);
        f.table()->selectRow(0);
        f.button(u"Remove"_s)->click();
        QVERIFY(support::dialogOver(f.window())->findChild<QLineEdit*>(u"typedName"_s));
        QCOMPARE(sent.count<api::RemoveAcls>(), 0);
        support::dialogOver(f.window())->close();

        f.go(u"quotas"_s);
        f.table()->selectRow(0);
        f.button(u"Remove"_s)->click();
        QVERIFY(support::dialogOver(f.window())->findChild<QLineEdit*>(u"typedName"_s));
        QCOMPARE(sent.count<api::AlterQuota>(), 0);
        support::dialogOver(f.window())->close();

        f.cluster->run(u"topic.delete"_s); // The topic is empty.
        QVERIFY(f.confirmByTyping(u"orders"_s));
        QCOMPARE(sent.count<api::DeleteTopics>(), 1);
    }

    void anyDestructiveCommandInProductionIsCountedAndHeldBackUntilItIsConfirmed() {
        ExternalFixture f(true);
        const api::ExecutePlan command{
            .plan = {.moves = {{.key = {"orders", 0}, .to = {1}}, {.key = {"orders", 1}, .to = {2}}}}};
        int failures = 0;
        const auto onResponse = [&](const api::ResponseBody& response) {
            failures += response.is<api::Failed>();
        };

        f.cluster->bridge().submit(command, &f.window(), onResponse);
        const auto hasCount = [](const QLabel* label) {
            return label->text().contains(u"reassigns 2 partition");
        };
        QVERIFY(std::ranges::any_of(support::dialogOver(f.window())->findChildren<QLabel*>(), hasCount));
        support::dialogOver(f.window())->close();
        support::settle(f);
        QCOMPARE(failures, 1);
        QCOMPARE(f.remote().cluster.count<api::ExecutePlan>(), 0);

        f.cluster->bridge().submit(command, &f.window(), onResponse);
        QVERIFY(f.confirmByTyping(u"orders"_s));
        QCOMPARE(f.remote().cluster.count<api::ExecutePlan>(), 1);
    }

    void theSampleInProductionAsksOnceBeforeItCreatesAnything() {
        ExternalFixture f(true);
        f.cluster->run(u"application.sample"_s);
        QCOMPARE(f.remote().cluster.count<api::CreateTopics>(), 0);

        QVERIFY(f.confirmByTyping(u"payments"_s));
        QTRY_COMPARE(f.remote().cluster.count<api::StartLoadGenerators>(), 2);
    }

    void aUserWithAclsInProductionIsConfirmedOnce() {
        ExternalFixture f(true);
        ui::UserDialog dialog(*f.cluster, {}, u"newcomer"_s, &f.window());
        dialog.show();
        for (QComboBox* box : dialog.findChildren<QComboBox*>())
            if (box->isEditable()) box->setEditText(u"orders"_s);
        support::settle(f);

        f.button(u"Add user"_s)->click();
        QCOMPARE(f.remote().cluster.count<api::SetUser>(), 0);
        QVERIFY(f.confirmByTyping(u"newcomer"_s));
        QTRY_COMPARE(f.remote().cluster.count<api::AddAcls>(), 1);
    }

    void abortingATransactionInProductionNeedsItsId() {
        ExternalFixture f(true);
        f.go(u"transactions"_s);
        f.table()->selectRow(0);
        for (int row = 0; !f.button(u"Abort…"_s)->isEnabled() && row < f.table()->model()->rowCount(); ++row)
            f.table()->selectRow(row);
        f.button(u"Abort…"_s)->click();
        QVERIFY(f.find<QLineEdit>("typedName"));
    }

    void deletingAnOverrideInProductionNeedsTheTypedName() {
        ExternalFixture f(true);
        const api::ConfigResource orders{api::ConfigResource::topic, "orders"};
        f.cluster->bridge().submit(api::AlterConfig{orders, {{"retention.ms", "-1"}}});
        QVERIFY(f.confirmByTyping(u"orders"_s));

        ui::ConfigEditor editor(*f.cluster, orders, &f.window());
        editor.load();
        support::settle(f);

        editor.model().resetToDefault(editor.model().find("retention.ms"));
        editor.review();
        f.button(u"Save"_s)->click();
        QCOMPARE(editor.model().changes().size(), 1U);

        QVERIFY(f.confirmByTyping(u"orders"_s));
        QTRY_VERIFY(editor.model().changes().empty());
    }

    void changingRetentionInProductionAndUndoingItNeedTheTypedName() {
        ExternalFixture f(true);
        ui::ConfigEditor editor(*f.cluster, {api::ConfigResource::topic, "orders"}, &f.window());
        editor.show();
        support::settle(f);

        ui::ConfigModel& model = editor.model();
        QVERIFY(model.setData(model.find("retention.ms", ui::ConfigModel::value), u"1000"_s, Qt::EditRole));
        editor.review();
        f.button(u"Save"_s)->click();
        QVERIFY(f.confirmByTyping(u"orders"_s));

        QTRY_VERIFY(f.button(u"Undo"_s));
        f.button(u"Undo"_s)->click();
        QTRY_VERIFY(f.button(u"Undo the change"_s));
        f.button(u"Undo the change"_s)->click();
        QVERIFY(f.confirmByTyping(u"orders"_s));
    }

    void aBrokerThatNeverRespondedHasDashes() {
        api::RowStore rows;
        rows.cluster.external = api::ExternalRow();
        rows.cluster.external->data[api::DataKind::log_sizes] = {api::Availability::available, "", 1, 1};
        rows.brokers[{1}].state = api::NodeState::online;
        rows.brokers[{2}].state = api::NodeState::offline;

        const auto lines = ui::nodeLines(rows);
        for (const ui::NodeColumn column : {ui::NodeColumn::disk, ui::NodeColumn::bytesIn}) {
            VERIFY_STARTS_WITH(lines[0][column].text, u'0');
            QCOMPARE(lines[1][column].text, QString(ui::format::none));
        }
    }

    void anEmptyOrUntypeableNameIsReplacedByTheClustersName() {
        ExternalFixture f(true);
        int deleted = 0;
        for (const QString& name : {QString(), u"two\nlines"_s}) {
            ui::confirmDeletion(*f.cluster, &f.window(), {name, {}, {}, u"Delete"_s}, [&] { ++deleted; });
            QVERIFY(f.confirmByTyping(u"payments"_s));
        }
        QCOMPARE(deleted, 2);
    }

    void aPageShowsTheAgeOfItsOwnDataAndWhatIsMissing() {
        ExternalFixture f;
        f.remote().external.data[api::DataKind::groups].observed_ms -= 600'000;
        f.remote().external.data[api::DataKind::log_sizes] = {api::Availability::not_authorized, "", 0, 0};
        f.publish();

        f.go(u"groups"_s);
        QCOMPARE(f.find<QLabel>("dataAge")->text().simplified(), u"Stale: updated 10 min ago"_s);

        f.go(u"topics"_s);
        VERIFY_STARTS_WITH(f.find<QLabel>("dataAge")->text(), u"Updated");
        QCOMPARE(f.find<QLabel>("missingData")->text(), u"Not available: Log sizes"_s);
        VERIFY_STARTS_WITH(f.find<QLabel>("missingData")->toolTip(), u"Metadata: ");
        QCOMPARE(f.table()->model()->index(0, ui::TopicsModel::size).data().toString(), u"—"_s);
    }

    void aCombinedNodeHasOneLineAndNoBytesOutRate() {
        ExternalFixture f;
        const std::vector<ui::Line> lines = ui::nodeLines(f.cluster->bridge().rows());
        QCOMPARE(lines.size(), 3U);
        QCOMPARE(lines.front()[ui::NodeColumn::role].text, u"broker, controller"_s);
        QCOMPARE(lines.front()[ui::NodeColumn::bytesOut].text, u"—"_s);
    }

    void controllersWithoutARackTakeNoColumn() {
        support::WindowFixture f;
        f.openExternal();
        f.contexts.session().connect();
        support::settle(f);

        const auto* canvas = f.window().findChild<ui::AzCanvas*>();
        const auto columns = canvas->findChildren<ui::AzColumn*>();
        QCOMPARE(std::ranges::count_if(columns, &QWidget::isVisible), 3);

        const auto* controller = canvas->findChild<QWidget*>(u"controller.101"_s);
        QTRY_VERIFY(controller->isVisible() && controller->y() > columns.front()->geometry().bottom());
    }
    void losingACombinedNodeLosesItsController() {
        ExternalFixture f;
        const api::Loss loss{api::LossKind::node, {}, {api::NodeKind::broker, 1}};
        QCOMPARE(api::what_if(f.cluster->bridge().rows(), loss).controllers_left, 2);
    }

    void refreshReadsTheConfigurationAgain() {
        ExternalFixture f;
        f.go(u"configuration"_s);
        const int before = f.remote().cluster.count<api::DescribeConfig>();
        f.cluster->run(u"context.refresh"_s);
        QCOMPARE(f.remote().cluster.count<api::DescribeConfig>(), before + 1);
    }

    void theShownGroupAndItsTopicsArePolledFirst() {
        ExternalFixture f;
        f.go(u"group"_s, {u"billing"_s});
        QCOMPARE(f.remote().focus.groups, std::vector<std::string>{"billing"});
        QCOMPARE(f.remote().focus.topics, std::vector<std::string>{"orders"});
        f.open();
        VERIFY_EMPTY(f.remote().focus.groups);
        QVERIFY(!f.find<QWidget>("connectionBar")->isVisible());
    }

    void theDefaultPortIsShownAndToggled() {
        support::WindowFixture f;
        ui::ClusterContext& cluster = f.openRunning();

        api::ClusterRow row = cluster.bridge().cluster();
        row.default_port = {true, false, "Another program uses the port."};
        f.session().feed().put(row);
        support::settle(f);
        f.window().currentCluster()->run(u"cluster.connect"_s);
        VERIFY_ENDS_WITH(f.find<QLabel>("defaultPort")->text(), u"Another program uses the port.");
        VERIFY_NOT_CONTAINS(f.window().sidebar().switcher().summary(), u"localhost:9092");

        row.default_port = {.chosen = true, .listening = true};
        f.session().feed().put(row);
        support::settle(f);
        VERIFY_CONTAINS(f.window().sidebar().switcher().summary(), u"localhost:9092");

        QAction* action = f.window().menus().action(u"cluster.default_port"_s);
        QVERIFY(action->isChecked());

        action->trigger();
        QVERIFY(!f.session().commands().back().get_if<api::SetDefaultPort>()->chosen);
    }
};

RIPARIUM_TEST(ExternalClusterTest)
#include "external_cluster_test.moc"
