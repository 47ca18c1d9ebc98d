#include "ui/features/groups/consumers_tab.h"

#include "api/analysis/progress.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/format.h"
#include "ui/core/widgets/table_card.h"
#include "ui/features/groups/group_page_text.h"
#include "ui/features/groups/group_poller.h"

#include <algorithm>
#include <set>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

/// The part of a consumer group that concerns one topic.
struct TopicConsumption {
    qint64 members = 0;
    std::set<std::int32_t> partitions; ///< Assigned or committed.
};

TopicConsumption consumptionOf(const api::Group& group, const std::string& topic) {
    TopicConsumption found;
    for (const api::GroupMember& member : group.members) {
        if (std::ranges::count(member.partitions, topic, &api::GroupMember::Partition::topic) > 0)
            ++found.members;
        for (const auto& assigned : member.partitions)
            if (assigned.topic == topic) found.partitions.insert(assigned.partition);
    }
    for (const api::GroupOffset& committed : group.offsets)
        if (committed.topic == topic) found.partitions.insert(committed.partition);
    return found;
}

} // namespace

ConsumersTab::ConsumersTab(ClusterContext& cluster, const QString& topic, QWidget* parent)
    : QWidget(parent), cluster_(cluster), topic_(topic.toStdString()),
      poller_(new GroupPoller(cluster, *this)),
      list_(new TableCard(
          u"topic-consumers"_s, tr("Consumer groups"),
          {{tr("Group")}, {tr("State")}, {tr("Members"), true}, {tr("Partitions"), true}, {tr("Lag"), true}},
          {-200, 110, 90, 90, 110}, this)),
      openButton_(makeButton(tr("Open group"), "openGroup", this, [this] { openGroup(); })) {
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 8, 0, 0);
    column->addWidget(list_, 1);
    column->addLayout(lineOf({}, {openButton_}));
    connect(&list_->table(), &DataTable::rowActivated, this, &ConsumersTab::openGroup);
    connect(list_, &TableCard::selectionChanged, this, &ConsumersTab::refresh);
    connect(&list_->empty(), &EmptyState::triggered, this, [this] { cluster_.run(u"cluster.connect"_s); });
    connect(poller_, &GroupPoller::changed, this, &ConsumersTab::refresh);
    poller_->startPolling({});
}

void ConsumersTab::refresh() {
    std::vector<Line> lines;
    for (const api::Group& group : poller_->groups()) {
        const TopicConsumption it = consumptionOf(group, topic_);
        if (it.partitions.empty()) continue;
        lines.push_back(
            {qt(group.id),
             {{qt(group.id)},
              {groupStateText(group.state), {}, groupStateHelp(group.state)},
              countCell(it.members, tr("Members that are assigned partitions of this topic")),
              countCell(std::ssize(it.partitions), tr("Partitions with a member or a committed offset")),
              countCell(api::lag_of(cluster_.bridge().rows(), group.offsets, topic_),
                        tr("Records of this topic that the group has not consumed yet"))}});
    }
    if (lines.empty()) showEmptyState();
    list_->set(std::move(lines));
    enableUnless(openButton_, list_->key().isEmpty() ? tr("Select a group first.") : QString());
}

void ConsumersTab::showEmptyState() {
    EmptyState& empty = list_->empty();
    if (const QString reason = consumeDisabledReason(cluster_); !reason.isEmpty())
        empty.set(u"groups"_s, tr("No groups to show"), reason, {});
    else if (!poller_->failure().isEmpty())
        empty.set(u"warning"_s, tr("Could not list consumer groups"), poller_->failure(), {});
    else if (!poller_->hasResponse())
        empty.set(u"groups"_s, tr("Loading…"), {}, {});
    else
        empty.set(u"groups"_s, tr("No consumer group reads this topic"),
                  tr("A group appears here when it is assigned a partition or commits an offset."),
                  tr("Client configuration…"));
}

void ConsumersTab::openGroup() {
    const QString group = list_->table().currentIndex().data(LinesModel::keyRole).toString();
    if (!group.isEmpty()) cluster_.go(u"group"_s, {group});
}

} // namespace ui
