#include "ui/topics/workspace/workspace_panes.h"

#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/extension_points.h"
#include "ui/core/panes/page_actions.h"
#include "ui/core/panes/reasons.h"
#include "ui/topics/produce/send_many_dialog.h"
#include "ui/topics/records/records_tab.h"
#include "ui/topics/workspace/topic_pane.h"
#include "ui/topics/workspace/workspace_page.h"
#include "ui/topics/workspace/workspace_store.h"

#include <QCoreApplication>

namespace ui {
namespace {

using namespace Qt::StringLiterals;

struct WorkspacePanes {
    Q_DECLARE_TR_FUNCTIONS(ui::WorkspacePanes)
};

/// Returns an `ActionInfo::run` function that shows the workspace and calls `act` on it.
auto inWorkspace(std::function<void(WorkspacePage&)> act) {
    return [act](ClusterContext* cluster, QWidget* window) {
        if (cluster->navigator().current().page != u"topic") cluster->go(u"topic"_s);
        for (WorkspacePage* page : window->findChildren<WorkspacePage*>())
            if (page->isVisible()) return act(*page);
    };
}

void addWorkspaceTabActions(PaneRegistry& registry) {
    registry.add(ActionInfo{.id = u"workspace.open"_s,
                            .title = WorkspacePanes::tr("Open a topic…"),
                            .menu = u"data"_s,
                            .shortcut = QKeySequence(u"Ctrl+T"_s),
                            .run = inWorkspace(&WorkspacePage::chooseTopic),
                            .keywords = u"new tab"_s});
    registry.add(ActionInfo{.id = u"workspace.split"_s,
                            .title = WorkspacePanes::tr("Show two tabs side by side"),
                            .run = inWorkspace(&WorkspacePage::split),
                            .keywords = u"split, move tab"_s});
    registry.add(ActionInfo{.id = u"workspace.reopen"_s,
                            .title = WorkspacePanes::tr("Reopen closed tab"),
                            .run = inWorkspace(&WorkspacePage::reopenClosedTab),
                            .keywords = u"draft"_s});
}

void addWorkspaceRecordActions(PaneRegistry& registry) {
    const auto add = [&](const QString& id, const QString& title, void (RecordsTab::*method)()) {
        const auto act = [method](WorkspacePage& page) {
            TopicPane* pane = page.activePane();
            if (!pane) return page.chooseTopic();

            if (!pane->records().isVisible()) pane->open({u"records"_s});
            (pane->records().*method)();
        };
        registry.add(ActionInfo{.id = id, .title = title, .run = inWorkspace(act)});
    };

    add(u"workspace.resend"_s, WorkspacePanes::tr("Edit and resend…"), &RecordsTab::editSelected);
    add(u"workspace.sendBack"_s, WorkspacePanes::tr("Send back…"), &RecordsTab::sendSelectedBack);
    add(u"workspace.export"_s, WorkspacePanes::tr("Export records…"), &RecordsTab::exportRecords);
}

void addWorkspaceProduceActions(PaneRegistry& registry) {
    ActionInfo produce =
        resourceAction(ResourceType::topic, u"produce.show"_s, WorkspacePanes::tr("Produce a record"),
                       u"send, publish, message, tombstone"_s, {u"produce"_s});
    produce.menu = u"data"_s;
    produce.icon = u"send"_s;
    produce.shortcut = QKeySequence(u"Ctrl+Shift+P"_s);
    produce.disabledReason = [](const ClusterContext* cluster) {
        const QString reason = readOnlyReason(*cluster);
        return reason.isEmpty() ? noResourceReason(*cluster, ResourceType::topic) : reason;
    };
    registry.add(std::move(produce));

    registry.add(ActionInfo{
        .id = u"produce.file"_s,
        .title = WorkspacePanes::tr("Produce from a file…"),
        .menu = u"data"_s,
        .icon = u"document"_s,
        .disabledReason = [](const ClusterContext* cluster) { return produceDisabledReason(*cluster); },
        .run =
            [](ClusterContext* cluster, QWidget* window) {
                const Location& here = cluster->navigator().current();
                const QString topic = here.page == u"topic" ? here.path.value(0) : QString();
                showDialog(*cluster, new SendManyDialog(*cluster, topic, QString(), window));
            }});
}

} // namespace

void addWorkspacePanes(PaneRegistry& registry) {
    extensions::describeUnsavedInput.add([](QString& text, const std::vector<ClusterContext*>& clusters) {
        text += unsavedDraftsText(clusters);
    });

    registry.add(PaneInfo{.id = u"topics"_s,
                          .title = WorkspacePanes::tr("Topics"),
                          .help = "topics.md",
                          .order = 10,
                          .icon = u"topics"_s,
                          .shortcut = QKeySequence(u"Ctrl+Shift+T"_s),
                          .create = makePage<WorkspacePage>,
                          .section = PaneSection::topics,
                          .keywords = u"records, messages, workspace, tabs, drafts"_s,
                          .data = {api::DataKind::metadata, api::DataKind::offsets, api::DataKind::log_sizes,
                                   api::DataKind::topic_configs},
                          .onClusterAdded = WorkspaceStore::onClusterAdded});

    registry.add(
        PaneInfo{.id = u"topic"_s,
                 .title = WorkspacePanes::tr("Topic"),
                 .help = "workspace.md",
                 .tabHelp = {{"view.storage", "tiered-storage.md#watch-the-tiers-in-the-window"},
                             {"view.acls", "security.md#control-access-with-acls"},
                             {"view.partitions", "topics.md#inspect-a-topic"},
                             {"view.consumers", "topics.md#inspect-a-topic"},
                             {"view.configuration", "configuration.md#configure-a-topic"},
                             {"view.records", "records.md#read-records"}},
                 .area = PaneArea::child_page,
                 .parent = u"topics"_s,
                 .icon = u"topics"_s,
                 .data = {api::DataKind::metadata, api::DataKind::offsets, api::DataKind::log_sizes}});

    addWorkspaceTabActions(registry);
    addWorkspaceRecordActions(registry);
    addWorkspaceProduceActions(registry);
}

} // namespace ui
