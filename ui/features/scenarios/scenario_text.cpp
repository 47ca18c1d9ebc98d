#include "ui/features/scenarios/scenario_text.h"

#include <QCoreApplication>

namespace ui {

namespace {

// The texts of resources/scenarios and app/ctl/scenarios, for lupdate. It reads those of verdict.cpp there.
[[maybe_unused]] constexpr const char* scenario_texts[] = {
    QT_TRANSLATE_NOOP("ui::ScenarioText",
                      "The brokers restart one after another, as in the maintenance of Amazon MSK."),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Restart each broker, and keep it down for 5 seconds"),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Wait until the application works"),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "An availability zone stops responding, and returns later."),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Cut off an AZ that the application depends on"),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Wait until its broker is fenced"),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Wait until the application works without that AZ"),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Reconnect the AZ"),
    QT_TRANSLATE_NOOP(
        "ui::ScenarioText",
        "A broker crashes with unreplicated records, and the application restarts while it is down."),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Hold one write of the output until replication has stopped"),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Wait for that write"),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Stop replication from the broker's AZ to the second AZ"),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Stop replication from the broker's AZ to the third AZ"),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Kill the broker"),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Restore the links"),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Wait until its partitions have new leaders"),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Restart the application"),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Wait until the application works without the broker"),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Start the broker"),
    QT_TRANSLATE_NOOP("ui::ScenarioText",
                      "Brokers write records, but some of their acknowledgements never arrive."),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Drop the response to every third write of the output"),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Wait until two responses were dropped"),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Remove the rule"),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "A quota slows the application down, and a backlog builds up."),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Limit the application to a fraction of its rate"),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Wait until it is throttled"),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Remove the quota"),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "The application's SASL sessions expire, so it must log in again. "
                                          "Its password or token stays valid."),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Delay each login by 200 ms"),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Let each session expire twice"),
    QT_TRANSLATE_NOOP("ui::ScenarioText",
                      "The application is killed while it has unwritten outputs, and starts again."),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Make the application retry its writes"),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Wait for longer than the default auto.commit.interval.ms"),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Kill the application"),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Accept writes again"),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Start the application"),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Wait until it works, which can take its session.timeout.ms"),
    QT_TRANSLATE_NOOP("ui::ScenarioText",
                      "The input gets a duplicate, a corrupt record and one with an unknown schema."),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Write a duplicate"),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Write a corrupt record"),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "Write a record with an unknown schema ID"),
    QT_TRANSLATE_NOOP("ui::ScenarioText",
                      "Each of the others that applies to the application, in this order."),
    QT_TRANSLATE_NOOP("ui::ScenarioText",
                      "This scenario needs the application's input topic (--input-topic)."),
    QT_TRANSLATE_NOOP("ui::ScenarioText",
                      "This scenario needs the application's output topic (--output-topic)."),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "This scenario needs the application's command."),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "This scenario needs a cluster with three AZs."),
    QT_TRANSLATE_NOOP(
        "ui::ScenarioText",
        "This scenario needs an application that logs in with SCRAM or IAM (--listeners scram, or --aws)."),
    QT_TRANSLATE_NOOP("ui::ScenarioText", "The run was interrupted."),
};

} // namespace

QString scenarioText(const QString& english) {
    return QCoreApplication::translate("ui::ScenarioText", english.toUtf8().constData());
}

} // namespace ui
