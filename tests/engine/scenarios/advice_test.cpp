// Advice for failures that look like another, more common one. verdict_test.cpp has a row for each cause.

#include "features/scenarios/verdict/verdict.h"
#include "scripted_history.h"
#include "support/test_program.h"

class ScenarioAdviceTest : public QObject {
    Q_OBJECT

    using Script = scenarios::ScriptedHistory;
    using Error = kafka::ErrorCode;

    static std::string adviceFor(Script& script) {
        std::string advice;
        for (const scenarios::CheckResult& check : scenarios::judge(script.finished()).checks)
            advice += check.advice.english();
        return advice;
    }

private slots:

    void a_topic_that_does_not_exist_is_named_beside_a_blocking_record() {
        for (const bool isCreated : {false, true}) {
            Script script;
            script.bad_record(scenarios::BadRecordStep::Kind::corrupt, 5).fetch(0);
            script.request({api::activity::Metadata{"dead"}, Error::unknown_topic_or_partition}).stall();
            if (isCreated) script.history.topics["dead"] = {3, 2};

            const std::string advice = adviceFor(script);
            VERIFY_CONTAINS(advice, "cannot get past");
            QCOMPARE(advice.find("topic dead, which does not exist") != advice.npos, !isCreated);
        }
    }

    void kafkajs_is_recognised_by_a_rebalance_of_an_earlier_scenario() {
        Script script;
        script.client.software.clear();
        script.history.earlier_assignors = {"RoundRobinAssigner"};
        script.batch.acks = 1;
        script.process(0);

        VERIFY_CONTAINS(adviceFor(script), "acks: -1 in KafkaJS");
    }
};

RIPARIUM_TEST(ScenarioAdviceTest)
#include "advice_test.moc"
