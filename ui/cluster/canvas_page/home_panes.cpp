#include "ui/cluster/canvas_page/home_panes.h"

#include "ui/cluster/canvas_page/external_client_config.h"
#include "ui/cluster/canvas_page/home_page.h"
#include "ui/core/client_config/connect_dialog.h"
#include "ui/core/client_config/default_port.h"
#include "ui/core/client_config/host_ports.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/page_actions.h"
#include "ui/core/panes/pane_registry.h"

#include <QClipboard>
#include <QCoreApplication>
#include <QGuiApplication>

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

QString noAddressReason(const ClusterContext* cluster) {
    if (cluster->isRunning() || cluster->isExternal()) return {};
    return HomePanes::tr("Start the cluster first. It has addresses only while it is running.");
}

void copyBootstrapServers(ClusterContext* cluster, QWidget*) {
    QGuiApplication::clipboard()->setText(bootstrapForApplications(cluster->bridge().cluster()));
}

void addBarMeasureActions(PaneRegistry& registry) {
    // In the order of BarMeasure.
    const QStringList titles{HomePanes::tr("Bars: replicas"), HomePanes::tr("Bars: leaders"),
                             HomePanes::tr("Bars: disk %"), HomePanes::tr("Bars: disk bytes"),
                             HomePanes::tr("Bars: bytes in")};

    for (int measure = 0; measure < titles.size(); ++measure) {
        const auto choose = [measure](ClusterContext* cluster, QWidget*) {
            settings::barMeasure.set(static_cast<BarMeasure>(measure));
            cluster->navigator().open({cluster->key(), u"home"_s, {u"topic"_s, QString()}});
        };
        const auto isChosen = [measure](const ClusterContext*) {
            return settings::barMeasure.get() == static_cast<BarMeasure>(measure);
        };

        registry.add(ActionInfo{.id = u"canvas.bars.%1"_s.arg(measure),
                                .title = titles[measure],
                                .menu = u"view"_s,
                                .group = 2,
                                .submenu = HomePanes::tr("Compare brokers"),
                                .run = choose,
                                .keywords = u"canvas, compare brokers"_s,
                                .isChecked = isChosen});
    }
}

} // namespace

void addHomePanes(PaneRegistry& registry) {
    registry.add(
        PaneInfo{.id = u"home"_s,
                 .title = HomePanes::tr("Canvas"),
                 .help = "canvas.md",
                 .order = 0,
                 .icon = u"home"_s,
                 .create = makePage<HomePage>,
                 .section = PaneSection::cluster,
                 .keywords = u"home, overview, replay, availability zones, AZ, controllers, KRaft quorum"_s,
                 .data = {api::DataKind::metadata, api::DataKind::offsets, api::DataKind::log_sizes,
                          api::DataKind::quorum, api::DataKind::prometheus, api::DataKind::min_isr,
                          api::DataKind::replica_lists}});

    registry.add(ActionInfo{.id = u"cluster.connect"_s,
                            .title = HomePanes::tr("Connect a client…"),
                            .menu = u"cluster"_s,
                            .group = 2,
                            .icon = u"plug"_s,
                            .disabledReason = noAddressReason,
                            .run =
                                [](ClusterContext* cluster, QWidget* window) {
                                    if (cluster->isExternal())
                                        return openExternalClientConfig(*cluster, window);
                                    openDialog(*cluster, new ConnectDialog(*cluster, window));
                                },
                            .keywords = u"bootstrap, bootstrap.servers, bootstrap servers, "
                                        u"connect, address, endpoint, client.properties"_s});

    registry.add(ActionInfo{.id = u"cluster.copyBootstrap"_s,
                            .title = HomePanes::tr("Copy the bootstrap servers"),
                            .icon = u"copy"_s,
                            .shortcut = QKeySequence(u"Ctrl+Shift+B"_s),
                            .disabledReason = noAddressReason,
                            .run = copyBootstrapServers});
    registry.add(defaultPortAction());
    registry.add(showOnCanvasAction());
    addBarMeasureActions(registry);
}

} // namespace ui
