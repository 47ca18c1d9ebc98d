#include "ui/features/groups/group_page.h"

#include "api/analysis/progress.h"
#include "ui/core/models/event_text.h"
#include "ui/core/panes/confirm_deletion.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/elided_label.h"
#include "ui/core/widgets/empty_state.h"
#include "ui/features/groups/group_page_text.h"
#include "ui/features/groups/group_partitions_tab.h"
#include "ui/features/groups/rebalances_tab.h"
#include "ui/features/groups/reset_group_dialog.h"

#include <QDialog>
#include <QPushButton>
#include <QStackedWidget>
#include <QTabWidget>
#include <QVBoxLayout>

namespace ui {

using namespace Qt::StringLiterals;

GroupPage::GroupPage(ClusterContext& cluster, QWidget* parent)
    : Page(parent), cluster_(cluster), groupPoller_(new GroupPoller(cluster, *this)) {
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(10);
    buildHead();
    stack_ = new QStackedWidget(this);
    tabs_ = new QTabWidget(stack_);
    tabs_->setDocumentMode(true);
    partitionsTab_ = new GroupPartitionsTab(cluster_, tabs_);
    rebalances_ = new RebalancesTab(cluster_, tabs_);
    tabs_->addTab(partitionsTab_, tr("Partitions"));
    tabs_->addTab(rebalances_, tr("Rebalances"));
    if (cluster_.isExternal()) {
        tabs_->setTabEnabled(rebalancesTab, false);
        tabs_->setTabToolTip(rebalancesTab, tr("Kafka's APIs do not report the rebalance history."));
    }
    emptyState_ = new EmptyState(stack_);
    connect(emptyState_, &EmptyState::triggered, this, [this] { cluster_.go(u"groups"_s); });
    stack_->addWidget(tabs_);
    stack_->addWidget(emptyState_);
    column->addWidget(stack_, 1);
    connect(groupPoller_, &GroupPoller::changed, this, &GroupPage::refresh);
    connect(partitionsTab_, &GroupPartitionsTab::timeLagChanged, this, &GroupPage::showFacts);
    connect(rebalances_, &RebalancesTab::countChanged, this, [this] {
        const int count = rebalances_->count();
        tabs_->setTabText(rebalancesTab,
                          count > 0 ? tr("Rebalances %1").arg(format::number(count)) : tr("Rebalances"));
    });
    connect(rebalances_, &RebalancesTab::eventReceived, groupPoller_, &GroupPoller::poll);
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, &GroupPage::refresh);
}

void GroupPage::buildHead() {
    title_ = new ElidedLabel(Qt::ElideMiddle, this);
    style::styleLabel(title_, style::Text::headline);
    title_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    summaryLabel_ = new ElidedLabel(this);
    style::styleLabel(summaryLabel_, style::Text::body, style::Tone::muted);
    summaryLabel_->setContentsMargins(0, 0, 0, 4); // Align with the name's baseline.
    resetButton_ = new QPushButton(tr("Reset offsets…"), this);
    resetButton_->setObjectName(u"resetGroup"_s);
    connect(resetButton_, &QPushButton::clicked, this, &GroupPage::reset);
    deleteButton_ = new QPushButton(tr("Delete…"), this);
    deleteButton_->setObjectName(u"deleteGroup"_s);
    connect(deleteButton_, &QPushButton::clicked, this, &GroupPage::confirmDelete);
    auto* head = new QHBoxLayout;
    head->addWidget(title_);
    head->addSpacing(6);
    head->addWidget(summaryLabel_, 1, Qt::AlignBottom);
    head->addWidget(resetButton_);
    head->addWidget(deleteButton_);
    static_cast<QVBoxLayout*>(layout())->addLayout(head);
}

void GroupPage::open(const QStringList& path) {
    if (path.isEmpty()) return;
    name_ = path.front();
    title_->setText(name_);
    rebalances_->setGroup(name_);
    groupPoller_->startPolling(name_);
    if (path.size() > 1 && !cluster_.isExternal())
        tabs_->setCurrentIndex(path[1] == "rebalances"_L1 ? rebalancesTab : readingTab);
    refresh();
}

const api::Group* GroupPage::group() const {
    for (const api::Group& group : groupPoller_->groups())
        if (qt(group.id) == name_) return &group;
    return nullptr;
}

void GroupPage::refresh() {
    const api::Group* it = group();
    refreshActions(it);
    // The rebalance history remains available after the group is deleted.
    const bool isGone = !it && groupPoller_->hasResponse();
    const bool hasContent = it || (isGone && rebalances_->count() > 0);
    tabs_->setTabEnabled(readingTab, !isGone);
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
    if (!it) return summaryLabel_->clear();
    const qint64 lag = api::lag_of(cluster_.bridge().rows(), it->offsets).value_or(0);
    QString behind = lag == 1 ? tr("1 record behind") : tr("%1 records behind").arg(format::number(lag));
    if (const auto ms = partitionsTab_->behindMs(); ms && lag > 0)
        behind = tr("%1, %2").arg(behind, format::durationMs(*ms < 1000 ? *ms : *ms / 1000 * 1000));
    QStringList summaryParts{groupStateText(it->state), memberCount(it->members.size()), behind};
    if (const auto unknown = groupOffsetsOf(cluster_, *it).size() - it->offsets.size(); unknown > 0)
        summaryParts << tr("partitions without a commit, not counted: %1").arg(unknown);
    if (!it->assignor.empty()) summaryParts << tr("assignor %1").arg(qt(it->assignor));
    summaryLabel_->setText(summaryParts.join(u" · "_s));
    summaryLabel_->setToolTip(groupStateHelp(it->state));
}

void GroupPage::refreshActions(const api::Group* group) {
    const QString unknown = tr("This group is not known now.");
    const QString reason = group ? groupEditDisabledReason(cluster_, *group) : unknown;
    enableUnless(deleteButton_, reason, tr("Delete the group and its committed offsets"));
    const bool never = group && reason.isEmpty() && group->offsets.empty();
    enableUnless(resetButton_, never ? tr("The group has no committed offsets.") : reason,
                 tr("Change the group's committed offsets"));
}

void GroupPage::showEmptyState() {
    const QString reason = consumeDisabledReason(cluster_);
    if (!reason.isEmpty())
        emptyState_->set(u"groups"_s, tr("No group to show"), reason, {});
    else if (!groupPoller_->failure().isEmpty())
        emptyState_->set(u"warning"_s, tr("Could not describe this group"), groupPoller_->failure(),
                         tr("Show all groups"));
    else if (!groupPoller_->hasResponse())
        emptyState_->set(u"groups"_s, tr("Loading…"), {}, {});
    else
        emptyState_->set(u"groups"_s, tr("There is no group “%1”").arg(name_),
                         tr("It was deleted, or no consumer has used it yet."), tr("Show all groups"));
}

void GroupPage::reset() {
    const api::Group* it = group();
    if (!it) return;
    auto* dialog = new ResetGroupDialog(cluster_, *it, window());
    const QStringList selected = partitionsTab_->selectedPartitions();
    if (partitionsTab_->isVisible() && !selected.isEmpty()) dialog->checkOnly(selected);
    connect(dialog, &QDialog::accepted, groupPoller_, &GroupPoller::poll);
    openDialog(cluster_, dialog);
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
    cluster_.bridge().submit(
        api::DeleteGroup{name_.toStdString()}, this, [this, name = name_](const api::ResponseBody& response) {
            if (const auto* failed = response.get_if<api::Failed>())
                showMessageBox(window(), tr("Group %1 was not deleted").arg(name), failureMessage(*failed));
            else if (name == name_ && isVisible())
                cluster_.go(u"groups"_s);
        });
}

} // namespace ui
