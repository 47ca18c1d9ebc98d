// "Clone locally" and the copy wizard, over scripted sessions and a scripted copier.

#include "migration_fixture.h"
#include "support/test_program.h"
#include "ui/core/editors/copy_field.h"
#include "ui/shell/background.h"
#include "ui/shell/migration/cluster_picker.h"
#include "ui/shell/migration/copy_progress_dialog.h"
#include "ui/shell/migration/copy_text.h"
#include "ui/shell/migration/resource_text.h"

#include <QLineEdit>
#include <QSpinBox>

using namespace Qt::StringLiterals;

namespace {

api::CopyProgress copyProgressIn(api::CopyPhase phase,
                                 api::Verification verification = api::Verification::pending) {
    api::CopyProgress progress;
    progress.phase = phase;
    progress.topics = {{"orders", 1000, 250, 250, verification, {}}};
    return progress;
}

void beginCloneWithRecords(rig::MigrationFixture& f) {
    f.makeExternal(true, true);
    f.run("migration.clone");
    f.part<QLineEdit>("folder")->setText(f.dir().filePath(u"clone"_s));
    f.press("copyRecords");
    f.part<QSpinBox>("records")->setValue(50);
}

/// Copies every topic to "staging", and leaves the progress dialog in `f.dialog`.
ui::ClusterContext& startCopyToStaging(rig::MigrationFixture& f) {
    ui::ClusterContext& staging = f.openStaging();
    f.run("migration.copy");
    for (int step = 0; step < 4; ++step) f.press("next");
    f.settleOnDialog();
    return staging;
}

} // namespace

class MigrationDialogsTest : public QObject {
    Q_OBJECT
private slots:
    void a_user_with_two_mechanisms_counts_once() {
        api::ClusterResources declared;
        declared.users = std::vector<api::UserSpec>{{"alice", api::ScramMechanism::sha_256},
                                                    {"alice", api::ScramMechanism::sha_512}};
        VERIFY_CONTAINS(ui::resourceCountsText(declared), u"1 user");
    }

    void an_empty_topic_is_complete_once_planning_has_ended() {
        const auto fractionIn = [](api::CopyPhase phase) {
            api::CopyProgress progress;
            progress.phase = phase;
            progress.topics.emplace_back().topic = "orders";
            return ui::copyTopicLines(progress).front()[ui::CopyProgressColumn::progress].order.toDouble();
        };

        QCOMPARE(fractionIn(api::CopyPhase::planning), 0.0);
        QCOMPARE(fractionIn(api::CopyPhase::stopped), 1.0);
        QCOMPARE(fractionIn(api::CopyPhase::failed), 1.0);
        QCOMPARE(fractionIn(api::CopyPhase::finished), 1.0);
    }

    void a_clone_is_created_started_filled_and_shown() {
        rig::MigrationFixture f;
        f.lab.secure();
        beginCloneWithRecords(f);
        VERIFY_CONTAINS(f.notes(), u"SCRAM users"_s);

        f.part<QLineEdit>("name")->setText(u"no spaces"_s);
        QVERIFY(!f.part("clone")->isEnabled());
        VERIFY_CONTAINS(f.part<QLineEdit>("name")->accessibleDescription(), u"a space"_s);

        f.part<QLineEdit>("name")->setText(u"rehearsal"_s);
        f.part<QLineEdit>("keptFields")->setText(u"order.total"_s);
        f.part<QLineEdit>("masks")->setText(u"email, @key,"_s);
        f.part<QLineEdit>("folder")->setText(f.dir().filePath(u"clone"_s));
        f.press("clone");

        const ui::ClusterContext& clone = *f.window().openClusters().clusters().back();
        QCOMPARE(clone.name(), u"rehearsal"_s);
        QCOMPARE(clone.bridge().topics().size(), 3U);

        QCOMPARE(f.migration.copies.size(), 1U);
        const support::ScriptedCopy& copy = f.migration.copies.back();
        QCOMPARE(copy.from.context, "live");
        QCOMPARE(copy.to, clone.reference());
        QCOMPARE(copy.options.newest_records.value_or(0), 50);
        QVERIFY(copy.options.groups);
        QVERIFY(copy.options.fills_clone);
        QCOMPARE(copy.options.kept_fields, std::vector<std::string>{"order.total"});
        QCOMPARE(copy.options.masks, (std::vector<std::string>{"email", "@key"}));

        copy.report(copyProgressIn(api::CopyPhase::finished));
        QCOMPARE(f.window().navigator().current(), (ui::Location{clone.key(), u"home"_s, {}}));
        QCOMPARE(f.lab.count<api::ApplyResources>(), 0);
    }
    void a_cancelled_or_failed_clone_continues_with_the_same_cluster() {
        rig::MigrationFixture f;
        beginCloneWithRecords(f);

        f.press("clone");
        f.press("dismiss");
        QVERIFY(f.dialog->isVisible());
        QVERIFY(f.migration.copies.back().stopRequested);

        f.migration.copies.back().report(copyProgressIn(api::CopyPhase::stopped));
        VERIFY_STARTS_WITH(f.banner(), u"Cancelled"_s);

        f.press("clone");
        api::CopyProgress failed = copyProgressIn(api::CopyPhase::failed);
        failed.failure = "READ on orders is denied.";
        f.migration.copies.back().report(failed);
        VERIFY_CONTAINS(f.banner(), u"READ on orders is denied."_s);
        QCOMPARE(f.migration.copies.size(), 2U);
        QCOMPARE(f.window().openClusters().clusters().size(), 2U);

        f.press("openClone");
        QCOMPARE(f.window().currentCluster()->name(), u"orders-lab-clone"_s);
    }
    void the_wizard_previews_topics_and_starts_the_copy_that_it_describes() {
        rig::MigrationFixture f;
        const ui::ClusterContext& staging = f.openStaging();
        f.makeExternal(true, false);

        f.run("migration.copy");
        f.press("next");

        auto* patterns = f.part<QLineEdit>("patterns");
        patterns->setText(u"orders("_s);
        QVERIFY(!f.part("next")->isEnabled());
        VERIFY_CONTAINS(f.label("problem"), u"regular expression"_s);

        patterns->setText(u"order"_s);
        QVERIFY(!f.part("next")->isEnabled());

        patterns->setText(u"orders.*"_s);
        QCOMPARE(f.column(0), u"orders|orders.retry"_s);

        f.press("next");
        f.press("groups");
        f.part<QSpinBox>("throttle")->setValue(5);
        f.press("next");

        const QString prefix = u"ripariumctl copy --from live --to %1 --topic "_s.arg(staging.dataDir());
        const QString flags = u" --groups --throttle 5000000"_s;
        QCOMPARE(f.part<ui::CopyField>("command")->text(), prefix + u"'orders.*'"_s + flags);

        QAbstractItemModel* topics = f.dialog->findChild<ui::DataTable*>()->model();
        topics->setData(topics->index(0, 0), Qt::Unchecked, Qt::CheckStateRole);
        QCOMPARE(f.part<ui::CopyField>("command")->text(), prefix + u"'orders\\.retry'"_s + flags);

        f.press("next");
        const support::ScriptedCopy& copy = f.migration.copies.at(0);
        QCOMPARE(copy.from.context, "live");
        QCOMPARE(copy.to, staging.reference());
        QCOMPARE(copy.options.topic_patterns, std::vector<std::string>{"orders\\.retry"});
        QVERIFY(copy.options.groups);
        QVERIFY(!copy.options.acls);
        QCOMPARE(copy.options.max_bytes_per_second, 5'000'000);
    }
    void the_wizard_refuses_a_read_only_target_and_the_source_itself() {
        rig::MigrationFixture f;
        f.saveContext("live", true);
        f.run("migration.copy");

        auto* target = f.part<ui::ClusterPicker>("target");
        target->selectCluster(f.cluster);
        QVERIFY(!f.part("next")->isEnabled());
        VERIFY_CONTAINS(f.label("problem"), u"must differ"_s);

        target->choose(u"context:live"_s);
        QVERIFY(!f.part("next")->isEnabled());
        VERIFY_STARTS_WITH(f.label("problem"), u"live is read-only"_s);

        f.window().activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&f.window()));
        f.saveContext("live", false);
        f.dialog->activateWindow();
        QTRY_VERIFY(f.part("next")->isEnabled());
    }
    void a_copy_shows_retries_stops_resumes_and_reports_its_verification() {
        rig::MigrationFixture f;
        startCopyToStaging(f);
        QVERIFY(!f.dialog->isModal());

        api::CopyProgress retrying = copyProgressIn(api::CopyPhase::copying);
        retrying.retrying = "NOT_LEADER_OR_FOLLOWER";
        f.migration.copies.back().report(retrying);
        VERIFY_CONTAINS(f.label("copyProblem"), u"NOT_LEADER_OR_FOLLOWER"_s);
        VERIFY_STARTS_WITH(f.column(1), u"25"_s);

        f.press("stopCopy");
        QVERIFY(f.migration.copies.back().stopRequested);
        QVERIFY(!f.part("resumeCopy")->isEnabled());

        f.migration.copies.back().report(copyProgressIn(api::CopyPhase::stopped));
        f.press("resumeCopy");
        QCOMPARE(f.migration.copies.size(), 2U);

        f.migration.copies.back().report(
            copyProgressIn(api::CopyPhase::finished, api::Verification::differs));
        VERIFY_STARTS_WITH(f.label("status"), u"Verification failed"_s);
        QCOMPARE(f.column(3), u"Differs"_s);
    }
    void a_followed_copy_is_finished_by_a_run_that_verifies() {
        rig::MigrationFixture f;
        ui::CopyRequest request{{}, {}, {{}, "old"}, {{}, "new"}, {}};
        request.options.follow = true;
        ui::CopyProgressDialog copy(f.migration.port(), request, &f.window());
        f.dialog = &copy;
        copy.show();

        f.press("finishCopy");
        QVERIFY(f.migration.copies.back().stopRequested);
        QVERIFY(copy.isCopying());

        f.migration.copies.back().report(copyProgressIn(api::CopyPhase::stopped));
        QTRY_COMPARE(f.migration.copies.size(), 2U);
        QVERIFY(!f.migration.copies.back().options.follow);
        QVERIFY(f.migration.copies.back().options.verify);

        f.migration.copies.back().report(
            copyProgressIn(api::CopyPhase::finished, api::Verification::matches));
        QCOMPARE(f.column(2), u"500"_s);
        QCOMPARE(f.column(3), u"Matches"_s);
    }
    void stopping_cancels_a_pending_finish_and_moves_no_button() {
        rig::MigrationFixture f;
        ui::CopyRequest request{{}, {}, {{}, "old"}, {{}, "new"}, {}};
        request.options.follow = true;
        ui::CopyProgressDialog copy(f.migration.port(), request, &f.window());
        f.dialog = &copy;
        copy.show();

        f.press("finishCopy");
        const int closeX = f.part("dismiss")->x(), stopX = f.part("stopCopy")->x();

        f.press("stopCopy");
        f.migration.copies.back().report(copyProgressIn(api::CopyPhase::stopped));
        support::settle(f);

        QCOMPARE(f.migration.copies.size(), 1U);
        QCOMPARE(f.part("dismiss")->x(), closeX);
        QCOMPARE(f.part("stopCopy")->x(), stopX);
    }
    void closing_anything_that_a_copy_needs_asks_first_data() {
        QTest::addColumn<QString>("what");
        for (const char* what : {"dialog", "window", "app.quit", "cluster.close"})
            QTest::newRow(what) << QString::fromLatin1(what);
    }
    void closing_anything_that_a_copy_needs_asks_first() {
        QFETCH(QString, what);

        rig::MigrationFixture f;
        ui::ClusterContext& staging = startCopyToStaging(f);

        if (what == "dialog"_L1)
            f.dialog->close();
        else if (what == "window"_L1)
            f.window().close();
        else
            staging.run(what);
        QVERIFY(f.find<QDialog>("askStopCopy"));
        QVERIFY(!f.find<QDialog>("askStop"));
        QVERIFY(f.dialog->isVisible());
        QVERIFY(!f.migration.copies.back().stopRequested);

        f.find<QAbstractButton>("stopCopying")->click();
        support::settle(f);
        QVERIFY(f.migration.copies.back().stopRequested);
        if (what == "dialog"_L1)
            QVERIFY(!f.dialog || !f.dialog->isVisible());
        else
            QVERIFY(f.find<QDialog>("askStop"));
    }
    void quitting_from_the_tray_asks_about_the_copy_of_a_closed_window() {
        rig::MigrationFixture f;
        ui::ClusterContext& staging = startCopyToStaging(f);
        f.window().newWindow();
        QVERIFY(f.window().close());
        QTRY_VERIFY(f.dialog->isVisible());

        emit f.window().background().quitRequested();
        staging.bridge().drainNow();

        QVERIFY(f.find<QDialog>("askStopCopy"));
        QVERIFY(staging.isRunning());
        QVERIFY(!f.migration.copies.back().stopRequested);
    }
    void a_copy_stops_when_its_target_becomes_read_only() {
        rig::MigrationFixture f;
        const auto save = [&f](const std::string& name, bool readOnly) {
            f.saveContext(name, readOnly);
            f.window().openClusters().contexts().reload();
        };

        save("old", false);
        save("new", false);
        const ui::CopyProgressDialog copy(f.migration.port(), {{}, {}, {{}, "old"}, {{}, "new"}, {}},
                                          &f.window());

        save("old", true);
        QVERIFY(!f.migration.copies.back().stopRequested);

        save("new", true);
        QVERIFY(f.migration.copies.back().stopRequested);
    }
    void the_remaining_time_ignores_what_earlier_runs_copied() {
        QCOMPARE(ui::copyRemainingMs({500, 1000}, {600, 1000}, 2000).value_or(0), 8000);
        QVERIFY(!ui::copyRemainingMs({500, 1000}, {500, 1000}, 2000));
    }
    void the_command_line_is_quoted_for_a_shell() {
        ui::CopyRequest request{{}, {}, {"/data/it's here", {}}, {{}, "live"}, {}};
        request.options.topic_patterns = {"a|$(b)"};
        QCOMPARE(ui::copyCommandLine(request),
                 u"ripariumctl copy --from '/data/it'\\''s here' --to live --topic 'a|$(b)'"_s);
    }
};

RIPARIUM_TEST(MigrationDialogsTest)
#include "migration_dialogs_test.moc"
