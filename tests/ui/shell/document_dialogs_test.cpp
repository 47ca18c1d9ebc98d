// Export, Apply and Compare, over scripted sessions.

#include "migration_fixture.h"
#include "support/test_program.h"
#include "ui/context.h"
#include "ui/core/help/guide_window.h"
#include "ui/shell/migration/apply_dialog.h"
#include "ui/shell/migration/cluster_picker.h"

#include <QButtonGroup>
#include <QClipboard>
#include <QFileDialog>
#include <QLineEdit>
#include <QPushButton>
#include <QThread>
#include <atomic>

using namespace Qt::StringLiterals;

namespace {

/// Opens Apply with a document that grows "orders", adds "refunds" and does not declare "audit".
void openApplyDialog(rig::MigrationFixture& f, std::int32_t orderPartitions = 12) {
    f.migration.documents[u"shop.yaml"_s].resources.topics = {{"orders", orderPartitions, -1, {}, {}},
                                                              {"orders.retry", -1, -1, {}, {}},
                                                              {"refunds", 3, -1, {}, {}}};
    f.run("document.apply");
    qobject_cast<ui::ApplyDialog*>(f.dialog)->load(u"shop.yaml"_s);
    support::settle(f);
}

QStringList changeRows(const rig::MigrationFixture& f) {
    QStringList rows;
    const QAbstractItemModel* model = f.dialog->findChild<ui::DataTable*>()->model();
    for (int row = 0; row < model->rowCount(); ++row)
        rows << model->index(row, 0).data().toString() + u' ' + model->index(row, 2).data().toString();
    rows.sort();
    return rows;
}

QAbstractButton* deletionButton(rig::MigrationFixture& f) {
    for (auto* button : f.find<QDialog>("confirmDeletion")->findChildren<QPushButton*>())
        if (button->text() == "Apply and delete"_L1) return button;
    return nullptr;
}

QString confirmedChanges(rig::MigrationFixture& f) {
    const auto* dialog = f.find<QDialog>("confirmDeletion");
    return dialog ? dialog->findChild<QPlainTextEdit*>()->toPlainText() : QString();
}

} // namespace

class DocumentDialogsTest : public QObject {
    Q_OBJECT
private slots:
    void actions_of_a_stopped_cluster_are_disabled_with_a_reason() {
        support::WindowFixture f;
        const ui::ClusterContext& cluster = f.open();
        for (const auto& id : {u"document.export"_s, u"document.apply"_s, u"migration.clone"_s})
            VERIFY_CONTAINS(f.window().registry().action(id)->disabledReason(&cluster), u"stopped"_s);
        QCOMPARE(f.find<QMenu>("menu.migration")->findChildren<QAction*>(u"migration.copy"_s).size(), 1);
    }
    void export_shows_warnings_and_stays_open_if_saving_fails() {
        rig::MigrationFixture f;
        f.lab.acl_read_failure = "The ACLs could not be read.";
        f.run("document.export");
        VERIFY_CONTAINS(f.notes(), u"The ACLs could not be read."_s);

        const auto saveAs = [&f](const QString& path) {
            f.press("saveDocument");
            auto* files = f.dialog->findChild<QFileDialog*>();
            emit files->fileSelected(path);
            delete files;
        };

        f.migration.saveError = "No space left on device.";
        saveAs(u"lab.yaml"_s);
        QVERIFY(f.dialog->isVisible());
        VERIFY_CONTAINS(f.banner(), u"No space left"_s);

        f.migration.saveError.clear();
        saveAs(u"lab.yaml"_s);
        QVERIFY(!f.dialog || !f.dialog->isVisible());

        const api::ClusterDocument& saved = f.migration.documents.at(u"lab.yaml"_s);
        QCOMPARE(saved.layout->name, std::string("orders-lab"));
        QCOMPARE(saved.resources.topics->size(), 3U);
        QVERIFY(!saved.resources.acls);
    }
    void an_invalid_document_is_located_and_can_be_reloaded() {
        rig::MigrationFixture f;
        f.run("document.apply");

        f.part<QLineEdit>("documentPath")->setText(u"shop.yaml"_s);
        QTest::keyClick(f.part<QLineEdit>("documentPath"), Qt::Key_Return);
        support::settle(f);
        QVERIFY(f.dialog->isVisible());
        VERIFY_STARTS_WITH(f.banner(), u"shop.yaml:12: topics[1].partitions"_s);
        QVERIFY(!f.part("applyDocument")->isEnabled());
        QCOMPARE(f.lab.count<api::PlanResources>(), 0);

        f.migration.documents[u"shop.yaml"_s].resources.topics = {{"new", 1, -1, {}, {}}};
        f.press("reload");
        QVERIFY(f.part("applyDocument")->isEnabled());
    }
    void a_document_is_read_in_the_background_and_dropped_if_the_path_changes() {
        rig::MigrationFixture f;
        std::atomic<bool> readInBackground = false;
        ui::MigrationPort port;
        port.loadDocument = [&readInBackground](const QString&) -> base::Result<api::ClusterDocument> {
            readInBackground = QThread::currentThread() != qApp->thread();
            return api::ClusterDocument();
        };

        ui::ApplyDialog dialog(f.cluster, port, nullptr);
        dialog.load(u"shop.yaml"_s);
        QTest::keyClick(dialog.findChild<QLineEdit*>(u"documentPath"_s), 'x');
        support::settle(f);

        QVERIFY(readInBackground);
        QCOMPARE(f.lab.count<api::PlanResources>(), 0);
    }
    void apply_sends_the_plan_that_was_shown_and_deletes_nothing_by_default() {
        rig::MigrationFixture f;
        openApplyDialog(f);
        QCOMPARE(changeRows(f), (QStringList{u"Create refunds"_s, u"Keep audit"_s, u"Update orders"_s}));
        VERIFY_CONTAINS(f.column(4).split(u'|'), u"6"_s);
        VERIFY_CONTAINS(f.column(5).split(u'|'), u"12"_s);

        f.part("applyDocument")->click();
        const auto sent = f.lab.commands().back().get<api::ApplyResources>();
        QVERIFY(!sent.prune);
        QCOMPARE(sent.confirmed->size(), 3U);

        support::settle(f);
        QCOMPARE(changeRows(f), QStringList{u"Keep audit"_s});
        QVERIFY(!f.part("applyDocument")->isEnabled());
    }
    void a_warning_of_the_plan_is_shown_in_full() {
        rig::Context context;
        ui::MigrationPort port;
        port.loadDocument = [](const QString&) { return api::ClusterDocument(); };

        ui::ApplyDialog dialog(*context.cluster, port, nullptr);
        dialog.show();
        dialog.load(u"shop.yaml"_s);
        QTRY_COMPARE(context.sent<api::PlanResources>().size(), 1U);

        api::ResourceChange step;
        step.action = api::ResourceChange::Action::keep;
        step.name = "orders";
        step.note =
            "shop.yaml:12: topics[0].seed: the seed file has changed, but the topic already has records.";
        api::PlanResponse plan;
        plan.changes = {step};
        context.answer(context.sent<api::PlanResources>()[0].first, plan);

        const auto* notes = dialog.findChild<QPlainTextEdit*>(u"notes"_s);
        QVERIFY(notes->isVisible());
        VERIFY_CONTAINS(notes->toPlainText(), QString::fromStdString(step.note));
    }
    void an_impossible_step_blocks_the_plan() {
        rig::MigrationFixture f;
        openApplyDialog(f, 2);
        VERIFY_CONTAINS(f.label("problem"), u"Topic orders"_s);
        QVERIFY(!f.part("applyDocument")->isEnabled());
    }
    void a_read_only_cluster_shows_the_plan_but_does_not_apply_it() {
        rig::MigrationFixture f;
        f.makeExternal(true, false);
        openApplyDialog(f);
        QCOMPARE(changeRows(f).size(), 3);
        QVERIFY(!f.part("applyDocument")->isEnabled());
        VERIFY_CONTAINS(f.label("problem"), u"read-only"_s);
        f.makeExternal(false, false);
        QVERIFY(f.part("applyDocument")->isEnabled());
    }
    void pruning_one_topic_in_production_needs_the_topics_name() {
        rig::MigrationFixture f;
        f.makeExternal(false, true);
        openApplyDialog(f, -1);

        f.press("prune");
        VERIFY_CONTAINS(changeRows(f), u"Delete audit"_s);

        f.press("applyDocument");
        VERIFY_CONTAINS(confirmedChanges(f), u"Delete: Topic audit"_s);
        VERIFY_NOT_CONTAINS(confirmedChanges(f), u"orders"_s);

        f.find<QLineEdit>("typedName")->setText(u"orders-lab"_s);
        deletionButton(f)->click();
        QCOMPARE(f.lab.count<api::ApplyResources>(), 0);

        f.find<QLineEdit>("typedName")->setText(u"audit"_s);
        deletionButton(f)->click();
        support::settle(f);
        QVERIFY(!f.cluster.bridge().topics().contains({"audit"}));
        QCOMPARE(f.placeholder(), u"No changes"_s);
    }
    void changing_retention_in_production_is_confirmed_for_existing_topics() {
        rig::MigrationFixture f;
        f.makeExternal(false, true);
        openApplyDialog(f);
        for (api::TopicSpec& topic : *f.migration.documents[u"shop.yaml"_s].resources.topics)
            topic.config["retention.ms"] = "1000";
        f.press("reload");

        f.press("applyDocument");
        QCOMPARE(f.lab.count<api::ApplyResources>(), 0);
        QCOMPARE(confirmedChanges(f).count(u"retention.ms"_s), 2);
        VERIFY_NOT_CONTAINS(confirmedChanges(f), u"refunds"_s);

        f.find<QLineEdit>("typedName")->setText(u"orders-lab"_s);
        QTest::keyClick(f.find<QLineEdit>("typedName"), Qt::Key_Return);
        QCOMPARE(f.lab.count<api::ApplyResources>(), 1);
    }
    void compare_filters_swaps_and_copies_the_differences() {
        rig::MigrationFixture f;
        f.openStaging();
        f.session().acl_read_failure = "DESCRIBE is denied.";

        f.run("migration.compare");
        QCOMPARE(changeRows(f), (QStringList{u"Different orders"_s, u"Only on the left audit"_s,
                                             u"Only on the left orders.retry"_s}));
        VERIFY_CONTAINS(f.notes(), u"could not be read from staging: ACLs"_s);
        VERIFY_CONTAINS(f.column(4), u"partitions=3"_s);

        f.press("swap");
        f.part<QLineEdit>("filter")->setText(u"AUD"_s);
        QCOMPARE(changeRows(f), QStringList{u"Only on the right audit"_s});

        f.press("copyDifferences");
        const QString copied = QGuiApplication::clipboard()->text();
        VERIFY_STARTS_WITH(copied, u"Left: staging."_s);
        VERIFY_CONTAINS(copied, u"Topic audit"_s);
        VERIFY_NOT_CONTAINS(copied, u"Topic orders"_s);

        f.dialog->findChild<QButtonGroup*>()->button(static_cast<int>(api::ResourceType::user))->click();
        QCOMPARE(f.placeholder(), u"No differences match the filter"_s);
    }
    void an_export_continues_without_unread_parts_only_on_request() {
        rig::MigrationFixture f;
        f.lab.connector_read_failure = "Java is not installed.";
        f.run("document.export");
        QVERIFY(!f.part("saveDocument")->isEnabled());

        f.dialog->findChild<ui::Banner*>()->findChild<QPushButton*>()->click();
        QVERIFY(f.part("saveDocument")->isEnabled());
        VERIFY_CONTAINS(f.notes(), u"Java is not installed."_s);
    }
    void compare_lists_unread_connectors_as_not_compared() {
        rig::MigrationFixture f;
        f.openStaging();
        f.session().connector_read_failure = "Java is not installed.";
        f.run("migration.compare");
        VERIFY_CONTAINS(changeRows(f), u"Different orders"_s);
        VERIFY_CONTAINS(f.notes(), u"Java is not installed."_s);
    }
    void compare_reads_a_saved_context_and_a_document() {
        rig::MigrationFixture f;
        f.saveContext("live", true);
        f.migration.documents[u"live.yaml"_s].resources.topics = {{"remote", 2, -1, {}, {}}};

        f.run("migration.compare");
        QCOMPARE(f.contexts.sessions_opened, 0);

        f.part<ui::ClusterPicker>("left")->choose(u"context:live"_s);
        f.part<ui::ClusterPicker>("right")->selectDocument(u"live.yaml"_s);
        support::settle(f);
        QCOMPARE(f.placeholder(), u"Reading live…"_s);

        f.contexts.session().connect();
        f.contexts.session().cluster.add_topic("remote", 2, 7);
        QTRY_COMPARE(f.placeholder(), u"No differences"_s);
        VERIFY_CONTAINS(f.notes(), u"live.yaml does not declare them: users, ACLs, quotas"_s);

        f.part<ui::ClusterPicker>("right")->selectDocument(u"broken.yaml"_s);
        QCOMPARE(f.placeholder(), u"Reading broken.yaml…"_s);
        QTRY_COMPARE(f.placeholder(), u"Could not read broken.yaml"_s);
    }
    void compare_shows_the_placement_unless_it_is_unchecked() {
        rig::MigrationFixture f;
        f.openStaging();
        f.session().replicate();
        f.session().add_topic("orders", 3, 0);

        f.run("migration.compare");
        VERIFY_CONTAINS(f.column(3).split(u'|'), u"replicas.0"_s);
        VERIFY_CONTAINS(f.column(5).split(u'|'), u"1,2,3"_s);

        f.press("placement");
        VERIFY_NOT_CONTAINS(f.column(3), u"replicas.0"_s);
    }
    void compare_shows_the_brokers_of_each_az() {
        rig::MigrationFixture f;
        api::ClusterLayout& layout = f.migration.documents[u"big.yaml"_s].layout.emplace(f.cluster.layout());
        layout.azs.at(0).brokers.resize(5);
        layout.azs.at(1).name = "z";

        f.run("migration.compare");
        f.part<ui::ClusterPicker>("right")->selectDocument(u"big.yaml"_s);
        QTRY_COMPARE(f.placeholder(), u"Only the brokers differ"_s);

        const QString shown = f.part<QPlainTextEdit>("brokerDifferences")->toPlainText();
        VERIFY_CONTAINS(shown, u"Brokers in AZ a: 1 on the left, 5 on the right"_s);
        VERIFY_CONTAINS(shown, u"Brokers in AZ z: 0 on the left, 1 on the right"_s);
        VERIFY_NOT_CONTAINS(shown, u"AZ c"_s);

        f.press("copyDifferences");
        VERIFY_CONTAINS(QGuiApplication::clipboard()->text(), u"Brokers in AZ b: 1 on the left, 0"_s);
    }
    void compare_survives_the_closing_of_a_side() {
        rig::MigrationFixture f;
        ui::ClusterContext& staging = f.openStaging();
        f.run("migration.compare");
        f.window().openClusters().close(staging);
        QCOMPARE(f.placeholder(), u"Choose two sides"_s);
    }
    void f1_opens_the_guide_over_a_modal_dialog() {
        rig::MigrationFixture f;
        f.run("document.apply");
        f.dialog->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(f.dialog));
        QTest::keyClick(f.dialog, Qt::Key_F1);
        const auto* guide = f.dialog->findChild<ui::GuideWindow*>();
        QVERIFY(guide);
        VERIFY_ENDS_WITH(guide->current().file, u"cluster-documents.md"_s);
    }
};

RIPARIUM_TEST(DocumentDialogsTest)
#include "document_dialogs_test.moc"
