#include "ui/monitoring/dashboards/dashboards_page.h"

#include "base/enum_names.h"
#include "base/user_files.h"
#include "metrics/exposition.h"
#include "ui/core/bridge/clock.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/models/metric_text.h"
#include "ui/core/panes/dialog_frame.h"
#include "ui/core/settings/settings.h"
#include "ui/monitoring/dashboards/alarm_dialog.h"
#include "ui/monitoring/dashboards/boards.h"
#include "ui/monitoring/dashboards/chart_grid.h"
#include "ui/monitoring/dashboards/chart_legend.h"
#include "ui/monitoring/dashboards/metric_fields.h"

namespace ui {

using namespace Qt::StringLiterals;

namespace {

const EnumSetting<BrokerView> brokerViewSetting("dashboards/brokers", {{"azs", BrokerView::azs},
                                                                       {"top", BrokerView::top},
                                                                       {"all", BrokerView::all}});

constexpr auto customDashboardPrefix = "own:"_L1;

Choice::Items tieredTopicItems(const SessionBridge& bridge) {
    Choice::Items items{{DashboardsPage::tr("All topics"), QString()}};
    for (const auto& [key, topic] : bridge.topics())
        if (topic.remote_storage) items.emplaceBack(qt(topic.name), qt(topic.name));
    return items;
}

} // namespace

DashboardsPage::DashboardsPage(ClusterContext& cluster, QWidget* parent)
    : Page(parent), cluster_(cluster), charts_(new ChartSet(cluster, *this, std::chrono::milliseconds(950))) {
    dashboardCombo_ = new Choice(tr("Dashboard"), {}, this);
    resourceCombo_ = new Choice(tr("Resource"), {}, this);
    buildRange();
    legend_ = new ChartLegend(cluster, *charts_, this);
    QPushButton* add =
        makeButton(tr("Add chart…"), "addChart", this, [this] { editChart(dashboard_.charts.size()); });
    auto* more = new MenuButton(tr("More"), "boardMenu", this, [this](QMenu& menu) { fillMoreMenu(menu); });

    QVBoxLayout* column = beginPage(
        this,
        {dashboardCombo_, resourceCombo_, timeRangeCombo_, monitoringLevelCombo_, resumeButton_, legend_},
        {add, more});
    controls_ = static_cast<QHBoxLayout*>(column->itemAt(0)->layout());
    column->addLayout(legendRow_ = new QHBoxLayout);
    column->addWidget(banner_ = new Banner(this));
    prometheusNote_ = makeNote(tr("Bytes out, request times, CPU and connections need the brokers' "
                                  "Prometheus port. Edit the connection to add it."),
                               this, style::Text::caption);
    prometheusNote_->setObjectName(u"prometheusNote"_s);
    column->addWidget(prometheusNote_);

    column->addWidget(grid_ = new ChartGrid(this), 1);
    connect(grid_, &ChartGrid::layoutChanged, this, &DashboardsPage::saveLayout);
    column->addWidget(emptyState_ = new EmptyState(this), 1);
    connect(emptyState_, &EmptyState::triggered, this, [this] { editChart(0); });

    fillDashboardCombo();
    dashboardCombo_->choose(settings::chosenDashboard.get());
    connect(dashboardCombo_, &Choice::changed, this, &DashboardsPage::showDashboard);
    connect(dashboardCombo_, &Choice::changed, this, [this] { settings::chosenDashboard.set(kind()); });
    connect(dashboardCombo_, &Choice::activated, banner_, &QWidget::hide);
    connect(resourceCombo_, &Choice::changed, this, &DashboardsPage::showDashboard);
    charts_->setBrokerView(brokerViewSetting.get());
    if (const QString error = unreadableDashboardError(); !error.isEmpty())
        banner_->showMessage(Banner::Kind::warning, error);

    auto* slowly = new QTimer(this);
    connect(slowly, &QTimer::timeout, this, [this] {
        if (isVisible() && cluster_.isRunning()) showDashboard();
    });
    slowly->start(2000);
    showDashboard();
    applyRange();
}

/// In a narrow page, the legend gets its own line, so that the fault's name is not cut.
void DashboardsPage::resizeEvent(QResizeEvent* event) {
    Page::resizeEvent(event);
    controls_->removeWidget(legend_);
    legendRow_->removeWidget(legend_);

    if (width() < 62 * fontMetrics().height())
        legendRow_->addWidget(legend_);
    else
        controls_->insertWidget(controls_->indexOf(resumeButton_) + 1, legend_, 1);
}

void DashboardsPage::setPaused(bool paused) {
    charts_->setRange({.until = paused ? wallMs() / 1000 - 1 : 0});
    applyRange();
}

void DashboardsPage::buildRange() {
    Choice::Items spans, levels;
    for (const int minutes : {1, 5, 15, 60, 3 * 60, 12 * 60, 24 * 60, 7 * 24 * 60, 30 * 24 * 60})
        spans.emplaceBack(tr("Last %1").arg(format::durationMs(minutes * qint64{60'000})), minutes * 60);
    for (int level = 0; level < static_cast<int>(api::MetricLevel::riparium); ++level)
        levels.emplaceBack(qt(base::name_of_enum(metrics::log_level_names, level)), level);

    timeRangeCombo_ = new Choice(tr("Time range"), spans, this);
    timeRangeCombo_->choose(settings::dashboardSpanSeconds.get());

    monitoringLevelCombo_ = new Choice(tr("Monitoring level"), levels, this);
    resumeButton_ = makeButton(tr("Back to now"), "backToNow", this, [this] { setPaused(false); });

    connect(timeRangeCombo_, &Choice::changed, this, [this] { setPaused(false); });
    connect(monitoringLevelCombo_, &Choice::changed, this, &DashboardsPage::applyRange);

    connect(charts_, &ChartSet::spanChosen, this, [this](qint64 from, qint64 until) {
        charts_->setRange({static_cast<int>(until - from), until, charts_->range().asAws});
        resumeButton_->show();

        const QSignalBlocker quiet(timeRangeCombo_);
        timeRangeCombo_->setPlaceholderText(format::durationMs(1000 * (until - from)));
        timeRangeCombo_->setCurrentIndex(-1);
    });
}

void DashboardsPage::applyRange() {
    const QSignalBlocker quiet(timeRangeCombo_);
    if (timeRangeCombo_->currentIndex() < 0)
        timeRangeCombo_->choose(settings::dashboardSpanSeconds.get()); // Undo any zoom.
    settings::dashboardSpanSeconds.set(timeRangeCombo_->number());

    charts_->setRange({timeRangeCombo_->number(), charts_->range().until,
                       showsCloudWatchView_
                           ? std::optional(static_cast<api::MetricLevel>(monitoringLevelCombo_->number()))
                           : std::nullopt});
    resumeButton_->setVisible(charts_->range().until != 0);
    monitoringLevelCombo_->setVisible(showsCloudWatchView_);
}

void DashboardsPage::open(const QStringList& path) {
    const std::string name = path.value(1).toStdString();
    if (path.value(0) == "group"_L1 ? isGroupHidden(name) : isTopicHidden(name))
        InternalItems::instance().setShown(true);
    fillDashboardCombo();
    if (!path.isEmpty()) dashboardCombo_->choose(path[0]);
    showDashboard();
    if (path.size() > 1) resourceCombo_->choose(path[0] == "broker"_L1 ? QVariant(path[1].toInt()) : path[1]);
}

void DashboardsPage::fillDashboardCombo() {
    Choice::Items items{{tr("Cluster"), u"cluster"_s}, {tr("Cluster details"), u"details"_s},
                        {tr("Broker"), u"broker"_s},   {tr("Topic"), u"topic"_s},
                        {tr("Group"), u"group"_s},     {tr("Tiered storage"), u"tiered"_s}};
    for (const metrics::Dashboard& board : customDashboards())
        items.emplaceBack(qt(board.name), customDashboardPrefix + qt(board.name));
    dashboardCombo_->setItems(items);
}

void DashboardsPage::fillResourceCombo() {
    const SessionBridge& bridge = cluster_.bridge();
    resourceCombo_->setItems(kind() == "broker"_L1   ? brokerItems(bridge)
                             : kind() == "topic"_L1  ? topicItems(bridge)
                             : kind() == "group"_L1  ? groupItems(bridge)
                             : kind() == "tiered"_L1 ? tieredTopicItems(bridge)
                                                     : Choice::Items());
    resourceCombo_->setVisible(resourceCombo_->count() > 0);
}

void DashboardsPage::fillBrokerViewMenu(QMenu& menu) {
    const api::RowStore& rows = cluster_.bridge().rows();
    BrokerView shown = charts_->brokerView();
    if (shown == BrokerView::azs && !canChartAzs(rows)) shown = BrokerView::top;
    if (shown == BrokerView::top && !hasManyBrokers(rows)) shown = BrokerView::all;

    const auto offer = [&](const QString& title, BrokerView view) {
        QAction* action = menu.addAction(title, this, [this, view] {
            brokerViewSetting.set(view);
            charts_->setBrokerView(view);
        });
        action->setCheckable(true);
        action->setChecked(view == shown);
    };

    if (canChartAzs(rows)) offer(tr("By AZ"), BrokerView::azs);
    if (hasManyBrokers(rows)) offer(tr("Top %n broker(s)", nullptr, topBrokerCount), BrokerView::top);
    offer(tr("All brokers"), BrokerView::all);
}

void DashboardsPage::fillMoreMenu(QMenu& menu) {
    menu.addAction(tr("Pause"), this, [this] { setPaused(true); })->setVisible(charts_->range().until == 0);
    fillBrokerViewMenu(*menu.addMenu(tr("Lines for brokers")));

    QAction* cloudWatch = menu.addAction(tr("CloudWatch view"), this, [this] {
        showsCloudWatchView_ = !showsCloudWatchView_;
        applyRange();
    });
    cloudWatch->setCheckable(true);
    cloudWatch->setChecked(showsCloudWatchView_);
    cloudWatch->setToolTip(
        tr("One value per minute, and only metrics that MSK publishes at the selected monitoring level"));

    menu.addSeparator();
    fillDashboardMenu(*menu.addMenu(tr("Manage")));
    fillExportMenu(*menu.addMenu(tr("Export")));
    for (QMenu* submenu : menu.findChildren<QMenu*>()) submenu->setToolTipsVisible(true);
}

bool DashboardsPage::lacksPrometheus() const {
    const auto& external = cluster_.bridge().cluster().external;
    if (!external) return false;

    const auto status = external->data.find(api::DataKind::prometheus);
    return status != external->data.end() && status->second.availability == api::Availability::unsupported;
}

QString DashboardsPage::builtInKind() const {
    const auto& groups = cluster_.bridge().groups();
    const auto group = kind() == "group"_L1 ? groups.find({resourceCombo_->text()}) : groups.end();
    return group != groups.end() && group->second.type == "share" ? u"share-group"_s : kind();
}

metrics::Dashboard DashboardsPage::chosenDashboard() const {
    for (const metrics::Dashboard& own : customDashboards())
        if (kind() == customDashboardPrefix + qt(own.name)) return own;

    metrics::Dashboard board;
    const QString subject = qt(resourceCombo_->text());
    if (kind() == "tiered"_L1)
        board = tieredStorageDashboard(resourceCombo_->text());
    else if (kind() == "cluster"_L1 || kind() == "details"_L1 || resourceCombo_->count() > 0) {
        board = lacksPrometheus() ? polledDashboard(builtInKind(), subject)
                                  : standardDashboard(builtInKind(), subject);
    }

    restoreBuiltInLayout(layoutKey(), board);
    return board;
}

void DashboardsPage::showDashboard() {
    {
        const QSignalBlocker quiet(resourceCombo_);
        fillResourceCombo();
    }

    const metrics::Dashboard board = chosenDashboard();
    prometheusNote_->setVisible(lacksPrometheus() && board.name.empty() && kind() != "group"_L1);
    grid_->setVisible(!board.charts.empty());
    emptyState_->setVisible(board.charts.empty());
    if (board.name.empty()) {
        emptyState_->set(u"info"_s, tr("Nothing to show"),
                         tr("Topics and groups are listed while the cluster runs."), {});
    } else {
        emptyState_->set(u"plus"_s, tr("This dashboard is empty"), tr("Add a chart for any MSK metric."),
                         tr("Add chart…"));
    }

    if (std::exchange(dashboard_, board) == board) return;

    if (grid_->isAncestorOf(focusWidget()))
        dashboardCombo_->setFocus(); // Otherwise focus would hop between charts and scroll.
    grid_->clear();
    charts_->clear();

    for (const metrics::Chart& definition : dashboard_.charts) {
        TimeChart* chart = charts_->add(definition, grid_->widget());
        grid_->add(chart, definition);
        setContextMenu(chart, [this, chart](QMenu& menu) { fillChartMenu(menu, chart); });
    }
}

// ---- Layout

QString DashboardsPage::layoutKey() const {
    return lacksPrometheus() ? QString(builtInKind() + "-polled"_L1) : builtInKind();
}

void DashboardsPage::saveLayout() {
    dashboard_.charts = grid_->definitions();
    if (dashboard_.name.empty())
        saveBuiltInLayout(layoutKey(), dashboard_.charts);
    else
        saveDashboard(dashboard_);
}

void DashboardsPage::resetLayout() {
    const auto store = [this, key = layoutKey()](const metrics::Dashboard& board) {
        if (!board.name.empty()) return saveAndShow(board);
        saveBuiltInLayout(key, board.charts);
        showDashboard();
    };

    // A custom dashboard has no other order to return to.
    const metrics::Dashboard before = dashboard_;
    metrics::Dashboard reset = before.name.empty() ? metrics::Dashboard() : before;
    resetChartSizes(reset);

    grid_->maximise(nullptr);
    store(reset);
    banner_->showMessage(Banner::Kind::info, tr("The layout was reset."), tr("Undo"),
                         [store, before] { store(before); });
}

// ---- Custom dashboards

void DashboardsPage::saveAndShow(metrics::Dashboard board) {
    for (int n = 1; board.name.empty(); ++n) {
        const QString name = tr("My dashboard %1").arg(n);
        if (dashboardCombo_->findData(customDashboardPrefix + name) >= 0) continue;
        board.name = name.toStdString();
        banner_->showMessage(Banner::Kind::info, tr("Saved your change as “%1”.").arg(name));
    }
    saveDashboard(board);
    open({customDashboardPrefix + qt(board.name)});
}

void DashboardsPage::promptForName(metrics::Dashboard board) {
    auto* dialog = new DialogFrame(tr("Name the dashboard"),
                                   tr("Custom dashboards are available for all clusters."), window());

    QLineEdit* name = dialog->form().addLine(tr("Name"), qt(board.name), tr("Orders at a glance"));
    dialog->form().addRule(name, [this, name, before = qt(board.name)] {
        const QString wanted = name->text().trimmed();
        const bool isTaken = wanted != before && dashboardCombo_->findText(wanted) >= 0;
        return wanted.isEmpty() || isTaken ? tr("Enter a unique name.") : QString();
    });

    dialog->openWithAction(cluster_, tr("Save"), [=, this]() mutable {
        dialog->accept();
        deleteDashboard(std::exchange(board.name, name->text().trimmed().toStdString()));
        saveAndShow(board);
    });
}

void DashboardsPage::editChart(std::size_t index) {
    if (index >= metrics::Dashboard::max_charts)
        return banner_->showMessage(Banner::Kind::info, tr("This dashboard is full. Create another one."));

    metrics::Dashboard board = dashboard_;
    const bool isNew = index == board.charts.size();
    if (isNew) board.charts.push_back({{}, {"BytesInPerSec"}});

    auto* dialog = new DialogFrame(isNew ? tr("Add a chart") : tr("Edit the chart"), {}, window());
    auto* fields = new MetricFields(cluster_.bridge(), dialog->form(), board.charts[index].what,
                                    board.charts[index].statistic);
    QLineEdit* title =
        dialog->form().addLine(tr("Title"), qt(board.charts[index].title), tr("the name of the metric"));

    dialog->openWithAction(cluster_, tr("Save"), [=, this]() mutable {
        board.charts[index] = {title->text().trimmed().toStdString(), fields->selection(),
                               fields->statistic(), board.charts[index].size};
        const std::string problem = metrics::problem_of(fields->selection());
        if (!problem.empty()) return dialog->showError(qt(problem));

        dialog->accept();
        saveAndShow(board);

        grid_->maximise(nullptr);
        TimeChart* made = grid_->shownCharts().at(index);
        QTimer::singleShot(50, made, [this, made] { grid_->ensureWidgetVisible(made); });
    });
}

void DashboardsPage::fillChartMenu(QMenu& menu, TimeChart* chart) {
    grid_->fillMenu(menu, chart);
    menu.addSeparator();

    // The chart owns the menu, because `index` is valid only while the chart exists.
    const std::size_t index = grid_->indexOf(chart);
    menu.addAction(tr("Edit…"), chart, [this, index] { editChart(index); });
    menu.addAction(tr("Add an alarm…"), chart, [this, what = dashboard_.charts[index].what] {
        editAlarm(cluster_, {{}, what}, window());
    });

    menu.addAction(tr("Remove"), chart, [this, index, board = dashboard_]() mutable {
        const auto before = board.charts;
        board.charts.erase(board.charts.begin() + static_cast<qsizetype>(index));
        saveAndShow(board);

        banner_->showMessage(Banner::Kind::info, tr("Removed the chart from “%1”.").arg(qt(dashboard_.name)),
                             tr("Undo"),
                             [this, before, name = dashboard_.name] { saveAndShow({name, before}); });
    });
}

void DashboardsPage::importBoard(const QString& path) {
    const auto text = base::read_text_file(path.toStdString());
    if (!text) return banner_->showMessage(Banner::Kind::bad, qt(text.error().detail));

    auto board = metrics::parse_dashboard(*text);
    if (!board) {
        return banner_->showMessage(Banner::Kind::bad,
                                    tr("Could not import %1: %2").arg(path, qt(board.error().detail)));
    }

    banner_->hide();
    for (const metrics::Dashboard& own : customDashboards())
        if (own.name == board->name && own != *board) board->name.clear(); // Keep the existing one.
    saveAndShow(*board);
}

void DashboardsPage::fillDashboardMenu(QMenu& menu) {
    menu.addAction(tr("New dashboard…"), this, [this] { promptForName({}); });
    menu.addAction(tr("Save a copy as…"), this, [this] { promptForName({{}, dashboard_.charts}); });
    QAction* rename = menu.addAction(tr("Rename…"), this, [this] { promptForName(dashboard_); });

    QAction* remove = menu.addAction(tr("Delete"), this, [this, board = dashboard_] {
        deleteDashboard(board.name);
        fillDashboardCombo();
        banner_->showMessage(Banner::Kind::info, tr("Deleted “%1”.").arg(qt(board.name)), tr("Undo"),
                             [this, board] { saveAndShow(board); });
    });

    for (QAction* own : {rename, remove}) {
        own->setEnabled(!dashboard_.name.empty());
        if (dashboard_.name.empty()) own->setToolTip(tr("Built-in dashboards cannot be changed."));
    }

    menu.addAction(tr("Reset layout"), this, [this] { resetLayout(); });

    menu.addSeparator();
    menu.addAction(tr("Export as JSON…"), this, [this] {
        saveAs(this, dashboardCombo_->currentText() + u".json"_s,
               QByteArray::fromStdString(metrics::print_dashboard(
                   {dashboardCombo_->currentText().toStdString(), dashboard_.charts})));
    });
    menu.addAction(tr("Import from JSON…"), this, [this] {
        promptOpenPath(this, tr("Import dashboard"), {u"JSON (*.json)"_s},
                       [this](const QString& path) { importBoard(path); });
    });
}

void DashboardsPage::fillExportMenu(QMenu& menu) {
    const QString stem = cluster_.name() + u'-' + dashboardCombo_->currentText();
    menu.addAction(tr("Image (PNG)…"), this,
                   [=, this] { saveAs(this, stem + u".png"_s, dashboardToPng(grid_->shownCharts())); });
    menu.addAction(tr("Vector image (SVG)…"), this,
                   [=, this] { saveAs(this, stem + u".svg"_s, dashboardToSvg(grid_->shownCharts())); });

    menu.addAction(tr("Values (CSV)…"), this, [=, this] {
        for (const TimeChart* chart : grid_->shownCharts()) {
            if (chart->content().more > 0) {
                banner_->showMessage(
                    Banner::Kind::warning,
                    tr("The file contains only the displayed series. “%1” has %2 more that are omitted.")
                        .arg(chart->title(), format::number(chart->content().more)));
            }
        }
        saveAs(this, stem + u".csv"_s, dashboardToCsv(grid_->shownCharts()));
    });

    menu.addSeparator();
    const bool isOpen = cluster_.bridge().cluster().watch.open_monitoring;
    const auto setOpen = [this](bool on) {
        submitOrShowError(cluster_, api::SetOpenMonitoring{on}, banner_, [this, on] {
            if (on) {
                banner_->showMessage(
                    Banner::Kind::info,
                    tr("Each running broker serves /metrics. The scrape file has the addresses."));
            }
        });
    };

    QAction* ports = menu.addAction(tr("Open monitoring for Prometheus"), this, [=] { setOpen(!isOpen); });
    ports->setCheckable(true);
    ports->setChecked(isOpen);
    if (cluster_.isExternal()) {
        ports->setEnabled(false);
        ports->setToolTip(
            tr("Enable open monitoring on the cluster itself. Then edit the connection to add its ports."));
    }

    menu.addAction(tr("Prometheus scrape file…"), this, [=, this] {
        std::vector<api::BrokerRow> brokers;
        for (const auto& [key, row] : cluster_.bridge().brokers()) brokers.push_back(row);
        saveAs(this, u"prometheus.yml"_s, QByteArray::fromStdString(metrics::scrape_config(brokers)));

        if (!isOpen && !cluster_.isExternal()) {
            banner_->showMessage(Banner::Kind::info,
                                 tr("Prometheus cannot scrape while open monitoring is disabled."),
                                 tr("Enable"), [setOpen] { setOpen(true); });
        }
    });

    menu.addAction(tr("Standard dashboard for Grafana…"), this, [this] {
        saveAs(this, u"grafana.json"_s,
               QByteArray::fromStdString(metrics::grafana_dashboard(cluster_.name().toStdString())));
    });
}

} // namespace ui
