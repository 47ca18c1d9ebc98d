#include "ui/features/connectors/connectors_page.h"

#include "api/rows/layout.h"
#include "features/kafka_connect/api/connect_row.h"
#include "ui/core/models/problem_text.h"
#include "ui/core/panes/page_actions.h"
#include "ui/features/connectors/connector_editor.h"
#include "ui/features/connectors/connector_flow.h"
#include "ui/features/connectors/connector_requests.h"
#include "ui/features/connectors/connectors_tab.h"
#include "ui/features/connectors/plugin_install_dialog.h"
#include "ui/features/connectors/plugins_tab.h"
#include "ui/features/connectors/workers_tab.h"

#include <QScopedValueRollback>
#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

const QStringList connectTabNames{u"connectors"_s, u"plugins"_s, u"workers"_s};

void listConnectorItems(ClusterContext& cluster, QObject* context, const PageItemsCallback& done) {
    if (!hasConnect(cluster)) return;

    cluster.bridge().submit(api::ListConnectors{}, context, [done](const api::ResponseBody& response) {
        const auto* listed = response.get_if<api::ConnectorsResponse>();
        if (!listed) return;

        std::vector<PageItem> items;
        for (const api::ConnectorStatus& it : listed->connectors) {
            items.push_back({qt(it.ref.name),
                             ConnectorsPage::tr("Connector"),
                             {u"connectors"_s, qt(it.ref.name), qt(it.ref.group)}});
        }
        done(items);
    });
}

} // namespace

void addConnectorPanes(PaneRegistry& registry) {
    flowContributors()[20] = makeConnectorFlow;

    serviceText(api::ConnectRow::id) = {
        .shortName = u"Connect"_s,
        .linkText = ConnectorsPage::tr("Show connectors"),
        .page = u"connectors"_s,
        .path = {u"connectors"_s},
        .componentLogs = ConnectorsPage::tr("The logs of the workers are on the Connectors page."),
        .componentRemoval = ConnectorsPage::tr("This also deletes all plugins, including those that you "
                                               "added. Connectors and their offsets are kept.")};

    registry.add(PaneInfo{.id = u"connectors"_s,
                          .title = ConnectorsPage::tr("Connectors"),
                          .help = "connect.md",
                          .tabHelp = {{"ui::PluginsTab", "connectors-page.md#install-a-plugin"},
                                      {"ui::WorkersTab", "connectors-page.md#scale-the-workers"}},
                          .order = 50,
                          .icon = u"plug"_s,
                          .create = makePage<ConnectorsPage>,
                          .section = PaneSection::pipelines,
                          .keywords = u"Kafka Connect, MSK Connect, source, sink, CDC, dead letter queue"_s,
                          .data = {},
                          .listItems = listConnectorItems});

    ActionInfo create{.id = u"connector.create"_s,
                      .title = ConnectorsPage::tr("Create connector…"),
                      .keywords = u"source, sink, SMT"_s};
    create.disabledReason = [](const ClusterContext* cluster) {
        return connectorCreateDisabledReason(*cluster);
    };
    create.run = [](ClusterContext* cluster, QWidget* window) { ConnectorEditor::start(*cluster, window); };
    registry.add(std::move(create));

    for (ActionInfo action :
         {pageAction(u"connector.enable"_s, ConnectorsPage::tr("Enable or disable Kafka Connect"), {},
                     {u"connectors"_s, {}, u"enableConnect"_s}),
          pageAction(u"connector.plugins"_s, ConnectorsPage::tr("Install a connector plugin"),
                     u"Debezium, MySQL, PostgreSQL, JDBC, MongoDB, Iceberg, Snowflake, OpenSearch"_s,
                     {u"connectors"_s, {u"plugins"_s}, {}}),
          pageAction(u"connector.addPlugin"_s, ConnectorsPage::tr("Add a plugin from a file or Maven…"),
                     u"custom plugin, JAR"_s, {u"connectors"_s, {u"plugins"_s}, u"addPlugin"_s}),
          pageAction(u"connector.workers"_s, ConnectorsPage::tr("Scale Kafka Connect workers"), {},
                     {u"connectors"_s, {u"workers"_s}, {}})}) {
        action.offeredFor = OfferedFor::local;
        registry.add(std::move(action));
    }
}

ConnectorsPage::ConnectorsPage(ClusterContext& cluster, QWidget* parent) : Page(parent), cluster_(cluster) {
    switch_ = new FeatureSwitch(tr("Enable Kafka Connect"), "enableConnect", tr("REST API URL"), this);
    switch_->toggle()->setToolTip(tr("Connectors and their offsets are kept while Kafka Connect is off"));
    switch_->toggle()->setVisible(!cluster.isExternal());
    connect(switch_, &FeatureSwitch::requested, this,
            [this](bool on) { on ? enable() : submitOrShowError(cluster_, api::EnableConnect{0}, banner_); });

    create_ = makePrimaryButton(tr("Create connector…"), "createConnector", this,
                                [this] { ConnectorEditor::start(cluster_, this); });

    QVBoxLayout* column = beginPage(this, {switch_}, {create_});
    column->addWidget(banner_ = new Banner(this));

    column->addWidget(tabs_ = makeTabs("connectTabs", this), 1);
    tabs_->setTabBarAutoHide(true);
    tabs_->addTab(connectors_ = new ConnectorsTab(cluster, *switch_, this), tr("Connectors"));
    if (!cluster.isExternal()) {
        tabs_->addTab(new PluginsTab(cluster, *banner_, this), tr("Plugins"));
        tabs_->addTab(new WorkersTab(cluster, *banner_, this), tr("Workers"));
    }

    connect(tabs_, &QTabWidget::currentChanged, this, &ConnectorsPage::saveLocation);
    connect(connectors_, &ConnectorsTab::selectionChanged, this, &ConnectorsPage::saveLocation);
    connect(&cluster.bridge(), &SessionBridge::clusterChanged, this, &ConnectorsPage::refresh);

    refresh();
}

void ConnectorsPage::open(const QStringList& path) {
    if (navigating_ || path.isEmpty()) return;
    const QScopedValueRollback guard(navigating_, true);
    tabs_->setCurrentIndex(static_cast<int>(connectTabNames.indexOf(path.front())));
    if (tabs_->currentWidget() != connectors_) return;
    connectors_->select({path.value(1).toStdString(), path.value(2).toStdString()});
}

void ConnectorsPage::enable() {
    const auto start = [this] {
        submitOrShowError(
            cluster_,
            api::EnableConnect{std::max(1, cluster_.layout().features.count(api::connect_workers_setting))},
            banner_);
    };

    cluster_.bridge().submit(
        api::ListPluginPackages{}, this, [this, start](const api::ResponseBody& response) {
            const auto* listed = response.get_if<api::PluginPackagesResponse>();
            if (!listed || listed->packages.empty() ||
                listed->packages.front().state != api::PluginPackage::State::not_installed)
                return start();

            promptPluginInstall(cluster_, this, listed->packages.front(), [this, start] {
                // Enabled workers start by themselves. EnableConnect would also approve the stored
                // connectors.
                if (cluster_.layout().features.count(api::connect_workers_setting) == 0) start();
            });
        });
}

void ConnectorsPage::saveLocation() {
    if (navigating_ || !isVisible()) return;
    const QScopedValueRollback guard(navigating_, true);
    QStringList path{connectTabNames.value(tabs_->currentIndex())};
    const api::ConnectorRef& selected = connectors_->selected();
    if (tabs_->currentWidget() == connectors_ && !selected.name.empty())
        path << qt(selected.name) << qt(selected.group);
    cluster_.navigator().replace({cluster_.key(), u"connectors"_s, path});
}

void ConnectorsPage::refresh() {
    switch_->setState(cluster_.layout().features.is_enabled(api::connect_workers_setting),
                      qt(cluster_.bridge().cluster().features.get<api::ConnectRow>().url));
    enableUnless(create_, connectorCreateDisabledReason(cluster_));
}

ServiceSettings kafkaConnectSettings() {
    const ServiceProvider rest{
        .title = u"REST API"_s,
        .fields = {{{"connect.url"},
                    ConnectorsPage::tr("Connect URL"),
                    "contextConnectUrl",
                    u"https://connect.example.com:8083"_s},
                   {{"connect.basic.auth.user.info"},
                    ConnectorsPage::tr("Connect credentials"),
                    "contextConnectUserInfo"},
                   {{"connect.ssl.ca.location"},
                    ConnectorsPage::tr("Connect CA"),
                    "contextConnectTruststore"}},
        .problem =
            ConnectorsPage::tr("Enter the Connect URL with http:// or https://, and without credentials.")};

    const ServiceProvider msk{.title = u"MSK Connect"_s,
                              .fields = {{{"msk.connect.region"},
                                          ConnectorsPage::tr("Region"),
                                          "contextMskConnectRegion",
                                          u"eu-west-1"_s},
                                         {{"msk.connect.endpoint"},
                                          ConnectorsPage::tr("Connect endpoint"),
                                          "contextMskConnectEndpoint"}},
                              .problem = ConnectorsPage::tr("Enter the Region of MSK Connect."),
                              .pattern = ".",
                              .usesAws = true};

    return {
        .title = u"Kafka Connect"_s,
        .objectName = "contextConnect",
        .providers = {rest, msk},
        .layoutSwitch = {ConnectorsPage::tr("Links databases, S3 and more. Needs Java."), "kafkaConnect",
                         ConnectorsPage::tr("Runs a worker on port 8083. It needs Java 17 or later, and a "
                                            "download from the Connectors page."),
                         api::connect_workers_setting}};
}

} // namespace ui
