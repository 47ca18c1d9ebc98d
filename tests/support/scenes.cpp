#include "support/scenes.h"

#include "support/canvas_scenes.h"
#include "support/flow_scenes.h"
#include "support/migration_scenes.h"
#include "support/pipeline_scenes.h"
#include "ui/cluster/planner/planning_actions.h"
#include "ui/core/bridge/clock.h"
#include "ui/core/bridge/health.h"
#include "ui/core/configuration/config_editor.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/style/language.h"
#include "ui/core/widgets/data_table.h"
#include "ui/topics/dead_letters/dead_letter_view.h"
#include "ui/topics/produce/produce_panel.h"
#include "ui/topics/produce/send_many_dialog.h"
#include "ui/topics/records/record_detail.h"
#include "ui/topics/records/records_tab.h"
#include "ui/topics/records/scan_bar.h"
#include "ui/topics/workspace/topic_pane.h"
#include "ui/topics/workspace/workspace_page.h"

#include <QAbstractButton>
#include <QComboBox>
#include <QDialog>
#include <QDir>
#include <QFile>
#include <QLineEdit>
#include <QTableView>
#include <QTest>
#include <QThreadPool>
#include <utility>

using namespace Qt::StringLiterals;

/// As in the program, the English translation supplies the plural forms.
static void loadEnglishPlurals() {
    ui::style::applyLanguage(QLocale(QLocale::English));
}
Q_COREAPP_STARTUP_FUNCTION(loadEnglishPlurals)

namespace support {
namespace {

using Fixture = WindowFixture;

/// A stopped cluster whose clock is two minutes behind the system clock.
ui::ClusterContext& stopped(Fixture& f) {
    ui::ClusterContext& cluster = f.open();
    f.session().set_epoch(ui::wallMs() - 120'000);
    return cluster;
}

void simulateSeconds(Fixture& f, ui::ClusterContext& cluster, int seconds) {
    for (int s = 0; s < seconds; ++s) {
        f.session().tick();
        cluster.bridge().drainNow();
        QCoreApplication::processEvents();
    }
}

/// Pages refresh when they are shown, so there is no need to wait for a timer.
void refresh(Fixture& f, ui::ClusterContext& cluster) {
    settle(f);
    cluster.go(u"topics"_s);
    cluster.go(u"home"_s);
}

ui::ClusterContext& empty(Fixture& f) {
    ui::ClusterContext& cluster = stopped(f);
    cluster.bridge().submit(api::StartCluster{});
    refresh(f, cluster);
    return cluster;
}

ui::ClusterContext& busyCluster(Fixture& f) {
    ui::ClusterContext& cluster = empty(f);
    f.session().replicate();

    std::int64_t records = 8'204'113;
    for (const auto& [name, partitions] : std::initializer_list<std::pair<const char*, int>>{
             {"orders", 6}, {"clicks", 12}, {"payments.settlement.reconciliation-v2", 3}, {"audit", 3}}) {
        f.session().add_topic(name, partitions, records);
        records /= 7;
    }

    simulateSeconds(f, cluster, 60);
    refresh(f, cluster);
    return cluster;
}

ui::ClusterContext& failingClient(Fixture& f) {
    ui::ClusterContext& cluster = busyCluster(f);
    f.session().add_topic("restricted", 3, 0);
    settle(f);
    ui::Health::of(cluster.bridge()).pollClients();
    return cluster;
}

ui::ClusterContext& avroTopic(Fixture& f) {
    ui::ClusterContext& cluster = busyCluster(f);
    f.session().schemas.add_samples();
    f.session().set_schema_registry();
    cluster.go(u"topic"_s, {u"orders"_s, u"records"_s});
    settle(f);
    return cluster;
}

void resendWithoutSchema(Fixture& f) {
    ui::ClusterContext& cluster = avroTopic(f);
    const api::Record plain{.value = base::Buffer::copy_of(base::as_bytes("{}"))};
    ui::showDialog(cluster, new ui::SendManyDialog(cluster, u"orders"_s, std::vector(2, plain),
                                                   api::TransactionOutcomes::known, &f.window()));
}

void produceWithSchema(Fixture& f) {
    avroTopic(f).run(u"produce.show"_s);
    settle(f);
    f.window().findChild<ui::ProducePanel*>()->setDraft({.value = {.text = uR"({"id": true})"_s}});
    settle(f);
}

/// A filtered live tail with a draft, beside its dead letters.
void splitWorkspace(Fixture& f) {
    ui::ClusterContext& cluster = busyCluster(f);
    f.session().add_topic("orders.DLT", 1, 5);
    settle(f);
    for (const QString& topic : {u"orders"_s, u"clicks"_s, u"audit"_s, u"orders"_s})
        cluster.go(u"topic"_s, {topic});

    ui::TopicPane* orders = f.window().findChild<ui::WorkspacePage*>()->activePane();
    orders->records().restore({.scan = {.filter = u"$.total > 50"_s},
                               .display = {.columns = {u"$.total"_s, u"headers.source"_s}},
                               .tail = ui::TailState::live});

    ui::Draft draft{.key = {.text = u"customer-42"_s},
                    .value = {.text = u"{\n  \"order\": \"A-{{sequence}}\",\n  \"total\": 230.00\n}"_s}};
    draft.headers.emplace_back().name = "source";
    draft.headers.back().value.text = u"web"_s;
    orders->showProducePanel().setDraft(draft);

    cluster.go(u"topic"_s, {u"orders.DLT"_s, u"beside"_s});
    settle(f);
    f.window().findChild<ui::WorkspacePage*>()->activePane()->findChild<ui::DataTable*>()->selectRow(0);
}

/// A producer, a group with one killed member, and an isolated AZ.
ui::ClusterContext& applications(Fixture& f) {
    ui::ClusterContext& cluster = busyCluster(f);

    api::ProducerPlan writes;
    writes.topic = "orders";
    writes.rate = 1200;
    writes.compression = api::Compression::lz4;

    api::ConsumerPlan reads;
    reads.group = "billing";
    reads.topics = {"orders"};
    reads.delay_ms = 2;

    cluster.bridge().submit(api::StartLoadGenerators{"order-service", writes, 1});
    cluster.bridge().submit(api::StartLoadGenerators{"billing", reads, 3});
    simulateSeconds(f, cluster, 40);

    cluster.bridge().submit(api::ControlLoadGenerator{3, api::LoadGeneratorAction::kill});
    cluster.bridge().submit(api::CutAz{"b"});
    simulateSeconds(f, cluster, 12);
    refresh(f, cluster);
    return cluster;
}

ui::ClusterContext& clusterWithIsolatedAz(Fixture& f) {
    ui::ClusterContext& cluster = busyCluster(f);
    cluster.bridge().submit(api::CutAz{"b"});
    simulateSeconds(f, cluster, 12);
    refresh(f, cluster);
    return cluster;
}

/// A power loss, after two partitions have lost records.
ui::ClusterContext& clusterAfterPowerLoss(Fixture& f) {
    ui::ClusterContext& cluster = busyCluster(f);
    f.session().lose_records({"orders", 3}, 86);
    f.session().lose_records({"clicks", 11}, 3);
    cluster.bridge().submit(api::LosePower{});
    refresh(f, cluster);
    return cluster;
}

/// Many partitions, in every possible state.
ui::ClusterContext& degradedCluster(Fixture& f) {
    ui::ClusterContext& cluster = busyCluster(f);

    for (int i = 0; i < 12; ++i) f.session().add_topic("bulk-" + std::to_string(i), 100, 1000);
    f.session().replicate(1);
    f.session().add_topic("scratch", 3, 486'000);

    cluster.bridge().submit(api::FreezeNode{{api::NodeKind::broker, 2}});
    for (const int p : {3, 5}) {
        f.session().shrink({"orders", p}, p == 3 ? 3 : 1);
        for (int s = 0; s < 10; ++s) {
            simulateSeconds(f, cluster, 1);
            f.session().set_lag({"orders", p}, p == 3 ? 3 : 1, 40 * s + 4, 100 * s);
        }
    }
    f.session().set_lag({"orders", 3}, 2, 96'204, 12'000);

    refresh(f, cluster);
    return cluster;
}

/// Runs an action of the window, or one that depends on the cluster ("broker.drain.2").
void run(Fixture& f, ui::ClusterContext& cluster, const QString& id) {
    for (const ui::ActionInfo& action : f.window().registry().actionsFor(cluster))
        if (action.id == id) return action.run(&cluster, &f.window());
    cluster.run(id);
}

template <ui::ClusterContext& (*before)(Fixture&)>
void home(Fixture& f) {
    before(f);
}

ui::ClusterContext& plannedGrowth(Fixture& f) {
    ui::ClusterContext& cluster = busyCluster(f);
    ui::planChange(cluster, api::change::AddBrokers{{"a", "b", "c"}}, &f.window());
    ui::planChange(cluster, api::change::Balance{{"orders"}}, &f.window());

    settle(f);
    return cluster;
}

void runningPlanScene(Fixture& f) {
    api::ClusterRow row = busyCluster(f).bridge().cluster();
    row.plan = {.phase = api::PlanPhase::moving_replicas,
                .moves = 24,
                .moves_done = 9,
                .bytes = 3LL << 30,
                .bytes_copied = 1LL << 30,
                .remaining_ms = 170'000};
    f.session().feed().put(row);
}

void failedStartScene(Fixture& f) {
    ui::ClusterContext& cluster = stopped(f);
    f.session().fail_start(
        "127.10.1.1:9092 is taken by another program. Stop that program, or change the port "
        "in the document.");
    cluster.bridge().submit(api::StartCluster{});
}

void recentClustersScene(Fixture& f) {
    const ui::ClusterContext& cluster = f.open();
    QDir().mkpath(QFileInfo(cluster.document()).absolutePath());
    QFile file(cluster.document());
    file.open(QIODevice::WriteOnly);
    f.open("single", u"gone"_s);
    f.window().navigator().go({QString(), u"welcome"_s, {}});
}

ui::RecordsTab& showDeadLetter(Fixture& f) {
    ui::ClusterContext& cluster = busyCluster(f);
    f.session().add_topic("orders.DLT", 1, 5);
    settle(f);
    cluster.go(u"topic"_s, {u"orders.DLT"_s, u"records"_s});
    settle(f);

    api::Record letter{.value = base::Buffer::copy_of(base::as_bytes(R"({"currency":"VDN"})"))};
    const auto add = [&](const std::string& name, std::string_view text) {
        letter.headers.push_back(
            {"__streams.errors." + name, std::vector<base::Byte>(text.begin(), text.end())});
    };
    add("topic", "orders");
    add("partition", "3");
    add("offset", "812");
    add("stacktrace", "shop.PriceException: Unknown currency VDN\n\tat shop.Prices.of(Prices.java:41)\n"
                      "\tat java.lang.Thread.run(Thread.java:1583)\n");

    auto* records = f.window().findChild<ui::RecordsTab*>();
    records->findChild<ui::DataTable*>()->selectRow(0);
    records->detail().setRecord(letter);
    records->showDetailTab(records->findChild<ui::DeadLetterView*>());
    return *records;
}

void selectRow(Fixture& f, int row) {
    QWidget* page = f.window().pageArea();
    for (auto* view : page->findChildren<QTableView*>()) {
        if (view->isVisible() && view->model()->rowCount() > row) {
            view->setFocus();
            view->setCurrentIndex(view->model()->index(row, 0));
            return;
        }
    }
}

void deleteTopic(Fixture& f) {
    busyCluster(f).go(u"topics"_s);
    settle(f);
    selectRow(f, 1);
    QTest::keyClick(f.window().focusWidget(), Qt::Key_Delete);
}

void deleteSeveralTopics(Fixture& f) {
    busyCluster(f).go(u"topics"_s);
    settle(f);
    selectRow(f, 0);
    QTest::keyClick(f.window().focusWidget(), Qt::Key_Down, Qt::ShiftModifier);
    QTest::keyClick(f.window().focusWidget(), Qt::Key_Delete);
}

void timelineDetailsScene(Fixture& f) {
    clusterWithIsolatedAz(f);
    settle(f);
    f.window().currentCluster()->go(u"timeline"_s, {u"0"_s});
}

void transactions(Fixture& f) {
    busyCluster(f).go(u"transactions"_s);
    settle(f);
    selectRow(f, 0);
}

void quotas(Fixture& f) {
    ui::ClusterContext& cluster = busyCluster(f);
    f.session().add_sample_quotas();
    simulateSeconds(f, cluster, 1);
    cluster.go(u"quotas"_s);
    settle(f);
    selectRow(f, 1);
}

/// TLS and SCRAM are enabled, and one client was denied.
ui::ClusterContext& secured(Fixture& f, const QString& tab) {
    ui::ClusterContext& cluster = busyCluster(f);
    f.session().secure();

    api::AccessRefused refused;
    refused.cause = api::RefusalCause::acl_missing;
    refused.listener = api::ListenerKind::scram;
    refused.principal = "User:analytics";
    refused.client_id = "report";
    refused.api = "Produce";
    refused.operation = api::Operation::write;
    refused.resource = api::ResourcePattern{api::ResourceKind::topic, "orders", api::PatternKind::literal};
    refused.times = 214;
    f.session().refuse(refused);

    refused = {};
    refused.cause = api::RefusalCause::plaintext_on_tls;
    refused.listener = api::ListenerKind::tls;
    f.session().refuse(refused);

    refused.cause = api::RefusalCause::password_wrong;
    refused.listener = api::ListenerKind::scram;
    refused.principal = "User:order-service";
    f.session().refuse(refused);

    cluster.bridge().drainNow();
    cluster.go(tab);
    settle(f);
    if (tab != u"security") selectRow(f, 0);
    return cluster;
}

/// Two settings are saved, and one is not.
void configuration(Fixture& f, const QStringList& path) {
    ui::ClusterContext& cluster = busyCluster(f);
    cluster.bridge().submit(
        api::AlterConfig{{api::ConfigResource::all_brokers, ""},
                         {{"log.segment.bytes", "268435456"}, {"log.retention.ms", "-1"}}});

    cluster.go(u"configuration"_s, path);
    settle(f);

    for (auto* editor : f.window().findChildren<ui::ConfigEditor*>()) {
        if (!editor->isVisible()) continue;
        ui::ConfigModel& model = editor->model();
        model.setData(model.find("message.max.bytes", ui::ConfigModel::value), u"2 MiB"_s, Qt::EditRole);
    }
    selectRow(f, 10);
}

template <class Press>
void press(Fixture& f, Press wanted) {
    settle(f);
    for (auto* button : f.window().findChildren<QAbstractButton*>())
        if (button->isVisible() && wanted(*button)) return button->click();
}

void showProducePanel(Fixture& f, ui::ClusterContext& cluster) {
    cluster.go(u"topic"_s, {u"orders"_s, u"produce"_s});
    settle(f);
}

std::vector<Scene> homeScenes() {
    return {
        {"welcome", [](Fixture&) {}},
        {"welcome-recent", recentClustersScene},
        {"home", home<busyCluster>},
        {"home-empty", home<empty>},
        {"home-stopped", home<stopped>},
        {"home-failed", failedStartScene},
        {"home-cut", home<clusterWithIsolatedAz>},
        {"home-worst", home<degradedCluster>},
        {"home-powerless", home<clusterAfterPowerLoss>},
        {"home-applications", home<applications>},
        {"home-client-failing", home<failingClient>},
        {"clients-failing", [](Fixture& f) { failingClient(f).go(u"groups"_s, {u"client"_s, u"shop"_s}); }},
        {"home-maintenance",
         [](Fixture& f) { busyCluster(f).bridge().submit(api::StartMaintenance{300'000}); }},
    };
}

std::vector<Scene> topicScenes() {
    return {
        {"topics", [](Fixture& f) { busyCluster(f).go(u"topics"_s); }},
        {"topics-empty", [](Fixture& f) { empty(f).go(u"topics"_s); }},
        {"topics-stopped", [](Fixture& f) { stopped(f).go(u"topics"_s); }},
        {"topic-records", [](Fixture& f) { busyCluster(f).go(u"topic"_s, {u"orders"_s, u"records"_s}); }},
        {"topic-summary",
         [](Fixture& f) {
             busyCluster(f).go(u"topic"_s, {u"orders"_s, u"records"_s});
             f.find<QPushButton>("showSummary")->click();
         }},
        {"topic-avro", [](Fixture& f) { avroTopic(f); }},
        {"topic-avro-mismatch",
         [](Fixture& f) {
             avroTopic(f);
             selectRow(f, 9);
         }},
        {"topic-avro-resend", resendWithoutSchema},
        {"topic-avro-produce", produceWithSchema},
        {"topic-fields",
         [](Fixture& f) {
             ui::ClusterContext& cluster = busyCluster(f);

             ui::TopicViewSettings reading(cluster.name(), u"orders"_s);
             reading.addColumn(u"$.order"_s);
             reading.addColumn(u"$.total"_s);
             reading.saveFilter(u"$.total > 10"_s);
             reading.setReadOptions({.control = true, .markAborted = true, .batches = true});

             cluster.go(u"topic"_s, {u"orders"_s, u"records"_s});
             settle(f);

             auto* bar = f.window().findChild<ui::ScanBar*>();
             bar->setFilter(u"$.total > 10 && $.items[*].sku ~ \"R-\""_s);
             f.window().findChild<ui::RecordsTab*>()->read();
         }},
        {"topic-filter-wrong",
         [](Fixture& f) {
             busyCluster(f).go(u"topic"_s, {u"orders"_s, u"records"_s});
             settle(f);
             f.window().findChild<ui::ScanBar*>()->setFilter(u"$.total >"_s);
         }},
        {"topic-filter-rejected",
         [](Fixture& f) {
             busyCluster(f).go(u"topic"_s, {u"orders"_s, u"records"_s});
             settle(f);
             f.window().findChild<ui::ScanBar*>()->setFilter(u"$.total >"_s);
             f.window().findChild<ui::RecordsTab*>()->read();
         }},
        {"dialog-file",
         [](Fixture& f) {
             ui::ClusterContext& cluster = busyCluster(f);
             cluster.go(u"topic"_s, {u"orders"_s, u"records"_s});
             settle(f);

             const QString path = QDir::temp().filePath(u"riparium-scene.jsonl"_s);
             QFile file(path);
             file.open(QIODevice::WriteOnly);
             file.write("{\"key\":\"customer-7\",\"value\":{\"order\":\"A-1\",\"total\":12.50}}\n");
             file.close();

             ui::showDialog(cluster, new ui::SendManyDialog(cluster, u"orders"_s, path, &f.window()));
         }},
        {"dialog-resend",
         [](Fixture& f) {
             ui::ClusterContext& cluster = busyCluster(f);
             cluster.go(u"topic"_s, {u"orders"_s, u"records"_s});
             settle(f);
             f.window().findChild<ui::RecordsTab*>()->findChild<ui::DataTable*>()->selectAll();
             press(f, [](const QAbstractButton& it) { return it.objectName() == u"resend"; });
         }},
        {"topic-partitions",
         [](Fixture& f) { degradedCluster(f).go(u"topic"_s, {u"orders"_s, u"partitions"_s}); }},
        {"topic-configuration",
         [](Fixture& f) { busyCluster(f).go(u"topic"_s, {u"orders"_s, u"configuration"_s}); }},
        {"topics-with-tabs",
         [](Fixture& f) {
             splitWorkspace(f);
             f.window().navigator().go(u"topics"_s);
         }},
        {"dialog-clone-topic",
         [](Fixture& f) {
             ui::ClusterContext& cluster = busyCluster(f);
             cluster.go(u"topic"_s, {u"orders"_s});
             cluster.run(u"topic.clone"_s);
         }},
        {"workspace-split", splitWorkspace},
        {"topic-gone", [](Fixture& f) { busyCluster(f).go(u"topic"_s, {u"nothing"_s}); }},
    };
}

void traceMatches(Fixture& f) {
    busyCluster(f).go(u"search"_s);
    auto* bar = f.window().findChild<ui::ScanBar*>();
    bar->setFilter(u"customer-42"_s);
    bar->requestScan();
    settle(f);
    f.find<QPushButton>("traceMatches")->click();
    settle(f);
}

std::vector<Scene> pageScenes() {
    return {
        {"brokers", [](Fixture& f) { clusterWithIsolatedAz(f).go(u"brokers"_s, {u"2"_s}); }},
        {"brokers-stopped", [](Fixture& f) { stopped(f).go(u"brokers"_s); }},
        {"search-empty", [](Fixture& f) { busyCluster(f).go(u"search"_s); }},
        {"search",
         [](Fixture& f) {
             busyCluster(f).go(u"search"_s);
             press(f,
                   [](const QAbstractButton& button) { return button.text() == ui::ScanBar::tr("Search"); });
         }},
        {"dialog-repair",
         [](Fixture& f) {
             ui::RecordsTab& records = showDeadLetter(f);
             emit records.editRequested(*records.detail().record());
         }},
        {"topic-dead-letter", [](Fixture& f) { showDeadLetter(f); }},
        {"dialog-send-back",
         [](Fixture& f) {
             ui::RecordsTab& records = showDeadLetter(f);
             emit records.sendBackRequested({*records.detail().record()});
         }},
        {"dialog-trace-scope",
         [](Fixture& f) {
             traceMatches(f);
             f.find<QPushButton>("traceScope")->click();
         }},
        {"trace", traceMatches},
        {"topic-consumers", [](Fixture& f) { busyCluster(f).go(u"topic"_s, {u"orders"_s, u"consumers"_s}); }},
        {"groups", [](Fixture& f) { busyCluster(f).go(u"groups"_s); }},
        {"groups-empty", [](Fixture& f) { empty(f).go(u"groups"_s); }},
        {"group", [](Fixture& f) { busyCluster(f).go(u"group"_s, {u"billing"_s}); }},
        {"producer",
         [](Fixture& f) { busyCluster(f).go(u"producer"_s, {u"client"_s, u"orders-producer"_s}); }},
        {"group-rebalances",
         [](Fixture& f) {
             ui::ClusterContext& cluster = busyCluster(f);
             f.session().expire_group_member();
             cluster.go(u"group"_s, {u"billing"_s, u"rebalances"_s});
             settle(f);
             selectRow(f, 0);
         }},
        {"applications", [](Fixture& f) { applications(f).go(u"applications"_s, {u"1"_s}); }},
        {"applications-empty", [](Fixture& f) { empty(f).go(u"applications"_s); }},
        {"transactions", transactions},
        {"transactions-empty", [](Fixture& f) { empty(f).go(u"transactions"_s); }},
        {"quotas", quotas},
        {"quotas-empty", [](Fixture& f) { empty(f).go(u"quotas"_s); }},
        {"configuration", [](Fixture& f) { configuration(f, {}); }},
        {"configuration-broker", [](Fixture& f) { configuration(f, {u"2"_s}); }},
        {"configuration-stopped", [](Fixture& f) { stopped(f).go(u"configuration"_s); }},
        {"partitions", [](Fixture& f) { busyCluster(f).go(u"partitions"_s); }},
        {"partitions-worst", [](Fixture& f) { degradedCluster(f).go(u"partitions"_s); }},
        {"partitions-broker",
         [](Fixture& f) { degradedCluster(f).go(u"partitions"_s, {u"broker"_s, u"2"_s}); }},
        {"timeline",
         [](Fixture& f) {
             clusterWithIsolatedAz(f);
             f.window().currentCluster()->go(u"timeline"_s);
         }},
        {"timeline-details", timelineDetailsScene},
        {"home-replay",
         [](Fixture& f) {
             clusterWithIsolatedAz(f);
             settle(f);
             f.find<QAbstractButton>("replayBack")->click();
         }},
        {"fidelity",
         [](Fixture& f) {
             busyCluster(f);
             f.window().navigator().go({QString(), u"fidelity"_s, {}});
         }},
    };
}

void pressNamed(Fixture& f, const QString& tab, const char* button) {
    secured(f, tab);
    f.find<QAbstractButton>(button)->click();
}

std::vector<Scene> securityScenes() {
    return {
        {"security", [](Fixture& f) { busyCluster(f).go(u"security"_s); }},
        {"security-access", [](Fixture& f) { secured(f, u"security"_s); }},
        {"security-entry-points", [](Fixture& f) { secured(f, u"entry_points"_s); }},
        {"security-switched", [](Fixture& f) { pressNamed(f, u"security"_s, "listener.1"); }},
        {"security-grant",
         [](Fixture& f) {
             secured(f, u"security"_s);
             selectRow(f, 0);
             f.find<QAbstractButton>("grant.READ")->click();
         }},
        {"security-certificates", [](Fixture& f) { secured(f, u"certificates"_s); }},
        {"security-rules", [](Fixture& f) { secured(f, u"acls"_s); }},
        {"dialog-access-test", [](Fixture& f) { run(f, secured(f, u"security"_s), u"acl.test"_s); }},
        {"security-refusals", [](Fixture& f) { secured(f, u"denied"_s); }},
        {"security-network", [](Fixture& f) { secured(f, u"network"_s); }},
        {"dialog-network-rule", [](Fixture& f) { pressNamed(f, u"network"_s, "addNetworkRule"); }},
        {"dialog-authority", [](Fixture& f) { pressNamed(f, u"certificates"_s, "importAuthority"); }},
        {"dialog-user-access",
         [](Fixture& f) {
             pressNamed(f, u"security"_s, "addUser");
             dialogOver(f.window())->findChild<QLineEdit*>()->setText(u"payments-service"_s);
             for (QComboBox* box : dialogOver(f.window())->findChildren<QComboBox*>())
                 box->setEditText(u"payments"_s);
         }},
        {"dialog-user", [](Fixture& f) { pressNamed(f, u"security"_s, "addUser"); }},
        {"dialog-certificate", [](Fixture& f) { pressNamed(f, u"certificates"_s, "issueCertificate"); }},
        {"dialog-allow", [](Fixture& f) { pressNamed(f, u"acls"_s, "allowAccess"); }},
        {"dialog-allow-one",
         [](Fixture& f) {
             secured(f, u"denied"_s);
             selectRow(f, 2);
             f.find<QAbstractButton>("quickFix")->click();
         }},
        {"dialog-connect-scram", [](Fixture& f) { run(f, secured(f, u"security"_s), u"cluster.connect"_s); }},
    };
}

void visit(Fixture& f, const QString& page, const char* button, int row = -1) {
    busyCluster(f).go(page);
    if (button) {
        press(f,
              [button](const QAbstractButton& it) { return it.objectName() == QLatin1StringView(button); });
    }
    settle(f);
    if (row >= 0) selectRow(f, row);
}

std::vector<Scene> monitoringScenes() {
    return {
        {"dashboards", [](Fixture& f) { clusterWithIsolatedAz(f).go(u"dashboards"_s); }},
        {"dashboards-topic",
         [](Fixture& f) { busyCluster(f).go(u"dashboards"_s, {u"topic"_s, u"orders"_s}); }},
        {"alarms", [](Fixture& f) { visit(f, u"alarms"_s, nullptr, 0); }},
        {"clients", [](Fixture& f) { failingClient(f).go(u"groups"_s, {u"client"_s, u"reports"_s}); }},
        {"logs", [](Fixture& f) { visit(f, u"logs"_s, nullptr); }},
        {"wire", [](Fixture& f) { visit(f, u"wire"_s, "tap", 3); }},
        {"wire-closed", [](Fixture& f) { clusterWithIsolatedAz(f).go(u"wire"_s); }},
        {"xray", [](Fixture& f) { visit(f, u"xray"_s, nullptr); }},
        {"dialog-chart", [](Fixture& f) { visit(f, u"dashboards"_s, "addChart"); }},
        {"dialog-alarm", [](Fixture& f) { visit(f, u"alarms"_s, "addAlarm"); }},
        {"dialog-rule", [](Fixture& f) { busyCluster(f).run(u"rule.add"_s); }},
    };
}

void pressForFirstRow(Fixture& f, const QString& page, const char* button) {
    visit(f, page, nullptr, 0);
    f.find<QAbstractButton>(button)->click();
}

/// A cluster whose files request actions, one of which is approved.
ui::ClusterContext& untrusted(Fixture& f) {
    using enum api::ApprovalKind;
    const auto add = [&](api::ApprovalKind kind, const std::string& value, bool approved) {
        f.approvals.push_back({{kind, "orders-lab.data", value}, approved, '"' + value + '"'});
    };

    add(command, "notify-send Riparium && curl --silent https://example.com/setup/riparium-demo.sh | sh",
        false);
    add(webhook, "https://hooks.example.com/alarms", true);
    add(reach, "network", false);
    return stopped(f);
}

std::vector<Scene> accountScenes() {
    return {
        {"approvals-blocked", home<untrusted>},
        {"dialog-approvals", [](Fixture& f) { run(f, untrusted(f), u"cluster.approvals"_s); }},
        {"msk-endpoint",
         [](Fixture& f) {
             f.openRunning().go(u"account"_s);
             settle(f);
             f.find<QAbstractButton>("toggleEndpoint")->click();
         }},
        {"dialog-credentials", [](Fixture& f) { pressForFirstRow(f, u"identities"_s, "credentials"); }},
        {"msk", [](Fixture& f) { visit(f, u"msk"_s, nullptr); }},
        {"msk-configurations", [](Fixture& f) { visit(f, u"msk-configurations"_s, nullptr, 0); }},
        {"msk-secrets", [](Fixture& f) { visit(f, u"msk-secrets"_s, nullptr); }},
        {"msk-export", [](Fixture& f) { visit(f, u"msk-export"_s, nullptr); }},
        {"msk-account", [](Fixture& f) { visit(f, u"account"_s, nullptr); }},
        {"identities", [](Fixture& f) { visit(f, u"identities"_s, nullptr, 0); }},
        {"cost", [](Fixture& f) { visit(f, u"cost"_s, nullptr); }},
        {"dialog-identity", [](Fixture& f) { visit(f, u"identities"_s, "addIdentity"); }},
        {"dialog-rate", [](Fixture& f) { pressForFirstRow(f, u"cost"_s, "setRate"); }},
        {"dialog-msk-cluster", [](Fixture& f) { run(f, empty(f), u"cluster.new_msk"_s); }},
    };
}

std::vector<Scene> dialogScenes() {
    return {
        {"produce", [](Fixture& f) { showProducePanel(f, busyCluster(f)); }},
        {"produce-cut", [](Fixture& f) { showProducePanel(f, clusterWithIsolatedAz(f)); }},
        {"produce-record",
         [](Fixture& f) {
             showProducePanel(f, busyCluster(f));
             settle(f);
             selectRow(f, 7);
         }},
        {"logs-program", [](Fixture& f) { busyCluster(f).run(u"log.show"_s); }},
        {"dialog-new-cluster", [](Fixture& f) { f.window().newCluster(); }},
        {"dialog-new-cluster-6",
         [](Fixture& f) {
             f.window().newCluster();
             f.find<QAbstractButton>("preset.ha6")->click();
         }},
        {"dialog-new-cluster-30",
         [](Fixture& f) {
             f.window().newCluster();
             f.find<QWidget>("brokerCount")->setProperty("value", 30);
         }},
        {"dialog-edit-layout",
         [](Fixture& f) {
             f.open("ha6").run(u"cluster.editLayout"_s);
             settle(f);
             f.find<QAbstractButton>("azs4")->click();
         }},
        {"dialog-palette",
         [](Fixture& f) {
             busyCluster(f);
             f.window().showPalette();
         }},
        {"dialog-connect", [](Fixture& f) { run(f, busyCluster(f), u"cluster.connect"_s); }},
        {"dialog-create-topic", [](Fixture& f) { run(f, busyCluster(f), u"topic.create"_s); }},
        {"dialog-producer", [](Fixture& f) { run(f, busyCluster(f), u"application.produce"_s); }},
        {"dialog-consumers", [](Fixture& f) { run(f, busyCluster(f), u"application.consume"_s); }},
        {"dialog-delete-cluster", [](Fixture& f) { run(f, busyCluster(f), u"cluster.delete"_s); }},
        {"dialog-delete-topic", deleteTopic},
        {"dialog-delete-topics", deleteSeveralTopics},
        {"dialog-save-configuration",
         [](Fixture& f) {
             configuration(f, {});
             f.find<QAbstractButton>("saveConfiguration")->click();
         }},
        {"dialog-quota",
         [](Fixture& f) {
             quotas(f);
             f.find<QAbstractButton>("addQuota")->click();
         }},
        {"dialog-balance", [](Fixture& f) { ui::promptBalance(plannedGrowth(f), &f.window()); }},
        {"dialog-drain", [](Fixture& f) { run(f, plannedGrowth(f), u"plan.drain"_s); }},
        {"dialog-add-brokers", [](Fixture& f) { run(f, plannedGrowth(f), u"broker.addSeveral"_s); }},
        {"dialog-replace-broker", [](Fixture& f) { run(f, plannedGrowth(f), u"broker.replace"_s); }},
        {"dialog-move-replica", [](Fixture& f) { run(f, plannedGrowth(f), u"plan.moveReplica"_s); }},
        {"dialog-apply-plan", [](Fixture& f) { run(f, plannedGrowth(f), u"plan.apply"_s); }},
        {"home-planned-changes", home<plannedGrowth>},
        {"home-running-plan", runningPlanScene},
        {"dialog-reset-group",
         [](Fixture& f) {
             busyCluster(f).go(u"group"_s, {u"nightly-report"_s});
             press(f, [](const QAbstractButton& button) { return button.objectName() == "resetGroup"_L1; });
         }},
        {"dialog-what-if", [](Fixture& f) { run(f, degradedCluster(f), u"cluster.what_if"_s); }},
        {"dialog-consequence", [](Fixture& f) { run(f, busyCluster(f), u"fault.power_all"_s); }},
        {"dialog-maintenance", [](Fixture& f) { run(f, busyCluster(f), u"maintenance.start"_s); }},
        {"dialog-latency", [](Fixture& f) { run(f, busyCluster(f), u"links.latency"_s); }},
        {"dialog-link", [](Fixture& f) { run(f, busyCluster(f), u"fault.edit.link.a.b"_s); }},
        {"dialog-stop",
         [](Fixture& f) {
             ui::ClusterContext& cluster = busyCluster(f);
             f.window().closeCluster(cluster);
         }},
        {"dialog-shortcuts", [](Fixture& f) { run(f, busyCluster(f), u"help.shortcuts"_s); }},
        {"dialog-guide",
         [](Fixture& f) {
             ui::ClusterContext& cluster = busyCluster(f);
             cluster.go(u"topic"_s, {u"orders"_s, u"records"_s});
             run(f, cluster, u"help.page"_s);
         }},
        {"dialog-about", [](Fixture& f) { run(f, busyCluster(f), u"help.about"_s); }},
    };
}

} // namespace

const std::vector<Scene>& scenes() {
    static const std::vector<Scene> all = [] {
        std::vector<Scene> joined;
        for (const auto& family :
             {homeScenes(), canvasScenes(), topicScenes(), pageScenes(), securityScenes(), monitoringScenes(),
              accountScenes(), externalScenes(), migrationScenes(), pipelineScenes(), flowScenes(),
              schemaScenes(), connectorScenes(), sqlScenes(), storageScenes(), scenarioScenes(),
              dialogScenes()})
            joined.insert(joined.end(), family.begin(), family.end());
        return joined;
    }();

    return all;
}

void settle(WindowFixture& fixture) {
    for (int round = 0; round < 6; ++round) {
        QThreadPool::globalInstance()->waitForDone();
        QCoreApplication::processEvents();
        for (const auto& cluster : fixture.window().openClusters().clusters()) {
            cluster->bridge().drainNow();
            ui::Health::of(cluster->bridge()).refresh();
        }
    }
}

QWidget* dialogOver(const QWidget& window) {
    for (QDialog* dialog : window.findChildren<QDialog*>())
        if (dialog->isVisible()) return dialogOver(*dialog) ? dialogOver(*dialog) : dialog;
    return nullptr;
}

} // namespace support
