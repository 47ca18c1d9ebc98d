#include "support/flow_scenes.h"

#include "support/pipeline_scenes.h"
#include "ui/applications/data_flow/flow_view.h"
#include "ui/core/account/pipeline_monitor.h"
#include "ui/core/bridge/clock.h"
#include "ui/core/bridge/group_states.h"

#include <fmt/format.h>

using namespace Qt::StringLiterals;

namespace support {
namespace {

api::TopicTraffic& addFlowTraffic(WindowFixture& f, const std::string& client, const std::string& topic,
                                  bool produced, double rate) {
    return f.session().traffic.emplace_back(api::TopicTraffic{.client_id = client,
                                                              .topic = topic,
                                                              .produced = produced,
                                                              .software = "librdkafka",
                                                              .version = "2.6.0",
                                                              .records_rate = rate,
                                                              .bytes_rate = rate * 412});
}

void denyFlow(api::TopicTraffic& traffic) {
    traffic.errors = 17;
    traffic.last_error = "TOPIC_AUTHORIZATION_FAILED";
    traffic.failing = true;
}

/// Gives each group with members three past commits at 655 records/s. The others stand still.
void addFlowCommits(ui::SessionBridge& bridge) {
    api::CommitRates& rates = ui::GroupStates::of(bridge).commitRates() = {};
    const qint64 now = ui::monotonicMs();
    for (const std::int64_t ago : {180, 120, 60, 0}) {
        auto groups = bridge.groups();
        for (auto& [key, group] : groups)
            if (group.members > 0 && !group.offsets.empty()) group.offsets[0].offset -= 655 * ago;
        rates.sample(groups, now - 1000 * ago);
    }
}

ui::ClusterContext& showFlow(WindowFixture& f, ui::ClusterContext& cluster) {
    settle(f);
    addFlowCommits(cluster.bridge());
    cluster.go(u"groups"_s, {u"graph"_s});
    settle(f);
    settle(f);
    return cluster;
}

void connectorFlowScene(WindowFixture& f) {
    ui::ClusterContext& cluster = showSampleFlow(f);
    f.session().add_sample_connectors();
    showFlow(f, cluster);
    auto* view = f.window().findChild<ui::FlowView*>();
    for (const auto& [id, node] : view->graph().nodes)
        if (node.kind == ui::FlowKind::connector && node.health == ui::FlowHealth::failed) view->select(id);
}

} // namespace

ui::ClusterContext& showSqlFlow(WindowFixture& f) {
    ui::ClusterContext& cluster = f.openRunning();
    f.session().replicate();
    f.session().add_sample_sql();

    api::SqlQuery &join = f.session().sql.catalog.queries.at(0), &sum = f.session().sql.catalog.queries.at(1);
    sum.state = "ERROR";
    sum.error = "The schema registry is unavailable. The query restarts in 15 s.";

    f.session().feed().put(api::GroupRow{join.group, "Stable", 1, {{"orders", 0, 39'988}}});
    f.session().feed().put(api::GroupRow{sum.group, "Empty", 0, {{"enriched", 0, 31'796}}});

    addFlowTraffic(f, join.group + "-StreamThread-1-consumer", "orders", false, 680);
    addFlowTraffic(f, join.group + "-StreamThread-1-consumer", "customers", false, 2);
    addFlowTraffic(f, join.group + "-StreamThread-1-producer", "enriched", true, 655);

    showFlow(f, cluster);
    f.window().findChild<ui::FlowView*>()->select(u"query/CTAS_REVENUE_2"_s);
    return cluster;
}

ui::ClusterContext& showSampleFlow(WindowFixture& f) {
    scriptPipelines(*f.account);
    ui::ClusterContext& cluster = f.openRunning();
    f.session().replicate();

    for (const char* topic : {"orders", "invoices", "clicks"}) f.session().add_topic(topic, 6, 8'204'113);
    f.session().tick(); // This publishes the groups.
    f.session().schemas.add_samples();
    f.session().set_schema_registry();

    addFlowTraffic(f, "checkout", "orders", true, 680);
    addFlowTraffic(f, "billing-service", "orders", false, 655);
    addFlowTraffic(f, "billing-service", "invoices", true, 12);
    addFlowTraffic(f, "audit", "invoices", false, 12);
    addFlowTraffic(f, "lambda-6d1f", "orders", false, 3);
    denyFlow(addFlowTraffic(f, "tracker", "clicks", true, 0));

    ui::PipelineMonitor::of(cluster).refresh();
    return showFlow(f, cluster);
}

ui::ClusterContext& showLargeFlow(WindowFixture& f) {
    ui::ClusterContext& cluster = f.openRunning();
    f.session().replicate();

    int index = 0;
    for (const std::string domain :
         {"ads", "cart", "catalog", "fraud", "ledger", "mail", "payments", "search", "shipping", "users"}) {
        for (const std::string event : {"created", "updated", "deleted", "retried", "scored", "viewed"}) {
            const std::string topic = domain + '.' + event,
                              group = fmt::format("{}-worker-{}", domain, index % 6);
            const double rate = 1 << (index % 14);

            f.session().add_topic(topic, 3, 90'000);
            addFlowTraffic(f, fmt::format("{}-api-{}", domain, index % 6), topic, true, rate);
            if (index % 23 == 7) denyFlow(f.session().traffic.back());

            f.session().feed().put(api::GroupRow{group, "Stable", 2, {{topic, 0, 30'000 - index}}});
            addFlowTraffic(f, group, topic, false, rate).groups = {group};
            addFlowTraffic(f, domain + (index % 6 < 3 ? "-audit" : "-export"), topic, false, rate);
            if (index % 12 == 0 && index < 36) addFlowTraffic(f, "ads-export", topic, false, rate);
            ++index;
        }
    }

    return showFlow(f, cluster);
}

std::vector<Scene> flowScenes() {
    return {
        {"flow", [](WindowFixture& f) { showSampleFlow(f); }},
        {"flow-topic",
         [](WindowFixture& f) {
             showSampleFlow(f);
             f.window().findChild<ui::FlowView*>()->select(u"topic/orders"_s);
         }},
        {"flow-connector", connectorFlowScene},
        {"flow-sql", [](WindowFixture& f) { showSqlFlow(f); }},
        {"flow-large", [](WindowFixture& f) { showLargeFlow(f); }},
        {"flow-empty", [](WindowFixture& f) { showFlow(f, f.openRunning()); }},
        {"flow-external",
         [](WindowFixture& f) {
             ui::ClusterContext& cluster = f.openExternal();
             f.contexts.session().connect();
             f.contexts.session().cluster.add_topic("orders", 6, 8'204'113);
             f.contexts.session().cluster.tick();

             showFlow(f, cluster);
         }},
    };
}

} // namespace support
