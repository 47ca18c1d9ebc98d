#include "ui/applications/groups/group_page.h"

#include "analysis/text/application_text.h"
#include "ui/applications/groups/delete_offsets_dialog.h"
#include "ui/applications/groups/group_overview.h"
#include "ui/applications/groups/group_page_text.h"
#include "ui/applications/groups/group_partitions_tab.h"
#include "ui/applications/groups/reset_group_dialog.h"
#include "ui/core/bridge/data_status.h"
#include "ui/core/bridge/group_states.h"
#include "ui/core/configuration/config_editor.h"
#include "ui/core/models/translated.h"
#include "ui/core/panes/confirm_deletion.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/menu_item.h"

#include <QButtonGroup>
#include <QDialog>
#include <QStackedWidget>
#include <QTextDocument>

namespace ui {

using namespace Qt::StringLiterals;

GroupPage::GroupPage(ClusterContext& cluster, QWidget* parent)
    : Page(parent), cluster_(cluster), poller_(new PollerOf<api::DescribeGroups>(
                                           cluster, *this, [this]() -> std::optional<api::DescribeGroups> {
                                               if (name_.isEmpty()) return std::nullopt;
                                               return api::DescribeGroups{name_.toStdString()};
                                           })) {
    QVBoxLayout* column = beginColumn(this);
    auto* heading = new QHBoxLayout;
    heading->setSpacing(16);
    heading->addWidget(title_ = makeLabel({}, this, style::Text::title));
    heading->addWidget(headline_ = new Headline(this), 1);
    title_->setTextFormat(Qt::PlainText);
    column->addLayout(heading);
    column->addLayout(buildControls());

    stack_ = new QStackedWidget(this);
    stack_->addWidget(overview_ = new GroupOverview(cluster_, stack_));
    stack_->addWidget(partitionsTab_ = new GroupPartitionsTab(cluster_, stack_));
    stack_->addWidget(configTab_ = new QStackedWidget(stack_));
    configTab_->setObjectName(u"groupConfiguration"_s);

    emptyState_ = new EmptyState(stack_);
    connect(emptyState_, &EmptyState::triggered, this, [this] { cluster_.go(u"groups"_s); });

    stack_->addWidget(emptyState_);
    column->addWidget(stack_, 1);

    poller_->bind(&api::GroupsResponse::groups, groups_, [this] { refresh(); });
    connect(partitionsTab_, &GroupPartitionsTab::timeLagChanged, this, &GroupPage::showFacts);
    connect(&GroupStates::of(cluster_.bridge()), &GroupStates::changed, this, &GroupPage::showFacts);
    connect(span_, &Choice::changed, this, [this] { overview_->setSpan(span_->number()); });
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, &GroupPage::refresh);
}

QLayout* GroupPage::buildControls() {
    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    viewSwitch_ = addSegments(*row,
                              {{overviewView, tr("Overview")},
                               {partitionsView, tr("Partitions")},
                               {configurationView, tr("Configuration")}},
                              overviewView, this);
    connect(viewSwitch_, &QButtonGroup::idClicked, this, &GroupPage::refresh);
    advice_ = makeSummary(this);
    advice_->setObjectName(u"groupAdvice"_s);
    span_ = new Choice(
        tr("Time range"),
        {{tr("Last 5 minutes"), 300}, {tr("Last 30 minutes"), 1800}, {tr("Last 6 hours"), 21'600}}, this);

    resetButton_ = makeButton(tr("Reset offsets…"), "resetGroup", this, [this] { reset(); });
    deleteOffsetsItem_ =
        makeMenuItem(tr("Delete offsets…"), "deleteOffsets", this, [this] { deleteOffsets(); });
    deleteItem_ = makeMenuItem(tr("Delete group…"), "deleteGroup", this, [this] { confirmDelete(); });
    auto* more = new MenuButton(tr("More"), "groupMenu", this,
                                [this](QMenu& menu) { menu.addActions({deleteOffsetsItem_, deleteItem_}); });

    row->addLayout(lineOf({advice_}, {span_, resetButton_, more}), 1);
    return row;
}

void GroupPage::open(const QStringList& path) {
    if (path.isEmpty()) return;
    const bool isOther = std::exchange(name_, path.front()) != path.front();
    overview_->setGroup(name_.toStdString());
    if (isOther) poller_->restart();

    const QString view = path.value(1);
    if (isOther || view == "rebalances"_L1) viewSwitch_->button(overviewView)->setChecked(true);
    if (view == "partitions"_L1) viewSwitch_->button(partitionsView)->setChecked(true);
    if (view == "configuration"_L1) viewSwitch_->button(configurationView)->setChecked(true);
    refresh();
    if (view == "rebalances"_L1) overview_->chooseLatestRebalance();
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
    const int view = viewSwitch_->checkedId();
    const bool hasContent = it || (view == overviewView && overview_->hasRebalances());
    stack_->setCurrentWidget(hasContent ? stack_->widget(view) : emptyState_);
    span_->setVisible(view == overviewView);
    showConfigEditor();

    if (it)
        partitionsTab_->setGroup(*it);
    else if (!hasContent)
        showEmptyState();
    showFacts();
}

void GroupPage::showFacts() {
    const api::Group* it = group();
    const QFontMetrics metrics = title_->fontMetrics();
    title_->setText(metrics.elidedText(name_.simplified(), Qt::ElideMiddle, 30 * metrics.averageCharWidth()));
    title_->setToolTip(Qt::convertFromPlainText(name_));

    const api::GroupProgress progress = GroupStates::of(cluster_.bridge()).find(name_.toStdString());
    advice_->setText(it && progress.advice ? translated(api::advice_text(*progress.advice)) : QString());
    if (!it) return headline_->set({}, style::Tone::normal, {});

    const ApplicationStatus status = groupStatus(cluster_.bridge(), *it, partitionsTab_->nextRecordAgeMs());
    headline_->set(status.label, status.tone, status.cause);
}

void GroupPage::refreshActions(const api::Group* group) {
    const QString unknown = tr("This group is not known now.");
    const QString reason = group ? groupEditDisabledReason(cluster_, *group) : unknown;
    enableItemUnless(deleteItem_, reason, tr("Delete the group and its committed offsets"));
    const bool never = group && reason.isEmpty() && group->offsets.empty();
    enableUnless(resetButton_, never ? tr("The group has no committed offsets.") : reason,
                 tr("Change the group's committed offsets"));

    // The members may keep consuming the group's other topics.
    QString offsetsReason = group ? topicAdminDisabledReason(cluster_) : unknown;
    if (offsetsReason.isEmpty() && group->offsets.empty())
        offsetsReason = tr("The group has no committed offsets.");
    enableItemUnless(deleteOffsetsItem_, offsetsReason,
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
    if (viewSwitch_->checkedId() != configurationView || name_.isEmpty()) return;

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
    cluster_.bridge().ask(
        api::DeleteGroups{{name_.toStdString()}}, this, [this, name = name_](Reply<> reply) {
            if (reply.failed())
                return showMessageBox(window(), tr("Group %1 was not deleted").arg(name), reply.error());
            if (name == name_ && isVisible()) cluster_.go(u"groups"_s);
        });
}

} // namespace ui
