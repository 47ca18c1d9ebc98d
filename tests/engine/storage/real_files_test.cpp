#include "failure_rig.h"
#include "platform/posix_disk.h"
#include "platform/posix_io.h"
#include "platform/private_files.h"
#include "support/test_program.h"

#include <QScopeGuard>
#include <QTemporaryDir>
#include <cerrno>
#include <csignal>
#include <fcntl.h>
#include <sys/resource.h>
#include <unistd.h>

using namespace test;

namespace {

struct RealFolder {
    QTemporaryDir temporary;
    path root = temporary.path().toStdString(), file = root / "file", missing = root / "missing/file";
    platform::PosixDisk disk;
};

int mode_of(const path& name) {
    return static_cast<int>(fs::status(name).permissions());
}

} // namespace

class RealFilesTest : public QObject {
    Q_OBJECT
private slots:
    void a_private_folder_is_created_or_restricted() {
        RealFolder real;
        const path folder = real.root / "keys";
        for (const int mode : {0750, 0705, 0700}) {
            QVERIFY(platform::make_private_folder(folder));
            QCOMPARE(mode_of(folder), 0700);
            fs::permissions(folder, fs::perms(mode));
        }

        QVERIFY(platform::write_private_file(real.file, ""));
        VERIFY_FAILS_WITH(platform::make_private_folder(real.file), "cannot be made");
        VERIFY_FAILS_WITH(platform::make_private_folder(real.missing), "cannot be made");

        fs::create_symlink(real.missing, real.root / "link");
        VERIFY_FAILS_WITH(platform::make_private_folder(real.root / "link"), "cannot be read");
    }
    void only_a_folder_that_is_not_shared_is_restricted_to_its_owner() {
        RealFolder real;
        for (const auto& [before, after] : {std::pair(0755, 0700), {01700, 01700}, {01777, 01777}}) {
            LoggedLines warnings;
            fs::permissions(real.root, fs::perms(before));

            platform::restrict_to_owner(real.root);
            QCOMPARE(mode_of(real.root), after);
            QCOMPARE(warnings.count, after == 01777 ? 1 : 0);
        }

        QVERIFY(platform::write_private_file(real.file, ""));
        fs::permissions(real.file, fs::perms(0644));
        platform::restrict_to_owner(real.file);
        QCOMPARE(mode_of(real.file), 0644);

        fs::permissions(real.root, fs::perms(0755));
        if (::chown(real.root.c_str(), ::geteuid() + 1, ::getegid()) != 0)
            return; // Only root can give it away.
        platform::restrict_to_owner(real.root);
        QCOMPARE(mode_of(real.root), 0755);
    }
    void a_private_file_is_read_only_if_it_is_private_and_at_most_one_mebibyte() {
        RealFolder real;
        const std::string largest(1U << 20U, 'k');
        QVERIFY(platform::write_private_file(real.file, largest));
        QCOMPARE(mode_of(real.file), 0600);

        errno = EINTR; // A stale value must not cause a retry.
        QCOMPARE(platform::read_private_file(real.file).value(), largest);

        for (const int mode : {0640, 0604}) {
            fs::permissions(real.file, fs::perms(mode));
            VERIFY_FAILS_WITH(platform::read_private_file(real.file), "chmod 600");
        }

        QVERIFY(platform::write_private_file(real.file, largest + 'k'));
        QVERIFY(!platform::read_private_file(real.file));

        VERIFY_FAILS_WITH(platform::read_private_file(real.missing), "No such file");
        VERIFY_FAILS_WITH(platform::read_private_file(real.root), "Is a directory");
    }
    void a_failed_write_keeps_the_old_private_file() {
        RealFolder real;
        VERIFY_FAILS_WITH(platform::write_private_file(real.missing, "new"), "No such file");
        QVERIFY(platform::make_private_folder(real.root / "folder"));
        QVERIFY(!platform::write_private_file(real.root / "folder", "new"));

        QVERIFY(platform::write_private_file(real.file, "old"));

        rlimit limit{};
        ::getrlimit(RLIMIT_FSIZE, &limit);
        const rlimit two_bytes{2, limit.rlim_max};
        const auto handler = std::signal(SIGXFSZ, SIG_IGN);

        ::setrlimit(RLIMIT_FSIZE, &two_bytes);
        const auto written = platform::write_private_file(real.file, "new");
        ::setrlimit(RLIMIT_FSIZE, &limit);
        std::signal(SIGXFSZ, handler);

        VERIFY_FAILS_WITH(written, "File too large");
        QCOMPARE(platform::read_private_file(real.file).value(), "old");
    }
    void descriptor_0_is_usable_and_is_closed_again() {
        RealFolder real;
        const platform::Descriptor input(::dup(0));
        const auto restore = qScopeGuard([&] { ::dup2(input.get(), 0); });
        ::close(0); // A service may be started without standard input.

        QVERIFY(platform::write_private_file(real.file, "x"));
        QVERIFY(platform::read_private_file(real.file));
        QVERIFY(read_file(real.disk, real.file));
        QVERIFY(real.disk.sync_folder(real.root));
        QVERIFY(real.disk.lock(real.file));

        {
            errno = EINTR;
            const platform::DirectoryLock lock(real.root);
            VERIFY_FAILS_WITH(real.disk.lock(real.root / ".turn"), "in use");
        }

        QCOMPARE(::fcntl(0, F_GETFD), -1);
    }
    void a_lock_is_released_while_a_starting_child_has_a_copy_of_its_descriptor() {
        RealFolder real;
        const int next_descriptor = platform::Descriptor(::dup(2)).get();
        auto lock = real.disk.lock(real.file).value();
        const platform::Descriptor inherited(::dup(next_descriptor));
        QCOMPARE_GE(inherited.get(), 0);
        lock.reset();
        QVERIFY(real.disk.lock(real.file));
    }
    void the_record_lock_of_a_kafka_broker_is_respected() {
        RealFolder real;
        const auto file = real.disk.open(real.file, OpenMode::create).value();
        QCOMPARE(::lockf(file->descriptor(), F_TLOCK, 0), 0);
        VERIFY_FAILS_WITH(real.disk.lock(real.file), "in use");
    }
    void failed_system_calls_are_reported_with_their_cause() {
        RealFolder real;
        Disk& disk = real.disk;
        for (const Result<>& result :
             {status_of(disk.list(real.missing)), disk.rename(real.missing, real.file),
              disk.sync_folder(real.missing), disk.sync_all(real.missing),
              status_of(disk.space(real.missing)), status_of(disk.lock(real.missing)),
              status_of(disk.open(real.file, OpenMode::read_write))})
            VERIFY_FAILS_WITH(result, "No such file");

        const auto file = platform::adopt_file(platform::Descriptor(-1), real.file);
        Byte bytes[1] = {};
        const Bytes part(bytes);
        for (const Result<>& result : {file->pwritev({&part, 1}, 0), status_of(file->pread(bytes, 0)),
                                       file->fdatasync(), file->truncate(0), status_of(file->size())})
            VERIFY_FAILS_WITH(result, "Bad file descriptor");

        QVERIFY(write_new_file(disk, real.file, part));
        QVERIFY(!disk.remove(real.root));
        QVERIFY(!disk.make_folder(real.file));

        QVERIFY(disk.remove(real.missing));
        QVERIFY(disk.sync_folder("/proc")); // This file system cannot sync a directory.

        QVERIFY(disk.make_folder(real.missing));
        QVERIFY(disk.space(real.missing));
        QCOMPARE(mode_of(real.missing), 0700);
    }
    void a_write_takes_any_number_of_parts_and_a_read_ends_with_the_file() {
        RealFolder real;
        const auto file = real.disk.open(real.file, OpenMode::create).value();
        const std::vector<Bytes> parts(600, base::as_bytes(std::string_view("ab")));
        std::vector<Byte> bytes(2000);

        errno = EINTR; // A stale value must not cause a retry.
        QVERIFY(file->pwritev(parts, 0));
        QCOMPARE(file->pread(bytes, 1).value(), 1199U);

        QVERIFY(read_file(real.disk, real.file, 1200));
        QVERIFY(!read_file(real.disk, real.file, 1199));

        QVERIFY(write_new_file(real.disk, real.file, {}));
        QCOMPARE(file->size().value(), 0U);
    }
};

RIPARIUM_TEST(RealFilesTest)
#include "platform/descriptor.h"
#include "real_files_test.moc"
