#include "aws/gateway/store/log_files.h"
#include "platform/posix_disk.h"

#include "support/test_program.h"

#include <QTemporaryDir>

#ifndef Q_MOC_RUN
namespace {

struct TemporaryLogGroup {
    TemporaryLogGroup() { files.create_stream("a", 0).value(); }
    void put(std::string message) { files.append({{"a", 1, 1, std::move(message)}}).value(); }

    const QTemporaryDir temporary;
    const std::filesystem::path folder = temporary.path().toStdString();
    platform::PosixDisk disk;
    gateway::LogFiles files{disk, folder};
};

} // namespace
#endif

class LogFilesTest : public QObject {
    Q_OBJECT
private slots:
    void a_full_group_loses_its_oldest_events() {
        TemporaryLogGroup group;
        for (char letter = 'a'; letter <= 'k'; ++letter)
            group.put(std::string(gateway::LogFiles::segment_bytes, letter));
        QCOMPARE_LE(group.files.stored_bytes(), gateway::LogFiles::max_bytes);
        const auto events = group.files.read().value();
        QCOMPARE(events.front().message[0], 'e');
        QCOMPARE(events.back().message[0], 'k');
    }
    void a_torn_line_loses_only_its_own_event() {
        TemporaryLogGroup group;
        group.put("before");
        group.put("torn");
        std::filesystem::resize_file(group.folder / "0000000000.log", group.files.stored_bytes() - 3);
        group.put("after\nthe crash");
        const auto events = group.files.read().value();
        QCOMPARE(events.size(), 2U);
        QCOMPARE(events[1].message, "after\nthe crash");
    }
    void a_stream_that_is_created_again_is_empty() {
        TemporaryLogGroup group;
        group.put("old");
        QVERIFY(group.files.delete_stream("a"));
        QVERIFY(group.files.create_stream("a", 0));
        group.put("new");
        QCOMPARE(group.files.read().value().at(0).message, "new");
    }
    void a_damaged_list_of_streams_is_reported_and_not_replaced() {
        TemporaryLogGroup group;
        group.put("kept");
        std::filesystem::resize_file(group.folder / "streams.json", 5);

        VERIFY_FAILS_WITH(group.files.read(), "streams.json is damaged");
        VERIFY_FAILS_WITH(group.files.create_stream("b", 0), "streams.json is damaged");
        QCOMPARE(std::filesystem::file_size(group.folder / "streams.json"), 5U);
    }
    void ids_keep_increasing_after_every_segment_has_expired() {
        TemporaryLogGroup group;
        group.put("old");
        const std::int64_t old_id = group.files.read().value().at(0).id;
        group.files.expire(std::numeric_limits<base::TimestampMs>::max());
        QCOMPARE(group.files.stored_bytes(), 0U);
        group.put("new");
        QCOMPARE_GT(group.files.read().value().at(0).id, old_id);
    }
};

RIPARIUM_TEST(LogFilesTest)
#include "log_files_test.moc"
