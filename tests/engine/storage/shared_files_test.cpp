// Files that a snapshot shares through hard links, on the real disk.

#include "platform/posix_disk.h"
#include "support/test_program.h"

#include <QTemporaryDir>

class SharedFilesTest : public QObject {
    Q_OBJECT

    using Mode = platform::OpenMode;

    std::string content_of(const char* name) {
        return std::string(base::as_text(platform::read_file(disk_, folder_ / name).value()));
    }
    static bool write(platform::File& file, std::string_view text, std::uint64_t at) {
        const base::Bytes bytes = base::as_bytes(text);
        return file.pwritev({&bytes, 1}, at).has_value();
    }

    platform::PosixDisk disk_;
    std::optional<QTemporaryDir> temporary_;
    std::filesystem::path folder_;
    std::shared_ptr<platform::File> file_;

private slots:
    void init() {
        folder_ = temporary_.emplace().path().toStdString();
        file_ = disk_.open(folder_ / "live", Mode::create).value();
        QVERIFY(write(*file_, "saved", 0));
        QVERIFY(!file_->is_shared());

        const platform::WritePause pause;
        std::filesystem::create_hard_link(folder_ / "live", folder_ / "snapshot");
    }
    void cleanup() { QCOMPARE(content_of("snapshot"), "saved"); }

    void a_write_through_an_open_file_goes_to_a_copy() {
        QVERIFY(file_->is_shared());
        QVERIFY(write(*file_, "r!", 4));
        QVERIFY(!file_->is_shared());
        QCOMPARE(content_of("live"), "saver!");
    }
    void a_truncation_copies_unless_it_keeps_the_size() {
        QVERIFY(file_->truncate(5));
        QVERIFY(file_->is_shared());
        QVERIFY(file_->truncate(2));
        QCOMPARE(content_of("live"), "sa");
    }
    void the_copy_takes_the_name_that_the_file_has_now() {
        QVERIFY(disk_.rename(folder_ / "live", folder_ / "moved"));
        QVERIFY(write(*file_, "!", 5));
        QCOMPARE(content_of("moved"), "saved!");
        QVERIFY(!disk_.exists(folder_ / "live"));
    }
    void a_removed_file_can_still_be_written() {
        QVERIFY(disk_.remove(folder_ / "live"));
        QVERIFY(write(*file_, "!", 0));
    }
    void opening_with_truncation_makes_a_new_file() {
        QVERIFY(platform::write_new_file(disk_, folder_ / "live", base::as_bytes("new")));
        QCOMPARE(content_of("live").substr(0, 3), "new");
    }
};

RIPARIUM_TEST(SharedFilesTest)
#include "shared_files_test.moc"
