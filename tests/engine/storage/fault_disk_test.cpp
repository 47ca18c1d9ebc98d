#include "kafka/storage/disk/fault_disk.h"

#include "base/assert.h"
#include "kafka/storage/log_dir.h"
#include "log_rig.h"
#include "platform/posix_disk.h"
#include "support/test_program.h"
#include "tiered_rig.h"

#include <QTemporaryDir>
#include <fstream>

using namespace std::chrono_literals;
using namespace storage;

namespace {

std::string text_of(Disk& disk, const fs::path& path) {
    const auto bytes = read_file(disk, path);
    return bytes ? std::string(base::as_text(*bytes)) : std::string("(none)");
}

/// A node's folder on a FaultDisk that wraps a real disk.
struct FaultDiskFixture {
    FaultDiskFixture() {
        (void)disk.make_folder(node);
        settle();
    }
    /// Makes everything written so far durable.
    void settle() {
        const auto synced = disk.sync_all(root);
        RIPARIUM_ASSERT(synced.has_value(), "the disk syncs");
    }
    std::shared_ptr<File> open(const fs::path& path, OpenMode mode = OpenMode::create) {
        auto file = disk.open(path, mode);
        return file ? *file : nullptr;
    }
    static Result<> write(File& file, std::string_view text, std::uint64_t at) {
        const Bytes part = base::as_bytes(text);
        return file.pwritev({&part, 1}, at);
    }
    /// Writes a file and syncs it and its folder.
    void put(const fs::path& path, std::string_view text) {
        const auto file = open(path);
        (void)write(*file, text, 0);
        (void)file->fdatasync();
        (void)disk.sync_folder(path.parent_path());
    }
    std::vector<std::string> names(const fs::path& folder) {
        std::vector<std::string> all;
        const auto entries = disk.list(folder);
        if (entries)
            for (const auto& entry : *entries) all.push_back(entry.name);
        return all;
    }

    QTemporaryDir temporary;
    fs::path root = temporary.path().toStdString();
    fs::path node = root / "broker-1";
    platform::PosixDisk real;
    FaultDisk disk{real};
};

using Names = std::vector<std::string>;

} // namespace

class FaultDiskTest : public QObject {
    Q_OBJECT
private slots:
    void a_power_loss_drops_exactly_the_unsynced_bytes() {
        FaultDiskFixture rig;
        {
            const auto file = rig.open(rig.node / "log");
            QVERIFY(rig.disk.sync_folder(rig.node));
            QVERIFY(FaultDiskFixture::write(*file, "synced", 0));
            QVERIFY(file->fdatasync());
            QVERIFY(FaultDiskFixture::write(*file, " and lost", 6));
        }

        QVERIFY(rig.disk.power_loss(rig.node));
        QCOMPARE(text_of(rig.disk, rig.node / "log"), std::string("synced"));
    }

    void syncing_a_folder_makes_its_entries_durable_but_not_those_of_subfolders() {
        FaultDiskFixture rig;
        for (const char* folder : {"orders-0", "orders-0.x", "orders-1"}) {
            QVERIFY(rig.disk.make_folder(rig.node / folder));
            const auto file = rig.open(rig.node / folder / "log");
            QVERIFY(FaultDiskFixture::write(*file, "x", 0));
            QVERIFY(file->fdatasync());
        }

        QVERIFY(rig.disk.sync_folder(rig.node));
        QVERIFY(rig.disk.sync_folder(rig.node / "orders-1"));

        QVERIFY(rig.disk.power_loss(rig.node));
        QCOMPARE(rig.names(rig.node), (Names{"orders-0", "orders-0.x", "orders-1"}));
        QCOMPARE(rig.names(rig.node / "orders-0"), Names());
        QCOMPARE(rig.names(rig.node / "orders-1"), Names{"log"});
    }
    void a_sync_through_a_read_only_descriptor_is_effective() {
        FaultDiskFixture rig;
        QVERIFY(replace_file(rig.disk, rig.node / "partition.metadata", base::as_bytes("id"), false));
        QVERIFY(rig.open(rig.node / "partition.metadata", OpenMode::read)->fdatasync());
        QVERIFY(rig.disk.sync_folder(rig.node));
        QVERIFY(rig.disk.power_loss(rig.node));
        QCOMPARE(text_of(rig.disk, rig.node / "partition.metadata"), std::string("id"));
    }
    void closing_and_reopening_a_file_does_not_make_it_durable() {
        FaultDiskFixture rig;
        rig.put(rig.node / "log", "one");

        {
            const auto file = rig.open(rig.node / "log");
            QVERIFY(FaultDiskFixture::write(*file, " two", 3));
        }

        {
            const auto file = rig.open(rig.node / "log");
            QCOMPARE(file->size().value(), std::uint64_t{7});
        }

        QVERIFY(rig.disk.power_loss(rig.node));
        QCOMPARE(text_of(rig.disk, rig.node / "log"), std::string("one"));
    }

    void preexisting_data_survives_a_power_loss() {
        FaultDiskFixture rig;
        std::ofstream(rig.node / "old") << "kept";
        {
            const auto file = rig.open(rig.node / "old", OpenMode::read_write);
            QVERIFY(FaultDiskFixture::write(*file, " lost", 4));
        }
        QVERIFY(rig.disk.power_loss(rig.node));
        QCOMPARE(text_of(rig.disk, rig.node / "old"), std::string("kept"));
    }

    void creations_and_renames_since_the_last_folder_sync_are_undone() {
        FaultDiskFixture rig;
        rig.put(rig.node / "before", "x");

        (void)rig.open(rig.node / "made");
        QVERIFY(rig.disk.make_folder(rig.node / "t-0" / "deeper"));
        (void)rig.open(rig.node / "t-0" / "log");
        QVERIFY(rig.disk.rename(rig.node / "before", rig.node / "after"));

        QVERIFY(rig.disk.power_loss(rig.node));
        QCOMPARE(rig.names(rig.node), Names{"before"});
        QCOMPARE(text_of(rig.disk, rig.node / "before"), std::string("x"));
    }

    void entries_of_synced_folders_survive() {
        FaultDiskFixture rig;
        QVERIFY(rig.disk.make_folder(rig.node / "t-0"));
        rig.put(rig.node / "t-0" / "log", "x");
        QVERIFY(rig.disk.sync_folder(rig.node));
        QVERIFY(rig.disk.power_loss(rig.node));
        QCOMPARE(text_of(rig.disk, rig.node / "t-0" / "log"), std::string("x"));
    }

    void an_unsynced_folder_rename_is_undone_with_its_contents() {
        FaultDiskFixture rig;
        QVERIFY(rig.disk.make_folder(rig.node / "t-0"));
        rig.put(rig.node / "t-0" / "log", "x");
        rig.settle();

        QVERIFY(rig.disk.rename(rig.node / "t-0", rig.node / "t-0.moved"));
        (void)rig.open(rig.node / "t-0.moved" / "new");

        QVERIFY(rig.disk.power_loss(rig.node));
        QCOMPARE(rig.names(rig.node), Names{"t-0"});
        QCOMPARE(rig.names(rig.node / "t-0"), Names{"log"});
    }

    void renaming_and_recreating_a_file_is_undone() {
        FaultDiskFixture rig;
        rig.put(rig.node / "log", "old");
        QVERIFY(rig.disk.rename(rig.node / "log", rig.node / "log.deleted"));
        (void)rig.open(rig.node / "log");
        QVERIFY(rig.disk.power_loss(rig.node));
        QCOMPARE(rig.names(rig.node), Names{"log"});
        QCOMPARE(text_of(rig.disk, rig.node / "log"), std::string("old"));
    }

    void a_synced_replacement_survives_and_an_unsynced_one_is_empty() {
        FaultDiskFixture rig;
        QVERIFY(replace_file(rig.disk, rig.node / "a", base::as_bytes("one"), true));
        QVERIFY(replace_file(rig.disk, rig.node / "a", base::as_bytes("two"), true));
        QVERIFY(replace_file(rig.disk, rig.node / "b", base::as_bytes("one"), true));
        QVERIFY(replace_file(rig.disk, rig.node / "b", base::as_bytes("two"), false));

        QVERIFY(rig.disk.power_loss(rig.node));
        QCOMPARE(text_of(rig.disk, rig.node / "a"), std::string("two"));
        QCOMPARE(text_of(rig.disk, rig.node / "b"), std::string(""));
        QCOMPARE(rig.names(rig.node), (Names{"a", "b"}));
    }

    void a_power_loss_does_not_affect_other_folders() {
        FaultDiskFixture rig;
        const fs::path other = rig.root / "broker-10"; // Has "broker-1" as a prefix.
        QVERIFY(rig.disk.make_folder(other));
        const auto file = rig.open(other / "log");
        QVERIFY(FaultDiskFixture::write(*file, "kept", 0));
        QVERIFY(rig.disk.power_loss(rig.node));
        QCOMPARE(text_of(rig.disk, other / "log"), std::string("kept"));
    }

    void a_log_recovers_on_a_full_disk() {
        FaultDiskFixture rig;
        base::ManualClock clock;
        LogConfig config;
        config.segment_bytes = 200;

        const auto open = [&] {
            return Log::open(rig.disk, clock, rig.node / "t-0", {"t", base::PartitionIndex(0)}, config, {});
        };

        auto log = open();
        for (int i = 0; i < 3; ++i) QVERIFY(test::append(**log, test::batch_of(9, "value", 1000)));
        log->reset();

        rig.disk.set(rig.node, {.full = true});
        log = open();
        QVERIFY(log);
        QCOMPARE(test::batches(**log, Offset(0)).size(), std::size_t{3});
    }

    void retention_deletes_the_closed_segments_on_a_full_disk() {
        FaultDiskFixture rig;
        base::ManualClock clock;
        LogConfig config;
        config.retention_bytes = 0;
        config.segment_bytes = 170;

        auto log = Log::open(rig.disk, clock, rig.node / "t-0", {"t", base::PartitionIndex(0)}, config, {});
        for (int i = 0; i < 4; ++i) QVERIFY(test::append(**log, test::TieredLog::batch_at(i)));

        rig.disk.set(rig.node, {.full = true});
        QVERIFY((*log)->apply_retention(Offset(4)));
        QCOMPARE((*log)->log_start_offset(), Offset(2));
    }

    void repeated_retention_on_a_full_disk_keeps_the_next_offset() {
        FaultDiskFixture rig;
        base::ManualClock clock;
        LogConfig config;
        config.retention_bytes = 0;
        const auto open = [&] {
            return Log::open(rig.disk, clock, rig.node / "t-0", {"t", base::PartitionIndex(0)}, config, {});
        };

        auto log = open();
        QVERIFY(test::append(**log, test::batch_of(3, "x", 1000)));

        rig.disk.set(rig.node, {.full = true});
        for (int pass = 0; pass < 2; ++pass) QVERIFY(!(*log)->apply_retention(Offset(3)));

        rig.disk.set(rig.node, {});
        QCOMPARE((*log)->apply_retention(Offset(3))->segments, std::size_t{1});
        log->reset();
        QCOMPARE((*open())->log_end_offset(), Offset(3));
    }

    void a_log_with_an_empty_transaction_index_opens_on_a_full_disk() {
        FaultDiskFixture rig;
        base::ManualClock clock;
        LogConfig config;
        config.segment_bytes = 170;
        const auto open = [&] {
            return Log::open(rig.disk, clock, rig.node / "t-0", {"t", base::PartitionIndex(0)}, config, {});
        };

        auto log = open();
        for (int i = 0; i < 5; ++i) QVERIFY(test::append(**log, test::TieredLog::batch_at(i)));
        log->reset();

        QVERIFY(
            rig.disk.open(rig.node / "t-0" / offset_file_name(Offset(2), ".txnindex"), OpenMode::truncate));
        rig.disk.set(rig.node, {.full = true});

        log = open();
        QVERIFY(log);
        QCOMPARE((*log)->aborted().entries().size(), std::size_t{1});
    }

    void a_full_disk_rejects_growth_but_allows_reads_and_recovers() {
        FaultDiskFixture rig;
        rig.put(rig.node / "log", "there");
        const auto file = rig.open(rig.node / "log");

        DiskFault full;
        full.full = true;
        rig.disk.set(rig.node, full);

        const auto refused = FaultDiskFixture::write(*file, "more", 5);
        QVERIFY(!refused.has_value());
        VERIFY_CONTAINS(refused.error().detail, "No space left");
        QVERIFY(FaultDiskFixture::write(*file, "THERE", 0)); // Overwriting needs no space.

        QVERIFY(!rig.open(rig.node / "new"));
        QVERIFY(!rig.disk.make_folder(rig.node / "t-0").has_value());
        QCOMPARE(rig.disk.space(rig.node)->free, std::uint64_t{0});
        QCOMPARE_GT(rig.disk.space(rig.root)->free, 0);
        QVERIFY(rig.disk.remove(rig.node / "nothing"));
        QCOMPARE(text_of(rig.disk, rig.node / "log"), std::string("THERE"));

        rig.disk.heal(rig.node);
        QVERIFY(FaultDiskFixture::write(*file, "more", 5));
        QCOMPARE(text_of(rig.disk, rig.node / "log"), std::string("THEREmore"));
    }

    void failed_syncs_leave_their_bytes_unsynced() {
        FaultDiskFixture rig;
        {
            const auto file = rig.open(rig.node / "log");
            QVERIFY(rig.disk.sync_folder(rig.node));

            DiskFault fault;
            fault.sync_fails = true;
            rig.disk.set(rig.node, fault);

            QVERIFY(FaultDiskFixture::write(*file, "lost", 0));
            QVERIFY(!file->fdatasync().has_value());
            QVERIFY(!rig.disk.sync_folder(rig.node).has_value());
            QVERIFY(!rig.disk.sync_all(rig.node).has_value());
        }

        QVERIFY(rig.disk.power_loss(rig.node));
        QCOMPARE(text_of(rig.disk, rig.node / "log"), std::string(""));
    }

    void a_file_exposes_its_descriptor_for_zero_copy_reads() {
        FaultDiskFixture rig;
        QCOMPARE_GE(rig.open(rig.node / "log")->descriptor(), 0);
    }

    void latency_applies_only_to_the_slow_folder() {
        FaultDiskFixture rig;
        DiskFault slow;
        slow.latency = 100ms;
        rig.disk.set(rig.node, slow);

        QCOMPARE(rig.disk.injected_latency(rig.node), base::Duration(100ms));
        QCOMPARE(rig.disk.injected_latency(rig.root / "broker-2"), base::Duration{});
        QCOMPARE(rig.disk.fault(rig.node), slow);

        rig.disk.heal(rig.node);
        QCOMPARE(rig.disk.injected_latency(rig.node), base::Duration{});
    }

    void a_log_recovers_after_a_power_cut_to_what_its_last_flush_covered() {
        FaultDiskFixture rig;
        const base::SystemClock clock;
        const TopicPartition name{"orders", base::PartitionIndex(0)};
        auto rng = base::Rng(1);
        const NodeIdentity identity{"MkU3OEVBNTcwNTJENDM2Qk", base::BrokerId(1)};

        Offset flushed_to;
        Offset written_to;
        {
            auto dir = storage::LogDir::open(rig.disk, clock, rng, rig.node, identity);
            QVERIFY(dir);
            auto log = (*dir)->open_log(name, base::Uuid::random(rng), {});
            QVERIFY(log);

            const std::string value(1000, 'v');
            for (int i = 0; i < 10; ++i) QVERIFY(test::append(**log, test::batch_of(3, value, 1000 + i)));

            const FlushJob job = (*log)->flush_job();
            QVERIFY(job.run());
            (*log)->flushed(job.mark);
            flushed_to = (*log)->log_end_offset();

            for (int i = 0; i < 10; ++i) QVERIFY(test::append(**log, test::batch_of(3, value, 2000 + i)));
            written_to = (*log)->log_end_offset();
        } // Killed without a clean close.

        QCOMPARE_GT(written_to, flushed_to);
        QVERIFY(rig.disk.power_loss(rig.node));

        auto dir = storage::LogDir::open(rig.disk, clock, rng, rig.node, identity);
        QVERIFY(dir);
        QVERIFY(!(*dir)->was_clean());
        QCOMPARE((*dir)->found().size(), std::size_t{1});

        auto log = (*dir)->open_log(name, *(*dir)->found()[0].topic_id, {});
        QVERIFY(log);
        QCOMPARE((*log)->log_end_offset(), flushed_to);
    }
};

RIPARIUM_TEST(FaultDiskTest)
#include "fault_disk_test.moc"
