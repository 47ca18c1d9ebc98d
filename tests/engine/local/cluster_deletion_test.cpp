// Deleting the files of a cluster, and what must survive it.

#include "api/commands/lifecycle_commands.h"
#include "session/local/cluster_deletion.h"
#include "session/local/embedded_cluster.h"
#include "session/local/topology/document.h"
#include "support/test_program.h"
#include "watcher.h"

#include <QTemporaryDir>
#include <fstream>

class ClusterDeletionTest : public QObject {
    Q_OBJECT
    using Names = std::vector<std::string>;
    using Path = std::filesystem::path;

private slots:
    void deletes_only_the_files_of_a_stopped_cluster() {
        const QTemporaryDir home;
        const Path root = home.path().toStdString(), data = root / "lab.data",
                   document = root / "lab.riparium";
        QVERIFY(local::save_document(document, *api::preset("dev")));
        const local::ApprovalStore approvals(root / "approvals");
        const api::Approval approval{api::ApprovalKind::command, data.string(), "true"};

        {
            local::EmbeddedCluster cluster(*api::preset("dev"),
                                           {.data_dir = data, .master_key = root / "master.key"});
            cluster_test::Watcher watch(cluster);
            VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
            QVERIFY(approvals.set(approval, true));

            QVERIFY(!local::delete_cluster_files(document, data, approvals));
            QVERIFY(exists(document));
            QVERIFY(exists(data / "broker-1/meta.properties"));
            VERIFY_CONTAINS(approvals, approval);
        }

        create_directories(root / "outside");
        create_directories(data / "kafka/bin");
        for (const Path& file : {root / "outside/precious", data / "broker-notes", root / "notes.txt"})
            std::ofstream(file) << "mine";
        create_directory_symlink(root / "outside", data / "broker-1/link");
        create_directory_symlink(root / "outside", data / "broker-7");
        create_directory_symlink(data, root / "link");

        QVERIFY(!local::delete_cluster_files({}, root / "link/", approvals));
        QVERIFY(!local::delete_cluster_files(root / "notes.txt", data, approvals));
        QVERIFY(exists(data / "nodes.json"));
        QVERIFY(exists(root / "notes.txt"));

        const auto kept = local::delete_cluster_files(document, data, approvals);
        QVERIFY(kept);
        QCOMPARE(*kept, (Names{"broker-notes", "kafka"}));
        QVERIFY(exists(root / "outside/precious"));
        QVERIFY(exists(root / "master.key"));
        QVERIFY(!exists(document));
        VERIFY_NOT_CONTAINS(approvals, approval);

        QVERIFY(local::delete_cluster_files(document, data, approvals)); // It can be repeated.
    }
    void leaves_a_folder_that_holds_no_cluster_untouched() {
        const QTemporaryDir home;
        const Path root = home.path().toStdString();
        create_directories(root / "security");
        std::ofstream(root / "nodes.json") << "[]";

        const auto kept = local::delete_cluster_files({}, root, local::ApprovalStore(Path()));
        QVERIFY(kept);
        QCOMPARE(*kept, (Names{"nodes.json", "security"}));
        QVERIFY(exists(root / "security"));
        QVERIFY(!exists(root / ".lock"));
    }
    void keeps_the_users_files_in_security_and_folders_with_similar_names() {
        const QTemporaryDir home;
        const Path data = Path(home.path().toStdString()) / "lab.data";
        for (const char* folder : {"security/issued", "security.tmp", "broker-1-journal", "broker-1"})
            create_directories(data / folder);
        for (const char* file : {"security/ca.pem", "security/ca.key", "security/broker-1.key.tmp",
                                 "security/issued/0A1B.pem", "security/mine.pem", "nodes.json.tmp"})
            std::ofstream(data / file) << "text";

        const auto kept = local::delete_cluster_files({}, data, local::ApprovalStore(Path()));
        QVERIFY(kept);
        QCOMPARE(*kept, (Names{"broker-1-journal", "security", "security.tmp"}));
        QVERIFY(exists(data / "security/mine.pem"));
        for (const char* gone :
             {"security/ca.key", "security/broker-1.key.tmp", "security/issued", "broker-1", ".lock"})
            QVERIFY2(!exists(data / gone), gone);
    }
};

RIPARIUM_TEST(ClusterDeletionTest)
#include "cluster_deletion_test.moc"
