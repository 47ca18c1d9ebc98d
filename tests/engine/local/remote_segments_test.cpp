// Operations on the remote segments of a stopped cluster: encryption at rest and the export to Apache Kafka.
#ifndef Q_MOC_RUN
#include "api/commands/lifecycle_commands.h"
#include "engine/local/watcher.h"
#include "kafka/storage/disk/fault_disk.h"
#include "kafka/storage/tiered/tier_checkpoint.h"
#include "platform/posix_disk.h"
#include "session/local/embedded_cluster.h"
#include "session/local/security/at_rest.h"
#include "session/local/tiered/offline_logs.h"
#include "session/local/tiered/offline_store.h"
#include "session/local/tiered/remote_encryption.h"
#include "session/local/tiered/remote_store_factory.h"
#include "session/local/tiered/segment_download.h"
#include "session/local/topology/kafka_export.h"
#include "session/local/topology/metadata_scan.h"
#include "support/test_program.h"

#include <QTemporaryDir>
#endif

namespace remote_segments_test {

using namespace local;
using base::Offset;
namespace fs = std::filesystem;

std::set<fs::path> logs_below(const fs::path& folder) {
    std::set<fs::path> files;
    for (const auto& entry : fs::recursive_directory_iterator(folder))
        if (entry.path().extension() == ".log") files.insert(entry.path());
    return files;
}

std::string content_of_logs(const fs::path& folder) {
    platform::PosixDisk disk;
    std::string content;
    for (const fs::path& file : logs_below(folder))
        content += base::as_text(platform::read_file(disk, file).value());
    return content;
}

class RemoteSegmentsTest : public QObject {
    Q_OBJECT

    QTemporaryDir folder_;
    const fs::path root_ = folder_.path().toStdString(), data_ = root_ / "data";
    const fs::path remote_ = data_ / remote_storage_folder, replica_ = data_ / "broker-1/orders-0";
    platform::PosixDisk disk_;
    base::ManualClock clock_;
    const AtRest keys_{data_, root_ / "master.key", clock_};
    std::string remote_part_, local_part_;

private slots:
    /// Offsets 0 to 5 are in two remote segments, and offset 6 is local.
    void initTestCase() {
        api::ClusterLayout layout = *api::preset("single");
        layout.tiered_storage.emplace();
        EmbeddedOptions options;
        options.data_dir = root_ / "original";

        EmbeddedCluster cluster(layout, options);
        cluster_test::Watcher watcher(cluster);
        cluster.submit(api::StartCluster{});
        QVERIFY(watcher.wait_for_state(api::ClusterState::running));

        api::NewTopic topic = cluster_test::topic("orders", 1);
        topic.configs = {
            {"remote.storage.enable", "true"}, {"local.retention.bytes", "1"}, {"segment.bytes", "1048576"}};
        VERIFY_HOLDS(watcher.ask(api::CreateTopics{{topic}}), api::Done);

        for (int n = 0; n < 7; ++n) {
            watcher.ask(cluster_test::produce(
                cluster_test::record("orders", "confidential", std::string(300'000, 'v').c_str())));
        }
        QVERIFY(watcher.wait_for([&] {
            const auto& remote = watcher.partitions[{"orders", 0}].remote;
            return remote && remote->local_log_start_offset == 6;
        }));
    }
    void init() {
        fs::remove_all(data_);
        fs::copy(root_ / "original", data_, fs::copy_options::recursive);
        remote_part_ = content_of_logs(remote_);
        local_part_ = content_of_logs(replica_);
    }

    void an_export_restores_every_byte_and_can_be_repeated() {
        for (int round = 0; round < 2; ++round) {
            write_kafka_export(data_).value();
            QCOMPARE(content_of_logs(replica_), remote_part_ + local_part_);
            QVERIFY(!fs::exists(replica_ / "remote-tier-checkpoint"));
        }
    }
    void an_export_without_room_names_the_space_that_it_needs() {
        storage::FaultDisk full(disk_);
        full.set(data_, {.full = true});
        VERIFY_FAILS_WITH(restore_remote_segments(full, data_, {}), "need 2 MiB");
    }
    void an_export_names_a_damaged_segment_and_changes_nothing() {
        const fs::path last = *logs_below(remote_).rbegin();
        fs::resize_file(last, 400'000);
        VERIFY_FAILS_WITH(write_kafka_export(data_), last);
        QCOMPARE(content_of_logs(replica_), local_part_);
        QVERIFY(!fs::exists(data_ / kafka_export_folder));
    }
    void an_export_refuses_a_gap() {
        for (const fs::path& log : logs_below(data_))
            if (log.native().find("__remote_log_metadata") != std::string::npos) fs::resize_file(log, 0);
        VERIFY_FAILS_WITH(write_kafka_export(data_), "neither tier");
    }
    void only_the_valid_part_of_a_segment_is_downloaded() {
        const auto cache = OfflineLogs(disk_, data_).read_remote_metadata(newest_image(disk_, data_));
        const tiering::SegmentPtr first = cache.value().logs().begin()->second.finished().begin()->second;

        fs::create_directory(data_ / "part");
        download_segment(open_offline_store(data_).value(), {first, {Offset(1), Offset(2)}}, disk_,
                         {data_ / "part"}, {})
            .value();
        QVERIFY(fs::exists(data_ / "part/00000000000000000001.index"));
        QCOMPARE(content_of_logs(data_ / "part"),
                 remote_part_.substr(local_part_.size(), local_part_.size()));
    }

    void remote_segments_are_encrypted_re_encrypted_and_decrypted() {
        keys_.open_and_encrypt().value();
        QCOMPARE(content_of_logs(remote_).find("confidential"), std::string::npos);

        QVERIFY(keys_.change_key({api::KeyAction::rotate}));
        QCOMPARE(remote_segments_by_key(data_).value().at(1), 2);
        VERIFY_FAILS_WITH(check_key_unused_remotely(data_, 1), "Re-encrypt");

        keys_.change_key({api::KeyAction::re_encrypt}).value();
        QCOMPARE(remote_segments_by_key(data_).value().at(2), 2);
        QVERIFY(!check_key_unused_remotely(data_, 2));

        keys_.change_key({api::KeyAction::schedule_deletion, 1, 7}).value();
        decrypt_cluster(data_, keys_).value();
        QCOMPARE(content_of_logs(remote_), remote_part_);
        QVERIFY(!fs::exists(data_ / oldest_remote_key_file));
    }
    void an_encrypted_tier_checkpoint_can_be_read_back() {
        EncryptedDisk encrypted(disk_);
        encrypted.enable_encryption(std::make_shared<SharedKeyring>(keys_.open().value()), data_);
        storage::TierCheckpointJob(encrypted, replica_, {}).run();
        QVERIFY(platform::read_file(encrypted, replica_ / storage::tier_checkpoint_file));
    }
    void keys_are_kept_while_the_store_is_unavailable_or_has_a_forged_object() {
        fs::rename(remote_, data_ / "away");
        VERIFY_FAILS_WITH(keys_.open_and_encrypt(), "unavailable");
        QVERIFY(!keys_.is_encrypted());

        fs::rename(data_ / "away", remote_);
        keys_.open_and_encrypt().value();
        QVERIFY(platform::write_new_file(disk_, *logs_below(remote_).begin(), base::as_bytes(local_part_)));
        VERIFY_FAILS_WITH(keys_.change_key({api::KeyAction::re_encrypt}), "is not encrypted");
        VERIFY_FAILS_WITH(decrypt_cluster(data_, keys_), "is not encrypted");

        fs::remove_all(remote_);
        VERIFY_FAILS_WITH(decrypt_cluster(data_, keys_), "unavailable");
        QVERIFY(keys_.is_encrypted());
    }
    void the_encryption_does_not_change_while_a_segment_is_missing() {
        const fs::path segment = *logs_below(remote_).begin(), backup = data_ / "backup";
        fs::rename(segment, backup);
        VERIFY_FAILS_WITH(keys_.open_and_encrypt(), segment);
        QVERIFY(!keys_.is_encrypted());

        fs::rename(backup, segment);
        keys_.open_and_encrypt().value();

        fs::rename(segment, backup);
        QVERIFY(keys_.change_key({api::KeyAction::rotate}));
        VERIFY_FAILS_WITH(keys_.change_key({api::KeyAction::re_encrypt}), "orders -p 0 --offset 3");
        QVERIFY(!check_key_unused_remotely(data_, 1));
        VERIFY_FAILS_WITH(decrypt_cluster(data_, keys_), segment);
        QVERIFY(keys_.is_encrypted());

        fs::rename(backup, segment);
        decrypt_cluster(data_, keys_).value();
        QCOMPARE(content_of_logs(remote_), remote_part_);
    }
    void an_interrupted_decryption_keeps_the_keys_while_a_segment_is_missing() {
        const fs::path segment = *logs_below(remote_).begin(), backup = data_ / "backup";
        keys_.open_and_encrypt().value();
        QVERIFY(keys_.change([](crypto::Keyring& ring) {
            ring.set_enforced(false); // The first step of a decryption.
            return base::Result<>();
        }));

        fs::rename(segment, backup);
        VERIFY_FAILS_WITH(keys_.change_key({api::KeyAction::re_encrypt}), "interrupted");
        VERIFY_FAILS_WITH(decrypt_cluster(data_, keys_), segment);
        QVERIFY(keys_.is_encrypted());

        fs::rename(backup, segment);
        decrypt_cluster(data_, keys_).value();
        QCOMPARE(content_of_logs(remote_), remote_part_);
    }
    void an_export_does_not_need_the_tier_checkpoint() {
        QVERIFY(fs::remove(replica_ / storage::tier_checkpoint_file));
        write_kafka_export(data_).value();
        QCOMPARE(content_of_logs(replica_), remote_part_ + local_part_);
    }
    void a_missing_segment_whose_records_are_deleted_does_not_prevent_encryption() {
        fs::remove(*logs_below(remote_).begin());
        for (const int log_start : {2, 3}) {
            const std::string text =
                storage::encode_offsets({{{"orders", base::PartitionIndex(0)}, Offset(log_start)}});
            QVERIFY(platform::replace_file(disk_, data_ / "broker-1" / storage::log_start_checkpoint,
                                           base::as_bytes(text), false));
            QCOMPARE(keys_.open_and_encrypt().has_value(), log_start == 3);
        }
    }

    void a_restart_does_not_replace_an_unmounted_store_with_an_empty_one() {
        const RemoteStoreSpec spec{{root_ / "disk/kafka", {}, {}, {}}, data_, base::Uuid::metadata_topic()};
        QVERIFY(open_remote_store(spec, nullptr).value()->list({}, {}));
        fs::remove_all(root_ / "disk");
        probe_remote_store(spec, {}).value();
        VERIFY_FAILS_WITH(open_remote_store(spec, nullptr).value()->list({}, {}), "unavailable");
    }

    void a_restart_does_not_recreate_the_default_store() {
        const RemoteStoreSpec spec{{}, data_, base::Uuid::metadata_topic()};
        QVERIFY(open_remote_store(spec, nullptr).value()->list({}, {}));
        fs::remove_all(remote_root_of(spec));
        VERIFY_FAILS_WITH(open_remote_store(spec, nullptr).value()->list({}, {}), "unavailable");
    }
};

RIPARIUM_TEST(RemoteSegmentsTest)

} // namespace remote_segments_test

#include "remote_segments_test.moc"
