#include "ui/features/groups/group_page.h"

#include "analysis/progress.h"
#include "ui/core/bridge/data_status.h"
#include "ui/core/models/event_text.h"
#include "ui/core/panes/confirm_deletion.h"
#include "ui/core/panes/dialogs.h"
#include "ui/features/configuration/config_editor.h"
#include "ui/features/groups/delete_offsets_dialog.h"
#include "ui/features/groups/group_page_text.h"
#include "ui/features/groups/group_partitions_tab.h"
#include "ui/features/groups/rebalances_tab.h"
#include "ui/features/groups/reset_group_dialog.h"

#include <QDialog>
#include <QStackedWidget>

namespace ui {

using namespace Qt::StringLiterals;

GroupPage::GroupPage(ClusterContext& cluster, QWidget* parent)
    : Page(parent), cluster_(cluster),
      poller_(new Poller(cluster, *this, [this]() -> std::optional<api::Command> {
          if (name_.isEmpty()) return std::nullopt;
          return api::DescribeGroups{name_.toStdString()};
      })) {
    resetButton_ = makeButton(tr("Reset offsets…"), "resetGroup", this, [this] { reset(); });
    deleteOffsetsButton_ =
        makeButton(tr("Delete offsets…"), "deleteOffsets", this, [this] { deleteOffsets(); });
    deleteButton_ = makeButton(tr("Delete…"), "deleteGroup", this, [this] { confirmDelete(); });

    QVBoxLayout* column = beginColumn(this);
    column->addLayout(lineOf(
        {title_ = makeItemTitle(this), state_ = new StatusPill(this), summaryLabel_ = makeSummary(this)},
        {resetButton_, deleteOffsetsButton_, deleteButton_}));

    stack_ = new QStackedWidget(this);
    tabs_ = makeTabs("groupTabs", stack_);
    partitionsTab_ = new GroupPartitionsTab(cluster_, tabs_);
    rebalances_ = new RebalancesTab(cluster_, tabs_);
    tabs_->addTab(partitionsTab_, tr("Partitions"));
    tabs_->addTab(rebalances_, tr("Rebalances"));

    configTab_ = new QStackedWidget(tabs_);
    configTab_->setObjectName(u"groupConfiguration"_s);
    tabs_->addTab(configTab_, tr("Configuration"));
    connect(tabs_, &QTabWidget::currentChanged, this, &GroupPage::showConfigEditor);

    if (cluster_.isExternal()) {
        tabs_->setTabEnabled(rebalancesTab, false);
        tabs_->setTabToolTip(rebalancesTab, tr("Kafka's APIs do not report the rebalance history."));
    }

    emptyState_ = new EmptyState(stack_);
    connect(emptyState_, &EmptyState::triggered, this, [this] { cluster_.go(u"groups"_s); });

    stack_->addWidget(tabs_);
    stack_->addWidget(emptyState_);
    column->addWidget(stack_, 1);

    poller_->bind(&api::GroupsResponse::groups, groups_, [this] { refresh(); });
    connect(partitionsTab_, &GroupPartitionsTab::timeLagChanged, this, &GroupPage::showFacts);
    connect(rebalances_, &RebalancesTab::countChanged, this, [this] {
        const int count = rebalances_->count();
        tabs_->setTabText(rebalancesTab,
                          count > 0 ? tr("Rebalances %1").arg(format::number(count)) : tr("Rebalances"));
    });
    connect(rebalances_, &RebalancesTab::eventReceived, poller_, &Poller::poll);
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, &GroupPage::refresh);
}

void GroupPage::open(const QStringList& path) {
    if (path.isEmpty()) return;
    const bool isOther = std::exchange(name_, path.front()) != path.front();
    title_->setText(name_);
    rebalances_->setGroup(name_);
    if (isOther) poller_->restart();

    showConfigEditor();
    if (path.value(1) == "configuration"_L1)
        tabs_->setCurrentWidget(configTab_);
    else if (path.size() > 1 && !cluster_.isExternal())
        tabs_->setCurrentIndex(path[1] == "rebalances"_L1 ? rebalancesTab : readingTab);
    refresh();
}

const api::Group* GroupPage::group() const {
    for (const api::Group& group : groups_)
        if (qt(group.id) == name_) return &group;
    return nullptr;
}

void GroupPage::refresh() {
    const api::Group* it = group();
    refreshActions(it);

    // The rebalance history remains available after the group is deleted.
    const bool isGone = !it && poller_->hasResponse();
    const bool hasContent = it || (isGone && rebalances_->count() > 0);
    tabs_->setTabEnabled(readingTab, !isGone || !hasContent);
    tabs_->setTabToolTip(readingTab, isGone ? tr("There is no such group now.") : QString());
    stack_->setCurrentWidget(hasContent ? static_cast<QWidget*>(tabs_) : emptyState_);

    if (it)
        partitionsTab_->setGroup(*it);
    else if (!hasContent)
        showEmptyState();
    showFacts();
}

void GroupPage::showFacts() {
    const api::Group* it = group();
    const LineCell state =
        it ? groupStateCell(cluster_.bridge(), *it) : LineCell{.pill = &style::colors().neutral};
    state_->set(state.text, *state.pill);
    state_->setToolTip(state.toolTip);
    if (!it) return summaryLabel_->clear();

    const api::LagSum lag = api::lag_of(cluster_.bridge().rows(), *it);
    QString behind = totalLagText(lag);
    if (const auto ms = partitionsTab_->behindMs(); ms && lag.records() > 0) {
        const QString time = format::durationMs(*ms < 1000 ? *ms : *ms / 1000 * 1000);
        behind = tr("%1, %2").arg(behind, sumText(time, partitionsTab_->isTimeLagPartial()));
    }

    QStringList summaryParts{memberCount(it->members.size()), behind};
    if (const auto unknown = groupOffsetsOf(cluster_, *it).size() - it->offsets.size(); unknown > 0)
        summaryParts << tr("partitions without a commit, not counted: %1").arg(unknown);
    if (!it->assignor.empty()) summaryParts << tr("assignor %1").arg(qt(it->assignor));

    summaryLabel_->setText(summaryParts.join(u" · "_s));
}

void GroupPage::refreshActions(const api::Group* group) {
    const QString unknown = tr("This group is not known now.");
    const QString reason = group ? groupEditDisabledReason(cluster_, *group) : unknown;
    enableUnless(deleteButton_, reason, tr("Delete the group and its committed offsets"));
    const bool never = group && reason.isEmpty() && group->offsets.empty();
    enableUnless(resetButton_, never ? tr("The group has no committed offsets.") : reason,
                 tr("Change the group's committed offsets"));

    // The members may keep consuming the group's other topics.
    QString offsetsReason = group ? topicAdminDisabledReason(cluster_) : unknown;
    if (offsetsReason.isEmpty() && group->offsets.empty())
        offsetsReason = tr("The group has no committed offsets.");
    enableUnless(deleteOffsetsButton_, offsetsReason,
                 tr("Delete the group's committed offsets in one topic"));
}

void GroupPage::showEmptyState() {
    if (showUnavailable(*emptyState_, cluster_, u"groups"_s, tr("No group to show"),
                        consumeDisabledReason(cluster_)))
        return;
    if (showPending(*emptyState_, *poller_, tr("Could not describe this group"))) return;
    emptyState_->set(u"groups"_s, tr("There is no group “%1”").arg(name_),
                     tr("It was deleted, or no consumer has used it yet."), tr("Show all groups"));
}

void GroupPage::reset() {
    const api::Group* it = group();
    if (!it) return;
    auto* dialog = new ResetGroupDialog(cluster_, *it, window());
    const std::vector<api::PartitionKey> selected = partitionsTab_->selectedPartitions();
    if (partitionsTab_->isVisible() && !selected.empty()) dialog->checkOnly(selected);
    connect(dialog, &QDialog::accepted, poller_, &Poller::poll);
    openDialog(cluster_, dialog);
}

void GroupPage::deleteOffsets() {
    const api::Group* it = group();
    if (!it || it->offsets.empty()) return;

    const std::vector<api::PartitionKey> selected = partitionsTab_->selectedPartitions();
    const std::string topic = selected.empty() ? std::string() : selected.front().topic;
    connect(promptDeleteOffsets(cluster_, *it, topic, window()), &QDialog::accepted, poller_, &Poller::poll);
}

void GroupPage::showConfigEditor() {
    if (tabs_->currentWidget() != configTab_ || name_.isEmpty()) return;

    QWidget*& editor = configEditors_[name_];
    if (!editor) {
        editor = new ConfigEditor(cluster_, {api::ConfigResource::group, name_.toStdString()}, configTab_);
        configTab_->addWidget(editor);
    }
    configTab_->setCurrentWidget(editor);
}

void GroupPage::confirmDelete() {
    const Deletion deletion{
        name_, tr("Delete group %1?").arg(name_),
        tr("Its committed offsets are deleted. Consumers that reuse this group ID start according to "
           "auto.offset.reset."),
        tr("Delete group")};
    confirmDeletion(cluster_, this, deletion, [this] { remove(); });
}

void GroupPage::remove() {
    cluster_.bridge().submit(api::DeleteGroups{{name_.toStdString()}}, this,
                             [this, name = name_](const api::ResponseBody& response) {
                                 if (const auto* failed = response.get_if<api::Failed>()) {
                                     showMessageBox(window(), tr("Group %1 was not deleted").arg(name),
                                                    failureMessage(*failed));
                                 } else if (name == name_ && isVisible())
                                     cluster_.go(u"groups"_s);
                             });
}

} // namespace ui
