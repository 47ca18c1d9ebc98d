#include "support/pipeline_scenes.h"

#include "ui/core/bridge/clock.h"

#include <QAbstractButton>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTabWidget>

using namespace Qt::StringLiterals;

namespace support {
namespace {

/// %1 is the cluster's ARN, and %2 the time of the next flush.
constexpr const char* sample_pipelines_json = R"({"pipelines": [
{"kind": "mapping", "id": "6d1f", "arn": "arn:mapping", "region": "eu-west-1", "state": "Enabled",
 "source": "%1",
 "topics": ["orders"], "group": "6d1f", "target": "arn:aws:lambda:eu-west-1:000000000000:function:billing",
 "lag": 1204, "deliveredRecords": 8204113, "failedRecords": 2,
 "problem": "The function failed: KeyError.", "fix": "Inspect the batch, fix the function and replay it.",
 "batches": [{"id": 1, "time": 1790000000000, "durationMs": 12, "records": 25, "bytes": 4100,
              "offsets": "orders-0: 17-41"},
             {"id": 2, "time": 1790000001000, "durationMs": 9, "records": 2, "bytes": 330, "attempts": 4,
              "offsets": "orders-0: 42-43", "error": "KeyError: 'amount'", "canReplay": true}],
 "log": [{"time": 1790000001000, "text": "KeyError: 'amount'"}]},
{"kind": "firehose", "id": "archive", "arn": "arn:stream", "region": "eu-west-1", "state": "ACTIVE",
 "source": "%1",
 "topics": ["clicks"], "target": "s3://archive/clicks/", "lag": 310, "deliveredRecords": 1172016,
 "bufferedBytes": 1258291, "nextFlush": %2,
 "batches": [{"id": 1, "time": 1790000000000, "durationMs": 31, "records": 5200, "bytes": 48211,
              "offsets": "clicks-0: 0-5199",
              "bucket": "archive", "key": "clicks/archive-1-2026-09-21-10-00-00.gz"}]},
{"kind": "mapping", "id": "77aa", "arn": "arn:other", "state": "Enabled", "source": "arn:cluster/staging/2",
 "target": "arn:aws:lambda:eu-west-1:000000000000:function:other",
 "problem": "It belongs to another cluster."}]})";

constexpr const char* running_emulator_json =
    R"({"process": {"state": "RUNNING", "pid": 4242, "memoryBytes": 88080384, "cpuCores": 0.02}})";

/// Shows a page of a cluster that has the sample pipelines, and presses a button on it.
void pipelineScene(WindowFixture& f, const QString& page, const QStringList& path,
                   const char* button = nullptr) {
    scriptPipelines(*f.account);
    ui::ClusterContext& cluster = f.openRunning();
    f.session().replicate();
    f.session().add_topic("orders", 6, 8'204'113);

    cluster.go(page, path);
    settle(f);

    if (button) f.find<QAbstractButton>(button)->click();
    settle(f);
}

void pipelineFormScene(WindowFixture& f, const char* button, int tab) {
    pipelineScene(f, u"pipelines"_s, {}, button);
    dialogOver(f.window())->findChild<QTabWidget*>()->setCurrentIndex(tab);
}

void emulatorScene(WindowFixture& f, const char* membersJson, const QString& page,
                   const char* button = nullptr) {
    scriptEmulator(*f.account, membersJson);
    pipelineScene(f, page, {}, button);
}

} // namespace

void scriptPipelines(AccountScript& script) {
    const QString json = QString::fromUtf8(sample_pipelines_json)
                             .arg(fixedResponse(u"AdoptCluster"_s)["clusterArn"_L1].toString())
                             .arg(ui::wallMs() + 40'000);
    script.responses[u"DescribePipelines"_s] = QJsonDocument::fromJson(json.toUtf8()).object();
}

void scriptEmulator(AccountScript& script, const char* membersJson) {
    QJsonObject emulator = fixedResponse(u"ListComponents"_s).value("components"_L1)[0].toObject();
    const QJsonObject members = QJsonDocument::fromJson(membersJson).object();
    for (const QString& key : members.keys()) emulator[key] = members[key];
    script.responses[u"ListComponents"_s] = {{u"components"_s, QJsonArray{emulator}}};
    QJsonObject account = fixedResponse(u"GetAccount"_s);
    account["upstream"_L1] = QJsonObject{{u"available"_s, emulator.value("state"_L1) == "INSTALLED"_L1}};
    script.responses[u"GetAccount"_s] = account;
}

std::vector<Scene> pipelineScenes() {
    using F = WindowFixture;
    return {
        {"pipelines", [](F& f) { emulatorScene(f, running_emulator_json, u"pipelines"_s); }},
        {"pipelines-stream", [](F& f) { pipelineScene(f, u"pipelines"_s, {u"arn:stream"_s}); }},
        {"pipelines-empty", [](F& f) { f.openRunning().go(u"pipelines"_s); }},
        {"pipelines-s3",
         [](F& f) {
             pipelineScene(f, u"s3"_s, {u"archive"_s, u"clicks/archive-1-2026-09-21-10-00-00.gz"_s});
         }},
        {"dialog-components",
         [](F& f) {
             emulatorScene(f, running_emulator_json, u"home"_s);
             f.window().currentCluster()->run(u"preferences.components"_s);
         }},
        {"dialog-preferences", [](F& f) { f.openRunning().run(u"app.preferences"_s); }},
        {"dialog-mapping", [](F& f) { pipelineFormScene(f, "createMapping", 0); }},
        {"dialog-mapping-errors", [](F& f) { pipelineFormScene(f, "createMapping", 2); }},
        {"dialog-stream", [](F& f) { pipelineFormScene(f, "createStream", 0); }},
        {"dialog-batch", [](F& f) { pipelineScene(f, u"pipelines"_s, {u"arn:mapping"_s}, "inspectBatch"); }},
        {"dialog-install",
         [](F& f) {
             emulatorScene(f, R"({"state": "INSTALLING", "step": "Downloading botocore", "fraction": 0.4})",
                           u"pipelines"_s, "createStream");
         }},
    };
}

} // namespace support
