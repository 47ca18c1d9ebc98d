#include "ui/features/workspace/topic_views.h"

#include "analysis/figures.h"
#include "analysis/partition_state.h"
#include "ui/core/bridge/data_status.h"
#include "ui/core/models/event_text.h"
#include "ui/core/models/problem_text.h"
#include "ui/core/panes/page_parts.h"
#include "ui/features/planning/ongoing_moves.h"

#include <QTabBar>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

constexpr int topic_corner_spacing = 8;

int unhealthyPartitionsOf(const SessionBridge& bridge, const std::string& topic) {
    int count = 0;
    const auto& rows = bridge.partitions();
    for (auto it = rows.lower_bound({topic, 0}); it != rows.end() && it->first.topic == topic; ++it)
        if (api::state_of(it->second, bridge.reach()) != api::PartitionState::healthy) ++count;
    return count;
}

} // namespace

const QStringList& TopicViews::names() {
    static const QStringList all{u"records"_s, u"partitions"_s, u"configuration"_s, u"consumers"_s,
                                 u"storage"_s, u"analysis"_s,   u"acls"_s};
    return all;
}

TopicViews::TopicViews(ClusterContext& cluster, QString topic, QWidget* parent)
    : QTabWidget(parent), cluster_(cluster), topic_(std::move(topic)) {
    setObjectName(u"topicTabs"_s);
    setDocumentMode(true);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Expanding);
    tabBar()->setObjectName(u"topicViewBar"_s);

    for (const QString& title : {tr("Records"), tr("Partitions"), tr("Configuration"), tr("Consumers"),
                                 tr("Storage"), tr("Analysis"), tr("ACLs")}) {
        auto* page = new QWidget(this);
        page->setObjectName(u"view."_s + names()[count()]);
        beginColumn(page);
        addTab(page, title);
    }

    auto* corner = new QWidget(this);
    summary_ = new ElidedLabel(Qt::ElideRight, corner);
    summary_->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    style::styleLabel(summary_, style::Text::caption, style::Tone::muted);
    auto* moves = new OngoingMovesLink(cluster_, corner);
    moves->setTopic(topic_.toStdString());
    moves_ = moves;
    more_ = new MenuButton(tr("More"), "topicMore", corner, [this](QMenu& menu) { fillMoreMenu(menu); });

    auto* line = new QHBoxLayout(corner);
    line->setContentsMargins(0, 0, 0, 4); // Aligns the text with that of the tabs.
    line->setSpacing(topic_corner_spacing);
    line->addWidget(summary_);
    line->addWidget(moves_);
    line->addWidget(more_);
    setCornerWidget(corner);

    connect(this, &QTabWidget::currentChanged, this, &TopicViews::refresh);
    connect(&cluster_.bridge(), &SessionBridge::topicsChanged, this, &TopicViews::refresh);
    connect(&cluster_.bridge(), &SessionBridge::partitionsChanged, this, &TopicViews::refresh);
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, &TopicViews::refresh);
}

void TopicViews::fillMoreMenu(QMenu& menu) {
    for (int view = 0; view < count(); ++view)
        if (!isTabVisible(view)) menu.addAction(tabText(view), this, [this, view] { setCurrentIndex(view); });
    menu.addSeparator();

    const auto addLink = [&](const QString& text, const QString& page) {
        menu.addAction(text, this, [this, page] { cluster_.go(page, {u"topic"_s, topic_}); });
    };
    for (const auto& [id, service] : serviceTexts())
        if (!service.topicAction.isEmpty()) addLink(service.topicAction, service.page);
    addLink(tr("Metrics"), u"dashboards"_s);
    if (!cluster_.isExternal()) addLink(tr("Log segments"), u"xray"_s);
}

void TopicViews::setUnsavedConfigs(std::size_t unsaved) {
    unsavedConfigs_ = unsaved;
    refresh();
}

void TopicViews::showEvent(QShowEvent* event) {
    QTabWidget::showEvent(event);
    refresh();
}

void TopicViews::resizeEvent(QResizeEvent* event) {
    fitWidth();
    QTabWidget::resizeEvent(event);
}

void TopicViews::refresh() {
    if (!isVisible()) return;

    const auto& topics = cluster_.bridge().topics();
    if (const auto found = topics.find({topic_.toStdString()}); found != topics.end()) {
        showSummary(found->second);
        showCounts(found->second);
    } else {
        summary_->clear();
    }
    fitWidth();
}

void TopicViews::showSummary(const api::TopicRow& row) {
    QStringList parts;
    parts << tr("%1 record(s)", nullptr, format::plural(row.records))
                 .arg(row.records < 100'000 ? format::number(row.records)
                                            : format::shortNumber(static_cast<double>(row.records)));
    if (api::is_record_count_upper_bound(cluster_.bridge().rows(), row))
        parts.last() = tr("at most %1").arg(parts.last());
    if (row.records_unknown || !isKnown(cluster_.bridge().cluster(), api::DataKind::offsets))
        parts.removeLast();

    if (!row.size_unknown && isKnown(cluster_.bridge().cluster(), api::DataKind::log_sizes))
        parts << tr("%1, all replicas").arg(tieredSizeText(row.size, row.remote_size));
    if (row.records_in_rate >= 0.5) parts << tr("%1 in").arg(format::recordRate(row.records_in_rate));
    parts << tr("%1 replica(s)", nullptr, format::plural(row.replication_factor)).arg(row.replication_factor);
    summary_->setText(parts.join(u" · "_s));

    const QString details =
        tr("%1 record(s) at most: high watermark minus log start offset over all partitions; compaction and "
           "transaction markers make the true number smaller.\n%2 bytes on disk, all replicas",
           nullptr, format::plural(row.records))
            .arg(format::number(row.records), format::number(row.size));
    const bool isExact = !row.records_unknown && !row.size_unknown;
    summary_->setToolTip(isExact ? summary_->text() + u'\n' + details : QString());
}

void TopicViews::showCounts(const api::TopicRow& row) {
    const auto setTitle = [this](View view, const QString& title) {
        if (tabText(view) != title) setTabText(view, title);
    };

    const int unhealthy = unhealthyPartitionsOf(cluster_.bridge(), row.name);
    setTitle(partitions, unhealthy > 0 ? tr("Partitions ⚠ %1").arg(unhealthy)
                                       : tr("Partitions %1").arg(format::number(row.partitions)));

    const int overridden = row.configs_overridden;
    setTitle(configuration, unsavedConfigs_ > 0 ? tr("Configuration • %1 unsaved").arg(unsavedConfigs_)
                            : overridden > 0    ? tr("Configuration %1").arg(overridden)
                                                : tr("Configuration"));
    const QString tip =
        tr("%1 entries are overridden by this topic", nullptr, format::plural(overridden)).arg(overridden);
    setTabToolTip(configuration, overridden > 0 ? tip : QString());
}

void TopicViews::fitWidth() {
    constexpr int tab_margins = 22; // Pixels: those of the style sheet, and a few for its heavier font.
    const auto widthOf = [this](int view) {
        return fontMetrics().horizontalAdvance(tabText(view)) + tab_margins;
    };

    int room = width() - more_->sizeHint().width() - topic_corner_spacing - widthOf(currentIndex());
    if (!moves_->isHidden()) room -= moves_->sizeHint().width() + topic_corner_spacing;

    // The current view is first, because QTabWidget switches to a tab that appears while it is hidden.
    if (!isTabVisible(currentIndex())) setTabVisible(currentIndex(), true);
    for (int view = 0; view < count(); ++view) {
        if (view == currentIndex()) continue;

        room -= widthOf(view);
        const bool fits = room >= 0;
        if (isTabVisible(view) != fits) setTabVisible(view, fits);
    }

    summary_->setFixedWidth(std::max(room, 0));
    summary_->setVisible(room > fontMetrics().averageCharWidth() * 16);
}

} // namespace ui
