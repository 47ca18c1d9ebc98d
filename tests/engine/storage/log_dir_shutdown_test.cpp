#include "failure_rig.h"
#include "kafka/storage/log_dir.h"
#include "support/test_program.h"

using namespace test;

namespace {

struct OpenLogDir : LogFixture {
    base::Rng rng{1};
    base::TopicId id = base::Uuid::random(rng);
    std::unique_ptr<LogDir> dir;
    std::vector<std::unique_ptr<Log>> logs;

    static TopicPartition name(int index = 0) { return {"orders", base::PartitionIndex(index)}; }
    Result<> start() {
        logs.clear();
        dir.reset();
        auto opened = LogDir::open(disk, clock, rng, "/data", {"cluster", base::BrokerId(1)});
        if (opened) dir = std::move(*opened);
        return status_of(opened);
    }
    /// Starts with `count` logs of two records each.
    void populate(int count = 1) {
        QVERIFY(start());
        for (int i = 0; i < count; ++i) {
            logs.push_back(dir->open_log(name(i), id, {}).value());
            QVERIFY(append(*logs.back(), batch_of(2, "x", 1000)));
        }
    }
    Result<> stop(std::int64_t epoch = 0) {
        std::vector<Log*> all;
        for (const auto& log : logs) all.push_back(log.get());
        if (auto closed = dir->close_logs(all); !closed) return closed;
        const CheckpointRow row{name(), Offset(2), Offset(2), Offset(0), Offset(2)};
        return dir->close({&row, 1}, epoch);
    }
};

using DirSweep = FailureSweep<OpenLogDir>;

} // namespace

class LogDirShutdownTest : public QObject {
    Q_OBJECT
private slots:
    void a_first_start_reports_every_disk_error() {
        QCOMPARE((DirSweep{[](OpenLogDir&) {}, &OpenLogDir::start}.run()), "");
    }
    void a_start_durably_consumes_the_clean_shutdown_file() {
        const auto stopped = [](OpenLogDir& rig) {
            QVERIFY(rig.start());
            QVERIFY(rig.dir->close({}));
        };

        const auto clean_after_power_loss = [](OpenLogDir& rig) {
            rig.disk.power_cut();
            return QString(rig.start() && !rig.dir->was_clean() ? "unclean" : "clean");
        };

        QCOMPARE((DirSweep{stopped, &OpenLogDir::start, clean_after_power_loss}.run()), "");

        OpenLogDir rig;
        stopped(rig);
        QVERIFY(rig.start());
        QCOMPARE(clean_after_power_loss(rig), "unclean");
    }
    void a_shutdown_that_succeeds_despite_a_disk_error_is_durable() {
        for (const int count : {1, 5}) {
            const auto prepare = [&](OpenLogDir& rig) {
                rig.populate(count);
                for (const auto& log : std::span(rig.logs).subspan(1)) QVERIFY(log->close_unsynced());
            };

            const auto durable_files = [](OpenLogDir& rig) {
                rig.disk.power_cut();
                return file_names(rig.disk);
            };

            QCOMPARE((DirSweep{prepare, [](OpenLogDir& rig) { return rig.stop(); }, durable_files}.run()),
                     "");
        }
    }
    void a_shutdown_syncs_the_whole_disk_only_for_more_than_four_changed_logs() {
        for (const int changed : {4, 5}) {
            OpenLogDir rig;
            rig.populate(changed + 1);
            QVERIFY(rig.logs[1]->close());
            QVERIFY(rig.disk.sync_all("/"));
            rig.logs[0]->flushed(rig.logs[0]->flush_mark());

            QVERIFY(rig.disk.make_folder("/other"));
            QVERIFY(write_new_file(rig.disk, "/other/file", {}));

            QVERIFY(rig.stop());
            rig.disk.power_cut();
            QCOMPARE(rig.disk.exists("/other/file"), changed > 4);
            QCOMPARE(rig.disk.content(rig.segment(0, ".timeindex")).size(), 12U);
        }
    }
    void the_clean_epoch_is_kept_unless_a_log_lost_records() {
        for (const std::string_view lost : {"nothing", "segment", "folder", "epoch"}) {
            OpenLogDir rig;
            rig.populate();
            QVERIFY(rig.stop(0));
            QVERIFY(rig.start());
            QVERIFY(rig.stop(-1));

            if (lost == "segment") rig.disk.put(rig.segment(0), {});
            if (lost == "folder") QVERIFY(remove_tree(rig.disk, rig.folder));
            if (lost == "epoch") put_text(rig.disk, "/data/.kafka_cleanshutdown", R"({"version":12345})");

            QVERIFY(rig.start());
            for (const FoundPartition& found : rig.dir->found()) {
                rig.disk.fail_operation(1);
                QVERIFY(!rig.dir->open_log(found));
                QCOMPARE(rig.dir->open_log(found).value()->cleaned_to().value, lost == "segment" ? 0 : 2);
            }
            QCOMPARE(rig.dir->clean_epoch(), lost == "nothing" ? 0 : -1);
        }
    }
    void the_cleaner_checkpoint_is_written_only_when_it_changes() {
        OpenLogDir rig;
        QVERIFY(rig.start());

        for (const auto& [cleaned_to, files] : {std::pair(0, 3U), {5, 4U}, {5, 3U}, {0, 4U}}) {
            const CheckpointRow row{rig.name(), Offset(9), Offset(9), Offset(0), Offset(cleaned_to)};
            const auto before = rig.disk.writes();
            QVERIFY(rig.dir->checkpoint_job({&row, 1})());
            QCOMPARE(rig.disk.writes() - before, files);
        }

        VERIFY_EMPTY(read_offsets(rig.disk, "/data/log-start-offset-checkpoint").value());
    }
    void an_offline_directory_never_shuts_down_cleanly() {
        OpenLogDir rig;
        rig.populate();
        for (const char* why : {"first", "second"})
            rig.dir->take_offline({kafka::ErrorCode::kafka_storage_error, why});
        VERIFY_FAILS_WITH(rig.stop(), "first");
        QVERIFY(rig.start());
        QVERIFY(!rig.dir->was_clean());
    }
    void missing_directory_and_topic_ids_are_added() {
        OpenLogDir rig;
        put_text(rig.disk, "/data/meta.properties", "version=1\ncluster.id=cluster\nnode.id=1");
        rig.disk.put("/data/not-a-folder-0", {});
        QVERIFY(append(*rig.open(), batch_of(2, "x", 1000)));

        QVERIFY(rig.start());
        QVERIFY(!rig.dir->directory_id().is_zero());
        QVERIFY(!rig.dir->pending_deletions_job());

        rig.disk.fail_operation(2);
        QVERIFY(!rig.dir->open_log(rig.name(), rig.id, {}));
        for (const auto id : {rig.id, base::TopicId()})
            QCOMPARE(rig.dir->open_log(rig.name(), id, {}).value()->log_end_offset().value, 2);

        QVERIFY(rig.start());
        QCOMPARE(rig.dir->found().at(0).topic_id, rig.id);
    }
    void a_folder_of_another_topic_is_not_served_if_it_cannot_be_set_aside() {
        OpenLogDir rig;
        rig.populate();
        rig.disk.fail_operation(3); // After the open and the read of partition.metadata.
        QVERIFY(!rig.dir->open_log(rig.name(), base::Uuid::random(rig.rng), {}));
    }
    void a_partition_whose_folder_is_gone_ignores_its_old_checkpoints() {
        OpenLogDir rig;
        put_text(rig.disk, "/data/log-start-offset-checkpoint", "0\n1\norders 0 5\n");
        rig.populate();
        QCOMPARE(rig.logs[0]->log_start_offset().value, 0);
    }
    void deletions_log_every_disk_error() {
        const auto remove_now = [](OpenLogDir& rig) {
            for (const int index : {0, 1})
                rig.dir->remove(rig.name(index)).free_space(); // Partition 1 has no folder.
            return Result<>();
        };
        QCOMPARE((DirSweep{[](OpenLogDir& rig) { rig.populate(); }, remove_now}.run()), "");

        const auto interrupted = [](OpenLogDir& rig) {
            rig.disk.put("/data/orders-0.1-delete/file", {});
            QVERIFY(rig.start());
        };

        const auto resume = [](OpenLogDir& rig) {
            rig.dir->pending_deletions_job()();
            return Result<>();
        };
        QCOMPARE((DirSweep{interrupted, resume}.run()), "");
    }
};

RIPARIUM_TEST(LogDirShutdownTest)
#include "log_dir_shutdown_test.moc"
