// Encrypted files must behave like plain files.
#ifndef Q_MOC_RUN
#include "base/rng.h"
#include "platform/posix_disk.h"
#include "session/local/security/encrypted_disk.h"
#include "support/test_program.h"

#include <QTemporaryDir>
#include <iostream>
#endif

using namespace local;
namespace fs = std::filesystem;

namespace {

using base::Byte;
using base::Bytes;
using platform::OpenMode;

/// A data folder with an encrypted disk on top.
struct EncryptedDiskFixture {
    QTemporaryDir folder;
    fs::path data = fs::path(folder.path().toStdString());
    fs::path log = data / "broker-1" / "orders-0" / "0.log";
    platform::PosixDisk plain;
    EncryptedDisk disk{plain};
    std::shared_ptr<SharedKeyring> keys =
        std::make_shared<SharedKeyring>(crypto::Keyring(crypto::SecretKey::random(), 0));

    EncryptedDiskFixture() {
        disk.enable_encryption(keys, data);
        QVERIFY(disk.make_folder(log.parent_path()));
    }
};

std::vector<Byte> random_bytes(base::Rng& rng, std::size_t size) {
    std::vector<Byte> bytes(size);
    for (Byte& byte : bytes) byte = static_cast<Byte>(rng.next());
    return bytes;
}

void append(platform::File& file, std::string_view text) {
    const Bytes part = base::as_bytes(text);
    QVERIFY(file.pwritev({&part, 1}, *file.size()));
}

std::string text_of(platform::Disk& disk, const fs::path& path) {
    const auto bytes = platform::read_file(disk, path);
    return bytes ? std::string(base::as_text(*bytes)) : "(" + bytes.error().detail + ")";
}

/// An encrypted file together with its expected contents.
struct ModelFile {
    std::vector<Byte> expected;
    std::shared_ptr<platform::File> file;

    void write(base::Rng& rng, std::uint64_t position) {
        std::vector<Byte> data = random_bytes(rng, rng.below(rng.chance(1, 4) ? 20'000 : 300));
        const std::vector<Byte> suffix = random_bytes(rng, rng.below(50));
        const Bytes parts[] = {data, suffix};
        QVERIFY(file->pwritev(parts, position));
        data.insert(data.end(), suffix.begin(), suffix.end());
        if (data.empty()) return;
        if (expected.size() < position + data.size()) expected.resize(position + data.size());
        std::ranges::copy(data, expected.begin() + static_cast<std::ptrdiff_t>(position));
    }
    void cut(std::uint64_t size) {
        QVERIFY(file->truncate(size));
        expected.resize(size);
    }
    void compare(base::Rng& rng) {
        QCOMPARE(*file->size(), expected.size());

        const std::size_t position = rng.below(expected.size() + 10);
        std::vector<Byte> got(rng.below(9000));
        const std::size_t expected_size =
            position >= expected.size() ? 0 : std::min(got.size(), expected.size() - position);
        QCOMPARE(*file->pread(got, position), expected_size);

        got.resize(expected_size);
        QVERIFY(
            std::equal(got.begin(), got.end(),
                       expected.begin() + static_cast<std::ptrdiff_t>(expected_size == 0 ? 0 : position)));
    }
};

} // namespace

class EncryptedDiskTest : public QObject {
    Q_OBJECT

private slots:
    void random_operations_give_the_same_contents_as_a_plain_file() {
        const std::uint64_t seed = base::Rng::from_system().next();
        std::cout << "seed " << seed << std::endl;
        base::Rng rng(seed);

        EncryptedDiskFixture fixture;
        ModelFile model;
        model.file = *fixture.disk.open(fixture.log, OpenMode::create);

        for (int step = 0; step < 1500; ++step) {
            const std::uint64_t size = model.expected.size();
            switch (rng.below(12)) {
            case 0:
                model.cut(rng.below(size + 1));
                break;
            case 1:
                model.cut(size + rng.below(5000));
                break;
            case 2:
                model.write(rng, rng.below(size + 1));
                break;
            case 3:
                model.file = *fixture.disk.open(fixture.log, OpenMode::read_write);
                break;
            case 4:
                fixture.keys->with([](crypto::Keyring& ring) { return ring.rotate(0); });
                break;
            default:
                model.write(rng, size);
            }

            model.compare(rng);
            if (model.expected.size() > 300'000) model.cut(rng.below(9000));

            const auto listed = fixture.disk.list(fixture.log.parent_path());
            QCOMPARE(listed->at(0).size, model.expected.size());
        }
    }

    void no_plaintext_reaches_the_disk() {
        EncryptedDiskFixture fixture;
        append(**fixture.disk.open(fixture.log, OpenMode::create),
               std::string(9000, 'x') + "my secret order");
        VERIFY_ENDS_WITH(text_of(fixture.disk, fixture.log), "my secret order");
        const std::string stored = text_of(fixture.plain, fixture.log);
        VERIFY_NOT_CONTAINS(stored, "secret");
        VERIFY_NOT_CONTAINS(stored, "xxxx");
    }

    void cluster_identity_files_stay_unencrypted() {
        EncryptedDiskFixture fixture;
        for (const fs::path& path :
             {fixture.data / "nodes.json", fixture.data / "broker-1" / "meta.properties"}) {
            QVERIFY(platform::replace_file(fixture.disk, path, base::as_bytes("cluster.id=7"), false));
            QCOMPARE(text_of(fixture.plain, path), "cluster.id=7");
        }
    }

    void a_plain_file_is_neither_read_nor_extended() {
        EncryptedDiskFixture fixture;
        append(**fixture.plain.open(fixture.log, OpenMode::create), "plain");
        for (const OpenMode mode : {OpenMode::read, OpenMode::read_write, OpenMode::create})
            QVERIFY(!fixture.disk.open(fixture.log, mode));
        VERIFY_CONTAINS(text_of(fixture.disk, fixture.log), "0.log is refused: it is not encrypted");
        QCOMPARE(text_of(fixture.plain, fixture.log), "plain");
    }

    void a_copy_is_accepted_only_under_its_own_name_data() {
        QTest::addColumn<QString>("place");
        QTest::addColumn<bool>("accepted");

        QTest::newRow("another topic") << "broker-1/public-0/0.log" << false;
        QTest::newRow("another partition") << "broker-1/orders-1/0.log" << false;
        QTest::newRow("another segment") << "broker-1/orders-0/7.log" << false;
        QTest::newRow("an index") << "broker-1/orders-0/0.index" << false;

        QTest::newRow("another replica") << "broker-2/orders-0/0.log" << true;
        QTest::newRow("during compaction") << "broker-1/orders-0/0.log.swap" << true;
        QTest::newRow("set aside") << "broker-1/orders-0.0123abcd-stray/0.log" << true;
    }
    void a_copy_is_accepted_only_under_its_own_name() {
        QFETCH(QString, place);
        QFETCH(bool, accepted);
        EncryptedDiskFixture fixture;
        append(**fixture.disk.open(fixture.log, OpenMode::create), "secret");
        const fs::path copy = fixture.data / place.toStdString();
        fs::create_directories(copy.parent_path());
        fs::copy_file(fixture.log, copy);
        QCOMPARE(text_of(fixture.disk, copy) == "secret", accepted);
    }

    void a_forged_name_makes_the_pages_unreadable() {
        EncryptedDiskFixture fixture;
        const fs::path other = fixture.log.parent_path() / "7.log";
        append(**fixture.disk.open(fixture.log, OpenMode::create), "secret");
        append(**fixture.disk.open(other, OpenMode::create), "public");
        const std::string forged =
            text_of(fixture.plain, fixture.log).replace(32, 16, text_of(fixture.plain, other), 32, 16);
        QVERIFY(platform::write_new_file(fixture.plain, other, base::as_bytes(forged)));
        VERIFY_CONTAINS(text_of(fixture.disk, other), "cannot be decrypted");
    }

    void a_file_with_an_unwritten_header_is_reinitialized_encrypted() {
        for (const std::string& left : {std::string(5000, '\0'), std::string("RIPE")}) {
            EncryptedDiskFixture fixture;
            QVERIFY(platform::write_new_file(fixture.plain, fixture.log, base::as_bytes(left)));
            QCOMPARE(fixture.disk.list(fixture.log.parent_path())->at(0).size, 0U);
            append(**fixture.disk.open(fixture.log, OpenMode::read_write), "secret");
            QCOMPARE(text_of(fixture.disk, fixture.log), "secret");
            VERIFY_NOT_CONTAINS(text_of(fixture.plain, fixture.log), "secret");
        }
    }

    void two_open_handles_see_the_same_contents() {
        EncryptedDiskFixture fixture;
        const auto writer = *fixture.disk.open(fixture.log, OpenMode::create),
                   reader = *fixture.disk.open(fixture.log, OpenMode::read);
        std::vector<Byte> got(20);
        QCOMPARE(*reader->pread(got, 0), 0U);

        append(*writer, "one");
        QCOMPARE(*reader->pread(got, 0), 3U);

        QVERIFY(writer->truncate(0));
        append(*writer, "other");
        QCOMPARE(*reader->pread(got, 0), 5U);
        QCOMPARE(base::as_text(Bytes(got).first(5)), "other");
    }

    void tampering_is_reported_with_the_file_and_position() {
        EncryptedDiskFixture fixture;
        append(**fixture.disk.open(fixture.log, OpenMode::create), std::string(9000, 'x'));

        const auto file = *fixture.plain.open(fixture.log, OpenMode::read_write);
        const Byte other = 'y';
        const Bytes part(&other, 1);
        QVERIFY(file->pwritev({&part, 1}, 5000));

        const QString message = QString::fromStdString(text_of(fixture.disk, fixture.log));
        VERIFY_CONTAINS(message, "0.log");
        VERIFY_CONTAINS(message, "changed or damaged near byte 4016");

        std::vector<Byte> got(4000); // The preceding page is intact.
        QCOMPARE(*(*fixture.disk.open(fixture.log, OpenMode::read))->pread(got, 0), got.size());
    }

    void a_disabled_key_locks_its_files() {
        EncryptedDiskFixture fixture;
        append(**fixture.disk.open(fixture.log, OpenMode::create), "old");

        fixture.keys->with([](crypto::Keyring& ring) {
            ring.rotate(0);
            return ring.disable(1).has_value();
        });
        const auto refused = fixture.disk.open(fixture.log, OpenMode::read);
        QVERIFY(!refused);
        VERIFY_CONTAINS(QString::fromStdString(refused.error().detail), "Key 1 is disabled");

        fixture.keys->with([](crypto::Keyring& ring) { return ring.enable(1).has_value(); });
        QCOMPARE(text_of(fixture.disk, fixture.log), "old");
    }

    void a_truncation_interrupted_by_a_crash_still_takes_effect() {
        EncryptedDiskFixture fixture;
        const auto file = *fixture.disk.open(fixture.log, OpenMode::create);
        append(*file, std::string(10'000, 'x'));

        const std::string before = text_of(fixture.plain, fixture.log);
        QVERIFY(file->truncate(5000));

        // The shortened last page has been written, but the file still has its old length.
        const std::string after = text_of(fixture.plain, fixture.log);
        const std::string between = after + before.substr(after.size());
        QVERIFY(platform::write_new_file(fixture.plain, fixture.log, base::as_bytes(between)));

        std::vector<Byte> got(10'000);
        QCOMPARE(*(*fixture.disk.open(fixture.log, OpenMode::read))->pread(got, 0), 5000U);
    }
};

RIPARIUM_TEST(EncryptedDiskTest)
#include "encrypted_disk_test.moc"
