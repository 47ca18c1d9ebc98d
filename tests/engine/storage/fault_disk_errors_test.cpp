#include "failure_rig.h"
#include "kafka/storage/disk/fault_disk.h"
#include "kafka/storage/disk/metered_disk.h"
#include "support/test_program.h"

using namespace test;

namespace {

/// A FaultDisk over a disk that can fail too. The file /node/old holds four synced bytes.
struct LayeredDisk {
    MemoryDisk disk;
    FaultDisk outer{disk};
    const path old = "/node/old";

    LayeredDisk() { put_text(disk, old, "1234"); }
    std::shared_ptr<File> open(OpenMode mode = OpenMode::create) { return outer.open(old, mode).value(); }
    static Result<> write(File& file, std::uint64_t at) {
        const Bytes part = base::as_bytes(std::string_view("ab"));
        return file.pwritev({&part, 1}, at);
    }
    QByteArray after_power_loss() {
        if (!outer.power_loss("/node")) return "failed";
        return QByteArray::fromStdString(std::string(base::as_text(disk.content(old))));
    }
};

} // namespace

class FaultDiskErrorsTest : public QObject {
    Q_OBJECT
private slots:
    void errors_of_the_inner_disk_are_passed_on() {
        const auto use = [](LayeredDisk& rig) {
            MeteredDisk disk(rig.outer);
            const Bytes text = base::as_bytes(std::string_view("x"));

            Result<> result = probe_free_space(disk, "/node", 10);
            if (result) result = replace_file(disk, rig.old, text, true);
            if (result) result = status_of(read_file(disk, rig.old));
            if (result) result = disk.sync_all("/node");
            if (result) result = disk.make_folder("/node/folder");
            if (result) result = write_new_file(disk, "/node/new", text);
            return result ? rig.outer.power_loss("/node") : result;
        };

        QCOMPARE((FailureSweep<LayeredDisk>{[](LayeredDisk&) {}, use}.run()), "");
    }
    void a_free_space_probe_writes_only_if_there_is_room() {
        LayeredDisk rig;
        QVERIFY(probe_free_space(rig.outer, "/node", 10));
        QCOMPARE(rig.disk.writes(), 1);
        QCOMPARE(rig.disk.files().size(), 1);
        rig.outer.set("/node", {.full = true});
        VERIFY_FAILS_WITH(probe_free_space(rig.outer, "/node", 1), "0 bytes left");
        rig.disk.fail_operation(1);
        QVERIFY(!rig.outer.space("/node"));
    }
    void each_fault_affects_only_its_own_operations_and_folder() {
        for (const path folder : {"/node", "/no", "/else"}) {
            for (const DiskFault fault : {DiskFault{}, {.full = true}, {.sync_fails = true}}) {
                LayeredDisk rig;
                rig.outer.set(folder, fault);
                const DiskFault due = folder == "/node" ? fault : DiskFault();
                QCOMPARE(rig.outer.fault("/node"), due);

                const auto file = rig.open();
                file->preallocate(0, 100);
                QCOMPARE(rig.disk.reserved(rig.old) == 0, due.full);
                QCOMPARE(rig.outer.space("/node")->free == 0, due.full);

                QVERIFY(rig.write(*file, 2));
                QVERIFY(file->truncate(3));
                QVERIFY(rig.outer.make_folder("/node"));
                VERIFY_FAILS_WITH(rig.outer.open("/node/none", OpenMode::read), "no such file");

                for (const Result<>& grown :
                     {rig.write(*file, 3), file->truncate(9), rig.outer.make_folder("/node/a")})
                    QCOMPARE(!grown, due.full);
                for (const Result<>& synced :
                     {file->fdatasync(), rig.outer.sync_folder("/node"), rig.outer.sync_all("/node")})
                    QCOMPARE(!synced, due.sync_fails);
            }
        }
    }
    void only_bytes_that_a_successful_sync_covered_survive() {
        // Steps: a digit writes two bytes there, s syncs the file, a syncs the disk, < and > truncate to 2
        // and 8 bytes, o and t open it again without and with truncation, r replaces it, and ! fails the next
        // step.
        const std::pair<std::string_view, const char*> histories[] = {
            {"", "1234"},     {"4!s", "1234"}, {"<2", "12"},   {">", "1234"},     {"!<4", "1234"},
            {"t0", ""},       {"o4", "1234"},  {"a4", "1234"}, {"4a6", "1234ab"}, {"40s6", "ab34ab"},
            {"!4s4", "1234"}, {"r", ""},       {"4t", ""}};

        for (const auto& [steps, left] : histories) {
            LayeredDisk rig;
            auto file = rig.open();

            for (const char step : steps) {
                if (step >= '0' && step <= '9')
                    (void)rig.write(*file, static_cast<std::uint64_t>(step - '0'));
                if (step == 's') (void)file->fdatasync();
                if (step == 'a') QVERIFY(rig.outer.sync_all("/node"));
                if (step == '<' || step == '>') (void)file->truncate(step == '<' ? 2 : 8);
                if (step == 'o' || step == 't') rig.open(step == 't' ? OpenMode::truncate : OpenMode::create);
                if (step == 'r') QVERIFY(replace_file(rig.outer, rig.old, base::as_bytes(steps), false));
                if (step == '!') rig.disk.fail_operation(1);
            }

            file.reset();
            FOR_CASE(steps.data(), QCOMPARE(rig.after_power_loss(), left));
        }
    }
    void undoing_a_rename_never_overwrites_a_synced_file() {
        LayeredDisk rig;
        QVERIFY(rig.disk.make_folder("/node/sub"));
        QVERIFY(rig.outer.rename(rig.old, "/node/sub/moved"));
        QVERIFY(replace_file(rig.outer, rig.old, base::as_bytes(std::string_view("new")), true));
        QVERIFY(rig.outer.make_folder("/node/gone"));
        QVERIFY(rig.disk.remove("/node/gone"));
        QCOMPARE(rig.after_power_loss(), "new");
    }
    void a_power_loss_affects_every_file_and_metering_counts_their_bytes() {
        LayeredDisk rig;
        MeteredDisk metered(rig.outer);
        QVERIFY(write_new_file(metered, "/node/new", base::as_bytes(std::string_view("abc"))));
        QVERIFY(rig.write(*rig.open(), 4));
        QCOMPARE(metered.uses().writes.bytes.load(), 3);
        QCOMPARE(rig.after_power_loss(), "1234");
        QVERIFY(!rig.disk.exists("/node/new"));
    }
};

RIPARIUM_TEST(FaultDiskErrorsTest)
#include "fault_disk_errors_test.moc"
