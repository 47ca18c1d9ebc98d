#include "kafka/storage/log_dir.h"
#include "kafka/storage/meta_properties.h"
#include "log_rig.h"
#include "platform/posix_disk.h"
#include "support/test_program.h"

#include <QScopeGuard>
#include <QTemporaryDir>
#include <sys/fsuid.h>
#include <sys/resource.h>
#include <unistd.h>

using namespace test;

namespace {

constexpr const char* cluster = "5L6g3nShT-eMCtK--X86sw";
const base::TopicId topic_id = *base::Uuid::parse("AAAAAAAAAAAAAAAAAAAABw");
const TopicPartition orders{"orders", base::PartitionIndex(0)};

std::string text(const MemoryDisk& disk, const path& name) {
    const auto bytes = disk.content(name);
    return std::string(base::as_text(bytes));
}

} // namespace

class LogDirTest : public QObject {
    Q_OBJECT
private slots:
    void init() { renew_disk(); }

    void a_new_folder_gets_meta_properties() {
        auto dir = open();
        QVERIFY(dir);
        const auto meta = text(disk_, "/data/broker-1/meta.properties");
        VERIFY_CONTAINS(meta, "version=1\ncluster.id=5L6g3nShT-eMCtK--X86sw\nnode.id=1\ndirectory.id=");
        const auto id = (*dir)->directory_id();
        dir->reset();
        QCOMPARE((*open())->directory_id(), id);
    }

    void a_folder_of_another_cluster_or_node_is_rejected_and_left_unchanged() {
        (void)open();
        const auto before = disk_.content("/data/broker-1/meta.properties");

        const auto other = LogDir::open(disk_, clock_, rng_, "/data/broker-1",
                                        {"xxxxxxxxxxxxxxxxxxxxxx", base::BrokerId(1)});
        VERIFY_CONTAINS(other.error().detail, "belongs to cluster 5L6g3nShT-eMCtK--X86sw");
        const auto node = LogDir::open(disk_, clock_, rng_, "/data/broker-1", {cluster, base::BrokerId(2)});
        VERIFY_CONTAINS(node.error().detail, "belongs to node 1, not to node 2");
        QCOMPARE(disk_.content("/data/broker-1/meta.properties"), before);

        disk_.put("/data/broker-1/meta.properties", {'x'});
        VERIFY_CONTAINS(open().error().detail, "cannot be parsed");
    }

    void kafkas_meta_properties_are_understood() {
        const std::string kafka =
            "#\n#Sat Nov 21 12:00:00 UTC 2026\nnode.id=1\ndirectory.id=AAAAAAAAAAAAAAAAAAAABw\nversion=1\n"
            "cluster.id=5L6g3nShT-eMCtK--X86sw\n";
        disk_.put("/data/broker-1/meta.properties", {kafka.begin(), kafka.end()});
        QCOMPARE((*open())->directory_id(), topic_id);
        QVERIFY(MetaProperties::decode(kafka));
        QVERIFY(!MetaProperties::decode("node.id=1\nversion=2\ncluster.id=5L6g3nShT-eMCtK--X86sw\n"));
        QVERIFY(!MetaProperties::decode("node.id=1\nversion=1\n"));
    }

    void replace_file_is_atomic_and_reports_every_failure() {
        const std::vector<base::Byte> before{'o', 'l', 'd'};
        const std::vector<base::Byte> after{'n', 'e', 'w', '!'};

        int failures = 0;
        for (std::uint64_t failing = 1;; ++failing) {
            disk_.put("/data/checkpoint", before);
            disk_.fail_operation(failing);
            const bool replaced = replace_file(disk_, "/data/checkpoint", after, true).has_value();
            disk_.heal();

            const auto content = disk_.content("/data/checkpoint");
            if (replaced) QCOMPARE(content, after);
            if (content != before) QCOMPARE(content, after);

            if (replaced) break;
            ++failures;
        }

        QCOMPARE_GT(failures, 3); // open, write, sync, rename
    }

    void checkpoints_use_kafkas_text_format() {
        auto dir = *open();
        const std::vector<CheckpointRow> rows{
            {orders, Offset(90), Offset(100), Offset(0)},
            {{"events.v2", base::PartitionIndex(11)}, Offset(5), Offset(6), Offset(4)},
        };
        QVERIFY(dir->checkpoint_job(rows)());

        const path folder = "/data/broker-1";
        QCOMPARE(text(disk_, folder / "recovery-point-offset-checkpoint"),
                 std::string("0\n2\nevents.v2 11 5\norders 0 90\n"));
        QCOMPARE(text(disk_, folder / "replication-offset-checkpoint"),
                 std::string("0\n2\nevents.v2 11 6\norders 0 100\n"));
        QCOMPARE(text(disk_, folder / "log-start-offset-checkpoint"), std::string("0\n1\nevents.v2 11 4\n"));

        dir.reset();
        QCOMPARE((*open())->checkpointed_high_watermark(orders), Offset(100));
    }

    void a_clean_shutdown_is_detected_only_at_the_next_start() {
        auto dir = *open();
        auto log = *dir->open_log(orders, topic_id, {});
        QVERIFY(append(*log, batch_of(3, "a", 1000)));

        QVERIFY(log->close());
        const std::vector<CheckpointRow> rows{{orders, log->recovery_point(), Offset(3), Offset(0)}};
        log.reset();
        QVERIFY(dir->close(rows, 42));
        QCOMPARE(text(disk_, "/data/broker-1/.kafka_cleanshutdown"),
                 std::string("{\"version\":0,\"brokerEpoch\":42}"));

        dir.reset();
        disk_.power_cut(); // everything was synced
        dir = *open();
        QVERIFY(dir->was_clean());
        QCOMPARE(dir->found().size(), std::size_t{1});
        QCOMPARE(dir->found()[0].topic_id, topic_id);

        log = *dir->open_log(orders, topic_id, {});
        QCOMPARE(log->log_end_offset(), Offset(3));
        QVERIFY(!log->recovery().scanned);

        log.reset();
        dir.reset();
        disk_.power_cut();
        QVERIFY(!(*open())->was_clean());
    }

    void many_logs_are_closed_with_one_sync() {
        for (const int count : {2, 20}) {
            renew_disk();
            auto dir = *open();

            std::vector<std::unique_ptr<Log>> logs;
            std::vector<Log*> all;
            std::vector<CheckpointRow> rows;
            for (int i = 0; i < count; ++i) {
                logs.push_back(*dir->open_log({"orders", base::PartitionIndex(i)}, topic_id, {}));
                all.push_back(logs.back().get());
                QVERIFY(append(*logs.back(), batch_of(3, "a", 1000)));
            }

            QVERIFY(dir->close_logs(all));
            for (const auto& log : logs) {
                QCOMPARE(log->recovery_point(), Offset(3));
                rows.push_back({log->partition(), log->recovery_point(), Offset(3), Offset(0)});
            }

            logs.clear();
            QVERIFY(dir->close(rows));

            dir.reset();
            disk_.power_cut();
            dir = *open();
            QVERIFY(dir->was_clean());

            for (int i = 0; i < count; ++i) {
                const auto log = *dir->open_log({"orders", base::PartitionIndex(i)}, topic_id, {});
                QCOMPARE(log->log_end_offset(), Offset(3));
                QVERIFY(!log->recovery().scanned);
            }
        }
    }

    void records_deleted_inside_a_kept_segment_stay_deleted() {
        auto dir = *open();
        auto log = *dir->open_log(orders, topic_id, {});
        for (int i = 0; i < 5; ++i) QVERIFY(append(*log, batch_of(1, "a", 1000)));

        log->set_log_start_offset(Offset(3));
        const std::vector<CheckpointRow> rows{{orders, Offset(0), Offset(5), log->log_start_offset()}};
        QVERIFY(dir->checkpoint_job(rows)());

        log.reset();
        dir.reset();
        log = *(dir = *open())->open_log(orders, topic_id, {});
        QCOMPARE(log->log_start_offset(), Offset(3));
    }

    void a_folder_with_another_topic_id_is_renamed_as_stray() {
        auto dir = *open();
        auto log = *dir->open_log(orders, topic_id, {});
        QVERIFY(append(*log, batch_of(3, "a", 1000)));

        log.reset();
        dir.reset();
        dir = *open();
        log = *dir->open_log(orders, base::Uuid::random(rng_), {});
        QCOMPARE(log->log_end_offset(), Offset(0));

        bool aside = false;
        for (const auto& name : disk_.files()) {
            const auto folder = name.parent_path().filename().string();
            aside = aside || (folder.starts_with("orders-0.") && folder.ends_with("-stray"));
        }
        QVERIFY(aside);

        log.reset();
        dir.reset();
        VERIFY_EMPTY((*open())->found()); // A stray folder is not listed.
    }

    void a_deleted_partition_is_renamed_first_and_removed_later() {
        auto dir = *open();
        const path folder = "/data/broker-1";

        const auto write = [&] {
            const auto log = *dir->open_log(orders, topic_id, {});
            QVERIFY(append(*log, batch_of(3, "a", 1000)));
        };

        dir->remove(orders).free_space(); // A no-op: it was never written.

        write();
        const auto removal = dir->remove(orders);
        removal.rename_folder();
        QVERIFY(!disk_.exists(folder / "orders-0"));
        QCOMPARE((*dir->open_log(orders, topic_id, {}))->log_end_offset(), Offset(0));

        removal.free_space();
        for (const auto& name : disk_.files()) QCOMPARE(name.parent_path(), folder);
    }

    void a_clean_shutdown_completes_pending_deletions() {
        auto dir = *open();
        auto log = *dir->open_log(orders, topic_id, {});
        QVERIFY(append(*log, batch_of(3, "a", 1000)));
        log.reset();
        const auto removal = dir->remove(orders); // Its jobs never run.
        QVERIFY(dir->close({}));
        dir.reset();
        VERIFY_EMPTY((*open())->found());
    }

    void a_recreated_partition_starts_empty_while_the_old_one_awaits_deletion() {
        auto dir = *open();
        const path folder = "/data/broker-1";
        const auto old = base::Uuid::random(rng_);
        auto log = *dir->open_log(orders, old, {});
        QVERIFY(append(*log, batch_of(3, "a", 1000)));
        log.reset();

        const auto removal = dir->remove(orders); // Its jobs are still queued.
        log = *dir->open_log(orders, topic_id, {});
        QCOMPARE(log->log_end_offset(), Offset(0));
        QVERIFY(append(*log, batch_of(2, "b", 1000)));

        removal.rename_folder(); // Must not rename the new folder.
        QVERIFY(disk_.exists(folder / "orders-0"));

        log.reset();
        dir.reset(); // Killed before the old files were removed.
        dir = *open();
        QCOMPARE(dir->found().size(), std::size_t{1});
        QCOMPARE((*dir->open_log(orders, topic_id, {}))->log_end_offset(), Offset(2));

        dir->pending_deletions_job()();
        for (const auto& name : disk_.files())
            if (name.parent_path() != folder) QCOMPARE(name.parent_path(), folder / "orders-0");
    }

    void more_logs_than_file_descriptors_can_be_written_and_read() {
        QTemporaryDir temporary;
        platform::PosixDisk real;

        rlimit before{};
        QCOMPARE(getrlimit(RLIMIT_NOFILE, &before), 0);
        rlimit few = before;
        few.rlim_cur = 120;
        QCOMPARE(setrlimit(RLIMIT_NOFILE, &few), 0);
        const auto restore = qScopeGuard([&] { setrlimit(RLIMIT_NOFILE, &before); });

        auto dir = LogDir::open(real, clock_, rng_, temporary.filePath("broker-1").toStdString(),
                                {cluster, base::BrokerId(1)});
        QVERIFY(dir);

        std::vector<std::unique_ptr<Log>> logs;
        for (int i = 0; i < 300; ++i) {
            auto log = (*dir)->open_log({"wide", base::PartitionIndex(i)}, topic_id, {});
            QVERIFY(log);
            logs.push_back(std::move(*log));
        }

        for (int round = 0; round < 2; ++round) {
            for (const auto& log : logs) {
                const auto written = append(*log, batch_of(1, "x", 1));
                QVERIFY(written);
                QVERIFY(log->flush_job().run); // This also opens the file.
            }
        }
        QCOMPARE_LE((*dir)->open_files().size(), 90);
        for (const auto& log : logs) QCOMPARE(batches(*log, Offset(0)).size(), std::size_t{2});

        logs.clear();
        QCOMPARE((*dir)->open_files().size(), std::size_t{0});
    }

    void rolling_every_open_log_does_not_exhaust_the_file_limit() {
        QTemporaryDir temporary;
        platform::PosixDisk real;

        rlimit before{};
        QCOMPARE(getrlimit(RLIMIT_NOFILE, &before), 0);
        rlimit few = before;
        few.rlim_cur = 120;
        QCOMPARE(setrlimit(RLIMIT_NOFILE, &few), 0);
        const auto restore = qScopeGuard([&] { setrlimit(RLIMIT_NOFILE, &before); });

        auto dir = LogDir::open(real, clock_, rng_, temporary.filePath("broker-1").toStdString(),
                                {cluster, base::BrokerId(1)});
        QVERIFY(dir);

        LogConfig one_batch_per_segment;
        one_batch_per_segment.segment_bytes = 100;
        std::vector<std::unique_ptr<Log>> logs;
        for (int i = 0; i < 70; ++i) { // One file each fits the limit, and two do not.
            logs.push_back(
                (*dir)->open_log({"wide", base::PartitionIndex(i)}, topic_id, one_batch_per_segment).value());
        }

        for (int round = 0; round < 2; ++round) {
            for (const auto& log : logs) {
                const auto written = append(*log, batch_of(1, "x", 1));
                QVERIFY(written);
            }
        }
    }

    void only_valid_partition_folder_names_parse() {
        QVERIFY(TopicPartition::parse("orders-0"));
        QCOMPARE(TopicPartition::parse("a-b-12")->topic, std::string("a-b"));
        QCOMPARE(TopicPartition::parse("__cluster_metadata-0")->partition, base::PartitionIndex(0));
        for (const char* name : {"orders", "orders-", "-0", "orders-x", "orders-01", "orders-99999999999",
                                 "orders-0.0123-delete", "orders-0.0123-stray", "or ders-0", ""})
            QVERIFY2(!TopicPartition::parse(name).has_value(), name);
    }

    void the_folder_lock_keeps_out_a_second_process() {
        QTemporaryDir temporary;
        platform::PosixDisk disk;
        const path folder = path(temporary.path().toStdString()) / "broker-1";
        auto first = LogDir::open(disk, clock_, rng_, folder, {cluster, base::BrokerId(1)});
        QVERIFY(first);

        const auto second = LogDir::open(disk, clock_, rng_, folder, {cluster, base::BrokerId(1)});
        VERIFY_CONTAINS(second.error().detail, folder.string());
        VERIFY_CONTAINS(second.error().detail, "another process");

        first->reset();
        QVERIFY(LogDir::open(disk, clock_, rng_, folder, {cluster, base::BrokerId(1)}));
    }

    void a_permission_error_suggests_the_next_step() {
        QTemporaryDir read_only;
        const path parent = read_only.path().toStdString();
        std::filesystem::permissions(parent,
                                     std::filesystem::perms::owner_read | std::filesystem::perms::owner_exec);

        platform::PosixDisk disk;
        constexpr uid_t unprivileged_user = 65534;
        ::setfsuid(
            unprivileged_user); // Drops root's permission to write anywhere. Has no effect for other users.
        const auto dir = LogDir::open(disk, clock_, rng_, parent / "broker-1", {cluster, base::BrokerId(1)});
        ::setfsuid(::geteuid());

        QVERIFY(!dir);
        VERIFY_CONTAINS(dir.error().detail, "choose another folder");
    }

    void logs_survive_restarts_on_a_real_disk() {
        QTemporaryDir temporary;
        platform::PosixDisk disk;
        const path folder = path(temporary.path().toStdString()) / "broker-1";

        for (int run = 0; run < 3; ++run) {
            auto dir = *LogDir::open(disk, clock_, rng_, folder, {cluster, base::BrokerId(1)});
            auto log = *dir->open_log(orders, topic_id, {.segment_bytes = 3 << 20});
            QCOMPARE(log->log_end_offset(), Offset(run * 600));

            for (int i = 0; i < 600; ++i) stage(*log, batch_of(1, std::string(10'000, 'x'), 1000));
            QVERIFY(log->write_staged());
            QCOMPARE(batches(*log, Offset(0)).size(), static_cast<std::size_t>(600 * (run + 1)));
            if (run != 1) continue;

            QVERIFY(log->close());
            const std::vector<CheckpointRow> rows{{orders, log->recovery_point(), Offset(0), Offset(0)}};
            log.reset();
            QVERIFY(dir->close(rows));
        }
    }

private:
    Result<std::unique_ptr<LogDir>> open() {
        return LogDir::open(disk_, clock_, rng_, "/data/broker-1", {cluster, base::BrokerId(1)});
    }

    void renew_disk() {
        std::destroy_at(&disk_);
        std::construct_at(&disk_);
    }

    MemoryDisk disk_;
    base::ManualClock clock_;
    base::Rng rng_{1};
};

RIPARIUM_TEST(LogDirTest)
#include "log_dir_test.moc"
