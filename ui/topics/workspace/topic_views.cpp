#include "ui/topics/workspace/topic_views.h"

#include "analysis/partition_state.h"
#include "ui/core/bridge/data_status.h"
#include "ui/core/models/event_text.h"
#include "ui/core/models/problem_text.h"
#include "ui/core/panes/extension_points.h"
#include "ui/core/panes/page_parts.h"
#include "ui/topics/list/topics_model.h"

#include <QTabBar>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

int unhealthyPartitionsOf(const SessionBridge& bridge, const std::string& topic) {
    int count = 0;
    const auto& rows = bridge.partitions();
    for (auto it = rows.lower_bound({topic, 0}); it != rows.end() && it->first.topic == topic; ++it)
        if (api::state_of(it->second, bridge.reach()) != api::PartitionState::healthy) ++count;
    return count;
}

} // namespace

const QStringList& TopicViews::names() {
    static const QStringList all{u"records"_s,   u"partitions"_s, u"configuration"_s,
                                 u"consumers"_s, u"storage"_s,    u"acls"_s};
    return all;
}

TopicViews::TopicViews(ClusterContext& cluster, QString topic, QWidget* parent)
    : QTabWidget(parent), cluster_(cluster), topic_(std::move(topic)) {
    setObjectName(u"topicTabs"_s);
    setDocumentMode(true);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Expanding);
    tabBar()->hide();
    setFocusPolicy(Qt::NoFocus);

    for (const QString& title :
         {tr("Records"), tr("Partitions"), tr("Configuration"), tr("Consumers"), tr("Storage"), tr("ACLs")}) {
        auto* page = new QWidget(this);
        page->setObjectName(u"view."_s + names()[count()]);
        beginColumn(page);
        addTab(page, title);
    }

    header_ = new QWidget(this);
    header_->hide();
    summary_ = new ElidedLabel(Qt::ElideRight, header_);
    summary_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    summary_->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    style::styleLabel(summary_, style::Text::caption, style::Tone::muted);

    QHBoxLayout* line = beginRow(header_);
    line->addWidget(summary_, 1);
    extensions::topicHeader(*line, cluster_, topic_);

    chooser_ = new MenuButton({}, "topicView", header_, [this](QMenu& menu) { fillViewsMenu(menu); });
    chooser_->setToolTip(tr("Show the topic's partitions, configuration or another view"));
    line->addWidget(chooser_);

    connect(this, &QTabWidget::currentChanged, this, &TopicViews::refresh);
    connect(&cluster_.bridge(), &SessionBridge::topicsChanged, this, &TopicViews::refresh);
    connect(&cluster_.bridge(), &SessionBridge::partitionsChanged, this, &TopicViews::refresh);
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, &TopicViews::refresh);
}

void TopicViews::fillViewsMenu(QMenu& menu) {
    for (int view = 0; view < count(); ++view) {
        QAction* action = menu.addAction(tabText(view), this, [this, view] { setCurrentIndex(view); });
        action->setCheckable(true);
        action->setChecked(view == currentIndex());
    }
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

void TopicViews::refresh() {
    if (!isVisible()) return;

    chooser_->setText(tabText(currentIndex()));

    const auto& topics = cluster_.bridge().topics();
    const auto found = topics.find({topic_.toStdString()});
    if (found == topics.end()) return summary_->clear();
    showSummary(found->second);
}

void TopicViews::showSummary(const api::TopicRow& row) {
    QStringList parts;
    parts << tr("%1 offset(s)", nullptr, format::plural(row.records))
                 .arg(row.records < 100'000 ? format::number(row.records)
                                            : format::shortNumber(static_cast<double>(row.records)));
    if (row.records_unknown || !isKnown(cluster_.bridge().cluster(), api::DataKind::offsets))
        parts.removeLast();

    parts
        << tr("%1 partition(s)", nullptr, format::plural(row.partitions)).arg(format::number(row.partitions));

    const QStringList problems = warnings();
    const QString text = (problems.isEmpty() ? parts : problems).join(u" · "_s);
    summary_->setText(text);
    style::setTone(summary_, problems.isEmpty() ? style::Tone::muted : style::Tone::warning);

    summary_->setToolTip(problems.isEmpty() ? QString(text + u'\n' + offsetCountHelp()) : QString());
}

QStringList TopicViews::warnings() const {
    QStringList texts;
    if (const int unhealthy = unhealthyPartitionsOf(cluster_.bridge(), topic_.toStdString()); unhealthy > 0)
        texts << tr("%n unhealthy partition(s)", nullptr, unhealthy);
    if (unsavedConfigs_ > 0) texts << tr("%n unsaved setting(s)", nullptr, format::plural(unsavedConfigs_));
    return texts;
}

} // namespace ui
