#include "log_rig.h"
#include "platform/posix_disk.h"
#include "support/test_program.h"

#include <QTemporaryDir>
#include <unistd.h>

using namespace test;

/// Zero-copy reads, which return file slices, give the same batches as reads into memory.
class LogSendingTest : public QObject {
    Q_OBJECT
private slots:
    void init() {
        folder_.emplace();
        storage::LogConfig config;
        config.segment_bytes = 1 << 20;
        auto opened = storage::Log::open(disk_, clock_, fs::path(folder_->path().toStdString()) / "t-0",
                                         {"t", base::PartitionIndex(0)}, config, {});
        QVERIFY(opened);
        log_ = std::move(*opened);

        for (int i = 0; i < 300; ++i) {
            const std::string value(static_cast<std::size_t>(3000 + i * 37 % 9000), 'v');
            stage(*log_, batch_of(1 + i % 4, value, 1000 + i));
            if (i % 7 == 0) QVERIFY(log_->write_staged());
        }
        QVERIFY(log_->write_staged());
    }

    void a_file_slice_holds_the_same_whole_batches_as_a_memory_read() {
        bool in_file = false;
        const Offset end = log_->log_end_offset();

        for (std::int64_t from = 0; from < end.value; from += 11) {
            for (const std::size_t max_bytes : {100'000u, 200'000u, 1'048'576u, 5'000'000u}) {
                const auto sent = log_->read(Offset(from), max_bytes, end, true, true);
                QVERIFY(sent);

                const auto read = log_->read(Offset(from), 50'000'000, sent->next_offset, true);
                QVERIFY(read);
                QCOMPARE(read->next_offset, sent->next_offset);
                QCOMPARE(text(sent->data), text(read->data));
                QCOMPARE_LE(base::total_size(sent->data), max_bytes);
                for (const base::Buffer& part : sent->data) in_file = in_file || part.is_in_file();
            }
        }

        QVERIFY(in_file);
    }

    void nothing_beyond_the_limit_offset_is_sent() {
        for (std::int64_t limit = 1; limit < log_->log_end_offset().value; limit += 13) {
            const auto sent = log_->read(Offset(0), 50'000'000, Offset(limit), true, true);
            QVERIFY(sent);
            QCOMPARE_LE(sent->next_offset.value, limit);
            const auto read = log_->read(Offset(0), 50'000'000, Offset(limit), true);
            QCOMPARE(sent->next_offset, read->next_offset);
            QCOMPARE(text(sent->data), text(read->data));
        }
    }

    void only_large_reads_for_sending_stay_in_the_file() {
        const Offset last = log_->log_end_offset();
        QVERIFY(append(*log_, batch_of(1, std::string(200'000, 'v'), 2000)));

        const auto first_part = [&](Offset from, std::size_t bytes, Offset limit, bool sending = true) {
            return log_->read(from, bytes, limit, true, sending).value().data.at(0);
        };

        const base::Buffer large = first_part(Offset(0), 300'000, last);
        QVERIFY(large.is_in_file());
        QCOMPARE_GT(large.size(), 200'000);
        QVERIFY(first_part(last, 1, last + 1).is_in_file());
        for (const auto& copied :
             {first_part(Offset(0), 300'000, last, false), first_part(Offset(0), 1, last),
              first_part(Offset(0), 300'000, Offset(10))})
            QVERIFY(!copied.is_in_file());

        LogFixture without_descriptors;
        const auto log = without_descriptors.open();
        QVERIFY(append(*log, first_part(last, 1, last + 1, false)));
        QVERIFY(!log->read(Offset(0), 1, Offset(1), true, true)->data.at(0).is_in_file());
    }

private:
    static std::string text(const base::Buffers& parts) {
        std::string all;
        for (const base::Buffer& part : parts) {
            if (!part.is_in_file()) {
                all += base::as_text(part.bytes());
                continue;
            }

            std::string piece(part.size(), '\0');
            const auto got = ::pread(part.file().descriptor, piece.data(), piece.size(),
                                     static_cast<off_t>(part.file().position));
            all += piece.substr(0, static_cast<std::size_t>(std::max<ssize_t>(got, 0)));
        }

        return all;
    }

    std::optional<QTemporaryDir> folder_;
    platform::PosixDisk disk_;
    base::SystemClock clock_;
    std::unique_ptr<storage::Log> log_;
};

RIPARIUM_TEST(LogSendingTest)
#include "log_sending_test.moc"
