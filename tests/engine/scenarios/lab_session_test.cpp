#ifndef Q_MOC_RUN
#include "features/scenarios/labs/lab_session.h"
#endif
#include "support/test_program.h"

#include <deque>

namespace {

/// A lab of one step. Each time the session waits, the student makes the next move, and leaves after the
/// last.
struct ScriptedLab : scenarios::LabEnvironment, scenarios::LabStudent {
    using Text = api::Text;

    scenarios::Lab lab;
    std::deque<QString> moves; ///< A request, or "=" and the new value.
    std::string value = "start";
    QStringList events;
    scenarios::LabProgress saved;

    explicit ScriptedLab(const QString& script) {
        for (const QString& move : script.split(u' ', Qt::SkipEmptyParts)) moves.push_back(move);

        const auto named = [](const char* name) { return scenarios::Step{.name = Text::verbatim(name)}; };
        scenarios::LabStep& step = lab.steps.emplace_back();
        step.check = {named("right")};
        step.solution = {named("solve")};
        step.comparisons.push_back({Text::verbatim("Value"), Text::verbatim("right"), named("read")});
        step.mistakes.push_back({Text::verbatim("A typo."), named("typo")});
    }

    base::Result<std::string, Text> run(const scenarios::Step& step, Mode,
                                        const std::function<bool()>&) override {
        const std::string name = step.name.english();
        if (name == "solve") value = "right";
        if (name == "solve" || name == "read" || value.starts_with(name)) return value;
        return Text::verbatim("no match");
    }
    std::string read_file(const std::string&) override { return {}; }

    /// Each event goes through the codec, as it does for the window.
    void send(const scenarios::LabEvent& sent) override {
        const auto decoded = scenarios::decode_lab_event(scenarios::encode_lab_event(sent)).value();
        std::string text = std::visit([](const auto& it) { return it.event; }, decoded);
        if (const auto* it = std::get_if<scenarios::LabAttemptJudged>(&decoded))
            text = it->is_mistake ? "mistake" : "found:" + it->findings.at(0).found.english();
        events << QString::fromStdString(text);
    }

    std::optional<scenarios::LabRequest> receive(base::Duration limit) override {
        if (limit == base::Duration()) return std::nullopt;
        if (moves.empty()) return scenarios::decode_lab_request("quit");

        const std::string move = moves.front().toStdString();
        moves.pop_front();
        if (move.starts_with('=')) value = move.substr(1);
        return scenarios::decode_lab_request(move == "next" ? "" : move);
    }
    bool is_gone() const override { return false; }
    void save(const scenarios::LabProgress& progress) override { saved = progress; }

    scenarios::LabSession session() { return {lab, *this, *this}; }
};

} // namespace

class LabSessionTest : public QObject {
    Q_OBJECT

private slots:
    void a_task_responds_to_the_student_data() {
        QTest::addColumn<QString>("moves");
        QTest::addColumn<QString>("events");
        const auto row = [](const char* name, const char* moves, const char* events) {
            QTest::newRow(name) << QString::fromUtf8(moves) << QString::fromUtf8(events);
        };

        row("nothing is done", ". . . . . .", "step task");
        row("a check is always answered", "check check", "step task found:start found:start");
        row("a wrong value is reported once", "=other . . . . . . .", "step task found:other");
        row("a passing state is not reported", "=typo . =right", "step task done pause");
        row("a mistake needs no stable value", "=typo1 =typo2 =typo3 =typo4 =typo5", "step task mistake");
        row("a corrected mistake is withdrawn", "=typo . . . =start . . .", "step task mistake found:start");
        row("hint and solution", "hint show next", "step task hint solving done pause finished");
        row("late requests skip no results", "=right show check hint", "step task done pause");
    }

    void a_task_responds_to_the_student() {
        QFETCH(QString, moves);
        QFETCH(QString, events);

        ScriptedLab script(moves);
        QVERIFY(script.session().teach({}));
        QCOMPARE(script.events.join(u' '), events);
    }

    void only_a_finished_task_is_saved_and_restored() {
        ScriptedLab left(QStringLiteral("=other")), done(QStringLiteral("=right"));
        QVERIFY(left.session().teach({}));
        QVERIFY(done.session().teach({}));
        QCOMPARE(left.saved.steps_done, 0);

        ScriptedLab resumed{QString()};
        QVERIFY(resumed.session().teach(done.saved));
        QCOMPARE(resumed.events.join(u' '), QStringLiteral("restoring finished"));
        QCOMPARE(resumed.value, std::string("right"));
    }

    void verify_rejects_a_check_or_a_mistake_that_holds_from_the_start() {
        for (const std::string value : {"start", "right", "typo"}) {
            ScriptedLab script{QString()};
            script.value = value;
            QCOMPARE(script.session().verify().has_value(), value == "start");
        }
    }
};

RIPARIUM_TEST(LabSessionTest)
#include "lab_session_test.moc"
