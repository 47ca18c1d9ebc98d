#include "scenarios/raft/quorum_runner.h"
#include "scenarios/transcript.h"
#include "support/test_program.h"

/// Replays every transcript in this folder against the metadata quorum.
class TranscriptsTest : public QObject {
    Q_OBJECT
private slots:
    void every_transcript_matches_data() {
        QTest::addColumn<QString>("path");
        for (const auto& path : scenarios::transcripts_in(std::filesystem::path(RIPARIUM_SCENARIOS) / "raft"))
            QTest::newRow(path.stem().c_str()) << QString::fromStdString(path.string());
    }
    void every_transcript_matches() {
        QFETCH(QString, path);
        const std::filesystem::path file = path.toStdString();
        const std::string expected = scenarios::read_text(file);
        scenarios::QuorumRunner runner;
        const std::string actual =
            scenarios::replay(expected, [&](const std::string& line) { return runner.execute(line); });
        if (scenarios::rewriting())
            std::ofstream(file) << actual;
        else
            QCOMPARE(QString::fromStdString(actual), QString::fromStdString(expected));
    }
};

RIPARIUM_TEST(TranscriptsTest)
#include "transcripts_test.moc"
