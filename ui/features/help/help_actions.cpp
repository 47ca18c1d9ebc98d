#include "ui/features/help/help_actions.h"

#include "ui/features/help/guide_window.h"

#include <QCoreApplication>
#include <QTabWidget>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

struct HelpActions {
    Q_DECLARE_TR_FUNCTIONS(ui::HelpActions)
};

struct PaneTopic {
    const char* pane;
    const char* href;          ///< Relative to the guide's index.
    const char* tab = nullptr; ///< The object name or class of a tab that must be visible.
};

/// The first matching row wins, so tabs come before their page.
constexpr PaneTopic pane_topics[] = {
    {"welcome", "getting-started.md"},
    {"external-clusters", "external-clusters.md"},
    {"home", "clusters.md#read-the-overview-page"},
    {"brokers", "brokers.md"},
    {"partitions", "brokers.md#check-replication"},
    {"storage", "tiered-storage.md#watch-the-tiers-in-the-window"},
    {"topics", "topics.md"},
    {"topic", "tiered-storage.md#watch-the-tiers-in-the-window", "ui::StorageTab"},
    {"topic", "topics.md#inspect-a-topic", "ui::PartitionsTab"},
    {"topic", "topics.md#inspect-a-topic", "ui::ConsumersTab"},
    {"topic", "configuration.md#configure-a-topic", "ui::ConfigEditor"},
    {"topic", "records.md#read-records"},
    {"search", "records.md#search-several-topics"},
    {"produce", "records.md#produce-records"},
    {"groups", "groups.md"},
    {"group", "groups.md#find-out-why-a-group-rebalanced", "ui::RebalancesTab"},
    {"group", "groups.md#check-consumer-lag"},
    {"transactions", "transactions.md"},
    {"applications", "faults.md#generate-load"},
    {"problems", "faults.md#see-what-happened"},
    {"timeline", "faults.md#see-what-happened"},
    {"timeline_dock", "faults.md#see-what-happened"},
    {"security", "security.md#choose-listeners", "listeners"},
    {"security", "security.md#add-a-scram-user", "users"},
    {"security", "security.md#use-client-certificates", "certificates"},
    {"security", "security.md#control-access-with-acls", "rules"},
    {"security", "security.md#restrict-client-addresses", "network"},
    {"security", "security.md#encrypt-data-at-rest", "keys"},
    {"security", "security.md#find-out-why-a-client-was-denied", "refusals"},
    {"security", "security.md"},
    {"dashboards", "monitoring.md#view-metrics"},
    {"alarms", "monitoring.md#set-an-alarm"},
    {"clients", "monitoring.md#see-who-is-connected"},
    {"logs", "monitoring.md#read-broker-logs"},
    {"log", "monitoring.md#read-broker-logs"},
    {"wire", "monitoring.md#capture-requests"},
    {"xray", "monitoring.md#inspect-log-segments"},
    {"schemas", "schemas.md#browse-and-edit-schemas"},
    {"connectors", "connectors-page.md#install-a-plugin", "ui::PluginsTab"},
    {"connectors", "connectors-page.md#scale-the-workers", "ui::WorkersTab"},
    {"connectors", "connect.md"},
    {"sql", "sql.md#use-the-sql-page"},
    {"quotas", "quotas.md"},
    {"configuration", "configuration.md"},
    {"msk", "export.md#export-to-amazon-msk", "export"},
    {"msk", "aws.md#manage-a-cluster-in-the-window"},
    {"account", "aws.md#behave-more-like-aws"},
    {"identities", "aws.md#authenticate-with-iam"},
    {"cost", "aws.md#estimate-the-cost-on-aws"},
    {"dataflow", "data-flow.md#read-the-graph"},
    {"replicators", "aws.md#replicate-between-clusters"},
    {"pipelines", "lambda.md#use-the-pipelines-page"},
    {"s3", "firehose.md#browse-the-objects-in-the-window"},
    {"components", "components.md#manage-components-in-the-window"},
    {"cluster-documents", "cluster-documents.md"}, // These two are dialogs of features/migration.
    {"migration", "migration.md"},
    {"fidelity", "../../engine/FIDELITY.md"},
};

bool showsTab(const QWidget& window, const char* tab) {
    for (const QTabWidget* tabs : window.findChildren<QTabWidget*>()) {
        const QWidget* current = tabs->isVisible() ? tabs->currentWidget() : nullptr;
        if (current && (current->objectName() == QLatin1StringView(tab) || current->inherits(tab)))
            return true;
    }
    return false;
}

GuideLink linkOfTopic(const PaneTopic& topic) {
    return resolveGuideLink(guideIndex().file, QLatin1StringView(topic.href));
}

} // namespace

std::optional<GuideLink> helpTopic(const QString& pane, const QWidget& window) {
    for (const PaneTopic& topic : pane_topics) {
        if (pane != QLatin1StringView(topic.pane)) continue;
        if (!topic.tab || showsTab(window, topic.tab)) return linkOfTopic(topic);
    }
    return std::nullopt;
}

std::vector<GuideLink> allHelpTopics() {
    std::vector<GuideLink> links;
    for (const PaneTopic& topic : pane_topics) links.push_back(linkOfTopic(topic));
    return links;
}

void addGuideActions(PaneRegistry& registry, const std::function<QString()>& focusedPane) {
    registry.add(ActionInfo{
        .id = u"help.guide"_s,
        .title = HelpActions::tr("User guide"),
        .menu = u"help"_s,
        .needsCluster = false,
        .run = [](ClusterContext*, QWidget* window) { GuideWindow::showFor(window, guideIndex()); }});
    registry.add(ActionInfo{.id = u"help.page"_s,
                            .title = HelpActions::tr("Help for this page"),
                            .menu = u"help"_s,
                            .shortcut = QKeySequence(Qt::Key_F1),
                            .needsCluster = false,
                            .run = [focusedPane](ClusterContext*, QWidget* window) {
                                GuideWindow::showFor(
                                    window, helpTopic(focusedPane(), *window).value_or(guideIndex()));
                            }});
}

} // namespace ui
