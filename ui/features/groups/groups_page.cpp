#include "ui/features/groups/groups_page.h"

#include "api/analysis/internal.h"
#include "api/analysis/progress.h"
#include "ui/core/bridge/group_lags.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/card.h"
#include "ui/core/widgets/data_table.h"
#include "ui/core/widgets/empty_state.h"
#include "ui/core/widgets/filter_bar.h"
#include "ui/features/groups/group_page_text.h"
#include "ui/features/groups/trend_delegate.h"

#include <QClipboard>
#include <QDateTime>
#include <QGuiApplication>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QStackedWidget>
#include <QVBoxLayout>

namespace ui {

using namespace Qt::StringLiterals;

GroupsPage::GroupsPage(ClusterContext& cluster, QWidget* parent)
    : Page(parent), cluster_(cluster), groupPoller_(new GroupPoller(cluster, *this)),
      model_({{tr("Group")},
              {tr("State")},
              {tr("Type")},
              {tr("Protocol")},
              {tr("Members"), true},
              {tr("Lag"), true},
              {tr("Trend")}}) {
    filter_.setSourceModel(&model_);
    filter_.setSortRole(LinesModel::sortRole);
    filter_.setSortCaseSensitivity(Qt::CaseInsensitive);
    filter_.setFilterCaseSensitivity(Qt::CaseInsensitive);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(10);
    buildHead();
    buildTable();
    groupPoller_->startPolling({});
    connect(groupPoller_, &GroupPoller::changed, this, &GroupsPage::refresh);
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, &GroupsPage::refresh);
    refresh();
}

void GroupsPage::buildHead() {
    summary_ = new QLabel(this);
    style::styleLabel(summary_, style::Text::body, style::Tone::muted);
    filterEdit_ = makeFilterLine(tr("Filter by name (Ctrl+F)"), tr("Filter groups by name"), this);
    connect(filterEdit_, &QLineEdit::textChanged, this, [this](const QString& text) {
        filter_.setFilterFixedString(text.trimmed());
        refresh();
    });
    auto* bar = new QHBoxLayout;
    bar->addWidget(filterEdit_, 1);
    bar->addStretch();
    auto* column = static_cast<QVBoxLayout*>(layout());
    column->addLayout(pageHeader(this, tr("Consumer groups"), {summary_}, {}));
    column->addLayout(bar);
}

void GroupsPage::buildTable() {
    auto* card = new Card(this);
    card->body()->setContentsMargins(1, 4, 1, 4);
    stack_ = new QStackedWidget(card);
    table_ = new DataTable(u"groups"_s, stack_);
    table_->setAccessibleName(tr("Consumer groups"));
    table_->setSelectionMode(QAbstractItemView::SingleSelection);
    table_->horizontalHeader()->setSortIndicator(0, Qt::AscendingOrder);
    table_->setUp(&filter_, {-170, 100, 84, 88, 84, 92, 120}, true);
    table_->setItemDelegateForColumn(6, new TrendDelegate(GroupLags::of(cluster_.bridge()), table_));
    table_->setTextElideMode(Qt::ElideMiddle); // Names often differ only at one end.
    connect(table_, &DataTable::rowActivated, this, [this](const QModelIndex& at) {
        cluster_.go(u"group"_s, {at.data(LinesModel::keyRole).toString()});
    });
    connect(table_, &DataTable::copyRequested, this, [this] {
        const QString name = table_->currentIndex().data(LinesModel::keyRole).toString();
        if (!name.isEmpty()) QGuiApplication::clipboard()->setText(name);
    });
    emptyState_ = new EmptyState(stack_);
    connect(emptyState_, &EmptyState::triggered, this, [this] {
        if (model_.rowCount() > 0)
            filterEdit_->clear();
        else
            cluster_.run(cluster_.isRunning() ? u"cluster.connect"_s : u"cluster.start"_s);
    });
    stack_->addWidget(table_);
    stack_->addWidget(emptyState_);
    card->body()->addWidget(stack_);
    static_cast<QVBoxLayout*>(layout())->addWidget(card, 1);
}

void GroupsPage::refresh() {
    std::vector<Line> lines;
    qint64 behind = 0;
    GroupLags& lags = GroupLags::of(cluster_.bridge());
    lags.update(QDateTime::currentMSecsSinceEpoch());
    for (const api::Group& group : groupPoller_->groups()) {
        if (isGroupHidden(group.id)) continue;
        const std::optional<qint64> lag = api::lag_of(cluster_.bridge().rows(), group.offsets);
        behind += lag.value_or(0);
        const auto members = static_cast<qlonglong>(group.members.size());
        const auto textCell = [](const std::string& word) {
            return LineCell{word.empty() ? QString(format::none) : qt(word), {}, {}};
        };
        const GroupLags::Line* line = lags.find(group.id);
        lines.push_back(
            {qt(group.id),
             {{readableName(group.id),
               {},
               api::is_internal_group(group.id) ? qt(group.id).toHtmlEscaped() : QString()},
              {groupStateText(group.state), {}, groupStateHelp(group.state)},
              textCell(group.type),
              textCell(group.protocol),
              {format::number(members), members, {}},
              countCell(lag, tr("Records that the group has not consumed yet")),
              {trendArrow(line), line ? GroupLags::trend(*line).value_or(0) : 0, trendText(line)}}});
    }
    model_.set(std::move(lines));
    table_->viewport()->update(); // The trend lines advance even without changes.
    const int groups = model_.rowCount();
    summary_->setText(
        groups == 0 ? QString()
                    : tr("%1 · %2 behind")
                          .arg(groups == 1 ? tr("1 group") : tr("%1 groups").arg(format::number(groups)),
                               behind == 1 ? tr("1 record") : tr("%1 records").arg(format::number(behind))));
    stack_->setCurrentWidget(filter_.rowCount() > 0 ? static_cast<QWidget*>(table_) : emptyState_);
    if (filter_.rowCount() == 0) showEmptyState();
}

void GroupsPage::showEmptyState() {
    const QString reason = cluster_.isExternal() ? readDisabledReason(cluster_, api::DataKind::groups)
                                                 : consumeDisabledReason(cluster_);
    if (!reason.isEmpty())
        emptyState_->set(u"search"_s, tr("No groups to show"), reason,
                         cluster_.state() == api::ClusterState::stopped ? tr("Start the cluster")
                                                                        : QString());
    else if (model_.rowCount() > 0)
        emptyState_->set(u"search"_s, tr("No groups match “%1”").arg(filterEdit_->text()),
                         tr("The filter matches any part of the group ID."), tr("Clear the filter"));
    else if (!groupPoller_->failure().isEmpty())
        emptyState_->set(u"warning"_s, tr("Could not list consumer groups"), groupPoller_->failure(), {});
    else if (!groupPoller_->hasResponse())
        emptyState_->set(u"search"_s, tr("Loading…"), {}, {});
    else
        emptyState_->set(u"plug"_s, tr("No consumer groups yet"),
                         tr("A group is created when a consumer with a group.id subscribes to a topic. Its "
                            "members share the partitions and commit their offsets."),
                         tr("Client configuration…"));
}

bool GroupsPage::find() {
    filterEdit_->setFocus(Qt::ShortcutFocusReason);
    filterEdit_->selectAll();
    return true;
}

} // namespace ui
