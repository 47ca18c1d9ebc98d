#include "analysis/problems.h"
#include "api/commands/fault_commands.h"
#include "api/commands/lifecycle_commands.h"
#include "api/commands/storage_commands.h"
#include "api/commands/wire_commands.h"
#include "api/documents/resource_diff.h"
#include "session/local/cluster_deletion.h"
#include "session/local/embedded_cluster.h"
#include "session/local/security/approval_scan.h"
#include "session/local/tiered/remote_encryption.h"
#include "session/local/topology/document.h"
#include "support/test_program.h"
#include "watcher.h"

#include <QTemporaryDir>

namespace tiered_storage_test {

namespace fs = std::filesystem;
using cluster_test::Watcher;

base::Result<api::ClusterLayout> layout_with(const std::string& yaml) {
    return local::parse_document("name: shop\npreset: single\n" + yaml);
}

std::string error_of(const api::ResponseBody& response) {
    return response.is<api::Failed>() ? "failed: " + response.get<api::Failed>().detail : "";
}

bool offload_first_segment(Watcher& watcher) {
    api::NewTopic topic = cluster_test::topic("events", 1);
    topic.configs = {
        {"remote.storage.enable", "true"}, {"segment.bytes", "1048576"}, {"local.retention.bytes", "1"}};
    if (watcher.ask(api::CreateTopics{{topic}}).is<api::Failed>()) return false;

    for (int i = 0; i < 2; ++i) {
        (void)watcher.ask(
            cluster_test::produce(cluster_test::record("events", "key", std::string(600'000, 'x').c_str())));
    }
    return watcher.wait_for([&] {
        const auto& remote = watcher.partitions[{"events", 0}].remote;
        return remote && remote->local_log_start_offset > 0 && watcher.topics["events"].remote_size > 600'000;
    });
}

class TieredStorageTest : public QObject {
    Q_OBJECT
    QTemporaryDir folder_;
    fs::path path(const char* name) const { return fs::path(folder_.path().toStdString()) / name; }

private slots:
    void initTestCase() { qputenv("XDG_STATE_HOME", path("state").c_str()); }

    void storage_settings_round_trip() {
        for (const api::RemoteStoreConfig& store :
             {api::RemoteStoreConfig(), {"s3://b/p", "http://localhost:9000", "eu-west-1", "dev"}}) {
            api::ClusterLayout layout = *api::preset("ha");
            layout.tiered_storage = store;
            layout.enforce_volume_size = true;
            QCOMPARE(local::parse_document(local::print_document(layout)).value(), layout);
        }
    }
    void an_invalid_store_names_its_key() {
        for (const auto& [yaml, key] : {std::pair("{location: relative}", "tiered_storage.location"),
                                        {"{location: /a, aws_profile: dev}", "tiered_storage.aws_profile"},
                                        {"{location: 's3://b endpoint=http://x'}", "tiered_storage.location"},
                                        {"{location: 's3://b', s3_endpoint: 'http://user:secret@host'}",
                                         "tiered_storage.s3_endpoint"}}) {
            const auto layout = layout_with(std::string("tiered_storage: ") + yaml);
            QVERIFY2(!layout && layout.error().detail.starts_with(key), yaml);
        }
    }
    void a_tiered_topic_or_kafkas_switch_enables_the_default_store() {
        QVERIFY(!layout_with("")->tiered_storage);
        for (const std::string yaml : {"broker_config: {remote.log.storage.system.enable: true}",
                                       "topics: [{name: t, config: {remote.storage.enable: true}}]"}) {
            QCOMPARE(layout_with(yaml).value().tiered_storage, api::RemoteStoreConfig());
            QVERIFY(!layout_with(yaml + "\ntiered_storage: false"));
        }
    }
    void a_clone_does_not_use_the_originals_store() {
        api::ResourcesResponse dump;
        dump.layout = layout_with("tiered_storage: {location: 's3://b'}").value();
        QCOMPARE(api::document_of(dump, "copy").document.layout->tiered_storage, dump.layout->tiered_storage);
        QCOMPARE(api::clone_of(dump, "copy").document.layout->tiered_storage, api::RemoteStoreConfig());
    }
    void a_damaged_segment_is_a_problem_that_names_it() {
        api::RowStore rows;
        rows.cluster.state = api::ClusterState::running;
        rows.partitions[{"events", 2}].remote.emplace().segment_error = "0.log is missing";

        const auto problems = api::problems_of(rows);
        const auto found =
            std::ranges::find(problems, api::ProblemKind::remote_segment_damaged, &api::Problem::kind);
        QCOMPARE_NE(found, problems.end());
        QCOMPARE(found->detail, "0.log is missing");
        QCOMPARE(found->partitions.named.at(0).partition, 2);
    }
    void a_stopped_cluster_gets_a_store_and_keeps_it_until_it_is_deleted() {
        local::EmbeddedOptions options;
        options.data_dir = path("shop.data");
        local::EmbeddedCluster cluster(
            layout_with("broker_config: {remote.log.manager.task.interval.ms: 20}").value(), options);
        Watcher watcher(cluster);

        const auto enable = [&](const fs::path& store) {
            return error_of(watcher.ask(api::EnableTieredStorage{{.location = store}}));
        };

        QCOMPARE(error_of(watcher.ask(api::StartCluster{})), "");
        VERIFY_HOLDS(watcher.ask(api::SetRemoteStore{api::RemoteStoreState::slow}), api::Failed);
        QCOMPARE_NE(enable(path("shop.data/nodes.json/unwritable")), "");
        QVERIFY(!watcher.cluster.layout->tiered_storage);

        QCOMPARE(error_of(watcher.ask(api::StopCluster{})), "");
        QCOMPARE(enable(path("store")), "");
        QCOMPARE(error_of(watcher.ask(api::StartCluster{})), "");
        QVERIFY(offload_first_segment(watcher));

        VERIFY_CONTAINS(enable(path("other")), "stop the cluster");
        check_segments_under_faults(watcher);

        QCOMPARE(error_of(watcher.ask(api::StopCluster{})), "");
        VERIFY_CONTAINS(enable(path("other")), "left behind");

        fs::copy(path("shop.data"), path("backup.data"), fs::copy_options::recursive);
        QVERIFY(local::check_remote_objects_reachable(path("shop.data"))); // This advances the generation.

        // A copy of the folder has no approval, so deleting it spares the original's segments.
        fs::copy(path("shop.data"), path("copy.data"), fs::copy_options::recursive);
        QCOMPARE(local::delete_cluster_files({}, path("copy.data")).value(),
                 std::vector<std::string>{"remote-segments-not-deleted.txt"});
        check_approved_copy(*watcher.cluster.layout);
        QVERIFY(!fs::is_empty(path("store") / watcher.cluster.cluster_id));

        // An outdated backup spares them too, although the original is no longer at its path.
        fs::rename(path("shop.data"), path("moved.data"));
        local::ApprovalStore().grant(
            local::remote_store_approval(path("backup.data"), {.location = path("store")}));
        QVERIFY(!local::check_remote_objects_reachable(path("backup.data")));
        QCOMPARE(local::delete_cluster_files({}, path("backup.data")).value().size(), 1U);

        // A moved folder takes the store over.
        local::ApprovalStore().grant(
            local::remote_store_approval(path("moved.data"), {.location = path("store")}));
        VERIFY_EMPTY(local::delete_cluster_files({}, path("moved.data")).value());
        QVERIFY(fs::is_empty(path("store")));
    }

private:
    void check_approved_copy(api::ClusterLayout layout) const {
        local::EmbeddedOptions options;
        options.data_dir = path("approved.data");
        fs::copy(path("shop.data"), options.data_dir, fs::copy_options::recursive);
        fs::create_directory_symlink(path("store"), path("link"));

        for (const char* store : {"store", "link"}) {
            layout.tiered_storage->location = path(store);
            local::ApprovalStore().grant(
                local::remote_store_approval(options.data_dir, *layout.tiered_storage));

            local::EmbeddedCluster copy(layout, options);
            const std::string error = error_of(Watcher(copy).ask(api::StartCluster{}));
            VERIFY_CONTAINS(error, "same cluster ID");
        }

        QVERIFY(!local::check_remote_objects_reachable(options.data_dir));
        QVERIFY(local::remote_segments_by_key(options.data_dir));
        VERIFY_EMPTY(local::delete_cluster_files({}, options.data_dir).value());
    }
    static void check_segments_under_faults(Watcher& watcher) {
        api::LogFilesResponse files;
        // After a leader election, the list is unavailable until the broker has read the metadata.
        const auto lists_remote_segment = [&] {
            files = watcher.ask(api::ReadLogFiles{"events", 0, 1, 0}).get<api::LogFilesResponse>();
            return files.segment == 0 && !files.segments.front().local;
        };

        (void)watcher.ask(api::SetRemoteStore{api::RemoteStoreState::slow});
        (void)watcher.ask(api::SetRemoteStore{api::RemoteStoreState::unavailable});
        QCOMPARE(watcher.faults.size(), 1U);
        QVERIFY(QTest::qWaitFor([&] { return lists_remote_segment(); }, 30'000));
        VERIFY_EMPTY(files.batches);
        QVERIFY(!files.remote_error.empty());

        QCOMPARE(error_of(watcher.ask(api::LiftFault{watcher.faults.begin()->first})), "");
        VERIFY_EMPTY(watcher.faults);
        QVERIFY(QTest::qWaitFor([&] { return lists_remote_segment(); }, 30'000));
        QCOMPARE(files.remote_error, "");
        QCOMPARE(files.batches.size(), 1);
        QVERIFY(files.batches[0].crc_matches);
        QVERIFY(fs::exists(files.segments.front().remote_location));
    }
};

} // namespace tiered_storage_test

using tiered_storage_test::TieredStorageTest;
RIPARIUM_TEST(TieredStorageTest)
#include "tiered_storage_test.moc"
