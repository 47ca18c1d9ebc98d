#include "kafka/controller/quorum_state.h"
#include "platform/posix_disk.h"
#include "support/test_program.h"

#include <QTemporaryDir>
#include <fstream>

class QuorumStateTest : public QObject {
    Q_OBJECT
private slots:
    void quorum_state_round_trips() {
        QTemporaryDir dir;
        const std::filesystem::path folder = dir.path().toStdString();
        platform::PosixDisk disk;
        QVERIFY(!(*controller::read_quorum_state(disk, folder)).has_value());

        QVERIFY(controller::write_quorum_state(
            disk, folder,
            {base::BrokerId(101), base::LeaderEpoch(7), base::BrokerId(103), {base::BrokerId(101)}}));
        const auto state = controller::read_quorum_state(disk, folder);
        QVERIFY(state);
        QCOMPARE((*state)->epoch.value, 7);
        QCOMPARE((*state)->leader.value, 101);
        QCOMPARE((*state)->voted.value, 103);
    }
    void a_malformed_file_is_an_error_not_a_fresh_start() {
        QTemporaryDir dir;
        const std::filesystem::path folder = dir.path().toStdString();
        platform::PosixDisk disk;

        for (const char* content : {"", "[", "[]", R"({"leaderEpoch": "x"})"}) {
            std::ofstream(folder / "quorum-state") << content;
            const auto state = controller::read_quorum_state(disk, folder);
            QVERIFY(!state.has_value());
            VERIFY_CONTAINS(state.error().detail, "quorum-state");
        }
    }
};

RIPARIUM_TEST(QuorumStateTest)
#include "quorum_state_test.moc"
