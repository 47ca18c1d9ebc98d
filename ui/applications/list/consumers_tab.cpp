#include "ui/applications/list/consumers_tab.h"

#include "analysis/progress.h"
#include "ui/applications/groups/group_page_text.h"
#include "ui/applications/list/application_inspector.h"

#include <set>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

enum class TopicConsumerColumn { group, state, members, partitions, lag };

} // namespace

ConsumersTab::ConsumersTab(ClusterContext& cluster, const QString& topic, QWidget* parent)
    : Page(parent), cluster_(cluster), topic_(topic.toStdString()),
      poller_(new PollerOf<api::DescribeGroups>(cluster, *this)),
      list_(new TableCard(u"topic-consumers"_s, tr("Consumer groups"),
                          {{TopicConsumerColumn::group, tr("Group")},
                           {TopicConsumerColumn::state, tr("State")},
                           {TopicConsumerColumn::members, tr("Members"), true},
                           {TopicConsumerColumn::partitions, tr("Partitions"), true},
                           {TopicConsumerColumn::lag, tr("Lag"), true}},
                          this)),
      inspector_(new ApplicationInspector(cluster, this)) {
    list_->table().setOptionalColumns({TopicConsumerColumn::partitions, TopicConsumerColumn::members});
    QPushButton* producers = makeButton(tr("Producers"), "topicProducers", this,
                                        [this] { cluster_.go(u"producer"_s, {u"topic"_s, qt(topic_)}); });
    producers->setToolTip(
        tr("Show how the topic's records are batched, and how they spread over its partitions"));
    beginTab(this, lineOf({}, {producers}))->addWidget(list_->withInspector(inspector_), 1);

    connect(inspector_, &ApplicationInspector::clientChosen, this, [this](const QStringList& path) {
        shownClient_ = path;
        refresh();
    });
    connect(&list_->table(), &DataTable::rowActivated, this, &ConsumersTab::openGroup);
    connect(list_, &TableCard::selectionChanged, this, &ConsumersTab::refresh);
    poller_->bind(&api::GroupsResponse::groups, groups_, [this] { refresh(); });
    refresh();
}

void ConsumersTab::refresh() {
    const Applications all = listApplications(cluster_.bridge(), groups_);
    std::vector<Line> lines;
    for (const auto& [key, application] : all) {
        if (!application.group) continue;

        const api::Group& group = *application.group;
        std::set<std::string_view> members;
        std::set<std::int32_t> partitions;
        for (const api::GroupMember& member : group.members) {
            for (const auto& assigned : member.partitions) {
                if (assigned.topic != topic_) continue;
                members.insert(member.id);
                partitions.insert(assigned.partition);
            }
        }
        for (const api::GroupOffset& committed : group.offsets)
            if (committed.topic == topic_) partitions.insert(committed.partition);
        if (partitions.empty()) continue;

        Line line(qt(group.id));
        line[TopicConsumerColumn::group] = {qt(group.id)};
        line[TopicConsumerColumn::state] = application.status.cell();
        line[TopicConsumerColumn::members] =
            countCell(std::ssize(members), tr("Members that are assigned partitions of this topic"));
        line[TopicConsumerColumn::partitions] =
            countCell(std::ssize(partitions), tr("Partitions with a member or a committed offset"));
        line[TopicConsumerColumn::lag] =
            totalLagCell(api::lag_of(cluster_.bridge().rows(), group, topic_),
                         tr("Records of this topic that the group has not consumed yet"));
        lines.push_back(std::move(line));
    }
    if (lines.empty()) showEmptyState();
    list_->set(std::move(lines));

    const Application* selected =
        list_->key().isEmpty() ? nullptr : findApplication(all, {u"group"_s, list_->key().name()});
    if (selected) inspector_->set(selected, shownClient_, nullptr, {});
    inspector_->setVisible(selected != nullptr);
}

void ConsumersTab::showEmptyState() {
    EmptyState& empty = list_->empty();
    if (showUnavailable(empty, cluster_, u"groups"_s, tr("No groups to show"),
                        consumeDisabledReason(cluster_)))
        return;
    if (showPending(empty, *poller_, tr("Could not list consumer groups"))) return;

    empty.offer(u"groups"_s, tr("No consumer group reads this topic"),
                cluster_.isExternal()
                    ? tr("Kafka lists only the groups on which you have the permission Describe.")
                    : tr("A group appears here when it is assigned a partition or commits an offset."),
                tr("Connect a client…"), [this] { cluster_.run(u"cluster.connect"_s); });
}

void ConsumersTab::openGroup() {
    const QString group = rowKeyAt(list_->table().currentIndex()).name();
    if (!group.isEmpty()) cluster_.go(u"group"_s, {group});
}

} // namespace ui
