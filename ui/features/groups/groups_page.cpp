#include "ui/features/groups/groups_page.h"

#include "analysis/progress.h"
#include "ui/core/bridge/data_status.h"
#include "ui/core/bridge/group_lags.h"
#include "ui/core/bridge/health.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/bridge/monotonic_time.h"
#include "ui/core/panes/dialog_frame.h"
#include "ui/features/groups/group_page_text.h"
#include "ui/features/groups/lag_csv.h"
#include "ui/features/groups/trend_delegate.h"

#include <QClipboard>
#include <QGuiApplication>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

enum class GroupColumn { group, state, type, protocol, members, lag, trend };

bool problemNamesGroup(const api::Problem& problem, const std::string& id) {
    if (problem.client) return problem.client->health.group == id;
    return std::ranges::count(problem.groups, id, &api::StalledGroup::id) > 0;
}

} // namespace

GroupsPage::GroupsPage(ClusterContext& cluster, QWidget* parent)
    : Page(parent), cluster_(cluster),
      poller_(new Poller(cluster, *this, [] { return api::DescribeGroups{}; })) {
    auto* filter = new FilterEdit(tr("Filter groups"), this);

    list_ = new TableCard(u"groups"_s, tr("Consumer groups"),
                          {{GroupColumn::group, tr("Group")},
                           {GroupColumn::state, tr("State")},
                           {GroupColumn::type, tr("Type")},
                           {GroupColumn::protocol, tr("Protocol")},
                           {GroupColumn::members, tr("Members"), true},
                           {GroupColumn::lag, tr("Lag"), true},
                           {GroupColumn::trend, tr("Trend")}},
                          this);
    list_->setFilter(filter, GroupColumn::group);
    list_->table().setItemDelegateForColumn(columnIndex(GroupColumn::trend),
                                            new TrendDelegate(GroupLags::of(cluster_.bridge()), this));
    list_->table().setTextElideMode(Qt::ElideMiddle); // Names often differ only at one end.

    QVBoxLayout* column = beginPage(this, {summary_ = makeSummary(this)}, {});
    export_ = makeLinkButton(tr("Export CSV…"), "exportLag", this, [this] { exportLag(); });
    column->addLayout(filterBar(filter, {}, {export_}));
    column->addWidget(list_, 1);

    list_->onActivated([this](const RowKey& group) { cluster_.go(u"group"_s, {group.name()}); });
    connect(&list_->table(), &DataTable::copyRequested, this, [this] {
        if (!list_->key().isEmpty()) QGuiApplication::clipboard()->setText(list_->key().name());
    });

    connect(poller_, &Poller::responseReceived, this, [this](const api::ResponseBody& response) {
        const auto* listed = response.get_if<api::GroupsResponse>();
        isListPartial_ = listed && listed->is_partial;
    });
    poller_->bind(&api::GroupsResponse::groups, groups_, [this] { refresh(); });
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, [this] {
        if (list_->count() == 0) showEmptyState();
    });
    pollRarelyWhileIdle();

    refresh();
}

void GroupsPage::pollRarelyWhileIdle() {
    static constexpr std::chrono::milliseconds usualInterval(2000);
    SessionBridge* bridge = &cluster_.bridge();

    connect(poller_, &Poller::responseReceived, this, [this, bridge] {
        const std::chrono::milliseconds idleInterval = timeBetweenNewValues(bridge->rows());
        pollsRarely_ = idleInterval > usualInterval && !isListPartial_;
        poller_->setInterval(pollsRarely_ ? idleInterval : usualInterval);
    });

    const auto onChange = [this] {
        if (std::exchange(pollsRarely_, false)) poller_->setInterval(usualInterval);
    };
    connect(bridge, &SessionBridge::groupsChanged, this, onChange);
    connect(bridge, &SessionBridge::partitionsChanged, this, onChange);
    connect(bridge, &SessionBridge::eventsArrived, this, onChange);
}

void GroupsPage::exportLag() {
    refresh(); // The commits must be as new as the end offsets.

    const QAbstractItemModel& shown = *list_->table().model();
    std::vector<api::Group> groups;
    for (int row = 0; row < shown.rowCount(); ++row) {
        const std::string id = rowKeyAt(shown.index(row, firstColumn)).name().toStdString();
        if (const auto found = std::ranges::find(groups_, id, &api::Group::id); found != groups_.end())
            groups.push_back(*found);
    }

    const auto save = [this, csv = consumerLagCsv(cluster_.bridge().rows(), groups)] {
        saveAs(this, u"consumer-lag.csv"_s, csv);
    };
    if (!isListPartial_) return save();

    confirmAction(cluster_, this, tr("Export an incomplete list?"),
                  tr("Groups may be missing, because a coordinator is offline."), tr("Export"),
                  DialogFrame::primary, save);
}

void GroupsPage::refresh() {
    enableUnless(export_, groups_.empty() ? tr("There is nothing to export.") : QString(),
                 tr("Export the lag of the listed groups, with one line for each partition"));

    std::vector<Line> lines;
    api::LagSum behind;
    if (isListPartial_) behind.add(std::nullopt);

    GroupLags& lags = GroupLags::of(cluster_.bridge());
    lags.update(monotonicMs());

    for (api::Group& group : groups_) {
        const auto isAboutGroup = [&](const api::Problem& it) { return problemNamesGroup(it, group.id); };
        if (isGroupHidden(group.id) &&
            std::ranges::none_of(Health::of(cluster_.bridge()).problems(), isAboutGroup))
            continue;

        // The rows are as new as the end offsets. The last poll may be from when the page was last shown.
        const api::RowStore& rows = cluster_.bridge().rows();
        const auto row = rows.groups.find({group.id});
        const bool hasRow = row != rows.groups.end() && !row->second.offsets.empty();
        if (hasRow && !group.details_unknown) group.offsets = row->second.offsets;

        const api::LagSum lag = api::lag_of(rows, group);
        behind.add(lag);

        std::optional<qint64> members;
        if (!group.details_unknown) members = std::ssize(group.members);

        const auto textCell = [](const std::string& word) {
            return LineCell{word.empty() ? QString(format::none) : qt(word), {}, {}};
        };
        const GroupLags::Line* history = lags.find(group.id);

        Line line(qt(group.id));
        line[GroupColumn::group] = {
            readableName(group.id), {}, readableName(group.id) == qt(group.id) ? QString() : qt(group.id)};
        line[GroupColumn::state] = groupStateCell(cluster_.bridge(), group);
        line[GroupColumn::type] = textCell(group.type);
        line[GroupColumn::protocol] = textCell(group.protocol);
        line[GroupColumn::members] = countCell(members);
        line[GroupColumn::lag] = totalLagCell(lag, tr("Records that the group has not consumed yet"));
        line[GroupColumn::trend] = {trendArrow(history), history ? GroupLags::trend(*history).value_or(0) : 0,
                                    trendText(history)};
        lines.push_back(std::move(line));
    }

    list_->set(std::move(lines));

    // The trend lines advance even without changes.
    const DataTable& table = list_->table();
    const int trend = columnIndex(GroupColumn::trend);
    table.viewport()->update(table.columnViewportPosition(trend), 0, table.columnWidth(trend),
                             table.height());

    const int groups = list_->count();
    QStringList facts{tr("%1 group(s)", nullptr, format::plural(groups)).arg(format::number(groups)),
                      totalLagText(behind)};
    if (isListPartial_) facts << tr("Groups may be missing: a coordinator is offline.");
    summary_->setText(groups == 0 ? QString() : facts.join(u" · "_s));
    if (groups == 0) showEmptyState();
}

void GroupsPage::showEmptyState() {
    const QString reason = cluster_.isExternal() ? readDisabledReason(cluster_, api::DataKind::groups)
                                                 : consumeDisabledReason(cluster_);
    EmptyState& empty = list_->empty();
    if (showUnavailable(empty, cluster_, u"groups"_s, tr("No groups to show"), reason)) return;
    if (showPending(empty, *poller_, tr("Could not list consumer groups"))) return;

    if (isListPartial_) {
        return empty.offer(u"groups"_s, tr("Could not list consumer groups"),
                           tr("Groups may be missing: a coordinator is offline."));
    }
    empty.offer(u"groups"_s, tr("No consumer groups yet"),
                cluster_.isExternal()
                    ? tr("Kafka lists only the groups on which you have the permission Describe.")
                    : tr("A group is created when a consumer with a group.id subscribes to a topic. Its "
                         "members share the partitions and commit their offsets."),
                tr("Client configuration…"), [this] { cluster_.run(u"cluster.connect"_s); });
}

} // namespace ui
