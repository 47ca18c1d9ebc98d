#include "ui/features/home/home_panes.h"

#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/page_actions.h"
#include "ui/core/panes/pane_registry.h"
#include "ui/features/home/connect_dialog.h"
#include "ui/features/home/default_port.h"
#include "ui/features/home/external_client_config.h"
#include "ui/features/home/home_page.h"

#include <QCoreApplication>

namespace ui {

using namespace Qt::StringLiterals;

namespace {
struct HomePanes {
    Q_DECLARE_TR_FUNCTIONS(ui::HomePanes)
};

ActionInfo showOnCanvasAction() {
    const QString title = HomePanes::tr("Show a topic on the canvas");
    ActionInfo action =
        resourceAction(ResourceType::topic, u"topic.canvas"_s, title, u"replicas, leaders, placement"_s, {});
    action.run = [title](ClusterContext* cluster, QWidget* window) {
        const auto show = [cluster](const QString& topic) { cluster->go(u"home"_s, {u"topic"_s, topic}); };
        withSelectedResource(*cluster, window, ResourceType::topic, title, show);
    };
    return action;
}

} // namespace

void addHomePanes(PaneRegistry& registry) {
    registry.add(
        PaneInfo{.id = u"home"_s,
                 .title = HomePanes::tr("Overview"),
                 .help = "canvas.md",
                 .area = PaneArea::page,
                 .order = 0,
                 .icon = u"home"_s,
                 .shortcut = QKeySequence(u"Ctrl+1"_s),
                 .create = makePage<HomePage>,
                 .keywords = u"home, canvas, replay, availability zones, AZ, controllers, KRaft quorum"_s,
                 .data = {api::DataKind::metadata, api::DataKind::offsets, api::DataKind::log_sizes,
                          api::DataKind::quorum, api::DataKind::prometheus}});

    registry.add(ActionInfo{
        .id = u"cluster.connect"_s,
        .title = HomePanes::tr("Client configuration…"),
        .menu = u"cluster"_s,
        .group = 2,
        .icon = u"plug"_s,
        .disabledReason =
            [](const ClusterContext* cluster) {
                return cluster->isRunning() || cluster->isExternal()
                           ? QString()
                           : HomePanes::tr(
                                 "Start the cluster first. It has addresses only while it is running.");
            },
        .run =
            [](ClusterContext* cluster, QWidget* window) {
                if (cluster->isExternal()) return openExternalClientConfig(*cluster, window);
                openDialog(*cluster, new ConnectDialog(*cluster, window));
            },
        .keywords = u"bootstrap, bootstrap.servers, bootstrap servers, "
                    u"connect, address, endpoint, client.properties"_s});

    registry.add(defaultPortAction());
    registry.add(showOnCanvasAction());
}

} // namespace ui
