// Snapshots in the window, over the real engine.

#include "api/commands/topic_commands.h"
#include "app/sessions.h"
#include "support/test_program.h"
#include "support/window_fixture.h"
#include "ui/core/widgets/table_card.h"
#include "ui/shell/snapshots_dialog.h"

#include <QPushButton>

using namespace Qt::StringLiterals;

class SnapshotsTest : public QObject {
    Q_OBJECT
private slots:
    void one_click_saves_the_cluster_and_a_restore_or_a_file_brings_it_back() {
        constexpr int timeoutMs = 60'000;
        const support::WindowFixture settings;
        ui::PaneRegistry registry;
        ui::addStandardPanes(registry);
        ui::MainWindow window(app::engineSessions(), std::move(registry));
        window.show();

        const QString stem = settings.dir().filePath(u"lab"_s);
        ui::ClusterContext* cluster =
            window.openClusters().create(*api::preset("single"), stem + u".riparium"_s, stem + u".data"_s);
        cluster->go(u"home"_s);
        cluster->start();
        QTRY_VERIFY_WITH_TIMEOUT(cluster->isRunning(), timeoutMs);
        const auto createTopic = [&](const char* name) {
            cluster->bridge().submit(api::CreateTopics{{{.name = name, .partitions = 1}}});
            QTRY_VERIFY_WITH_TIMEOUT(cluster->bridge().topics().contains({name}), timeoutMs);
        };

        createTopic("saved");
        cluster->run(u"snapshot.take"_s);
        const auto* dialog = window.findChild<ui::SnapshotsDialog*>();
        const auto* list = dialog->findChild<ui::TableCard*>();
        QTRY_COMPARE_WITH_TIMEOUT(list->count(), 1, timeoutMs);

        createTopic("later");
        dialog->findChild<QPushButton*>(u"restoreSnapshot"_s)->click();
        QTRY_VERIFY(dialog->findChild<ui::DialogFrame*>());
        dialog->findChild<ui::DialogFrame*>()->submit();
        QTRY_COMPARE_WITH_TIMEOUT(list->count(), 2, timeoutMs);
        QTRY_VERIFY(!cluster->bridge().topics().contains({"later"}));
        QVERIFY(cluster->bridge().topics().contains({"saved"}));

        const QString file = settings.dir().filePath(u"bug.riparium-snapshot"_s);
        cluster->bridge().submit(api::ExportSnapshot{"before-restore-1", file.toStdString()});
        QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(file), timeoutMs);
        window.openDocument(file, false);
        QTRY_COMPARE_WITH_TIMEOUT(window.openClusters().clusters().size(), 2U, timeoutMs);

        const ui::ClusterContext& copy = *window.openClusters().clusters().back();
        QTRY_VERIFY_WITH_TIMEOUT(copy.isRunning() && copy.bridge().topics().contains({"later"}), timeoutMs);
        QCOMPARE_NE(copy.name(), cluster->name());
        QCOMPARE_NE(copy.bridge().cluster().bootstrap, cluster->bridge().cluster().bootstrap);
    }
};

RIPARIUM_TEST(SnapshotsTest)
#include "snapshots_test.moc"
