#include "support/test_program.h"
#include "transcripts/raft/quorum_runner.h"
#include "transcripts/transcript.h"

/// Replays every transcript in this folder against the metadata quorum.
class TranscriptsTest : public QObject {
    Q_OBJECT
private slots:
    void every_transcript_matches_data() {
        QTest::addColumn<QString>("path");
        for (const auto& path :
             transcripts::transcripts_in(std::filesystem::path(RIPARIUM_TRANSCRIPTS) / "raft"))
            QTest::newRow(path.stem().c_str()) << QString::fromStdString(path.string());
    }
    void every_transcript_matches() {
        QFETCH(QString, path);
        const std::filesystem::path file = path.toStdString();
        const std::string expected = transcripts::read_text(file);

        transcripts::QuorumRunner runner;
        const std::string actual =
            transcripts::replay(expected, [&](const std::string& line) { return runner.execute(line); });
        if (transcripts::rewriting())
            std::ofstream(file) << actual;
        else
            QCOMPARE(QString::fromStdString(actual), QString::fromStdString(expected));
    }
};

RIPARIUM_TEST(TranscriptsTest)
#include "transcripts_test.moc"
